package dev.jangada.cli.volumes.data;

import static dev.jangada.cli.backup.BackupFixture.damage;
import static dev.jangada.cli.backup.BackupFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.Main;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.repository.ResticCli;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.ScrubPosition;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.pause.PauseWarning;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read and maintain stored volume data, with no cluster. */
@Tag("gate")
@Tag("volume-restore")
@Tag("long")
class VolumeDataCommandsTest {

    @SuppressWarnings("TimeInStaticInitializer") // Commands use the real clock, and the backups are hours older.
    private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private static final Instant OLDEST = NOW.minus(Duration.ofDays(3));
    private static final Instant OLDER = NOW.minus(Duration.ofDays(2));
    private static final Instant NEWEST = NOW.minus(Duration.ofHours(3));
    private static final String UPLOADS = "shop/uploads";
    private static final String DUMP = "shop/db.statefulset";
    private static final String WIKI = "wiki/uploads";

    @TempDir
    static Path template;

    private static List<String> ids = List.of();

    @TempDir
    Path folder;

    private BackupFixture fixture;

    /** The wiki fails in the newest run. */
    @BeforeAll
    static void backUp() throws IOException {
        var stored = new StoredVolumes(BackupFixture.onDirectory(template, template.resolve("no-kubeconfig")));
        stored.fixture().init();
        ids = List.of(
                stored.backUp(OLDEST, List.of(UPLOADS, WIKI), List.of()),
                stored.backUp(OLDER, List.of(UPLOADS, DUMP, WIKI), List.of()),
                stored.backUp(NEWEST, List.of(UPLOADS, DUMP), List.of(WIKI)));
    }

    @BeforeEach
    void copy() throws IOException {
        fixture = BackupFixture.onDirectory(folder, folder.resolve("no-kubeconfig"));
        try (Stream<Path> files = Files.walk(template.resolve("repository"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(template.relativize(file)));
            }
        }
    }

    private List<String> listed(String... more) {
        JsonNode list = json(fixture.must(Stream.concat(Stream.of("volumes", "list", "-o", "json"), Stream.of(more))
                .toArray(String[]::new)));
        return list.path("volumes")
                .valueStream()
                .map(volume -> volume.path("namespace").asText() + "/"
                        + volume.path("name").asText() + " "
                        + volume.path("source").asText())
                .toList();
    }

    private static String in(String volume, int backup) {
        return volume + " backup:" + ids.get(backup);
    }

