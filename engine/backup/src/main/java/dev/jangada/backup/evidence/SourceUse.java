package dev.jangada.backup.evidence;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says that an unfinished operation reads from a backup, so that retention keeps it. The newest record about an operation and a backup replaces
 * the earlier ones.
 *
 * @param since when the operation was last started or resumed
 * @param until empty if it lasts until the operation ends; not after {@code since} if it has ended
 * @param withChanges whether the source is a recorded moment after the backup
 * @param volumes the {@link #key}s of the volume backups that it reads, apart from those of the backup itself
 */
public record SourceUse(
        Operation operation,
        Evidence.Subject backup,
        Instant since,
        Optional<Instant> until,
        boolean withChanges,
        Set<String> volumes) {

    /** How long a source stays for an operation that may never be continued, because nothing is left half done. */
    public static final Duration GRACE = Duration.ofDays(30);

    private static final String OPERATION = "used-by=";
    private static final String UNTIL = "used-until=";
    private static final String VOLUME = "uses-volume=";
    private static final String CHANGES = "uses-changes";
    private static final int KEY_DIGITS = 16;

    public SourceUse {
        volumes = Set.copyOf(volumes);
    }

    /** What can be interrupted and resumed. */
    public enum Type {
        RESTORE,
        MOVE,
        RECOVERY,
        REPAIR
    }

    /** One restore, move, recovery or repair. */
    public record Operation(Type type, String id) {

        /** The form in tags. */
        public String code() {
            return type.name().toLowerCase(Locale.ROOT) + "/" + id;
        }

        /** Its type and ID, for the middle of a sentence. */
        public LocalizedMessage name() {
            return LocalizedMessage.of(
                    switch (type) {
                        case RESTORE -> EvidenceMessage.USED_BY_RESTORE;
                        case MOVE -> EvidenceMessage.USED_BY_MOVE;
                        case RECOVERY -> EvidenceMessage.USED_BY_RECOVERY;
                        case REPAIR -> EvidenceMessage.USED_BY_REPAIR;
                    },
                    id);
        }

        private static Optional<Operation> parse(String code) {
            String id = code.substring(code.indexOf('/') + 1);
            return Stream.of(Type.values())
                    .map(type -> new Operation(type, id))
                    .filter(operation -> operation.code().equals(code))
                    .findFirst();
        }
    }

    /** Names a volume backup by its tree, which is the same in a copy and after a repair. */
    public static String key(Id tree) {
        return tree.toString().substring(0, KEY_DIGITS);
    }

    /** The same use, as stated at another time. */
    public SourceUse at(Instant time, Optional<Instant> end) {
        return new SourceUse(operation, backup, time, end, withChanges, volumes);
    }

    /** The record that ends this use. */
    public SourceUse ended(Instant time) {
        return new SourceUse(operation, backup, time, Optional.of(time), false, Set.of());
    }

    /** Whether it was ended, which no clock can reverse. */
    boolean hasEnded() {
        return until.filter(end -> !end.isAfter(since)).isPresent();
    }

    /** Whether it keeps its source at a time. */
    public boolean isActive(Instant now) {
        return !hasEnded() && until.map(now::isBefore).orElse(true);
    }

    /** Whether it keeps the recorded changes since its backup. They pile up, so they never stay for longer than {@link #GRACE}. */
    public boolean keepsChanges(Instant now) {
        return withChanges && now.isBefore(since.plus(GRACE));
    }

    public KeepReason reason() {
        return new KeepReason.InUse(operation.name(), until);
    }

    public boolean isOf(Backup other) {
        return backup.isSameBackup(other);
    }

    /** Whether one of the two records replaces the other. */
    public boolean isSameUse(SourceUse other) {
        return operation.equals(other.operation) && backup.original().equals(other.backup.original());
    }

    List<String> tags() {
        var tags = new ArrayList<>(List.of(OPERATION + operation.code()));
        until.ifPresent(end -> tags.add(UNTIL + end));
        if (withChanges) {
            tags.add(CHANGES);
        }
        volumes.stream().sorted().forEach(key -> tags.add(VOLUME + key));
        return tags;
    }

    static Optional<SourceUse> ofTags(Evidence.Subject backup, Instant since, List<String> tags) {
        return values(tags, OPERATION)
                .findFirst()
                .flatMap(Operation::parse)
                .map(operation -> new SourceUse(
                        operation,
                        backup,
                        since,
                        values(tags, UNTIL).findFirst().map(Instant::parse),
                        tags.contains(CHANGES),
                        values(tags, VOLUME).collect(Collectors.toSet())));
    }

    private static Stream<String> values(List<String> tags, String prefix) {
        return tags.stream().filter(tag -> tag.startsWith(prefix)).map(tag -> tag.substring(prefix.length()));
    }
}
