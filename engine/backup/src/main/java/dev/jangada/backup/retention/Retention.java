package dev.jangada.backup.retention;

import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rules that need only the dates and states of backups, applied to each cluster separately, and the two ways to make a plan of a {@link
 * KeepList}. A backup made with a clock that was ahead is kept and does not replace another.
 *
 * @param backups of any clusters
 * @param evidence evidence about them, and about deleted backups
 * @param evidenceKept how long evidence about deleted backups is kept for the monthly audit report
 * @param time the rules of a policy use this machine's clock: if it is behind, they only keep more
 */
public record Retention(
        Collection<RetentionCandidate> backups,
        Collection<EvidenceRef> evidence,
        ResticDuration evidenceKept,
        TrustedTime time) {

    public static final ResticDuration DEFAULT_EVIDENCE_KEPT = new ResticDuration(0, 13, 0, 0);

    private static final Comparator<RetentionCandidate> NEWEST_FIRST = Comparator.comparing(
                    (RetentionCandidate backup) -> backup.time().toInstant())
            .reversed()
            .thenComparing(RetentionCandidate::id);

    public Retention {
        backups = List.copyOf(backups);
        evidence = List.copyOf(evidence);
    }

    /** Applies the rules of this class at a time that needs no correction. */
    public static KeepList keepList(Collection<RetentionCandidate> backups, RetentionPolicy policy, Instant now) {
        var retention = new Retention(backups, List.of(), DEFAULT_EVIDENCE_KEPT, TrustedTime.at(now));
        return retention.keepList(policy);
    }

    /** The entries of {@link #byPolicy} and {@link #lastGood}. */
    public KeepList keepList(RetentionPolicy policy) {
        return new KeepList(byPolicy(policy)).with(lastGood());
    }

    /**
     * The backups that a policy keeps, and the misdated ones, which it ignores.
     *
     * <p>For complete backups the result is restic's. Incomplete backups never replace complete ones: the policy is
     * applied separately to those newer than the newest complete backup, and older ones are kept only by tag or
     * {@code --keep-within}. Partial backups are treated separately, grouped by selection.
     */
    public List<KeepList.Entry> byPolicy(RetentionPolicy policy) {
        var entries = new ArrayList<KeepList.Entry>();
        for (List<RetentionCandidate> cluster : clustersByUid()) {
            var byPart = new HashMap<String, List<RetentionCandidate>>();
            for (RetentionCandidate backup : cluster) {
                if (policy.isEmpty()) {
                    entries.add(new KeepList.Entry(backup.id(), KeepReason.Safety.NO_RULE, false));
                }
                if (isMisdated(backup, time.clock())) {
                    entries.add(new KeepList.Entry(backup.id(), KeepReason.Safety.MISDATED, false));
                } else {
                    byPart.computeIfAbsent(backup.part(), _ -> new ArrayList<>())
                            .add(backup);
                }
            }
            byPart.values()
                    .forEach(equal -> judge(policy, equal)
                            .forEach((backup, reasons) -> reasons.forEach(
                                    reason -> entries.add(new KeepList.Entry(backup.id(), reason, false)))));
        }
        return entries;
    }

    /**
     * The newest complete verified backup and the newest complete backup of each cluster; if none is complete, its newest backup. They refuse
     * a removal by ID. While this machine's clock is behind, those that are the newest by that clock are kept too.
     */
    public List<KeepList.Entry> lastGood() {
        var entries = new ArrayList<KeepList.Entry>();
        for (List<RetentionCandidate> cluster : clustersByUid()) {
            entries.addAll(lastGood(cluster, time.now()));
            if (time.isClockBehind()) {
                lastGood(cluster, time.clock())
                        .forEach(entry -> entries.add(new KeepList.Entry(entry.id(), entry.reason(), false)));
            }
        }
        return entries;
    }

    /**
     * The backups that only the {@link ArrivalGuard} keeps.
     *
     * @param others the entries of all other rules; the guard is too slow to judge the backups that stay anyway
     * @param arrivals when the storage received the backups that are copies
     */
    public List<KeepList.Entry> byArrival(RetentionPolicy policy, KeepList others, Map<String, Instant> arrivals) {
        List<RetentionCandidate> leaving =
                backups.stream().filter(backup -> !others.keeps(backup.id())).toList();
        return new ArrivalGuard(backups, arrivals)
                .kept(leaving, some -> keepList(some, policy, time.clock()).ids()).stream()
                        .map(backup -> new KeepList.Entry(backup.id(), KeepReason.Safety.BY_ARRIVAL, false))
                        .toList();
    }

    /**
     * Returns since when the recorded changes of a cluster are kept. The age is counted from its newest backup with a correct date, so
     * that nothing expires while backups fail, or because this machine's clock is ahead. While a change of the cluster is unconfirmed, it is
     * counted from the last backup of the earlier cluster.
     */
    public Instant keepChangesSince(RetentionPolicy policy, String cluster) {
        return backups.stream()
                .filter(backup -> backup.cluster().equals(cluster) && !isMisdated(backup, time.clock()))
                .collect(
                        Collectors.toMap(RetentionCandidate::uid, backup -> backup, BinaryOperator.minBy(NEWEST_FIRST)))
                .values()
                .stream()
                .max(NEWEST_FIRST)
                .flatMap(newest -> policy.changes().map(age -> age.before(newest.time())))
                .orElse(Instant.MIN);
    }

    private Map<RetentionCandidate, List<KeepReason>> judge(
            RetentionPolicy policy, List<RetentionCandidate> newestFirst) {
        List<RetentionCandidate> complete =
                newestFirst.stream().filter(RetentionCandidate::complete).toList();
        int newestComplete = complete.isEmpty() ? newestFirst.size() : newestFirst.indexOf(complete.getFirst());
        var rules = new RetentionRules(policy, time.clock());
        var kept = new LinkedHashMap<>(rules.all(complete));
        kept.putAll(rules.all(newestFirst.subList(0, newestComplete)));
        List<RetentionCandidate> passed = newestFirst.subList(newestComplete, newestFirst.size()).stream()
                .filter(backup -> !backup.complete())
                .toList();
        kept.putAll(rules.byTagOrAge(passed, complete));
        return kept;
    }

    private static boolean isMisdated(RetentionCandidate backup, Instant now) {
        return backup.misdated() || TrustedTime.at(now).isAhead(backup.time().toInstant());
    }

    /** Misdated backups, and then those of selected objects, count only if no other is complete. */
    private static List<KeepList.Entry> lastGood(List<RetentionCandidate> newestFirst, Instant now) {
        return preferring(
                newestFirst,
                backup -> !isMisdated(backup, now),
                some -> preferring(some, backup -> !backup.isPart(), Retention::lastGoodAmong));
    }

    /** Applies a rule to the preferred backups and, if none of them is complete, to the others too. */
    private static List<KeepList.Entry> preferring(
            List<RetentionCandidate> newestFirst,
            Predicate<RetentionCandidate> isPreferred,
            Function<List<RetentionCandidate>, List<KeepList.Entry>> rule) {
        List<RetentionCandidate> preferred =
                newestFirst.stream().filter(isPreferred).toList();
        var entries = new ArrayList<>(rule.apply(preferred));
        if (preferred.stream().noneMatch(RetentionCandidate::complete)) {
            entries.addAll(
                    rule.apply(newestFirst.stream().filter(isPreferred.negate()).toList()));
        }
        return entries;
    }

    private static List<KeepList.Entry> lastGoodAmong(List<RetentionCandidate> newestFirst) {
        var entries = new ArrayList<KeepList.Entry>();
        List<RetentionCandidate> complete =
                newestFirst.stream().filter(RetentionCandidate::complete).toList();
        complete.stream()
                .filter(RetentionCandidate::verified)
                .findFirst()
                .ifPresent(
                        backup -> entries.add(new KeepList.Entry(backup.id(), KeepReason.Safety.LAST_VERIFIED, true)));
        if (!complete.isEmpty()) {
            entries.add(new KeepList.Entry(complete.getFirst().id(), KeepReason.Safety.LAST_COMPLETE, true));
        } else if (!newestFirst.isEmpty()) {
            entries.add(new KeepList.Entry(newestFirst.getFirst().id(), KeepReason.Safety.LAST_AT_ALL, true));
        }
        return entries;
    }

    /**
     * Plans the removal of the backups that have no entry in a list.
     *
     * @param changes the plans for the change logs
     */
    public RetentionPlan removeOthers(KeepList list, List<ChangeExpiry> changes) {
        // Evidence expires by this machine's clock.
        boolean isClockInDoubt =
                list.entries().stream().anyMatch(entry -> entry.reason() == KeepReason.Safety.DOUBTFUL_CLOCK);
        return plan(
                list::reasons,
                isClockInDoubt ? List.of() : removedProofs(list.ids()),
                changes.stream().filter(log -> !log.isEmpty()).toList());
    }

    /**
     * Plans the removal of single backups. No evidence expires with them, because the list need not tell whether a clock is in doubt.
     *
     * @param ids the complete IDs of their snapshots
     * @throws Problem with {@link ExitCode#REFUSED} if an entry of the list refuses that
     */
    public RetentionPlan removeNamed(KeepList list, Set<String> ids) {
        for (KeepList.Entry entry : list.entries()) {
            if (entry.refusesById() && ids.contains(entry.id())) {
                backups.stream()
                        .filter(backup -> backup.id().equals(entry.id()))
                        .findFirst()
                        .ifPresent(backup -> {
                            throw Refusal.of(entry, backup.cluster());
                        });
            }
        }
        return plan(id -> ids.contains(id) ? List.of() : List.of(KeepReason.Safety.NOT_NAMED), List.of(), List.of());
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

    private RetentionPlan plan(
            Function<String, List<KeepReason>> reasonsOf, List<String> removedEvidence, List<ChangeExpiry> changes) {
        var stay = new ArrayList<RetentionPlan.Kept>();
        var go = new ArrayList<RetentionCandidate>();
        clusters()
                .values()
                .forEach(cluster -> cluster.forEach(backup -> {
                    List<KeepReason> reasons = reasonsOf.apply(backup.id());
                    if (reasons.isEmpty()) {
                        go.add(backup);
                    } else {
                        stay.add(new RetentionPlan.Kept(backup, reasons));
                    }
                }));
        return new RetentionPlan(stay, go, removedEvidence, changes);
    }

    /**
     * Evidence to remove: older than {@link #evidenceKept}, and its backup is deleted or has newer evidence of the same
     * kind. The newest good evidence of each kind is kept for ever for each cluster, to answer when a restore was last
     * tested.
     */
    private List<String> removedProofs(Set<String> keptBackups) {
        Instant now = time.clock();
        var current = TrustedTime.at(now);
        Instant since = evidenceKept.before(now.atZone(java.time.ZoneOffset.UTC));
        var seen = new HashSet<List<String>>();
        var removed = new ArrayList<String>();
        evidence.stream()
                .sorted(Comparator.comparing((EvidenceRef proof) -> current.isAhead(proof.time()))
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
}
