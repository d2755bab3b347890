package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Plan;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.Restores;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Keeps two restores from changing one PVC, even from different machines. A running restore has a Lease in each namespace, which names its
 * PVCs. It creates that before it looks for others, so of two that begin together at least one sees the other. Thread-safe.
 */
public final class VolumeLeases implements AutoCloseable {

    private static final GroupKind LEASE = new GroupKind("coordination.k8s.io", "Lease");

    /** Annotation with the names of the PVCs, separated by commas. */
    private static final String PVCS = "jangada.dev/pvcs";

    /** Annotation with the {@link FingerprintKey#id}. The ID of a restore is unique only on its machine. */
    private static final String MACHINE = "jangada.dev/machine";

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(5);

    /** Longer than the 90 seconds after which a node ends the writes of a process that has gone silent. */
    private static final Duration LEASE_DURATION = Duration.ofMinutes(2);

    private static final DateTimeFormatter MICRO_TIME =
            new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

    private final RestoreFolder folder;
    private final String machine;
    private final TargetObjects objects;
    private final String name = "jangada-restore-" + UUID.randomUUID();
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();
    private Optional<Background<Boolean>> renewal = Optional.empty();

    private VolumeLeases(RestoreFolder folder, String machine, TargetObjects objects) {
        this.machine = machine;
        this.folder = folder;
        this.objects = objects;
    }

    /**
     * Locks the existing PVCs whose data or volume a plan has yet to change. If a restore that has one of them has gone silent, this waits
     * until its Lease expires.
     *
     * @throws Problem if another restore is working on one of them ({@link ExitCode#REFUSED}), or the API server refuses
     */
    public static VolumeLeases acquire(
            Plan plan,
            RestoreFolder folder,
            FingerprintKey key,
            RestoreTarget target,
            Requests requests,
            RestoreListener listener) {
        var leases = new VolumeLeases(folder, key.id(), new TargetObjects(target, requests));
        SortedMap<String, Set<String>> wanted = wanted(plan, folder);
        // An undo can release the reserved volumes of a namespace that is gone.
        wanted.keySet()
                .removeIf(namespace -> target.kind(RestoredKinds.NAMESPACE)
                        .flatMap(kind -> target.get(kind, "", namespace))
                        .filter(found -> !HeldPvcs.isTerminating(found))
                        .isEmpty());
        if (wanted.isEmpty()) {
            return leases;
        }
        try {
            leases.renewal = Optional.of(Background.start(leases::renewForever));
            wanted.forEach(leases::create);
            wanted.forEach((namespace, pvcs) ->
                    leases.others(namespace, pvcs).forEach(other -> leases.takeOver(other, plan, listener)));
            return leases;
        } catch (RuntimeException e) {
            leases.close();
            throw e instanceof DataFailure refused
                    ? new Problem(
                            ExitCode.FAILED,
                            RestoreMessage.LEASE_REFUSED,
                            refused.reason().toProblem(ExitCode.FAILED))
                    : e;
        }
    }

    private static SortedMap<String, Set<String>> wanted(Plan plan, RestoreFolder folder) {
        var wanted = new TreeMap<String, Set<String>>();
        if (plan.header().options().has(RestoreFlag.VOLUME_DATA)) {
            RestoreProgress progress = RestoreProgress.of(folder.journal());
            plan.entries((entry, number) -> {
                if (entry.writesData()
                        && entry.isDataOnly()
                        && entry.action() == Action.CHANGE
                        && !progress.isDone(number)) {
                    wanted.computeIfAbsent(entry.namespace(), _ -> new TreeSet<>())
                            .add(entry.name());
                }
            });
        }
        return wanted;
    }

    private ObjectKey key(String namespace) {
        return new ObjectKey(LEASE, namespace, name);
    }

    private void create(String namespace, Set<String> pvcs) {
        ObjectNode lease =
                Json.object().put("apiVersion", "coordination.k8s.io/v1").put("kind", LEASE.kind());
        lease.putObject("metadata").put("namespace", namespace).put("name", name);
        DataMarks.labels(lease).put(DataMarks.RESTORE_LABEL, folder.id());
        DataMarks.annotations(lease).put(PVCS, String.join(",", pvcs)).put(MACHINE, machine);
        lease.putObject("spec")
                .put("holderIdentity", folder.id())
                .put("leaseDurationSeconds", LEASE_DURATION.toSeconds());
        renew(lease);
        namespaces.add(namespace);
        var _ = objects.create(lease);
    }

