package dev.jangada.cli.volumes;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code jangada} for one namespace of a cluster with real volumes, and prints every command with its output. */
record VolumeTrial(VolumeLab lab, String namespace, BackupFixture backups) {

    /**
     * Writes the settings and creates the repository.
     *
     * @param snapshots the value of {@code volumes.snapshots}
     */
    static VolumeTrial create(VolumeLab lab, String namespace, Path folder, String snapshots) throws IOException {
        BackupFixture backups = BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace(
                                "cluster:\n",
                                "cluster:\n  inventory: " + lab.cluster().inventory() + "\n"));
        Files.writeString(settings, """
                volumes:
                  includeNamespaces: [%s]
                  hooks: always
                  snapshots: %s
                """.formatted(namespace, snapshots), APPEND);
        backups.init();
        return new VolumeTrial(lab, namespace, backups);
    }

    /** Runs a command, which must exit with 0, and returns its output. */
    String succeeds(String... words) {
        return exits(0, words);
    }

    /** Runs a command, which must exit with a code, and returns its output. */
    String exits(int code, String... words) {
        long start = System.nanoTime();
        CliResult result = backups.run(words);
        System.out.printf(
                "$ jangada %s # exit %d, %d s%n%s%s%n",
                String.join(" ", words),
                result.code(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                result.err(),
                result.out());
        assertThat(result.code())
                .as(() -> result.err() + result.out() + lab.diagnosis())
                .isEqualTo(code);
        return result.out();
    }

    /** Takes a complete backup, and returns the stored volumes and dumps by name. */
    Map<String, JsonNode> backup() {
        return backup(0);
    }

    /** The same for a backup that must exit with a code. */
    Map<String, JsonNode> backup(int code) {
        return BackupFixture.json(exits(code, "backup", "create", "--volumes", "--output=json"))
                .at("/volumes/stored")
                .valueStream()
                .collect(Collectors.toMap(stored -> stored.path("name").asText(), stored -> stored));
    }

    /** Restores the namespace from the latest backup, and returns the output. */
    String restore(String... options) {
        return succeeds(Stream.concat(
                        Stream.of("restore", "--from=backup:latest", "-n", namespace, "--yes"), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Reads a text file from the latest backup of a PVC or a dump. */
    String cat(String volume, String path) {
        // Without a terminal, it writes to the standard output of the process.
        CliResult result = backups.runOnTerminal("volumes", "cat", volume, path, "-n", namespace);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    /**
     * Adds hooks that pause the database's writers while its files are read. Without them, a copy of a busy database may be unable to
     * start. PostgreSQL's first process cannot be stopped from inside its container, but it writes no data.
     */
    void pauseDatabaseDuringBackups() {
        annotateDatabase("pre.hook.backup.velero.io/command=[\"sh\", \"-c\", \"kill -STOP -1\"]");
        annotateDatabase("post.hook.backup.velero.io/command=[\"sh\", \"-c\", \"kill -CONT -1\"]");
    }

    void annotateDatabase(String annotation) {
        lab.kubectl("annotate", "pod", Postgres.POD, "-n", namespace, annotation);
    }
}
