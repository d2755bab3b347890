package dev.jangada.bench;

import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/**
 * Whole commands with default settings for one volume of a kubeadm node, against restic and rustic on that node. Over SSH, the repositories
 * are on this machine, and the peers use SFTP. With Jobs, all use one S3 server. Needs root. {@code JANGADA_RUSTIC} names the program from
 * {@code cargo install rustic-rs}; without it, restic is the only peer.
 */
final class VolumeDataBench {

    private static final String CLAIM = "data";
    private static final int ONE_PAGE_IN = 100;

    private final Path jangada;
    private final Path folder;
    private final HostCluster cluster;
    private final SystemdHost node;
    private final S3Gateway s3;
    private final SshServer sshd;
    private final BenchVolume volume;
    private final Optional<String> rustic;
    private int rounds;

    private VolumeDataBench(Path jangada, Path folder, HostCluster cluster, S3Gateway s3, SshServer sshd) {
        this.jangada = jangada;
        this.folder = folder;
        this.cluster = cluster;
        this.node = cluster.hosts().getFirst();
        this.s3 = s3;
        this.sshd = sshd;
        this.volume = new BenchVolume(node, VolumeLab.LOCAL_PATH + "/" + CLAIM, 1);
        this.rustic = Optional.ofNullable(System.getenv("JANGADA_RUSTIC"));
    }

