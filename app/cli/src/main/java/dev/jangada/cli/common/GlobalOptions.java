package dev.jangada.cli.common;

import static picocli.CommandLine.ScopeType.INHERIT;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.UserFolders;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The global options, which every command accepts before or after its name. */
public final class GlobalOptions {

    @Option(names = "--config", paramLabel = "FILE", descriptionKey = "config", scope = INHERIT)
    @Nullable
    private Path config;

    @Option(names = FleetArguments.FLEET, paramLabel = "DIR", descriptionKey = "fleet", scope = INHERIT)
    @Nullable
    private Path fleet;

    @Option(names = "--kubeconfig", paramLabel = "FILE", descriptionKey = "kubeconfig", scope = INHERIT)
    @Nullable
    private Path kubeconfig;

    @Option(names = "--context", paramLabel = "NAME", descriptionKey = "context", scope = INHERIT)
    @Nullable
    private String context;

    @Option(
            names = "--lang",
            paramLabel = "en|pt-BR",
            descriptionKey = "lang",
            converter = Language.Option.class,
            scope = INHERIT)
    @Nullable
    String lang;

    @Option(names = "--yes", descriptionKey = "yes", scope = INHERIT)
    private boolean yes;

    @Option(
            names = {"-q", "--quiet"},
            descriptionKey = "quiet",
            scope = INHERIT)
    private boolean quiet;

    @Option(
            names = {"-n", "--namespace"},
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "NS",
            descriptionKey = "namespace",
            scope = INHERIT)
    private List<String> namespaces = new ArrayList<>();

    @Option(names = "--encryption-config", paramLabel = "FILE", descriptionKey = "encryption-config", scope = INHERIT)
    @Nullable
    private Path encryptionConfig;

    @Option(names = "--token-file", paramLabel = "FILE", descriptionKey = "token-file", scope = INHERIT)
    @Nullable
    private Path tokenFile;

    @Option(names = "--etcd-prefix", paramLabel = "PREFIX", descriptionKey = "etcd-prefix", scope = INHERIT)
    @Nullable
    private String etcdPrefix;

    @Option(names = "--etcd-force", descriptionKey = "etcd-force", scope = INHERIT)
    private boolean etcdForce;

    private final Terminal terminal;

    private @Nullable UserSetup user;
    private boolean verbose;
    private @Nullable String memberName;

    /** The options that the user typed to select a cluster of the user's own fleet; null if it is not in use. */
    private @Nullable List<String> userFleetOptions;

    private Optional<String> kubectlNamespace = Optional.empty();

    private final Queue<Supplier<Optional<Problem>>> damageAdvice = new ConcurrentLinkedQueue<>();

    /**
     * Options that no command line has set yet.
     *
     * @param terminal for warnings about settings
     */
    public GlobalOptions(Terminal terminal) {
        this.terminal = terminal.quietIf(this::quiet).verboseIf(this::verbose);
    }

    @Option(
            names = {"-v", "--verbose"},
            descriptionKey = "verbose",
            scope = INHERIT)
    void verbose(boolean on) {
        verbose = on;
        if (on) {
            Logging.showDetails(terminal::progress);
        }
    }

    /** Whether {@code -v} is set: routine notes are printed, failures have a stack trace, and libraries log. */
    public boolean verbose() {
        return verbose;
    }

    /** Whether {@code -q} is set: only data and warnings are printed. Commands use {@link Terminal#hint} and {@link Terminal#isQuiet}. */
    boolean quiet() {
        return quiet;
    }

    /** Whether {@code --yes} is set: questions are answered with yes. */
    public boolean yes() {
        return yes;
    }

    /** The namespaces or globs of {@code -n}; empty for all. */
    public List<String> namespaces() {
        return Collections.unmodifiableList(namespaces);
    }

    /** The prefix of Kubernetes' keys in an etcd file, if {@code --etcd-prefix} names it. */
    public Optional<String> etcdPrefix() {
        return Optional.ofNullable(etcdPrefix);
    }

    /** Whether {@code --etcd-force} is set: etcd files are opened that a running etcd uses, or that are damaged. */
    public boolean etcdForce() {
        return etcdForce;
    }

    /** The context of {@code --context}. */
    public Optional<String> namedContext() {
        return Optional.ofNullable(context);
    }

    /** The file of {@code --kubeconfig}. */
    public Optional<Path> namedKubeconfig() {
        return Optional.ofNullable(kubeconfig);
    }

