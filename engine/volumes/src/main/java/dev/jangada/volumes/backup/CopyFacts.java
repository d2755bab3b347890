package dev.jangada.volumes.backup;

import dev.jangada.filetree.DatabaseFile;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.store.Consistency;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about the copy of one volume. {@link Verdict} needs nothing else.
 *
 * @param protection the pause or backup mode in which it was made
 * @param databaseFiles the entries that indicate a database; none for a snapshot that has yet to be read
 * @param changedDatabases those of them whose database changed during the copy
 * @param misplaced the running server that mounts it, and has its data in no PVC
 * @param isChanging whether the volume was written lately; known only if its Pod has several
 * @param acceptsLive whether the user accepts live copies of it
 */
record CopyFacts(
        Activity activity,
        Optional<Consistency> protection,
        List<DatabaseFile> databaseFiles,
        List<DatabaseFile> changedDatabases,
        Optional<Database> databaseByImage,
        Optional<Database> misplaced,
        boolean isChanging,
        DumpCoverage dump,
        boolean acceptsLive) {

    /** What could happen to the files while they were read. */
    enum Activity {
        /** Nothing, because they are in a snapshot. */
        SNAPSHOT,
        UNCHANGED,
        /** No change was seen, but a database in use has recently written files. Memory that is mapped in a sandbox or on another node cannot be seen. */
        MAY_HAVE_CHANGED,
        /** Files grew, appeared or vanished. */
        CHANGED,
        /** Files were also overwritten in place. */
        REWRITTEN;

        boolean hasChanged() {
            return this == CHANGED || this == REWRITTEN;
        }
    }

    /** How many of its changed databases are in a dump of this run. */
    enum DumpCoverage {
        NONE,
        SOME,
        ALL
    }

    /** Whether its own files may be from different times. */
    boolean isLive() {
        return protection.isEmpty() && (activity.hasChanged() || activity == Activity.MAY_HAVE_CHANGED);
    }

    /** The database to name. Prefers a server, so that its method is used even if another database shares its volume. */
    Optional<Database> database() {
        return (changedDatabases.isEmpty() ? databaseFiles : changedDatabases)
                .stream()
                        .map(Database::of)
                        .min(Comparator.comparing(database -> !database.hasOwnMethod()))
                        .or(() -> databaseByImage);
    }

    /** The servers that have files in it, if it was written lately. */
    Stream<Database> busyServers() {
        return isChanging ? databaseFiles.stream().map(Database::of).filter(Database::hasOwnMethod) : Stream.empty();
    }
}
