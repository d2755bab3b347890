package dev.jangada.backup.record;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.ChangesMessage;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Backup;
import dev.jangada.concurrent.Backoff;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The slow work of the recorder: the backups that the changes need, and folds. One at a time, because each needs much memory. */
final class Upkeep {

    private static final Duration FOLD_INTERVAL = Duration.ofHours(1);

    /** A failed attempt can leave a partial backup, so attempts become rare. */
    private static final Backoff RETRY = Backoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(30));

    private final Backups backups;
    private final RecorderRequest request;
    private final ChangeWriter writer;
    private final Recording recording;
    private final RecorderListener listener;
    private final Task backup;
    private final Task search;
    private final Task fold;
    private @Nullable Backup base;

    Upkeep(
            Backups backups,
            RecorderRequest request,
            ChangeWriter writer,
            Recording recording,
            RecorderListener listener,
            Duration firstFold) {
        this.backups = backups;
        this.request = request;
        this.writer = writer;
        this.recording = recording;
        this.listener = listener;
        this.backup = new Task(RecorderMessage.RECORDER_BACKUP_FAILED, Duration.ZERO, Duration.ZERO);
        this.search = new Task(RecorderMessage.RECORDER_STORE_FAILED, Duration.ZERO, FOLD_INTERVAL);
        this.fold = new Task(RecorderMessage.RECORDER_FOLD_FAILED, firstFold, FOLD_INTERVAL);
    }

    /** Why a backup that the changes need could not be taken. */
    Optional<Problem> missingBackup() {
        return backup.trouble.current();
    }

    /**
     * Does what is due.
     *
     * @param isFollowing whether etcd is known to have the recorded history; any other must not be backed up
     */
    void run(boolean isFollowing) {
        if (isFollowing && recording.needsBackup()) {
            backup.runIfDue(this::backUp);
        } else if (isFollowing) {
            search.runIfDue(this::findBase);
            Backup known = base;
            if (known != null && request.backsUpHosts()) {
                recording.nextWithNewKey().ifPresent(change -> requireKey(known, change));
            }
        }
        fold.runIfDue(this::fold);
    }

    private void backUp() {
        int breaks = recording.breaks();
        CreatedBackup created = request.backup().get();
        recording.base(created, breaks);
        base = created.backup();
        // The log has not been stored past the snapshot yet, so a search would not find the backup.
        search.postpone();
        listener.backedUp(created);
    }

    /** restic's {@code forget} does not know which backups the changes need, and an earlier process may have ended before its backup. */
    private void findBase() {
        ChangeLog log = ChangeLog.open(backups.repository(), request.cluster());
        base = log.storedUpTo().flatMap(log::base).map(BaseBackup::backup).orElse(null);
        if (base == null) {
            recording.requestBackup();
        }
    }

    private void requireKey(Backup backup, Change encrypted) {
        try {
            var _ = backups.keysIn(backup).decrypt("", "", encrypted.keyBytes(), encrypted.valueBytes());
        } catch (Problem unknownKey) {
            String key = EncryptionConfiguration.scheme(encrypted.valueBytes()).orElseThrow();
            listener.warn(new Problem(unknownKey, ExitCode.DONE, RecorderMessage.RECORDER_NEW_KEY, key));
            recording.requestBackup();
        }
    }

    private void fold() {
        for (Problem warning :
                writer.fold(request.clock().instant(), request.tool()).warnings()) {
            listener.warn(warning);
            if (warning.message() == ChangesMessage.CHANGES_UNREADABLE) {
                recording.requestBackup();
            }
        }
        listener.folded();
    }

    /** Work that is repeated at an interval, and after a failure. */
    private final class Task {

        private final Trouble trouble;
        private final Duration interval;
        private Backoff.Pauses pauses = RETRY.start();
        private Countdown next;

        Task(RecorderMessage failure, Duration first, Duration interval) {
            this.trouble = new Trouble(failure, listener);
            this.interval = interval;
            this.next = Countdown.of(first);
        }

        void runIfDue(Runnable work) {
            if (!next.isOver()) {
                return;
            }
            try {
                backups.repository().requireSame();
                work.run();
                trouble.succeeded();
                pauses = RETRY.start();
                postpone();
            } catch (Problem problem) {
                trouble.failed(problem);
                next = Countdown.of(pauses.next());
            }
        }

        void postpone() {
            next = Countdown.of(interval);
        }
    }
}
