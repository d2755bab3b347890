package dev.jangada.bench;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.filetree.remote.GroupPause;
import dev.jangada.filetree.remote.Pause;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The length of a pause against the changed bytes, on a lab host over SSH. The limit is {@code cat} of those bytes into a file. Needs root. */
record PauseBench(ConnectedHost host, Repository repository) {

    private static final int RUNS_PER_ROW = 5;
    private static final String MEMBER = "0123456789abcdef";
    private static final String VOLUME = "/srv/volumes/data";
    private static final Transfer SETTLED = Transfer.DEFAULT.withSettleTime(Duration.ZERO);

    /** @param megabytes the sizes of the changes in an otherwise empty volume */
    static void run(List<Integer> megabytes, Path scratch) throws IOException {
        Path work = Files.createTempDirectory(scratch, "pause-");
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(1).sshOnly().mounted("/srv/volumes"))) {
            Path keys = Files.createDirectory(work.resolve(".ssh"));
            Files.copy(cluster.privateKey(), keys.resolve("id_ed25519"), StandardCopyOption.COPY_ATTRIBUTES);
            Files.copy(cluster.knownHosts(), keys.resolve("known_hosts"));
            var node = new Host(
                    "node1",
                    cluster.host("node1").address(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    HostValue.NONE,
                    Become.ROOT,
                    List.of(),
                    Set.of(),
                    HostValue.NONE,
                    HostValue.NONE,
                    HostValue.NONE);
            try (var connector = new SshConnector(
                            new SshUser("root", work, Map.of()),
                            SshPrompt.nobody(_ -> {}),
                            Map.of(),
                            Optional.empty(),
                            SshConnector.USUAL_LIMIT);
                    Repository repository = Repository.init(
                                    new LocalBackend(work.resolve("repository")),
                                    "bench".toCharArray(),
                                    RepositoryOptions.defaults())
                            .repository()) {
                new PauseBench(connector.connect(node), repository).measureAll(megabytes);
            }
        } finally {
            Fillings.delete(work);
        }
    }

    private void measureAll(List<Integer> megabytes) {
        sh("""
            for groups in /sys/fs/cgroup /sys/fs/cgroup/*/; do mount -o remount,bind,rw $groups || :; done
            for pod in 0 1 2; do
              group=$(ls -d /sys/fs/cgroup/unified 2>/dev/null || echo /sys/fs/cgroup)/%s$pod
              mkdir $group
              setsid -f sh -c "echo \\$\\$ >$group/cgroup.procs; exec sleep 1d" </dev/null >/dev/null 2>&1
            done""".formatted(MEMBER));
        System.out.println("| volume | changed | pause | `cat` | ratio |\n" + "|---".repeat(5) + "|");
        megabytes.forEach(changed -> measure("empty", ":", changed));
        measure("10 GB in 10 files", "for i in $(seq 10); do fallocate -l 1GB file-$i; done", 100);
        measure("200,000 files", "for i in $(seq 2000); do mkdir $i; (cd $i; touch $(seq 100)); done", 100);
        System.out.println("\n| changed in each of three Pods | slowest alone | longest together | ratio |\n"
                + "|---".repeat(4) + "|");
        List.of(10, 100).forEach(this::measureGroup);
    }

    private Pause pause(int pod) {
        return new Pause(
                host, new Pause.Groups("none", List.of(MEMBER + pod)), Pause.Budget.configured(Duration.ofSeconds(30)));
    }

    private void measureGroup(int megabytes) {
        sh(
                "rm -rf %s; for pod in 0 1 2; do mkdir -p %1$s/$pod; cd %1$s/$pod; head -c %dMB /dev/urandom | split -b 10MB; done; sync -f ."
                        .formatted(VOLUME, megabytes));
        var alone = new ArrayList<Double>();
        var together = new ArrayList<Double>();
        for (int run = 0; run < RUNS_PER_ROW; run++) {
            alone.add(longestOfThree(false));
            together.add(longestOfThree(true));
        }
        System.out.printf(
                Locale.ROOT,
                "| %d MB | %s | %s | %s |%n",
                megabytes,
                Median.seconds(Median.of(alone)),
                Median.seconds(Median.of(together)),
                Median.ratio(Median.of(together), Median.of(alone)));
    }

    private double longestOfThree(boolean together) {
        try (Pause first = pause(0);
                Pause second = pause(1);
                Pause third = pause(2)) {
            List<Pause> all = List.of(first, second, third);
            for (int pod = 0; pod < all.size(); pod++) {
                var directory = new Pause.Directory(
                        RemoteDirectory.open(HostDirectory.of(host, VOLUME + "/" + pod), SETTLED), Instant.EPOCH, 0);
                all.get(pod)
                        .rehearse(
                                List.of(directory),
                                all.size(),
                                Optional.of(Duration.ZERO).filter(_ -> together));
            }
            if (!together) {
                all.forEach(pause -> pause.freeze(() -> {}));
            } else if (!GroupPause.run(all.stream()
                            .map(pause -> new GroupPause.Part(pause, () -> {}, false))
                            .toList())
                    .hasOverlapped()) {
                throw new IllegalStateException("the pauses have no common instant");
            }
            return all.stream()
                            .mapToLong(pause -> pause.length().toMillis())
                            .max()
                            .orElseThrow()
                    / 1e3;
        }
    }

    private void measure(String title, String fill, int megabytes) {
        sh("rm -rf %s; mkdir -p %1$s/changing; cd %1$s; %s; sync -f .".formatted(VOLUME, fill));
        HostDirectory directory = HostDirectory.of(host, VOLUME);
        try (SnapshotWriter writer = repository.write()) {
            var capture = new TreeCapture(writer, SETTLED);
            CapturedTree live = capture.directory(directory, "data", Optional.empty());
            writer.flush();
            var first = new PreviousCapture(new StoredTree(repository, live.node()), live.fingerprint());
            sh("cd %s/changing; head -c %dMB /dev/urandom | split -b 10MB; sync -f .".formatted(VOLUME, megabytes));
            var pauses = new ArrayList<Double>();
            var copies = new ArrayList<Double>();
            for (int run = 0; run < RUNS_PER_ROW; run++) {
                copies.add(Long.parseLong(sh(
                                "start=$(date +%%s%%N); cat %s/changing/* >/var/lib/copy; echo $(($(date +%%s%%N) - start)); rm /var/lib/copy"
                                        .formatted(VOLUME)))
                        / 1e9);
                try (var pause = pause(0)) {
                    List<Staged> staged = pause.run(
                            List.of(new Pause.Directory(
                                    RemoteDirectory.open(directory, SETTLED), first.settledBefore(), 0)),
                            Optional.empty(),
                            Duration.ZERO);
                    pauses.add(pause.length().toMillis() / 1e3);
                    if (run == 0
                            && capture.amend(directory, "data", first, new Amendment.Paused(staged.getFirst()))
                                            .bytes()
                                    != live.bytes() + megabytes * 1_000_000L) {
                        throw new IllegalStateException("the changes are not in the copy");
                    }
                }
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d MB | %s | %s | %s |%n",
                    title,
                    megabytes,
                    Median.seconds(Median.of(pauses)),
                    Median.seconds(Median.of(copies)),
                    Median.ratio(Median.of(pauses), Median.of(copies)));
        }
    }

    private String sh(String script) {
        return host.output(Command.of("sh", "-ec", script).within(Duration.ofMinutes(10)));
    }
}
