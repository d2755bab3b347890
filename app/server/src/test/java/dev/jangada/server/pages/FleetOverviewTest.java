package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Wait;
import dev.jangada.server.data.FleetData;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The overview of a fleet, and when its clusters are opened and closed. */
@Tag("gate")
@Tag("web-ui")
@Timeout(180)
class FleetOverviewTest {

    private static final Pattern ROW = Pattern.compile("<th scope=\"row\"><a href=\"/clusters/([^/]+)/\"");
    private static final Duration RECENT = Duration.ofHours(3);

    private SampleFleet fleet;

    @BeforeEach
    void create(@TempDir Path home) throws Exception {
        fleet = new SampleFleet(home);
    }

    private PageServer serve() throws Exception {
        return fleet.serve("ana:HASH:admin\n", Optional.empty());
    }

    private static BrowserSession signedIn(PageServer server) throws Exception {
        var browser = new BrowserSession(server.address());
        browser.post("/sign-in", "user=ana&password=" + SampleFleet.PASSWORD);
        return browser;
    }

    private static List<String> rows(BrowserSession browser, String path) throws Exception {
        return ROW.matcher(browser.get(path).body())
                .results()
                .map(row -> row.group(1))
                .toList();
    }

    private static OpenClusters open(PageServer server) {
        return ((FleetSite) server.site()).openClusters();
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj("edge-%03d"::formatted).toList();
    }

