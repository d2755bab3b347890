package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.files.PrivateFiles;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Action;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.Restores;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.data.ObjectSearch;
import dev.jangada.server.data.SearchInBackups;
import dev.jangada.server.jobs.Jobs;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.pages.restore.SamplePlan;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is let in, what a request must have, and what a page holds. */
@Tag("gate")
@Tag("web-ui")
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PageServerTest {

    private final List<String> links = new CopyOnWriteArrayList<>();
    private Path folder;
    private SampleCluster cluster;
    private PageServer server;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        folder = home;
        cluster = SampleCluster.lost(folder).withBackups();
        server = PageServer.start(0, cluster.served(), (name, link) -> links.add(link));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private BrowserSession signedIn() throws Exception {
        var browser = new BrowserSession(server.address());
        assertThat(browser.get(links.getLast()).statusCode()).isEqualTo(200);
        return browser;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/", "/backups", "/backups/latest", "/nothing", "/sign-in", "/sign-in?key=wrong", "/?key=x"})
    void withoutSessionThereIsOnlyThePageThatSaysHowToSignIn(String path) throws Exception {
        try (var browser = new BrowserSession(server.address())) {
            HttpResponse<String> answer = browser.get(path);
            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.body()).contains("Use the sign-in link").doesNotContain("production");
            assertThat(answer.headers().firstValue("Set-Cookie")).isEmpty();
            assertThat(browser.post(path, "key=x").statusCode()).isEqualTo(401);
        }
    }

    @Test
    void aLinkSignsInOnceAndThereIsANewOne() throws Exception {
        String link = links.getLast();
        try (var browser = new BrowserSession(server.address());
                var thief = new BrowserSession(server.address())) {
            HttpResponse<String> answer = browser.get(link);
            assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow())
                    .endsWith("; Path=/; HttpOnly; SameSite=Strict");
            assertThat(browser.get("/backups").statusCode()).isEqualTo(200);
            assertThat(thief.get(link).statusCode()).isEqualTo(401);
            assertThat(thief.get(link).body()).contains("already been used");
            assertThat(links.getLast()).isNotEqualTo(link).startsWith(server.address() + "/sign-in?key=");
        }
    }

    @Test
    void signingOutNeedsTheSecretOfTheForm() throws Exception {
        try (BrowserSession browser = signedIn()) {
            String page = browser.get("/backups").body();
            HttpResponse<String> forged = browser.post("/sign-out", "key=guess");
            assertThat(forged.statusCode()).isEqualTo(403);
            assertThat(forged.body()).contains("Nothing was changed");
            assertThat(browser.get("/backups").statusCode()).isEqualTo(200);
            HttpResponse<String> out = browser.post("/sign-out", "key=" + BrowserSession.formKey(page));
            assertThat(out.statusCode()).isEqualTo(401);
            assertThat(browser.get("/backups").statusCode()).isEqualTo(401);
            assertThat(browser.get("/sign-out").body())
                    .as("a reload leads to the first page, not to one that does not exist")
                    .contains("to=%2F&");
        }
    }

    @Test
    void aFormOfAnotherSiteIsRefusedWhateverItSends() throws Exception {
        try (BrowserSession browser = signedIn()) {
            String key = BrowserSession.formKey(browser.get("/backups").body());
            for (String origin : List.of("https://evil.example", "null", "http://127.0.0.1:1")) {
                assertThat(browser.post("/sign-out", "key=" + key, "Origin", origin)
                                .statusCode())
                        .as(origin)
                        .isEqualTo(403);
            }
            assertThat(browser.get("/backups").statusCode()).isEqualTo(200);
            assertThat(browser.post("/sign-out", "key=" + key, "Origin", server.address())
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void pagesAreNeitherKeptNorFramedNorScripted() throws Exception {
        try (BrowserSession browser = signedIn()) {
            HttpResponse<String> page = browser.get("/backups");
            assertThat(page.headers().firstValue("Cache-Control")).hasValue("no-store");
            assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .contains("default-src 'none'", "frame-ancestors 'none'", "form-action 'self'")
                    .doesNotContain("unsafe");
            assertThat(page.body()).doesNotContain("<style", " style=", "<script>", "javascript:");
            assertThat(browser.send(java.net.http.HttpRequest.newBuilder(java.net.URI.create(server.address()))
                                    .DELETE()
                                    .build())
                            .statusCode())
                    .isEqualTo(405);
        }
    }

    @Test
    void whatComesFromTheClusterIsText() throws Exception {
        try (BrowserSession browser = signedIn()) {
            String list = browser.get("/backups").body();
            assertThat(list).contains("&lt;img src=x onerror=alert(1)&gt;").doesNotContain("<img");
            String partial = browser.get(path(list, "partial")).body();
            assertThat(partial)
                    .contains("Missing data", "configmaps", "&lt;img src=x onerror=alert(1)&gt;")
                    .doesNotContain("<img");
        }
    }

    /** The address of the first backup in the list with a state. */
    private static String path(String list, String state) {
        String rows = list.substring(list.indexOf("<tbody>"));
        for (String row : rows.split("<tr")) {
            if (row.contains("<span>" + state + "</span>") && row.contains("href=\"")) {
                return row.replaceFirst("(?s).*?href=\"([^\"]+)\".*", "$1");
            }
        }
        throw new AssertionError("no backup is " + state + " in " + rows);
    }

    @Test
    void thePagesSpeakTheLanguageOfTheBrowserUntilAnotherIsChosen() throws Exception {
        try (BrowserSession browser = signedIn()) {
            assertThat(browser.get("/backups", "Accept-Language", "pt-PT,pt;q=0.9,en;q=0.8")
                            .body())
                    .contains("<html lang=\"pt-BR\">", "Linha do tempo");
            assertThat(browser.get("/backups", "Accept-Language", "de, *;q=0.1").body())
                    .contains("<html lang=\"en\">", "Timeline");
            assertThat(browser.get("/backups?lang=pt-BR").body()).contains("Linha do tempo");
            assertThat(browser.get("/backups", "Accept-Language", "en").body()).contains("Linha do tempo");
        }
    }

    @Test
    void whatDoesNotExistIsAPageToo() throws Exception {
        try (BrowserSession browser = signedIn()) {
            for (String path : List.of("/nothing", "/backups/00000000", "/backups/x/y", "/backups/%3Cb%3E")) {
                HttpResponse<String> answer = browser.get(path);
                assertThat(answer.statusCode()).as(path).isEqualTo(404);
                assertThat(answer.body()).contains("Page not found", "Sign out").doesNotContain("<b>");
            }
        }
    }

    /** No page, title, address, comparison or log has the value; one is shown when it is asked for by name, and that is recorded. */
    @Test
    void aSecretIsHiddenUntilOneOfItsValuesIsAskedFor() throws Exception {
        Path log = folder.resolve(Path.of(".local", "state", "jangada", "audit.log"));
        try (BrowserSession browser = signedIn()) {
            String backup = path(browser.get("/backups").body(), "verified").replace("/backups/", "backup:");
            String secret = "kind=secrets&namespace=shop&name=db&from=" + backup;
            String page = browser.get("/object?" + secret).body();
            assertThat(page).contains("password", "(4 bytes)");
            for (String path : List.of(
                    "/object?" + secret,
                    "/objects?namespace=shop&from=" + backup,
                    "/history?" + secret,
                    "/object?show=password&" + secret)) {
                assertThat(browser.get(path).body()).as(path).contains("db").doesNotContain("caju", "Y2FqdQ");
            }
            assertThat(browser.post("/object?" + secret, "show=password&key=guess")
                            .body())
                    .contains("Nothing was changed")
                    .doesNotContain("caju");
            assertThat(Files.readString(log)).doesNotContain("secret-shown");
            String shown = browser.post("/object?" + secret, "show=password&key=" + BrowserSession.formKey(page))
                    .body();
            assertThat(shown).contains("Value of password", "<code>caju</code>");
            assertThat(Files.readString(log))
                    .contains("\"action\":\"secret-shown\"", "\"name\":\"db\"", "\"key\":\"password\"")
                    .doesNotContain("caju", "Y2FqdQ");
            assertThat(PrivateFiles.isOpenToOthers(log)).isFalse();
        }
    }

    /** A page opens the cluster and its backups, and no file that an address names. */
    @ParameterizedTest
    @ValueSource(strings = {"dump:/etc", "etcd:/etc/hosts", "live:other", "backup:latest", "backup:../x"})
    void onlyTheClusterAndItsBackupsAreOpened(String source) throws Exception {
        try (BrowserSession browser = signedIn()) {
            for (String path :
                    List.of("/objects?name=a&from=", "/object?kind=secrets&name=db&from=", "/compare?left=")) {
                assertThat(browser.get(path + source).statusCode()).as(path).isEqualTo(404);
            }
        }
    }

    @Test
    void whatIsNotThereIsSearchedForAndSaid() throws Exception {
        try (BrowserSession browser = signedIn()) {
            String found = browser.get("/objects?name=ttin").body();
            assertThat(found).contains("ConfigMap <b>settings</b>", "1 object", "unknown");
            assertThat(browser.get("/objects?name=nowhere").body()).contains("Nothing found", "Search all backups");
            assertThat(browser.get("/objects?from=backups&name=t").body())
                    .contains("All backups: 2 objects", "Newest backup that has it", "unknown");
            HttpResponse<String> mistyped = browser.get("/objects?from=backups&kind=nothings");
            assertThat(mistyped.statusCode()).isEqualTo(503);
            assertThat(mistyped.body())
                    .as("the form, to correct it")
                    .contains("Cannot show this page", "value=\"nothings\"");
            assertThat(browser.get("/objects?labels=x&selector=a%3D%3D%3Db&name=a")
                            .statusCode())
                    .isEqualTo(503);
        }
    }

    @Test
    void aCopiedBackupIsFoundByItsOriginalId(@TempDir Path lost, @TempDir Path refilled) throws Exception {
        SampleCluster first = SampleCluster.lost(lost);
        SampleCluster second = SampleCluster.lost(refilled);
        String id = first.backUpOther("production");
        try (Repository source = first.repository();
                Repository target = second.repository()) {
            var _ = source.copyTo(target, source.snapshots().ids(), _ -> {}, (_, damage) -> {
                throw damage;
            });
        }
        var link = new AtomicReference<String>("");
        try (PageServer own = PageServer.start(0, second.served(), (_, next) -> link.set(next));
                var browser = new BrowserSession(own.address())) {
            browser.get(Objects.requireNonNull(link.get()));

            assertThat(browser.get("/backups/" + id).body()).contains("Original ID", id);
            assertThat(browser.get("/object?kind=secrets&namespace=shop&name=db&from=backup:" + id)
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    /** A repository may have those of several clusters, and each its own people. */
    @Test
    void backupsOfOtherClustersAreNotShown() throws Exception {
        String id = cluster.backUpOther("payroll");
        try (BrowserSession browser = signedIn()) {
            assertThat(browser.get("/backups").body()).doesNotContain(id);
            assertThat(browser.get("/backups/" + id).statusCode()).isEqualTo(404);
            String secret = "kind=secrets&namespace=shop&name=db";
            for (String path : List.of(
                    "/object?" + secret + "&from=backup:" + id,
                    "/objects?" + secret + "&from=backup:" + id,
                    "/history?" + secret + "&revisions=backup:" + id,
                    "/compare?left=backup:" + id,
                    "/compare?left=live&right=backup:" + id + "@7",
                    "/restore?from=backup:" + id)) {
                HttpResponse<String> answer = browser.get(path);
                assertThat(answer.statusCode()).as(path).isEqualTo(404);
                assertThat(answer.body()).as(path).doesNotContain("password");
            }
            String key = BrowserSession.formKey(browser.get("/backups").body());
            assertThat(browser.post("/restore", "key=" + key + "&ns.shop=1&from=backup:" + id)
                            .headers()
                            .firstValue("Location"))
                    .as("no plan is made")
                    .isEmpty();
        }
    }

    /** Else the next search would be in the cluster, without a word. */
    @Test
    void aSourceThatTheListDoesNotHaveStaysChosen() throws Exception {
        try (BrowserSession browser = signedIn()) {
            String revision = path(browser.get("/backups").body(), "verified").replace("/backups/", "backup:") + "@7";
            assertThat(browser.get("/objects?name=x&from=" + revision).body())
                    .contains("<option value=\"" + revision + "\" selected=\"\">Backup of ", ", revision 7</option>");
        }
    }

    @Test
    void whatABackupLacksIsNotTakenForNothing() throws Exception {
        try (BrowserSession browser = signedIn()) {
            String partial = path(browser.get("/backups").body(), "partial").replace("/backups/", "backup:");
            assertThat(browser.get("/objects?name=settings&from=" + partial).body())
                    .contains("Not everything could be read", "configmaps: ");
            assertThat(browser.get("/objects?name=db&kind=secrets&from=" + partial)
                            .body())
                    .contains("Secret <b>db</b>")
                    .doesNotContain("Not everything could be read");
        }
    }

    @Test
    void aSearchInAllBackupsSaysThatThereIsMore() {
        try (ClusterData data = ClusterData.open(cluster.served(), Clock.systemUTC())) {
            List<Backup> backups = data.backups().require(Instant.now()).backups().stream()
                    .map(ListedBackup::backup)
                    .toList();
            var search = new ObjectSearch("shop", "configmaps", "", "");
            SearchInBackups.Result one = new SearchInBackups(data).find(search, backups, 1);
            assertThat(one.hits()).hasSize(1);
            assertThat(one.hasMore()).isTrue();
            SearchInBackups.Result both = new SearchInBackups(data).find(search, backups, 2);
            assertThat(both.hits()).hasSize(2);
            assertThat(both.hasMore()).isFalse();
        }
    }

    @Test
    void theTimelineSaysWhatIsWrong() throws Exception {
        try (BrowserSession browser = signedIn()) {
            assertThat(browser.get("/backups").body())
                    .contains("11 backups, the newest verified and ", "No backup on 2 nights: ", "1 is partial: ");
        }
    }

    @Test
    void aLostRepositoryIsAPageThatSaysSo(@TempDir Path folder) throws Exception {
        SampleCluster other = SampleCluster.lost(folder);
        Files.move(folder.resolve("repository"), folder.resolve("moved"));
        var link = new CopyOnWriteArrayList<String>();
        try (PageServer lost = PageServer.start(0, other.served(), (name, next) -> link.add(next));
                var browser = new BrowserSession(lost.address())) {
            assertThat(other.warnings).isNotEmpty();
            browser.get(link.getFirst());
            HttpResponse<String> answer = browser.get("/backups");
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body())
                    .contains(
                            "Cannot show this page",
                            folder.resolve("repository").toString(),
                            "Try again");
            assertThat(browser.get("/objects").body())
                    .as("why there is no backup to choose")
                    .contains(
                            "The backups cannot be read",
                            folder.resolve("repository").toString(),
                            "name=\"kind\"");
            Files.move(folder.resolve("moved"), folder.resolve("repository"));
            assertThat(browser.get("/backups").body()).contains("No backups yet");
        }
    }

    @Test
    void withoutARepositoryNoPageLeadsToItsBackups(@TempDir Path folder) throws Exception {
        SampleCluster other = SampleCluster.lost(folder);
        Files.writeString(folder.resolve("jangada.yaml"), "cluster: {name: production}");
        var link = new CopyOnWriteArrayList<String>();
        try (PageServer without = PageServer.start(0, other.served(), (name, next) -> link.add(next));
                var browser = new BrowserSession(without.address())) {
            browser.get(link.getFirst());
            assertThat(browser.get("/objects?name=x").body())
                    .contains("<option value=\"live\" selected=\"\">")
                    .doesNotContain("value=\"backups\"", "from=backups");
        }
    }

    /** Every reader can make plans, and each takes space on the disk. The server leaves those of the commands alone. */
    @Test
    void ofPlansThatAreNotConfirmedTheNewestStay() throws Exception {
        var restores = new Restores(folder.resolve(Path.of(".local", "state", "jangada")));
        RestoreFolder ofCommand = restores.create();
        var _ = SamplePlan.write(ofCommand.plan(), Action.CREATE, 2);
        try (ClusterData data = ClusterData.open(cluster.served(), Clock.systemUTC());
                var runner = new Jobs()) {
            var jobs = new RestoreJobs(data, runner, new AuditLog(folder.resolve("audit"), Clock.systemUTC()));
            var made = new ArrayList<String>();
            for (int i = 0; i < 102; i++) {
                made.add(jobs.reduce(ofCommand.id(), Set.of(), false));
            }
            assertThat(restores.list())
                    .extracting(RestoreFolder::id)
                    .contains(ofCommand.id())
                    .containsAll(made.subList(2, made.size()))
                    .doesNotContainAnyElementsOf(made.subList(0, 2));
        }
    }

    /** A moment without the repository must not leave the sizes unknown until the server is started again. */
    @Test
    void sizesThatCannotBeReadAreSaidToBeMissingAndReadLater() throws Exception {
        Path packs = folder.resolve("repository").resolve("data");
        Path away = folder.resolve("packs");
        var link = new CopyOnWriteArrayList<String>();
        try (PageServer other = PageServer.start(0, cluster.served(), (name, next) -> link.add(next));
                var browser = new BrowserSession(other.address())) {
            browser.get(link.getFirst());
            Files.move(packs, away);
            try {
                assertThat(browser.get("/backups").body()).contains("11 backups totaling more than 0 ");
            } finally {
                Files.move(away, packs);
            }
            assertThat(browser.get("/backups").body())
                    .contains("11 backups totaling ")
                    .doesNotContain("totaling more than");
        }
    }
}
