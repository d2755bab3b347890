package dev.jangada.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.S3Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A user who backs up a cluster into a new bucket, with a home directory of their own. */
final class BucketUser {
    private final Path jangada;
    private final Path folder;

    /**
     * Creates the bucket, the settings and the repository.
     *
     * @param cluster the keys of that section, in YAML's flow style
     * @param volumes the same; Jobs find their credentials in the file {@code storage}
     */
    BucketUser(Path jangada, Path folder, S3Gateway s3, String cluster, String volumes) throws IOException {
        this(jangada, folder);
        String bucket = folder.getFileName().toString();
        s3.createBucket(bucket);
        Files.setPosixFilePermissions(
                Files.writeString(
                        folder.resolve("storage"),
                        "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n".formatted(s3.accessKey(), s3.secretKey())),
                PosixFilePermissions.fromString("rw-------"));
        init(
                cluster,
                "url: 's3:%s/%s', caFile: '%s', credentialsFile: storage".formatted(s3.endpoint(), bucket, s3.caFile()),
                volumes);
    }

    private BucketUser(Path jangada, Path folder) throws IOException {
        this.jangada = jangada;
        this.folder = Files.createDirectories(folder);
    }

    /** The same with a repository in {@link #directory}, and SSH. */
    static BucketUser withDirectory(Path jangada, Path folder, String cluster) throws IOException {
        var user = new BucketUser(jangada, folder);
        user.init(cluster, "url: '" + user.directory() + "'", "transport: ssh");
        return user;
    }

    Path directory() {
        return folder.resolve("repository");
    }

    private void init(String cluster, String repository, String volumes) throws IOException {
        Files.writeString(folder.resolve("jangada.yaml"), """
            cluster: {name: bench, %s}
            repository: {%s, passwordFile: '%s'}
            volumes: {%s}
            """.formatted(
                        cluster, repository, BackupPlace.password(folder), volumes));
        var _ = run("repository", "init");
    }

    /** Replaces the keys of the section {@code volumes}. */
    void setVolumes(String volumes) throws IOException {
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(
                settings, Files.readString(settings).replaceFirst("(?m)^volumes: .*", "volumes: {" + volumes + "}"));
    }

    Run run(String... words) {
        return runWith(jangada, words);
    }

    Run runWith(Path launcher, String... words) {
        return Run.of(command(launcher, words), Map.of());
    }

    List<String> command(Path launcher, String... words) {
        var command = new ArrayList<>(List.of(
                "env",
                "-i",
                "HOME=" + folder,
                "JANGADA_JAVA_OPTS=-Xlog:gc:file=" + folder.resolve("gc.log"),
                launcher.toString()));
        command.addAll(List.of(words));
        command.add("--config=" + folder.resolve("jangada.yaml"));
        return command;
    }

    /** Takes a backup, which must have so many volumes and at least so many new bytes. */
    Run backUp(int volumes, long bytes) throws IOException {
        Run run = run("backup", "create", "--output=json");
        JsonNode stored = Json.mapper().readTree(run.output()).at("/volumes/stored");
        if (stored.size() != volumes
                || stored.valueStream()
                                .mapToLong(volume -> volume.path("storedBytes").asLong())
                                .sum()
                        < bytes) {
            throw new IllegalStateException("not " + volumes + " volumes with " + bytes + " bytes: " + run.output());
        }
        return run;
    }

    /** The most bytes that the last command had in its heap after a garbage collection. */
    long peakHeap() throws IOException {
        return Pattern.compile("->(\\d+)M")
                .matcher(Files.readString(folder.resolve("gc.log")))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)) << 20)
                .max()
                .orElse(0);
    }
}
