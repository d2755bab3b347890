package dev.jangada.restore;

import dev.jangada.files.AtomicFile;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.compare.Fingerprint;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.UUID;

/**
 * The secret key of the fingerprints in plans. It stays on this machine, outside the plans, so that a plan alone does not help to guess the
 * passwords in its objects.
 */
public final class FingerprintKey {

    private static final int BYTES = 32;

    private final byte[] key;

    private FingerprintKey(byte[] key) {
        this.key = key;
    }

    /**
     * Reads a key, or makes one if the file does not exist.
     *
     * @throws IOException if the file can be neither read nor written
     */
    static FingerprintKey of(Path file) throws IOException {
        try {
            return new FingerprintKey(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            var key = new byte[BYTES];
            new SecureRandom().nextBytes(key);
            try {
                AtomicFile.create(file, key);
            } catch (FileAlreadyExistsException madeMeanwhile) {
                return new FingerprintKey(Files.readAllBytes(file));
            }
            return new FingerprintKey(key);
        }
    }

    /** Tells the state directory of this key from all others, and reveals nothing about the key. */
    public String id() {
        return UUID.nameUUIDFromBytes(key).toString();
    }

    /** The fingerprint of an object's content. */
    public Fingerprint of(KubeObject object) {
        return Fingerprint.keyed(object, key);
    }
}
