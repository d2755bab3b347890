package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Watched;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.sanitize.DrillNamespaces;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.mount.HelperPodSpec;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.VolumeBackup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The temporary namespace with the copy of one workload. Create it, and then start it. Closing it deletes everything. */
final class DrillNamespace implements AutoCloseable {

    /** Indexes and the log make a database larger than its dump. */
    private static final int DUMP_GROWTH = 3;

    private final WorkloadDrill.Context context;
    private final VolumeApi api;
    private final DrillPlan plan;
    private final StoredWorkload workload;
    private final Duration limit;
    private final Statements statements;
    private final ObjectNode namespace = TemporaryObjects.named(VolumeApi.NAMESPACE, "", DrillNamespaces.PREFIX);
    private final DrillPodSpec spec;
    private final TemporaryObjects temporary;
    private final Map<String, VolumeAccess.OpenVolume> volumes = new HashMap<>();
    private @Nullable DrillPod pod;
    private @Nullable DrillNode node;

    /** Creates nothing in the cluster yet. */
    DrillNamespace(WorkloadDrill.Context context, DrillPlan plan, Duration limit, Statements statements) {
        this.context = context;
        this.api = context.api();
        this.plan = plan;
        this.workload = plan.workload().withPod(plan.pod());
        this.limit = limit;
        this.statements = statements;
        this.spec = new DrillPodSpec(
                workload,
                new DrillVolumes(api, context.objects()).claims(workload, name()),
                DrillPodSpec.domain(context.objects()));
        this.temporary = new TemporaryObjects(
                api, context.stateFolder(), context.storage().warnings());
    }

    private String name() {
        return VolumeApi.name(namespace);
    }

    /** Creates everything, with the backed-up files in the volumes, and returns how long that took. */
    Duration createWithFiles() {
        long begun = System.nanoTime();
        create(workload.files().values().stream()
                .map(context.planned())
                .mapToLong(StoredData::bytes)
                .sum());
        workload.files().forEach(this::fill);
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Creates everything, with empty volumes that have room for a dump. */
    void createFor(LoadableDump dump) {
        create(Math.max(workload.bytes(), DUMP_GROWTH * dump.bytes()));
    }

    /**
     * Creates the namespace and its objects, and waits until the empty volumes are mounted.
     *
     * @param bytes how much data they will get
     */
    private void create(long bytes) {
        statements.step(WorkloadMessage.WHILE_RESTORING);
        namespace.withObject("/metadata/labels").put("pod-security.kubernetes.io/enforce", "baseline");
        ObjectNode created = temporary.create(VolumeApi.NAMESPACE, namespace);
        var _ = api.create(VolumeApi.NETWORK_POLICY, denyAll());
        ObjectNode manifest = spec.manifest(name(), context.hosts(), limit);
        HelperPodSpec.setController(manifest, VolumeApi.NAMESPACE, created);
        // Without its PVCs and Secrets, the Pod cannot start before it has been checked.
        ObjectNode admitted = api.refresh(VolumeApi.POD, temporary.create(VolumeApi.POD, manifest))
                .orElseThrow(() -> new Problem(ExitCode.FAILED, WorkloadMessage.POD_ENDED, "deleted"));
        PodIsolation.addition(manifest, admitted).ifPresent(field -> {
            throw new Problem(ExitCode.REFUSED, WorkloadMessage.CHANGED_BY_ADMISSION, field);
        });
        statements
                .secrets()
                .hide(PodConfiguration.copy(
                        context.objects(),
                        workload.namespace(),
                        manifest,
                        api,
                        context.hasAllObjects() ? ExitCode.CORRUPT : ExitCode.FAILED)
                        .stream());
        spec.claims().values().forEach(claim -> temporary.create(VolumeApi.PVC, claim));
        var waiting = new DrillPod(api, workload, plan.databases(), admitted, statements);
        DrillNode found = waiting.awaitGate(context.hosts(), spec.claims().values());
        spec.claims().forEach((name, claim) -> volumes.put(name, open(waiting, found, claim, bytes)));
        pod = waiting;
        node = found;
    }

    /** A second line of defense, where the network plugin enforces it. */
    private ObjectNode denyAll() {
        ObjectNode policy = TemporaryObjects.named(VolumeApi.NETWORK_POLICY, name(), "deny-all");
        policy.withObject("/spec/podSelector");
        policy.withArray("/spec/policyTypes").add("Ingress").add("Egress");
        return policy;
    }

    private VolumeAccess.OpenVolume open(DrillPod mounting, DrillNode host, ObjectNode manifest, long bytes) {
        ObjectNode claim = api.get(VolumeApi.PVC, name(), VolumeApi.name(manifest))
                .orElseThrow(() -> new Problem(ExitCode.FAILED, WorkloadMessage.POD_ENDED, "deleted"));
        String volumeName = claim.at("/spec/volumeName").asText();
        ObjectNode volume = api.get(VolumeApi.PV, "", volumeName)
                .filter(bound -> TemporaryObjects.isProvisionedFor(bound, claim))
                .orElseThrow(() -> new Problem(ExitCode.REFUSED, WorkloadMessage.VOLUME_NOT_NEW, volumeName));
        VolumePath path = VolumePath.ofPod(context.hosts(), mounting.object(), volume, context.system());
        if (!TreeRestore.isEmpty(path.location(VolumeSource.of(volume), ExcludedPaths.NONE)
                .directory(path.host().root()))) {
            // Without its provisioner's mark, it is retained by this run and by those that clean up after it.
            ObjectNode patch = Json.object();
            patch.withObject("/metadata/annotations").putNull(TemporaryObjects.PROVISIONED_BY);
            patch.putObject("spec").put("persistentVolumeReclaimPolicy", "Retain");
            api.patch(VolumeApi.PV, "", volumeName, patch);
            throw new Problem(ExitCode.REFUSED, WorkloadMessage.VOLUME_NOT_NEW, volumeName);
        }
        host.requireSpace(path, VolumeSource.capacity(volume), bytes);
        return new NodeVolumes(api.live(), context.hosts(), context.system(), false, context.storage())
                .open(KubeObject.of(mounting.object()), KubeObject.of(claim), KubeObject.of(volume));
    }

    /** Writes the backup of a PVC into its copy. That keeps the volume mounted, so it stops with the Pod. */
    private void fill(String claim, VolumeBackup backup) {
        VolumeAccess.OpenVolume volume = Objects.requireNonNull(volumes.get(claim));
        StoredData files = context.planned().apply(backup);
        Watched.by(Objects.requireNonNull(pod)::requireNotDeleted)
                .run(() -> volume.write(files, List.of(), (_, _) -> {}));
        files.replay().filter(log -> log.bytes() > 0).ifPresent(log -> statements.replayed(log.bytes(), files.time()));
    }

    /** Cuts the network of the Pod, and lets its containers start. */
    DataCheck start(DataCheck.Limits limits) {
        statements.step(WorkloadMessage.WHILE_STARTING);
        Objects.requireNonNull(node).isolateAndStart();
        return new DataCheck(PodExec.of(api.live()), plan, Objects.requireNonNull(pod), node, limits, statements);
    }

    /** The images that were not pulled. */
    List<String> imagesWithoutPull() {
        return spec.imagesWithoutPull();
    }

    /** Does not wait, so that Kubernetes removes it while the next workload is restored. */
    @Override
    public void close() {
        temporary.closeWithoutWaiting();
    }
}
