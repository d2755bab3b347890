package dev.jangada.operations.source.wal;

import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.moment.UnrecordedChanges.Found;
import dev.jangada.backup.replay.ReplayMessage;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The write-ahead log of one member.
 *
 * @param isCompared whether it leads to the member's hash; otherwise nothing shows that it continues the backup
 */
record WalCandidate(String host, Found found, boolean isCompared) {

    /**
     * Chooses the longest log that has all changes of the longest compared one.
     *
     * @param candidates at least one
     * @param backup the name of the backup that the logs continue
     * @param after the revision of that backup
     * @param warn receives each longer log that differs, and a choice that nothing confirms
     */
    static WalCandidate choose(List<WalCandidate> candidates, String backup, long after, Consumer<Problem> warn) {
        List<WalCandidate> longestFirst = candidates.stream()
                .sorted(Comparator.comparingLong((WalCandidate each) -> each.found.last())
                        .thenComparing(WalCandidate::isCompared)
                        .reversed())
                .toList();
        Optional<WalCandidate> compared =
                longestFirst.stream().filter(WalCandidate::isCompared).findFirst();
        for (WalCandidate each : longestFirst) {
            if (each.isCompared) {
                return each;
            }
            if (compared.isEmpty() || each.continues(compared.get(), after)) {
                // A compared log without changes confirms nothing.
                if (compared.isEmpty() || compared.get().found.last() == after) {
                    warn.accept(new Problem(ExitCode.DONE, ReplayMessage.WAL_NOT_COMPARED, each.host, backup));
                }
                return each;
            }
            warn.accept(new Problem(
                    ExitCode.DONE,
                    ReplayMessage.WAL_LONGER_DIFFERS,
                    each.host,
                    Long.toString(each.found.last()),
                    compared.get().host,
                    Long.toString(compared.get().found.last())));
        }
        throw new IllegalArgumentException("no candidates");
    }

    private boolean continues(WalCandidate shorter, long after) {
        long last = shorter.found.last();
        Iterator<Change> ours = found.changes().read(after, last, ChangeFilter.ALL);
        Iterator<Change> theirs = shorter.found.changes().read(after, last, ChangeFilter.ALL);
        while (ours.hasNext() && theirs.hasNext()) {
            if (!ours.next().equals(theirs.next())) {
                return false;
            }
        }
        return !ours.hasNext() && !theirs.hasNext();
    }
}
