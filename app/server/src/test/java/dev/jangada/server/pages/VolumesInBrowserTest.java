package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Lab;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.login.Grants;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.UserFile;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The volumes of a backup, their files, and downloads. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VolumesInBrowserTest {

    /** With a line break, a byte that is not UTF-8, a change of direction, and what looks like an escape. */
    private static final String ODD_NAME = "a\nb\uDCFF\u202E~41~\".html";

    private static final String CONTENT = "<script>alert(1)</script>";
    private static final int MANY_FILES = 501;
    private static final String PASSWORD = "jangada-no-mar";

    private final List<String> links = new CopyOnWriteArrayList<>();
    private Path folder;
    private SampleCluster sample;
    private String backup;
    private String files;

    @BeforeAll
    void backUp(@TempDir Path temporary) throws IOException {
        folder = temporary;
        sample = SampleCluster.lost(folder);
        backup = "/backups/" + sample.backUpOther("production");
        files = backup + "/files?volume=shop%2Fuploads";
        try (Repository repository = sample.repository()) {
            Origin origin =
                    Origin.of(new Backups(repository).list(Optional.empty()).getFirst(), "jangada test");
            var store = new VolumeStore(repository);
            Instant now = Instant.now();
            var plain = new NodeAttributes(0644, now, now, now, 999, 999, "", "");
            var warning = new Remark(
                    "database",
                    "It contains a database. Add a dump:\nk8up.io/backupcommand: pg_dumpall",
                    "Contém um banco de dados. Adicione um dump:\nk8up.io/backupcommand: pg_dumpall");
            VolumeRun.Stored stored;
            try (VolumeWriter writer = store.write(origin, Optional.empty())) {
                try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, plain)) {
                    data.file(SampleCluster.MARKUP, plain, new byte[2000]);
                    data.file(ODD_NAME, plain, CONTENT.getBytes(StandardCharsets.UTF_8));
                    data.symlink("current", plain, "/etc/passwd");
                    data.symlink("d".repeat(200), plain, "invoices");
                    try (DirectoryWriter invoices = data.directory("invoices", plain)) {
                        IntStream.range(0, MANY_FILES)
                                .mapToObj(i -> i + ".pdf")
                                .sorted()
                                .forEach(name -> invoices.file(name, plain, new byte[1]));
                    }
                }
                var summary = new VolumeSummary(
                        new VolumeName("shop", "uploads"),
                        VolumeMethod.FILES,
                        Consistency.LIVE,
                        true,
                        now,
                        now,
                        MANY_FILES + 3,
                        2526);
                stored = writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of(warning)));
            }
            var gap = new VolumeRun.Missing(
                    new VolumeName("wiki", "pages"), new Remark("markup", SampleCluster.MARKUP, SampleCluster.MARKUP));
            var skipped = new VolumeRun.Missing(
                    new VolumeName("shop", "cache"), new Remark("excluded", "Excluded.", "Excluído."));
            store.runs()
                    .add(new VolumeRun(
                            origin,
                            now,
                            now,
                            false,
                            List.of(stored),
                            List.of(gap),
                            List.of(skipped),
                            Optional.empty()));
        }
    }

    private List<JsonNode> downloads() throws IOException {
        var found = new ArrayList<JsonNode>();
        for (String line : Files.readAllLines(folder.resolve(".local/state/jangada/audit.log"))) {
            found.add(Json.mapper().readTree(line));
        }
        return found.stream()
                .filter(line -> line.path("action").asText().equals("file-downloaded"))
                .toList();
    }

    @Test
    void filesAreBrowsedAndDownloadedWithoutAllowingChanges(@TempDir Path profile) throws Exception {
        try (PageServer server = PageServer.start(0, sample.served(), (name, link) -> links.add(link));
                Chromium browser = Chromium.start(profile)) {
            Path saved = Files.createDirectory(profile.resolve("saved"));
            Tab tab = browser.open();
            tab.saveDownloadsIn(saved);
            tab.open(links.getLast());
            tab.await("Overview");
            Looks.inBothLanguages(tab, server.address() + backup + "?", "backup-with-volumes");
            assertThat(tab.heading()).startsWith("Partial backup");
            assertThat(tab.text()).contains("volumes failed").doesNotContain("is complete", "separately.");
            tab.click("Backups");
            tab.await(": volumes failed");
            tab.click("Volumes");
            tab.await("1 of 3 volumes is protected");
            assertThat(tab.text()).contains("wiki/pages", SampleCluster.MARKUP, "Excluded.", "volumes: true");
            Looks.inBothLanguages(tab, server.address() + "/volumes?", "volumes");
            tab.click("shop/uploads");
            tab.await(
                    "jangada volumes restore uploads -n shop --from backup:" + backup.substring("/backups/".length()));
            Looks.inBothLanguages(tab, server.address() + "/volumes?name=shop%2Fuploads", "volume");

            tab.open(server.address() + backup);
            tab.awaitFinished();
            assertThat(tab.text())
                    .contains("live, with hooks", "wiki/pages: " + SampleCluster.MARKUP, "1 PVC was skipped")
                    .doesNotContain("databases, uploads");

            tab.click("shop/uploads");
            tab.await("Files in shop/uploads");
            assertThat(tab.text()).contains(SampleCluster.MARKUP, "a\uFFFDb\uFFFD\uFFFD~41~", "/etc/passwd");
            Looks.inBothLanguages(tab, server.address() + files, "volume-files");

            tab.open(server.address() + files + "&lang=pt-BR");
            tab.await("live, com hooks");
            tab.open(server.address() + files + "&lang=en");
            tab.awaitFinished();
            tab.run("document.querySelector('button[value^=a]').click()");
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> savedFile(saved).isPresent(),
                    () -> new IllegalStateException(
                            "saved: " + Arrays.toString(saved.toFile().list()) + tab.complaints() + tab.text()));
            assertThat(savedFile(saved).orElseThrow()).hasContent(CONTENT);
            assertThat(tab.heading()).isEqualTo("Files in shop/uploads");

            tab.click("invoices/");
            tab.await("499.pdf");
            assertThat(tab.text())
                    .containsPattern("\\n9.pdf.*\\s+(Download\\s+)?10.pdf")
                    .doesNotContain("500.pdf");
            tab.click("Next entry");
            tab.await("500.pdf");
            assertThat(tab.text()).doesNotContain("499.pdf");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void aFileIsFoundByItsNameAndTheSpaceIsShown(@TempDir Path profile) throws Exception {
        try (PageServer server = PageServer.start(0, sample.changeable(), (name, link) -> links.add(link));
                Chromium browser = Chromium.start(profile)) {
            Tab tab = browser.open();
            tab.open(links.getLast());
            tab.await("Overview");
            tab.click("Volumes");
            tab.await("Find a file");
            tab.run("document.querySelector('#pattern').value = '49.PDF'");
            tab.click("Find a file");
            tab.await("5 matches");
            assertThat(tab.text()).contains("invoices/149.pdf", "shop/uploads: in the newest backup");
            String find = server.address() + "/volumes/find?pattern=";
            Looks.inBothLanguages(tab, find + "/invoices/49.pdf", "file-versions");
            for (var expected : Map.of(
                            ".pdf",
                            "The first 50 matches",
                            "onerror",
                            SampleCluster.MARKUP,
                            "none",
                            "Nothing matches in 1 backup of 1 volume",
                            "pdf&in=sohp",
                            "Nothing was searched")
                    .entrySet()) {
                tab.open(find + expected.getKey() + "&lang=en");
                tab.await(expected.getValue());
            }

            tab.click("Volumes");
            tab.awaitFinished();
            tab.click("Space in the repository");
            tab.await("What the backups take");
            assertThat(tab.text()).containsPattern("uploads\\s+\\d");
            Looks.inBothLanguages(tab, server.address() + "/volumes/space?", "volume-space");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    private static Optional<Path> savedFile(Path directory) {
        return Stream.of(directory.toFile().listFiles())
                .filter(file -> file.getName().endsWith(".html") && file.length() > 0)
                .map(java.io.File::toPath)
                .findFirst();
    }

    @Test
    void aDownloadNeedsItsRoleAndIsRecorded() throws Exception {
        Path users = folder.resolve("users");
        UserFile.put(users, "ana", PASSWORD, Grants.everywhere(Role.RESTORE));
        UserFile.put(users, "rui", PASSWORD, Grants.everywhere(Role.VIEW));
        var access = new PageAccess(HttpServer.LOOPBACK, 0, Optional.empty(), Optional.of(UserFile.of(users)));
        String odd = "a~a~b~dcff~~202e~~7e~41~7e~\".html";
        try (PageServer server = PageServer.start(access, sample.served(), (name, link) -> {});
                var ana = new BrowserSession(server.address());
                var rui = new BrowserSession(server.address())) {
            ana.post("/" + SignIn.PATH, "user=ana&password=" + PASSWORD);
            rui.post("/" + SignIn.PATH, "user=rui&password=" + PASSWORD);
            int before = downloads().size();

            assertThat(rui.get(files).body()).contains("invoices/").doesNotContain("name=\"file\"");
            assertThat(download(rui, odd).statusCode()).isEqualTo(403);
            for (String notAFile : List.of("current", "invoices", "../volume.json", "missing")) {
                assertThat(download(ana, notAFile).statusCode()).as(notAFile).isEqualTo(404);
            }
            assertThat(ana.get(files.replace("uploads", "other")).statusCode()).isEqualTo(404);
            assertThat(downloads()).hasSize(before);

            HttpResponse<String> file = download(ana, odd);
            assertThat(file.body()).isEqualTo(CONTENT);
            assertThat(file.headers().firstValue("Content-Type")).contains("application/octet-stream");
            assertThat(file.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
            assertThat(file.headers().firstValue("Content-Disposition").orElseThrow())
                    .matches("attachment; filename\\*=UTF-8''[A-Za-z0-9%.]+");
            assertThat(downloads()).hasSize(before + 1);
            assertThat(downloads().getLast().toString())
                    .contains("\"user\":\"ana\"", "shop/uploads", "a~a~b")
                    .doesNotContain("script");

            String directory = "archive=invoices&key=";
            assertThat(rui.post(
                                    files,
                                    directory
                                            + BrowserSession.formKey(
                                                    rui.get(files).body()))
                            .statusCode())
                    .isEqualTo(403);
            HttpResponse<String> archive = ana.post(
                    files, directory + BrowserSession.formKey(ana.get(files).body()));
            assertThat(archive.headers().firstValue("Content-Disposition").orElseThrow())
                    .endsWith("invoices.tar");
            assertThat(CommandResult.of(List.of("tar", "--list"), archive.body().getBytes(StandardCharsets.UTF_8))
                            .orFail()
                            .lines())
                    .hasSize(MANY_FILES + 1)
                    .contains("./invoices/500.pdf")
                    .allMatch(path -> path.startsWith("./invoices"));
            assertThat(folder.resolve(".local/state/jangada/audit.log"))
                    .content()
                    .containsOnlyOnce("directory-downloaded");
        }
    }

    @Test
    void theRoleMonitorSeesWhichVolumesFailedButNoErrorsOrFiles() throws Exception {
        Path users = folder.resolve("monitor-users");
        UserFile.put(users, "eva", PASSWORD, Grants.everywhere(Role.MONITOR));
        var access = new PageAccess(HttpServer.LOOPBACK, 0, Optional.empty(), Optional.of(UserFile.of(users)));
        try (PageServer server = PageServer.start(access, sample.served(), (name, link) -> {});
                var eva = new BrowserSession(server.address())) {
            eva.post("/" + SignIn.PATH, "user=eva&password=" + PASSWORD);
            for (String page : List.of("/", "/volumes", backup)) {
                assertThat(eva.get(page).body())
                        .contains("wiki/pages", "require the role view")
                        .doesNotContain("onerror");
            }
            for (String closed : List.of(files, "/volumes/find?pattern=pdf", "/volumes/space")) {
                assertThat(eva.get(closed).statusCode()).as(closed).isEqualTo(403);
            }
            assertThat(eva.get("/volumes").body()).doesNotContain("Find a file", "Space in the repository");
            assertThat(eva.get("/backups/create").statusCode()).isEqualTo(403);
        }
    }

    @Test
    void theMetricsShowTheLastRun() throws Exception {
        try (PageServer server = PageServer.start(0, sample.served(), (name, link) -> links.add(link));
                var browser = new BrowserSession(server.address())) {
            browser.get(links.getLast());
            // The metrics do not wait for a slow status.
            String metrics;
            do {
                metrics = browser.get("/metrics").body();
            } while (!metrics.contains("jangada_repository_up{"));

            assertThat(metrics.lines())
                    .contains(
                            "jangada_volumes{cluster=\"production\"} 1",
                            "jangada_volumes_dumps{cluster=\"production\"} 0",
                            "jangada_volumes_size_bytes{cluster=\"production\"} 2526",
                            "jangada_volumes_not_covered{cluster=\"production\"} 1",
                            "jangada_volumes_run_failed{cluster=\"production\"} 0",
                            "jangada_volumes_damaged{cluster=\"production\"} 0",
                            "jangada_volume_failed{cluster=\"production\",volume=\"wiki/pages\"} 1")
                    .anyMatch(line -> line.matches("jangada_volumes_last_run_timestamp_seconds\\S+ [1-9].*"));
        }
    }

    private HttpResponse<String> download(BrowserSession browser, String file) throws Exception {
        return browser.post(
                files,
                "key=" + BrowserSession.formKey(browser.get(files).body()) + "&file="
                        + URLEncoder.encode(file, StandardCharsets.UTF_8));
    }
}
