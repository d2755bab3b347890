package dev.jangada.cli.etcd;

import dev.jangada.problem.Warning;

/** What {@code jangada etcd restore} warns of. */
enum EtcdRestoreWarning implements Warning {
    ETCD_RESTORE_UNSUPPORTED(Outcome.HELD_BACK),
    /** Only after {@code --skip-hash-check}; without it, the snapshot is refused. */
    ETCD_RESTORE_DAMAGED_ASK(Outcome.NOTED),
    /** The revisions of Kubernetes data are raised unless the user has set {@code --bump-revision}. */
    ETCD_RESTORE_REVISIONS_KEPT(Outcome.NOTED);

    private final Outcome outcome;

    EtcdRestoreWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
