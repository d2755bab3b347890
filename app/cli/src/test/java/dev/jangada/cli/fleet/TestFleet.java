package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.files.AtomicFile;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fleet in a temporary directory, with repositories beside it. */
record TestFleet(Path folder) {
    static final String PASSPHRASE = "a senha do farol";

    Path directory() {
        return folder.resolve("fleet");
    }

    Path repository(String name) {
        return folder.resolve("repositories").resolve(name);
    }

    Path statusFile(String name) {
        return repository(name).resolve("status").resolve(StatusDocument.FILE);
    }

    /** Writes the settings of a cluster, and its passphrase beside them. */
    void settings(String name, String url, String more) throws IOException {
        Path member = Files.createDirectories(directory().resolve(name));
        AtomicFile.replace(member.resolve("passphrase"), PASSPHRASE.getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                member.resolve("jangada.yaml"), "repository:\n  url: " + url + "\n  passwordFile: passphrase\n" + more);
    }

    /** Adds a cluster with a new repository, which the caller closes. */
    Repository add(String name, String more) throws IOException {
        settings(name, repository(name).toString(), more);
        return init(new LocalBackend(repository(name)));
    }

    /** Adds a cluster whose last run was three hours ago, and succeeded. */
    void addHealthy(String name) throws IOException {
        addReporting(name, Instant.now().minus(Duration.ofHours(3)), json -> json);
    }

    /** Adds a cluster with a changed {@link #document}. */
    void addReporting(String name, Instant lastRun, UnaryOperator<String> change) throws IOException {
        try (Repository repository = add(name, "")) {
            repository.status().save(StatusDocument.FILE, change.apply(document(name, lastRun)));
        }
    }

    /** The status document of a successful run, as versions without the table of protection write it. */
    static String document(String name, Instant run) {
        return """
            {"formatVersion":1,"cluster":"%1$s","writtenAt":"%2$s","tool":"jangada 9.9",\
            "run":{"begunAt":"%2$s","endedAt":"%2$s","clusterDown":false},"unfinished":[],\
            "backups":{"lastGood":"%2$s","lastVerified":"%2$s","lastPassedDrill":"%2$s","findings":[]},\
            "kubernetes":"v1.34.3","certificateExpiry":"%3$s","recorder":false}""".formatted(name, run, Instant.now().plus(Duration.ofDays(200)));
    }

    static Repository init(Backend backend) {
        RepositoryOptions cheap = RepositoryOptions.defaults();
        return Repository.init(backend, PASSPHRASE.toCharArray(), cheap).repository();
    }

    /** A cluster of the fleet, for calls below the command line. */
    Cluster cluster(String name) {
        UserSetup user = Fleet.in(directory())
                .member(name)
                .setup(Map.of("HOME", folder.resolve("home").toString()), Notices.SILENT, UserPrompt.NONE);

        return new Cluster(user, "jangada 9.9", ClusterOverrides.NONE, new CommandHints() {
            @Override
            public String command(String... words) {
                return String.join(" ", words);
            }

            @Override
            public String options(Selection selection) {
                return "";
            }
        });
    }

    CliResult jangada(String... words) {
        return jangada(Map.of(), words);
    }

    CliResult jangada(Map<String, String> variables, String... words) {
        var environment = new HashMap<>(Map.of(
                "HOME",
                folder.resolve("home").toString(),
                "XDG_STATE_HOME",
                folder.resolve("state").toString()));
        environment.putAll(variables);
        return CliResult.withEnvironment(
                environment,
                false,
                Stream.concat(Stream.of(words), Stream.of("--fleet", directory().toString()))
                        .toArray(String[]::new));
    }

    /** The clusters of the overview by name, in its order. */
    Map<String, JsonNode> overview(String... options) throws IOException {
        CliResult result = jangada(Stream.concat(Stream.of("status", "-o", "json"), Stream.of(options))
                .toArray(String[]::new));
        var rows = new LinkedHashMap<String, JsonNode>();
        Json.mapper()
                .readTree(result.out())
                .path("clusters")
                .forEach(row -> rows.put(row.path("cluster").asText(), row));
        assertThat(rows).as(result.err()).isNotEmpty();
        return rows;
    }

    JsonNode row(String name) throws IOException {
        return Objects.requireNonNull(overview().get(name));
    }

    /** Each row of the overview as its name and its {@link #summary}. */
    List<String> summaries(String... options) throws IOException {
        return overview(options).entrySet().stream()
                .map(row -> row.getKey() + ": " + summary(row.getValue()))
                .toList();
    }

    /** The verdict of a row, followed by the codes of its findings. */
    static String summary(JsonNode row) {
        return Stream.concat(Stream.of(row.path("verdict")), row.path("findings").findValues("code").stream())
                .map(JsonNode::asText)
                .collect(Collectors.joining(" "));
    }
}
