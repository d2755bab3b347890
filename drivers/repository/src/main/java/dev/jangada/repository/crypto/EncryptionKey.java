package dev.jangada.repository.crypto;

import dev.jangada.repository.damage.DamageMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A key that encrypts and authenticates repository data: the master key, or one derived from a passphrase. Uses AES-256
 * in counter mode and Poly1305-AES over the ciphertext. Encrypted data consists of the IV (16 bytes), the ciphertext
 * and the MAC (16 bytes); the IV is also the nonce of the MAC. Thread-safe.
 */
public final class EncryptionKey {

    /** How many bytes longer encrypted data is than plain data. */
    public static final int OVERHEAD = 32;

    private static final int KEY_BYTES = 64;
    private static final int IV = KeyCiphers.IV;
    private static final int MAC = KeyCiphers.MAC;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] encryption;
    private final byte[] macK;
    private final byte[] macR;
    /** Never more than the number of threads that used the key at the same time. */
    private final Queue<KeyCiphers> idle = new ConcurrentLinkedQueue<>();

    /**
     * Creates a key from its parts.
     *
     * @param encryption 32 bytes for AES-256
     * @param macK 16 bytes for the AES of Poly1305-AES
     * @param macR 16 bytes for Poly1305, masked or not
     */
    public EncryptionKey(byte[] encryption, byte[] macK, byte[] macR) {
        if (encryption.length != 32 || macK.length != 16 || macR.length != 16) {
            throw new IllegalArgumentException("a key has 32, 16 and 16 bytes");
        }
        this.encryption = encryption.clone();
        this.macK = macK.clone();
        this.macR = macR.clone();
    }

    public static EncryptionKey random() {
        return new EncryptionKey(randomBytes(32), randomBytes(16), randomBytes(16));
    }

    /** Creates a key from 64 bytes: 32 for encryption, 16 for k, 16 for r. */
    public static EncryptionKey of(byte[] bytes) {
        if (bytes.length != KEY_BYTES) {
            throw new IllegalArgumentException("a key has 64 bytes");
        }
        return new EncryptionKey(
                Arrays.copyOfRange(bytes, 0, 32), Arrays.copyOfRange(bytes, 32, 48), Arrays.copyOfRange(bytes, 48, 64));
    }

    /** Returns cryptographically secure random bytes. */
    static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    byte[] encryption() {
        return encryption.clone();
    }

    byte[] macK() {
        return macK.clone();
    }

    byte[] macR() {
        return macR.clone();
    }

    public byte[] encrypt(byte[] plain) {
        return encrypt(plain, plain.length);
    }

    /** Encrypts the first bytes of an array. */
    public byte[] encrypt(byte[] plain, int length) {
        byte[] encrypted = new byte[length + OVERHEAD];
        byte[] iv = randomBytes(IV);
        System.arraycopy(iv, 0, encrypted, 0, IV);
        KeyCiphers ciphers = ciphers();
        ciphers.counterMode(iv, plain, 0, length, encrypted, IV);
        byte[] mac = ciphers.mac(iv, encrypted, IV, length);
        idle.add(ciphers);
        System.arraycopy(mac, 0, encrypted, IV + length, MAC);
        return encrypted;
    }

    /** Derives a key for another purpose. It reveals nothing about this one. */
    public SigningKey derive(String purpose) {
        return new SigningKey(new SigningKey(encryption).sign(purpose.getBytes(StandardCharsets.UTF_8)));
    }

    /** Derives the master key of volume data. It reveals nothing about this one. */
    public EncryptionKey volumeKey() {
        SigningKey seed = derive("jangada volume data");
        return of(ByteBuffer.allocate(KEY_BYTES)
                .put(seed.sign(new byte[] {1}))
                .put(seed.sign(new byte[] {2}))
                .array());
    }

    /** Returns the secret in the form that {@link #of} takes. */
    public byte[] bytes() {
        return ByteBuffer.allocate(KEY_BYTES)
                .put(encryption)
                .put(macK)
                .put(macR)
                .array();
    }

    /** Returns bytes that tell keys apart, and reveal nothing about this one. */
    public byte[] fingerprint() {
        return derive("jangada fingerprint").sign(macK);
    }

    private KeyCiphers ciphers() {
        KeyCiphers free = idle.poll();
        return free != null ? free : new KeyCiphers(encryption, macK, macR);
    }

    /**
     * Decrypts data.
     *
     * @throws DecryptionException if it was encrypted with another key or has been changed
     */
    public byte[] decrypt(byte[] encrypted) throws DecryptionException {
        return decrypt(encrypted, 0, encrypted.length);
    }

    /** Decrypts part of an array. */
    public byte[] decrypt(byte[] bytes, int offset, int length) throws DecryptionException {
        int plainLength = length - OVERHEAD;
        if (plainLength < 0) {
            throw new DecryptionException(DamageMessage.TOO_SHORT);
        }
        byte[] iv = Arrays.copyOfRange(bytes, offset, offset + IV);
        byte[] found = Arrays.copyOfRange(bytes, offset + length - MAC, offset + length);
        KeyCiphers ciphers = ciphers();
        try {
            if (!MessageDigest.isEqual(ciphers.mac(iv, bytes, offset + IV, plainLength), found)) {
                throw new DecryptionException(DamageMessage.UNAUTHENTIC);
            }
            byte[] plain = new byte[plainLength];
            ciphers.counterMode(iv, bytes, offset + IV, plainLength, plain, 0);
            return plain;
        } finally {
            idle.add(ciphers);
        }
    }
}
