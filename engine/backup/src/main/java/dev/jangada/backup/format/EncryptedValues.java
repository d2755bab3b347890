package dev.jangada.backup.format;

import java.util.Optional;

/**
 * The values in etcd's snapshot that the API server has encrypted, and whether the backup also holds the keys for them.
 *
 * @param count how many there are
 * @param decrypted how many the keys in the backup decrypt
 * @param configuration the EncryptionConfiguration with these keys, by its path in the backup; empty if there is none
 */
public record EncryptedValues(long count, long decrypted, Optional<String> configuration) {

    /** Nothing is encrypted. */
    public static final EncryptedValues NONE = new EncryptedValues(0, 0, Optional.empty());
}
