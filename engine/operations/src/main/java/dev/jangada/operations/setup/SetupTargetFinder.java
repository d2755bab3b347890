package dev.jangada.operations.setup;

import dev.jangada.files.UserFolders;
import dev.jangada.kube.cluster.ClusterEndpoint;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.ClusterSettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.TrustedWriters;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides which cluster a setup is for, and which settings file it writes. */
final class SetupTargetFinder {
    private static final String USUAL_KUBECONFIG = "~/.kube/config";

    /** Keys whose paths can be relative to the kubeconfig. */
    private static final Pattern NAMES_FILES =
            Pattern.compile("(certificate-authority|client-certificate|client-key|tokenFile|command)\"?\\s*:");

    private final SetupRequest request;
    private final UserSetup user;
    private final UserFolders folders;
    private final DetectedSettings detection;

    /** Whether an option or the inventory decides on the kubeconfig or its context. */
    private final boolean namesKubeconfig;

    private final Map<Setting, String> detected;
    private final Optional<Path> kubeconfig;
    private final Optional<String> context;

    SetupTargetFinder(SetupRequest request, UserSetup user) {
        this.request = request;
        this.user = user;
        this.folders = user.folders();
        this.detection = new DetectedSettings(Path.of("/"), folders.home());
        Optional<Path> named = request.access().kubeconfig();
        if (named.isEmpty() && request.access().context().isEmpty()) {
            named = request.access().inventory().flatMap(DetectedSettings::kubeconfigOf);
        }
        this.namesKubeconfig = named.isPresent() || request.access().context().isPresent();
        this.detected = detection.detectKubeconfig(
                named.map(Path::toString).or(() -> user.variable("KUBECONFIG")),
                request.access().context());
        this.kubeconfig = Optional.ofNullable(detected.get(Setting.CLUSTER_KUBECONFIG))
                .map(path -> path.equals(USUAL_KUBECONFIG) ? usualKubeconfig() : Path.of(path));
        this.context = Optional.ofNullable(detected.get(Setting.CLUSTER_CONTEXT));
    }

    /**
     * Chooses the file: the one that is named, that of the working directory, or that of this cluster in the user's fleet.
     *
     * @throws Problem if there is no cluster, or the file belongs to another one
     */
    SetupTarget find() {
        var fleet = new UserFleet(folders);
        Optional<Path> chosen = request.file()
                .or(() -> SettingsFile.find(Path.of(""), TrustedWriters.ofThisUser(user.environment()))
                        .map(Path::toAbsolutePath));
        Optional<String> wanted = request.name().or(() -> onlyCluster(fleet));
        Path file = chosen.orElseGet(
                () -> fleet.file(wanted.or(() -> fleet.nameOf(currentCluster())).orElseGet(this::newName)));
        boolean isInFleet = SetupTarget.isInUserFleet(folders, file);
        Settings existing =
                Files.exists(file) ? SettingsFile.read(file, folders.home()).settings() : Settings.DEFAULT;
        String name = name(file, isInFleet, existing);
        Path copy = file.resolveSibling("kubeconfig");
        ClusterSettings own = existing.cluster();
        if (own.kubeconfig().isEmpty() && own.context().isEmpty()) {
            var _ = currentCluster();
            var values = new EnumMap<>(detected);
            boolean isCopied = isInFleet && needsCopy();
            if (isCopied) {
                values.put(Setting.CLUSTER_KUBECONFIG, copy.toString());
            }
            return new SetupTarget(
                    name,
                    file,
                    isInFleet,
                    existing,
                    values,
                    kubeconfig,
                    isCopied ? Optional.of(copy) : Optional.empty());
        }
        boolean isSame = isCurrentCluster(own);
        boolean isChosenByName = (chosen.isPresent() || wanted.isPresent()) && !namesKubeconfig;
        if (!isSame && !isChosenByName) {
            throw new Problem(
                    ExitCode.REFUSED,
                    chosen.isPresent() ? SetupMessage.FILE_OF_OTHER_CLUSTER : SetupMessage.NAME_IN_USE,
                    name,
                    file,
                    currentCluster().server());
        }
        boolean refreshesCopy = isSame
                && own.kubeconfig().equals(Optional.of(copy))
                && own.context().equals(context)
                && canBeCopied();
        return refreshesCopy
                ? new SetupTarget(name, file, isInFleet, existing, Map.of(), kubeconfig, Optional.of(copy))
                : new SetupTarget(name, file, isInFleet, existing, Map.of(), Optional.empty(), Optional.empty());
    }

    /** After the settings were restored, kubectl may know no cluster. Then the only one of the fleet is meant. */
    private Optional<String> onlyCluster(UserFleet fleet) {
        List<String> names = fleet.names();
        return kubeconfig.isEmpty() && names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty();
    }

    /** @throws Problem if the kubeconfig leads to no cluster */
    private ClusterEndpoint currentCluster() {
        if (kubeconfig.isEmpty()) {
            throw noCluster();
        }
        return ClusterEndpoint.of(kubeconfig, context, user.environment());
    }

    private boolean isCurrentCluster(ClusterSettings own) {
        return kubeconfig.isPresent()
                && currentCluster()
                        .isSameCluster(ClusterEndpoint.of(
                                own.kubeconfig().or(() -> Optional.of(usualKubeconfig())),
                                own.context(),
                                user.environment()));
    }

    private String name(Path file, boolean isInFleet, Settings existing) {
        ClusterSettings own = existing.cluster();
        if (own.name().isPresent()) {
            return own.name().get();
        }
        if (isInFleet) {
            return String.valueOf(Objects.requireNonNull(file.getParent()).getFileName());
        }
        // Backups without a name are stored under the context.
        return existing.repository().url().isPresent()
                ? request.name().or(own::context).or(() -> context).orElseGet(this::newName)
                : newName();
    }

    private String newName() {
        return request.name().orElseGet(this::defaultName);
    }

    private Problem noCluster() {
        Optional<RepositoryLocation> empty = request.storage()
                .repository()
                .filter(_ -> request.access().kubeconfig().isEmpty()
                        && request.access().context().isEmpty())
                .map(RepositoryLocation::parse);
        return new Problem(
                ExitCode.USAGE,
                SetupMessage.NO_CLUSTER,
                empty.isPresent() ? 1 : 0,
                empty.map(Object::toString).orElse(""));
    }

    private String defaultName() {
        String current = context.orElseThrow(this::noCluster);
        return SetupTarget.folderName(request.access()
                .inventory()
                .flatMap(DetectedSettings::nameOf)
                .or(() -> DetectedSettings.isInstallerDefault(current)
                        ? detection.uniqueName(detected)
                        : Optional.of(current.replaceFirst("^kubernetes-admin@", "")))
                .orElseThrow(() -> new Problem(ExitCode.USAGE, SetupMessage.NAME_NEEDED, current)));
    }

    /** The next cluster's admin.conf is copied over ~/.kube/config too, and has the same context. */
    private boolean needsCopy() {
        return USUAL_KUBECONFIG.equals(detected.get(Setting.CLUSTER_KUBECONFIG))
                && DetectedSettings.isInstallerDefault(context.orElseThrow())
                && canBeCopied();
    }

    private boolean canBeCopied() {
        try {
            return !NAMES_FILES
                    .matcher(Files.readString(kubeconfig.orElseThrow()))
                    .find();
        } catch (IOException notUtf8) {
            return false;
        }
    }

    private Path usualKubeconfig() {
        return folders.home().resolve(".kube").resolve("config");
    }
}
