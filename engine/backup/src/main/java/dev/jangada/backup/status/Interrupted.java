package dev.jangada.backup.status;

/** Work that has begun to change a cluster, has not ended, and is not running. */
public sealed interface Interrupted permits InterruptedRestore, InterruptedMove {}
