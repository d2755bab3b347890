package dev.jangada.repair.etcd;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What the repairs and the defragmentation of etcd warn of. */
enum EtcdWarning implements ProcedureWarning {
    MEMBERS_SKIPPED(Handling.UNDONE),
    /** A forecast. If the alarm returns, its cause remains, and the command exits with 3. */
    OBJECTS_NEAR_QUOTA(Handling.NOTED),
    /** Only a crash does harm, and the comparison of the members at the end then fails. */
    UNSAFE_VERSION(Handling.NOTED),
    /** The API server discards the same history every five minutes. */
    HISTORY_IS_LOST(Handling.NOTED),
    FILES_ARE_DELETED(Handling.NOTED),
    FEW_MEMBERS(Handling.NOTED),
    /** Cluster, and MiB: file, used. */
    EXPECTED_SIZE(Handling.NOTED),
    /** Cluster, MiB, list. */
    KINDS(Handling.NOTED),
    KINDS_UNKNOWN(Handling.NOTED);

    private final Handling handling;

    EtcdWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
