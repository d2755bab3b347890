package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.mount.HelperPod;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun.Missing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Decides how each PVC is backed up. Only reads: one list for each kind, however many volumes there are. */
public final class VolumePlanner {

    private final VolumeOptions options;
    private final Workloads workloads;
    private final ClaimSelector selector;
    private final SnapshotClasses snapshotClasses;

    private final NavigableMap<VolumeName, KubeObject> claims = new TreeMap<>();
    private final Map<String, KubeObject> volumes = new HashMap<>();

    /** An unbound PV of each storage class that has one. */
    private final Map<String, String> available = new HashMap<>();

    /** The PVCs that are not excluded. */
    private final Set<VolumeName> included = new HashSet<>();

    private final List<Copy> copies = new ArrayList<>();

    private final List<Missing> gaps = new ArrayList<>();
    private final List<Missing> notCovered = new ArrayList<>();

    private VolumePlanner(VolumeApi api, VolumeOptions options) {
        this.options = options;
        read(api.live());
        this.workloads = new Workloads(api, options.backup(), claims.navigableKeySet());
        this.selector = new ClaimSelector(api, options, workloads);
        this.snapshotClasses = new SnapshotClasses(api, options.snapshots());
    }

    /**
     * Plans from the objects in the cluster, without connecting to a host.
     *
     * @throws Problem if a kind cannot be listed
     */
    public static VolumePlan plan(VolumeApi api, NodeHosts hosts, VolumeOptions options) {
        var planner = new VolumePlanner(api, options);

        planner.claims.forEach((name, claim) -> planner.planClaim(name, claim, hosts));
        VolumePlan dumps = DumpPlanner.plan(planner.workloads, options, planner.selector, planner.included);
        for (VolumePlan part : List.of(dumps, InlineVolumes.plan(planner.workloads, planner.selector))) {
            planner.gaps.addAll(part.gaps());
            planner.notCovered.addAll(part.notCovered());
        }
        return new VolumePlan(
                planner.copies,
                dumps.dumps(),
                sorted(planner.gaps),
                sorted(planner.notCovered),
                planner.claims.values().stream()
                        .filter(claim -> planner.included.contains(VolumeName.of(claim))
                                && !phase(claim).equals("Pending"))
                        .toList());
    }

    /**
     * The bound PVCs that nothing excludes, whether or not they could be read.
     *
     * @throws Problem if a kind cannot be listed
     */
    public static List<VolumeName> wanted(VolumeApi api, VolumeOptions options) {
        var planner = new VolumePlanner(api, options);
        return planner.claims.values().stream()
                .filter(claim ->
                        phase(claim).equals("Bound") && planner.exclusion(claim).isEmpty())
                .map(VolumeName::of)
                .toList();
    }

    private static String phase(KubeObject claim) {
        return claim.tree().at("/status/phase").asText("");
    }

    private Optional<LocalizedMessage> exclusion(KubeObject claim) {
        KubeObject volume = volumes.get(claim.tree().at("/spec/volumeName").asText(""));
        return selector.exclusion(claim, volume == null ? MissingNode.getInstance() : volume.tree());
    }

    private static List<Missing> sorted(List<Missing> list) {
        return list.stream().sorted(Comparator.comparing(Missing::name)).toList();
    }

    private void read(LiveSource live) {
        Selection backup = options.backup();
        if (backup.wants(VolumeApi.PVC)) {
            var _ = live.read(VolumeApi.PVC, backup, claim -> {
                // A restore also labels the real PVCs that wait for their data.
                if (VolumeApi.label(claim.tree(), TemporaryObjects.RUN_LABEL).isEmpty()
                        && !DataMarks.isTemporary(claim)) {
                    claims.put(VolumeName.of(claim), claim);
                }
            });
        }
        var _ = live.read(VolumeApi.PV, Selection.ALL, volume -> {
            volumes.put(volume.name(), volume);
            availableIn(volume.tree()).ifPresent(storageClass -> available.put(storageClass, volume.name()));
        });
    }

    private void planClaim(VolumeName name, KubeObject claim, NodeHosts hosts) {
        JsonNode tree = claim.tree();
        String volumeName = tree.at("/spec/volumeName").asText("");
        Optional<KubeObject> volume = Optional.ofNullable(volumes.get(volumeName));
        List<KubeObject> pods = workloads.users(name);
        String phase = phase(claim);
        included.add(name);
        try {
            Optional<LocalizedMessage> exclusion = exclusion(claim);
            if (exclusion.isPresent()) {
                included.remove(name);
                notCovered.add(new Missing(name, Remark.of(exclusion.get())));
            } else if (!DataMarks.restoreOf(claim).isEmpty()) {
                throw new Problem(ExitCode.FAILED, PlanMessage.CLAIM_AWAITS_DATA, DataMarks.restoreOf(claim));
            } else if (phase.equals("Pending")) {
                notCovered.add(new Missing(name, Remark.of(LocalizedMessage.of(PlanMessage.CLAIM_NOT_BOUND))));
            } else {
                requireNotBeingRestored(claim);
                KubeObject bound = volume.filter(_ -> phase.equals("Bound"))
                        .orElseThrow(() -> new Problem(ExitCode.FAILED, PlanMessage.CLAIM_LOST, volumeName));
                copies.add(copy(claim, bound, pods, hosts));
            }
        } catch (Problem problem) {
            gaps.add(new Missing(name, Remark.of(problem)));
        }
    }

