package dev.jangada.repository.versions;

import dev.jangada.problem.Message;

/** The messages about old versions and object locks. */
public enum VersionsMessage implements Message {
    RESCUE_NEEDED,
    RESCUE_POSSIBLE,
    RESCUE_NO_BUCKET,
    RESCUE_NO_KEYS,
    NO_OBJECT_LOCK,
    LOCK_NEEDS_BUCKET,
    LOCK_NOT_CONFIRMED,
    LOCK_IS_GOVERNANCE,
    LOCK_STAYS_GOVERNANCE,
    OLD_VERSIONS_STAY,
    OLD_VERSIONS_UNKNOWN,
    LOCK_CONSEQUENCE
}
