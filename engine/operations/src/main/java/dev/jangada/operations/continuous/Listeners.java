package dev.jangada.operations.continuous;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.record.RecorderListener;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.List;

/** Several listeners as one. */
record Listeners(List<RecorderListener> all) implements RecorderListener {

    @Override
    public void following(String timeline, long revision, Endpoint member) {
        all.forEach(listener -> listener.following(timeline, revision, member));
    }

    @Override
    public void changed(String timeline, List<Change> revision) {
        all.forEach(listener -> listener.changed(timeline, revision));
    }

    @Override
    public void tick(RecorderState state) {
        all.forEach(listener -> listener.tick(state));
    }

    @Override
    public void backedUp(CreatedBackup created) {
        all.forEach(listener -> listener.backedUp(created));
    }

    @Override
    public void folded() {
        all.forEach(RecorderListener::folded);
    }

    @Override
    public void note(LocalizedMessage event) {
        all.forEach(listener -> listener.note(event));
    }

    @Override
    public void warn(Problem warning) {
        all.forEach(listener -> listener.warn(warning));
    }
}
