package dev.jangada.operations.setup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.Renaming;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.notify.http.Endpoint;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Passphrase;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.setup.workstation.SavedSettings;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsAdditions;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.SettingsSchema;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.ValueType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The plan to restore a cluster's settings from a repository, on a machine that has none. The repository is open until it is closed. */
public final class SettingsRestore implements AutoCloseable {

    /** How many backups are searched for one with settings. Those that were made with {@code -r} alone have none. */
    private static final int MAX_SEARCHED = 50;

    private final Cluster shell;
    private final Repository repository;
    private final Map<Setting, String> opened;
    private final String passphrase;
    private final Backup latest;
    private final String source;
    private final SavedSettings saved;
    private final Optional<Path> inventory;
    private final Optional<String> image;
    private boolean isTrusted;

    private SettingsRestore(
            Cluster shell,
            SetupRequest request,
            Repository repository,
            Map<Setting, String> opened,
            String passphrase,
            String cluster) {
        this.shell = shell;
        this.repository = repository;
        this.opened = opened;
        this.passphrase = passphrase;
        this.inventory = request.access().inventory();
        this.image = request.additions().image();
        var backups = new Backups(repository);
        Backup wanted = backups.find(Backups.LATEST, Optional.of(cluster), shell.notices()::warn);
        List<Backup> earlier = UidTag.withoutOtherClusters(backups.list(Optional.of(cluster))).reversed().stream()
                .filter(backup -> !backup.time().isAfter(wanted.time()))
                .limit(MAX_SEARCHED)
                .toList();
        // After a total loss, no verification may have found the damage yet, and the user has no option to choose
        // another backup.
        SavedSettings intact = Stream.concat(Stream.of(wanted), earlier.stream().filter(Backup::complete))
                .flatMap(backup -> savedIfIntact(repository, backup).stream())
                .findFirst()
                .orElseGet(() -> new SavedSettings(repository, wanted));
        this.latest = intact.backup();
        if (!latest.equals(wanted)) {
            shell.notices()
                    .warn(new Problem(
                            ExitCode.DONE,
                            BackupMessage.LATEST_NOT_DAMAGED,
                            latest.id().brief(),
                            latest.time(),
                            wanted.id().brief()));
        }
        this.source = latest.equals(wanted) ? "backup:" + Backups.LATEST : latest.sourceName();
        this.saved = earlier.stream()
                .flatMap(backup -> savedIfIntact(repository, backup).stream())
                .filter(SavedSettings::isComplete)
                .findFirst()
                .orElse(intact);
    }

    private static Optional<SavedSettings> savedIfIntact(Repository repository, Backup backup) {
        try {
            return Optional.of(new SavedSettings(repository, backup));
        } catch (Problem problem) {
            var _ = DamageReason.ofOrThrow(problem);
            return Optional.empty();
        }
    }

    /**
     * Looks for settings in the repository that the user names.
     *
     * @return empty if this machine has settings for it, or it has no backups with settings or hosts
     * @throws Problem if the repository exists and cannot be opened
     */
    public static Optional<SettingsRestore> find(Cluster shell, SetupRequest request) {
        UserSetup user = shell.user();
        var fleet = new UserFleet(user.folders());
        Optional<String> url = request.storage()
                .repository()
                .or(() -> user.variable("JANGADA_REPOSITORY"))
                .map(text -> SetupPlanner.absolute(text, user));
        if (url.isEmpty()
                || request.file().isPresent()
                || Files.exists(SettingsFile.DEFAULT_NAME)
                || request.name().filter(fleet.names()::contains).isPresent()
                || fleet.nameOfRepository(RepositoryLocation.parse(url.get())).isPresent()) {
            return Optional.empty();
        }
        var keys = new EnumMap<Setting, String>(Map.of(Setting.REPOSITORY_URL, url.get()));
        request.storage().caFile().ifPresent(file -> keys.put(Setting.REPOSITORY_CA_FILE, file.toString()));
        SftpKey.choose(
                request,
                url.get(),
                key -> key.ifPresentOrElse(
                        file -> keys.put(Setting.REPOSITORY_SSH_KEY, file.toString()),
                        () -> keys.remove(Setting.REPOSITORY_SSH_KEY)),
                () -> opener(shell, request, keys));
        RepositoryOpener opener = opener(shell, request, keys);
        if (!opener.exists()) {
            return Optional.empty();
        }
        PassphraseSource from = opener.passphrase();
        if (from instanceof PassphraseSource.FromPrompt && !user.prompt().isAvailable()) {
            throw new Problem(ExitCode.REFUSED, SetupMessage.PASSPHRASE_NEEDED, opener.location());
        }
        var passphrase =
                new String(from.read(user, opener.location().toString()).chars());
        Repository repository = opener.open(Passphrase.typed(passphrase));
        Optional<SettingsRestore> found = Optional.empty();
        try {
            found = cluster(repository, request)
                    .filter(name -> !fleet.names().contains(SetupTarget.folderName(name)))
                    .map(name -> new SettingsRestore(shell, request, repository, keys, passphrase, name))
                    .filter(restore -> restore.saved.isComplete() || restore.latest.withHosts());
            return found;
        } finally {
            if (found.isEmpty()) {
                repository.close();
            }
        }
    }

