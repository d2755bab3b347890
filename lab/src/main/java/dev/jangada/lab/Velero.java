package dev.jangada.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The real Velero server with its AWS plugin, as a process on this machine. It backs up a control plane to the lab's S3. There is no node
 * agent, so it stores no volume data. The first use builds it, which takes minutes: use it only in nightly tests.
 */
public final class Velero implements AutoCloseable {

    /** The namespace of Velero's own objects. */
    public static final String NAMESPACE = "velero";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String API = "/apis/velero.io/v1/namespaces/" + NAMESPACE;

    private final ControlPlane cluster;
    private final Path folder = Run.newFolder("velero-");
    private final Part server;

    /** Installs the CRDs and a storage location in an existing bucket, and starts the server. */
    public Velero(ControlPlane cluster, S3Gateway s3, String bucket, String prefix) {
        this.cluster = cluster;
        var _ = run("install", "--crds-only").orFail();
        var _ = cluster.kubectl("create", "namespace", NAMESPACE).orFail();
        var _ = run(
                        "backup-location",
                        "create",
                        "default",
                        "--default",
                        "--provider=aws",
                        "--bucket=" + bucket,
                        "--prefix=" + prefix,
                        "--config=s3ForcePathStyle=true,region=" + S3Gateway.REGION + ",s3Url=" + s3.endpoint())
                .orFail();
        Path plugins = folder.resolve("plugins");
        try {
            Files.createDirectory(plugins);
            Files.createSymbolicLink(plugins.resolve("velero-plugin-for-aws"), Parts.path("velero-plugin-for-aws"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server = Part.run(
                folder,
                "velero",
                command(
                        List.of("AWS_ACCESS_KEY_ID=" + s3.accessKey(), "AWS_SECRET_ACCESS_KEY=" + s3.secretKey()),
                        "server",
                        "--plugin-dir=" + plugins,
                        "--metrics-address=127.0.0.1:0",
                        "--profiler-address="),
                false);
        await(API + "/backupstoragelocations/default", "Available");
    }

    /** Runs Velero's command line. */
    public CommandResult run(String... arguments) {
        return CommandResult.of(command(List.of(), arguments), new byte[0]);
    }

    /**
     * Creates a backup and waits until it has finished.
     *
     * @param options those of {@code velero backup create}
     * @return its phase
     */
    public String backUp(String name, String... options) {
        var words = new ArrayList<>(List.of("backup", "create", name));
        words.addAll(List.of(options));
        var _ = run(words.toArray(String[]::new)).orFail();
        return await(API + "/backups/" + name, "Completed|PartiallyFailed|Failed|FailedValidation");
    }

    /** The environment is empty, so that no credentials, proxy or metadata service of this machine are used. */
    private List<String> command(List<String> variables, String... arguments) {
        var command = new ArrayList<>(
                List.of("env", "-i", "HOME=" + folder, "TMPDIR=" + folder, "AWS_EC2_METADATA_DISABLED=true"));
        command.addAll(variables);
        command.add(Parts.path("velero").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--kubeconfig=" + cluster.kubeconfig(), "--namespace=" + NAMESPACE));
        return command;
    }

    private String await(String path, String phases) {
        Wait.until(
                TIMEOUT,
                () -> !server.alive() || phase(path).matches(phases),
                () -> server.failure("left " + path + " in phase " + phase(path)));
        if (!server.alive()) {
            throw server.failure("has ended");
        }
        return phase(path);
    }

    private String phase(String path) {
        return cluster.api().get(path).at("/status/phase").asText();
    }

    /** Stops the server and deletes its files. Its objects stay in the cluster. */
    @Override
    public void close() {
        server.stop();
        Run.close(folder);
    }
}
