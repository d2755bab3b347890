package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.repository.ResticCli;
import dev.jangada.files.Directories;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Brings about each message about vanished snapshots, runs a command from it as it is printed, and checks that the alarm ends without a further loss. */
@Tag("release")
@Tag("status")
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class LossAdviceTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)\"(jangada [^\"]+)\"|: (jangada .+)$");
    private static final String ACCEPT = "repair --accept-losses";
    private static final String REPAIR = "repair(?! --accept)";
    private static final String FETCH = "backup copy";

    @AutoClose
    private static final ControlPlane CLUSTER = ControlPlane.start(options -> options.withoutControllerManager());

    @TempDir
    Path folder;

    private BackupFixture user;
    private Path first;
    private Path copy;

    @BeforeEach
    void start() throws IOException {
        user = BackupFixture.onDirectory(folder, CLUSTER);
        user.init();
        first = Path.of(user.url());
        copy = folder.resolve("second");
    }

    @Test
    void backupsThatStayBehindAreReportedUntilTheyAreFetched() throws IOException {
        String old = backUp();
        Path moved = copyFiles(first, folder.resolve("moved"));
        user.must("backup", "pin", old);
        String tagged = backUp("--tag", "before-upgrade");
        moveTo(moved);

        assertThat(user.suggestions().text(FindingType.SNAPSHOTS_VANISHED))
                .contains("stayed behind in " + first, tagged + " [tag before-upgrade] [pinned until")
                .contains("the pin of backup " + old);
        String made = backUp();
        assertThat(user.run("backup", "forget", "--keep-last", "1", "--yes").code())
                .isEqualTo(ExitCode.CORRUPT.code());

        follow(alarm("-r", moved.toString()), FETCH);

        assertIsQuiet();
        user.must("backup", "forget", "--keep-last", "1", "--yes");
        assertThat(backups()).containsExactlyInAnyOrder(old, tagged, made);
    }

    @Test
    void aMoveWithInitAndCopyNeedsNoTerminal() throws IOException {
        String id = backUp();
        String secret = Files.writeString(folder.resolve("secret"), "another passphrase")
                .toString();
        user.must("repository", "init", "-r", copy.toString(), "--password-file", secret);
        CliResult refused = user.run("backup", "copy", "--to", copy.toString());
        assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
        assertThat(refused.err()).contains("Use --to-password-file");

        Path moved = folder.resolve("moved");
        user.must("repository", "init", "-r", moved.toString());
        user.must("backup", "copy", "--to", moved.toString());
        moveTo(moved);

        assertIsQuiet();
        assertThat(backups()).containsExactly(id);
    }

    @Test
    void acceptingAnIncompleteMoveKeepsThePinsAndNamesTheRest() throws IOException {
        String old = backUp();
        Path moved = copyFiles(first, folder.resolve("moved"));
        user.must("backup", "pin", old);
        String tagged = backUp("--tag", "before-upgrade");
        Directories.delete(first);
        moveTo(moved);

        assertThat(follow(alarm(), ACCEPT)).contains("- Backup " + tagged + " [tag before-upgrade] [pinned until");

        assertIsQuiet();
        assertThat(pinned()).containsExactly(old);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewRepositoryAtTheSamePathLacksTheBackups(boolean hasStateOfEarlierRelease) throws IOException {
        user.must("schedule", "run");
        List<String> old = backups();
        if (hasStateOfEarlierRelease) {
            keepOnlyStateOfEarlierRelease();
        }
        Path aside = Files.move(first, folder.resolve("aside"));
        user.init();
        assertThat(user.run("schedule", "run").code()).isEqualTo(ExitCode.INCOMPLETE.code());

        String alarm = alarm();
        assertThat(alarm).contains("is not the repository that was used before");
        follow(alarm.replace("-r URL", "-r " + aside), FETCH);

        user.must("schedule", "run");
        assertThat(backups()).containsAll(old).hasSize(3);
    }

    @Test
    void aNewDiskIsNotCalledDamaged() throws IOException {
        var _ = backUp();
        var _ = fill(true);
        Files.move(first, folder.resolve("shelf"));
        user.init();
        var _ = backUp();

        assertThat(user.suggestions().finding(FindingType.SNAPSHOTS_VANISHED)).isPresent();
        assertThat(user.suggestions().finding(FindingType.HEAL_FROM_COPY)).isEmpty();
    }

    @Test
    void disksThatTakeTurnsAskOnceForTheNewDisk() throws IOException {
        String old = backUp();
        Path shelf = Files.move(first, folder.resolve("shelf"));
        user.init();
        assertThat(follow(alarm(), ACCEPT)).contains("on the other disk");

        for (int swaps = 0; swaps < 3; swaps++) {
            var _ = backUp();
            swap(first, shelf);
            assertIsQuiet();
        }
        assertThat(backups()).contains(old);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void vanishedBackupsArePutBack(boolean isInCopy) throws IOException {
        String id = backUp("--tag", "kept");
        String[] where = fill(isInCopy);
        for (Path file : list((isInCopy ? copy : first).resolve("snapshots"))) {
            Files.delete(file);
        }

        String alarm = alarm(where);
        assertThat(alarm).contains("[tag kept] [pinned until").doesNotContain("cloned disks");
        follow(alarm, REPAIR);

        assertIsQuiet(where);
        assertThat(backups(where)).containsExactly(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostRecordBeginsAgain(boolean isInCopy) throws IOException {
        String id = backUp();
        String[] where = fill(isInCopy);
        Directories.delete((isInCopy ? copy : first).resolve("record"));

        String alarm = alarm(where);
        assertThat(follow(alarm, "backup list")).contains(id);
        follow(alarm, ACCEPT);

        assertIsQuiet(where);
        assertThat(backups(where)).containsExactly(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptingARollbackKeepsThePin(boolean isInCopy) throws IOException {
        String old = backUp();
        String[] where = fill(isInCopy);
        Path place = isInCopy ? copy : first;
        Path earlier = copyFiles(place, folder.resolve("earlier"));
        user.must("backup", "pin", old);
        var _ = backUp();
        if (isInCopy) {
            user.must("backup", "copy");
        }
        swap(place, earlier);

        String alarm = alarm(where);
        assertThat(alarm).contains("the pin of backup").doesNotContain("audit record");
        // The plain repair cannot put back the newer backup, and says what to do then.
        follow(isInCopy ? follow(alarm, REPAIR) : alarm, ACCEPT);

        assertIsQuiet(where);
        assertThat(pinned(where)).containsExactly(old);
    }

    @Test
    void acceptingARollbackFirstPutsBackWhatACopyHas() throws IOException {
        String old = backUp();
        Path earlier = copyFiles(first, folder.resolve("earlier"));
        String newer = backUp();
        var _ = fill(true);
        swap(first, earlier);

        follow(alarm(), ACCEPT);

        assertIsQuiet();
        assertThat(backups()).containsExactlyInAnyOrder(old, newer);
    }

    @Test
    void clonedDisksOfACopyAreToldApart() throws IOException {
        var _ = backUp();
        String[] where = fill(true);
        Path shelf = copyFiles(copy, folder.resolve("shelf"));
        user.must("schedule", "run");
        swap(copy, shelf);

        CliResult run = user.run("schedule", "run");
        assertThat(run.code()).isEqualTo(ExitCode.INCOMPLETE.code());
        String alarm = user.suggestions().text(FindingType.COPY_NOT_UPDATED);
        assertThat(alarm).contains("cloned disks");
        Files.move(copy, folder.resolve("renamed"));
        follow(alarm, "repository init");
        user.must("schedule", "run");

        // This machine has seen more of the clone than the other disk has.
        swap(copy, shelf);
        follow(alarm(where), ACCEPT);
        for (int swaps = 0; swaps < 2; swaps++) {
            user.must("schedule", "run");
            swap(copy, shelf);
        }
        user.must("schedule", "run");
        assertThat(backups(where)).containsExactlyInAnyOrderElementsOf(backups());
    }

    @Test
    void aScriptThatRemovesBackupsWithResticReachesItsGoal() {
        String removed = backUp();
        String pinned = backUp("--keep-for", "90d");
        String last = backUp();
        user.restic().must("forget", removed, pinned);

        JsonNode result = BackupFixture.json(user.must("repository", "repair", "--accept-losses", "-o", "json"));

        assertThat(result.at("/accepted/backups").findValuesAsText("id"))
                .singleElement()
                .asString()
                .startsWith(removed);
        assertThat(result.path("putBack").asInt()).isOne();
        user.must("backup", "prune", "--yes");
        assertThat(backups()).containsExactlyInAnyOrder(pinned, last);
    }

    @Test
    void aTerminalIsAskedBeforeAnythingIsGivenUp() throws IOException {
        String deleted = backUp();
        var _ = backUp();
        user.restic().must("forget", deleted);
        assertThat(user.type("n\n", "repository", "repair", "--accept-losses").code())
                .isZero();
        assertThat(backups()).contains(deleted);

        Path earlier = copyFiles(first, folder.resolve("earlier"));
        String lost = backUp();
        swap(first, earlier);
        CliResult refused = user.type("n\n", "repository", "repair", "--accept-losses");
        assertThat(refused.code()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(refused.out()).contains("- Backup " + lost);
        assertThat(alarm()).contains(lost);

        assertThat(user.type("y\n", "repository", "repair", "--accept-losses").code())
                .isZero();
        assertIsQuiet();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRewrittenBackupIsNotPutBackAndItsSuccessorIsPinned(boolean isInCopy) throws IOException {
        String leak = "leak-" + isInCopy;
        String id = backUpWith(leak);
        user.must("backup", "pin", id);
        String[] where = fill(isInCopy);
        Path place = isInCopy ? copy : first;
        // After the tag, the successor no longer names the backup as its original.
        ResticCli.on(place.toString(), BackupFixture.PASSPHRASE).must("tag", "--tag", "complete", "--add", "cleaned");
        BackupFixture.rewriteNewest(place);

        String alarm = alarm(where);
        assertThat(alarm).contains("restic has rewritten", "[pinned]").doesNotContain("vanished");
        follow(follow(alarm, REPAIR), ACCEPT);

        assertIsQuiet(where);
        assertThat(backups(where)).hasSize(2).doesNotContain(id);
        String successor = pinned(where).getFirst();
        CliResult read = user.run(with(where, "get", "configmaps", "-n", "default", "--from", "backup:" + successor));
        assertThat(read.code()).as("%s", read).isZero();
        assertThat(read.out()).doesNotContain(leak);
    }

    @Test
    void aBackupWithExcludedFilesIsIntactOnceItIsTaggedAsIncomplete() {
        String whole = backUp();
        CLUSTER.api().post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", "excluded"));
        var _ = backUp("--tag", "cleaned");
        user.excludeFromNewest("/objects/configmaps/default/excluded.json", "/etcd/snapshot.db");
        user.must("repository", "repair", "--accept-losses");

        CliResult failed = user.run("backup", "verify", "cleaned");
        assertThat(failed.code()).isEqualTo(ExitCode.CORRUPT.code());
        assertThat(failed.err()).contains("kind configmaps", "lacks the file etcd/snapshot.db");
        assertThat(user.suggestions().finding(FindingType.VERIFICATION_FAILED)).isPresent();
        String advice = failed.err().replaceFirst("(?s).*?\"restic (tag [^\"]+)\".*", "$1");
        user.restic().must(advice.split(" "));

        user.must("backup", "verify", "cleaned");
        assertThat(user.suggestions().finding(FindingType.VERIFICATION_FAILED)).isEmpty();
        assertThat(user.must("backup", "verify", "latest")).contains(whole);
        assertThat(pinned()).hasSize(1);
        user.must("schedule", "run");
    }

    @Test
    void aRewriteIsUndoneIfTheUserAsks() throws IOException {
        String id = backUpWith("needed");
        BackupFixture.rewriteNewest(first);
        assertThat(alarm()).contains("run \"jangada repository repair");

        assertThat(user.type("y\n", "repository", "repair").out()).contains("Put back 1 snapshot");

        assertIsQuiet();
        assertThat(backups()).hasSize(3).contains(id);
    }

    @Test
    void aHoldIsPutBackOrNamed() throws IOException {
        CLUSTER.api().post("/api/v1/namespaces", TestObjects.object("Namespace", "shop"));
        String secrets = "/api/v1/namespaces/shop/secrets";
        IntStream.range(0, 10).forEach(i -> CLUSTER.api().post(secrets, TestObjects.object("Secret", "s" + i)));
        Path earlier = copyFiles(first, folder.resolve("earlier"));
        String held = backUp();
        CLUSTER.api().delete(secrets);
        String last = backUp();
        user.restic().must("forget", held, last);

        assertThat(follow(alarm(), ACCEPT)).contains("Pins and holds need");
        assertThat(backups()).containsExactlyInAnyOrder(held, last);

        swap(first, earlier);
        assertThat(follow(alarm(), ACCEPT)).contains("The hold namespace:shop of cais ends");
        assertIsQuiet();
    }

    /** Makes one backup without a new ConfigMap, and one with it, whose short ID it returns. */
    private String backUpWith(String configMap) {
        var _ = backUp();
        CLUSTER.api().post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", configMap));
        return backUp();
    }

    /** Returns the short ID. */
    private String backUp(String... options) {
        return BackupFixture.json(user.must(with(options, "backup", "create", "-o", "json")))
                .path("id")
                .asText()
                .substring(0, 8);
    }

    /** Adds a copy if one is wanted, and returns the options that lead to the repository of the test. */
    private String[] fill(boolean withCopy) throws IOException {
        if (!withCopy) {
            return new String[0];
        }
        Files.writeString(
                folder.resolve("jangada.yaml"),
                "copies: [{name: disk, url: \"" + copy + "\"}]\n",
                StandardOpenOption.APPEND);
        user.must("repository", "init", "-r", "disk");
        user.must("backup", "copy");
        return new String[] {"-r", "disk"};
    }

    private void moveTo(Path location) throws IOException {
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(settings, Files.readString(settings).replace(first.toString(), location.toString()));
    }

    /** Release 1.1.0 has stored the same records and run status, but nothing beside the records. */
    private void keepOnlyStateOfEarlierRelease() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("state/jangada/records"), 3)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
    }

    private String alarm(String... where) {
        CliResult check = user.run(with(where, "repository", "check"));
        assertThat(check.code()).as("%s", check).isEqualTo(ExitCode.CORRUPT.code());
        return check.err();
    }

    private void assertIsQuiet(String... where) {
        user.must(with(where, "repository", "check"));
    }

    /** Runs the first command in a message that matches a pattern, and returns its output. */
    private String follow(String message, String pattern) {
        String command = COMMAND.matcher(message)
                .results()
                .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
                .filter(Pattern.compile(pattern).asPredicate())
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in " + message));
        CliResult ran = user.suggestions().run(": " + command);
        assertThat(ran.code()).as("%s: %s", command, ran).isIn(ExitCode.DONE.code(), ExitCode.INCOMPLETE.code());
        return ran.out() + ran.err();
    }

    /** The short original IDs. */
    private List<String> backups(String... where) {
        return listed(where).map(LossAdviceTest::original).toList();
    }

    private List<String> pinned(String... where) {
        return listed(where)
                .filter(backup -> backup.path("pinned").asBoolean())
                .map(LossAdviceTest::original)
                .toList();
    }

    private Stream<JsonNode> listed(String... where) {
        return BackupFixture.json(user.must(with(where, "backup", "list", "-o", "json")))
                .path("backups")
                .valueStream();
    }

    private static String original(JsonNode backup) {
        return backup.path("original").asText(backup.path("id").asText()).substring(0, 8);
    }

    private static String[] with(String[] options, String... words) {
        return Stream.concat(Stream.of(words), Stream.of(options)).toArray(String[]::new);
    }

    private void swap(Path mounted, Path shelf) throws IOException {
        Path aside = Files.move(mounted, folder.resolve("in hand"));
        Files.move(shelf, mounted);
        Files.move(aside, shelf);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static Path copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return to;
    }
}