    private static RepositoryOpener opener(Cluster shell, SetupRequest request, Map<Setting, String> keys) {
        UserSetup user = shell.user();
        String text = SettingsAdditions.of(Optional.empty(), SettingsAdditions.tree(keys), Locale.ROOT)
                .text();
        Settings settings = SettingsFile.parse(
                        SettingsFile.DEFAULT_NAME, text, user.folders().home())
                .settings();
        return new RepositoryOpener(
                SetupPlanner.withSettings(shell, settings, user.environment(), user.prompt()),
                new RepositoryOverrides(
                        settings.repository().url(),
                        request.storage().passwordFile().map(PassphraseSource.FromFile::new),
                        Optional.empty(),
                        true,
                        Duration.ZERO));
    }

    private static Optional<String> cluster(Repository repository, SetupRequest request) {
        List<String> names = RepositoryCatalog.of(repository).backups(Optional.empty()).stream()
                .filter(Backup::complete)
                .map(Backup::cluster)
                .distinct()
                .filter(name -> request.name().stream()
                        .allMatch(wanted -> wanted.equals(name) || wanted.equals(SetupTarget.folderName(name))))
                .sorted()
                .toList();
        if (names.size() > 1) {
            throw new Problem(
                    ExitCode.USAGE, SetupMessage.WHICH_CLUSTER, repository.location(), String.join(", ", names));
        }
        return names.stream().findFirst();
    }

    /** The name of the cluster on this machine. */
    public String name() {
        return SetupTarget.folderName(latest.cluster());
    }

    /** The settings file that will be written. */
    public Path file() {
        return new UserFleet(shell.user().folders()).file(name());
    }

    /** The newest backup of the cluster. */
    public Backup latest() {
        return latest;
    }

    public String repository() {
        return repository.location();
    }

    /** The lines that run programs or send backups elsewhere. They become comments, unless the user {@link #trust}s them. */
    public List<String> suspectLines() {
        return Stream.concat(
                        fitted().suspect().stream(),
                        saved.kubeconfig().flatMap(PortableKubeconfig::program).stream()
                                .map(program -> FittedSettings.KUBECONFIG + ": " + program))
                .toList();
    }

    /** Keeps the {@link #suspectLines} in effect. */
    public void trust() {
        isTrusted = true;
    }

    /** The lines of the inventory that make Ansible run a program. */
    public List<String> inventoryPrograms() {
        return inventory.isPresent() ? List.of() : saved.inventoryPrograms();
    }

    /**
     * The settings that will be written.
     *
     * @throws Problem if they have mistakes
     */
    public Settings settings() {
        return SettingsFile.parse(file(), text(), shell.user().folders().home()).settings();
    }