    static void run(int megabytes, int files, Path root, Path application, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "volume-data-");
        try (VolumeLab lab = VolumeLab.start(0);
                S3Gateway s3 = S3Gateway.startIn(lab.cluster().network());
                SshServer sshd = SshServer.start(
                        "Subsystem sftp internal-sftp",
                        // rustic opens dozens of connections at once.
                        "MaxStartups 200",
                        "ListenAddress " + lab.cluster().network().machine())) {
            // Without this, lab hosts do not enforce the memory limit of a Job.
            lab.cluster().all(host -> host.shell("systemctl daemon-reexec"));
            lab.importImage(VolumeScaleBench.image(root, application, folder));
            new VolumeDataBench(application.resolve("bin/jangada"), folder, lab.cluster(), s3, sshd)
                    .measure(megabytes, files);
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure(int megabytes, int files) throws IOException {
        installPeers();
        BenchVolume.installPython(node);
        Volumes.createOnNode(cluster.api(), CLAIM, node.name(), volume.path());
        Volumes.awaitBound(cluster.api(), 1);
        System.out.printf(
                "| %d MB, %d files | Jangada | restic | × |%s%n",
                megabytes, files, rustic.isPresent() ? " rustic | × |" : "");
        System.out.println("|---".repeat(rustic.isPresent() ? 6 : 4) + "|");
        Runnable change = () -> volume.writePages(megabytes, ONE_PAGE_IN, false);
        volume.markAsPostgres();
        volume.writePages(megabytes, 1, false);
        inBothWays(round -> {
            round.backUp("first backup");
            change.run();
            round.nextNight();
            round.restore("restore in place, 1 % changed", change);
            round.restore("restore, emptied", volume::empty);
        });
        volume.empty();
        volume.writeSmallFiles(files);
        inBothWays(round -> {
            round.backUp("small files, first backup");
            round.restore("small files, restore in place", () -> {});
            round.restore("small files, restore, emptied", volume::empty);
        });
        volume.empty();
        volume.writePages(megabytes, 1, true);
        inBothWays(round -> round.backUp("compressible, first backup"));
    }

    private void installPeers() throws IOException {
        Files.copy(Parts.path("restic-0.18"), node.whileRunning("/root/restic"));
        if (rustic.isPresent()) {
            Files.copy(Path.of(rustic.get()), node.whileRunning("/root/rustic"));
        }
        Path key = folder.resolve("id_ed25519");
        SshServer.newKey(key, "ed25519", "");
        sshd.authorize(Path.of(key + ".pub"));
        node.write("/root/.ssh/id_ed25519", Files.readString(key));
        node.write(
                "/root/.ssh/known_hosts",
                "[%s]:%d %s"
                        .formatted(
                                cluster.network().machine(),
                                sshd.port(),
                                Files.readString(sshd.publicHostKeys().getFirst())));
        node.write("/root/s3.crt", Files.readString(s3.caFile()));
    }

    private void inBothWays(Consumer<Round> steps) throws IOException {
        for (boolean usesJobs : List.of(false, true)) {
            var round = new Round(usesJobs);
            steps.accept(round);
            round.repositories().forEach(Fillings::delete);
        }
    }

    /** New repositories for all programs, behind one kind of link. */
    private final class Round {

        private final boolean usesJobs;
        private final String name = "round-" + ++rounds;
        private final BucketUser user;
        private final List<VolumePeer> peers = new ArrayList<>();

        Round(boolean usesJobs) throws IOException {
            this.usesJobs = usesJobs;
            String access = "kubeconfig: '%s', inventory: '%s'".formatted(cluster.kubeconfig(), cluster.inventory());
            this.user = usesJobs
                    ? new BucketUser(jangada, folder.resolve(name), s3, access, VolumeScaleBench.JOBS)
                    : BucketUser.withDirectory(jangada, folder.resolve(name), access);
            peers.add(peer("restic"));
            rustic.ifPresent(_ -> peers.add(peer("rustic")));
        }

        private VolumePeer peer(String program) {
            String own = name + "-" + program;
            if (usesJobs) {
                s3.createBucket(own);
            }
            Path repository = (usesJobs ? s3.data() : folder).resolve(own);
            String sftp = "root@" + cluster.network().machine() + ":" + sshd.port();
            String restic = usesJobs ? "s3:" + s3.endpoint() + "/" + own : "sftp://" + sftp + "/" + repository;
            String rustic = usesJobs
                    ? "OPENDAL_ENDPOINT=%s OPENDAL_BUCKET=%s OPENDAL_REGION=%s RUSTIC_REPOSITORY=opendal:s3"
                            .formatted(s3.endpoint(), own, S3Gateway.REGION)
                    : "OPENDAL_ENDPOINT=ssh://%s OPENDAL_ROOT=%s RUSTIC_REPOSITORY=opendal:sftp"
                            .formatted(sftp, repository);
            String words =
                    ("SSL_CERT_FILE=/root/s3.crt AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s RESTIC_PASSWORD=bench "
                                    + "RUSTIC_PASSWORD=bench RESTIC_REPOSITORY=%s %s /root/%s")
                            .formatted(s3.accessKey(), s3.secretKey(), restic, rustic, program);
            return new VolumePeer(program, node, words, repository).init();
        }

        /** Jangada's is the first. */
        List<Path> repositories() {
            return Stream.concat(
                            Stream.of(usesJobs ? s3.data().resolve(name) : user.directory()),
                            peers.stream().map(VolumePeer::repository))
                    .toList();
        }

        /** Returns what each has moved through the link of this machine. */
        List<Double> backUp(String row) {
            var seconds = new ArrayList<Double>();
            var linkBytes = new ArrayList<Double>();
            var commands = new ArrayList<Runnable>(List.of(this::createBackup));
            peers.forEach(peer -> commands.add(() -> peer.backUp(volume.path())));
            for (Runnable command : commands) {
                long before = linkBytes();
                seconds.add(time(command));
                linkBytes.add((double) (linkBytes() - before));
            }
            print(row, seconds, Median::seconds);
            return linkBytes;
        }

        private void createBackup() {
            try (JobMemory memory = usesJobs ? new JobMemory(cluster.api()) : null) {
                var _ = user.backUp(1, 0);
                if (memory != null) {
                    print("memory of the Job", List.of((double) memory.peak()), Median::megabytes);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void nextNight() {
            List<Double> before =
                    repositories().stream().map(VolumeDataBench::bytes).toList();
            List<Double> linkBytes = backUp("1 % of the pages changed");
            var stored = new ArrayList<Double>();
            for (int i = 0; i < before.size(); i++) {
                stored.add(bytes(repositories().get(i)) - before.get(i));
            }
            print("stored by that", stored, Median::megabytes);
            if (!usesJobs) {
                print("on the link", linkBytes, Median::megabytes);
            }
        }

        /** Jangada's time includes the copy for the undo, which the peers do not make. */
        void restore(String row, Runnable damage) {
            var seconds = new ArrayList<Double>();
            damage.run();
            seconds.add(time(
                    () -> user.run("volumes", "restore", CLAIM, "-n", "default", "--from=backup:latest", "--yes")));
            for (VolumePeer peer : peers) {
                damage.run();
                seconds.add(time(() -> peer.restore(volume.path())));
            }
            print(row, seconds, Median::seconds);
        }

        private void print(String row, List<Double> figures, DoubleFunction<String> unit) {
            var line = new StringBuilder(
                    "| " + (usesJobs ? "Jobs: " : "SSH: ") + row + " | " + unit.apply(figures.getFirst()));
            figures.stream()
                    .skip(1)
                    .forEach(peer ->
                            line.append(" | " + unit.apply(peer) + " | " + Median.ratio(figures.getFirst(), peer)));
            System.out.println(line + " |");
        }
    }

    private double time(Runnable command) {
        volume.flush();
        long start = System.nanoTime();
        try {
            command.run();
        } catch (LabException failure) {
            // The other rows of a long run are still worth having.
            System.err.println(failure.getMessage());
            return Double.NaN;
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private long linkBytes() {
        try {
            return cluster.network().machineBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double bytes(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToDouble(file -> (double) file.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