    /**
     * Arguments of a command that is proposed next, quoted for a shell. The global options that lead to the same settings, cluster and etcd
     * file are added.
     */
    public String followUp(String... words) {
        List<String> typed = userFleetOptions;
        if (typed == null || Stream.of(words).anyMatch(UserFleetArguments::namesCluster)) {
            return followUp(words, config, path -> path);
        }
        var all = new ArrayList<String>(List.of(words));
        if (!all.contains(FleetArguments.CLUSTER)) {
            all.addAll(typed);
        }
        return withEtcdOptions(all, path -> path);
    }

    /** As {@link #followUp}, for any directory: with absolute paths, and with the settings file even if it was only found. */
    public String absoluteFollowUp(String... words) {
        // Every command finds the user's own clusters, from any directory.
        if (userFleetOptions != null
                && memberName != null
                && Stream.of(words).noneMatch(UserFleetArguments::namesCluster)) {
            var all = new ArrayList<String>(List.of(words));
            add(all, FleetArguments.CLUSTER, all.contains(FleetArguments.CLUSTER) ? null : memberName);
            return withEtcdOptions(all, GlobalOptions::whole);
        }
        Path settings = fleet == null ? user().settings().path().orElse(null) : null;
        return followUp(words, settings, GlobalOptions::whole);
    }

    private String followUp(String[] words, @Nullable Path settings, UnaryOperator<@Nullable Path> form) {
        var all = new ArrayList<String>(List.of(words));
        add(all, "--config", form.apply(settings));
        add(all, FleetArguments.FLEET, form.apply(fleet));
        add(all, FleetArguments.CLUSTER, all.contains(FleetArguments.CLUSTER) ? null : memberName);
        add(all, "--kubeconfig", form.apply(kubeconfig));
        add(all, "--context", context);
        return withEtcdOptions(all, form);
    }

    private String withEtcdOptions(List<String> all, UnaryOperator<@Nullable Path> form) {
        add(all, "--encryption-config", form.apply(encryptionConfig));
        add(all, "--token-file", form.apply(tokenFile));
        add(all, "--etcd-prefix", etcdPrefix);
        if (etcdForce) {
            all.add("--etcd-force");
        }
        return ShellWords.of(all);
    }

    /**
     * The global options that select the cluster and the namespaces, with absolute paths, for a command that runs in another directory.
     * Without the settings file.
     */
    public List<String> clusterOptions() {
        var all = new ArrayList<String>();
        add(all, "--kubeconfig", whole(kubeconfig));
        add(all, "--context", context);
        add(all, "--encryption-config", whole(encryptionConfig));
        add(all, "--etcd-prefix", etcdPrefix);
        add(all, "--namespace", namespaces.isEmpty() ? null : String.join(",", namespaces));
        return all;
    }

    private static @Nullable Path whole(@Nullable Path path) {
        return path == null ? null : path.toAbsolutePath().normalize();
    }

