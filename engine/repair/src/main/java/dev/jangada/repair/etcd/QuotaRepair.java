package dev.jangada.repair.etcd;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStepType;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the NOSPACE alarm, and clears it after a compaction and a defragmentation. */
public final class QuotaRepair implements Detector, Repair {

    static final String CODE = "etcd-nospace";

    /** From here on, clearing the alarm is no repair: it returns within minutes. */
    private static final int FULL_PERCENT = 95;

    /** They exit when they cannot write, and the kubelet delays their restarts. */
    private static final List<Component> WRITERS =
            List.of(Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER);

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        // etcd refuses to compact with a CORRUPT alarm, and the history shows how members differ.
        if (earlier.has(DamagedMembers.DIVERGED)) {
            return List.of();
        }
        return full(observation).map(store -> cause(store, observation)).toList();
    }

    /** The clusters with the alarm, or about to raise it. Without a quorum, something else must be repaired first. */
    private static Stream<Store> full(Observation observation) {
        return Stream.of(Store.values())
                .filter(store ->
                        store.in(observation).filter(etcd -> !etcd.isSplit()).isPresent())
                .filter(store -> {
                    List<Database> databases = Database.healthy(store, observation);
                    // While the cluster still accepts writes, its last spare member is not put at risk.
                    return hasAlarm(store, observation)
                            ? !databases.isEmpty()
                            : isComplete(store, observation)
                                    && databases.stream().anyMatch(QuotaRepair::isAlmostFull);
                });
    }

    private static boolean isComplete(Store store, Observation observation) {
        return Database.healthy(store, observation).size()
                >= store.in(observation).orElseThrow().size();
    }

    /** A larger database without an alarm shows that its real quota is not known. */
    private static boolean isAlmostFull(Database database) {
        long size = database.status().dbSize();
        return size >= database.quota() / 100 * FULL_PERCENT && size <= database.quota();
    }

    private static boolean hasAlarm(Store store, Observation observation) {
        return store.in(observation).orElseThrow().alarms().stream()
                .anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE);
    }

    private static Cause cause(Store store, Observation observation) {
        Cause cause = Cause.of(
                        CODE,
                        List.of(),
                        (hasAlarm(store, observation) ? EtcdMessage.NOSPACE : EtcdMessage.ALMOST_FULL)
                                .of(store.label()),
                        new Remedy.Repair(CODE, EtcdMessage.NOSPACE_REMEDY.of()))
                .withEvidence(Database.of(store, observation).stream()
                        .sorted(Comparator.comparing(database -> database.host().name()))
                        .map(database -> EtcdMessage.DATABASE_SIZE.of(
                                database.host().name(),
                                Database.mebibytes(database.status().dbSize()),
                                Database.mebibytes(database.status().dbSizeInUse()),
                                Database.mebibytes(database.quota())))
                        .toList());
        if (store == Store.EVENTS) {
            return cause.replacing("events-etcd");
        }
        if (hasAlarm(store, observation)) {
            cause = cause.stopping(observation.hosts(), WRITERS.toArray(Component[]::new));
        }
        return cause.replacing(CODE, "etcd-near-quota", "etcd-near-usual-quota", "etcd-fragmented");
    }

    @Override
    public String code() {
        return CODE;
    }

    @Override
    public List<RepairStepType> steps() {
        return List.of(SpaceSteps.COMPACT, SpaceSteps.DEFRAGMENT, SpaceSteps.DISARM);
    }

    /** The size of the copy is only estimated here, so that no history is discarded in vain. The step checks it again. */
    @Override
    public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
        full(observation).forEach(store -> {
            List<Database> databases = Database.healthy(store, observation);
            long objectBytes = KindSizes.describe(store, databases.getFirst(), draft);
            databases.forEach(database -> Defragmentation.requireSpace(
                    draft, database, Math.min(objectBytes, database.status().dbSizeInUse())));
            draft.warning(EtcdWarning.HISTORY_IS_LOST, store.label());
            if (!isComplete(store, observation)) {
                draft.warning(EtcdWarning.MEMBERS_SKIPPED, store.label());
            }
            SpaceSteps.add(draft, SpaceSteps.COMPACT, store, databases);
            Defragmentation.add(draft, store, databases);
            SpaceSteps.add(draft, SpaceSteps.DISARM, store, databases);
        });
        for (ObservedHost host : observation.hosts(HostRole.CONTROL_PLANE)) {
            draft.restart(
                    List.of(host.name()),
                    WRITERS.stream()
                            .filter(component -> host.pod(component)
                                    .filter(StaticPod::isDown)
                                    .isPresent())
                            .map(Component::program)
                            .toList());
        }
    }
}
