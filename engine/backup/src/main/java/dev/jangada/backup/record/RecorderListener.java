package dev.jangada.backup.record;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.List;

/** Receives what the recorder sees and does, from several threads. An exception ends the recorder. */
public interface RecorderListener {

    /**
     * A watch has started. Called on the thread of {@link #changed}, before the first change of each connection.
     *
     * @param revision the revision before the next change
     */
    default void following(String timeline, long revision, Endpoint member) {}

    /** The changes of the next revision, heartbeats included, before they are stored. The watch waits for this call. */
    default void changed(String timeline, List<Change> revision) {}

    /** The state of the recorder, about once a second. */
    default void tick(RecorderState state) {}

    /** A backup was taken as the base for the following changes. */
    default void backedUp(CreatedBackup created) {}

    /** The recent files were folded, which happens every hour. */
    default void folded() {}

    /** Something else has happened that belongs in the log. */
    default void note(LocalizedMessage event) {}

    /** Something has gone wrong, and the recorder goes on. A failure that lasts is reported once. */
    default void warn(Problem warning) {}
}