    private static void add(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.addAll(List.of(option, value.toString()));
        }
    }

    /**
     * The file of {@code --config}, or that of the selected cluster of a fleet. It need not exist.
     *
     * @throws Problem if there is a fleet, and no cluster is selected
     */
    public Optional<Path> config() {
        return plannedMember().map(FleetMember::settingsFile).or(() -> Optional.ofNullable(config));
    }

    /**
     * The selected cluster of a fleet, which need not exist.
     *
     * @throws Problem if there is a fleet, and no cluster is selected
     */
    public Optional<FleetMember> plannedMember() {
        return Optional.ofNullable(fleet).map(directory -> Fleet.in(directory).planned(requireMemberName(directory)));
    }

    /** The cluster of the fleet that {@code --cluster} selects. */
    public Optional<String> memberName() {
        return Optional.ofNullable(memberName);
    }

    /** Whether the user has named neither settings nor a cluster that has some. */
    public boolean namesNoSettings() {
        return config == null && (fleet == null || List.of().equals(userFleetOptions));
    }

    /** Takes the value of {@code --cluster} for a command line with {@code --fleet}. */
    void selectMember(@Nullable String name) {
        if (config != null) {
            throw new Problem(ExitCode.USAGE, CommandMessage.FLEET_AND_CONFIG);
        }
        memberName = name;
    }

    /** Selects all clusters of the user's own fleet, as {@code --fleet} does. */
    void selectUserFleet(Path directory) {
        fleet = directory;
        userFleetOptions = List.of();
    }

    /**
     * Selects a cluster of the user's own fleet, as {@code --fleet} and {@code --cluster} do.
     *
     * @param isNamed whether the user has named it, so that recommended commands must name it too
     * @param namespace the default namespace of kubectl, if that points to this cluster
     */
    void selectUserCluster(FleetMember member, boolean isNamed, Optional<String> namespace) {
        fleet = member.fleet();
        memberName = member.name();
        userFleetOptions = isNamed ? List.of(FleetArguments.CLUSTER, member.name()) : List.of();
        kubectlNamespace = namespace;
    }

    /**
     * The fleet, if {@code --fleet} is set without {@code --cluster}. Then {@link #cluster} and {@link #settings} fail.
     *
     * @throws Problem if it does not exist, or other options name a single cluster
     */
    public Optional<Fleet> wholeFleet() {
        if (fleet == null || memberName != null) {
            return Optional.empty();
        }
        Fleet whole = Fleet.in(fleet);
        if (kubeconfig != null || context != null) {
            throw whole.whichCluster();
        }
        return Optional.of(whole);
    }

    /** These options with one cluster of the {@link #wholeFleet} selected. */
    GlobalOptions selecting(FleetMember member) {
        var copy = new GlobalOptions(terminal);
        copy.fleet = fleet;
        copy.memberName = member.name();
        copy.userFleetOptions = userFleetOptions == null ? null : List.of(FleetArguments.CLUSTER, member.name());
        copy.lang = lang;
        copy.yes = yes;
        copy.quiet = quiet;
        copy.verbose = verbose;
        copy.namespaces = namespaces;
        copy.encryptionConfig = encryptionConfig;
        copy.tokenFile = tokenFile;
        copy.etcdPrefix = etcdPrefix;
        copy.etcdForce = etcdForce;
        return copy;
    }

    private String requireMemberName(Path directory) {
        return Optional.ofNullable(memberName).orElseThrow(Fleet.in(directory)::whichCluster);
    }

    /**
     * The settings that apply.
     *
     * @throws dev.jangada.problem.Problem if they cannot be read, are not trusted or have mistakes
     */
    public Settings settings() {
        return user().settings().get();
    }

    /** The environment and the settings of the user, and how to ask and warn. */
    public UserSetup user() {
        UserSetup known = user;
        if (known == null) {
            known = user(config());
            user = known;
        }
        return known;
    }

    private UserSetup user(Optional<Path> settings) {
        var dialog = new TerminalDialog(terminal, new Questions(), damageAdvice::add);
        if (fleet != null && settings.equals(config())) {
            return Fleet.in(fleet).member(requireMemberName(fleet)).setup(terminal.environment(), dialog, dialog);
        }
        var found = new UserSettings(settings, terminal.environment(), dialog);
        return new UserSetup(terminal.environment(), found, dialog, dialog);
    }

    /** Prints what may still help after a command has found damaged data. */
    public void printDamageAdvice() {
        damageAdvice.stream()
                .flatMap(advice -> advice.get().stream())
                .forEach(advice -> terminal.note(
                        advice.message(), advice.localized().arguments().toArray()));
    }

    /** For a command that has found damage, but no loss. */
    public void dropDamageAdvice() {
        damageAdvice.clear();
    }

    /** The cluster that options and settings select. */
    public Cluster cluster() {
        return cluster(user());
    }

    /** The cluster that the options and another settings file select. */
    public Cluster clusterOf(Path settings) {
        return cluster(user(Optional.of(settings)));
    }

    /** A cluster of the {@link #wholeFleet}. It asks no questions, and the commands that it recommends select it. */
    public Cluster clusterOf(FleetMember member) {
        var dialog = new TerminalDialog(terminal, new Questions(), _ -> {});
        GlobalOptions selected = selecting(member);
        selected.user = member.setup(terminal.environment(), dialog, UserPrompt.NONE);
        return selected.cluster();
    }

    /**
     * Another cluster of {@code --fleet}, or else of the user's own, with the same namespaces.
     *
     * @throws Problem if there is none of that name
     */
    public Cluster otherCluster(String name) {
        if (fleet != null && userFleetOptions == null) {
            return selecting(Fleet.in(fleet).member(name)).cluster();
        }
        var own = new UserFleet(new UserFolders(terminal.environment()));
        if (!own.names().contains(name)) {
            throw new Problem(
                    ExitCode.USAGE,
                    CommandMessage.CLUSTER_NOT_SET_UP,
                    name,
                    own.names().size(),
                    String.join(", ", own.names()));
        }
        FleetMember member = own.member(Optional.of(name));
        GlobalOptions other = selecting(member);
        other.selectUserCluster(member, /* isNamed= */ true, Optional.empty());
        return other.cluster();
    }

    private Cluster cluster(UserSetup setup) {
        return new Cluster(
                setup,
                Version.text(),
                new ClusterOverrides(
                        namedKubeconfig(),
                        namedContext(),
                        namespaces,
                        Optional.ofNullable(encryptionConfig),
                        etcdPrefix(),
                        etcdForce,
                        kubectlNamespace,
                        Optional.ofNullable(tokenFile)),
                new ShellHints(this::followUp, this::absoluteFollowUp));
    }
}
