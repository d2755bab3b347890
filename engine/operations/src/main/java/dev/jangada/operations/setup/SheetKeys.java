package dev.jangada.operations.setup;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UserFolders;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.GeneratedPassphrase;
import dev.jangada.operations.access.Locations;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.KeyInfo;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.settings.CopySettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the passphrase of a recovery sheet a key in each repository, and writes the sheet. The passphrase is stored nowhere else, so a
 * repository that is added after the sheet was deleted needs a new one. No key is ever removed: its sheet may be in a safe.
 */
public final class SheetKeys {

    private static final String SHEET = "recovery-sheet.txt";

    /** The file with a line for each key of the last sheet: its ID, and the location. */
    private static final String KEYS = "recovery-sheet-keys";

    private static final Pattern PASSPHRASE = Pattern.compile("(?m)^ +((?:[0-9a-z]{5}-){5}[0-9a-z]{5})$");

    /**
     * What the user must do.
     *
     * @param file the sheet, if one is on the disk
     * @param replaces whether it replaces an earlier one
     * @param gaps why it does not open some repositories
     */
    public record Result(Optional<Path> file, boolean replaces, List<LocalizedMessage> gaps) {}

    private final Cluster cluster;
    private final RecoverySheet sheet;
    private final Path file;
    private final Path keysFile;

    SheetKeys(Cluster cluster, SetupTarget target, RecoverySheet sheet) {
        this.cluster = cluster;
        this.sheet = sheet;
        this.file = target.secretFile(cluster.user().folders(), SHEET);
        this.keysFile = target.secretFile(cluster.user().folders(), KEYS);
    }

    /** What is left to do about the sheet of a cluster: it is still on the disk, or does not list a location of the settings. */
    public static Optional<LocalizedMessage> reminder(Cluster cluster, String name) {
        Optional<Path> settings = cluster.user()
                .settings()
                .path()
                .map(path -> path.toAbsolutePath().normalize());
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        UserFolders folders = cluster.user().folders();
        List<String> listed;
        try {
            listed = Files.readAllLines(SetupTarget.secretFile(folders, name, settings.get(), KEYS)).stream()
                    .map(line -> line.substring(line.indexOf(' ') + 1))
                    .filter(url -> !url.isBlank())
                    .toList();
        } catch (IOException noSheet) {
            return Optional.empty();
        }
        Optional<String> unlisted = Stream.concat(
                        cluster.settings().repository().url().stream(),
                        cluster.settings().copies().stream().map(CopySettings::url))
                .filter(url -> listed.stream().noneMatch(known -> Locations.isSamePlace(known, url)))
                .findFirst();
        if (unlisted.isPresent()) {
            return Optional.of(LocalizedMessage.of(
                    SetupMessage.SHEET_OUTDATED, unlisted.get(), cluster.hints().command("jangada", "setup")));
        }
        Path file = SetupTarget.secretFile(folders, name, settings.get(), SHEET);
        return Files.exists(file)
                ? Optional.of(LocalizedMessage.of(SetupMessage.SHEET_ON_DISK, file))
                : Optional.empty();
    }

    /** @param unreachable the names of the copies that are not tried */
    Result update(Set<String> unreachable, boolean isWanted) {
        var open = new LinkedHashMap<RepositoryOpener, Repository>();
        try {
            List<String> known = Files.exists(keysFile) ? Files.readAllLines(keysFile) : List.of();
            open.put(cluster.repository(), cluster.repository().open());
            for (CopySettings copy : cluster.settings().copies()) {
                if (!unreachable.contains(copy.name())) {
                    RepositoryOpener opener = cluster.repository().forCopy(copy);
                    open.put(opener, opener.open());
                }
            }
            Optional<String> onDisk = Files.exists(file) && !isWanted
                    ? PASSPHRASE
                            .matcher(Files.readString(file))
                            .results()
                            .findFirst()
                            .map(found -> found.group(1))
                    : Optional.empty();
            if (!isWanted
                    && open.entrySet().stream()
                            .allMatch(each -> key(each, known).isPresent())) {
                return new Result(Optional.of(file).filter(Files::exists), false, List.of());
            }
            List<LocalizedMessage> gaps = write(
                    open,
                    onDisk.orElseGet(() -> new String(GeneratedPassphrase.random())),
                    onDisk.isPresent() ? known : List.of());
            unreachable.forEach(name -> gaps.add(LocalizedMessage.of(SetupMessage.SHEET_WITHOUT_COPY, name)));
            return new Result(Optional.of(file), !known.isEmpty(), gaps);
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file, e);
        } finally {
            open.values().forEach(Repository::close);
        }
    }

    /** @param known the keys that the passphrase already has */
    private List<LocalizedMessage> write(Map<RepositoryOpener, Repository> open, String passphrase, List<String> known)
            throws IOException {
        var gaps = new ArrayList<LocalizedMessage>();
        var keys = new StringBuilder();
        var places = new ArrayList<RecoverySheet.Place>();
        OffsetDateTime now = OffsetDateTime.now(cluster.clock());
        for (Map.Entry<RepositoryOpener, Repository> each : open.entrySet()) {
            Repository repository = each.getValue();
            try {
                Id key = key(each, known).orElseGet(() -> repository.keys().add(passphrase.toCharArray(), now));
                keys.append(line(key, each.getKey())).append('\n');
                places.add(new RecoverySheet.Place(each.getKey().settings(), key));
            } catch (Problem refused) {
                gaps.add(LocalizedMessage.of(SetupMessage.SHEET_KEY_REFUSED, repository.location(), refused));
            }
        }
        if (places.isEmpty()) {
            throw new Problem(null, ExitCode.FAILED, gaps.getFirst());
        }
        PrivateFiles.createDirectories(Objects.requireNonNull(file.getParent()));
        // If the process ends between these steps, the next setup finds no keys, and writes a sheet with new ones.
        Files.deleteIfExists(keysFile);
        AtomicFile.replace(file, sheet.text(passphrase, places).getBytes(StandardCharsets.UTF_8));
        AtomicFile.replace(keysFile, keys.toString().getBytes(StandardCharsets.UTF_8));
        return gaps;
    }

    private static Optional<Id> key(Map.Entry<RepositoryOpener, Repository> open, List<String> known) {
        return open.getValue().keys().list().stream()
                .map(KeyInfo::id)
                .filter(id -> known.contains(line(id, open.getKey())))
                .findFirst();
    }

    private static String line(Id key, RepositoryOpener opener) {
        return key + " " + opener.settings().url().orElseThrow();
    }
}
