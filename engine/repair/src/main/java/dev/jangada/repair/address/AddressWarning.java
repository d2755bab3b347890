package dev.jangada.repair.address;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What the repair of changed addresses warns of. */
enum AddressWarning implements ProcedureWarning {
    ENDPOINT_LEFT_BEHIND(Handling.UNDONE),
    FOREIGN_CERTIFICATE(Handling.UNDONE),
    HOSTS_UNREAD(Handling.UNDONE),
    REUSED(Handling.UNDONE),
    WORKER_DOUBTED(Handling.UNDONE),
    CONFIG_MAPS_NOT_UPDATED(Handling.UNDONE),
    OTHER_OBJECTS(Handling.UNDONE),
    EVENTS_ETCD(Handling.PUT_RIGHT),
    /** etcd stays down, and the recovery that the command proposes next needs a choice of data. */
    DATA_NOT_REPLACED(Handling.REFUSED),
    PEER_URLS_NOT_UPDATED(Handling.PUT_RIGHT);

    private final Handling handling;

    AddressWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
