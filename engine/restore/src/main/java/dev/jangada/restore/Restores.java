package dev.jangada.restore;

import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The restores that a user has planned or run on this machine, and the key of the fingerprints in their plans. */
public final class Restores {

    /** How long the Secrets that a restore has saved can be put back, as with the data of volumes. */
    public static final Duration SECRETS_KEPT = Duration.ofDays(30);

    private final Path directory;
    private final JournalFolders folders;

    /**
     * The restores of a user.
     *
     * @param state where Jangada keeps its state, usually {@code $XDG_STATE_HOME/jangada}
     */
    public Restores(Path state) {
        this.directory = state.resolve("restores");
        this.folders = new JournalFolders(directory);
    }

    /**
     * The key of the fingerprints in plans, made when it is first used.
     *
     * @throws Problem if it can be neither read nor made
     */
    public FingerprintKey key() {
        try {
            return FingerprintKey.of(PrivateFiles.createDirectories(directory).resolve(FingerprintKey.FILE));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    /** As {@link #key()}, for an operation that may have begun on another machine. */
    public FingerprintKey key(JournalFolder operation) {
        try {
            return key().orThatOf(operation);
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(operation.path(), e);
        }
    }

    /** See {@link FingerprintKey#machine}. */
    public String machine() {
        return key().machine();
    }

    public JournalFolders folders() {
        return folders;
    }

    /**
     * Makes the folder of a new restore.
     *
     * @throws Problem if it cannot be made
     */
    public RestoreFolder create() {
        return new RestoreFolder(folders.create());
    }

    /**
     * Deletes a plan that will not be applied, because it has nothing to do for one. A restore that has begun stays.
     *
     * @return whether it is deleted
     * @throws Problem if it cannot be deleted
     */
    public boolean discard(RestoreFolder folder) {
        try {
            if (Files.exists(folder.journal())) {
                return false;
            }
            Files.deleteIfExists(folder.plan());
            Files.deleteIfExists(folder.objectsToStart());
            Files.deleteIfExists(folder.heldBackObjects());
            Files.deleteIfExists(folder.secretsKey());
            Files.deleteIfExists(folder.fingerprintKey());
            Files.delete(folder.path());
            return true;
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    /**
     * Deletes a restore's folder. The restore can be neither resumed nor undone afterwards.
     *
     * @throws Problem if the restore is running, or its files cannot be deleted
     */
    public void remove(RestoreFolder folder) {
        folders.remove(folder.state());
    }

    /**
     * Lets the saved Secrets expire of all restores that ended more than {@link #SECRETS_KEPT} ago. Those of an interrupted restore stay
     * until it is resumed or undone.
     *
     * @param failures gets the problems with single restores
     */
    public void expireSecrets(Instant now, Consumer<Problem> failures) {
        try {
            for (RestoreFolder folder : list()) {
                try {
                    if (Files.exists(folder.secretsKey()) && hasEndedBefore(folder, now.minus(SECRETS_KEPT))) {
                        folder.expireSecrets();
                    }
                } catch (Problem problem) {
                    failures.accept(problem);
                }
            }
        } catch (Problem problem) {
            failures.accept(problem);
        }
    }

    private boolean hasEndedBefore(RestoreFolder folder, Instant time) {
        RestoreSummary summary = RestoreSummary.of(folder);
        return summary.ended().or(summary::began).filter(time::isAfter).isPresent()
                && (summary.ended().isPresent() || isUndone(folder));
    }

    /**
     * Finds a restore by its {@link RestoreFolder#id()}.
     *
     * @throws Problem if there is none
     */
    public RestoreFolder open(String id) {
        return folders.find(id)
                .map(RestoreFolder::new)
                .orElseThrow(() -> new Problem(ExitCode.USAGE, RestoreMessage.NO_RESTORE, id));
    }

    /** Whether there is a restore with an ID. */
    public boolean has(String id) {
        return folders.find(id).isPresent();
    }

    /**
     * All restores, the oldest first.
     *
     * @throws Problem if the directory cannot be read
     */
    public List<RestoreFolder> list() {
        return folders.list().stream()
                .map(RestoreFolder::new)
                .filter(folder -> Files.exists(folder.plan()))
                .toList();
    }

    /**
     * The restores that were interrupted, are not running now and were not undone, the newest first. Restores with damaged files are
     * skipped.
     *
     * @throws Problem if the directory cannot be read
     */
    public List<RestoreSummary> unfinished() {
        var unfinished = new ArrayList<RestoreSummary>();
        forEachNotUndone(summary -> {
            if (summary.began().isPresent()
                    && summary.ended().isEmpty()
                    && !summary.folder().state().isRunning()) {
                unfinished.add(summary);
            }
        });
        return unfinished;
    }

    /** Whether an undo of a restore has ended, even in part, and was not undone itself. */
    public boolean isUndone(RestoreFolder restore) {
        var standing = new HashSet<String>();
        forEachNotUndone(summary -> standing.add(summary.folder().id()));
        return has(restore.id()) && Files.exists(restore.journal()) && !standing.contains(restore.id());
    }

    /** Whether a plan undoes one of the {@link #unfinished} restores. */
    public boolean undoesUnfinished(Plan plan) {
        return undoneBy(plan)
                .anyMatch(id -> unfinished().stream()
                        .anyMatch(summary -> summary.folder().id().equals(id)));
    }

    /**
     * The ID of the undo for each restore that is fully undone, by the restore's ID. An undo does not count if it failed for an object,
     * skipped one, or was undone itself.
     *
     * @throws Problem if the directory cannot be read
     */
    public Map<String, String> completeUndos() {
        var undos = new HashMap<String, String>();
        forEachNotUndone(summary -> {
            // It may have been resumed after its undo.
            undos.remove(summary.folder().id());
            if (summary.complete() && summary.plan().header().count(Action.SKIP) == 0) {
                undoneBy(summary.plan())
                        .forEach(id -> undos.putIfAbsent(id, summary.folder().id()));
            }
        });
        return undos;
    }

    /** The starts of a restore that have begun, and their undos, the oldest first. Restores with damaged files are skipped. */
    public List<RestoreFolder> startsOf(RestoreFolder restore) {
        var starts = new LinkedHashMap<String, RestoreFolder>();
        for (RestoreFolder folder : list()) {
            try {
                if (Files.exists(folder.journal())) {
                    Plan plan = Plan.open(folder.plan());
                    if (plan.header().notes().contains(Reason.of(RestoreMessage.STARTS, restore.id()))
                            || undoneBy(plan).anyMatch(starts::containsKey)) {
                        starts.put(folder.id(), folder);
                    }
                }
            } catch (Problem damaged) {
                System.getLogger(Restores.class.getName()).log(System.Logger.Level.DEBUG, folder.id(), damaged);
            }
        }
        return List.copyOf(starts.values());
    }

    /** Whether all that a restore has left stopped was started, and that was not undone. */
    public boolean isStarted(RestoreFolder restore) {
        return startsOf(restore).reversed().stream()
                .findFirst()
                .map(RestoreSummary::of)
                .filter(last -> last.plan().header().hasNote(RestoreMessage.STARTS) && last.complete())
                .isPresent();
    }

    /** Visits the newest restore first, so an undo comes before its restore. Restores with damaged files are skipped. */
    private void forEachNotUndone(Consumer<RestoreSummary> visitor) {
        var undoneAt = new HashMap<String, Instant>();
        for (RestoreFolder folder : list().reversed()) {
            try {
                if (!Files.exists(folder.journal())) {
                    continue;
                }
                RestoreSummary summary = RestoreSummary.of(folder);
                Instant undone = undoneAt.get(folder.id());
                if (undone == null || summary.ended().filter(undone::isBefore).isPresent()) {
                    summary.ended()
                            .ifPresent(
                                    ended -> undoneBy(summary.plan()).forEach(id -> undoneAt.putIfAbsent(id, ended)));
                    visitor.accept(summary);
                }
            } catch (Problem damaged) {
                System.getLogger(Restores.class.getName()).log(System.Logger.Level.DEBUG, folder.id(), damaged);
            }
        }
    }

    /** The ID of the restore that a plan undoes, if it does. */
    public static Stream<String> undoneBy(Plan undo) {
        return undo.header().undoes().stream();
    }
}
