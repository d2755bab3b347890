package dev.jangada.backup.retention;

import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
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

/**
 * The planner before {@link KeepList}, which only {@link PlannerComparison} uses. Decides which backups to keep, separately for each cluster. A backup made with a clock that was ahead is kept and
 * does not replace another.
 *
 * @param backups of any clusters
 * @param evidence evidence about them, and about deleted backups
 * @param evidenceKept how long evidence about deleted backups is kept for the monthly audit report
 * @param now the time
 */
public record OldRetention(
        Collection<RetentionCandidate> backups,
        Collection<EvidenceRef> evidence,
        ResticDuration evidenceKept,
        Instant now) {

    public static final ResticDuration DEFAULT_EVIDENCE_KEPT = new ResticDuration(0, 13, 0, 0);

    private static final Comparator<RetentionCandidate> NEWEST_FIRST = Comparator.comparing(
                    (RetentionCandidate backup) -> backup.time().toInstant())
            .reversed()
            .thenComparing(RetentionCandidate::id);

    public OldRetention {
        backups = List.copyOf(backups);
        evidence = List.copyOf(evidence);
    }

    /**
     * Applies a retention policy.
     *
     * <p>For complete backups the result is restic's. Incomplete backups never replace complete ones: the policy is
     * applied separately to those newer than the newest complete backup, and older ones are kept only by tag or
     * {@code --keep-within}. Partial backups are treated separately, grouped by selection. Whatever the policy says,
     * each cluster keeps its newest complete verified backup and its newest complete backup; if none is complete, its
     * newest backup.
     */
    public RetentionPlan plan(RetentionPolicy policy) {
        return plan(policy, Set.of());
    }

    /**
     * Applies a retention policy after a run; the backups that the run has made are kept, whatever their dates.
     *
     * @param made the ids of their snapshots
     */
    public RetentionPlan plan(RetentionPolicy policy, Set<String> made) {
        return plan(policy, made, List.of(), Map.of(), Map.of());
    }

    /**
     * Applies a retention policy, and also keeps the backups that change logs need.
     *
     * @param made the ids of the backups that the run has made
     * @param changes the plans for the change logs
     * @param held the backups with the last copy of a part, see {@link HeldBackups}
     * @param arrivals when the storage received the backups that are copies, see {@link ArrivalGuard}
     */
    public RetentionPlan plan(
            RetentionPolicy policy,
            Set<String> made,
            List<ChangeExpiry> changes,
            Map<String, List<KeepReason>> held,
            Map<String, Instant> arrivals) {
        var kept = new HashMap<RetentionCandidate, List<KeepReason>>();
        clustersByUid().forEach(cluster -> keep(policy, cluster, kept));
        backups.stream()
                .filter(backup -> made.contains(backup.id()))
                .forEach(backup -> kept.putIfAbsent(backup, List.of(KeepReason.Safety.JUST_MADE)));
        backups.forEach(backup ->
                Optional.ofNullable(held.get(backup.id())).ifPresent(reasons -> kept.putIfAbsent(backup, reasons)));
        Set<String> lastMoments = changes.stream()
                .flatMap(log -> log.held().stream().map(Id::toString))
                .collect(Collectors.toSet());
        backups.stream()
                .filter(backup -> lastMoments.contains(backup.id()))
                .forEach(backup -> kept.putIfAbsent(backup, List.of(KeepReason.Safety.LAST_MOMENT)));
        Set<String> bases = changes.stream()
                .flatMap(log -> log.bases().stream().map(Id::toString))
                .collect(Collectors.toSet());
        backups.stream()
                .filter(backup -> bases.contains(backup.id()))
                .forEach(backup -> kept.putIfAbsent(backup, List.of(KeepReason.Safety.FOR_CHANGES)));
        new ArrivalGuard(backups, arrivals)
                .kept(
                        backups.stream()
                                .filter(backup -> !kept.containsKey(backup))
                                .toList(),
                        some -> keptIds(policy, some))
                .forEach(backup -> kept.put(backup, List.of(KeepReason.Safety.BY_ARRIVAL)));
        RetentionPlan plan =
                plan(kept, changes.stream().filter(log -> !log.isEmpty()).toList());
        // Evidence expires by this machine's clock.
        return held.values().stream().anyMatch(reasons -> reasons.contains(KeepReason.Safety.DOUBTFUL_CLOCK))
                ? new RetentionPlan(plan.kept(), plan.removed(), List.of(), plan.changes())
                : plan;
    }

    private Set<String> keptIds(RetentionPolicy policy, List<RetentionCandidate> some) {
        return new OldRetention(some, List.of(), evidenceKept, now)
                .plan(policy).kept().stream().map(kept -> kept.backup().id()).collect(Collectors.toSet());
    }

    /**
     * Returns since when the recorded changes of a cluster are kept. The age is counted from its newest backup with a correct date, so
     * that nothing expires while backups fail, or because this machine's clock is ahead. While a change of the cluster is unconfirmed, it is
     * counted from the last backup of the earlier cluster.
     */
    public Instant keepChangesSince(RetentionPolicy policy, String cluster) {
        return backups.stream()
                .filter(backup -> backup.cluster().equals(cluster) && !isMisdated(backup))
                .collect(
                        Collectors.toMap(RetentionCandidate::uid, backup -> backup, BinaryOperator.minBy(NEWEST_FIRST)))
                .values()
                .stream()
                .max(NEWEST_FIRST)
                .flatMap(newest -> policy.changes().map(age -> age.before(newest.time())))
                .orElse(Instant.MIN);
    }

    private void keep(
            RetentionPolicy policy,
            List<RetentionCandidate> newestFirst,
            Map<RetentionCandidate, List<KeepReason>> kept) {
        if (policy.isEmpty()) {
            newestFirst.forEach(backup -> kept.put(backup, List.of(KeepReason.Safety.NO_RULE)));
            return;
        }
        newestFirst.stream()
                .filter(this::isMisdated)
                .forEach(backup -> kept.put(backup, List.of(KeepReason.Safety.MISDATED)));
        newestFirst.stream()
                .filter(backup -> !isMisdated(backup))
                .collect(Collectors.groupingBy(RetentionCandidate::part))
                .values()
                .forEach(equal -> judge(policy, equal, kept));
        safe(newestFirst).forEach((backup, reason) -> kept.merge(backup, List.of(reason), OldRetention::both));
    }

    private void judge(
            RetentionPolicy policy,
            List<RetentionCandidate> newestFirst,
            Map<RetentionCandidate, List<KeepReason>> kept) {
        List<RetentionCandidate> complete =
                newestFirst.stream().filter(RetentionCandidate::complete).toList();
        int newestComplete = complete.isEmpty() ? newestFirst.size() : newestFirst.indexOf(complete.getFirst());
        var rules = new RetentionRules(policy, now);
        kept.putAll(rules.all(complete));
        kept.putAll(rules.all(newestFirst.subList(0, newestComplete)));
        List<RetentionCandidate> passed = newestFirst.subList(newestComplete, newestFirst.size()).stream()
                .filter(backup -> !backup.complete())
                .toList();
        kept.putAll(rules.byTagOrAge(passed, complete));
    }

    /** Joins the reasons; a safety reason is shown only if it adds something. */
    private static List<KeepReason> both(List<KeepReason> policy, List<KeepReason> safety) {
        if (!safety.contains(KeepReason.Safety.LAST_VERIFIED)) {
            return policy;
        }
        var all = new ArrayList<>(policy);
        all.addAll(safety);
        return all;
    }

    private boolean isMisdated(RetentionCandidate backup) {
        return backup.misdated() || TrustedTime.at(now).isAhead(backup.time().toInstant());
    }

    /** The backups that are always kept. Misdated ones only if no other is complete. */
    private Map<RetentionCandidate, KeepReason.Safety> safe(List<RetentionCandidate> newestFirst) {
        Map<Boolean, List<RetentionCandidate>> misdated =
                newestFirst.stream().collect(Collectors.partitioningBy(this::isMisdated));
        List<RetentionCandidate> others = misdated.getOrDefault(false, List.of());
        Map<RetentionCandidate, KeepReason.Safety> safe = safeWithParts(others);
        if (others.stream().noneMatch(RetentionCandidate::complete)) {
            safe.putAll(safeWithParts(misdated.getOrDefault(true, List.of())));
        }
        return safe;
    }

    private static Map<RetentionCandidate, KeepReason.Safety> safeWithParts(List<RetentionCandidate> newestFirst) {
        Map<Boolean, List<RetentionCandidate>> parts =
                newestFirst.stream().collect(Collectors.partitioningBy(RetentionCandidate::isPart));
        List<RetentionCandidate> whole = parts.getOrDefault(false, List.of());
        Map<RetentionCandidate, KeepReason.Safety> safe = safeAmong(whole);
        if (whole.stream().noneMatch(RetentionCandidate::complete)) {
            safe.putAll(safeAmong(parts.getOrDefault(true, List.of())));
        }
        return safe;
    }

    private static Map<RetentionCandidate, KeepReason.Safety> safeAmong(List<RetentionCandidate> newestFirst) {
        var safe = new HashMap<RetentionCandidate, KeepReason.Safety>();
        Optional<RetentionCandidate> complete =
                newestFirst.stream().filter(RetentionCandidate::complete).findFirst();
        if (complete.isPresent()) {
            safe.put(complete.get(), KeepReason.Safety.LAST_COMPLETE);
        } else if (!newestFirst.isEmpty()) {
            safe.put(newestFirst.getFirst(), KeepReason.Safety.LAST_AT_ALL);
        }
        newestFirst.stream()
                .filter(backup -> backup.complete() && backup.verified())
                .findFirst()
                .ifPresent(backup -> safe.put(backup, KeepReason.Safety.LAST_VERIFIED));
        return safe;
    }

    /**
     * Plans the removal of single backups.
     *
     * @param ids the complete ids of the snapshots
     * @param evenTheLast also removes the last good backup; only after the user has confirmed it
     * @throws Problem with {@link ExitCode#REFUSED} if one of them is the newest verified, the newest complete, or the
     *     only backup of its cluster
     */
    public RetentionPlan remove(Set<String> ids, boolean evenTheLast) {
        return remove(ids, evenTheLast, Set.of());
    }

    /**
     * Plans the removal of single backups, as {@link #remove(Set, boolean)}.
     *
     * @param bases the ids of the backups at which recorded changes start; they are protected like the last good one
     */
    public RetentionPlan remove(Set<String> ids, boolean evenTheLast, Set<String> bases) {
        var kept = new HashMap<RetentionCandidate, List<KeepReason>>();
        for (List<RetentionCandidate> cluster : clustersByUid()) {
            if (!evenTheLast) {
                safe(cluster).forEach((backup, reason) -> refuse(ids, backup, reason));
                cluster.stream()
                        .filter(backup -> bases.contains(backup.id()))
                        .forEach(backup -> refuse(ids, backup, KeepReason.Safety.FOR_CHANGES));
            }
            cluster.stream()
                    .filter(backup -> !ids.contains(backup.id()))
                    .forEach(backup -> kept.put(backup, List.of(KeepReason.Safety.NOT_NAMED)));
        }
        return plan(kept, List.of());
    }

    private static void refuse(Set<String> ids, RetentionCandidate backup, KeepReason.Safety reason) {
        if (!ids.contains(backup.id())) {
            return;
        }
        RetentionMessage sentence = switch (reason) {
            case LAST_VERIFIED -> RetentionMessage.LAST_VERIFIED_STAYS;
            case LAST_COMPLETE -> RetentionMessage.LAST_COMPLETE_STAYS;
            case FOR_CHANGES, LAST_MOMENT -> RetentionMessage.BASE_STAYS;
            case LAST_AT_ALL, LAST_WRITTEN, DOUBTFUL_CLOCK, BY_ARRIVAL, MISDATED, JUST_MADE, NO_RULE, NOT_NAMED ->
                RetentionMessage.LAST_STAYS;
        };
        throw new Problem(
                ExitCode.REFUSED,
                sentence,
                backup.id().substring(0, Math.min(8, backup.id().length())),
                backup.cluster());
    }

    private List<List<RetentionCandidate>> clustersByUid() {
        return clusters().values().stream()
                .flatMap(named ->
                        named.stream().collect(Collectors.groupingBy(RetentionCandidate::uid)).values().stream())
                .toList();
    }

    private Map<String, List<RetentionCandidate>> clusters() {
        return backups.stream()
                .sorted(NEWEST_FIRST)
                .collect(Collectors.groupingBy(RetentionCandidate::cluster, TreeMap::new, Collectors.toList()));
    }

    private RetentionPlan plan(Map<RetentionCandidate, List<KeepReason>> kept, List<ChangeExpiry> changes) {
        var stay = new ArrayList<RetentionPlan.Kept>();
        var go = new ArrayList<RetentionCandidate>();
        clusters()
                .values()
                .forEach(cluster -> cluster.forEach(backup -> {
                    List<KeepReason> reasons = kept.get(backup);
                    if (reasons == null) {
                        go.add(backup);
                    } else {
                        stay.add(new RetentionPlan.Kept(backup, reasons));
                    }
                }));
        var ids = stay.stream().map(one -> one.backup().id()).collect(Collectors.toSet());
        return new RetentionPlan(stay, go, removedProofs(ids), changes);
    }

    /**
     * Evidence to remove: older than {@link #evidenceKept}, and its backup is deleted or has newer evidence of the same
     * kind. The newest good evidence of each kind is kept for ever for each cluster, to answer when a restore was last
     * tested.
     */
    private List<String> removedProofs(Set<String> keptBackups) {
        var time = TrustedTime.at(now);
        Instant since = evidenceKept.before(now.atZone(java.time.ZoneOffset.UTC));
        var seen = new HashSet<List<String>>();
        var removed = new ArrayList<String>();
        evidence.stream()
                .sorted(Comparator.comparing((EvidenceRef proof) -> time.isAhead(proof.time()))
                        .thenComparing(Comparator.comparing(EvidenceRef::time).reversed())
                        .thenComparing(EvidenceRef::id))
                .forEach(proof -> {
                    boolean newestOfBackup = seen.add(List.of("backup", proof.backup(), proof.kind()));
                    boolean newestGood = proof.good() && seen.add(List.of("cluster", proof.cluster(), proof.kind()));
                    boolean stays = newestOfBackup && keptBackups.contains(proof.backup())
                            || newestGood
                            || !proof.time().isBefore(since);
                    if (!stays) {
                        removed.add(proof.id());
                    }
                });
        return removed;
    }

    private static OldRetention of(Retention current, Instant now) {
        return new OldRetention(current.backups(), current.evidence(), current.evidenceKept(), now);
    }

    static void compare(Retention current, RetentionPolicy policy, KeepList list) {
        if (!PlannerComparison.IS_ON) {
            return;
        }
        PlannerComparison.requireEqual(
                "rules alone by policy",
                of(current, current.time().clock()).plan(policy).snapshotsToRemove(),
                current.removeOthers(list, List.of()).snapshotsToRemove());
        OldRetention old = of(current, current.time().now());
        for (RetentionCandidate backup : current.backups()) {
            Set<String> ids = Set.of(backup.id());
            PlannerComparison.requireEqualById(
                    "rules alone by ID", () -> old.remove(ids, false), () -> current.removeNamed(list, ids));
        }
    }

    static void compare(
            Retention current,
            RetentionPolicy policy,
            KeepList others,
            Map<String, Instant> arrivals,
            List<KeepList.Entry> entries) {
        if (PlannerComparison.IS_ON && !arrivals.isEmpty()) {
            PlannerComparison.requireEqual(
                    "arrivals",
                    of(current, current.time().clock())
                            .plan(policy, others.ids(), List.of(), Map.of(), arrivals)
                            .removed(),
                    current.removeOthers(others.with(entries), List.of()).removed());
        }
    }

    /** The old {@code HeldBackups.among}. */
    public static Map<String, List<KeepReason>> among(BackupHolds holds, RetentionPolicy policy, List<Backup> backups) {
        var kept = new HashMap<String, List<KeepReason>>();
        holds.held()
                .forEach((backup, its) -> kept.put(
                        backup.id().toString(),
                        its.stream().<KeepReason>map(KeepReason.Held::new).toList()));
        ClockDoubt clock = holds.clock();
        backups.stream()
                .filter(backup -> HeldBackups.isInDoubt(backup.time(), clock, policy))
                .forEach(backup -> kept.putIfAbsent(backup.id().toString(), List.of(KeepReason.Safety.DOUBTFUL_CLOCK)));
        holds.lastWritten()
                .ifPresent(last -> kept.putIfAbsent(last.id().toString(), List.of(KeepReason.Safety.LAST_WRITTEN)));
        return kept;
    }

    /**
     * Checks that none of some backups is held.
     *
     * @throws Problem with {@link ExitCode#REFUSED} otherwise
     */
    public static void requireNotHeld(BackupHolds holds, Collection<Backup> backups) {
        holds.held().forEach((backup, its) -> {
            if (backups.contains(backup)) {
                throw new Problem(
                        ExitCode.REFUSED,
                        RetentionMessage.HELD_STAYS,
                        backup.id().brief(),
                        backup.cluster(),
                        its.getFirst().why());
            }
        });
    }
}
