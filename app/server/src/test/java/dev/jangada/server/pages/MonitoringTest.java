package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.MetricsText;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Ports;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import dev.jangada.server.http.CertificateFiles;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.login.Grants;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.UserFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules and the dashboard, in a real Prometheus that asks the server and reads what scheduled runs write. */
@Tag("release")
@Tag("web-ui")
@Tag("lab")
@Timeout(120)
class MonitoringTest {

    private static final Path FILES = Parts.root().resolve("monitoring");
    private static final Path RULES = FILES.resolve("prometheus-rules.yaml");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    @SuppressWarnings("InlineFormatString") // a whole file reads better on its own
    private static final String CONFIGURATION = """
        global: {scrape_interval: 1s, evaluation_interval: 1s}
        rule_files: ["%s"]
        scrape_configs:
        - job_name: jangada
          scheme: https
          tls_config: {ca_file: certificate/tls.crt}
          basic_auth: {username: prometheus, password_file: password}
          static_configs: [{targets: ["%s"]}]
        - job_name: node
          static_configs: [{targets: ["%s"]}]
        """;

    @TempDir
    private Path folder;

    @Test
    void alertsFireWhenTheyShould() throws IOException {
        String test = new String(
                MonitoringTest.class
                        .getResourceAsStream("prometheus-rules-test.yaml")
                        .readAllBytes(),
                StandardCharsets.UTF_8);
        Path file = Files.writeString(folder.resolve("test.yaml"), test.replace("RULES", RULES.toString()));
        CommandResult result = CommandResult.of(
                List.of(Parts.path("promtool").toString(), "test", "rules", file.toString()), new byte[0]);
        assertThat(result.exit()).as(result.stdout() + result.stderr()).isZero();
    }

    /** Every panel of the dashboard shows something, and every rule can be evaluated. */
    @Test
    void prometheusAnswersAllQueries() throws Exception {
        UserFile.put(folder.resolve("users"), "prometheus", "jangada-no-mar", Grants.everywhere(Role.VIEW));
        Files.writeString(folder.resolve("password"), "jangada-no-mar");
        var certificate = CertificateFiles.made(folder.resolve("certificate"), Clock.systemUTC());
        var access = new PageAccess(
                HttpServer.LOOPBACK, 0, Optional.of(certificate), Optional.of(UserFile.of(folder.resolve("users"))));
        byte[] written = MetricsText.of(run()).getBytes(StandardCharsets.UTF_8);
        int port = Ports.free();
        try (PageServer server = PageServer.start(
                        access, SampleCluster.lost(folder).withBackups().served(), (name, link) -> {});
                HttpServer node = HttpServer.start(
                        HttpServer.LOOPBACK,
                        0,
                        Optional.empty(),
                        (request, response) -> response.send(200, PrometheusText.TYPE, written));
                var client = HttpClient.newHttpClient()) {
            Process prometheus = start(port, target(server.address()), target(node.address()));
            try {
                for (String query : queries()) {
                    Wait.until(
                            TIMEOUT,
                            () -> !ask(client, port, "query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                                    .at("/data/result")
                                    .isEmpty(),
                            () -> new IllegalStateException("no data for " + query));
                }
                Wait.until(
                        TIMEOUT,
                        () -> !ask(client, port, "rules")
                                .findValuesAsText("health")
                                .contains("unknown"),
                        () -> new IllegalStateException("the rules are not evaluated"));
                var rules = new ArrayList<JsonNode>();
                ask(client, port, "rules").at("/data/groups/0/rules").forEach(rules::add);
                assertThat(rules)
                        .hasSize(25)
                        .allMatch(rule -> rule.path("health").asText().equals("ok"));
            } finally {
                prometheus.destroy();
                assertThat(prometheus.waitFor(20, TimeUnit.SECONDS)).isTrue();
            }
        }
    }

    private static String target(String address) {
        return address.replaceFirst("https?://", "");
    }

    private Process start(int port, String server, String node) throws IOException {
        Path configuration = Files.writeString(
                folder.resolve("prometheus.yaml"), CONFIGURATION.formatted(RULES.toString(), server, node));
        return new ProcessBuilder(
                        Parts.path("prometheus").toString(),
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
    }

    private static List<String> queries() throws IOException {
        var queries = new ArrayList<String>();
        for (JsonNode panel :
                JSON.readTree(FILES.resolve("grafana-dashboard.json").toFile()).path("panels")) {
            for (JsonNode target : panel.path("targets")) {
                queries.add(
                        target.path("expr").asText().replace("$cluster", ".+").replace("$__rate_interval", "5m"));
            }
        }
        assertThat(queries).hasSizeGreaterThan(10);
        return queries;
    }

    /** The answer, or nothing while Prometheus is starting. */
    private static JsonNode ask(HttpClient client, int port, String path) {
        try {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path))
                    .build();
            JsonNode answer =
                    JSON.readTree(client.send(request, BodyHandlers.ofString()).body());
            assertThat(answer.path("status").asText()).as(answer.toString()).isNotEqualTo("error");
            return answer;
        } catch (IOException notYet) {
            return JSON.createObjectNode();
        } catch (InterruptedException e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }

    /** A scheduled run that has seen everything that can be measured. */
    private static RunStatus run() {
        Instant begun = Instant.now().minus(Duration.ofHours(3));
        var created = new StepResult(
                Step.CREATE,
                StepResult.Outcome.OK,
                begun,
                Duration.ofMinutes(2),
                ExitCode.DONE,
                Optional.empty(),
                List.of(),
                Map.of("objects", 15_300L, "bytes", 90_000_000L, "storedBytes", 4_000_000L, "gaps", 0L));
        var headroom = new Headroom(
                List.of(new Headroom.Certificate("https://10.0.0.1:2379", begun.plus(Duration.ofDays(200)))),
                List.of(new Headroom.Database(
                        "https://10.0.0.1:2379", 90_000_000, 60_000_000, OptionalLong.of(8L << 30))));
        return RunStatus.of(
                Optional.empty(),
                "production",
                "jangada test",
                begun,
                begun.plus(Duration.ofMinutes(3)),
                List.of(created),
                Optional.of(headroom));
    }
}
