package dev.jangada.restore;

import dev.jangada.kube.model.order.Wave;

/** Receives the progress of a restore, from several threads. */
public interface RestoreListener {

    /** The next wave of kinds begins. */
    default void onWave(Wave wave) {}

    /** The restore waits for something. */
    default void onWait(Reason what) {}

    /** An entry of the plan has come to its outcome. */
    default void onResult(Outcome outcome) {}

    /** So many bytes of a volume are saved, before it is overwritten. */
    default void onDataSaved(long bytes, long total) {}

    /**
     * So many bytes of volume data are written.
     *
     * @param total the size of all volumes that are written; 0 if it is unknown
     */
    default void onDataWritten(long bytes, long total) {}
}
