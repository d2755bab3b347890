package dev.jangada.volumes.store;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What lists and plans show about a volume backup. It is stored in the snapshot's tags, so reading it needs no index.
 *
 * @param withHooks whether hooks ran before and after the data was read
 * @param started when reading began
 * @param finished when reading ended; the data is from between these times
 * @param files the number of files, including dumps
 * @param bytes their total size
 * @param pause how long its Pod was frozen, even if in vain
 * @param database the product whose files it has, or of which it is a built-in dump
 * @param isUnprotected whether it has neither a consistent copy nor a dump of its database, which may be an unknown one, and the user has not accepted that
 */
public record VolumeSummary(
        VolumeName name,
        VolumeMethod method,
        Consistency consistency,
        boolean withHooks,
        Instant started,
        Instant finished,
        long files,
        long bytes,
        Duration pause,
        Optional<String> database,
        boolean isUnprotected,
        Membership membership) {

    /** Begins the name of the dump of unlogged tables if their Pod has a dump command of its own. */
    public static final String UNLOGGED_PREFIX = "unlogged.";

    public VolumeSummary {
        method = name.equals(VolumeName.IMAGES) ? VolumeMethod.IMAGES : method;
    }

    /** A backup without a pause or a known database. */
    public VolumeSummary(
            VolumeName name,
            VolumeMethod method,
            Consistency consistency,
            boolean withHooks,
            Instant started,
            Instant finished,
            long files,
            long bytes) {
        this(
                name,
                method,
                consistency,
                withHooks,
                started,
                finished,
                files,
                bytes,
                Duration.ZERO,
                Optional.empty(),
                false,
                Membership.NONE);
    }

    /** Whether it is a dump that no annotation asked for. Those are made only on days when the files are not enough. */
    public boolean isBuiltInDump() {
        return method == VolumeMethod.DUMP && database.isPresent();
    }

    /** Whether it is the dump of PostgreSQL's unlogged tables, which completes a consistent copy of its files. */
    public boolean isOfUnloggedTables() {
        return isBuiltInDump() && database.equals(Optional.of(DatabaseKind.POSTGRESQL.title()));
    }

    /** The workload or Pod of a dump, as {@code NAME.KIND}. */
    public VolumeName workloadOfDump() {
        return isOfUnloggedTables() && name.name().matches(Pattern.quote(UNLOGGED_PREFIX) + ".+[.].+")
                ? new VolumeName(name.namespace(), name.name().substring(UNLOGGED_PREFIX.length()))
                : name;
    }

    /** Whether two copies of one run and group show the same instant. */
    public boolean sharesInstantWith(VolumeSummary other) {
        return (finished.isAfter(other.finished) ? this : other).membership.isIdle()
                || (membership.instant().isPresent() && membership.instant().equals(other.membership.instant()));
    }

    /** The consistency for tables and plans, such as "live, with hooks" or "paused (0.25 s)". */
    public LocalizedMessage consistencyLabel() {
        LocalizedMessage label = consistency.label(withHooks);
        if (consistency == Consistency.PAUSED) {
            return LocalizedMessage.of(
                    membership.instant().isPresent() ? StoreMessage.WITH_GROUP_PAUSE : StoreMessage.WITH_PAUSE,
                    label,
                    pause.toMillis() / 1000.0);
        }
        return isUnprotected ? LocalizedMessage.of(StoreMessage.NOT_PROTECTED, label) : label;
    }
}