    /** What the user should know before confirming. */
    public List<LocalizedMessage> notes() {
        FittedSettings fitted = fitted();
        Settings settings = settings();
        var notes = new ArrayList<LocalizedMessage>();
        if (!saved.isComplete()) {
            notes.add(LocalizedMessage.of(SetupMessage.ONLY_HOSTS));
        }
        if (!fitted.off().isEmpty()) {
            notes.add(LocalizedMessage.of(SetupMessage.KEYS_OFF, String.join(", ", fitted.off())));
        }
        fitted.secrets()
                .forEach(name -> notes.add(LocalizedMessage.of(SetupMessage.PUT_BACK, file().resolveSibling(name))));
        if (settings.volumes().hooks()) {
            notes.add(LocalizedMessage.of(SetupMessage.HOOKS));
        }
        var receivers = new TreeSet<String>();
        saved.files()
                .forEach((key, content) -> Setting.of(key)
                        .filter(setting -> setting.type() == ValueType.URL_FILE)
                        .flatMap(_ -> Endpoint.parse(new String(content, StandardCharsets.UTF_8).strip()))
                        .ifPresent(url -> receivers.add(url.getHost())));
        settings.notifications().email().ifPresent(email -> receivers.addAll(email.to()));
        if (!receivers.isEmpty()) {
            notes.add(LocalizedMessage.of(SetupMessage.RECEIVERS, String.join(", ", receivers)));
        }
        List<String> rules = new SettingsEditor(fitted.text())
                .values().stream()
                        .filter(value -> value.setting().section().equals(Setting.RETENTION.key())
                                || value.setting() == Setting.REPOSITORY_PROTECT_FOR)
                        .map(value -> value.setting().word() + ": " + value.text())
                        .toList();
        if (!rules.isEmpty()) {
            notes.add(LocalizedMessage.of(SetupMessage.RULES_LATER, String.join(", ", rules)));
        }
        return notes;
    }

    /** The address of the API server in the restored kubeconfig; empty if the backup has none. */
    public Optional<String> server() {
        return kubeconfig().map(PortableKubeconfig::server);
    }

    /** Without its credential plugin, a kubeconfig has no credentials, so that of a control plane node is better. */
    private Optional<PortableKubeconfig> kubeconfig() {
        return saved.kubeconfig()
                .filter(own -> isTrusted || own.program().isEmpty())
                .or(saved::adminKubeconfig)
                .or(() -> saved.kubeconfig().map(PortableKubeconfig::withoutProgram));
    }

    private FittedSettings fitted() {
        String context = kubeconfig().map(PortableKubeconfig::name).orElseGet(this::name);
        return FittedSettings.of(saved, opened, context, shell.user().folders().home(), isTrusted);
    }

    private String text() {
        var editor = new SettingsEditor(fitted().text());
        inventory.ifPresent(own -> {
            editor.content().remove(Setting.HOSTS.key());
            editor.section(Setting.CLUSTER).put(Setting.CLUSTER_INVENTORY.word(), own.toString());
        });
        image.ifPresent(name -> {
            editor.section(Setting.VOLUMES).put(Setting.VOLUMES_TRANSPORT.word(), "jobs");
            editor.section(Setting.VOLUME_JOBS).put(Setting.VOLUME_JOBS_IMAGE.word(), name);
        });
        return editor.text();
    }

    /**
     * Writes the cluster's directory, which gets its name when it is complete.
     *
     * @throws Problem if it exists or cannot be written
     */
    public void write() {
        var _ = settings();
        FittedSettings fitted = fitted();
        BackupManifest manifest = new Backups(repository).manifest(latest);
        var awaited = new AwaitedCluster(
                manifest.clusterUid(),
                source,
                latest.withEtcd(),
                fitted.formerRepository(),
                fitted.copies(),
                fitted.off(),
                Map.of());
        Path folder = Objects.requireNonNull(file().getParent());
        try {
            Path fleet = PrivateFiles.createDirectories(Objects.requireNonNull(folder.getParent()));
            try (UnfinishedDirectory unfinished = UnfinishedDirectory.in(fleet)) {
                Path draft = PrivateFiles.createDirectory(unfinished.path().resolve("cluster"));
                Path settings = draft.resolve(SettingsFile.DEFAULT_NAME);
                saved.writeFiles(PrivateFiles.createDirectory(draft.resolve(FittedSettings.FILES)));
                AtomicFile.create(
                        draft.resolve(FittedSettings.PASSPHRASE), (passphrase + "\n").getBytes(StandardCharsets.UTF_8));
                Optional<PortableKubeconfig> kubeconfig = kubeconfig();
                if (kubeconfig.isPresent()) {
                    AtomicFile.create(
                            draft.resolve(FittedSettings.KUBECONFIG),
                            kubeconfig.get().bytes());
                }
                var _ = SettingsSchema.write(draft);
                AtomicFile.create(AwaitedCluster.fileBeside(settings), awaited.bytes());
                AtomicFile.create(
                        AwaitedCluster.timeBeside(settings),
                        (shell.clock().instant() + "\n").getBytes(StandardCharsets.UTF_8));
                AtomicFile.create(settings, text().getBytes(StandardCharsets.UTF_8));
                Renaming.toFreeName(draft, folder);
            }
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(folder, e);
        }
    }

    @Override
    public void close() {
        repository.close();
    }
}
