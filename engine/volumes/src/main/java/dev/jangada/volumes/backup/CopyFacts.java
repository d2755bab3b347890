package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.mount.Pods;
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
        /** Nothing, but a database in use has written lately, and may have done so between the copies of two volumes. */
        QUIET,
        /** No change was seen, but such a database runs in a sandbox or on another node, whose cache and mapped memory cannot be seen. */
        MAY_HAVE_CHANGED,
        /** Files grew, appeared or vanished. */
        CHANGED,
        /** Files were also overwritten in place. */
        REWRITTEN;

        /** For a database with recently written files, in which the node that read them has seen no change. */
        static Activity ofRecentDatabase(List<? extends JsonNode> users, String claim, String node) {
            if (users.stream().allMatch(pod -> Pods.node(pod).isEmpty())) {
                return UNCHANGED;
            }
            boolean areVisible = users.stream()
                    .filter(pod -> Pods.mayWrite(pod, claim))
                    .allMatch(pod -> Pods.node(pod).equals(node)
                            && pod.at("/spec/runtimeClassName").asText("runc").matches("runc|crun|nvidia.*"));
            return areVisible ? QUIET : MAY_HAVE_CHANGED;
        }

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

    /** A file that a database needs, and that is excluded. */
    Optional<DatabaseFile> excludedPart() {
        return databaseFiles.stream().filter(DatabaseFile::isExcluded).findFirst();
    }

    /** Whether a pause would give better evidence. */
    boolean gainsFromPause() {
        return isLive() || (protection.isEmpty() && activity == Activity.QUIET);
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
