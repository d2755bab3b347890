package dev.jangada.operations.access;

import dev.jangada.backup.etcd.WorkFolder;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster that a user means, and how what its API server stored in etcd is decoded.
 *
 * @param overrides what the caller passes
 */
public record ClusterAccess(UserSetup user, ClusterOverrides overrides) {

    private static final String LIVE = "live";

    /** The name of the context in a Pod that has no kubeconfig. */
    private static final String SERVICE_ACCOUNT_CONTEXT = "in-cluster";

    /** How long only the API server of the kubeconfig is tried. */
    private static final Duration FAILOVER_DELAY = Duration.ofSeconds(8);

    /**
     * The kubeconfig and context of a running cluster.
     *
     * @param source the source as the user writes it, for messages
     * @param context the context that the source itself names
     */
    public KubeconfigContext kubeAccess(String source, Optional<String> context) {
        Optional<String> chosen = context.or(this::context);
        var access = new KubeconfigContext(kubeconfig(), chosen, source);
        KubeconfigContext own =
                user.settings().member().map(member -> pinned(access, member)).orElse(access);
        return context.isPresent()
                        && overrides.kubeconfig().isEmpty()
                        && own.kubeconfig().isPresent()
                ? withNamedContext(own)
                : own;
    }

    /** The kubeconfig of the settings may be that of an inventory, or a copy from before the user had the other cluster. */
    private KubeconfigContext withNamedContext(KubeconfigContext own) {
        if (own.context().equals(user.settings().get().cluster().context())) {
            return own;
        }
        return Stream.of(own.kubeconfig(), Optional.<Path>empty(), Optional.of(usualKubeconfig()))
                .map(file -> new KubeconfigContext(file, own.context(), own.sourceName()))
                .filter(ClusterAccess::hasContext)
                .findFirst()
                .orElseThrow(() -> new Problem(
                        ExitCode.FAILED,
                        AccessMessage.NO_SUCH_CONTEXT,
                        own.context().orElseThrow(),
                        own.kubeconfig().orElseThrow()));
    }

    private static boolean hasContext(KubeconfigContext access) {
        try {
            return access.context().equals(Optional.of(LiveCluster.contextName(access)));
        } catch (Problem missing) {
            return false;
        }
    }

    private Path usualKubeconfig() {
        return user.folders().home().resolve(".kube").resolve("config");
    }

    /** The current context and the process's {@code $KUBECONFIG} could lead to any cluster of the fleet. */
    private KubeconfigContext pinned(KubeconfigContext access, FleetMember member) {
        Path usual = usualKubeconfig();
        if (access.context().isPresent()) {
            return new KubeconfigContext(
                    Optional.of(access.kubeconfig().orElse(usual)), access.context(), access.sourceName());
        }
        boolean isOfOneCluster = access.kubeconfig()
                .map(file -> !file.toAbsolutePath().normalize().equals(usual.normalize()))
                .orElseGet(
                        () -> user.isInPod() && LiveCluster.contextName(access).equals(SERVICE_ACCOUNT_CONTEXT));
        if (!isOfOneCluster) {
            throw new Problem(ExitCode.USAGE, AccessMessage.MEMBER_WITHOUT_KUBECONFIG, member.settingsFile());
        }
        return access;
    }

    /**
     * Connects to a running cluster, and reports what is wrong with the way to it.
     *
     * @param source the source as the user writes it, for messages
     * @param context the context that the source itself names
     * @throws Problem if the kubeconfig does not lead to a cluster, or it does not answer
     */
    public LiveSource open(String source, Optional<String> context) {
        return warned(LiveCluster.open(kubeAccess(source, context), user.notices()::waiting));
    }

    /**
     * Connects to the running cluster to see how it is now.
     *
     * @param timeout how long to try again while it does not answer
     * @throws Problem as {@link #open(String, Optional)}
     */
    public LiveSource open(Duration timeout) {
        return warned(LiveCluster.open(kubeAccess(LIVE, Optional.empty()), timeout));
    }

