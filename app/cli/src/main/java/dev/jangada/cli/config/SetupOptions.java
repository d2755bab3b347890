package dev.jangada.cli.config;

import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.setup.DetectedSettings;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.table.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code config init}, and the settings that follow from them and from this machine. */
final class SetupOptions {

    @Option(
            names = {"-r", "--repository"},
            paramLabel = "URL",
            descriptionKey = "config.init.repository")
    @Nullable
    private String repository;

    @Option(names = "--password-file", paramLabel = "FILE", descriptionKey = "config.init.password-file")
    @Nullable
    private Path passwordFile;

    @Option(names = "--inventory", paramLabel = "FILE", descriptionKey = "config.init.inventory")
    @Nullable
    private Path inventory;

    @Option(names = "--cluster", paramLabel = "NAME", descriptionKey = "config.init.cluster")
    @Nullable
    private String cluster;

    /** Whether backups are set up, and not only the file is written. */
    boolean hasRepository() {
        return repository != null;
    }

    /** The repository and the passphrase file of the options, which count more than environment variables. */
    RepositoryOverrides overrides() {
        return new RepositoryOverrides(
                Optional.ofNullable(repository),
                Optional.ofNullable(passwordFile).map(PassphraseSource.FromFile::new),
                Optional.empty(),
                false,
                Duration.ZERO);
    }

    /**
     * The values of the new file, without retention rules. Paths are absolute, because the file may be in another directory.
     *
     * @throws Problem if backups are set up, and there is no cluster to back up
     */
    Map<Setting, String> values(Jangada jangada) {
        var values = new EnumMap<Setting, String>(Setting.class);
        values.putAll(detected(jangada));
        Optional.ofNullable(inventory).ifPresent(path -> values.put(Setting.CLUSTER_INVENTORY, absolute(path)));
        if (values.containsKey(Setting.CLUSTER_INVENTORY)) {
            // The inventory gives SSH access to all nodes.
            values.put(Setting.VOLUMES, "true");
        }
        Optional.ofNullable(cluster)
                .or(jangada.globals()::memberName)
                .ifPresent(name -> values.put(Setting.CLUSTER_NAME, name));
        String url = repository;
        if (url == null) {
            if (passwordFile != null) {
                throw new Problem(
                        ExitCode.USAGE, CommandMessage.RESTORE_OPTION_NEEDS, "--password-file", "--repository");
            }
            // Without a name, backups are stored under the context.
            if (DetectedSettings.isInstallerDefault(values.getOrDefault(Setting.CLUSTER_CONTEXT, ""))) {
                uniqueName(jangada, values).ifPresent(name -> values.putIfAbsent(Setting.CLUSTER_NAME, name));
            }
            return values;
        }
        if (Stream.of(Setting.CLUSTER_CONTEXT, Setting.CLUSTER_INVENTORY).noneMatch(values::containsKey)) {
            throw new Problem(
                    ExitCode.USAGE,
                    jangada.globals().memberName().isPresent()
                            ? ConfigMessage.INIT_NO_MEMBER_CONTEXT
                            : ConfigMessage.INIT_NO_CLUSTER);
        }

        String name = values.computeIfAbsent(
                Setting.CLUSTER_NAME,
                _ -> Optional.ofNullable(inventory)
                        .flatMap(DetectedSettings::nameOf)
                        .orElseGet(() -> nameOfContext(jangada, values))
                        .replaceAll("\\s+", "-"));
        values.put(
                Setting.REPOSITORY_URL,
                RepositoryLocation.parse(url) instanceof RepositoryLocation.Directory directory
                        ? absolute(directory.path())
                        : url);
        passphraseFile(jangada, name).ifPresent(file -> values.put(Setting.REPOSITORY_PASSWORD_FILE, absolute(file)));
        return values;
    }

    /** The name also names the passphrase file and the timer, so two clusters must not get the same one. */
    private static String nameOfContext(Jangada jangada, Map<Setting, String> values) {
        String context = values.getOrDefault(Setting.CLUSTER_CONTEXT, "cluster");
        return DetectedSettings.isInstallerDefault(context)
                ? uniqueName(jangada, values)
                        .orElseThrow(() -> new Problem(ExitCode.USAGE, ConfigMessage.INIT_NEEDS_NAME, context))
                : context;
    }

    private static Optional<String> uniqueName(Jangada jangada, Map<Setting, String> values) {
        return new DetectedSettings(Path.of("/"), jangada.folders().home()).uniqueName(values);
    }

    /** Not beside the settings, which are often under version control or beside the repository. */
    private Optional<Path> passphraseFile(Jangada jangada, String name) {
        // The clusters of a fleet ignore the passphrase in the environment.
        boolean usesEnvironment = jangada.globals().memberName().isEmpty();
        Optional<Path> named = Optional.ofNullable(passwordFile)
                .or(() -> variable(jangada, "JANGADA_PASSWORD_FILE")
                        .filter(_ -> usesEnvironment)
                        .map(Path::of));
        // Later commands would prefer these variables to a generated file.
        boolean isInEnvironment = usesEnvironment
                && Stream.of("JANGADA_PASSWORD", "JANGADA_PASSWORD_COMMAND")
                        .anyMatch(variable -> variable(jangada, variable).isPresent());
        // Another fleet can have a cluster with the same name.
        String fleet = jangada.globals()
                .plannedMember()
                .map(member -> "." + member.fleetId())
                .orElse("");
        return named.isPresent() || isInEnvironment
                ? named
                : Optional.of(jangada.folders()
                        .config()
                        .resolve("jangada")
                        .resolve(name.replaceAll("[^\\w.@-]", "_") + fleet + ".passphrase"));
    }

    private Map<Setting, String> detected(Jangada jangada) {
        GlobalOptions globals = jangada.globals();
        Optional<Path> ofInventory = Optional.ofNullable(inventory)
                .filter(_ -> globals.namedContext().isEmpty())
                .flatMap(DetectedSettings::kubeconfigOf);
        Optional<String> named = globals.namedKubeconfig().or(() -> ofInventory).map(Path::toString);
        Optional<String> kubeconfig = named.or(() -> variable(jangada, "KUBECONFIG"));
        var detection = new DetectedSettings(Path.of("/"), jangada.folders().home());
        if (globals.memberName().isEmpty()) {
            return detection.detect(kubeconfig, globals.namedContext());
        }
        // The current context and this machine's etcd could belong to any cluster of the fleet.
        return named.isEmpty() && globals.namedContext().isEmpty()
                ? Map.of()
                : detection.detectKubeconfig(kubeconfig, globals.namedContext());
    }

    private static Optional<String> variable(Jangada jangada, String name) {
        return Optional.ofNullable(jangada.terminal().environment().get(name)).filter(value -> !value.isEmpty());
    }

    private static String absolute(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }
}
