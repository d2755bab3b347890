package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a released version stored opens, whole: dump, repository with backups and evidence, plans, the journals of a finished and of a
 * killed restore, the record of a scheduled run, an etcd snapshot with its description, settings. {@code src/test/released/make} made
 * the files with that version, and has the commands that it was asked afterwards with their answers.
 */
@Tag("gate")
@Tag("upgrade")
@Tag("long")
@Standalone
class ReleasedFilesTest {

    private static final Path RELEASED = Path.of("src/test/released/v1");
    /** Where the files were made. */
    private static final String BEFORE = "/srv/released";
    /** Fields that depend on when and where a command runs, or on the commands that were run after it. */
    private static final Map<String, List<String>> CHANGING = Map.of(
            "backup-show",
            List.of("evidence"),
            "backup-verify",
            List.of("seconds"),
            "backup-evidence",
            List.of("until", "timeZone", "gaps"));

    @TempDir
    private Path folder;

    @BeforeEach
    void copy() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(RELEASED)) {
            files = all.toList();
        }
        for (Path file : files) {
            Path copy = folder.resolve(RELEASED.relativize(file).toString());
            if (Files.isDirectory(file)) {
                Files.createDirectories(
                        copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                continue;
            }
            byte[] content = Files.readAllBytes(file);
            String name = file.getFileName().toString();
            if (name.equals("jangada.yaml") || name.equals("plan.jsonl")) {
                content = new String(content, StandardCharsets.UTF_8)
                        .replace(BEFORE, folder.toString())
                        .getBytes(StandardCharsets.UTF_8);
            }
            Files.write(copy, content);
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void everyCommandAnswersAsItDid() throws IOException {
        for (String line : Files.readAllLines(folder.resolve("answers/commands"))) {
            String name = line.substring(0, line.indexOf(' '));
            String command = line.substring(line.indexOf(' ') + 1)
                    // Without the option, the report is about the current month.
                    .replace("backup evidence", "backup evidence --month 2026-12")
                    // A further record would change the answers that follow.
                    .replace("backup verify", "backup verify --no-evidence")
                    .replace("ID", finishedRestore())
                    .replace("snapshot.db", folder.resolve("snapshot.db").toString())
                    .replace("dump:dump", "dump:" + folder.resolve("dump"));
            CliResult today = run(Stream.concat(Stream.of(command.split(" ")), Stream.of("-o", "json"))
                    .toArray(String[]::new));
            assertThat(today.code()).as(command + today.err()).isIn(0, 6);
            JsonNode released = Json.mapper()
                    .readTree(Files.readString(folder.resolve("answers/" + name + ".json"))
                            .replace(BEFORE + "/", ""));
            JsonNode answer = Json.mapper().readTree(today.out().replace(folder + "/", ""));
            ReleasedFolder.assertSameValues(name, released, answer, CHANGING.getOrDefault(name, List.of()));
        }
    }

    @Test
    void aDumpWithoutItsDescriptionOpensToo() throws IOException {
        String dump = "dump:" + folder.resolve("dump");
        CliResult with = run("get", "cm", "-n", "many", "-o", "name", "--from", dump);
        assertThat(with.out().lines()).hasSize(150);
        Files.delete(folder.resolve("dump/dump.json"));
        assertThat(run("get", "cm", "-n", "many", "-o", "name", "--from", dump)
                        .out()
                        .lines())
                .containsExactlyInAnyOrderElementsOf(with.out().lines().toList());
    }

    @Test
    void aRestoreThatWasKilledGoesOnInTheClusterAsItWasThen() {
        Path snapshot = folder.resolve("now.db");
        must("backup", "export", "--etcd", snapshot.toString());
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            Path data = folder.resolve("restored");
            must(
                    "etcd",
                    "restore",
                    snapshot.toString(),
                    "--data-dir",
                    data.toString(),
                    "--name",
                    cluster.etcd().name(),
                    "--initial-cluster",
                    cluster.etcd().initialCluster(),
                    "--initial-advertise-peer-urls",
                    cluster.etcd().peerUrl());
            cluster.apiServer().stop();
            cluster.etcd().stop();
            cluster.etcd().restartOn(data);
            cluster.apiServer().restart();
            assertThat(cluster.etcd().count("/registry/configmaps/many/item-")).isBetween(20L, 149L);

            String kubeconfig = cluster.kubeconfig().toString();
            CliResult resumed = run("restore", "resume", killedRestore(), "--yes", "--kubeconfig", kubeconfig);

            assertThat(resumed.code()).as(resumed.out() + resumed.err()).isZero();
            assertThat(cluster.etcd().count("/registry/configmaps/many/item-")).isEqualTo(150);
            // The plan that was saved and never applied: everything is there already.
            CliResult planned = run(
                    "restore",
                    "--plan-file",
                    folder.resolve("plan.jsonl").toString(),
                    "--yes",
                    "--kubeconfig",
                    kubeconfig);
            assertThat(planned.code()).as(planned.out() + planned.err()).isZero();
            // Shown only: the answer of a process without a terminal is no.
            CliResult undo = run("restore", "undo", finishedRestore(), "--kubeconfig", kubeconfig);
            assertThat(undo.out()).contains("0 created, 0 changed, 8 deleted");
        }
    }

    private String finishedRestore() {
        return restore("done");
    }

    private String killedRestore() {
        return restore("unfinished");
    }

    private String restore(String state) {
        try {
            for (JsonNode restore : Json.mapper()
                    .readTree(folder.resolve("answers/restore-list.json").toFile())
                    .path("restores")) {
                if (restore.path("state").asText().equals(state)) {
                    return restore.path("id").asText();
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        throw new AssertionError("no restore is " + state);
    }

    private void must(String... command) {
        CliResult ran = run(command);
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
    }

    private CliResult run(String... command) {
        return CliResult.withEnvironment(
                Map.of(
                        "HOME",
                        folder.toString(),
                        "XDG_STATE_HOME",
                        folder.resolve("state").toString(),
                        "XDG_CACHE_HOME",
                        folder.resolve("cache").toString()),
                false,
                Stream.concat(
                                Stream.of(command),
                                Stream.of(
                                        "--config",
                                        folder.resolve("jangada.yaml").toString()))
                        .toArray(String[]::new));
    }
}
