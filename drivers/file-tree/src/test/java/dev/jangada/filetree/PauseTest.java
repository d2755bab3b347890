package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.remote.Pause;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Ticks;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pauses of real processes in the control groups of a lab host, over SSH. */
@Tag("release")
@Tag("databases")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class PauseTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Long enough for a busy machine. A test that waits for it to pass uses {@link #SHORT_BUDGET}. */
    private static final Duration BUDGET = Duration.ofMinutes(2);

    private static final Duration SHORT_BUDGET = Duration.ofSeconds(4);
    private static final String TICKS = "/run/ticks";
    private static final String MEMBER = "0123456789abcdef";

    /** Writes a counter to 40 files in order, so that at any instant it falls at most once from the first to the last. */
    private static final String WRITER =
            "n=1000000; while :; do n=$((n+1)); for f in ??.n; do echo $n 1<>$f; done; sleep 0.01; done";

    private HostCluster cluster;
    private SystemdHost node;
    private TreeLab lab;
    private String group = "";
    private int groups;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster = HostCluster.start(options -> options.masters(1).sshOnly());
        node = cluster.host("node1");
        node.shell(
                "for groups in /sys/fs/cgroup /sys/fs/cgroup/*/; do mount -o remount,bind,rw $groups || :; done; mount -o remount,exec /run");
        lab = new TreeLab(directory, node);
    }

    @AfterEach
    void endTheWriter() {
        // A process that moves between two groups can be in neither list.
        String end = "cat $(find %1$s -name cgroup.procs) | xargs -r kill -9; find %1$s -depth -type d -exec rmdir {} +"
                .formatted(group);
        Wait.until(TIMEOUT, () -> node.run("sh", "-c", end).exit() == 0, () -> new LabException("the group stays"));
    }

    @AfterAll
    void stop() {
        lab.close();
        cluster.close();
    }

    /** The freezer of cgroup v1 and the hierarchy of v2, as far as the machine has them. */
    List<String> hierarchies() {
        return Stream.of("/sys/fs/cgroup/freezer", "/sys/fs/cgroup/unified", "/sys/fs/cgroup")
                .filter(path -> node.has(path + "/cgroup.procs"))
                .toList();
    }

    Stream<Arguments> layouts() {
        return hierarchies().stream()
                .flatMap(hierarchy -> Stream.of(
                        Arguments.of(hierarchy, "kubepods/burstable/pod1-2/" + MEMBER),
                        Arguments.of(
                                hierarchy, "kubepods.slice/kubepods-pod1_2.slice/cri-containerd-" + MEMBER + ".scope"),
                        Arguments.of(hierarchy, "k8s.io/" + MEMBER)));
    }

    private String startWriter(String hierarchy, String below) {
        group = hierarchy + "/test" + ++groups;
        String directory = lab.newDirectory(
                "for i in $(seq 10 49); do echo 1000000 >$i.n; done; mkdir -p old kept/a/b kept/gone/below; for f in old kept kept/a kept/a/b kept/gone/below; do echo settled >$f/file; done");
        lab.sh(
                directory,
                "mkdir -p %s; setsid -f sh -c 'echo $$ >%1$s/cgroup.procs; %s' </dev/null >/dev/null 2>&1"
                        .formatted(group + "/" + below, WRITER));
        node.shell("rm -f %s; setsid -f sh -c 'echo $$ >%s/cgroup.procs; %s' </dev/null >/dev/null 2>&1"
                .formatted(TICKS, group + "/" + below, Ticks.loop(TICKS)));
        awaitWriting(directory);
        return directory;
    }

    private String startWriter() {
        return startWriter(hierarchies().getLast(), "kubepods/pod1-2/" + MEMBER);
    }

    private void awaitWriting(String directory) {
        Supplier<String> counter = () -> node.read(directory + "/10.n");
        String before = counter.get();
        Wait.until(TIMEOUT, () -> !counter.get().equals(before), () -> new LabException("the writer stays frozen"));
    }

    private String frozenGroups() {
        return node.shell("grep -rlxE 'FROZEN|1' --include=freezer.state --include=cgroup.freeze %s | sort || :"
                        .formatted(group))
                .strip();
    }

    private static Pause pause(ConnectedHost host, Duration budget) {
        return new Pause(
                host,
                new Pause.Groups("[a-z-]*pod1[-_]2([.]slice)?", List.of(MEMBER)),
                Pause.Budget.configured(budget));
    }

    private Pause.Directory staging(String path, Backup live) {
        return new Pause.Directory(
                RemoteDirectory.open(lab.at(path), Transfer.DEFAULT),
                live.asPrevious().orElseThrow().settledBefore(),
                live.result().youngBytes());
    }

    private Backup amend(String path, Backup live, Amendment amendment) {
        return lab.backup(
                TreeLab.SETTLED,
                capture -> capture.amend(lab.at(path), "data", live.asPrevious().orElseThrow(), amendment));
    }

    private Backup paused(String path, Backup live, Runnable meanwhile) {
        try (Pause pause = pause(lab.host, BUDGET)) {
            List<Staged> staged = pause.run(List.of(staging(path, live)), Optional.of(meanwhile), Duration.ZERO);
            assertThat(pause.length()).isPositive();
            return amend(path, live, new Amendment.Paused(staged.getFirst()));
        }
    }

    /** The files that processes on the host have open, and that have no name. */
    private String stagedFiles() {
        return node.shell("{ ls -l /proc/[0-9]*/fd; ls -a /var/lib; } 2>/dev/null | grep jangada-pause || :");
    }

    private void awaitNothingStaged() {
        Wait.until(
                TIMEOUT, () -> stagedFiles().isBlank(), () -> new LabException("staged data stays: " + stagedFiles()));
    }

    private static String text(Backup backup, String path) {
        try (InputStream in = backup.tree().read(path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void theCopyIsTheStateDuringThePause(String hierarchy, String below) {
        String path = startWriter(hierarchy, below);
        Backup live = lab.backup(path);
        assertThat(live.result().changed().isEmpty()).isFalse();
        lab.sh(
                path,
                "mkdir new; echo a >'new/a\nb'; ln new/a?b link; ln -s old symlink; rm old/file; chmod 700 old; echo changed >kept/a/b/file; rm -r kept/gone; echo a >kept/gone");
        var instant = new ArrayList<String>();

        Backup backup = paused(path, live, () -> {
            assertThat(frozenGroups()
                            .lines()
                            .sorted(Comparator.comparingInt(String::length))
                            .findFirst()
                            .orElseThrow())
                    .matches(below.contains("pod1") ? ".*pod1[^/]*/[a-z.]+" : ".*/" + MEMBER + "/[a-z.]+");
            instant.add(lab.newDirectory("cp -a '" + path + "/.' ."));
        });

        assertThat(backup.result().changed()).isEqualTo(PathSample.NONE);
        String restored = lab.newDirectory("");
        var _ = backup.restore().toDirectory(lab.at(restored), TreeRestore.Existing.REPLACE);
        String describe = "find . -printf '%p %y %m %n %l %T@\\n' -type f -exec sha256sum {} + | sort";
        assertThat(lab.sh(restored, describe)).isEqualTo(lab.sh(instant.getFirst(), describe));
        awaitWriting(path);
        awaitNothingStaged();
    }

    /** On cgroup v1, a single request misses a process that is just starting another. */
    @ParameterizedTest
    @MethodSource("hierarchies")
    void aContainerThatKeepsStartingProgramsIsFrozenEveryTime(String hierarchy) {
        String path = startWriter(hierarchy, "k8s.io/" + MEMBER);
        node.shell(
                "for _ in 1 2 3; do setsid -f sh -c 'echo $$ >%s/k8s.io/%s/cgroup.procs; while :; do /missing; done' </dev/null >/dev/null 2>&1; done"
                        .formatted(group, MEMBER));

        assertEveryPauseHolds(path);
    }

    /** As the command of a probe does. On cgroup v1, the state of the Pod is then FREEZING again for a moment. */
    @ParameterizedTest
    @MethodSource("hierarchies")
    void aProcessThatEntersAFrozenPodIsNoThaw(String hierarchy) {
        String path = startWriter(hierarchy, "kubepods/pod1-2/" + MEMBER);
        node.shell("""
                cd %s; mkdir runtime
                setsid -f sh -c 'echo $$ >runtime/cgroup.procs; nice -n 19 sh -c "while :; do :; done" &
                  while echo $! >kubepods/pod1-2/%s/cgroup.procs; do echo $! >runtime/cgroup.procs; done' </dev/null >/dev/null 2>&1
                """.formatted(group, MEMBER));

        assertEveryPauseHolds(path);
    }

    private void assertEveryPauseHolds(String path) {
        for (int i = 0; i < 30; i++) {
            try (Pause pause = pause(lab.host, BUDGET)) {
                assertThat(pause.run(List.of(), Optional.empty(), Duration.ZERO))
                        .isEmpty();
            }
        }
        awaitWriting(path);
    }

    @Test
    void twoDirectoriesShareOnePause() {
        String first = startWriter();
        String second = lab.newDirectory("echo old >file; echo settled >other");
        List<Backup> live = List.of(lab.backup(first), lab.backup(second));
        lab.sh(second, "echo new >file");

        try (Pause pause = pause(lab.host, BUDGET)) {
            List<Staged> staged = pause.run(
                    List.of(staging(first, live.get(0)), staging(second, live.get(1))),
                    Optional.empty(),
                    Duration.ZERO);
            lab.sh(second, "echo later >file");

            Backup counters = amend(first, live.get(0), new Amendment.Paused(staged.get(0)));
            List<Integer> values = IntStream.range(10, 50)
                    .mapToObj(i -> Integer.parseInt(text(counters, i + ".n").strip()))
                    .toList();
            assertThat(values.reversed()).isSorted().allMatch(value -> value >= values.getFirst() - 1);
            Backup other = amend(second, live.get(1), new Amendment.Paused(staged.get(1)));
            assertThat(text(other, "file") + text(other, "other")).isEqualTo("new\nsettled\n");
        }
    }

    @Test
    void aMovedDirectoryIsNeverStoredWithoutItsFiles() {
        String path = startWriter();
        Backup live = lab.backup(path);
        lab.sh(path, "mv kept/a old");

        assertThatThrownBy(() -> paused(path, live, () -> {})).satisfies(hasProblem(TreeMessage.NOT_STAGED));
    }

    @Test
    void networkStorageWhoseClockIsBehindHidesNoChange() {
        var _ = startWriter();
        String path = lab.newDirectory("mkdir a; echo old >a/file");
        HostDirectory share = lab.at(path).withRootSquash();
        Backup live = lab.backup(share, Optional.empty());
        lab.sh(path, "echo new >a/file");
        Function<PreviousCapture, Backup> paused = first -> {
            try (Pause pause = pause(lab.host, BUDGET)) {
                var directory =
                        new Pause.Directory(RemoteDirectory.open(share, Transfer.DEFAULT), first.settledBefore(), 0);
                Staged staged = pause.run(List.of(directory), Optional.empty(), Duration.ZERO)
                        .getFirst();
                return lab.backup(
                        TreeLab.SETTLED, capture -> capture.amend(share, "data", first, new Amendment.Paused(staged)));
            }
        };

        assertThat(text(paused.apply(live.asPrevious().orElseThrow()), "a/file"))
                .isEqualTo("new\n");
        assertThatThrownBy(() -> paused.apply(
                        new PreviousCapture(live.tree(), "@" + Instant.now().plus(Duration.ofHours(1)))))
                .satisfies(hasProblem(TreeMessage.NOT_STAGED));
    }

    @Test
    void aWriterThatIsNotPausedIsNoticed() {
        String path = startWriter();
        lab.sh(
                path,
                "head -c 3M /dev/zero >large; mkdir %s/other; setsid -f sh -c 'echo $$ >%1$s/other/cgroup.procs; while sleep 0.002; do echo 1 1<>large; done' </dev/null >/dev/null 2>&1"
                        .formatted(group));
        Backup live = lab.backup(path);

        assertThatThrownBy(() -> paused(path, live, () -> {})).satisfies(hasProblem(TreeMessage.PAUSE_OTHER_WRITER));
        awaitWriting(path);
    }

    /** Each script runs on the host during a pause whose end Jangada does not ask for. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "pkill -KILL -f '[p]ause.sh'",
                "pkill -STOP -f '[p]ause.sh'",
                "pkill -KILL -f '[ ]guard [0-9]' -n",
                "systemctl kill --signal=KILL ssh; systemctl restart ssh",
                "pkill -STOP -f '[s]shd.*notty'"
            })
    void theGuardThawsWhateverHappens(String harm) {
        String path = startWriter();
        try (ConnectedHost host = lab.connect();
                Pause pause = pause(host, SHORT_BUDGET)) {
            assertThatThrownBy(() -> pause.run(
                            List.of(),
                            Optional.of(() -> {
                                assertThat(frozenGroups()).isNotEmpty();
                                node.shell(harm);
                                awaitWriting(path);
                                node.shell("pkill -CONT -f '[p]ause.sh|[s]shd' || :");
                            }),
                            Duration.ZERO))
                    .isInstanceOf(Problem.class);
        } finally {
            lab.reconnect();
        }
        assertThat(frozenGroups()).isEmpty();
        System.out.printf("stopped for %s of %s after: %s%n", Ticks.longestStop(node, TICKS), SHORT_BUDGET, harm);
    }

    @Test
    void aLateAnswerOfJangadaIsNotBlamedOnTheBudget() {
        String path = startWriter();
        try (Pause pause = pause(lab.host, SHORT_BUDGET)) {
            assertThatThrownBy(() -> pause.run(List.of(), Optional.of(() -> awaitWriting(path)), Duration.ZERO))
                    .satisfies(hasProblem(TreeMessage.PAUSE_NOT_CONTINUED));
        }
    }

    @Test
    void anEarlyThawIsNoticed() {
        String path = startWriter();

        try (Pause pause = pause(lab.host, BUDGET)) {
            assertThatThrownBy(() -> pause.run(
                            List.of(),
                            Optional.of(() -> node.shell(
                                    "file=%s; case $file in *.freeze) echo 0 ;; *) echo THAWED ;; esac >$file"
                                            .formatted(frozenGroups()
                                                    .lines()
                                                    .findFirst()
                                                    .orElseThrow()))),
                            Duration.ZERO))
                    .satisfies(hasProblem(TreeMessage.PAUSE_THAWED));
        }
        awaitWriting(path);
    }

    @Test
    void stagedDataEndsWithTheConnection() {
        String path = startWriter();
        Backup live = lab.backup(path);
        ConnectedHost host = lab.connect();
        try (Pause pause = pause(host, BUDGET)) {
            List<Staged> staged = pause.run(List.of(staging(path, live)), Optional.empty(), Duration.ZERO);
            assertThat(stagedFiles().lines()).isNotEmpty().allMatch(line -> line.endsWith("(deleted)"));

            host.close();

            awaitNothingStaged();
            assertThatThrownBy(() -> amend(path, live, new Amendment.Paused(staged.getFirst())))
                    .satisfies(hasProblem(TreeMessage.STAGED_GONE));
        }
    }

    @Test
    void nothingIsFrozenIfTheDataCannotFit() {
        String path = startWriter();
        lab.sh(path, "head -c 20M /dev/urandom >large");
        Backup live =
                lab.backup(Transfer.DEFAULT, capture -> capture.directory(lab.at(path), "data", Optional.empty()));
        Pause.Directory directory = staging(path, live);
        BiConsumer<Duration, TreeMessage> refuses = (budget, why) -> {
            try (Pause pause = pause(lab.host, budget)) {
                assertThatThrownBy(() -> pause.run(
                                List.of(new Pause.Directory(directory.remote(), directory.since(), 0)),
                                Optional.empty(),
                                Duration.ZERO))
                        .satisfies(hasProblem(why));
                assertThat(pause.length()).isZero();
            }
        };

        refuses.accept(Duration.ofMillis(3), TreeMessage.PAUSE_TOO_LONG);
        node.shell("mount -t tmpfs -o size=40m small /var/lib");
        try {
            refuses.accept(BUDGET, TreeMessage.PAUSE_NO_SPACE);
            awaitNothingStaged();
        } finally {
            node.shell("umount --lazy /var/lib");
        }
    }

    @Test
    void aDiskThatFillsDuringThePauseEndsIt() {
        String path = startWriter();
        lab.sh(path, "head -c 5M /dev/urandom >large");
        Backup live =
                lab.backup(Transfer.DEFAULT, capture -> capture.directory(lab.at(path), "data", Optional.empty()));
        // The disk is filled when tar starts for the second time, which is after the rehearsal.
        FakeEventfulHost host = new FakeEventfulHost(lab.host)
                .with(
                        lab,
                        "tar",
                        "mkdir /run/rehearsed 2>/dev/null || cat /dev/zero | split -b 1M - /var/lib/filling 2>/dev/null; exec /usr/bin/tar \"$@\"");
        node.shell("mount -t tmpfs -o size=40m small /var/lib");
        try (Pause pause = pause(host, BUDGET)) {
            assertThatThrownBy(() -> pause.run(List.of(staging(path, live)), Optional.empty(), Duration.ZERO))
                    .satisfies(hasProblem(TreeMessage.PAUSE_FAILED));
            assertThat(pause.length()).isPositive();
            awaitWriting(path);
            System.out.println("stopped for " + Ticks.longestStop(node, TICKS) + " with a full disk");
        } finally {
            node.shell("umount --lazy /var/lib");
        }
    }

    @Test
    void aSecondPauseAndAContainerWithoutAGroupAreRefused() {
        String path = startWriter();
        var _ = paused(path, lab.backup(path), () -> {
            try (Pause second = pause(lab.host, BUDGET)) {
                assertThatThrownBy(() -> second.run(List.of(), Optional.empty(), Duration.ZERO))
                        .satisfies(hasProblem(TreeMessage.PAUSE_BUSY));
            }
        });

        try (var pause = new Pause(
                lab.host,
                new Pause.Groups("pod1-2", List.of(MEMBER, "fedcba9876543210")),
                Pause.Budget.configured(BUDGET))) {
            assertThatThrownBy(() -> pause.run(List.of(), Optional.empty(), Duration.ZERO))
                    .satisfies(hasProblem(TreeMessage.PAUSE_NO_GROUPS));
        }
    }

    @Test
    void anAmendmentReadsOnlyItsPathsAndAddsFiles() {
        var _ = startWriter();
        String path = lab.newDirectory(
                "mkdir -p db/log; echo 1 >db/table; echo 1 >db/log/a; echo 1 >db/log/b; echo 1 >db/logs; chown 999:998 db; chmod 750 db");
        Backup first = lab.backup(path);
        lab.sh(path, "echo 2 >db/table; echo 2 >db/log/a; rm db/log/b db/logs; echo 2 >db/log/c; echo 2 >db/new");

        Backup amended = amend(path, first, new Amendment.Reread(List.of("db/log"), Map.of("db/label", "3\n")));

        var files = new TreeMap<String, String>();
        amended.tree()
                .walk(
                        "",
                        (name, node) -> files.put(
                                name,
                                node.type() == NodeType.FILE
                                        ? text(amended, name).strip()
                                        : ""));
        assertThat(files).hasToString("{db=, db/label=3, db/log=, db/log/a=2, db/log/c=2, db/logs=1, db/table=1}");
        assertThat(amended.tree().get("db/label").attributes())
                .extracting("uid", "gid", "permissions")
                .containsExactly(999, 998, 0640);
        assertThat(text(lab.backup(lab.at(path), amended.asPrevious()), "db/table"))
                .isEqualTo("2\n");
    }
}
