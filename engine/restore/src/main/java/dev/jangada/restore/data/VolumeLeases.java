package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.KubeObject;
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
import dev.jangada.restore.Restores;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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

    /** Annotation with the names of the PVCs, separated by commas. */
    private static final String PVCS = "jangada.dev/pvcs";

    private final RestoreFolder folder;
    private final String machine;
    private final Leases leases;
    private final String name = "jangada-restore-" + UUID.randomUUID();
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();
    private Optional<Background<Boolean>> renewal = Optional.empty();

    private VolumeLeases(RestoreFolder folder, String machine, Leases leases) {
        this.machine = machine;
        this.folder = folder;
        this.leases = leases;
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
        var leases = new Leases(new TargetObjects(target, requests));
        var locks = new VolumeLeases(folder, key.machine(), leases);
        SortedMap<String, Set<String>> wanted = wanted(plan, folder);
        // An undo can release the reserved volumes of a namespace that is gone.
        wanted.keySet().removeIf(namespace -> !leases.canBeIn(namespace));
        if (wanted.isEmpty()) {
            return locks;
        }
        try {
            locks.renewal = Optional.of(Background.start(locks::renewForever));
            wanted.forEach(locks::create);
            wanted.forEach((namespace, pvcs) ->
                    locks.others(namespace, pvcs).forEach(other -> locks.takeOver(other, plan, listener)));
            return locks;
        } catch (RuntimeException e) {
            locks.close();
            throw e instanceof Problem refused && refused.is(RestoreMessage.REFUSED)
                    ? new Problem(ExitCode.FAILED, RestoreMessage.LEASE_REFUSED, refused)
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
        return Leases.key(namespace, name);
    }

    private void create(String namespace, Set<String> pvcs) {
        ObjectNode lease = Leases.manifest(key(namespace), DataMarks.RESTORE_LABEL, folder.id());
        DataMarks.annotations(lease).put(PVCS, String.join(",", pvcs)).put(Leases.MACHINE, machine);
        Leases.hold(lease, folder.id());
        namespaces.add(namespace);
        leases.create(lease);
    }

    private List<KubeObject> others(String namespace, Set<String> pvcs) {
        return leases.list(namespace, DataMarks.RESTORE_LABEL).stream()
                .filter(lease -> !lease.key().equals(key(namespace)) && !Collections.disjoint(pvcsOf(lease), pvcs))
                .toList();
    }

    private static List<String> pvcsOf(KubeObject lease) {
        return List.of(DataMarks.annotation(lease.tree(), PVCS).split(","));
    }

    private void takeOver(KubeObject lease, Plan plan, RestoreListener listener) {
        String holder = DataMarks.restoreOf(lease);
        Consumer<Duration> onWait = left ->
                listener.onWait(Reason.of(RestoreMessage.AWAITING_LEASE, holder, Long.toString(left.toSeconds())));
        // One that is gone belongs to a restore that has ended since this plan was made.
        if (!hasEnded(lease, plan) && !leases.awaitExpiry(lease, onWait)) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RestoreMessage.VOLUMES_BUSY,
                    holder,
                    lease.namespace(),
                    String.join(", ", pvcsOf(lease)));
        }
        leases.delete(lease);
    }

    /** The lock of a restore on this machine shows whether it runs. The steps of a move have no such neighbours, but share its lock. */
    private boolean hasEnded(KubeObject lease, Plan plan) {
        String holder = DataMarks.restoreOf(lease);
        return DataMarks.annotation(lease.tree(), Leases.MACHINE).equals(machine)
                && (holder.equals(folder.id())
                        || new JournalFolders(folder.path().resolve("..").normalize())
                                .find(holder)
                                .map(other -> !other.isRunning())
                                .orElseGet(() -> Restores.undoneBy(plan).anyMatch(holder::equals)));
    }

    private boolean renewForever() {
        while (true) {
            Backoff.sleep(Leases.RENEWAL_INTERVAL);
            forEachLease(lease -> leases.update(lease, tree -> Leases.hold(tree, folder.id())));
        }
    }

    /** Whether another restore has taken over the PVCs of a namespace, because this one was silent for too long. */
    boolean isLost(String namespace) {
        return namespaces.contains(namespace) && leases.find(key(namespace)).isEmpty();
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
        } catch (Problem failure) {
            System.getLogger(VolumeLeases.class.getName()).log(System.Logger.Level.DEBUG, "leases", failure);
        }
    }

    @Override
    public void close() {
        renewal.ifPresent(Background::close);
        Interruption.postponedFor(() -> forEachLease(lease -> leases.find(lease).ifPresent(leases::delete)));
    }
}
