package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A user of the packaged program who backs up one namespace through Jobs, or over SSH. Every command is printed with its output. */
record JobsWorkstation(VolumeLab lab, String namespace, Path folder, String repository) {
    /** Creates a repository in a directory. */
    static JobsWorkstation withDirectory(VolumeLab lab, String namespace, Path folder) throws IOException {
        return new JobsWorkstation(lab, namespace, folder, "url: repository").init();
    }

    /** Creates a repository in a new bucket. The Jobs are the user {@code job} of the server, who has the policy from the manual. */
    static JobsWorkstation withBucket(VolumeLab lab, String namespace, Path folder, S3Gateway s3) throws IOException {
        s3.createLockableBucket(namespace);
        String manual = Files.readString(PackageHost.ROOT.resolve("docs/en/volumes.md"));
        String policy = manual.split("```json", -1)[1]
                .split("```", -1)[0]
                .strip()
                .replace("\"Effect\"", "\"Principal\": \"job\", \"Effect\"")
                .replace("backups/production", "backups/r")
                .replace(":::backups", ":::" + namespace);
        assertThat(s3.send("PUT", "/" + namespace + "?policy=", Map.of(), policy.getBytes(StandardCharsets.UTF_8))
                        .statusCode())
                .isEqualTo(204);
        var workstation = new JobsWorkstation(
                lab,
                namespace,
                folder,
                "url: 's3:%s/%s/r', caFile: '%s', credentialsFile: storage"
                        .formatted(s3.endpoint(), namespace, s3.caFile()));
        workstation.credentials("storage", s3.accessKey(), s3.secretKey());
        workstation.credentials("jobs", "job", JobsOnHostTest.JOB_SECRET);
        return workstation.init();
    }

    void credentials(String file, String user, String secret) throws IOException {
        writePrivate(file, "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n".formatted(user, secret));
    }

    private void writePrivate(String file, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(file), text), PosixFilePermissions.fromString("rw-------"));
    }

    private JobsWorkstation init() throws IOException {
        writePrivate("passphrase", "a senha do cais\n");
        useJobs("", "");
        succeeds("repository", "init");
        return this;
    }

    /** The arguments are further keys of the sections {@code volumes} and {@code volumes.jobs}, each with its comma. */
    void useJobs(String volumes, String jobs) throws IOException {
        configure(
                "",
                volumes + "transport: jobs, jobs: {" + jobs
                        + (Files.exists(folder.resolve("jobs")) ? "credentialsFile: jobs}" : "parallel: 1}"));
    }

    void useSsh() throws IOException {
        use("ssh", "");
    }

    /** @param volumes further keys of that section, each with its comma */
    void use(String transport, String volumes) throws IOException {
        if (transport.equals("jobs")) {
            useJobs(volumes, "");
        } else {
            configure(", inventory: '" + lab.cluster().inventory() + "'", volumes + "transport: ssh");
        }
    }

    private void configure(String cluster, String volumes) throws IOException {
        Files.writeString(folder.resolve("jangada.yaml"), """
    cluster: {name: cais, kubeconfig: '%s'%s}
    repository: {passwordFile: passphrase, %s}
    selection: {includeNamespaces: [%s]}
    volumes: {hooks: true, %s}
    """.formatted(
                        lab.cluster().kubeconfig(), cluster, repository, namespace, volumes));
    }

    private List<String> command(String... words) {
        return Stream.of(
                        Stream.of(
                                "env",
                                "-i",
                                "HOME=" + folder,
                                PackageHost.ROOT
                                        .resolve("dist/target/jangada/bin/jangada")
                                        .toString()),
                        Stream.of(words),
                        Stream.of("--config=" + folder.resolve("jangada.yaml")))
                .flatMap(part -> part)
                .toList();
    }

    CommandResult run(String... words) {
        long start = System.nanoTime();
        CommandResult result = CommandResult.of(command(words), new byte[0]);
        System.out.printf(
                "$ jangada %s # exit %d, %d s%n%s%s%n",
                String.join(" ", words),
                result.exit(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                result.stderr(),
                result.stdout());
        return result;
    }

    /** Returns standard error and standard output. */
    String succeeds(String... words) {
        CommandResult result = run(words);
        assertThat(result.exit()).as(() -> result + lab.diagnosis()).isZero();
        return result.stderr() + result.stdout();
    }

    /** Starts a command, whose {@link #output} is read when it has ended. */
    Process start(String... words) throws IOException {
        return new ProcessBuilder(command(words))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    String output() throws IOException {
        String output = Files.readString(folder.resolve("output"));
        System.out.println(output);
        return output;
    }

    /** Takes a complete backup, and returns how many bytes its volumes have added. */
    long backup() throws IOException {
        return storedVolumes()
                .valueStream()
                .mapToLong(stored -> stored.get("storedBytes").asLong())
                .sum();
    }

    /** Takes a complete backup, and returns its volumes. */
    JsonNode storedVolumes() throws IOException {
        CommandResult result = run("backup", "create", "--output=json");
        assertThat(result.exit()).as(() -> result + lab.diagnosis()).isZero();
        assertThat(result.stderr()).doesNotContain("passes through the API server");
        return new JsonMapper().readTree(result.stdout()).at("/volumes/stored");
    }

    String newestRestore() throws IOException {
        return new JsonMapper()
                .readTree(run("restore", "list", "--output=json").orFail())
                .path("restores")
                .findValuesAsText("id")
                .getLast();
    }

    String restore() {
        return succeeds("restore", "--from=backup:latest", "-n", namespace, "--yes");
    }
}
