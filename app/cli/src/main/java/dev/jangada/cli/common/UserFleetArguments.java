package dev.jangada.cli.common;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.access.AccessMessage;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.continuous.RecordMessage;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.install.ChangeMessage;
import dev.jangada.operations.notify.NotifierMessage;
import dev.jangada.operations.recover.RecoveryMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.settings.SettingsFile;
import dev.jangada.volumes.mount.MountMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Selects a cluster of the {@link UserFleet} for a command line that has no other settings. If none can be selected, the command runs
 * without settings, and the reason is reported only if it needs them.
 */
final class UserFleetArguments {
    private static final String INVENTORY = "--inventory";

    /** Commands that create settings, or have their own. */
    private static final Set<String> INDEPENDENT = Set.of(
            "setup", "demo", "config init", "config schema", "cluster init", "cluster import", "options", "completion");

    /** Commands that take the ID of a restore. */
    private static final Set<String> WITH_RESTORE_ID =
            Set.of("restore resume", "restore start", "restore undo", "restore report", "restore remove");

    private static final Set<String> OPTIONS_OF_A_CLUSTER =
            Set.of("--kubeconfig", "--context", "--repository", "-r", INVENTORY, "--endpoints", "--etcd-endpoints");

    private static final List<String> VARIABLES_OF_A_CLUSTER = List.of("JANGADA_REPOSITORY", "ETCDCTL_ENDPOINTS");

    /** The errors of commands that lack settings. */
    private static final Set<Message> NEEDS_SETTINGS = Set.of(
            CommandMessage.NO_SETTINGS,
            CommandMessage.NO_CLUSTER_NAME,
            AccessMessage.NO_REPOSITORY,
            AccessMessage.NO_HOSTS,
            AccessMessage.NO_CLUSTER_NAME,
            ChangeMessage.NO_REPOSITORY,
            ChangeMessage.NO_INVENTORY,
            RecoveryMessage.NO_REPOSITORY,
            RecoveryMessage.NO_HOSTS,
            MountMessage.NO_HOSTS,
            NotifierMessage.NO_TARGETS,
            RecordMessage.RECORDER_NEEDS_ETCD);

    private final Terminal terminal;
    private final GlobalOptions globals;
    private final UserFleet fleet;
    private final List<ParseResult> levels = new ArrayList<>();
    private final Optional<OptionSpec> cluster;
    private final String commandName;

    UserFleetArguments(Jangada jangada, ParseResult parsed, Optional<OptionSpec> cluster) {
        this.terminal = jangada.terminal();
        this.globals = jangada.globals();
        this.fleet = new UserFleet(jangada.folders());
        this.cluster = cluster;
        for (ParseResult level = parsed; level != null; level = level.subcommand()) {
            levels.add(level);
        }
        this.commandName =
                levels.stream().skip(1).map(level -> level.commandSpec().name()).collect(Collectors.joining(" "));
    }

    /** Whether a word of a command line names a cluster or repository, so that the user's clusters do not apply. */
    static boolean namesCluster(String word) {
        return OPTIONS_OF_A_CLUSTER.contains(word) || word.matches("(--[a-z-]+=)?live:.+");
    }

    /** Runs the command with the cluster that applies, and returns its exit code. */
    int run(IntSupplier command) {
        Optional<String> id = restoreId().filter(_ -> globals.config().isEmpty());
        if (id.isPresent()) {
            // A restore continues with the settings that it began with.
            List<String> owners = fleet.namesWithRestore(id.get());
            boolean isOutside = fleet.otherRestores().has(id.get());
            if (owners.size() + (isOutside ? 1 : 0) == 1) {
                owners.forEach(
                        name -> globals.selectUserCluster(fleet.member(Optional.of(name)), true, Optional.empty()));
                return command.getAsInt();
            }
        }
        List<String> names = hasOtherSettings() ? List.of() : fleet.names();
        if (names.isEmpty()) {
            selector().ifPresent(option -> {
                throw new CommandLine.UnmatchedArgumentException(
                        option.command().commandLine(), List.of(FleetArguments.CLUSTER));
            });
            return command.getAsInt();
        }
        Optional<String> implied = clusterOfInventory(names).or(this::clusterOfRepository);
        if (implied.isPresent()) {
            globals.selectUserCluster(fleet.member(implied), true, Optional.empty());
            return command.getAsInt();
        }
        Optional<String> own = ownCluster().findFirst();
        if (own.isPresent()) {
            return runWithOwnCluster(command, names, own.get());
        }
        if (names.size() > 1 && cluster.isEmpty() && canShowFleet()) {
            globals.selectUserFleet(fleet.directory());
            return command.getAsInt();
        }
        return runWithUserCluster(command);
    }

    private Optional<String> restoreId() {
        return levels.getLast().matchedPositionals().stream()
                .filter(_ -> WITH_RESTORE_ID.contains(commandName))
                .flatMap(parameter -> parameter.stringValues().stream())
                .findFirst();
    }

    private boolean hasOtherSettings() {
        return INDEPENDENT.contains(commandName)
                || levels.stream().anyMatch(ParseResult::isUsageHelpRequested)
                || globals.config().isPresent()
                || Files.exists(SettingsFile.DEFAULT_NAME);
    }

    /** {@code --cluster}, if it was given to a command in which it has no other meaning than to select a cluster. */
    private Optional<OptionSpec> selector() {
        return cluster.filter(OptionSpec::hidden);
    }