    private CliResult catOnTerminal(String... more) {
        return fixture.runOnTerminal(
                Stream.concat(Stream.of("volumes", "cat"), Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void aSourceSelectsTheNewestDataThatIsNotLater() {
        assertThat(listed()).containsExactly(in(DUMP, 2), in(UPLOADS, 2), in(WIKI, 1));
        assertThat(listed("-n", "w*")).containsExactly(in(WIKI, 1));
        assertThat(listed("--from", "backup:" + ids.get(0))).containsExactly(in(UPLOADS, 0), in(WIKI, 0));
        assertThat(listed("--from", "backup:" + ids.get(2))).contains(in(UPLOADS, 2), in(WIKI, 1));
        // The newest data was still being read at that time.
        assertThat(listed("--from", "backup:@" + NEWEST.plus(StoredVolumes.READING)))
                .contains(in(UPLOADS, 1));
        assertThat(listed("uploads", "-n", "shop")).containsExactly(in(UPLOADS, 0), in(UPLOADS, 1), in(UPLOADS, 2));
        assertThat(fixture.must("volumes", "list")).contains("live, with hooks", "The node is down.");
    }

    /** The recorder makes such backups, at any time. */
    @Test
    void aBackupWithoutVolumesGetsThoseThatWereStillBeingReadForTheOneBefore() {
        Instant nightly = NOW.minus(Duration.ofHours(2));
        var stored = new StoredVolumes(fixture);
        String first = stored.backUp(nightly, List.of(UPLOADS, "shop/new"), List.of());
        String second = stored.backUpObjects(nightly.plusSeconds(14));

        assertThat(catOnTerminal(UPLOADS, "motd.txt").out()).isEqualTo(StoredVolumes.motd(UPLOADS, nightly));

        CliResult during = catOnTerminal(UPLOADS, "motd.txt", "--from=backup:@" + nightly.plusSeconds(90));
        assertThat(during.out()).isEqualTo(StoredVolumes.motd(UPLOADS, NEWEST));
        assertThat(during.err())
                .containsIgnoringWhitespaces("was not complete yet at this moment", "--from backup:" + first);
        CliResult firstData = catOnTerminal("shop/new", "motd.txt", "--from=backup:@" + nightly.plusSeconds(90));
        assertThat(firstData.out()).isEqualTo(StoredVolumes.motd("shop/new", nightly));
        assertThat(firstData.err()).containsIgnoringWhitespaces("has no data from before this moment");

        // Retention keeps the newest backup of a day, and what that restores.
        var _ = stored.backUp(NOW.minus(Duration.ofHours(1)), List.of(UPLOADS), List.of());
        fixture.must("backup", "forget", "--keep-last=2", "--yes");
        assertThat(fixture.must("backup", "list")).contains(second).doesNotContain(first);
        assertThat(catOnTerminal(UPLOADS, "motd.txt", "--from=backup:" + second).out())
                .isEqualTo(StoredVolumes.motd(UPLOADS, nightly));
        fixture.must("repository", "check");
    }

    /** Loading a dump of yesterday over the files of today would lose a day. */
    @Test
    void aBuiltInDumpIsNamedOnlyWithTheFilesOfItsRun() {
        var stored = new StoredVolumes(fixture);
        Supplier<List<String>> dumps = () -> {
            try (Repository repository = stored.open()) {
                var store = new VolumeStore(repository);
                Optional<String> cluster = Optional.of("cais");
                return new SourceVolumes(
                                repository,
                                store,
                                cluster,
                                store.catalog(cluster),
                                new AsOf.Newest(),
                                Optional.empty(),
                                Optional.empty())
                        .dumps().stream().map(dump -> dump.name().toString()).toList();
            }
        };

        var _ = stored.backUp(NOW.minus(Duration.ofHours(2)), List.of("shop/mongo", "shop/mongo-0.pod"), List.of());
        assertThat(dumps.get()).containsExactly(DUMP, "shop/mongo-0.pod");

        var _ = stored.backUp(NOW.minus(Duration.ofHours(1)), List.of("shop/mongo"), List.of());
        assertThat(dumps.get()).containsExactly(DUMP);
    }

    @Test
    void aMigrationAsksFirstAndChangesNothingThatCanBeRestored() {
        List<String> before = listed();
        assertThat(fixture.must("repository", "migrate", "--dry-run"))
                .contains("new key: 7,", "Older versions", "dry run");
        assertThat(fixture.run("repository", "migrate").err()).contains("--yes");
        assertThat(folder.resolve("repository/volume-data")).doesNotExist();

        JsonNode result = json(fixture.must("repository", "migrate", "--yes", "-o", "json"));

        assertThat(result.path("volumeBackups").asInt()).isEqualTo(7);
        assertThat(json(fixture.must("repository", "info", "-o", "json"))
                        .at("/volumes/ownKey")
                        .asBoolean())
                .isTrue();
        assertThat(listed()).isEqualTo(before);
        assertThat(catOnTerminal(UPLOADS, "motd.txt").out()).isEqualTo(StoredVolumes.motd(UPLOADS, NEWEST));
        assertThat(fixture.must("repository", "migrate")).contains("has a key of its own");
        fixture.must("repository", "check", "--read-data");
    }

    @Test
    void latestHasTheNewestDataOfEachVolumeAndTheNewestObjectsOfANamespace() {
        Instant later = NOW.minus(Duration.ofHours(1));
        String limited =
                new StoredVolumes(fixture, VolumeApi.in("shop")).backUp(later, List.of(UPLOADS, "shop/new"), List.of());
        Path restored = folder.resolve("restored");

        CliResult cat = catOnTerminal(UPLOADS, "motd.txt");
        CliResult restore = fixture.run(
                "volumes", "restore", UPLOADS, "--from=backup:latest", "--path=motd.txt", "--to-dir=" + restored);
        Path asForHosts = restored.resolveSibling("as-for-hosts");
        fixture.run("volumes", "restore", UPLOADS, "--from=backup:latest", "--path=motd.txt", "--to=" + asForHosts);
        assertThat(asForHosts.resolve("motd.txt")).hasSameBinaryContentAs(restored.resolve("motd.txt"));

        assertThat(cat.out()).isEqualTo(StoredVolumes.motd(UPLOADS, later));
        assertThat(restore.code()).isZero();
        assertThat(restored.resolve("motd.txt")).hasContent(StoredVolumes.motd(UPLOADS, later));
        assertThat(fixture.must("volumes", "ls", "shop/new")).contains("motd.txt");
        assertThat(catOnTerminal(WIKI, "motd.txt").err()).doesNotContain(limited);
        assertThat(listed("--from", "backup:latest")).contains(UPLOADS + " backup:" + limited);
        assertThat(listed()).contains(UPLOADS + " backup:" + limited);
        assertThat(fixture.run("get", "cm", "-n", "shop", "--from", "backup:latest")
                        .err())
                .contains(limited);
        assertThat(fixture.run("get", "cm", "-n", "wiki", "--from", "backup:latest")
                        .err())
                .doesNotContain(limited);
    }

    @Test
    void aPathInTheContainerLeadsToThePathInTheVolume() {
        assertThat(List.of(
                        fixture.run("volumes", "cat", UPLOADS, "/srv/data/media/logo.png"),
                        fixture.run("volumes", "ls", UPLOADS, "/data/media/logo.png")))
                .allSatisfy(result -> assertThat(result.err()).contains("\"media/logo.png\""));
        assertThat(fixture.run("volumes", "cat", UPLOADS, "none").err()).contains("jangada volumes ls " + UPLOADS);
    }

    @Test
    void aPathThroughALinkNamesItsTarget() {
        assertThat(fixture.run("volumes", "cat", UPLOADS, "link\033[2J/file").err())
                .contains("/etc/passwd")
                .doesNotContain("\033");
    }

    @Test
    void sourcesWithoutTheDataAreRefused() {
        assertThat(fixture.run("volumes", "list", "--from", "live").err()).contains("--from backup:latest");
        assertThat(fixture.run("volumes", "ls", "uploads").err()).contains("shop, wiki");
        assertThat(List.of(
                        fixture.run("volumes", "ls", "missing"),
                        fixture.run("volumes", "ls", DUMP, "--from", "backup:" + ids.get(0)),
                        fixture.run("volumes", "ls", UPLOADS, "../volume.json", "-o", "json"),
                        fixture.run("volumes", "cat", UPLOADS),
                        fixture.run("volumes", "cat", UPLOADS, "media")))
                .allSatisfy(result -> {
                    assertThat(result.code()).as(result.err()).isEqualTo(2);
                    assertThat(result.out()).isEmpty();
                });
    }

    @Test
    void filesAreListedWithTheirMetadataAndWithoutControlCharacters() {
        assertThat(fixture.must("volumes", "ls", UPLOADS).lines())
                .satisfiesExactly(
                        link -> assertThat(link).startsWith("lrwxrwxrwx").endsWith("link\uFFFD[2J -> /etc/passwd"),
                        media -> assertThat(media).startsWith("drwxrwsr-x").endsWith(" media"),
                        motd -> assertThat(motd)
                                .startsWith("-rw-r-----    999:2000")
                                .endsWith(" motd.txt"));
        assertThat(json(fixture.must("volumes", "ls", UPLOADS, "-R", "-o", "json"))
                        .findValuesAsText("path"))
                .containsExactly("link\033[2J", "media", "media/logo.png", "motd.txt");
        JsonNode logo = json(fixture.must("volumes", "ls", UPLOADS, "/media/", "-o", "json"))
                .at("/entries/0");
        assertThat(logo.path("path").asText()).isEqualTo("media/logo.png");
        assertThat(logo.path("mode").asText()).isEqualTo("0640");
        assertThat(logo.path("bytes").asInt()).isEqualTo(StoredVolumes.LOGO.length);
    }

    @Test
    void aTerminalGetsOnlyText() {
        assertThat(catOnTerminal("db.statefulset").out()).isEqualTo(StoredVolumes.motd(DUMP, NEWEST));
        assertThat(catOnTerminal(UPLOADS, "motd.txt", "--from", "backup:" + ids.get(0))
                        .out())
                .isEqualTo(StoredVolumes.motd(UPLOADS, OLDEST));
        assertThat(catOnTerminal(UPLOADS, "media/logo.png").code()).isEqualTo(2);
    }

    @Test
    @Tag("lab")
    void aRedirectedFileKeepsEveryByte() throws IOException, InterruptedException {
        // Not the PackagedProgram: this class starts first, and would wait a minute for it to be built.
        var command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "volumes",
                        "cat",
                        UPLOADS,
                        "media/logo.png",
                        "--no-cache",
                        "--config=" + folder.resolve("jangada.yaml"))
                .redirectOutput(folder.resolve("logo").toFile())
                .redirectError(folder.resolve("errors").toFile());
        command.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
        command.environment().put("XDG_CONFIG_HOME", folder.resolve("config").toString());

        int exitCode = command.start().waitFor();

        assertThat(exitCode).as(Files.readString(folder.resolve("errors"))).isZero();
        assertThat(folder.resolve("logo")).hasBinaryContent(StoredVolumes.LOGO);
    }

    /** The commands of the manual. */
    @Test
    @Tag("lab")
    void resticAloneRestoresAVolume() {
        ResticCli restic = ResticCli.on(fixture.url() + "/volumes", BackupFixture.PASSPHRASE);
        Path target = folder.resolve("restored");

        assertThat(restic.must("snapshots", "--compact", "--group-by", "paths"))
                .contains("/volumes/" + UPLOADS, "/volumes/" + WIKI);
        restic.must("restore", "latest", "--path", "/volumes/" + WIKI, "--target", target.toString());

        assertThat(target.resolve("data/motd.txt")).hasContent(StoredVolumes.motd(WIKI, OLDER));
        assertThat(target.resolve("data/media/logo.png")).hasBinaryContent(StoredVolumes.LOGO);
        assertThat(restic.must("dump", "latest", "--path", "/volumes/" + DUMP, "/dumps/dump.sql"))
                .isEqualTo(StoredVolumes.motd(DUMP, NEWEST));
    }

    @Test
    void backupsAndStatusShowTheirVolumes() {
        assertThat(json(fixture.must("backup", "list", "-o", "json"))
                        .at("/backups/2/volumes/failed")
                        .asInt())
                .isEqualTo(1);
        assertThat(fixture.must("backup", "list")).contains("VOLUMES", "2 (partial)", " partial ");
        assertThat(json(fixture.must("backup", "list", "-o", "json"))
                        .at("/backups/2/flaws")
                        .toString())
                .isEqualTo("[\"volumes-failed\"]");
        String tar = fixture.folder().resolve("all.tar").toString();
        assertThat(fixture.run("backup", "export", "--tar", tar).err()).contains("does not contain the data of");
        assertThat(json(fixture.must("backup", "show", "-o", "json"))
                        .at("/volumes/gaps/0/code")
                        .asText())
                .isEqualTo("node-down");
        assertThat(fixture.must("backup", "show"))
                .contains(UPLOADS, "The node is down.", "partial: volumes failed")
                .doesNotContain("volume data");

        JsonNode status = json(fixture.run("status", "-o", "json").out());
        assertThat(status.at("/volumes/gaps").toString()).isEqualTo("[\"wiki/uploads\"]");
        assertThat(status.at("/volumes/newest/count").asInt()).isOne();
        assertThat(status.at("/volumes/newest/dumps").asInt()).isOne();
        assertThat(fixture.run("status").out()).containsIgnoringWhitespaces("1 PVC and 1 database dump");
        assertThat(status.path("findings").findValuesAsText("code")).contains("volume-gaps");
        assertThat(fixture.suggestions().follow(FindingType.VOLUME_GAPS)).contains("The node is down.");

        new StoredVolumes(fixture).backUp(NOW.minus(Duration.ofHours(1)), List.of(UPLOADS, WIKI), List.of());
        assertThat(findings()).doesNotContain("volume-gaps");
    }

    @Test
    void statusLeadsToTheAdviceForAnUnprotectedDatabase() {
        var why = new Remark(PauseWarning.NOT_PAUSED.code(), "The pause is too long.", "A pausa é longa demais.");
        new StoredVolumes(fixture)
                .backUp(
                        NOW.minus(Duration.ofHours(1)),
                        StoredVolumes.objects(),
                        List.of("shop/sqlite"),
                        List.of(),
                        List.of(why));

        assertThat(fixture.suggestions().follow(FindingType.DATABASES_UNPROTECTED))
                .contains("shop/sqlite", "The pause is too long.");
    }

    private List<String> findings() {
        return json(fixture.run("status", "-o", "json").out()).path("findings").findValuesAsText("code");
    }

    @Test
    void forgetAndPruneKeepTheLastDataOfAFailingVolume() {
        assertThat(fixture.run("backup", "forget", "--keep-last", "1").code())
                .as("without --yes")
                .isEqualTo(5);
        assertThat(listed(UPLOADS)).hasSize(3);

        assertThat(json(fixture.must("backup", "forget", "--keep-last", "1", "--yes", "-o", "json"))
                        .path("removedVolumes"))
                .hasSize(4);
        assertThat(json(fixture.must("backup", "prune", "--yes", "-o", "json"))
                        .at("/volumes/freedBytes")
                        .asLong())
                .isPositive();

        assertThat(listed(UPLOADS)).containsExactly(in(UPLOADS, 2));
        // Its backup is gone, so a time selects it.
        String source = listed(WIKI).getFirst().substring(WIKI.length() + 1);
        assertThat(catOnTerminal(WIKI, "motd.txt", "--from", source).out()).isEqualTo(StoredVolumes.motd(WIKI, OLDER));
        fixture.must("repository", "check", "--read-data");
    }

    @Test
    void aNamedBackupTakesItsVolumesAlongExceptTheLastOnes() {
        assertThat(fixture.must("backup", "forget", "--keep-last", "1", "--dry-run")
                        .replaceAll("\\s+", " "))
                .contains("keep 1 volume backup of " + WIKI + ": last; newest complete; ");
        JsonNode plan = json(fixture.must("backup", "forget", ids.get(1), "--dry-run", "-o", "json"));
        assertThat(plan.path("keptVolumes")).hasSize(1);
        assertThat(plan.at("/keptVolumes/0/keepReasonCodes"))
                .extracting(JsonNode::asText)
                .contains("newest-complete-volume", "restored");
        assertThat(fixture.must("backup", "forget", ids.get(1), "--yes").replaceAll("\\s+", " "))
                .contains("keep the data of " + WIKI + ": newest complete; ", "add --force and name its ID: ");

        assertThat(listed(UPLOADS)).containsExactly(in(UPLOADS, 0), in(UPLOADS, 2));
        assertThat(listed(WIKI)).hasSize(2);
    }

    @Test
    void aSingleVolumeBackupIsRemovedByItsIdAndTheLastOneOnlyByForce() {
        List<String> wiki = json(fixture.must("volumes", "list", WIKI, "-o", "json"))
                .path("volumes")
                .findValuesAsText("id");

        fixture.must("backup", "forget", wiki.get(0).substring(0, 8), wiki.get(1), "--yes");
        assertThat(listed(WIKI)).containsExactly(in(WIKI, 1));

        fixture.must("backup", "forget", wiki.get(1), "--force", "--yes");
        assertThat(listed(WIKI)).isEmpty();
        assertThat(listed(UPLOADS)).hasSize(3);
        fixture.must("repository", "check");
        fixture.must("backup", "verify", ids.get(1), "--volumes");
    }

    @Test
    void aSecondCopyHasTheVolumesUnderItsOwnBackupIds(@TempDir Path other) throws IOException {
        BackupFixture second = BackupFixture.onDirectory(other, other.resolve("no-kubeconfig"));
        second.init();
        String[] copy = {
            "backup",
            "copy",
            "--to",
            second.url(),
            "--to-password-file",
            other.resolve("passphrase").toString(),
            "-o",
            "json"
        };

        assertThat(json(fixture.must(copy)).at("/volumes/copied").asInt()).isEqualTo(7);
        assertThat(json(fixture.must(copy)).at("/volumes/wereThere").asInt()).isEqualTo(7);

        JsonNode oldest = json(second.must("backup", "list", "-o", "json")).at("/backups/0");
        assertThat(oldest.at("/volumes/count").asInt()).isEqualTo(2);
        assertThat(json(second.must(
                                "volumes",
                                "list",
                                "--from",
                                "backup:" + oldest.path("id").asText(),
                                "-o",
                                "json"))
                        .path("volumes"))
                .hasSize(2);
        second.must("backup", "verify", "--volumes");
    }

    private CliResult copyTo(BackupFixture second, String... backups) {
        return fixture.run(Stream.concat(
                        Stream.of(
                                "backup",
                                "copy",
                                "--to",
                                second.url(),
                                "--to-password-file",
                                second.folder().resolve("passphrase").toString()),
                        Stream.of(backups))
                .toArray(String[]::new));
    }

    @Test
    void aDamagedBackupOrVolumeBackupDoesNotStopTheCopyOfTheOthers(@TempDir Path other) throws IOException {
        BackupFixture second = BackupFixture.onDirectory(other, other.resolve("no-kubeconfig"));
        second.init();
        try (Repository repository = new StoredVolumes(fixture).open()) {
            byte[] manifest = repository
                    .tree(repository
                            .snapshots()
                            .all()
                            .values()
                            .iterator()
                            .next()
                            .tree())
                    .read("manifest.json")
                    .readAllBytes();
            damage(repository, Id.of(manifest), Path.of(fixture.url()));
            damage(
                    repository.nested().orElseThrow(),
                    Id.of(StoredVolumes.motd(WIKI, OLDEST).getBytes(StandardCharsets.UTF_8)),
                    Path.of(fixture.url(), "volumes"));
        }

        CliResult copy = copyTo(second);

        assertThat(copy.code()).as(copy.err()).isEqualTo(4);
        assertThat(copy.err())
                .containsIgnoringWhitespaces("Backup " + ids.get(0) + " is damaged", "of " + WIKI + " is damaged");
        assertThat(json(second.must("backup", "list", "-o", "json")).path("backups"))
                .hasSize(2);
        assertThat(json(second.must("volumes", "list", UPLOADS, "-o", "json")).path("volumes"))
                .hasSize(3);
        second.must("repository", "check", "--read-data");
    }

    @Test
    void theCopyOfOneBackupHasTheEarlierDataThatItRestores(@TempDir Path other) throws IOException {
        BackupFixture second = BackupFixture.onDirectory(other, other.resolve("no-kubeconfig"));
        second.init();
        String id = new StoredVolumes(fixture).backUp(NOW.minus(Duration.ofHours(1)), List.of(), List.of());
        try (Repository repository = new StoredVolumes(fixture).open()) {
            repository.forget(List.of(new VolumeStore(repository)
                    .runs()
                    .list(Optional.empty())
                    .getLast()
                    .id()));
        }

        assertThat(copyTo(second, id).code()).isZero();

        assertThat(json(second.must("volumes", "list", "--from", "backup:latest", "-o", "json"))
                        .path("volumes"))
                .hasSize(3);
        assertThat(json(second.must("volumes", "list", UPLOADS, "-o", "json")).path("volumes"))
                .hasSize(1);
        assertThat(json(second.run("status", "-o", "json").out())
                        .at("/volumes/gaps/0")
                        .asText())
                .isEqualTo(WIKI);
        second.must("backup", "verify", "--volumes");
    }

    @Test
    void missingVolumeBackupsAreDamageUntilTheyAreBack() throws IOException {
        // Real runs begin at a fraction of a second.
        new StoredVolumes(fixture).backUp(NOW.minusSeconds(3600).plusNanos(123_456_789), List.of(UPLOADS), List.of());
        Path volumes = Path.of(fixture.url(), "volumes");
        String wiki = json(fixture.must("volumes", "list", WIKI, "-o", "json"))
                .at("/volumes/0/id")
                .asText();
        for (Path lost : List.of(volumes.resolve("snapshots").resolve(wiki), volumes)) {
            Path aside = Files.move(lost, folder.resolve("aside"));

            CliResult checked = fixture.run("repository", "check", "-o", "json");
            assertThat(checked.code()).isEqualTo(4);
            assertThat(json(checked.out()).at("/missingVolumes/count").asInt()).isEqualTo(lost.equals(volumes) ? 8 : 1);

            assertThat(findings()).contains("volumes-damaged");
            CliResult verified = fixture.run("backup", "verify", "--volumes");
            assertThat(verified.code()).isEqualTo(4);
            assertThat(verified.err()).contains(WIKI, ids.get(0));

            Files.move(aside, lost);
            fixture.must("backup", "verify", "--volumes");
            assertThat(findings()).doesNotContain("volumes-damaged");
        }
    }

    @Test
    void damageIsFoundAndReportedUntilItIsRepaired() throws IOException {
        Path pack;
        try (Repository repository = new StoredVolumes(fixture).open()) {
            String id = repository
                    .nested()
                    .orElseThrow()
                    .reloadIndex()
                    .find(Blob.data(Id.of(StoredVolumes.motd(WIKI, OLDEST).getBytes(StandardCharsets.UTF_8))))
                    .getFirst()
                    .pack()
                    .toString();
            pack = Path.of(fixture.url(), "volumes", "data", id.substring(0, 2), id);
        }
        byte[] intact = Files.readAllBytes(pack);
        Files.write(pack, new byte[intact.length]);

        fixture.must("backup", "verify", ids.get(0));
        fixture.must("backup", "verify", "--volumes");
        CliResult verified = fixture.run("backup", "verify", ids.get(0), "--volumes", "-o", "json");
        assertThat(verified.code()).isEqualTo(4);
        assertThat(json(verified.out()).at("/volumes/affected").findValuesAsText("namespace"))
                .containsExactly("wiki");
        CliResult checked = fixture.run("repository", "check", "--read-data", "-o", "json");
        assertThat(checked.code()).isEqualTo(4);
        assertThat(json(checked.out()).path("sound").asBoolean()).isFalse();
        assertThat(json(checked.out()).at("/volumes/affected/0/volume").asText())
                .isEqualTo(WIKI);
        assertThat(fixture.run("repository", "check").out().lines().findFirst().orElseThrow())
                .as("a reader may stop after the first line")
                .startsWith("Volume data is damaged");

        assertThat(json(fixture.must("volumes", "list", WIKI, "-o", "json")).findValuesAsText("damaged"))
                .containsExactlyInAnyOrder("true", "false");
        assertThat(fixture.must("volumes", "list", WIKI).lines().filter(line -> line.contains(" damaged ")))
                .singleElement()
                .asString()
                .contains(ids.get(0).substring(0, 8));

        // The verification of other data does not clear the finding.
        assertThat(fixture.run("backup", "verify", "--volumes").code()).isEqualTo(4);
        assertThat(fixture.suggestions().follow(FindingType.VOLUMES_DAMAGED)).contains(WIKI);

        Files.write(pack, intact);
        fixture.must("backup", "verify", "--volumes");
        assertThat(findings()).doesNotContain("volumes-damaged");
    }

    @Test
    void repairAndUnlockCoverTheVolumeRepository() throws IOException {
        Path volumes = Path.of(fixture.url(), "volumes");
        try (Stream<Path> files = Files.list(volumes.resolve("index"))) {
            Files.delete(files.findFirst().orElseThrow());
        }
        Path lock = Files.writeString(volumes.resolve("locks").resolve("1".repeat(64)), "unreadable");
        assertThat(json(fixture.must("repository", "info", "-o", "json")).at("/volumes/unreadableLocks"))
                .hasSize(1);

        fixture.must("repository", "unlock", "--all", "--yes");
        assertThat(lock).doesNotExist();
        assertThat(fixture.run("repository", "check").code()).isEqualTo(4);

        assertThat(json(fixture.must("repository", "repair", "-o", "json"))
                        .at("/volumes/written")
                        .asBoolean())
                .isTrue();
        fixture.must("repository", "check", "--read-data");
    }

    @Test
    @Tag("lab")
    void aScheduledRunMaintainsTheVolumesAndNotifiesEachChange(@SmallCluster ControlPlane cluster) throws IOException {
        try (FakeReceiver receiver = FakeReceiver.start()) {
            fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
            // The stored backups are not of the cluster that runs.
            fixture.must("backup", "create", "--new-cluster");
            Files.writeString(
                    folder.resolve("jangada.yaml"),
                    """
                volumes: true
                retention: {keepLast: 1}
                metrics: {textfile: metrics.prom}
                notify: {webhookUrlFile: "%s"}
                """.formatted(receiver.writeUrl(folder.resolve("url"))),
                    StandardOpenOption.APPEND);
            Path metrics = folder.resolve("metrics-volumes.prom");

            assertThat(fixture.run("schedule", "run", "--volumes-of", "00000000")
                            .code())
                    .isNotZero();
            assertThat(metrics).content().contains("jangada_volume_failed{cluster=\"cais\",volume=\"wiki/uploads\"} 1");
            assertThat(volumeMessages(receiver).getLast().path("text").asText())
                    .contains("00000000", WIKI, "The node is down.");

            // A night reads only the packs whose random IDs are in its share, so this one is made to owe them all.
            try (var backend = new LocalBackend(Path.of(fixture.url()));
                    Repository repository = Repository.open(
                            backend, BackupFixture.PASSPHRASE.toCharArray(), RepositoryOptions.defaults())) {
                repository
                        .status()
                        .save("volumescrub.json", new ScrubPosition(0, NOW, Duration.ofDays(1), 1, 1).json());
            }
            // The cluster has no PVCs, so none fails.
            CliResult run = fixture.run("schedule", "run");
            assertThat(run.out()).as(run.err()).contains("a sample of").contains("4 backups removed");
            assertThat(metrics).content().doesNotContain("jangada_volume_failed{");
            assertThat(volumeMessages(receiver))
                    .extracting(message -> message.path("state").asText())
                    .endsWith("problem", "ok")
                    .containsOnlyOnce("ok");
            assertThat(listed()).hasSize(3);
            assertThat(listed(UPLOADS)).hasSize(1);
        }
    }

    private static List<JsonNode> volumeMessages(FakeReceiver receiver) {
        return receiver.requests().stream()
                .map(FakeReceiver.Request::json)
                .filter(message -> message.path("topic").asText().equals("volumes"))
                .toList();
    }
}