    @Test
    void aMisplacedSettingsFileIsNamedOnlyToUsersOfAllClusters() throws Exception {
        fleet.withoutStatus("natal");
        Files.writeString(fleet.directory("natal").resolveSibling("recife.yaml"), "repository: {url: ./recife}");
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            assertThat(browser.get("/").body()).contains("recife.yaml");
        }
        try (PageServer server = fleet.serve("ana:HASH:natal=admin\n", Optional.empty());
                BrowserSession browser = signedIn(server)) {
            assertThat(browser.get("/").body()).contains("natal").doesNotContain("recife.yaml");
        }
    }

    @Test
    void theWorstClustersComeFirstAndNoneIsOpened() throws Exception {
        fleet.reporting(RECENT, false, names(246));
        fleet.reporting(RECENT, true, List.of("w-drill"));
        fleet.reporting(Duration.ofDays(4), false, List.of("y-silent"));
        fleet.withoutStatus("z-new");
        Files.writeString(fleet.directory("x-broken").resolve("jangada.yaml"), "repository: [");
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            assertThat(rows(browser, "/"))
                    .hasSize(100)
                    .startsWith("z-new", "y-silent", "x-broken", "w-drill", "edge-000");
            assertThat(browser.get("/").body())
                    .contains("4 of 250 clusters", "y-silent</a></th><td><span class=\"state bad\">")
                    .containsPattern("reported since [0-9-]{10} [0-9:]{8} ");
            assertThat(rows(browser, "/?page=3")).hasSize(50).endsWith("edge-245");
            assertThat(rows(browser, "/?page=999")).isEqualTo(rows(browser, "/?page=3"));
            assertThat(rows(browser, "/?page=-1")).isEqualTo(rows(browser, "/"));
            assertThat(rows(browser, "/?state=down")).containsExactly("z-new", "y-silent");
            assertThat(rows(browser, "/?state=ok&name=+EDGE-24")).hasSize(6);
            assertThat(browser.get("/metrics").body()).contains("cluster=\"edge-245\"");
            assertThat(browser.get("/clusters/edge-001/metrics").body())
                    .contains("cluster=\"edge-001\"")
                    .doesNotContain("edge-002");
            assertThat(browser.get("/clusters/edge-001/favicon.svg").statusCode())
                    .isEqualTo(200);
            assertThat(open(server).names()).isEmpty();
            assertThat(browser.get("/clusters/x-broken/").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void aRepositorySharedWithAHiddenClusterIsReportedWithoutItsName() throws Exception {
        fleet.reporting(RECENT, false, List.of("recife", "natal"));
        Path settings = fleet.directory("natal").resolve("jangada.yaml");
        Files.writeString(settings, Files.readString(settings).replace("./repository", "../recife/repository"));
        try (PageServer server = fleet.serve("ana:HASH:natal=view\n", Optional.empty());
                BrowserSession browser = signedIn(server)) {
            assertThat(rows(browser, "/?state=degraded")).containsExactly("natal");
            assertThat(browser.get("/").body()).contains("repository.url").doesNotContain("recife");
        }
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            assertThat(rows(browser, "/?state=degraded")).containsExactly("natal", "recife");
            assertThat(browser.get("/clusters/natal/metrics").body())
                    .contains("jangada_fleet_health{cluster=\"natal\",state=\"degraded\"} 1");
        }
    }

    @Test
    void aServerWithoutCredentialsShowsTheOverviewAndExplainsTheRest() throws Exception {
        fleet.reporting(RECENT, false, List.of("natal"));
        Files.delete(fleet.directory("natal").resolve("passphrase"));
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            assertThat(rows(browser, "/?state=ok")).containsExactly("natal");
            assertThat(browser.get("/clusters/natal/").body()).contains("web.openClusters");
        }
    }

    @Test
    void aScrapeListsAClusterThatIsStillBeingRead() throws Exception {
        fleet.withoutStatus("slow");
        System.setProperty("aws.accessKeyId", "test");
        System.setProperty("aws.secretAccessKey", "test");
        try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Files.writeString(
                    fleet.directory("slow").resolve("jangada.yaml"),
                    "repository: {url: 's3:http://127.0.0.1:" + silent.getLocalPort() + "/backups/slow'}\n");
            try (PageServer server = serve();
                    BrowserSession browser = signedIn(server)) {
                assertThat(browser.get("/metrics").body())
                        .contains("jangada_fleet_health{cluster=\"slow\",state=\"unknown\"} 1\n");
            }
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    @Test
    void clustersAreAskedAgainOnlyAfterSomeMinutes() throws Exception {
        fleet.reporting(RECENT, false, List.of("a", "b"));
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            assertThat(rows(browser, "/")).containsExactly("a", "b");
            fleet.reporting(RECENT, true, List.of("b", "c"));
            browser.get("/metrics");
            assertThat(rows(browser, "/")).containsExactly("a", "b");
            fleet.advance(FleetData.STATUS_TTL.multipliedBy(3));
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> isListed(browser, List.of("b", "c", "a")),
                    () -> new IllegalStateException("the fleet was not read again"));
        }
    }

    private static boolean isListed(BrowserSession browser, List<String> expected) {
        try {
            return rows(browser, "/").equals(expected);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void clustersAreClosedAboveTheLimitAndWhenIdle() throws Exception {
        List<String> names = names(OpenClusters.MAX_OPEN + 2);
        fleet.reporting(RECENT, false, names);
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            for (String name : names) {
                assertThat(browser.get("/clusters/" + name + "/nothing").body()).contains(name);
            }
            assertThat(open(server).names()).isEqualTo(names.subList(2, names.size()));

            fleet.advance(OpenClusters.IDLE_TIMEOUT.plusMinutes(1));
            var member = fleet.cluster("edge-005").member().orElseThrow();
            open(server).visit(member, _ -> {
                fleet.advance(OpenClusters.IDLE_TIMEOUT.plusMinutes(1));
                open(server).closeIdle();
                assertThat(open(server).names()).as("a long download").containsExactly("edge-005");
            });
        }
    }

    @Test
    void aRunningJobKeepsItsClusterOpen() throws Exception {
        fleet.withBackups("shop");
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            fleet.useApiServerPort(silent.getLocalPort());
            String key = BrowserSession.formKey(browser.get("/").body());
            assertThat(browser.post("/clusters/shop/backups/create", "key=" + key)
                            .statusCode())
                    .isEqualTo(303);
            // The backup now waits for the API server.
            try (var _ = silent.accept()) {
                fleet.advance(OpenClusters.IDLE_TIMEOUT.multipliedBy(2));
                open(server).closeIdle();
                assertThat(open(server).names()).containsExactly("shop");
            }
        }
    }

    @Test
    void changedSettingsApplyWithoutARestart() throws Exception {
        fleet.withBackups("shop");
        Path settings = fleet.directory("shop").resolve("jangada.yaml");
        String right = Files.readString(settings);
        Files.writeString(settings, right.replace("./passphrase", "./missing"));
        Files.setLastModifiedTime(settings, FileTime.fromMillis(1000));
        try (PageServer server = serve();
                BrowserSession browser = signedIn(server)) {
            assertThat(browser.get("/clusters/shop/backups").body()).contains("/missing");
            Files.writeString(settings, right);
            assertThat(browser.get("/clusters/shop/backups").body())
                    .containsPattern("/clusters/shop/backups/[0-9a-f]{8}");
        }
    }
}
