package dev.jangada.restore.shared;

import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.crypto.DecryptionException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.data.Leases;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The restores or the moves whose folders have a copy in one cluster. Methods throw a {@link Problem} if the API server fails.
 *
 * @param folders those of this machine
 * @param machine gives the {@link dev.jangada.restore.FingerprintKey#machine}, which a status must not create without need
 * @param encryption the key of the repository; only asked for if a copy is read or written
 */
public record SharedJournals(
        LiveSource cluster,
        Type type,
        JournalFolders folders,
        Supplier<String> machine,
        Supplier<EncryptionKey> encryption) {

    /** What a folder belongs to. */
    public enum Type {
        RESTORE("restore"),
        MOVE("move");

        final String code;

        Type(String code) {
            this.code = code;
        }
    }

    /**
     * Brings the folders up to date with what other machines have left. Operations that run are omitted, and so are those that cannot be read,
     * such as a restore from another repository.
     *
     * @return the IDs of those that another machine runs
     */
    public List<String> fetchAll() {
        var leases = new Leases(cluster);
        var running = new ArrayList<String>();
        List<JournalLease> all = list("");
        for (JournalLease found : all) {
            try {
                if (!isNeeded(found)) {
                    continue;
                }
                if (leases.timeLeft(found.lease()).isPositive()) {
                    running.add(found.id());
                } else {
                    fetch(found);
                }
            } catch (Problem unreadable) {
                if (!unreadable.is(SharedMessage.JOURNAL_UNREADABLE)) {
                    throw unreadable;
                }
            }
        }
        folders.list().forEach(folder -> dropIfOutdated(folder, all));
        return running;
    }

    /**
     * Brings the folders up to date with the operations in a namespace, before this machine continues one.
     *
     * @param namespace empty for all
     * @param ids selects those that must be readable, and must not run elsewhere
     * @param onWait gets the ID of one that may still run, and the longest wait for its Lease to expire
     * @throws Problem if one of those runs ({@link ExitCode#REFUSED}), or cannot be read
     */
    public void takeOver(String namespace, Predicate<String> ids, BiConsumer<String, Duration> onWait) {
        var leases = new Leases(cluster);
        for (JournalLease found : list(namespace)) {
            if (ids.test(found.id())) {
                if (found.isOfOther(machine.get())
                        && !leases.awaitExpiry(found.lease(), left -> onWait.accept(found.id(), left))) {
                    throw new Problem(ExitCode.REFUSED, SharedMessage.JOURNAL_BUSY, found.id());
                }
                if (isNeeded(found)) {
                    fetch(found);
                }
            }
        }
    }

    /** Deletes the copy of a folder, after which only this machine knows the operation. */
    public void withdraw(JournalFolder folder) {
        SharedState.of(folder).ifPresent(state -> {
            var leases = new Leases(cluster);
            leases.find(state.lease()).map(JournalLease::new).ifPresent(found -> {
                if (found.isOfOther(machine.get())
                        && leases.timeLeft(found.lease()).isPositive()) {
                    throw new Problem(ExitCode.REFUSED, SharedMessage.JOURNAL_BUSY, folder.id());
                }
                leases.delete(found.lease());
            });
            JournalLease.deleteParts(leases, state.lease(), Set.of());
            SharedState.remove(folder);
        });
    }

    /**
     * Ends the copies of an operation that is complete, and of those that it has undone. They stay if several machines have worked on
     * them, because only they tell the others of the end.
     */
    public void end(List<JournalFolder> ended) {
        if (ended.stream().flatMap(folder -> SharedState.of(folder).stream()).noneMatch(SharedState::isFetched)) {
            ended.forEach(this::withdraw);
        }
    }

    /** Keeps a fetched folder even if its copy disappears, because an undo on this machine needs it. */
    public static void keep(JournalFolder folder) {
        SharedState.of(folder).ifPresent(state -> state.runAt(state.version()).write(folder));
    }

    /** The ID becomes the name of a directory, and the Lease is authenticated by its own name. */
    private List<JournalLease> list(String namespace) {
        return new Leases(cluster)
                .list(namespace, JournalLease.TYPE + "=" + type.code).stream()
                        .map(JournalLease::new)
                        .filter(found -> JournalFolders.isId(found.id())
                                && found.lease().name().startsWith(prefix(found.id())))
                        .toList();
    }

    String prefix(String id) {
        return "jangada-" + type.code + "-" + id + "-";
    }

    /** A folder of that name without this Lease is another operation, which has begun in the same second. */
    private boolean isNeeded(JournalLease found) {
        return folders.find(found.id())
                .map(folder -> SharedState.of(folder)
                                .filter(state ->
                                        state.lease().equals(found.lease().key())
                                                && found.isAheadOf(state, machine.get()))
                                .isPresent()
                        && !folder.isRunning())
                .orElse(true);
    }

    private void fetch(JournalLease found) {
        EncryptionKey key = encryption.get();
        boolean hasRunHere = folders.find(found.id())
                .flatMap(SharedState::of)
                .filter(SharedState::hasRunHere)
                .isPresent();
        folders.replace(found.id(), folder -> {
            try {
                found.extract(new Leases(cluster), key, folder.path());
            } catch (IOException | DecryptionException | IllegalArgumentException e) {
                throw new Problem(
                        e,
                        ExitCode.FAILED,
                        SharedMessage.JOURNAL_UNREADABLE,
                        found.id(),
                        found.lease().namespace(),
                        found.lease().name());
            }
            SharedState.of(found.lease().key(), cluster, found.version(), /* isFetched= */ true, hasRunHere)
                    .write(folder);
        });
    }

    /** The machine that ends an operation deletes its Lease, and keeps the folder. A copy that was only read here would stay unfinished. */
    private void dropIfOutdated(JournalFolder folder, List<JournalLease> all) {
        SharedState.of(folder)
                .filter(state -> !state.hasRunHere()
                        && state.server().equals(ClusterIdentity.of(cluster).server())
                        && all.stream().noneMatch(found -> found.lease().key().equals(state.lease()))
                        && new Leases(cluster).find(state.lease()).isEmpty())
                .ifPresent(_ -> folders.remove(folder));
    }
}
