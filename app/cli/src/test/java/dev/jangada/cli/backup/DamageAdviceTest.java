package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.volumes.data.StoredVolumes;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.files.Directories;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Damages each kind of file, runs the commands that are then printed, and checks that the alarm ends without a further loss. A link to a
 * directory is the stand-in for a bad sector: reading it fails, even for root.
 */
@Tag("release")
@Tag("backup")
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // backUp() sets the fields
class DamageAdviceTest {

    private static final Pattern COMMAND = Pattern.compile(
            "jangada ((?:repository|backup) [a-z]+(?: remove)?(?: (?:(?:-r|--repository|--accept|--to|--cluster|--config|--lang) [^\\s\"]*\\w|--[a-z-]+|[0-9a-f]{8,}))*)");
    private static final int MAX_COMMANDS = 6;

    @AutoClose
    private static final ControlPlane CLUSTER = ControlPlane.start(options -> options.withoutControllerManager());

    @TempDir
    private static Path root;

    private static BackupFixture user;

    enum Target {
        OLD_DATA,
        OLD_TREE,
        NEWEST_DATA,
        NEWEST_TREE,
        VOLUME_DATA,
        VOLUME_TREE,
        INDEX,
        VOLUME_INDEX,
        SNAPSHOT,
        VOLUME_SNAPSHOT,
        STATUS,
        SPARE_KEY,
        VOLUME_KEY,
        VOLUME_CONFIG,
        CONFIG,
        KEY
    }

    enum Place {
        ALONE,
        WITH_COPY,
        IN_COPY
    }

    private final List<String> followed = new ArrayList<>();
    private final StringBuilder transcript = new StringBuilder();
    private Place place = Place.ALONE;

    /** Three backups with a volume, and then two of the real cluster. */
    @BeforeAll
    static void backUp() throws IOException {
        user = BackupFixture.onDirectory(root.resolve("user"), CLUSTER);
        user.init();
        for (int hours = 3; hours > 0; hours--) {
            var _ = new StoredVolumes(user)
                    .backUp(Instant.now().minus(Duration.ofHours(hours)), List.of("shop/uploads"), List.of());
        }
        // The stored backups are not of the cluster that runs.
        user.must("backup", "create", "--new-cluster");
        var _ = user.create();
        copyFiles(user.folder(), root.resolve("alone"));
        Files.writeString(
                user.folder().resolve("jangada.yaml"),
                "copies: [{name: disk, url: \"" + user.folder().resolve("second") + "\"}]\n",
                StandardOpenOption.APPEND);
        user.must("repository", "init", "-r", "disk");
        user.must("backup", "copy");
        copyFiles(user.folder(), root.resolve("copied"));
    }

    private void begin(Place where) throws IOException {
        place = where;
        Directories.delete(user.folder());
        copyFiles(root.resolve(where == Place.ALONE ? "alone" : "copied"), user.folder());
        // The cache would hide the damage.
        Directories.delete(user.folder().resolve("cache"));
    }

    /** @param removed how many backups or volume backups cannot be healed, and are given up */
    @ParameterizedTest
    @CsvSource({
        "OLD_DATA, false, ALONE, 1",
        "OLD_TREE, true, WITH_COPY, 0",
        "OLD_DATA, true, IN_COPY, 0",
        "OLD_TREE, false, IN_COPY, 0",
        "NEWEST_DATA, true, ALONE, 1",
        "NEWEST_TREE, false, ALONE, 1",
        "VOLUME_DATA, true, ALONE, 1",
        "VOLUME_TREE, false, ALONE, 1",
        "VOLUME_DATA, false, WITH_COPY, 0",
        "VOLUME_TREE, true, IN_COPY, 0",
        "INDEX, true, ALONE, 0",
        "VOLUME_INDEX, false, IN_COPY, 0",
        "SNAPSHOT, true, IN_COPY, 0",
        "VOLUME_SNAPSHOT, true, ALONE, 0",
        "STATUS, true, ALONE, 0",
        "STATUS, true, IN_COPY, 0",
        "SPARE_KEY, true, ALONE, 0",
        "SPARE_KEY, false, IN_COPY, 0",
        "VOLUME_KEY, true, ALONE, 0",
        "VOLUME_CONFIG, true, ALONE, 0",
        "VOLUME_CONFIG, false, IN_COPY, 0"
    })
    void theAdviceEndsTheAlarm(Target target, boolean isUnreadable, Place where, int removed) throws IOException {
        begin(where);
        List<Id> before = trees();
        Id lost = damage(target, isUnreadable);

        followUntilQuiet();

        var expected = new ArrayList<>(before);
        if (removed > 0) {
            assertThat(expected.remove(lost)).isTrue();
        }
        assertThat(trees()).as("%s", transcript).containsAll(expected);
    }

    @Test
    void aRepairDoesNotReportSuccessWhileABackupIsKnownToBeDamaged() throws IOException {
        begin(Place.ALONE);
        var _ = damage(Target.OLD_DATA, false);
        assertThat(run("repository check --read-data").code()).isEqualTo(ExitCode.CORRUPT.code());

        assertThat(run("repository repair").code()).as("%s", transcript).isEqualTo(ExitCode.INCOMPLETE.code());
    }

