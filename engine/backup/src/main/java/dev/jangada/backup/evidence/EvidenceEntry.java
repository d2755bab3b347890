package dev.jangada.backup.evidence;

import dev.jangada.backup.evidence.Evidence.By;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.Evidence.Subject;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.format.Backup;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * The summary of a recorded result, read from its snapshot document: everything except numbers and remarks. Listing
 * results needs only these documents, which are in the cache.
 *
 * @param id the id of its snapshot
 * @param tree its tree, which holds the file
 * @param kind what was done
 * @param about the backup
 * @param begun when it was begun
 * @param took how long it took
 * @param verdict how it went
 * @param by who did it
 * @param tool the program with its version
 * @param userCheck the result of the user's check, for a drill that ran one
 * @param isOfObjects whether it is a drill that only restored objects
 * @param pinnedUntil the end of a pin that has one
 * @param workloads the workloads that a drill took
 * @param filledBytes what a restore has written to new volumes in that time; 0 if that is unknown
 * @param use what a record of the kind {@link Kind#USE} says
 */
public record EvidenceEntry(
        Id id,
        Id tree,
        Kind kind,
        Subject about,
        Instant begun,
        Duration took,
        Verdict verdict,
        By by,
        String tool,
        Optional<Verdict> userCheck,
        boolean isOfObjects,
        Optional<Instant> pinnedUntil,
        List<DrilledWorkload> workloads,
        long filledBytes,
        Optional<SourceUse> use) {

    /** The tag of a drill of objects. */
    static final String OF_OBJECTS = "drill=objects";

    /** The name of {@link #filledBytes} among the numbers of a record, and in its tag. */
    public static final String FILLED_BYTES = "filledBytes";

    private static final String KIND = "evidence";
    private static final String BACKUP = "backup";
    private static final String ORIGINAL = "backup-original";
    private static final String TREE = "backup-tree";
    private static final String TIME = "backup-time";
    private static final String COMPLETE = "backup-complete";
    private static final String VERDICT = "verdict";
    private static final String TOOK = "took";
    private static final String USER_CHECK = "user-check";
    private static final String PINNED_UNTIL = "pinned-until";

    /** A scheduled run asks for each summary dozens of times. They are kept for as long as the repository keeps their snapshots. */
    private static final Map<Snapshot, EvidenceEntry> PARSED = Collections.synchronizedMap(new WeakHashMap<>());

    /** Reads the summary from a snapshot document; empty if the snapshot is not evidence, or of an unknown kind. */
    public static Optional<EvidenceEntry> of(Id id, Snapshot snapshot) {
        if (!snapshot.tags().contains(Backup.EVIDENCE)) {
            return Optional.empty();
        }
        EvidenceEntry known = PARSED.get(snapshot);
        if (known != null && known.id.equals(id)) {
            return Optional.of(known);
        }
        Optional<EvidenceEntry> parsed = parse(id, snapshot);
        parsed.ifPresent(entry -> PARSED.put(snapshot, entry));
        return parsed;
    }

    private static Optional<EvidenceEntry> parse(Id id, Snapshot snapshot) {
        Map<String, String> tags = new HashMap<>();
        for (String tag : snapshot.tags()) {
            int equals = tag.indexOf('=');
            if (equals > 0) {
                tags.put(tag.substring(0, equals), tag.substring(equals + 1));
            }
        }
        Optional<Kind> kind = Kind.of(tags.getOrDefault(KIND, ""));
        Optional<Verdict> verdict = Verdict.of(tags.getOrDefault(VERDICT, ""));
        if (kind.isEmpty() || verdict.isEmpty()) {
            return Optional.empty();
        }
        try {
            String backup = Id.parse(tags.getOrDefault(BACKUP, "")).toString();
            var about = new Subject(
                    backup,
                    tags.getOrDefault(ORIGINAL, backup),
                    Optional.ofNullable(tags.get(TREE)),
                    Instant.parse(tags.getOrDefault(TIME, "")),
                    snapshot.host(),
                    Boolean.parseBoolean(tags.get(COMPLETE)));
            return Optional.of(new EvidenceEntry(
                    id,
                    snapshot.tree(),
                    kind.get(),
                    about,
                    snapshot.time(),
                    Duration.parse(tags.getOrDefault(TOOK, "")),
                    verdict.get(),
                    By.parse(snapshot.user()),
                    snapshot.program(),
                    Verdict.of(tags.getOrDefault(USER_CHECK, "")),
                    snapshot.tags().contains(OF_OBJECTS),
                    Optional.ofNullable(tags.get(PINNED_UNTIL)).map(Instant::parse),
                    snapshot.tags().stream()
                            .flatMap(tag -> DrilledWorkload.ofTag(tag).stream())
                            .toList(),
                    Long.parseLong(tags.getOrDefault(FILLED_BYTES, "0")),
                    SourceUse.ofTags(about, snapshot.time(), snapshot.tags())));
        } catch (DateTimeException | IllegalArgumentException notOurs) {
            // Tags of another program, or of a newer version.
            return Optional.empty();
        }
    }

    public boolean good() {
        return verdict == Verdict.OK;
    }

    /**
     * Whether a verification applies to the current content of a backup, because the same tree was read. Old records
     * without a tree: a good result applies only to the same snapshot, since a copy may have been rewritten; a bad
     * result applies to all copies.
     */
    boolean verifies(Backup backup) {
        return kind == Kind.VERIFY
                && about.isSameBackup(backup)
                && about.tree()
                        .map(backup.tree().toString()::equals)
                        .orElse(!good() || about.id().equals(backup.id().toString()));
    }

    static List<String> tags(Evidence evidence, Optional<Verdict> userCheck) {
        Subject about = evidence.about();
        var tags = new ArrayList<>(List.of(
                Backup.EVIDENCE,
                KIND + "=" + evidence.kind().word(),
                BACKUP + "=" + about.id(),
                TIME + "=" + about.time(),
                COMPLETE + "=" + about.complete(),
                VERDICT + "=" + evidence.verdict().word(),
                TOOK + "=" + Duration.ofMillis(evidence.took().toMillis())));
        if (!about.original().equals(about.id())) {
            tags.add(ORIGINAL + "=" + about.original());
        }
        about.tree().ifPresent(tree -> tags.add(TREE + "=" + tree));
        Optional.ofNullable(evidence.numbers().get(FILLED_BYTES))
                .ifPresent(bytes -> tags.add(FILLED_BYTES + "=" + bytes));
        userCheck.ifPresent(verdict -> tags.add(USER_CHECK + "=" + verdict.word()));
        return tags;
    }

    static List<String> pinTags(Optional<Instant> until) {
        return until.map(end -> PINNED_UNTIL + "=" + end).stream().toList();
    }
}
