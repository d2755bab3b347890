package dev.jangada.backup.evidence;

import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.retention.EvidenceRef;
import dev.jangada.backup.retention.RetentionCandidate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers questions about the evidence of a repository, for lists, reports and checks. */
public final class EvidenceIndex {

    private final List<EvidenceEntry> entries;
    private final TrustedTime time;
    private final Map<String, EvidenceEntry> damage = new HashMap<>();
    private final List<EvidenceEntry> pins;
    private final List<EvidenceEntry> uses;

    /**
     * Indexes evidence, in any order.
     *
     * @param time evidence, or a backup, dated by a clock that was ahead is never the newest
     */
    public EvidenceIndex(Collection<EvidenceEntry> entries, TrustedTime time) {
        this.time = time;
        this.uses = entries.stream().filter(entry -> entry.kind() == Kind.USE).toList();
        this.entries = entries.stream()
                .filter(entry -> entry.kind() != Kind.USE)
                .sorted(Comparator.comparing((EvidenceEntry entry) -> !isMisdated(entry))
                        .thenComparing(EvidenceEntry::begun)
                        .thenComparing(EvidenceEntry::id))
                .toList();
        // Each of these is dated after the one before it, whatever the clock said.
        this.entries.stream()
                .filter(entry -> entry.kind() == Kind.DAMAGE)
                .forEach(entry -> damage.merge(
                        content(entry.about().original(), entry.about().tree().orElse("")),
                        entry,
                        (one, other) -> one.begun().isAfter(other.begun()) ? one : other));
        this.pins = this.entries.stream()
                .filter(entry -> entry.kind() == Kind.PIN || entry.kind() == Kind.UNPIN)
                .toList();
    }

    boolean isMisdated(EvidenceEntry entry) {
        return time.isMisdated(entry.id(), entry.begun());
    }

    /** All evidence apart from the {@link #uses}, oldest first. */
    public List<EvidenceEntry> entries() {
        return entries;
    }

    /**
     * The newest verification of a backup's content, good or bad. Damage that a check of the repository has found counts as a failed one
     * until it is healed; that also voids the verifications that failed because of it.
     */
    public Optional<EvidenceEntry> verification(Backup backup) {
        Optional<EvidenceEntry> checked = damage(backup);
        int voidUpTo = checked.filter(EvidenceEntry::good).map(entries::indexOf).orElse(-1);
        Optional<EvidenceEntry> verified = newest(
                entry -> entry.verifies(backup) && (entry.good() || voidUpTo < 0 || entries.indexOf(entry) > voidUpTo));
        return checked.filter(entry -> !entry.good())
                .map(open -> verified.filter(entry -> !entry.good()).orElse(open))
                .or(() -> verified);
    }

    /** The newest record that a check has found a backup damaged, or healed. */
    public Optional<EvidenceEntry> damage(Backup backup) {
        return Optional.ofNullable(
                damage.get(content(backup.original().toString(), backup.tree().toString())));
    }

    /** Not the ID, which changes when a repair puts a snapshot back. */
    private static String content(String original, String tree) {
        return original + "/" + tree;
    }

    /** Whether a backup is known to be damaged. */
    public boolean isDamaged(Backup backup) {
        return verification(backup).filter(entry -> !entry.good()).isPresent();
    }

    /** The last record that has pinned or unpinned a backup. Each is dated after the one before it, whatever the clock said. */
    public Optional<EvidenceEntry> pinRecord(Backup backup) {
        return pins.stream()
                .filter(entry -> entry.about().isSameBackup(backup))
                .max(Comparator.comparing(EvidenceEntry::begun));
    }

    /** The pin of a backup, if it has one at a time. */
    public Optional<Pin> pin(Backup backup, Instant now) {
        return pinRecord(backup)
                .map(last -> Optional.of(new Pin(last.pinnedUntil(), true)).filter(_ -> last.kind() == Kind.PIN))
                .orElseGet(() -> Pin.initial(backup))
                .filter(pin -> pin.isActive(now));
    }

