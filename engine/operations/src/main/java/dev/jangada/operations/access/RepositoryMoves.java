package dev.jangada.operations.access;

import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.LocalRecord;
import dev.jangada.repository.record.RecordFiles;
import dev.jangada.settings.CopySettings;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the backups in the repository that the settings name, and in each of their copies. When they name another one, or another one is at their location, what stayed
 * behind is added to its record, and so counts as vanished. See "Moves" in {@code docs/design/record-of-snapshots.md}.
 */
final class RepositoryMoves {

    private static final String MARKER_SUFFIX = ".current";

    private final UserSetup user;
    private final Repository repository;
    private final LocalRecord local;
    private final Path records;
    private final Path settingsFile;
    private final Optional<String> cluster;
    private final boolean isCopy;
    private final String prefix;
    private final Set<Id> skipped = new HashSet<>();
    private Optional<KnownBackups> known = Optional.empty();
    private boolean isMarked;

    private RepositoryMoves(
            UserSetup user,
            Repository repository,
            LocalRecord local,
            Path records,
            Path settingsFile,
            Optional<String> copy) {
        this.user = user;
        this.repository = repository;
        this.local = local;
        this.records = records;
        this.settingsFile = settingsFile.toAbsolutePath().normalize();
        this.cluster = user.settings().get().cluster().name();
        this.isCopy = copy.isPresent();
        this.prefix = digest(cluster.orElse("") + copy.map(name -> "/" + name).orElse(""));
    }

    /**
     * Follows an open repository, if it is that of the settings or one of their copies. Unless that has changed, it makes no request. It never fails: without a result, the next
     * command compares again.
     *
     * @param records the directory with the local copies of all records
     */
    static void follow(UserSetup user, RepositoryLocation location, Repository repository, Path records) {
        try {
            Optional<Path> settings = user.settings().path();
            Optional<LocalRecord> local = repository.record().local();
            Optional<RepositoryLocation> named =
                    user.settings().get().repository().url().map(RepositoryLocation::parse);
            boolean isFirst = named.filter(location::isSamePlace).isPresent();
            Optional<String> copy = user.settings().get().copies().stream()
                    .filter(each -> !isFirst && location.isSamePlace(RepositoryLocation.parse(each.url())))
                    .map(CopySettings::name)
                    .findFirst();
            if (settings.isPresent() && local.isPresent() && (isFirst || copy.isPresent())) {
                new RepositoryMoves(user, repository, local.get(), records, settings.get(), copy).follow();
            }
        } catch (Problem | IOException comparedByTheNextCommand) {
            return;
        }
    }

    private void follow() throws IOException {
        isMarked = Files.exists(marker());
        if (!isMarked) {
            // A process that has run since before the move must not take it back.
            if (!user.settings().namesSameRepository()) {
                return;
            }
            List<Path> directories = directories();
            List<Path> markers =
                    markers(directories).stream().filter(this::isOwn).toList();
            boolean hasExpected = !isCopy && markers.isEmpty() && compareWithEarlierRelease(directories);
            for (Path marker : markers) {
                compareWith(marker);
            }
            if (hasExpected || !markers.isEmpty()) {
                local.keep();
                store();
                for (Path marker : markers) {
                    Files.deleteIfExists(marker);
                }
            }
        }
        local.whenKept(() -> {
            try {
                store();
            } catch (IOException likeAMachineWithoutState) {
                return;
            }
        });
    }

    private void compareWith(Path marker) throws IOException {
        Path directory = Objects.requireNonNull(marker.getParent());
        KnownBackups former = KnownBackups.read(knownIn(directory)).orElse(null);
        if (former == null || directory.equals(local.directory())) {
            return;
        }
        boolean isReturning = Files.exists(knownIn(local.directory())) || isOlder(local.directory(), marker);
        if ((isReturning || isCopy) && former.location().equals(repository.location()) && !former.lacksFormer()) {
            // Disks take turns, or a lost copy was created again.
            return;
        }
        var candidates = new TreeMap<>(hasSameId(directory) ? followed(local.onlyAt(directory)) : former.snapshots());
        // What is older was compared before, and retention may have removed it here since.
        KnownBackups.read(knownIn(local.directory()))
                .flatMap(own ->
                        own.snapshots().values().stream().map(Snapshot::time).max(Comparator.naturalOrder()))
                .ifPresent(newest -> candidates
                        .values()
                        .removeIf(snapshot -> !snapshot.time().isAfter(newest)));
        if (!candidates.isEmpty()) {
            var _ = expect(new LeftBehind(repository).among(candidates, isCopy), Optional.of(former.location()));
        }
    }

    /** Whether release 1.1.0 has left a directory before a marker was written. */
    private static boolean isOlder(Path directory, Path marker) throws IOException {
        return Files.isDirectory(directory)
                && Files.getLastModifiedTime(directory).compareTo(Files.getLastModifiedTime(marker)) <= 0;
    }

