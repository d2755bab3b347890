package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.Repository;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.http.Request;
import dev.jangada.server.jobs.Jobs;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Role;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An administrator visits every page and sends every form of one cluster. Other users then request the same addresses. */
@Tag("gate")
@Tag("web-ui")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FleetAccessTest {

    private static final String PREFIX = "/clusters/recife";
    private static final Pattern ADDRESS = Pattern.compile("<(\\w+) ([^>]*?)(?:href|src|action)=\"([^#\"][^#\"]*)");

    /** From a Secret, a ConfigMap and a Deployment of {@link SampleCluster}. */
    private static final String[] CONTENTS = {"Y2FqdQ", "caju", "first line", "shop/web:4.81"};

    private static final String USERS = """
            ana:HASH:admin
            rui:HASH:natal=admin
            eva:HASH:rec*=monitor,natal=view
            """;

    /** The response to each GET and POST of the administrator, by method and address. */
    private final Map<List<String>, HttpResponse<String>> crawled = new LinkedHashMap<>();

    private final Set<String> routes = new TreeSet<>();
    private SampleFleet fleet;
    private PageServer server;
    private String run;

    @BeforeAll
    @Timeout(180)
    void crawl(@TempDir Path home) throws Exception {
        fleet = new SampleFleet(home);
        SampleCluster recife = fleet.withBackups("recife");
        fleet.withBackups("natal");
        try (Repository repository = recife.repository()) {
            new SampleChanges(repository, home.resolve("spool")).earlierDays(Instant.now());
        }
        run = SampleWork.install(fleet.cluster("recife").stateFolder());
        try (var data = ClusterData.open(recife.served(), Clock.systemUTC());
                var jobs = new Jobs()) {
            new ClusterRoutes(data, jobs, AuditLog.in(home, Clock.systemUTC()))
                    .all()
                    .forEach(route -> routes.add(PREFIX + "/" + route.segment()));
        }
        server = fleet.serve(USERS, Optional.empty());
        try (BrowserSession ana = signedIn("ana")) {
            crawl(ana);
        }
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private void crawl(BrowserSession browser) throws Exception {
        String key = key(browser);
        var queue = new ArrayDeque<List<String>>();
        routes.forEach(route -> queue.add(List.of("GET", route)));
        for (String kind : List.of("secrets", "configmaps", "deploy")) {
            queue.add(List.of("GET", PREFIX + "/objects?kind=" + kind));
        }
        var shapes = new HashSet<String>();
        while (!queue.isEmpty()) {
            List<String> request = queue.remove();
            HttpResponse<String> response = send(browser, key, request);
            crawled.put(request, response);
            var found = new ArrayList<List<String>>();
            response.headers().firstValue("Location").ifPresent(page -> found.add(List.of("GET", page)));
            ADDRESS.matcher(response.body())
                    .results()
                    .forEach(link -> found.add(List.of(
                            link.group(2).contains("\"post\"") ? "POST" : "GET",
                            link.group(3).replace("&amp;", "&"))));
            for (List<String> next : found) {
                // One of each kind: IDs, times and languages lead to the same pages.
                String shape = next.toString().replaceAll("[0-9a-f]{8}|\\d+|(?<!kind)=[^&\\]]*", "");
                if (next.getLast().startsWith(PREFIX) && !shape.matches(".*(sign-out|lang).*") && shapes.add(shape)) {
                    queue.add(next);
                }
            }
        }
    }

    private static HttpResponse<String> send(BrowserSession browser, String key, List<String> request)
            throws Exception {
        return request.getFirst().equals("GET")
                ? browser.getUnfinished(request.getLast())
                : browser.post(request.getLast(), "show=password&key=" + key);
    }

    private BrowserSession signedIn(String user) throws Exception {
        var browser = new BrowserSession(server.address());
        assertThat(browser.post("/sign-in", "user=" + user + "&password=" + SampleFleet.PASSWORD)
                        .statusCode())
                .isEqualTo(200);
        return browser;
    }

    private static String key(BrowserSession browser) throws Exception {
        return BrowserSession.formKey(browser.get("/").body());
    }

    /** Each route and each crawled address, with both methods. */
    private List<List<String>> allRequests() {
        return crawled.keySet().stream()
                .map(List::getLast)
                .filter(address -> Asset.ALL.stream().noneMatch(asset -> address.contains(asset.file())))
                .distinct()
                .flatMap(address -> List.of(List.of("GET", address), List.of("POST", address)).stream())
                .toList();
    }

    @Test
    void onlyTheLinkToAllClustersLeavesThePrefix() {
        var redirects = new ArrayList<String>();
        crawled.forEach((request, response) -> {
            assertThat(response.statusCode()).as("%s", request).isNotIn(401, 500);
            response.headers().firstValue("Location").ifPresent(redirects::add);
            String page = response.body().replace("<a href=\"/\">All clusters</a>", "");
            assertThat(ADDRESS.matcher(page).results().map(link -> link.group(3)))
                    .as("%s", request)
                    .allMatch(address -> address.startsWith(PREFIX + "/"));
        });
        assertThat(redirects).hasSizeGreaterThan(1).allMatch(address -> address.startsWith(PREFIX + "/"));
        assertThat(crawled.keySet().toString())
                .contains("/hosts/runs/" + run, "/verify", "/history?", "/changes?at=", "live.js", "/remove");
    }

    @Test
    void aUserOfOneClusterIsRefusedAtEveryAddressOfAnother() throws Exception {
        try (BrowserSession rui = signedIn("rui")) {
            String key = key(rui);
            for (List<String> request : allRequests()) {
                HttpResponse<String> refused = send(rui, key, request);
                assertThat(refused.statusCode()).as("%s", request).isEqualTo(404);
                String missing = request.getLast().replace("recife", "olinda");
                assertThat(refused.body().replace("recife", "olinda"))
                        .as("the same as for a cluster that does not exist")
                        .isEqualTo(send(rui, key, List.of(request.getFirst(), missing))
                                .body());
            }
            for (String path : List.of("natal/../recife/", "natal%2F..%2Frecife/", "RECIFE/", "recife%20/")) {
                assertThat(rui.get("/clusters/" + path).statusCode()).as(path).isEqualTo(404);
            }
            assertThat(rui.get(PREFIX + "/metrics").statusCode()).isEqualTo(403);
            for (String path : List.of("/", "/metrics")) {
                assertThat(rui.get(path).body()).contains("natal").doesNotContain("recife");
            }
            assertThat(rui.get("/clusters/natal/backups").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void withoutASessionEveryAddressLeadsToTheSignInPageAndBack() throws Exception {
        try (var browser = new BrowserSession(server.address())) {
            for (List<String> request : allRequests()) {
                assertThat(send(browser, "", request).statusCode())
                        .as("%s", request)
                        .isEqualTo(401);
            }
            assertThat(browser.get(PREFIX + "/hosts").body())
                    .contains("action=\"/sign-in?to=%2Fclusters%2Frecife%2Fhosts\"");
            assertThat(browser.get("/healthz").body()).isEqualTo("ok\n");
        }
    }

    @Test
    void theRoleMonitorGetsNoContentsAtAnyAddress() throws Exception {
        String all = crawled.values().stream().map(HttpResponse::body).toList().toString();
        assertThat(all).as("the administrator").contains("caju", "first line", "shop/web:4.81");
        try (BrowserSession eva = signedIn("eva")) {
            String key = key(eva);
            var open = new TreeSet<String>();
            for (List<String> request : allRequests()) {
                HttpResponse<String> response = send(eva, key, request);
                assertThat(response.body()).as("%s", request).doesNotContain(CONTENTS);
                if (response.statusCode() != 403) {
                    assertThat(Pattern.compile("<a [^>]*href=\"" + PREFIX + "(/[^\"?#]*)")
                                    .matcher(response.body())
                                    .results()
                                    .map(link -> link.group(1)))
                            .as("the links of %s", request)
                            .allMatch(path -> ClusterRoutes.lowestRole(Request.forPage(path)) == Role.MONITOR);
                    open.add(request.getFirst()
                            + " "
                            + request.getLast()
                                    .substring(PREFIX.length())
                                    .replaceAll("[?#].*", "")
                                    .replaceAll("^/backups/[0-9a-f]+$", "/backups/*"));
                }
            }
            assertThat(open)
                    .contains("GET /", "GET /backups/*", "GET /objects")
                    .isSubsetOf(
                            "GET /",
                            "GET /backups",
                            "GET /backups/*",
                            "GET /namespaces",
                            "GET /volumes",
                            "GET /drills",
                            "GET /changes",
                            "GET /objects",
                            "GET /hosts",
                            "GET /hosts/recovery");
            assertThat(eva.get(PREFIX + "/backups/0123abcd/files").statusCode()).isEqualTo(403);
            assertThat(eva.get("/clusters/natal/compare").statusCode())
                    .as("her role in the other cluster")
                    .isEqualTo(200);
        }
    }

    @Test
    void jobsAndAuditRecordsBelongToOneCluster() throws Exception {
        assertThat(Files.readAllLines(fleet.cluster("recife").stateFolder().resolve("audit.log")))
                .anyMatch(line -> line.contains("secret-shown"))
                .anyMatch(line -> line.contains("backup-verified"))
                .allMatch(line -> line.contains("\"cluster\":\"recife\""));
        assertThat(fleet.cluster("natal").stateFolder().resolve("audit.log")).doesNotExist();
        try (BrowserSession ana = signedIn("ana")) {
            List<String> pages = crawled.keySet().stream()
                    .filter(request -> request.getFirst().equals("GET"))
                    .map(List::getLast)
                    .filter(address -> address.matches(".*/(restore|hosts/runs)/[^/]+|.*/backups/[0-9a-f]{8}"))
                    .toList();
            assertThat(pages).hasSizeGreaterThan(1);
            for (String page : pages) {
                assertThat(ana.get(page.replace("recife", "natal")).statusCode())
                        .as(page)
                        .isEqualTo(404);
            }
        }
    }

    @Test
    void signingOutInAClusterEndsTheWholeSession() throws Exception {
        try (BrowserSession ana = signedIn("ana")) {
            assertThat(ana.post(PREFIX + "/sign-out", "key=old").statusCode()).isEqualTo(403);
            assertThat(ana.post(PREFIX + "/sign-out", "key=" + key(ana)).statusCode())
                    .isEqualTo(401);
            assertThat(ana.get("/").statusCode()).isEqualTo(401);
        }
    }
}