    @Test
    void noRemovalIsAdvisedThatAPinRefuses() throws IOException {
        begin(Place.ALONE);
        var _ = damage(Target.OLD_DATA, false);
        String id;
        try (Repository repository = open()) {
            id = backups(repository).reversed().get(1).id().brief();
        }
        user.must("backup", "pin", id);

        followUntilQuiet();

        assertThat(followed)
                .as("%s", transcript)
                .containsExactly("backup unpin " + id, "backup forget " + id, "backup prune");
    }

    @Test
    void theLastBackupOfADeletedVolumeIsNotAdvisedToBeMadeAgain() throws IOException {
        begin(Place.ALONE);
        var _ = new StoredVolumes(user).backUp(Instant.now(), List.of("shop/media"), List.of());
        List<Id> expected = new ArrayList<>(trees());
        expected.remove(damage(Target.VOLUME_DATA, false));

        followUntilQuiet();

        assertThat(followed).as("%s", transcript).noneMatch(command -> command.contains("create"));
        assertThat(trees()).as("%s", transcript).containsAll(expected);
    }

    @Test
    void theLastBackupOfARetiredClusterIsNotAdvisedToBeMadeAgain() throws IOException {
        begin(Place.ALONE);
        user.must("backup", "create", "--cluster", "retired");
        List<Id> expected = new ArrayList<>(trees());
        expected.remove(damage(Target.NEWEST_DATA, false));

        followUntilQuiet();

        assertThat(followed.getFirst()).as("%s", transcript).startsWith("backup forget --cluster retired ");
        assertThat(trees()).as("%s", transcript).containsAll(expected);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aRecentFileIsFetchedFromACopy(boolean isUnreadable) throws IOException {
        begin(Place.WITH_COPY);
        try (Repository repository = open()) {
            ChangeWriter writer =
                    ChangeWriter.open(repository, "cais", user.folder().resolve("spool"), 0);
            writer.begin("1", 1, Instant.now());
            writer.append(List.of(Change.deletion(2, 0, new byte[] {'k'}, Instant.now())));
            writer.confirm(Instant.now());
            writer.flush();
        }
        user.must("backup", "copy");
        spoil(first(directory().resolve("recent")), isUnreadable, 40);

        followUntilQuiet();

        assertThat(followed).containsExactly("repository repair");
    }

    @ParameterizedTest
    @CsvSource({"false, ALONE", "true, IN_COPY"})
    void aLockIsRemoved(boolean isUnreadable, Place where) throws IOException {
        begin(where);
        byte[] content = new byte[100];
        Path lock = Files.createDirectories(directory().resolve("locks"))
                .resolve(Id.of(content).toString());
        spoil(Files.write(lock, content), isUnreadable, 40);

        CliResult refused = run(here("backup prune"));

        assertThat(refused.code()).as("%s", refused).isNotZero();
        follow(refused.err());
        assertThat(run(here("backup prune")).code()).as("%s", transcript).isZero();
        assertIsQuiet();
    }

    @ParameterizedTest
    @CsvSource({"CONFIG, true, ALONE", "CONFIG, false, IN_COPY", "KEY, false, ALONE", "KEY, true, IN_COPY"})
    void aRepositoryThatCannotBeOpenedIsReplaced(Target target, boolean isUnreadable, Place where) throws IOException {
        begin(where);
        var _ = damage(target, isUnreadable);
        CliResult refused = run(here("repository check"));
        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("change its URL in the settings");

        Path settings = user.folder().resolve("jangada.yaml");
        Files.writeString(settings, Files.readString(settings).replace(directory() + "\"", directory() + "-new\""));
        follow(refused.err());

        assertThat(run(where == Place.IN_COPY ? "backup copy" : "backup create").code())
                .as("%s", transcript)
                .isZero();
        if (where == Place.ALONE) {
            String stayedBehind = run("repository check").err();
            follow(stayedBehind.substring(stayedBehind.indexOf("jangada repository repair --accept-losses")));
        }
        assertIsQuiet();
        assertThat(run(here("backup verify")).code()).as("%s", transcript).isZero();
    }

    private void followUntilQuiet() {
        CliResult check = run(here("repository check --read-data"));
        assertThat(check.code()).as("%s", check).isEqualTo(ExitCode.CORRUPT.code());
        while (check.code() != 0) {
            assertThat(followed).as("%s", transcript).hasSizeLessThan(MAX_COMMANDS);
            follow(check.err());
            check = run(here("repository check"));
        }
        assertIsQuiet();
    }

    /** Runs the first command of a message. A command that refuses must name one that works. */
    private void follow(String message) {
        String command = commandIn(message).orElseThrow(() -> new AssertionError("no command in " + transcript));
        followed.add(command);
        CliResult ran = run(command);
        if (ran.code() == ExitCode.REFUSED.code() && (ran.out() + ran.err()).contains("--force")) {
            ran = run(command + " --force");
        }
        assertThat(ran.code()).as("%s", transcript).isIn(ExitCode.DONE.code(), ExitCode.INCOMPLETE.code());
    }

    private static Optional<String> commandIn(String message) {
        return COMMAND.matcher(message)
                .results()
                .map(found -> found.group(1).replaceAll(" --(config|lang) \\S+", ""))
                .findFirst();
    }

    private void assertIsQuiet() {
        assertThat(run(here("repository check --read-data")).code())
                .as("%s", transcript)
                .isZero();
        JsonNode findings = user.suggestions().status().path("findings");
        assertThat(findings.findValuesAsText("code"))
                .as("%s%s", transcript, findings)
                .noneMatch(Pattern.compile("damage|unreadable|vanished|missing|heal|failed")
                        .asPredicate());
    }

    private CliResult run(String command) {
        CliResult ran = user.run((command + " --yes").split(" "));
        transcript.append("$ %s (%d)%n%s%s".formatted(command, ran.code(), ran.out(), ran.err()));
        return ran;
    }

    private String here(String command) {
        return place == Place.IN_COPY ? command + " -r disk" : command;
    }

    private Path directory() {
        return user.folder().resolve(place == Place.IN_COPY ? "second" : "repository");
    }

    private Repository open() {
        return Repository.open(
                new LocalBackend(directory()), BackupFixture.PASSPHRASE.toCharArray(), RepositoryOptions.defaults());
    }

    /** The root trees of the backups and volume backups. */
    private List<Id> trees() {
        try (Repository repository = open()) {
            return Stream.concat(
                            backups(repository).stream(),
                            snapshots(repository.nested().orElseThrow()).stream())
                    .map(id -> id.snapshot().tree())
                    .toList();
        }
    }

    private record Stored(Id id, Snapshot snapshot) {}

    private static List<Stored> snapshots(Repository repository) {
        return repository.snapshots().all((_, _) -> {}).entrySet().stream()
                .map(entry -> new Stored(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing(one -> one.snapshot().time()))
                .toList();
    }

    private static List<Stored> backups(Repository repository) {
        return snapshots(repository).stream()
                .filter(one -> Backup.of(one.id(), one.snapshot()).isPresent())
                .toList();
    }

    /** Returns the root tree of the backup that damaged packs and snapshot files belong to. */
    private Id damage(Target target, boolean isUnreadable) throws IOException {
        try (Repository outer = open()) {
            boolean isOfVolumes = target.name().startsWith("VOLUME");
            Repository part = isOfVolumes ? outer.nested().orElseThrow() : outer;
            Path files = Path.of(part.location());
            List<Stored> all = isOfVolumes ? snapshots(part) : backups(part);
            Stored chosen = target.name().startsWith("NEWEST") ? all.getLast() : all.get(all.size() - 2);
            Id tree = chosen.snapshot().tree();
            switch (target) {
                case OLD_TREE, NEWEST_TREE, VOLUME_TREE -> spoil(part, files, Blob.tree(tree), isUnreadable);
                case OLD_DATA, NEWEST_DATA, VOLUME_DATA -> {
                    var blobs = new ArrayList<Id>();
                    part.tree(tree).walk((path, node) -> {
                        if (path.equals("manifest.json") || path.endsWith("motd.txt")) {
                            blobs.addAll(node.content());
                        }
                        return true;
                    });
                    spoil(part, files, Blob.data(blobs.getFirst()), isUnreadable);
                }
                case INDEX, VOLUME_INDEX -> spoil(first(files.resolve("index")), isUnreadable, 40);
                case SNAPSHOT, VOLUME_SNAPSHOT -> spoil(files.resolve("snapshots/" + chosen.id()), isUnreadable, 40);
                case STATUS -> {
                    outer.status().save("scrub.json", "{}");
                    spoil(files.resolve("status/scrub.json"), isUnreadable, 0);
                }
                case SPARE_KEY ->
                    spoil(files.resolve("keys/" + outer.keys().add("spare".toCharArray())), isUnreadable, 0);
                case KEY, VOLUME_KEY -> spoil(first(files.resolve("keys")), isUnreadable, 0);
                case CONFIG, VOLUME_CONFIG -> spoil(files.resolve("config"), isUnreadable, 40);
            }
            return tree;
        }
    }

    private static void spoil(Repository part, Path files, Blob blob, boolean isUnreadable) throws IOException {
        var stored = part.reloadIndex().find(blob).getFirst();
        Path pack =
                files.resolve(Handle.of(FileKind.PACK, stored.pack().toString()).path());
        spoil(pack, isUnreadable, (int) stored.packed().offset());
    }

    private static void spoil(Path file, boolean isUnreadable, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);
        if (isUnreadable) {
            Files.createSymbolicLink(file, Files.createDirectories(root.resolve("bad sector")));
        } else {
            bytes[offset] ^= 1;
            Files.write(file, bytes);
        }
    }

    private static Path first(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().findFirst().orElseThrow();
        }
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