    /** The last record about each use of a backup, even if that has ended. Each is dated after the one before it, whatever the clock said. */
    public List<SourceUse> uses() {
        var last = new TreeMap<String, SourceUse>();
        uses.stream()
                .flatMap(entry -> entry.use().stream())
                .forEach(use -> last.merge(
                        use.operation().code() + " " + use.backup().original(),
                        use,
                        BinaryOperator.maxBy(Comparator.comparing(SourceUse::since))));
        return List.copyOf(last.values());
    }

    /** The newest restore from a backup, good or bad. */
    public Optional<EvidenceEntry> restore(Backup backup) {
        return newest(entry -> entry.kind() == Kind.RESTORE && entry.about().isSameBackup(backup));
    }

    /** All evidence about a backup, oldest first. */
    public List<EvidenceEntry> about(Backup backup) {
        return entries.stream()
                .filter(entry -> entry.about().isSameBackup(backup))
                .toList();
    }

    private Optional<EvidenceEntry> newest(Predicate<EvidenceEntry> wanted) {
        return entries.reversed().stream().filter(wanted).findFirst();
    }

    /** Whether a backup's newest verification went well. */
    public boolean verified(Backup backup) {
        return verification(backup).map(EvidenceEntry::good).orElse(false);
    }

    /** The newest complete, not partial backup of a cluster whose newest verification was good. */
    public Optional<Backup> lastVerified(Collection<Backup> backups, String cluster) {
        return UidTag.withoutOtherClusters(backups).stream()
                .filter(backup -> backup.cluster().equals(cluster)
                        && backup.complete()
                        && backup.holds() != Backup.Holds.PART
                        && verified(backup)
                        && !time.isMisdated(backup.id(), backup.time()))
                .max(Comparator.comparing(Backup::time));
    }

    /** The newest evidence of a kind about a cluster, good or bad, even if the backup is deleted. */
    public Optional<EvidenceEntry> last(Kind kind, String cluster) {
        return newest(entry -> entry.kind() == kind && entry.about().cluster().equals(cluster));
    }

    /** The newest good evidence of a kind about a cluster, even if the backup is deleted. */
    public Optional<EvidenceEntry> lastGood(Kind kind, String cluster) {
        return newest(entry ->
                entry.kind() == kind && entry.good() && entry.about().cluster().equals(cluster));
    }

    /** The newest good test restore or drill of a cluster, even if the backup is deleted. */
    public Optional<EvidenceEntry> lastGoodTest(String cluster) {
        return newest(entry -> (entry.kind() == Kind.REHEARSAL || entry.kind() == Kind.DRILL)
                && entry.good()
                && entry.about().cluster().equals(cluster));
    }

    /**
     * A backup as input for retention, with its time in UTC, as restic counts.
     *
     * @param time to compare its date with
     */
    public RetentionCandidate candidate(Backup backup, TrustedTime time) {
        return new RetentionCandidate(
                backup.id().toString(),
                backup.time().atZone(ZoneOffset.UTC),
                backup.cluster(),
                Set.copyOf(backup.snapshot().tags()),
                backup.complete(),
                verified(backup),
                backup.part(),
                time.isMisdated(backup.id(), backup.time()),
                "");
    }

    /**
     * This evidence as input for retention.
     *
     * @param backups the existing backups
     */
    public List<EvidenceRef> references(Collection<Backup> backups) {
        Map<String, String> present = new HashMap<>();
        backups.forEach(
                backup -> present.put(backup.id().toString(), backup.id().toString()));
        backups.forEach(backup ->
                present.putIfAbsent(backup.original().toString(), backup.id().toString()));
        // A use without an end outlasts all limits while its backup exists. The other records of uses just expire.
        Set<SourceUse> open =
                uses().stream().filter(use -> use.until().isEmpty()).collect(Collectors.toSet());
        return Stream.concat(entries.stream(), uses.stream())
                .map(entry -> new EvidenceRef(
                        entry.id().toString(),
                        entry.begun(),
                        entry.about().cluster(),
                        entry.kind() == Kind.USE
                                        && entry.use().filter(open::contains).isEmpty()
                                ? ""
                                : present.getOrDefault(
                                        entry.about().id(),
                                        present.getOrDefault(
                                                entry.about().original(),
                                                entry.about().id())),
                        entry.use()
                                .map(use -> use.operation().code())
                                .orElse(entry.kind().word()),
                        entry.good() && entry.kind() != Kind.USE))
                .toList();
    }
}