    /**
     * Connects to the API server of the kubeconfig or, if it is down, to the one on a control plane node. See {@link
     * LiveSource#replacedServer}.
     *
     * @param hosts hosts of the cluster; only control plane nodes are tried
     * @throws Problem as {@link #open(String, Optional)}
     */
    public LiveSource openAny(List<Host> hosts) {
        return warned(LiveCluster.openAny(
                kubeAccess(LIVE, Optional.empty()),
                addresses(hosts),
                FAILOVER_DELAY,
                LiveCluster.DEFAULT_TIMEOUT,
                user.notices()::waiting));
    }

    /**
     * As {@link #openAny(List)}, to see how the cluster is now.
     *
     * @param timeout how long to try again while a server does not answer
     */
    public LiveSource openAny(List<Host> hosts, Duration timeout) {
        return warned(LiveCluster.openAny(
                kubeAccess(LIVE, Optional.empty()), addresses(hosts), timeout.dividedBy(2), timeout, _ -> {}));
    }

    /**
     * Connects to the API server on one control plane node; empty if the kubeconfig cannot verify it.
     *
     * @throws Problem as {@link #open(String, Optional)}
     */
    public Optional<LiveSource> openOn(Host node, Duration timeout) {
        return LiveCluster.openOnNode(kubeAccess(LIVE, Optional.empty()), addresses(List.of(node)), timeout);
    }

    private static List<String> addresses(List<Host> hosts) {
        return hosts.stream()
                .filter(host -> host.roles().contains(HostRole.CONTROL_PLANE))
                .flatMap(host -> Stream.of(Optional.of(host.address()), known(host.accessIp()), known(host.ip())))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private static Optional<String> known(HostValue address) {
        try {
            return address.get();
        } catch (Problem onlyAnsibleKnows) {
            return Optional.empty();
        }
    }

    private LiveSource warned(LiveSource cluster) {
        cluster.warnings().forEach(user.notices()::warn);
        return cluster;
    }

    /**
     * The name of the kubeconfig's context. No server is contacted.
     *
     * @throws Problem if there is no such context
     */
    public String contextName() {
        return LiveCluster.contextName(kubeAccess(LIVE, Optional.empty()));
    }

    private Optional<String> context() {
        return overrides.context().or(() -> user.settings().get().cluster().context());
    }

    /** The kubeconfig to use; empty for that of {@code $KUBECONFIG}, which overrides the settings, or {@code ~/.kube/config}. */
    public Optional<Path> kubeconfig() {
        return overrides
                .kubeconfig()
                .or(() -> user.variable("KUBECONFIG").isPresent()
                        ? Optional.empty()
                        : user.settings().kubeconfig());
    }

    /**
     * The single namespace that the caller or the settings name; empty if neither does.
     *
     * @throws Problem if the caller names several
     */
    public Optional<String> namespace() {
        return switch (overrides.namespaces().size()) {
            case 0 -> settingsNamespace();
            case 1 -> Optional.of(overrides.namespaces().getFirst());
            default -> throw new Problem(ExitCode.USAGE, AccessMessage.ONE_NAMESPACE);
        };
    }

    /** The namespace that the caller names, if it is a single one and not a glob, else that of the settings. */
    public Optional<String> literalNamespace() {
        List<String> names = overrides.namespaces();
        return names.size() == 1 && Glob.of(names.getFirst()).isLiteral()
                ? Optional.of(names.getFirst())
                : settingsNamespace();
    }

    public Optional<String> settingsNamespace() {
        return user.settings().get().cluster().namespace();
    }

    /** How stored objects are decoded: encryption keys, key prefix, and the folder for a working copy. */
    public EtcdReadOptions etcdReadOptions() {
        EncryptionConfiguration encryption = overrides
                .encryptionConfig()
                .or(() -> user.settings().get().cluster().etcd().encryptionConfigFile())
                .map(EncryptionConfiguration::read)
                .orElse(EncryptionConfiguration.NONE);
        return new EtcdReadOptions(encryption, overrides.etcdPrefix(), WorkFolder.defaultFolder(user.environment()));
    }
}
