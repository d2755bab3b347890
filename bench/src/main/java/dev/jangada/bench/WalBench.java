package dev.jangada.bench;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.volumes.follow.FollowReport;
import dev.jangada.volumes.wal.RecentWal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What following its log costs PostgreSQL in a Pod of a kubeadm node, and whether the recorder keeps up. Peer: {@code pg_receivewal} on that
 * machine. The server and pgbench have one processor, and everything else has the other. Needs root.
 */
record WalBench(VolumeLab lab, Postgres server, Repository repository, Process recorder, Path folder) {

    private static final int ROUNDS_PER_MEDIAN = 7;
    private static final int MEGABYTES_PER_SECOND = 20;
    private static final int FLOOD_SECONDS = 45;
    private static final Duration IDLE_TIME = Duration.ofSeconds(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * @param cpuShare of the follower's own process
     * @param otherCpuShare of everything on the other processor, such as the API server, the kubelet and the follower
     */
    private record Round(double transactionsPerSecond, double cpuShare, double otherCpuShare) {}

    static void run(int seconds, Path jangada) throws IOException {
        // A repository is on another machine, so its writes do not share a disk with the commits.
        Path folder = Files.createTempDirectory(Path.of("/dev/shm"), "jangada-bench-wal-");
        try (VolumeLab lab = VolumeLab.start(0)) {
            lab.useGroupsForPods();
            lab.installPostgres();
            var server = new Postgres(lab, "shop");
            // The lab's image has small segments, and so keeps only a sixteenth of the usual log.
            lab.apply(server.namespace(), Postgres.manifest("local-path").replace("imagePullPolicy: Never", """
imagePullPolicy: Never
          command: [sh, -ec, 'initdb --no-sync --no-locale --auth=trust && exec start-postgres']"""));
            lab.awaitReady(server.namespace(), Postgres.POD);
            lab.exec(server.namespace(), Postgres.POD, "pgbench --initialize --scale=5 --quiet");
            var user = BucketUser.withDirectory(
                    jangada,
                    folder,
                    "kubeconfig: '%s', inventory: '%s'"
                            .formatted(lab.cluster().kubeconfig(), lab.cluster().inventory()));
            user.setVolumes("followWal: true");
            var _ = user.backUp(1, 0);
            Process recorder = new ProcessBuilder(user.command(jangada, "backup", "record"))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (Repository repository = Repository.open(
                    new LocalBackend(user.directory()),
                    Files.readString(BackupPlace.password(folder)).strip().toCharArray(),
                    RepositoryOptions.defaults())) {
                new WalBench(lab, server, repository, recorder, folder).measure(seconds);
            } finally {
                recorder.destroy();
                recorder.onExit().join();
            }
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure(int seconds) throws IOException {
        var alone = new ArrayList<Round>();
        var streamed = new ArrayList<Round>();
        var followed = new ArrayList<Round>();
        awaitStored();
        var _ = pgbench(3 * seconds, List.of(), recorder);
        LongStream.of(ProcessHandle.current().pid(), recorder.pid()).forEach(pid -> taskset("0", pid));
        for (int round = 0; round < ROUNDS_PER_MEDIAN; round++) {
            awaitStored();
            followed.add(pinnedPgbench(seconds, recorder));
            // This costs it its SSH connection, and the checkpoints below cause a gap. It warns of both.
            signalRecorder("STOP");
            alone.add(pinnedPgbench(seconds, recorder));
            Process peer = receiveWal();
            try {
                Wait.until(
                        TIMEOUT,
                        () -> server.query("SELECT state FROM pg_stat_replication")
                                .equals("streaming"),
                        () -> new IllegalStateException("pg_receivewal does not stream"));
                streamed.add(pinnedPgbench(seconds, peer));
            } finally {
                peer.destroyForcibly();
                signalRecorder("CONT");
            }
        }
        System.out.println(
                "| pgbench | transactions a second | × alone | follower's processor time | all other processor time |\n|---|---|---|---|---|");
        print("alone", alone, alone);
        print("with pg_receivewal", streamed, alone);
        print("with the recorder", followed, alone);
        pinNode("0,1", "0,1");
        taskset("0,1", recorder.pid());
        flood();
        idle();
    }

    private static void print(String name, List<Round> rounds, List<Round> alone) {

        System.out.printf(
                "| %s | %.0f | %s | %.0f %% | %.0f %% |%n",
                name,
                Median.of(rounds.stream().map(Round::transactionsPerSecond).toList()),
                // The speed of a virtual machine drifts, so only neighboring runs are compared.
                Median.ratio(
                        Median.of(IntStream.range(0, ROUNDS_PER_MEDIAN)
                                .mapToObj(i -> rounds.get(i).transactionsPerSecond()
                                        / alone.get(i).transactionsPerSecond())
                                .toList()),
                        1),
                100 * Median.of(rounds.stream().map(Round::cpuShare).toList()),
                100 * Median.of(rounds.stream().map(Round::otherCpuShare).toList()));
    }

    /** Writes records of 1 MB, which compress to about a half. */
    private void flood() throws IOException {
        server.query("""
                CREATE TABLE text (value text); ALTER TABLE text ALTER value SET STORAGE EXTERNAL;
                INSERT INTO text SELECT string_agg(md5(n::text), '') FROM generate_series(1, 31250) n""");
        Path script = Files.writeString(
                folder.resolve("flood.sql"), "SELECT pg_logical_emit_message(true, 'bench', value) FROM text");
        awaitStored();
        Duration worst = Duration.ZERO;
        try (Background<Round> load = Background.start(() ->
                pgbench(FLOOD_SECONDS, List.of("--file=" + script, "--rate=" + MEGABYTES_PER_SECOND), recorder))) {
            while (!load.isDone()) {
                worst = Collections.max(List.of(worst, Duration.between(storedUpTo(), Instant.now())));
                Backoff.sleep(Duration.ofMillis(500));
            }
            System.out.printf(
                    "%nWith %.1f MB of log a second, at most %s were at risk, and the recorder took %.0f %% of a processor.%n",
                    load.await().transactionsPerSecond(),
                    Median.seconds(worst.toMillis() / 1e3),
                    100 * load.await().cpuShare());
        }
    }

    /** Nothing is deleted meanwhile, as under object lock. */
    private void idle() {
        server.query("CHECKPOINT");
        awaitStored();
        // The server logs its running transactions once more.
        Backoff.sleep(Duration.ofSeconds(20));
        var recent = new RecentWal(repository, "bench");
        Set<RecentWal.Name> before = Set.copyOf(recent.among(repository.recent().list()));
        Backoff.sleep(IDLE_TIME);
        long bytes = recent.among(repository.recent().list()).stream()
                .filter(name -> !before.contains(name))
                .mapToLong(RecentWal.Name::storedBytes)
                .sum();
        System.out.printf(
                "Idle, it stored %d bytes in %d s, or %.2f MB a day.%n",
                bytes, IDLE_TIME.toSeconds(), bytes / 1e6 * Duration.ofDays(1).dividedBy(IDLE_TIME));
    }

    private static void taskset(String processors, long pid) {
        var _ = Run.of(List.of("taskset", "-apc", processors, Long.toString(pid)), Map.of());
    }

    /** The process that sends the log to pg_receivewal counts as a part of the follower. */
    private void pinNode(String ofServer, String ofOthers) {
        var _ = lab.cluster().hosts().getFirst().shell("""
cd /proc
for pid in [0-9]*; do
  if grep -qsx postgres $pid/comm && ! grep -qs walsender $pid/cmdline; then list=%s; else list=%s; fi
  taskset -apc $list $pid >/dev/null 2>&1 || true
done""".formatted(ofServer, ofOthers));
    }

    private Round pinnedPgbench(int seconds, Process follower) {
        pinNode("1", "0");
        server.query("CHECKPOINT");
        return pgbench(seconds, List.of(), follower);
    }

    private Round pgbench(int seconds, List<String> options, Process follower) {
        var command = new ArrayList<>(List.of("taskset", "-c", "1"));
        command.addAll(client("pgbench"));
        command.addAll(List.of("--dbname=postgres", "--no-vacuum", "--time=" + seconds));
        command.addAll(options);
        Duration before = follower.info().totalCpuDuration().orElseThrow();
        long idleBefore = idleTicks();
        String report = Run.of(command, Map.of()).output();
        Duration cpu = follower.info().totalCpuDuration().orElseThrow().minus(before);
        return new Round(
                Double.parseDouble(report.replaceFirst("(?s).*tps = ([0-9.]+).*", "$1")),
                cpu.toMillis() / 1e3 / seconds,
                1 - (idleTicks() - idleBefore) / 100.0 / seconds);
    }

    /** The hundredths of a second in which the first processor was idle, or waited for a disk. */
    private static long idleTicks() {
        String[] fields = Run.of(List.of("grep", "^cpu0 ", "/proc/stat"), Map.of())
                .output()
                .split(" ", -1);
        return Long.parseLong(fields[4]) + Long.parseLong(fields[5]);
    }

    private List<String> client(String program) {
        SystemdHost node = lab.cluster().hosts().getFirst();
        String pid = node.shell("grep -lx postgres /proc/[0-9]*/comm | cut -d/ -f3 | sort -n | head -1")
                .strip();
        return List.of(
                Parts.path("postgresql-18").resolve(program).toString(),
                "--host=" + node.whileRunning("/proc/" + pid + "/root/tmp"),
                "--username=postgres");
    }

    private Process receiveWal() throws IOException {
        var command = new ArrayList<>(client("pg_receivewal"));
        command.addAll(List.of("--no-loop", "--directory=" + Files.createTempDirectory(folder, "received-")));
        return new ProcessBuilder(command).inheritIO().start();
    }

    private void signalRecorder(String name) {
        var _ = Run.of(List.of("kill", "-" + name, Long.toString(recorder.pid())), Map.of());
    }

    private Instant storedUpTo() {
        return FollowReport.status(repository, "bench").stream()
                .flatMap(List::stream)
                .filter(database -> database.withoutBackupSince().isEmpty())
                .flatMap(database -> database.storedUpTo().stream())
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    /** An idle server is confirmed only twice a minute, so this writes meanwhile. */
    private void awaitStored() {
        Instant now = Instant.now();
        Wait.until(
                TIMEOUT,
                () -> !server.query("SELECT txid_current()").isEmpty()
                        && storedUpTo().isAfter(now),
                () -> new IllegalStateException("the log is stored only up to " + storedUpTo()));
    }
}
