package dev.jangada.bench;

import dev.jangada.lab.Parts;
import dev.jangada.lab.SshServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A directory, and two repositories that one sshd on this machine separates from it: Jangada reads over SSH, and restic writes over SFTP. */
final class VolumeOverSsh implements AutoCloseable {

    private static final Map<String, String> PASSPHRASE = Map.of("RESTIC_PASSWORD", "bench");

    final Path data;
    private final Path repository;
    private final Path peerRepository;

    private final Path jangada;
    private final Path work;
    private final SshServer server;

    VolumeOverSsh(Path jangada, Path scratch) throws IOException {
        this.jangada = jangada;
        this.work = Files.createTempDirectory(scratch, "volume-");
        this.data = Files.createDirectory(work.resolve("data"));
        this.repository = work.resolve("repository");
        this.peerRepository = work.resolve("peer");
        this.server = SshServer.start("Subsystem sftp internal-sftp");
        Path key = Files.createDirectory(work.resolve(".ssh")).resolve("id_ed25519");
        SshServer.newKey(key, "ed25519", "");
        server.authorize(Path.of(key + ".pub"));
        Files.writeString(
                key.resolveSibling("known_hosts"),
                "[127.0.0.1]:" + server.port() + " "
                        + Files.readString(server.publicHostKeys().getFirst()));
        for (Path each : List.of(repository, peerRepository)) {
            CpuRun.of(List.of(Parts.path("restic-0.18").toString(), "-r", each.toString(), "init"), PASSPHRASE);
        }
    }

    /** So that neither program waits for what was written before it. */
    private void flush() {
        CpuRun.of(List.of("sync", "-f", work.toString()), Map.of());
    }

    CpuRun restic(String... arguments) {
        String ssh =
                "%s -F none -i '%s/.ssh/id_ed25519' -o 'UserKnownHostsFile=%<s/.ssh/known_hosts' -p %d 127.0.0.1 -s sftp"
                        .formatted(Parts.path("ssh"), work, server.port());
        var words = new ArrayList<>(List.of(Parts.path("restic-0.18").toString(), "--quiet"));
        words.addAll(List.of("--cache-dir", work.resolve("cache").toString(), "-o", "sftp.command=" + ssh));
        words.addAll(List.of("-r", "sftp:127.0.0.1:" + peerRepository));
        words.addAll(List.of(arguments));
        flush();
        return CpuRun.of(words, PASSPHRASE);
    }

    /** Runs the shipped launcher with {@link VolumeOnce}, because the command itself needs a cluster. */
    Run backUp(String javaOptions) throws IOException {
        flush();
        return Run.of(
                Launcher.command(
                        jangada,
                        VolumeOnce.class,
                        "backup",
                        "create",
                        repository.toString(),
                        data.toString(),
                        work.toString(),
                        Integer.toString(server.port())),
                Map.of(
                        "RESTIC_PASSWORD",
                        "bench",
                        "JANGADA_JAVA_OPTS",
                        javaOptions,
                        Launcher.CLASS_PATH,
                        System.getProperty("java.class.path")));
    }

    /** One of the figures that {@link VolumeOnce} prints. */
    static double field(Run run, int number) {
        return Double.parseDouble(run.output().strip().split(" ", -1)[number]);
    }

    @Override
    public void close() {
        server.close();
        Fillings.delete(work);
    }
}
