package dev.jangada.backup;

import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Span;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterHistory;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.retention.HeldBackups;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepList.Entry;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.Retention;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies every rule that keeps backups to a listing of a repository. A new rule is a line in {@link #list}, and then counts for both ways of
 * removal and for all lists. The rules are defined in {@code docs/design/retention.md}. Not thread-safe.
 */
public final class KeepRules {

    /**
     * The backups that the change log of a cluster needs.
     *
     * @param first those at which a period of recorded moments begins
     * @param expiry what is removed from the log; empty if it stays as it is
     */
    record ChangeBases(Set<Id> first, Optional<ChangeExpiry> expiry) {
        static ChangeBases of(ChangeLog log, Optional<ChangeExpiry> expiry) {
            var first = new HashSet<Id>();
            for (Timeline timeline : log.timelines()) {
                for (Span span : timeline.spans()) {
                    log.bases(timeline, span)
                            .findFirst()
                            .ifPresent(base -> first.add(base.backup().id()));
                }
            }
            return new ChangeBases(first, expiry);
        }

        /** Only a first base refuses a removal by ID: without a later one, the changes are applied to the base before it. */
        List<Entry> entries() {
            var entries = new ArrayList<Entry>();
            expiry.flatMap(ChangeExpiry::held)
                    .ifPresent(id -> entries.add(new Entry(id.toString(), KeepReason.Safety.LAST_MOMENT, false)));
            for (Id id : expiry.map(ChangeExpiry::bases).orElse(first)) {
                entries.add(new Entry(id.toString(), KeepReason.Safety.FOR_CHANGES, first.contains(id)));
            }
            return entries;
        }
    }

    private final Backups store;
    private final Map<Id, Snapshot> snapshots;
    private final Map<Id, Instant> savedAt;
    private final Instant now;
    private final List<EvidenceEntry> auditRecords;
    private final Map<String, List<Backup>> byCluster;
    private final Map<String, BackupHolds> holds = new HashMap<>();
    private final Retention retention;
    private final List<SourceUse> uses;

    /**
     * Reads nothing but the manifests of a few backups that early releases have made.
     *
     * @param snapshots all snapshots of the repository
     * @param savedAt when the storage received each of them
     * @param cluster whose backups; of all clusters if empty
     * @param now the time of this machine's clock
     * @param unstored the uses that only this machine knows of
     */
    public KeepRules(
            Repository repository,
            Map<Id, Snapshot> snapshots,
            Map<Id, Instant> savedAt,
            Optional<String> cluster,
            Instant now,
            List<SourceUse> unstored) {
        this.store = new Backups(repository);
        this.snapshots = snapshots;
        this.savedAt = savedAt;
        this.now = now;
        this.auditRecords = EvidenceStore.list(snapshots, Optional.empty());
        List<Backup> backups = Backups.among(snapshots, cluster);
        this.byCluster =
                backups.stream().collect(Collectors.groupingBy(Backup::cluster, TreeMap::new, Collectors.toList()));
        TrustedTime time = TrustedTime.of(now, backups, savedAt);
        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, cluster), time);
        this.uses = Stream.concat(evidence.uses().stream(), unstored.stream()).toList();
        Map<Id, String> uids = unconfirmedUids(time.correctlyDated(backups), store);
        this.retention = new Retention(
                backups.stream()
                        .map(backup -> evidence.candidate(backup, time).withUid(uids.getOrDefault(backup.id(), "")))
                        .toList(),
                evidence.references(backups),
                Retention.DEFAULT_EVIDENCE_KEPT,
                time);
    }

    /** The reasons that the listing tells by itself: all but those of recorded changes, and of the arrival in a copy. */
    public KeepList listed(RetentionPolicy policy) {
        return list(policy, clusters(), List.of(), Set.of(), Set.of());
    }

    /**
     * The entries of all rules.
     *
     * @param withoutData the backups of applications whose volume data has expired
     */
    KeepList all(
            RetentionPolicy policy,
            Collection<String> clusters,
            List<ChangeBases> logs,
            Set<Id> made,
            Set<Id> withoutData) {
        KeepList list = list(policy, clusters, logs, made, withoutData);
        // The arrival of their volume data has been judged.
        KeepList judged =
                list.with(withoutData.stream().map(KeepRules::withVolumes).toList());
        return list.with(retention.byArrival(policy, judged, arrivals()));
    }

    /**
     * The first entry that refuses a removal by ID gives the message.
     *
     * @param clusters those whose pins, holds and drills are wanted
     * @param made the backups that the current run has made
     */
    private KeepList list(
            RetentionPolicy policy,
            Collection<String> clusters,
            List<ChangeBases> logs,
            Set<Id> made,
            Set<Id> withoutData) {
        var entries = new ArrayList<>(retention.byPolicy(policy));
        var evidence = new EvidenceIndex(auditRecords, TrustedTime.at(now));
        clusters.forEach(name -> entries.addAll(pinned(evidence, backups(name), certainly(name), now)));
        clusters.forEach(name -> entries.addAll(inUse(uses(name), backups(name))));
        clusters.forEach(name -> entries.addAll(held(name, policy).held()));
        clusters.forEach(name -> entries.addAll(lastStarts(name)));
        entries.addAll(retention.lastGood());
        entries.addAll(displacedByOtherClusters(policy, entries));
        followVolumes(entries, withoutData);
        logs.forEach(log -> entries.addAll(log.entries()));
        clusters.forEach(name -> entries.addAll(held(name, policy).inDoubt(backups(name))));
        clusters.forEach(name -> entries.addAll(held(name, policy).lastWritten()));
        made.forEach(id -> entries.add(new Entry(id.toString(), KeepReason.Safety.JUST_MADE, false)));
        return new KeepList(entries);
    }

    /** The rules of its volumes decide about the backup of an application, in place of the policy. */
    private void followVolumes(List<Entry> entries, Set<Id> withoutData) {
        Map<String, Id> ofApplications = byCluster.values().stream()
                .flatMap(List::stream)
                .filter(Backup::isOfApplication)
                .collect(Collectors.toMap(backup -> backup.id().toString(), Backup::id));
        entries.removeIf(entry ->
                ofApplications.containsKey(entry.id()) && entry.reason().isOfPeriod());
        ofApplications.values().stream()
                .filter(id -> !withoutData.contains(id))
                .forEach(id -> entries.add(withVolumes(id)));
    }

    private static Entry withVolumes(Id backup) {
        return new Entry(backup.toString(), KeepReason.Safety.WITH_VOLUMES, false);
    }

    /** When the real cluster has backups again, those of another one expire by the policy, but take the place of none. */
    private List<Entry> displacedByOtherClusters(RetentionPolicy policy, List<Entry> kept) {
        Set<String> own = byCluster.values().stream()
                .flatMap(named -> UidTag.withoutOtherClusters(named).stream())
                .map(backup -> backup.id().toString())
                .collect(Collectors.toSet());
        List<RetentionCandidate> candidates = retention.backups().stream()
                .filter(backup -> own.contains(backup.id()))
                .toList();
        if (candidates.size() == retention.backups().size()) {
            return List.of();
        }
        return new Retention(candidates, List.of(), retention.evidenceKept(), retention.time())
                .keepList(policy).entries().stream()
                        .filter(entry -> !kept.contains(entry))
                        .toList();
    }

    /**
     * The pinned backups. An explicit pin refuses a removal by ID.
     *
     * @param certainly the time by which a pin has certainly ended, which is before {@code now} while a clock is in doubt
     */
    static List<Entry> pinned(EvidenceIndex evidence, List<Backup> backups, Instant certainly, Instant now) {
        var entries = new ArrayList<Entry>();
        for (Backup backup : backups) {
            evidence.pin(backup, certainly)
                    .ifPresent(pin -> entries.add(new Entry(
                            backup.id().toString(),
                            new KeepReason.Pinned(pin),
                            pin.isExplicit() && pin.isActive(now))));
        }
        return entries;
    }

    /** The sources of unfinished operations. They refuse a removal by ID. */
    static List<Entry> inUse(List<SourceUse> uses, List<Backup> backups) {
        return uses.stream()
                .flatMap(use -> backups.stream()
                        .filter(use::isOf)
                        .map(backup -> new Entry(backup.id().toString(), use.reason(), true)))
                .toList();
    }

    /** The uses that keep something of a cluster. One ends with its backup, which only a forced removal takes. */
    public List<SourceUse> uses(String cluster) {
        return uses.stream()
                .filter(use -> backups(cluster).stream().anyMatch(use::isOf) && use.isActive(certainly(cluster)))
                .toList();
    }

    /** The backups from which the data of workloads last started. A workload that has failed since then refuses a removal by ID. */
    private List<Entry> lastStarts(String cluster) {
        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, Optional.of(cluster)), TrustedTime.at(now));
        DrillHistory history = DrillHistory.of(evidence);
        List<WorkloadRecord> workloads = history.keepingLastStart(certainly(cluster));
        // The backup of the last start may be the one that has failed since.
        Map<String, Optional<Backup>> lastGood = workloads.stream()
                .filter(WorkloadRecord::hasFailed)
                .collect(Collectors.toMap(
                        WorkloadRecord::name, workload -> history.lastGood(workload.name(), backups(cluster))));
        var entries = new ArrayList<Entry>();
        for (Backup backup : backups(cluster)) {
            // Failures come first, so the refusal names one of them.
            List<WorkloadRecord> started = workloads.stream()
                    .filter(workload -> workload.lastStartedFrom(backup)
                            || Optional.of(backup).equals(lastGood.get(workload.name())))
                    .toList();
            if (!started.isEmpty()) {
                entries.add(new Entry(
                        backup.id().toString(),
                        new KeepReason.LastStart(
                                started.stream().map(WorkloadRecord::name).toList()),
                        started.stream().anyMatch(WorkloadRecord::hasFailed)));
            }
        }
        return entries;
    }

    /** Since when the recorded changes of a cluster are kept. */
    Instant keepChangesSince(RetentionPolicy policy, String cluster) {
        return uses(cluster).stream()
                .filter(use -> use.keepsChanges(certainly(cluster)))
                .map(use -> use.backup().time())
                .reduce(
                        held(cluster, policy).keepChangesSince(retention.keepChangesSince(policy, cluster)),
                        BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** The names of the clusters that have backups, sorted. */
    List<String> clusters() {
        return List.copyOf(byCluster.keySet());
    }

    Retention retention() {
        return retention;
    }

    private List<Backup> backups(String cluster) {
        return byCluster.getOrDefault(cluster, List.of());
    }

    private HeldBackups held(String cluster, RetentionPolicy policy) {
        return new HeldBackups(holds(cluster), policy);
    }

    private Instant certainly(String cluster) {
        return holds(cluster).clock().certainly(now);
    }

    /** As {@link Backups#holds}, without listing the repository again. */
    private BackupHolds holds(String cluster) {
        return holds.computeIfAbsent(cluster, _ -> {
            TrustedTime time = TrustedTime.of(now, backups(cluster), savedAt);
            return new BackupHolds(
                    backups(cluster), time, new EvidenceIndex(auditRecords, time)::isDamaged, store::manifest);
        });
    }

    /** When the storage received the backups that are copies. */
    private Map<String, Instant> arrivals() {
        return byCluster.values().stream()
                .flatMap(List::stream)
                .filter(backup -> !backup.original().equals(backup.id()))
                .map(Backup::id)
                .filter(savedAt::containsKey)
                .collect(Collectors.toMap(Id::toString, savedAt::get));
    }

    /** The backups that were not taken from the confirmed cluster of their name, with their UIDs, while the newest is one of them. */
    private static Map<Id, String> unconfirmedUids(List<Backup> backups, Backups store) {
        var uids = new HashMap<Id, String>();
        for (List<Backup> named :
                backups.stream().collect(Collectors.groupingBy(Backup::cluster)).values()) {
            var history = new ClusterHistory(named, store::manifest);
            if (history.change().isPresent()) {
                List<Backup> since = history.sinceConfirmed();
                since.stream()
                        .filter(backup -> !history.uid(backup).equals(history.uid(since.getLast())))
                        .forEach(backup -> uids.put(backup.id(), history.uid(backup)));
            }
        }
        return uids;
    }
}
