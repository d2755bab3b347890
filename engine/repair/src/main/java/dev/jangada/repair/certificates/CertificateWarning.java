package dev.jangada.repair.certificates;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What a renewal of certificates warns of. */
enum CertificateWarning implements ProcedureWarning {
    /** Host, reason. */
    HOST_SKIPPED(Handling.UNDONE),
    /** Host, difference. */
    CLOCK_DIFFERS(Handling.UNDONE),
    NOT_ON_WORKER(Handling.UNDONE),
    OTHER_ISSUER(Handling.UNDONE),
    /** This and the next four: files, hosts, the file of their CA, its expiration. */
    NO_KEY(Handling.UNDONE),
    LIMITED_BY_CA(Handling.UNDONE),
    LIMITED_BY_INTERMEDIATE(Handling.UNDONE),
    POD_NOT_RESTARTED(Handling.UNDONE),
    POD_HAS_OLD_FILE(Handling.UNDONE),
    POD_NOT_FOUND(Handling.UNDONE),
    /** A warning: backups. */
    KEY_FROM_BACKUP(Handling.PUT_RIGHT),
    /** The user has asked for it with {@code --ca}. */
    CA_EXTENDED(Handling.NOTED),
    NO_REDUNDANCY(Handling.NOTED),
    /** A warning: number of hosts, hosts. */
    RESTARTED_AT_ONCE(Handling.NOTED),
    /** A warning: the first expiration. */
    VALID_UNTIL(Handling.NOTED);

    private final Handling handling;

    CertificateWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
