package dev.jangada.volumes.images;

import dev.jangada.problem.Warning;

/** What backups and restores of images warn of. */
public enum ImageWarning implements Warning {
    /** Another node provides it, or the image is a gap. */
    BLOB_DIFFERS(Outcome.PUT_RIGHT),
    /** The confirmed backup before it is used. */
    IMAGES_UNCONFIRMED(Outcome.PUT_RIGHT);

    private final Outcome outcome;

    ImageWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