    private List<KubeObject> others(String namespace, Set<String> pvcs) {
        return TargetObjects.list(
                objects.target().source(),
                LEASE,
                namespace,
                LabelSelector.of(DataMarks.RESTORE_LABEL),
                lease -> !lease.key().equals(key(namespace)) && !Collections.disjoint(pvcsOf(lease), pvcs));
    }

    private static List<String> pvcsOf(KubeObject lease) {
        return List.of(DataMarks.annotation(lease.tree(), PVCS).split(","));
    }

    private void takeOver(KubeObject lease, Plan plan, RestoreListener listener) {
        String holder = DataMarks.restoreOf(lease);
        Duration left = hasEnded(lease, plan) ? Duration.ZERO : LEASE_DURATION.minus(age(lease));
        if (left.isPositive()) {
            listener.onWait(Reason.of(RestoreMessage.AWAITING_LEASE, holder, Long.toString(left.toSeconds())));
        }
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        while (pauses.elapsed().compareTo(left) < 0) {
            pauses.sleep();
            // One that is gone belongs to a restore that has ended since this plan was made.
            if (!objects.find(lease.key())
                    .map(KubeObject::resourceVersion)
                    .equals(Optional.of(lease.resourceVersion()))) {
                throw new Problem(
                        ExitCode.REFUSED,
                        RestoreMessage.VOLUMES_BUSY,
                        holder,
                        lease.namespace(),
                        String.join(", ", pvcsOf(lease)));
            }
        }
        objects.requestDeletion(lease);
    }

    /** The lock of a restore on this machine shows whether it runs. The steps of a move have no such neighbours, but share its lock. */
    private boolean hasEnded(KubeObject lease, Plan plan) {
        String holder = DataMarks.restoreOf(lease);
        return DataMarks.annotation(lease.tree(), MACHINE).equals(machine)
                && (holder.equals(folder.id())
                        || new JournalFolders(folder.path().resolve("..").normalize())
                                .find(holder)
                                .map(other -> !other.isRunning())
                                .orElseGet(() -> Restores.undoneBy(plan).anyMatch(holder::equals)));
    }

    /** By the clock of the API server, because those of two workstations can differ. */
    private Duration age(KubeObject lease) {
        return lease.tree().at("/metadata/managedFields").findValuesAsText("time").stream()
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .flatMap(renewed -> objects.target().now().map(now -> Duration.between(renewed, now.time())))
                .orElse(Duration.ZERO);
    }

    private static void renew(ObjectNode lease) {
        lease.withObjectProperty("spec").put("renewTime", MICRO_TIME.format(Instant.now()));
    }

    private boolean renewForever() {
        while (true) {
            Backoff.sleep(RENEWAL_INTERVAL);
            forEachLease(lease -> objects.update(lease, VolumeLeases::renew));
        }
    }

    /** Whether another restore has taken over the PVCs of a namespace, because this one was silent for too long. */
    boolean isLost(String namespace) {
        return namespaces.contains(namespace) && objects.find(key(namespace)).isEmpty();
    }

    /** @throws DataFailure if the Lease of a namespace {@link #isLost} */
    void require(String namespace) {
        if (isLost(namespace)) {
            throw new DataFailure(RestoreMessage.DATA_TAKEN_OVER);
        }
    }

    /** The restore itself reports an API server that fails, and a Lease that stays expires. */
    private void forEachLease(Consumer<ObjectKey> work) {
        try {
            namespaces.stream().map(this::key).forEach(work);
        } catch (DataFailure | Problem failure) {
            System.getLogger(VolumeLeases.class.getName()).log(System.Logger.Level.DEBUG, "leases", failure);
        }
    }

    @Override
    public void close() {
        renewal.ifPresent(Background::close);
        Interruption.postponedFor(
                () -> forEachLease(lease -> objects.find(lease).ifPresent(objects::requestDeletion)));
    }
}
