package dev.jangada.operations.repository.contents;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.KeepRules;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Why the backups of a listing stay under the retention rules in the settings. Lists and pages show it; no removal relies on it. */
public final class KeptBackups {

    /** How much is read to find the reasons. */
    public enum Depth {
        /** Only the listing. That omits the reasons of recorded changes, and of the arrival in a copy. */
        LISTED,
        /** All that {@code backup forget} reads: also the change log, and the manifests of the backups in its period. */
        ALL
    }

    private final Map<String, List<KeepReason>> reasons = new HashMap<>();

    KeptBackups(Cluster cluster, BackupListing listing, Depth depth) {
        RepositoryCatalog catalog = listing.catalog();
        Instant now = listing.time().clock();
        List<SourceUse> unstored = new SourcesInUse(cluster).unstored();
        var byCluster = new HashMap<String, Map<Id, Snapshot>>();
        listing.backups().forEach(backup -> byCluster.computeIfAbsent(backup.cluster(), _ -> new LinkedHashMap<>()));
        catalog.snapshots().forEach((id, snapshot) -> {
            Map<Id, Snapshot> own = byCluster.get(snapshot.host());
            if (own != null) {
                own.put(id, snapshot);
            }
        });
        byCluster.forEach((name, snapshots) -> {
            // The rules of another cluster are in its own settings, so they are unknown here.
            boolean isOwn = cluster.name().map(name::equals).orElse(true);
            RetentionPolicy policy = isOwn ? ConfiguredRetention.of(cluster.retention()) : RetentionPolicy.NONE;
            switch (depth) {
                case LISTED -> {
                    KeepList list = new KeepRules(
                                    catalog.repository(),
                                    snapshots,
                                    listing.savedAt(),
                                    Optional.of(name),
                                    now,
                                    unstored)
                            .listed(policy);
                    list.ids().forEach(id -> add(id, list.reasons(id), isOwn));
                }
                case ALL ->
                    new BackupForgetter(catalog.repository(), catalog::log, unstored)
                            .plan(policy, Optional.of(name), now)
                            .kept()
                            .forEach(kept -> add(kept.backup().id(), kept.reasons(), isOwn));
            }
        });
    }

    private void add(String id, List<KeepReason> found, boolean areRulesKnown) {
        reasons.put(
                id,
                found.stream()
                        .filter(reason -> areRulesKnown || reason != KeepReason.Safety.NO_RULE)
                        .toList());
    }

    /** All reasons that were found for a backup. */
    public List<KeepReason> reasons(Backup backup) {
        return reasons.getOrDefault(backup.id().toString(), List.of());
    }

    /** Whether a hold keeps a backup. */
    public boolean isHeld(Backup backup) {
        return reasons(backup).stream().anyMatch(KeptBackups::isHold);
    }

    /** The reasons that a narrow list shows: holds, unfinished operations, and those that keep a backup which neither the retention rules nor a pin keep. */
    public List<KeepReason> unusual(Backup backup) {
        boolean isExpected = reasons(backup).stream().anyMatch(KeptBackups::isChosenByUser);
        return reasons(backup).stream()
                .filter(reason -> !isExpected || isHold(reason) || reason instanceof KeepReason.InUse)
                .toList();
    }

    private static boolean isHold(KeepReason reason) {
        return reason instanceof KeepReason.Held
                || reason == KeepReason.Safety.DOUBTFUL_CLOCK
                || reason == KeepReason.Safety.LAST_MOMENT;
    }

    private static boolean isChosenByUser(KeepReason reason) {
        return switch (reason) {
            case KeepReason.Counted _, KeepReason.Within _, KeepReason.Tagged _, KeepReason.Pinned _ -> true;
            case KeepReason.InUse _, KeepReason.Held _, KeepReason.LastStart _, KeepReason.Volume _ -> false;
            case KeepReason.Safety safety -> safety == KeepReason.Safety.NO_RULE;
        };
    }
}
