package dev.jangada.backup.changes;

import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds recent files to the snapshot of a change log. A file is deleted by a later fold, after its changes were read back from the store,
 * so that every change is stored at least once at each step.
 */
final class Fold {

    private static final int MAX_FILES_AHEAD = 6;

    /** A file, or why it cannot be read. */
    private record Loaded(
            RecentName name,
            @Nullable RecentFile file,
            @Nullable Problem damage) {}

    private final RecentFiles files;
    private final String cluster;
    private final FoldWriter next;
    private final FoldIndex before;
    private final List<Problem> warnings;
    private final List<RecentName> deletable = new ArrayList<>();
    private final Set<String> ignored = new HashSet<>();
    private int folded;
    private boolean isOvertaken;

    /** The segment that was read back last, since it has the changes of many files. */
    private @Nullable Segment segment;

    private List<Change> segmentChanges = List.of();

    private Fold(Repository repository, String cluster, FoldWriter next, List<Problem> warnings) {
        this.files = repository.recent();
        this.cluster = cluster;
        this.next = next;
        this.before = next.parent().index();
        this.warnings = warnings;
    }

    static FoldResult run(Repository repository, String cluster, Instant now, String tool) {
        var warnings = new ArrayList<Problem>();
        SnapshotWriter writer = repository.writeWithSmallBuffers();
        Fold fold;
        try (writer) {
            // Listed before the snapshots, so that a file that another fold deletes is in the snapshot that this one
            // continues.
            List<RecentName> names = RecentName.list(repository.recent(), cluster);
            fold = new Fold(repository, cluster, new FoldWriter(repository, writer, cluster, warnings::add), warnings);
            fold.next.loss().ifPresent(warnings::add);
            fold.read(names);
            if (fold.isOvertaken) {
                return new FoldResult(0, 0, warnings);
            }
            // Deletions need a new generation too: a slow fold may still finish another file of the previous
            // generation.
            if (fold.next.isModified(fold.ignored) || !fold.deletable.isEmpty()) {
                fold.next.finish(fold.ignored, now, tool);
            }
        }
        writer.lockProblem().ifPresent(warnings::add);
        return new FoldResult(fold.folded, fold.delete(), warnings);
    }

    private void read(List<RecentName> names) {
        Predicate<RecentName> isFolded = name -> before.covers(name.timeline(), name.span());
        // Files that cannot be deleted accumulate, and are not compared again and again.
        Optional<Problem> refusal =
                names.stream().anyMatch(isFolded) ? files.checkDeletePermission() : Optional.empty();
        if (refusal.filter(BackendErrors::isAppendOnlyServer).isEmpty()) {
            refusal.ifPresent(this::notDeleted);
        } else if (FoldedLeftovers.exist(names, before, FoldedLeftovers.OVERDUE)) {
            warnings.add(new Problem(
                    ExitCode.DONE,
                    ChangesMessage.CHANGES_PILE_UP,
                    files.backend().location(),
                    names.size()));
        }
        Workers.inOrder(
                refusal.isEmpty()
                        ? names
                        : names.stream().filter(isFolded.negate()).toList(),
                MAX_FILES_AHEAD,
                MAX_FILES_AHEAD,
                this::load,
                loaded -> {
                    take(loaded);
                    return !isOvertaken;
                });
    }

    private Loaded load(RecentName name) {
        try {
            return new Loaded(name, RecentFile.read(files, name), null);
        } catch (Problem e) {
            return new Loaded(name, null, Damage.require(e));
        }
    }

    private void take(Loaded loaded) {
        RecentName name = loaded.name;
        RecentFile file = loaded.file;
        if (file == null) {
            unreadable(name, Objects.requireNonNull(loaded.damage));
        } else if (!file.cluster().equals(cluster)) {
            ignored.add(name.text());
        } else if (before.covers(file.header().id(), file.span())) {
            if (isStored(file.header().id(), file.span().after(), file.span().last(), Optional.of(file.changes()))) {
                deletable.add(name);
            }
            // It may name a backup that the snapshot does not know yet.
            next.addHeader(file.header());
        } else if (!next.overlapsAdded(file) && agreesWithFolded(file)) {
            // A file that overlaps one of this fold waits for the next fold, which can compare them.
            next.add(file);
            folded++;
            if (!name.matches(file)) {
                ignored.add(name.text());
            }
        }
    }