    /** @param own the option or variable with which the user has named a cluster or repository */
    private int runWithOwnCluster(IntSupplier command, List<String> names, String own) {
        String all = String.join(", ", names);
        var words =
                new ArrayList<>(List.of(FleetArguments.FLEET, fleet.directory().toString()));
        if (cluster.isEmpty()) {
            words.addAll(List.of(FleetArguments.CLUSTER, names.size() == 1 ? names.getFirst() : "NAME"));
        }
        String options = ShellWords.of(words);
        if (selector().isPresent()) {
            throw new Problem(ExitCode.USAGE, CommandMessage.USER_CLUSTER_NOT_COMBINED, all, own, options);
        }
        return explained(
                command,
                missing -> new Problem(
                        missing, missing.exitCode(), CommandMessage.USER_CLUSTER_BYPASSED, all, own, options));
    }

    private int runWithUserCluster(IntSupplier command) {
        try {
            select();
        } catch (Problem reason) {
            if (selector().isPresent()
                    || (readsOnlySettings()
                            && levels.getLast().matchedPositionals().isEmpty())) {
                throw reason;
            }
            if (wouldReportNoBackups()) {
                terminal.warn(reason);
            }
            return explained(command, _ -> reason);
        }
        return command.getAsInt();
    }

    private void select() {
        FleetMember member = fleet.member(cluster.map(OptionSpec::<String>getValue));
        Optional<String> namespace =
                cluster.isEmpty() && !readsOnlySettings() ? fleet.requireCurrent(member) : Optional.empty();
        globals.selectUserCluster(member, cluster.isPresent(), namespace);
        terminal.detail(AccessMessage.SETTINGS_FOUND, member.settingsFile());
        SettingsFile.misnamed(Path.of(""))
                .forEach(file -> terminal.warn(AccessMessage.SETTINGS_MISNAMED, file, SettingsFile.DEFAULT_NAME));
    }

    private boolean readsOnlySettings() {
        return commandName.equals("config check");
    }

    /** Whether the command works without settings, but would then say that the cluster has no backups. */
    private boolean wouldReportNoBackups() {
        return commandName.equals("status") || canShowFleet();
    }

    private boolean canShowFleet() {
        ParseResult last = levels.getLast();
        return (commandName.equals("status") && !last.hasMatchedOption("--host"))
                || (commandName.equals("serve") && !last.hasMatchedOption("--from"));
    }

    /** The pages for emergencies pass {@code --inventory}, which must not hide the backups of the cluster that it describes. */
    private Optional<String> clusterOfInventory(List<String> names) {
        if (!ownCluster().distinct().toList().equals(List.of(INVENTORY))) {
            return Optional.empty();
        }
        return cluster.isPresent()
                ? cluster.map(OptionSpec::<String>getValue).filter(names::contains)
                : Optional.ofNullable(levels.getLast().<@Nullable Path>matchedOptionValue(INVENTORY, null))
                        .flatMap(fleet::nameOfInventory);
    }

    /**
     * {@code -r} can be the name of a copy, which only the settings of its cluster know. The rescue that messages propose has a location
     * there, and needs the passphrase and credentials that the settings have for it.
     */
    private Optional<String> clusterOfRepository() {
        if (!ownCluster().distinct().toList().equals(List.of("--repository"))) {
            return Optional.empty();
        }
        String named = String.valueOf(levels.getLast().<@Nullable Object>matchedOptionValue("--repository", null));
        List<String> owners = commandName.equals("repository rescue") && named.startsWith("s3:")
                ? fleet.namesWithLocation(named)
                : fleet.namesWithCopy(named);
        if (cluster.isPresent()) {
            return cluster.map(OptionSpec::<String>getValue).filter(owners::contains);
        }
        // With several, the selection fails and asks for --cluster.
        return owners.size() > 1
                ? Optional.of(fleet.member(Optional.empty()).name())
                : owners.stream().findFirst();
    }

    /** The options, sources and variables with which the user names a cluster or repository. */
    private Stream<String> ownCluster() {
        Stream<String> words = levels.stream()
                .flatMap(level -> Stream.concat(
                        level.matchedOptions().stream().map(OptionSpec::longestName),
                        level.matchedArgs().stream()
                                .filter(argument -> !isOtherSide(argument))
                                .flatMap(argument -> argument.stringValues().stream())
                                .filter(value -> value.startsWith("live:"))));
        return Stream.concat(
                words.filter(UserFleetArguments::namesCluster),
                VARIABLES_OF_A_CLUSTER.stream()
                        .filter(variable -> !terminal.environment()
                                .getOrDefault(variable, "")
                                .isEmpty()));
    }

    /** Whether a cluster in an argument is only where a backup goes, so that the settings still say where the backup is. */
    private boolean isOtherSide(ArgSpec argument) {
        boolean readsBackup = levels.getLast().matchedArgs().stream()
                .flatMap(each -> each.stringValues().stream())
                .anyMatch(value -> value.startsWith("backup:"));
        boolean isTarget =
                argument instanceof OptionSpec option && option.longestName().equals("--to");
        return readsBackup && (isTarget || cluster.isPresent());
    }

    private static int explained(IntSupplier command, UnaryOperator<Problem> explanation) {
        try {
            return command.getAsInt();
        } catch (CommandLine.ExecutionException e) {
            if (e.getCause() instanceof Problem missing && NEEDS_SETTINGS.contains(missing.message())) {
                throw explanation.apply(missing);
            }
            throw e;
        }
    }
}
