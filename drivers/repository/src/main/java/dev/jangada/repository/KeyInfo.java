package dev.jangada.repository;

import dev.jangada.repository.format.Id;
import java.time.OffsetDateTime;

/**
 * A key file of a repository: one passphrase that unlocks it.
 *
 * @param id the ID of the key file
 * @param host the host where it was created
 * @param user the user who created it
 * @param created when it was created
 * @param current whether the repository was opened with it
 */
public record KeyInfo(Id id, String host, String user, OffsetDateTime created, boolean current) {

    /** Whether one command created both keys, in different repositories. Without the passphrase, nothing else shows that they share it. */
    public boolean isCounterpartOf(KeyInfo other) {
        return created.isEqual(other.created) && host.equals(other.host) && user.equals(other.user);
    }
}
