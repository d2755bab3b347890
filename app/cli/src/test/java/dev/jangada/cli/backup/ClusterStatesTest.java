package dev.jangada.cli.backup;

import static dev.jangada.backup.status.FindingType.API_DOWN;
import static dev.jangada.backup.status.FindingType.BACKUP_TOO_OLD;
import static dev.jangada.backup.status.FindingType.DRILL_FAILED;
import static dev.jangada.backup.status.FindingType.INTERVAL_MISSED;
import static dev.jangada.backup.status.FindingType.NAMESPACES_GONE;
import static dev.jangada.backup.status.FindingType.NO_BACKUP;
import static dev.jangada.backup.status.FindingType.OBJECTS_GONE;
import static dev.jangada.backup.status.FindingType.SCHEDULE_PAUSED;
import static dev.jangada.backup.status.FindingType.VERIFICATION_FAILED;
import static dev.jangada.backup.status.FindingType.VERIFIED_TOO_OLD;
import static dev.jangada.backup.status.OverallStatus.DEGRADED;
import static dev.jangada.backup.status.OverallStatus.DOWN;
import static dev.jangada.backup.status.OverallStatus.OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.cli.volumes.data.StoredVolumes;
import dev.jangada.concurrent.Background;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever the state of a cluster and its repository, the commands, the JSON, the metrics and the pages say the same, in both languages. */
@Tag("release")
@Tag("status")
@Standalone
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // each state sets the fields
class ClusterStatesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final List<String> NAMESPACES = List.of("shop", "photos");
    private static final String MARK = "<svg class=\"mark (\\w+)\"";

    @AutoClose
    private final ControlPlane cluster = ControlPlane.start();

    private BackupFixture user;
    private SoftAssertions all;

    /** By namespace, the source of its newest state. */
    private final Map<String, String> newest = new HashMap<>();

    /** The same, where a restore must use an earlier one. */
    private final Map<String, String> beforeLoss = new HashMap<>();

    /** By source, what the ConfigMap {@code app} of each namespace holds. */
    private final Map<String, String> versions = new HashMap<>();

    interface Arrangement {
        void run() throws IOException;
    }

    /** @param marks of shop and photos: {@code ok} is green, {@code open} is gray, and the others ask for attention */
    record State(String name, Arrangement arrange, OverallStatus verdict, String marks, List<FindingType> findings) {
        String mark(String namespace) {
            return List.of(marks.split(" ")).get(NAMESPACES.indexOf(namespace));
        }

        boolean affects(String namespace) {
            return !List.of("ok", "open").contains(mark(namespace));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static State state(
            String name, Arrangement arrange, OverallStatus verdict, String marks, FindingType... findings) {
        return new State(name, arrange, verdict, marks, List.of(findings));
    }

    /** Each has a new repository. The last ones leave the cluster with PVCs, and then down. */
    Stream<State> states() {
        return Stream.of(
                state("all good", this::runSchedule, OK, "ok ok"),
                state("schedule off", this::backUp, OK, "open open"),
                state("schedule paused", this::pause, OK, "warn warn", SCHEDULE_PAUSED),
                state("no backup", () -> {}, DEGRADED, "none none", NO_BACKUP),
                state(
                        "backup too old",
                        () -> backUpAgo(Duration.ofDays(5)),
                        DEGRADED,
                        "warn warn",
                        BACKUP_TOO_OLD,
                        VERIFIED_TOO_OLD),
                state("newest backup damaged", this::damageNewest, DEGRADED, "warn warn", VERIFICATION_FAILED),
                state("drill failed in shop", this::failDrill, DEGRADED, "warn warn", DRILL_FAILED),
                state("one namespace newer", this::backUpShopLater, OK, "ok ok"),
                state("objects deleted", this::deleteObjects, OK, "warn ok", OBJECTS_GONE),
                state(
                        "objects deleted that only a newer backup has",
                        this::deleteNewObjects,
                        OK,
                        "warn ok",
                        OBJECTS_GONE),
                state("objects deleted before a newer backup", this::deleteObjectsEarlier, OK, "warn ok", OBJECTS_GONE),
                state("namespace deleted after a newer backup", this::deleteShop, OK, "gone ok", NAMESPACES_GONE),
                state("recorder ahead", this::recordChange, OK, "ok ok"),
                state("one namespace newer than the recorder", this::backUpShopUnrecorded, OK, "ok ok"),
                state("weekly volume five days old", () -> backUpVolumes(Duration.ofMinutes(30)), OK, "ok ok"),
                state(
                        "hourly volume overdue",
                        () -> backUpVolumes(Duration.ofHours(5)),
                        DEGRADED,
                        "warn ok",
                        INTERVAL_MISSED),
                state("cluster down", this::stopCluster, DOWN, "open open", API_DOWN));
    }

    @ParameterizedTest
    @MethodSource("states")
    void everythingAgrees(State state, @TempDir Path folder) throws IOException {
        user = BackupFixture.onDirectory(folder, cluster);
        user.init();
        all = new SoftAssertions();
        newest.clear();
        beforeLoss.clear();
        NAMESPACES.forEach(this::createNamespace);
        state.arrange().run();

        JsonNode status = checkJson(state);
        try (RunningPages pages = user.serve("--timeout", "2m")) {
            for (String language : List.of("en", "pt-BR")) {
                checkOverview(state, status, pages, language);
                checkVolumes(state, status, pages.markup("/volumes?lang=" + language));
                NAMESPACES.forEach(name -> checkPages(state, name, pages, language));
            }
            checkMetrics(state, status, pages.markup("/metrics"));
        }
        newest.forEach((name, source) -> checkCommands(state, name, source));
        all.assertAll();
    }

    private JsonNode checkJson(State state) {
        CliResult ran = user.run("status", "--timeout", "2m", "-o", "json");
        JsonNode status = BackupFixture.json(ran.out());
        all.assertThat(ran.code()).isEqualTo(state.verdict().exitCode().code());
        all.assertThat(status.path("verdict").asText())
                .isEqualToIgnoringCase(state.verdict().name());
        all.assertThat(status.path("findings").findValuesAsText("code"))
                .as(status.path("findings").toString())
                .containsExactlyInAnyOrderElementsOf(
                        state.findings().stream().map(FindingType::code).toList());
        if (state.affects("shop") && !state.affects("photos")) {
            all.assertThat(status.path("findings").toString()).contains("shop").doesNotContain("photos");
        }
        if (state.findings().contains(OBJECTS_GONE) || state.findings().contains(NAMESPACES_GONE)) {
            all.assertThat(status.at("/findings/0/sentence").asText())
                    .containsPattern("jangada (diff|restore --from) " + toRestore("shop"));
        }
        return status;
    }

    private void checkOverview(State state, JsonNode status, RunningPages pages, String language) {
        CliResult text = user.run("status", "--timeout", "2m", "--lang", language);
        String overview = pages.markup("/?lang=" + language);
        all.assertThat(text.code()).isEqualTo(state.verdict().exitCode().code());
        all.assertThat(overview).contains("<html lang=\"" + language + "\"");
        if (state.findings().contains(NO_BACKUP)) {
            // The overview shows the first steps in place of a verdict.
            all.assertThat(List.of(plain(overview), plain(text.out())))
                    .allMatch(each -> each.contains("jangadabackupcreate"));
            all.assertThat(first(overview, "<h1[^>]*>" + MARK)).isEmpty();
            return;
        }
        all.assertThat(first(overview, "<h1[^>]*>" + MARK))
                .as("overview")
                .matches(state.verdict() == DOWN ? "bad" : state.findings().isEmpty() ? "ok|open" : "warn|bad");
        // Layers that are off have an item too, which is no finding.
        List<String> headings = find(overview, "<li><svg class=\"mark (?!gone)\\w+\".*?<h3>(.*?)</h3>");
        all.assertThat(headings).as("findings of the overview").hasSameSizeAs(state.findings());
        headings.forEach(heading -> all.assertThat(plain(text.out())).contains(plain(heading)));
        all.assertThat(find(pages.markup("/backups?lang=" + language), "href=\"/backups/([0-9a-f]{8})\"").stream()
                        .distinct())
                .as("backups")
                .hasSize(status.at("/backups/count").asInt())
                .containsAll(find(status.at("/backups/newest").toString(), "\"id\":\"(.{8})"));
    }

    private void checkVolumes(State state, JsonNode status, String page) {
        List<String> overdue = status.at("/volumes/intervals")
                .valueStream()
                .filter(one -> Instant.parse(one.path("newest").asText())
                        .plusSeconds(one.path("maxAgeSeconds").asLong())
                        .isBefore(Instant.now()))
                .map(one -> one.path("volume").asText())
                .toList();
        all.assertThat(overdue)
                .isEqualTo(state.findings().contains(INTERVAL_MISSED) ? List.of("shop/data") : List.of());
        for (String volume : status.at("/volumes/intervals").findValuesAsText("volume")) {
            all.assertThat(first(page, "name=" + volume.replace("/", "%2F") + "\".*?" + MARK))
                    .as(volume)
                    .isEqualTo(overdue.contains(volume) ? "warn" : "ok");
        }
        all.assertThat(first(page, "<h1>" + MARK).equals("warn")).as("volumes").isEqualTo(!overdue.isEmpty());
    }

    private void checkPages(State state, String name, RunningPages pages, String language) {
        String page = pages.markup("/namespaces/" + name + "?lang=" + language);
        String restore = pages.markup("/restore?namespace=" + name + "&lang=" + language);
        all.assertThat(first(pages.markup("/namespaces?lang=" + language), ">" + name + "</a></th>.*?" + MARK))
                .as("row of %s", name)
                .isEqualTo(state.mark(name));
        all.assertThat(first(page, "<h1>" + MARK))
                .as("page of %s", name)
                .isEqualTo(state.mark(name).replace("gone", "warn"));
        all.assertThat(first(page, "href=\"/objects\\?from=([^&]+)&amp;namespace=" + name))
                .as("newest state of %s", name)
                .isEqualTo(newest.getOrDefault(name, ""));
        all.assertThat(List.of(
                        first(page, "button main\" href=\"/restore\\?from=([^&]+)"),
                        first(page, "jangada restore --from (\\S+) -n " + name + " --dry-run"),
                        first(restore, "value=\"(backup:[^\"]+)\" checked")))
                .as("button, command and form to restore %s", name)
                .containsOnly(toRestore(name));
    }

    private void checkMetrics(State state, JsonNode status, String metrics) {
        all.assertThat(find(metrics, "jangada_status_findings\\{.*code=\"([^\"]+)\".*} 1"))
                .containsExactlyInAnyOrderElementsOf(status.path("findings").findValuesAsText("code"));
        all.assertThat(first(metrics, "jangada_api_up\\{.*} (\\d)")).isEqualTo(state.verdict() == DOWN ? "0" : "1");
        // In each state, the newest undamaged backup of the cluster is verified.
        all.assertThat(first(metrics, "jangada_step_last_success_timestamp_seconds\\{.*\"create\"} (\\d+)"))
                .isEqualTo(seconds(status.at("/backups/lastVerified/time")));
        for (JsonNode interval : status.at("/volumes/intervals")) {
            String sample = "\\{.*\"" + interval.path("volume").asText() + "\"} (\\d+)";
            all.assertThat(first(metrics, "jangada_volume_last_backup_timestamp_seconds" + sample))
                    .isEqualTo(seconds(interval.path("newest")));
            all.assertThat(first(metrics, "jangada_volume_max_age_seconds" + sample))
                    .isEqualTo(interval.path("maxAgeSeconds").asText());
        }
    }

    private void checkCommands(State state, String name, String source) {
        String from = newest.values().stream().anyMatch(each -> each.contains("@")) ? "backup:@now" : "backup:latest";
        String id = first(source, "backup:(\\w+)");
        if (state.verdict() != DOWN) {
            CliResult restore = user.run("restore", "--from", from, "-n", name, "--dry-run");
            // A restore does not pass over a failed drill by itself: it refuses, and names the state to use.
            if (state.findings().contains(DRILL_FAILED) && name.equals("shop")) {
                all.assertThat(restore.code()).isEqualTo(ExitCode.REFUSED.code());
                all.assertThat(restore.err()).contains("--from " + source);
                return;
            }
            all.assertThat(restore.out()).as("%s", restore).startsWith("Plan: " + source + " ");
        }
        all.assertThat(user.must("get", "cm", "app", "-n", name, "--from", from, "-o", "json"))
                .contains(versions.get(source));
        boolean isMoment = source.contains("@");
        String history = user.must(
                "history", "cm", "app", "-n", name, "--from", isMoment ? from : "backup:latest", "-o", "json");
        all.assertThat(history).contains(isMoment ? versions.get(source) : id);
        all.assertThat(find(history, "(version-\\d+)"))
                .allMatch(version -> version.compareTo(versions.get(source)) <= 0);
    }

    private String toRestore(String name) {
        return beforeLoss.getOrDefault(name, newest.getOrDefault(name, ""));
    }

    private static List<String> find(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String first(String text, String pattern) {
        return URLDecoder.decode(find(text, pattern).stream().findFirst().orElse(""), StandardCharsets.UTF_8);
    }

    /** Without markup, quotes and line breaks. */
    private static String plain(String text) {
        return text.replaceAll("<[^>]+>|&[#\\w]+;|[^\\p{L}\\d]", "").toLowerCase(Locale.ROOT);
    }

    private static String seconds(JsonNode time) {
        return time.isMissingNode()
                ? "0"
                : Long.toString(Instant.parse(time.asText()).getEpochSecond());
    }

    private void createNamespace(String name) {
        String path = "/api/v1/namespaces/" + name;
        if (!cluster.api().answers(path)) {
            cluster.api().post("/api/v1/namespaces", TestObjects.object("Namespace", name));
            cluster.api().post(path + "/configmaps", TestObjects.object("ConfigMap", "app"));
        }
    }

    /** Gives the ConfigMaps a value that no earlier state has. */
    private String change() {
        String version = "version-%03d".formatted(versions.size());
        ObjectNode patch = TestObjects.object("ConfigMap", "app");
        patch.putObject("data").put("version", version);
        NAMESPACES.forEach(name -> cluster.api().patch("/api/v1/namespaces/" + name + "/configmaps/app", patch));
        return version;
    }

    private void stored(String source, String version, List<String> namespaces) {
        versions.put(source, version);
        namespaces.forEach(name -> newest.put(name, source));
    }

    /** Runs a command that makes a backup, and returns its ID. */
    private String store(List<String> namespaces, String... command) {
        String version = change();
        user.must(command);
        String id = backups().stream()
                .filter(each -> !versions.containsKey(source(each)))
                .findFirst()
                .orElseThrow();
        stored(source(id), version, namespaces);
        return id;
    }

    private List<String> backups() {
        return BackupFixture.json(user.must("backup", "list", "-o", "json"))
                .path("backups")
                .valueStream()
                .map(backup -> backup.path("id").asText())
                .toList();
    }

    private static String source(String id) {
        return "backup:" + id.substring(0, 8);
    }

    private String runSchedule() {
        return store(NAMESPACES, "schedule", "run");
    }

    private String backUp() {
        String id = store(NAMESPACES, "backup", "create");
        user.must("backup", "verify");
        return id;
    }

    private String backUpAgo(Duration age) throws IOException {
        String id = store(NAMESPACES, "backup", "create");
        String older = user.makeOlder(id, age);
        stored(source(older), versions.getOrDefault(source(id), ""), NAMESPACES);
        user.must("backup", "verify");
        return older;
    }

    private void backUpShop() {
        var _ = store(List.of("shop"), "backup", "create", "-n", "shop");
    }

    private void pause() {
        var _ = runSchedule();
        user.must("schedule", "pause");
    }

    private void damageNewest() throws IOException {
        var _ = runSchedule();
        String id = store(List.of(), "backup", "create");
        user.damageManifest(id);
        assertThat(user.run("backup", "verify", id).code()).isEqualTo(ExitCode.CORRUPT.code());
    }

    private void failDrill() {
        var _ = runSchedule();
        String id = store(List.of("photos"), "backup", "create");
        user.must("backup", "verify");
        new StoredVolumes(user).failDrill(id, "shop/db.statefulset");
    }

    private void backUpShopLater() {
        var _ = runSchedule();
        backUpShop();
    }

    private void createSecrets() {
        IntStream.range(0, 12)
                .forEach(i -> cluster.api().post(SHOP + "/secrets", TestObjects.object("Secret", "key-" + i)));
    }

    private void deleteObjects() {
        createSecrets();
        var _ = runSchedule();
        cluster.api().delete(SHOP + "/secrets");
    }

    private void deleteNewObjects() {
        var _ = runSchedule();
        createSecrets();
        backUpShop();
        cluster.api().delete(SHOP + "/secrets");
    }

    private void deleteObjectsEarlier() {
        deleteObjects();
        beforeLoss.put("shop", toRestore("shop"));
        backUpShop();
    }

    private void deleteShop() {
        backUpShopLater();
        cluster.api().delete(SHOP);
        await(() -> !cluster.api().answers(SHOP));
    }

    private void recordChange() {
        String version;
        try (var _ = Background.start(() -> user.run("backup", "record"))) {
            // The recorder begins with a backup of its own.
            await(() -> !backups().isEmpty());
            stored(source(backups().getFirst()), "", List.of());
            var _ = runSchedule();
            version = change();
            await(() -> lastRecorded().out().contains(version));
        }
        stored(first(lastRecorded().err(), "(backup:[0-9a-f]+@\\d+)"), version, NAMESPACES);
    }

    private CliResult lastRecorded() {
        return user.run("get", "cm", "app", "-n", "photos", "--from", "backup:@now", "-o", "json");
    }

    private static void await(BooleanSupplier condition) {
        Wait.until(TIMEOUT, condition, () -> new IllegalStateException("the state was not reached"));
    }

    private void backUpShopUnrecorded() {
        recordChange();
        backUpShop();
    }

    /** photos/media is weekly, and five days old; shop/data is hourly. */
    private void backUpVolumes(Duration ageOfData) throws IOException {
        for (String name : List.of("shop/data", "photos/media")) {
            cluster.apply(BackupFixture.json("""
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "%s", "name": "%s"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
                """.formatted((Object[]) name.split("/"))));
        }
        Duration ageOfMedia = Duration.ofDays(5);
        VolumeRun.Interval media = interval("photos", "media", Duration.ofDays(7), ageOfMedia);
        var volumes = new StoredVolumes(user);
        volumes.addRun(backUpAgo(ageOfMedia), List.of(media));
        volumes.addRun(backUpAgo(ageOfData), List.of(media, interval("shop", "data", Duration.ofHours(1), ageOfData)));
        var _ = runSchedule();
        Files.writeString(user.folder().resolve("jangada.yaml"), """
            volumes: true
            applications: [{name: shop, pvcs: [shop/data], every: 1h}, {name: media, pvcs: [photos/media], every: 7d}]
            """, StandardOpenOption.APPEND);
    }

    /** The backup of a volume begins after that of the objects. */
    private static VolumeRun.Interval interval(String namespace, String pvc, Duration every, Duration age) {
        return new VolumeRun.Interval(
                new VolumeName(namespace, pvc),
                every,
                Optional.of(Instant.now().minus(age).plusSeconds(60)),
                Duration.ofMinutes(1));
    }

    private void stopCluster() {
        var _ = runSchedule();
        cluster.apiServer().kill();
    }
}
