package dev.jangada.cli.restore;

import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.kube.model.transform.NodeMapping;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.VolumePolicy;
import dev.jangada.restore.source.ReleaseScope;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that decide what a plan does. The plan keeps them, so none of them can be combined with a saved plan. They become
 * {@link RestoreOptions}, and {@link dev.jangada.operations.restore.RestoreArguments} makes options of those again.
 */
final class PlanOptions {

    private static final String MAPPING = "OLD=NEW";

    @Option(names = "--release", paramLabel = "NAME", descriptionKey = "restore.release")
    @Nullable
    private String release;

    @Option(names = "--existing", paramLabel = "MODE", descriptionKey = "restore.existing")
    ExistingPolicy existing = ExistingPolicy.SKIP;

    @Option(names = "--volumes", paramLabel = "POLICY", descriptionKey = "restore.volumes")
    VolumePolicy volumes = VolumePolicy.REATTACH;

    @Option(names = "--no-volumes", descriptionKey = "restore.no-volume-data")
    boolean noVolumeData;

    @Option(names = "--force-conflicts", descriptionKey = "restore.force-conflicts")
    private boolean forceConflicts;

    @Option(names = "--prune", descriptionKey = "restore.prune")
    private boolean prune;

    @Option(names = "--prune-definitions", descriptionKey = "restore.prune-definitions")
    private boolean pruneDefinitions;

    @Option(names = "--prune-volumes", descriptionKey = "restore.prune-volumes")
    private boolean pruneVolumes;

    @Option(names = "--system-namespaces", descriptionKey = "restore.system-namespaces")
    private boolean systemNamespaces;

    @Option(names = "--finished-jobs", descriptionKey = "restore.finished-jobs")
    private boolean finishedJobs;

    @Option(names = "--include-cluster-resources", descriptionKey = "restore.include-cluster-resources")
    private boolean includeClusterResources;

    @Option(names = "--keep-service-addresses", descriptionKey = "restore.keep-service-addresses")
    private boolean keepServiceAddresses;

    @Option(
            names = "--managed-fields",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            descriptionKey = "restore.managed-fields")
    private boolean managedFields;

    @Option(names = "--drop-finalizers", descriptionKey = "restore.drop-finalizers")
    private boolean dropFinalizers;

    /** Null if the user has not chosen: a rehearsal is then stopped. */
    @Option(names = "--stopped", negatable = true, descriptionKey = "restore.stopped")
    @Nullable
    private Boolean stopped;

    @Option(names = "--ignore-webhooks", descriptionKey = "restore.ignore-webhooks")
    private boolean ignoreWebhooks;

    @Option(
            names = "--status",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "KIND",
            descriptionKey = "restore.status")
    List<String> statusKinds = new ArrayList<>();

    @Option(
            names = "--namespace-mapping",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = MAPPING,
            descriptionKey = "restore.namespace-mapping")
    List<String> namespaceMapping = new ArrayList<>();

    @Option(
            names = "--node-mapping",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = MAPPING,
            descriptionKey = "restore.node-mapping")
    List<String> nodeMapping = new ArrayList<>();

    @Mixin
    private ChangeOptions changes = new ChangeOptions();

    @Option(names = "--allow-partial", descriptionKey = "restore.allow-partial")
    boolean allowPartial;

    /** From {@link ApplyOptions}: {@code restore plan} has an option of that name for its file. */
    boolean force;

    private boolean rehearsal;

    /**
     * Sets the defaults of a rehearsal, whose objects have the Secrets and the disks of production.
     *
     * @param choseVolumes whether the user has given {@code --volumes}
     */
    void rehearse(boolean choseVolumes) {
        rehearsal = true;
        if (stopped == null) {
            stopped = true;
        }
        if (!choseVolumes) {
            volumes = VolumePolicy.PROVISION;
        }
    }

    private Set<RestoreFlag> flags() {
        var flags = new EnumMap<RestoreFlag, Boolean>(RestoreFlag.class);
        flags.put(RestoreFlag.FORCE_CONFLICTS, forceConflicts);
        flags.put(RestoreFlag.PRUNE, prune);
        flags.put(RestoreFlag.PRUNE_DEFINITIONS, pruneDefinitions);
        flags.put(RestoreFlag.PRUNE_VOLUMES, pruneVolumes);
        flags.put(RestoreFlag.SYSTEM_NAMESPACES, systemNamespaces);
        flags.put(RestoreFlag.FINISHED_JOBS, finishedJobs);
        flags.put(RestoreFlag.INCLUDE_CLUSTER_RESOURCES, includeClusterResources);
        flags.put(RestoreFlag.KEEP_SERVICE_ADDRESSES, keepServiceAddresses);
        flags.put(RestoreFlag.MANAGED_FIELDS, managedFields);
        flags.put(RestoreFlag.DROP_FINALIZERS, dropFinalizers);
        flags.put(RestoreFlag.IGNORE_WEBHOOKS, ignoreWebhooks);
        flags.put(RestoreFlag.STOPPED, Boolean.TRUE.equals(stopped));
        flags.put(RestoreFlag.FORCE, force);
        flags.put(RestoreFlag.REHEARSAL, rehearsal);
        flags.values().removeIf(isOn -> !isOn);
        return flags.keySet();
    }

    /**
     * These options, applied to a source.
     *
     * @param namespace the namespace of objects that name none
     * @throws Problem if they contradict each other, name a kind that the source does not have, or a file that cannot be
     *     read
     */
    RestoreOptions options(Selection selection, ObjectSource source, String namespace) {
        if ((pruneDefinitions || pruneVolumes) && !prune) {
            throw new Problem(
                    ExitCode.USAGE,
                    CommandMessage.RESTORE_OPTION_NEEDS,
                    pruneDefinitions ? "--prune-definitions" : "--prune-volumes",
                    "--prune");
        }
        if (forceConflicts && existing != ExistingPolicy.MERGE) {
            throw new Problem(
                    ExitCode.USAGE, CommandMessage.RESTORE_OPTION_NEEDS, "--force-conflicts", "--existing merge");
        }
        Mappings mapped = changes.mappings();
        var options = new RestoreOptions(
                selection,
                existing,
                volumes,
                flags(),
                statusKinds.stream()
                        .flatMap(word -> source.kinds().find(word).stream())
                        .map(ResourceKind::resourceName)
                        .toList(),
                NamespaceMapping.parse(pairs(namespaceMapping, mapped, MappingType.NAMESPACE))
                        .names(),
                nodes(pairs(nodeMapping, mapped, MappingType.NODE)),
                changes.rules(),
                namespace,
                "",
                mapped.without(MappingType.NAMESPACE, MappingType.NODE));
        return release == null ? options : ReleaseScope.select(source, options, release);
    }

    /** Namespaces and nodes also have options of their own. */
    private static List<String> pairs(List<String> ofOwnOption, Mappings mapped, MappingType type) {
        return Stream.concat(
                        ofOwnOption.stream(),
                        mapped.of(type).entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue()))
                .toList();
    }

    private static Map<String, String> nodes(List<String> pairs) {
        NodeMapping mapping = NodeMapping.parse(pairs);
        return pairs.stream()
                .map(word -> word.substring(0, word.indexOf('=')))
                .collect(Collectors.toMap(Function.identity(), mapping::map));
    }
}