    /** Release 1.1.0 has stored no locations, and its records open only with their own key. Returns whether something is missing. */
    private boolean compareWithEarlierRelease(List<Path> directories) {
        Set<Path> ofCopies = user.settings().get().copies().stream()
                .map(copy -> RecordFiles.directoryOf(
                        records, RepositoryLocation.parse(copy.url()).toString()))
                .collect(Collectors.toSet());
        List<Path> others = directories.stream()
                .filter(directory -> !directory.equals(local.directory()) && !ofCopies.contains(directory.getParent()))
                .toList();
        var candidates = new TreeMap<Id, Snapshot>();
        others.stream().filter(this::hasSameId).forEach(other -> candidates.putAll(followed(local.onlyAt(other))));
        if (!candidates.isEmpty()) {
            return expect(new LeftBehind(repository).among(candidates, false), Optional.empty());
        }
        // The last run may belong to other settings with the same cluster name.
        if (others.isEmpty() || cluster.isEmpty() || !markers(directories).isEmpty()) {
            return false;
        }
        return lastScheduled(cluster.get())
                .map(made -> expect(new LeftBehind(repository).lastScheduled(cluster.get(), made), Optional.empty()))
                .orElse(false);
    }

    private Optional<Instant> lastScheduled(String name) {
        Path state = user.settings()
                .member()
                .map(member -> member.stateFolder(user.folders()))
                .orElseGet(() -> Objects.requireNonNull(records.getParent()));
        try {
            return RunStatusFile.in(state, name)
                    .read()
                    .map(run -> run.lastBackup().get("asOf"))
                    .map(Instant::ofEpochSecond);
        } catch (Problem reportedByTheStatus) {
            return Optional.empty();
        }
    }

    private boolean expect(Map<Id, Snapshot> missing, Optional<String> formerLocation) {
        if (!missing.isEmpty()) {
            local.expect(missing, formerLocation);
        }
        return !missing.isEmpty();
    }

    private Map<Id, Snapshot> followed(Map<Id, Snapshot> snapshots) {
        var some = new TreeMap<>(snapshots);
        some.entrySet().removeIf(entry -> !KnownBackups.isFollowed(entry.getKey(), entry.getValue(), cluster));
        return some;
    }

    private boolean hasSameId(Path directory) {
        return Objects.equals(directory.getFileName(), local.directory().getFileName());
    }

    /** Runs under the lock of the record, or before any other thread has the repository. */
    private void store() throws IOException {
        Path file = knownIn(local.directory());
        known = known.or(() -> KnownBackups.read(file));
        int recordHash = repository.record().recorded().hashCode();
        if (known.isEmpty() || known.get().recordHash() != recordHash) {
            KnownBackups now = KnownBackups.of(
                    repository,
                    local,
                    cluster,
                    skipped,
                    known.map(KnownBackups::snapshots).orElse(Map.of()));
            PrivateFiles.createDirectories(local.directory());
            now.write(file);
            known = Optional.of(now);
        }
        if (!isMarked) {
            AtomicFile.replace(marker(), settingsFile.toString().getBytes(StandardCharsets.UTF_8));
            isMarked = true;
        }
    }

    private Path knownIn(Path directory) {
        return directory.resolve(prefix + ".json");
    }

    /** Says that the settings have last named this repository. */
    private Path marker() {
        return local.directory().resolve(prefix + "." + digest(settingsFile.toString()) + MARKER_SUFFIX);
    }

    /** The markers of this cluster, for any settings. */
    private List<Path> markers(List<Path> directories) {
        return directories.stream()
                .flatMap(RepositoryMoves::children)
                .filter(file -> {
                    String name = String.valueOf(file.getFileName());
                    return name.startsWith(prefix) && name.endsWith(MARKER_SUFFIX);
                })
                .toList();
    }

    /**
     * Other settings with the same cluster name have their own repository. If their file is gone, it may have been moved here, or been a temporary
     * one. So it counts only if the repository has kept its ID or its location.
     */
    private boolean isOwn(Path marker) {
        try {
            var file = new File(Files.readString(marker));
            Path directory = Objects.requireNonNull(marker.getParent());
            boolean isRelated = hasSameId(directory)
                    || Objects.equals(directory.getParent(), local.directory().getParent());
            return file.equals(settingsFile.toFile()) || (isRelated && !file.exists());
        } catch (IOException removedMeanwhile) {
            return false;
        }
    }

    /** One for each repository at each location. */
    private List<Path> directories() {
        return children(records).flatMap(RepositoryMoves::children).toList();
    }

    private static Stream<Path> children(Path directory) {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]))
                .map(File::toPath);
    }

    private static String digest(String text) {
        return Id.of(text.getBytes(StandardCharsets.UTF_8)).brief();
    }
}
