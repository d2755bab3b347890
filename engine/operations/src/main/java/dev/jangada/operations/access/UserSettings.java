package dev.jangada.operations.access;

import dev.jangada.files.UserFolders;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.TrustedWriters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code jangada.yaml} that applies to a user: the file that the caller names, else the one in the working directory. It is read once,
 * when it is first needed.
 */
public final class UserSettings {

    private final Optional<Path> named;
    private final Optional<FleetMember> member;
    private final Map<String, String> environment;
    private final Notices notices;
    private @Nullable Settings settings;
    private @Nullable Path path;
    private boolean isFound;
    private AnsibleVault vault = AnsibleVault.LOCKED;

    /**
     * Settings that have not been read yet.
     *
     * @param named the file that the caller names; then the working directory does not matter
     * @param environment the user's environment variables
     * @param notices receives warnings about the file
     */
    public UserSettings(Optional<Path> named, Map<String, String> environment, Notices notices) {
        this(named, Optional.empty(), environment, notices);
    }

    /** Settings that are not in a file yet. */
    public static UserSettings of(Settings settings, Map<String, String> environment) {
        var given = new UserSettings(Optional.empty(), environment, Notices.SILENT);
        given.settings = settings;
        return given;
    }

    UserSettings(FleetMember member, Map<String, String> environment, Notices notices) {
        this(Optional.of(member.settingsFile()), Optional.of(member), environment, notices);
    }

    private UserSettings(
            Optional<Path> named, Optional<FleetMember> member, Map<String, String> environment, Notices notices) {
        this.named = named;
        this.member = member;
        this.environment = environment;
        this.notices = notices;
    }

    /**
     * The settings; defaults if there is no file.
     *
     * @throws Problem if the named file is missing, other users can write the one in the working directory, or the file has mistakes
     */
    public synchronized Settings get() {
        Settings known = settings;
        if (known == null) {
            known = file().map(this::read).orElse(Settings.DEFAULT);
            settings = known;
        }
        return known;
    }

    private Settings read(Path file) {
        path = file;
        if (SettingsFile.isEmpty(file)) {
            notices.warn(AccessMessage.SETTINGS_EMPTY, file);
        }
        var folders = new UserFolders(environment);
        Settings read = member.map(known -> known.readSettings(folders))
                .orElseGet(() -> SettingsFile.read(file, folders.home()).settings());
        if (isFound) {
            var choice = new Problem(ExitCode.DONE, AccessMessage.SETTINGS_FOUND, file.toAbsolutePath());
            if (namesProgram(read)) {
                notices.inform(choice);
            } else {
                notices.detail(choice);
            }
        }
        return read;
    }

    /** A user should know when a file that happens to be in the working directory starts programs. */
    private static boolean namesProgram(Settings settings) {
        return !settings.programs().isEmpty()
                || settings.cluster()
                        .vaultPasswordFile()
                        .filter(Files::isExecutable)
                        .isPresent();
    }

    private Optional<Path> file() {
        if (named.isPresent()) {
            writers().untrusted(named.get()).ifPresent(why -> notices.warn(AccessMessage.SETTINGS_OF_OTHERS, why));
            return named;
        }
        Path here = Path.of("");
        Optional<Path> usual = SettingsFile.find(here, writers());
        isFound = usual.isPresent();
        if (!isFound) {
            SettingsFile.misnamed(here)
                    .forEach(file -> notices.warn(AccessMessage.SETTINGS_MISNAMED, file, SettingsFile.DEFAULT_NAME));
        }
        return usual;
    }

    /**
     * The kubeconfig that the settings name. It can name programs to run, as the settings can: if the settings were only found in the
     * working directory, other users must not be able to write it either.
     *
     * @throws Problem if they are
     */
    Optional<Path> kubeconfig() {
        Optional<Path> file = get().cluster().kubeconfig();
        if (isFound) {
            file.filter(Files::exists).flatMap(writers()::untrusted).ifPresent(why -> {
                throw new Problem(ExitCode.REFUSED, AccessMessage.KUBECONFIG_NOT_USED, file.get(), why);
            });
        }
        return file;
    }

    /**
     * The vault password file that the settings name. It can be a program, so the rule of {@link #kubeconfig} applies.
     *
     * @throws Problem if other users can write it
     */
    public Optional<Path> vaultPasswordFile() {
        Optional<Path> file = get().cluster().vaultPasswordFile();
        if (isFound) {
            file.filter(Files::exists).ifPresent(path -> AnsibleVault.requireTrusted(path, writers()));
        }
        return file;
    }

    /** The vault of {@link #vaultPasswordFile}. There is only one, so that a password script runs once. */
    synchronized AnsibleVault vault() {
        if (!vault.hasPassword()) {
            vault = vaultPasswordFile().map(AnsibleVault::withPasswordFile).orElse(vault);
        }
        return vault;
    }

    /** The cluster of a fleet that these settings belong to, if they were selected that way. */
    public Optional<FleetMember> member() {
        return member;
    }

    /** The file that applies, named or found; empty if there is none. */
    public Optional<Path> path() {
        var _ = get();
        return Optional.ofNullable(path);
    }

    /** Whether the file still names the repository and the copies that it named when it was read. */
    boolean namesSameRepository() {
        var again = new UserSettings(path(), member, environment, Notices.SILENT);
        return urls(again.get()).equals(urls(get()));
    }

    private static List<String> urls(Settings settings) {
        return Stream.concat(
                        settings.repository().url().stream(),
                        settings.copies().stream().map(CopySettings::url))
                .toList();
    }

    /** The Kubespray inventory that the settings name. */
    Optional<Path> inventory() {
        return get().cluster().inventory();
    }

    /** Whether the settings were found in the working directory, and not named by the caller. */
    boolean isFound() {
        var _ = get();
        return isFound;
    }

    private TrustedWriters writers() {
        return TrustedWriters.ofThisUser(environment);
    }
}
