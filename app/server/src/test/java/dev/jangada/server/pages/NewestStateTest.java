package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.format.Pin;
import dev.jangada.files.journal.Journal;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.Action;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.Restores;
import dev.jangada.server.BackupRequests;
import dev.jangada.server.pages.restore.SamplePlan;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pages agree on the newest state of each namespace, and reassure no more than the status does. */
@Tag("gate")
@Tag("web-ui")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NewestStateTest {

    private final List<String> links = new CopyOnWriteArrayList<>();
    private Restores restores;
    private Backup full;
    private Backup damaged;
    private Backup ofPhotos;
    private PageServer server;
    private BrowserSession browser;

    @BeforeAll
    @Timeout(120)
    void start(@TempDir Path folder) throws Exception {
        SampleCluster sample = SampleCluster.lost(folder);
        Files.writeString(
                folder.resolve("jangada.yaml"), "drill: {every: 7d, local: true}\n", StandardOpenOption.APPEND);
        full = sample.backUp(objects("one"), Duration.ofHours(3), request -> request);
        damaged = sample.backUp(objects("two"), Duration.ofHours(2), request -> request);
        sample.verified(damaged, Evidence.Verdict.FAILED);
        ofPhotos = sample.backUp(
                objects("three"),
                Duration.ofHours(1),
                request -> BackupRequests.withTags(
                        BackupRequests.withNamespace(request, "photos"),
                        List.of("before-upgrade", NumberTag.KEEP_FOR.of(Pin.OF_TAGGED.toSeconds()))));
        restores = sample.served().cluster().restores();
        server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
        browser = new BrowserSession(server.address());
        browser.get(links.getLast());
        // Returns when the status is known.
        browser.get("/");
    }

    @AfterAll
    void stop() {
        browser.close();
        server.close();
    }

    private static FakeSource objects(String version) {
        var source = new FakeSource("live:production");
        for (String name : List.of("photos", "shop")) {
            source.add("{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"" + name + "\"}}");
            source.add("""
       {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"app","namespace":"%s"},"data":{"version":"%s"}}\
       """.formatted(name, version));
        }
        return source.add("""
       {"apiVersion":"v1","kind":"Secret","metadata":{"name":"keys","namespace":"shop"},"data":{"store":"AAEC"}}\
       """);
    }

    private String page(String path) throws Exception {
        return browser.get(path, "Accept-Language", "en").body();
    }

    private String compare(Backup left, Backup right, String namespaces) throws Exception {
        return page("/compare?left=" + left.sourceName() + "&right=" + right.sourceName() + "&namespace=" + namespaces);
    }

    @Test
    void eachNamespaceComesFromTheNewestUndamagedBackupThatHasIt() throws Exception {
        for (var newest : Map.of("photos", ofPhotos, "shop", full).entrySet()) {
            String name = newest.getKey();
            String id = newest.getValue().id().brief();
            assertThat(page("/namespaces/" + name))
                    .contains(
                            "/restore?from=backup%3A" + id + "&amp;namespace=" + name + "\"",
                            "/restore?from=backup%3A" + id + "&amp;namespace=" + name + "&amp;into=",
                            "--from backup:" + id);
            assertThat(page("/restore?namespace=" + name)).contains("value=\"backup:" + id + "\" checked");
        }
        assertThat(page("/restore")).contains("value=\"" + full.sourceName() + "\" checked");
        assertThat(page("/compare")).contains("value=\"" + full.sourceName() + "\" selected");
    }

    @Test
    void aDamagedBackupIsNoProtection() throws Exception {
        assertThat(page("/namespaces"))
                .contains("2 of 2 namespaces need attention", damaged.id().brief() + " is damaged")
                .doesNotContain("state ok");
        assertThat(page("/namespaces/shop")).contains("Namespace shop needs attention");
    }

    @Test
    void aBackupOfOneNamespaceIsNamedAndDoesNotStandForTheCluster() throws Exception {
        assertThat(page("/"))
                .containsPattern(
                        "<dt>Newest</dt><dd><a href=\"/backups/" + damaged.id().brief() + "\">.*?</a>, damaged<")
                .contains("<dt>Some objects only</dt><dd><a href=\"/backups/"
                        + ofPhotos.id().brief());
        assertThat(page("/backups")).contains("only photos", "the newest damaged");
        assertThat(page("/backups/" + ofPhotos.id().brief())).contains("(only photos)</h1>");
        assertThat(page("/restore")).contains("only photos");
    }

    @Test
    void aComparisonSaysWhatItHasLeftOut() throws Exception {
        assertThat(compare(full, damaged, "photos,+shop"))
                .contains("2 changed", "-n photos,shop")
                .doesNotContain("Not everything");
        for (String mistyped : List.of("Photos", "fotos")) {
            assertThat(compare(full, damaged, mistyped))
                    .contains("Nothing was compared", "Neither side has a namespace &quot;" + mistyped);
        }
        assertThat(compare(full, damaged, "foto*")).contains("Nothing was compared");
        assertThat(compare(full, ofPhotos, "shop")).contains("Nothing was compared", "it has only some objects");
        assertThat(compare(ofPhotos, ofPhotos, "")).contains("identical, but not everything was compared");
        assertThat(compare(ofPhotos, ofPhotos, "photos")).contains("No differences in 2 objects");
    }

    @Test
    void noPagePromisesRunsWithoutASchedule() throws Exception {
        for (String path : List.of("/", "/backups", "/drills", "/namespaces", "/namespaces/shop")) {
            assertThat(page(path))
                    .as(path)
                    .contains("No backups are scheduled")
                    .doesNotContain("No nights were missed", "Scheduled runs include");
            assertThat(browser.get(path, "Accept-Language", "pt-BR").body())
                    .as(path)
                    .containsIgnoringCase("não há backups agendados");
        }
    }

    @Test
    void thePreviewOfARemovalNamesTagAndPin() throws Exception {

        assertThat(page("/backups/" + ofPhotos.id().brief() + "/remove"))
                .contains("Remove 1 backup?", "before-upgrade", "pinned until");
    }

    @Test
    void aBinaryValueIsLabelled() throws Exception {
        String secret = "/object?kind=secrets&namespace=shop&name=keys&from=" + full.sourceName();
        assertThat(browser.post(secret, "show=store&key=" + BrowserSession.formKey(page(secret)))
                        .body())
                .contains("binary, shown in base64", "<code>AAEC</code>");
    }

    @Test
    void aFailedPlanLeadsBackToItsForm() throws Exception {
        String form =
                "ns.shop=1&names=app&from=" + full.sourceName() + "&key=" + BrowserSession.formKey(page("/backups"));
        assertThat(page(browser.post("/restore", form)
                        .headers()
                        .firstValue("Location")
                        .orElseThrow()))
                .contains("/restore?from=backup%3A" + full.id().brief() + "&amp;namespace=shop&amp;names=app");
    }

    @Test
    void allEarlierRestoresAreListedAndARunningOneIsToldApart() throws Exception {
        var begun = new ArrayList<RestoreFolder>();
        for (int i = 0; i < 11; i++) {
            RestoreFolder restore = restores.create();
            var _ = SamplePlan.write(restore.plan(), Action.CREATE, 1);
            try (Journal journal = Journal.open(restore.journal())) {
                journal.append(Json.object().put("began", Instant.now().toString()));
            }
            begun.add(restore);
        }

        try (FileChannel _ = begun.getLast().state().lock()) {
            assertThat(page("/restore"))
                    .containsOnlyOnce("<span>running</span>")
                    .contains("not finished", "Show all restores")
                    .doesNotContain(begun.getFirst().id());
        }
        assertThat(page("/restore?all=1")).contains(begun.getFirst().id()).doesNotContain("Show all restores");
    }
}
