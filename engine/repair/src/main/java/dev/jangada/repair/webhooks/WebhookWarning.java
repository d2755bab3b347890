package dev.jangada.repair.webhooks;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What a suspension of webhooks and API services means. It is the repair that the user confirms. */
enum WebhookWarning implements ProcedureWarning {
    UNPROTECTED(Handling.NOTED),
    UNSERVED(Handling.NOTED),
    SAME_BACKEND(Handling.NOTED),
    MAY_RETURN(Handling.NOTED);

    private final Handling handling;

    WebhookWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
