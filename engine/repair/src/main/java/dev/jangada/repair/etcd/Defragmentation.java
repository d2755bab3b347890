package dev.jangada.repair.etcd;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.procedure.RepairDraft;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plans the defragmentation of a healthy etcd, and of the one for events. It does not compact, so no revision is lost. */
public final class Defragmentation {

    /** Source: etcd's changelog of 3.5.6: before it, a member that crashes during a defragmentation applies entries twice. */
    private static final Pattern UNSAFE_VERSIONS = Pattern.compile("3\\.5\\.[0-5](\\D.*)?");

    /** With fewer members, clients have no other member, or that one no quorum of its own. */
    private static final int MIN_MEMBERS_WITHOUT_OUTAGE = 3;

    private Defragmentation() {}

    /** Adds the steps, or why the cluster is not healthy enough for them. */
    public static void plan(Diagnosis diagnosis, RepairDraft draft) {
        Observation observation = diagnosis.observation();
        List<LocalizedMessage> obstacles = obstacles(diagnosis);
        obstacles.forEach(draft::obstacle);
        if (!obstacles.isEmpty()) {
            return;
        }
        for (Store store : Store.values()) {
            List<Database> databases = Database.of(store, observation);
            if (databases.isEmpty()) {
                continue;
            }
            databases.forEach(
                    database -> requireSpace(draft, database, database.status().dbSizeInUse()));
            Database leader = databases.getLast();
            draft.warning(
                    EtcdWarning.EXPECTED_SIZE,
                    store.label(),
                    Database.mebibytes(leader.status().dbSize()),
                    Database.mebibytes(leader.status().dbSizeInUse()));
            if (SpaceSteps.isNearQuota(leader.status().dbSizeInUse(), leader.quota())) {
                var _ = KindSizes.describe(store, leader, draft);
            }
            if (databases.size() < MIN_MEMBERS_WITHOUT_OUTAGE) {
                draft.warning(EtcdWarning.FEW_MEMBERS, store.label(), databases.size());
            }
            add(draft, store, databases);
        }
    }

    /** Adds an obstacle unless a copy of this size fits beside a database. */
    static void requireSpace(RepairDraft draft, Database database, long copyBytes) {
        SpaceSteps.lackOfSpace(
                        draft.access().hosts().get(database.host().name()).asRoot(), database.installation(), copyBytes)
                .ifPresent(draft::obstacle);
    }

    /** What keeps a member from being spared for a while. */
    static List<LocalizedMessage> obstacles(Diagnosis diagnosis) {
        Observation observation = diagnosis.observation();
        List<LocalizedMessage> outages = diagnosis.causes().stream()
                .filter(Cause::isOutage)
                .map(cause -> EtcdMessage.NOT_HEALTHY.of(cause.headline()))
                .toList();
        if (!outages.isEmpty()) {
            return outages;
        }
        return Stream.of(Store.values())
                .filter(store -> store == Store.MAIN
                        || observation.hosts().stream()
                                .anyMatch(host -> store.on(host.facts()).isPresent()))
                .filter(store -> {
                    long healthy = Database.healthy(store, observation).size();
                    return healthy == 0
                            || healthy < store.in(observation).orElseThrow().size();
                })
                .map(store -> EtcdMessage.MEMBERS_MISSING.of(store.label()))
                .toList();
    }

    /** Adds the step itself, with a warning for the etcd versions in which it has a risk. */
    static void add(RepairDraft draft, Store store, List<Database> databases) {
        databases.stream()
                .map(database -> database.status().version())
                .filter(Defragmentation::isUnsafe)
                .distinct()
                .forEach(version -> draft.warning(EtcdWarning.UNSAFE_VERSION, version));
        SpaceSteps.add(draft, SpaceSteps.DEFRAGMENT, store, databases);
    }

    static boolean isUnsafe(String version) {
        return UNSAFE_VERSIONS.matcher(version).matches();
    }
}
