package dev.jangada.operations.fleet;

import dev.jangada.operations.access.FleetMember;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.SettingsSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory with one {@code NAME/jangada.yaml} for each cluster. It is listed again for each call. Symbolic links are followed and names
 * that start with a dot are skipped, so a ConfigMap or a Git checkout can be a fleet.
 */
public final class Fleet {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final int MAX_NAMES_IN_MESSAGE = 20;

    private static final int MAX_DEPTH = 4;
    private static final Pattern REPOSITORY_KEY = Pattern.compile("(?m)^repository:");
    private static final int MAX_SETTINGS_BYTES = 1 << 20;

    private final Path directory;
    private final String id;

    private Fleet(Path directory, String id) {
        this.directory = directory;
        this.id = id;
    }

    /**
     * The fleet in a directory.
     *
     * @throws Problem if the directory does not exist
     */
    public static Fleet in(Path directory) {
        try {
            var _ = Files.readAttributes(directory, BasicFileAttributes.class);
            // Links are not resolved: git-sync and deployment tools point a link at a new directory for each update.
            byte[] place = directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
            return new Fleet(directory, Id.of(place).brief());
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    private static Problem unreadable(Path directory, IOException e) {
        return new Problem(e, ExitCode.USAGE, FleetMessage.FLEET_UNREADABLE, directory, FileFailure.reason(e));
    }

    /** The directory, as the user wrote it. */
    public Path directory() {
        return directory;
    }

    /** Eight hexadecimal digits that distinguish this fleet from others on the machine. */
    public String id() {
        return id;
    }

    /**
     * All clusters by name, including those with an invalid name or broken settings, so that none is overlooked.
     *
     * @throws Problem if the directory cannot be read or has no cluster
     */
    public List<FleetMember> members() {
        List<FleetMember> members = list();
        if (members.isEmpty()) {
            throw new Problem(ExitCode.USAGE, FleetMessage.FLEET_EMPTY, directory);
        }
        return members;
    }

    /** As {@link #members}, but there may be none. */
    List<FleetMember> list() {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Fleet::isCluster)
                    .map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .map(name -> new FleetMember(directory, id, name))
                    .toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    /** A warning for each settings file that is not at {@code NAME/jangada.yaml}, and for each directory that cannot be searched. */
    public List<LocalizedMessage> skipped() {
        var warnings = new ArrayList<LocalizedMessage>();
        search(directory, 0, warnings);
        return warnings;
    }

    private void search(Path folder, int depth, List<LocalizedMessage> warnings) {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                String name = String.valueOf(entry.getFileName());
                if (name.startsWith(".") || name.equals("lost+found") || (depth == 0 && isCluster(entry))) {
                    continue;
                }
                if (Files.isDirectory(entry)) {
                    if (depth < MAX_DEPTH) {
                        search(entry, depth + 1, warnings);
                    }
                } else if (entry.endsWith(SettingsFile.DEFAULT_NAME)
                        || (name.matches(".*\\.ya?ml") && hasRepository(entry))) {
                    warnings.add(LocalizedMessage.of(FleetMessage.SKIPPED, entry, directory));
                }
            }
        } catch (IOException e) {
            warnings.add(unreadable(folder, e).localized());
        }
    }

    /** Tells settings from other YAML files, such as a kustomization. */
    private static boolean hasRepository(Path file) throws IOException {
        return Files.isRegularFile(file)
                && Files.size(file) <= MAX_SETTINGS_BYTES
                && REPOSITORY_KEY
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .find();
    }

    /** A dangling link, an unreadable directory, a misnamed settings file or a schema without one is most likely a cluster too. */
    private static boolean isCluster(Path entry) {
        String name = String.valueOf(entry.getFileName());
        if (name.startsWith(".") || name.equals("lost+found")) {
            return false;
        }
        return Files.isDirectory(entry)
                ? !Files.notExists(entry.resolve(SettingsFile.DEFAULT_NAME), LinkOption.NOFOLLOW_LINKS)
                        || !SettingsFile.misnamed(entry).isEmpty()
                        || Files.exists(entry.resolve(SettingsSchema.FILE))
                : !Files.exists(entry);
    }

    /** The cluster with a name that anybody may have typed; empty if there is none. */
    public Optional<FleetMember> find(String name) {
        return isValidName(name) && Files.isDirectory(directory.resolve(name)) && isCluster(directory.resolve(name))
                ? Optional.of(new FleetMember(directory, id, name))
                : Optional.empty();
    }

    /**
     * The cluster with a name.
     *
     * @throws Problem if there is none
     */
    public FleetMember member(String name) {
        requireValidName(name);
        return find(name)
                .orElseThrow(() -> new Problem(ExitCode.USAGE, FleetMessage.NO_SUCH_MEMBER, directory, name, names()));
    }

    /**
     * The entry for a cluster that need not exist yet.
     *
     * @throws Problem if the name is invalid
     */
    public FleetMember planned(String name) {
        requireValidName(name);
        return new FleetMember(directory, id, name);
    }

    /** Names become parts of paths, URLs and unit names. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    static void requireValidName(String name) {
        if (!isValidName(name)) {
            throw new Problem(ExitCode.USAGE, FleetMessage.BAD_MEMBER_NAME, name);
        }
    }

    /**
     * Checks that this machine has more of a cluster than its settings, which are enough only for the overview.
     *
     * @throws Problem if the passphrase file is missing, and there is no kubeconfig file either
     */
    public static void requireCredentials(FleetMember member, Settings settings) {
        Optional<Path> missing = settings.repository().passwordFile().filter(Files::notExists);
        if (missing.isPresent()
                && settings.cluster().context().isEmpty()
                && settings.cluster().kubeconfig().filter(Files::exists).isEmpty()) {
            throw new Problem(ExitCode.FAILED, FleetMessage.NO_CREDENTIALS, member.name(), missing.get());
        }
    }

    /** The error for a command that needs one cluster and was given the whole fleet. */
    public Problem whichCluster() {
        return new Problem(ExitCode.USAGE, FleetMessage.WHICH_MEMBER, directory, names());
    }

    private String names() {
        return names(members().stream().map(FleetMember::name).toList());
    }

    static String names(List<String> all) {
        return NameList.of(all, MAX_NAMES_IN_MESSAGE);
    }
}