    private Copy copy(KubeObject claim, KubeObject volume, List<KubeObject> pods, NodeHosts hosts) {
        JsonNode claimTree = claim.tree();
        JsonNode volumeTree = volume.tree();
        List<ObjectNode> podTrees = pods.stream().map(KubeObject::tree).toList();
        VolumeSource source = VolumeSource.of(volumeTree);
        var warnings = new ArrayList<LocalizedMessage>();
        String storageClass = claimTree.at("/spec/storageClassName").asText("");
        // Only a storage class can provision a volume from the snapshot.
        Optional<String> snapshotClass = source.driver()
                .filter(_ -> !storageClass.isEmpty())
                .flatMap(driver -> snapshotClasses.of(driver, warnings::add));
        String unbound = available.get(storageClass);
        if (snapshotClass.isPresent() && unbound != null) {
            warnings.add(LocalizedMessage.of(PlanWarning.CLASS_HAS_UNBOUND_VOLUME, unbound));
            snapshotClass = Optional.empty();
        }
        // A block volume in use cannot be read in any other way, so its snapshot is worth a try.
        if (snapshotClass.isPresent()
                && snapshotClasses.needsRealClaim(storageClass)
                && !(source.isBlock() && !pods.isEmpty())) {
            warnings.add(LocalizedMessage.of(PlanWarning.CLASS_REFERS_TO_CLAIM, storageClass));
            snapshotClass = Optional.empty();
        }
        Optional<String> node = Optional.empty();
        if (snapshotClass.isEmpty()) {
            requireUnusedIfBlock(source, podTrees);
            node = source.nodePath().isPresent()
                    ? Optional.of(nodeWithPath(hosts, claimTree, volumeTree, podTrees, warnings))
                    : nodeWithMount(hosts, claimTree, podTrees);
        }
        if (node.isEmpty()) {
            requireNodeForHelper(hosts, volumeTree);
        }
        BackupHooks.Plan hooks = BackupHooks.plan(pods, options.hooks());
        List<String> excludedPaths = source.isBlock()
                ? List.of()
                : PathExclusions.of(options.excludedPaths(), claimTree).patterns();
        return new Copy(
                claim,
                volume,
                pods,
                node,
                snapshotClass,
                excludedPaths,
                hooks.hooks(),
                hooks.warnings(),
                warnings,
                options.pause()
                        .obstacle(claimTree, podTrees, !hooks.hooks().isEmpty())
                        // The pause waits for that.
                        .filter(why -> why.message() != PauseMessage.PAUSE_POD_STARTING
                                || !PauseRules.passes(why, claimTree, podTrees)));
    }

    /**
     * Refuses a block volume that is in use, because changes to a device cannot be detected while it is read.
     *
     * @throws Problem if it is one
     */
    public static void requireUnusedIfBlock(VolumeSource source, List<? extends JsonNode> users) {
        if (source.isBlock() && !users.isEmpty()) {
            throw new Problem(ExitCode.FAILED, PlanMessage.BLOCK_IN_USE, VolumeApi.name(users.getFirst()));
        }
    }

    /**
     * Refuses a PVC whose data a restore has partly overwritten.
     *
     * @throws Problem if it is one
     */
    public static void requireNotBeingRestored(KubeObject claim) {
        String restore = DataMarks.incompleteSince(claim);
        if (!restore.isEmpty()) {
            throw new Problem(ExitCode.FAILED, PlanMessage.CLAIM_BEING_RESTORED, restore);
        }
    }

    /** The storage class of a PV that any new PVC of that class could bind; empty if the PV is bound or reserved. */
    public static Optional<String> availableIn(JsonNode volume) {
        return Optional.of(volume.at("/spec/storageClassName").asText(""))
                .filter(_ -> !volume.path("spec").hasNonNull("claimRef"));
    }

    private String nodeWithPath(
            NodeHosts hosts, JsonNode claim, JsonNode volume, List<ObjectNode> pods, List<LocalizedMessage> warnings) {
        options.system()
                .check(
                        VolumeApi.name(volume),
                        VolumeSource.of(volume).nodePath().orElseThrow());
        String node = VolumePath.nodeOf(hosts, volume, claim, pods);
        hosts.requireHost(node);
        if (pods.stream().map(Pods::node).anyMatch(other -> !other.isEmpty() && !other.equals(node))) {
            warnings.add(LocalizedMessage.of(PlanWarning.PATH_ON_SEVERAL_NODES, node));
        }
        return node;
    }

    /** The node on which a Pod has mounted the volume; empty if a helper Pod has to mount it. */
    private static Optional<String> nodeWithMount(NodeHosts hosts, JsonNode claim, List<ObjectNode> pods) {
        List<String> nodes =
                pods.stream().map(Pods::node).filter(node -> !node.isEmpty()).toList();
        Optional<String> usable = nodes.stream().filter(hosts::isUsable).findFirst();
        if (usable.isPresent() || nodes.isEmpty() || HelperPod.isShared(claim)) {
            return usable;
        }
        hosts.requireHost(nodes.getFirst());
        return Optional.of(nodes.getFirst());
    }

    private static void requireNodeForHelper(NodeHosts hosts, JsonNode volume) {
        List<String> nodes = hosts.canMount(volume);
        if (nodes.isEmpty()) {
            throw new Problem(ExitCode.FAILED, MountMessage.NODE_GONE, VolumeApi.name(volume));
        }
        if (nodes.stream().noneMatch(hosts::isUsable)) {
            nodes.forEach(hosts::requireHost);
            throw new Problem(ExitCode.FAILED, PlanMessage.NO_READY_NODE, nodes.getFirst());
        }
    }
}
