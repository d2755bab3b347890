package dev.jangada.operations.restore;

import java.time.Instant;

/** Which files a user wants in a volume whose Pods keep running. */
public sealed interface PutBackRequest {

    /** The files of the backup that the volume lacks. */
    record Missing() implements PutBackRequest {}

    /** As {@link Missing}, and also those of the earlier backups back to the last one before a time, each in its newest version. */
    record DeletedSince(Instant time) implements PutBackRequest {}

    /** The paths under other names, which end with the time of the backup. */
    record Beside() implements PutBackRequest {}
}
