package dev.jangada.restore;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.journal.JournalFolder;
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
 * The secret key of the fingerprints in plans. It stays outside the plans, so that a plan alone does not help to guess the passwords in its
 * objects. Each machine has one, and an operation that others can continue takes it along.
 */
public final class FingerprintKey {

    private static final int BYTES = 32;

    static final String FILE = "fingerprint.key";

    /** The restores of a move are in {@code steps/STEP/ID} of its folder. */
    private static final int DEPTH = 3;

    private final byte[] key;
    private final String machine;

    private FingerprintKey(byte[] key) {
        this(key, UUID.nameUUIDFromBytes(key).toString());
    }

    private FingerprintKey(byte[] key, String machine) {
        this.key = key;
        this.machine = machine;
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

    /** The key that an operation has taken along, or else this one. */
    FingerprintKey orThatOf(JournalFolder folder) throws IOException {
        Path directory = folder.path();
        for (int level = 0; level <= DEPTH && directory != null; level++) {
            if (Files.exists(directory.resolve(FILE))) {
                return new FingerprintKey(Files.readAllBytes(directory.resolve(FILE)), machine);
            }
            directory = directory.getParent();
        }
        return this;
    }

    /** Makes this the key of an operation on any machine, unless it has one. */
    public void keepIn(JournalFolder folder) {
        Path file = folder.path().resolve(FILE);
        try {
            if (!Files.exists(file)) {
                AtomicFile.replace(file, key);
            }
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(file, e);
        }
    }

    /** Tells this state directory from all others, and reveals nothing about a key. */
    public String machine() {
        return machine;
    }

    /** The fingerprint of an object's content. */
    public Fingerprint of(KubeObject object) {
        return Fingerprint.keyed(object, key);
    }
}