    /** A file that differs stays as it is, so that readers notice the difference. */
    private boolean agreesWithFolded(RecentFile file) {
        FoldIndex.Entry entry = before.timelines().get(file.header().id());
        return entry == null
                || entry.spans().stream()
                        .allMatch(span -> isStored(
                                file.header().id(),
                                Math.max(span.after(), file.span().after()),
                                Math.min(span.last(), file.span().last()),
                                Optional.of(file.changes())));
    }

    private void unreadable(RecentName name, Problem damage) {
        boolean isFolded = before.covers(name.timeline(), name.span());
        if (Damage.isMissing(damage)) {
            // A newer snapshot has this file, and must stay the newest.
            isOvertaken = !isFolded;
        } else if (isFolded
                && isStored(name.timeline(), name.span().after(), name.span().last(), Optional.empty())) {
            deletable.add(name);
            if (DamageReason.isReadFailure(damage)) {
                // Nothing is lost, but the disk may be failing.
                warnings.add(damage);
            }
        } else if (ignored.add(name.text()) && !before.ignored().contains(name.text())) {
            warnings.add(damage);
        }
    }

    /**
     * Whether the previous snapshot has the changes of a file in a range of revisions, unless they have expired.
     *
     * @param expected the changes in the file; empty if it is damaged
     */
    private boolean isStored(String timeline, long start, long last, Optional<List<Change>> expected) {
        long after = Math.max(
                start, Objects.requireNonNull(before.timelines().get(timeline)).floor());
        if (after >= last) {
            return true;
        }
        try {
            List<Change> found = readBack(timeline, after, last);
            Optional<List<Change>> wanted = expected.map(all -> all.stream()
                    .filter(change -> change.revision() > after && change.revision() <= last)
                    .toList());
            if (wanted.isPresent() && !wanted.get().equals(found)) {
                throw new Problem(
                        ExitCode.CORRUPT,
                        ChangesMessage.CHANGES_DIFFER,
                        files.backend().location(),
                        firstDifference(wanted.get(), found));
            }
            return true;
        } catch (Problem e) {
            Damage.require(e);
            if (warnings.stream().noneMatch(known -> known.message().equals(e.message()))) {
                warnings.add(e);
            }
            return false;
        }
    }

    private List<Change> readBack(String timeline, long after, long last) {
        var found = new ArrayList<Change>();
        for (long reached = after; reached < last; ) {
            long from = reached;
            Segment needed = next.parent()
                    .segmentOf(timeline, from + 1)
                    .orElseThrow(() -> new Problem(
                            ExitCode.CORRUPT,
                            ChangesMessage.CHANGES_NOT_STORED,
                            from,
                            files.backend().location()));
            if (!needed.equals(segment)) {
                segmentChanges = needed.load(ChangeFilter.ALL);
                segment = needed;
            }
            segmentChanges.stream()
                    .filter(change -> change.revision() > from && change.revision() <= last)
                    .forEach(found::add);
            reached = needed.span().last();
        }
        return found;
    }

    private static long firstDifference(List<Change> wanted, List<Change> found) {
        int same = 0;
        while (same < wanted.size() - 1
                && same < found.size()
                && wanted.get(same).equals(found.get(same))) {
            same++;
        }
        return wanted.get(same).revision();
    }

    private int delete() {
        var deleted = new AtomicInteger();
        try {
            Workers.forEach(deletable, files.backend().connections(), name -> {
                files.remove(name.text());
                deleted.incrementAndGet();
            });
        } catch (Problem e) {
            notDeleted(e);
        }
        return deleted.get();
    }

    private void notDeleted(Problem why) {
        warnings.add(new Problem(why, ExitCode.DONE, ChangesMessage.CHANGES_NOT_DELETED, why));
    }
}
