package dev.jangada.operations.install;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.kubespray.leftover.Leftover;
import dev.jangada.kubespray.playbook.PlaybookListener;
import dev.jangada.kubespray.run.ClusterRun;
import dev.jangada.kubespray.run.RunReport;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.problem.LocalizedMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a change of a cluster and answers its questions. The methods are in the order of their calls. */
public interface ChangeListener {

    /** Shows the playbooks of a run until it is closed. */
    interface PlaybookView extends PlaybookListener, AutoCloseable {
        @Override
        void close();
    }

    /**
     * Shows the progress of a step until it is closed.
     *
     * @param listener receives the progress
     * @param onClose removes the view
     */
    record ProgressView<T>(T listener, Runnable onClose) implements AutoCloseable {
        @Override
        public void close() {
            onClose.run();
        }
    }

    /**
     * Asks whether to create a backup, because there is no recent verified one.
     *
     * @param newest the newest verified backup, if there is any
     */
    boolean offerBackup(Optional<Backup> newest);

    /** The backup that was offered is about to be created. */
    ProgressView<CreateBackup.Listener> creatingBackup();

    /** The new backup is about to be verified. */
    ProgressView<VerifyOptions.Progress> verifyingBackup();

    /**
     * A verified backup is available to undo the change.
     *
     * @param isNew whether it was created for this change
     */
    void backupReady(Backup backup, boolean isNew);

    /**
     * Asks for the final confirmation.
     *
     * @throws dev.jangada.problem.Problem if it is not given
     */
    void confirm();

    /** All checks have passed. From now on, ending the process can leave the hosts partly changed. */
    void changing();

    /**
     * The playbooks are about to start.
     *
     * @param previous the last successful run of the same action, for estimates
     * @param stop interrupts Ansible
     */
    PlaybookView playbooks(Optional<RunReport> previous, Runnable stop);

    /** The playbooks have ended, successfully or not. */
    void finished(ClusterRun run);

    /** The state of the cluster after a successful run. */
    void health(HealthReport report);

    /** Names the hosts that use an outdated list of API servers or etcd members; the list is empty if there are none. */
    void outdatedEndpoints(List<LocalizedMessage> findings);

    /** Reports what Kubespray has left on removed hosts, each item with its hosts. */
    void leftovers(Sweep.Stage stage, Map<Leftover, List<String>> items);
}
