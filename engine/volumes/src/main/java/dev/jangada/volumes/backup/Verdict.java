package dev.jangada.volumes.backup;

import dev.jangada.volumes.exec.Database;
import dev.jangada.volumes.store.Consistency;
import java.time.Duration;
import java.util.Optional;

/**
 * What a copy of a volume is worth.
 *
 * @param pause how long its Pod was frozen
 * @param isUnprotected whether its database changed during the copy, and nothing makes up for that
 */
record Verdict(Consistency consistency, Duration pause, Optional<Database> database, boolean isUnprotected) {}
