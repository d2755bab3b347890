package dev.jangada.volumes.backup;

import dev.jangada.volumes.backup.CopyFacts.Activity;
import dev.jangada.volumes.backup.CopyFacts.DumpCoverage;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.store.Consistency;
import java.util.List;
import java.util.Optional;

/** What a copy of a volume is worth. */
record Verdict(Consistency consistency, Optional<Database> database, Risk risk) {

    /** What the user has to be warned about. */
    enum Risk {
        NONE,
        /** Its files are from different times, but belong to no known database, and none was overwritten in place. */
        LIVE_FILES,
        /** The files of a database are from different times, and it has no dump. */
        LIVE_DATABASE,
        /** The same, but another database in the volume has one. */
        OMITTED_FROM_DUMP,
        /** Files of an unknown program were overwritten in place. */
        REWRITTEN_FILES,
        /** The data of its database is elsewhere. */
        MISPLACED_DATABASE,
        /** An exclusion has taken a part of its database. */
        PARTLY_EXCLUDED
    }

    /** @param pod all volumes of its Pod, including this one */
    static Verdict of(CopyFacts copy, List<CopyFacts> pod) {
        if (copy.misplaced().isPresent()) {
            // As a live copy, it keeps its dump, and does not replace the last consistent one.
            return new Verdict(
                    Consistency.LIVE,
                    copy.misplaced(),
                    copy.dump() == DumpCoverage.ALL ? Risk.NONE : Risk.MISPLACED_DATABASE);
        }
        Optional<Database> partial = copy.excludedPart().map(Database::of);
        if (partial.isPresent()) {
            return new Verdict(
                    Consistency.LIVE,
                    partial,
                    copy.acceptsLive() || copy.dump() == DumpCoverage.ALL ? Risk.NONE : Risk.PARTLY_EXCLUDED);
        }
        boolean isSplit = copy.busyServers().anyMatch(server -> isSplit(server, pod));
        if (copy.isLive() || isSplit) {
            return new Verdict(
                    Consistency.LIVE,
                    copy.database(),
                    riskOfLive(copy, isSplit || isTorn(copy) || copy.activity() == Activity.MAY_HAVE_CHANGED));
        }
        Consistency plain = copy.activity() == Activity.SNAPSHOT ? Consistency.SNAPSHOT : Consistency.UNCHANGED;
        return new Verdict(copy.protection().orElse(plain), copy.database(), Risk.NONE);
    }

    /** Whether it has no consistent copy of its database, and nothing makes up for that. */
    boolean isUnprotected() {
        return risk != Risk.NONE && risk != Risk.LIVE_FILES;
    }

    private static Risk riskOfLive(CopyFacts copy, boolean affectsDatabase) {
        if (copy.acceptsLive() || copy.dump() == DumpCoverage.ALL) {
            return Risk.NONE;
        }
        if (!affectsDatabase && copy.activity() == Activity.REWRITTEN) {
            return Risk.REWRITTEN_FILES;
        }
        if (copy.dump() == DumpCoverage.SOME) {
            return affectsDatabase ? Risk.OMITTED_FROM_DUMP : Risk.NONE;
        }
        return affectsDatabase ? Risk.LIVE_DATABASE : Risk.LIVE_FILES;
    }

    /** Whether the changed files belong to a database. If only the image shows one, all do. */
    private static boolean isTorn(CopyFacts copy) {
        return copy.activity().hasChanged()
                && (copy.databaseFiles().isEmpty()
                        ? copy.databaseByImage().isPresent()
                        : !copy.changedDatabases().isEmpty());
    }

    /** Whether a server has its log or more data in a second volume, and the two are not from one instant. */
    private static boolean isSplit(Database server, List<CopyFacts> pod) {
        List<CopyFacts> parts = pod.stream()
                .filter(part -> part.busyServers().anyMatch(server::equals))
                .toList();
        boolean areProtected = parts.stream().allMatch(part -> part.protection().isPresent());
        boolean areUnchanged =
                parts.stream().allMatch(part -> part.protection().isEmpty() && part.activity() == Activity.UNCHANGED);
        return parts.size() > 1 && !areProtected && !areUnchanged;
    }
}
