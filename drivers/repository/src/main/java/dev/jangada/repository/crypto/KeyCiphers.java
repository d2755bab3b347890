package dev.jangada.repository.crypto;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * The initialised ciphers of one key. They are reused because setting them up takes longer than encrypting a small
 * blob. Not thread-safe.
 *
 * <p>Only this class uses Bouncy Castle, so that its classes are not loaded before something is encrypted.
 */
final class KeyCiphers {

    static final int IV = 16;
    static final int MAC = 16;
    /** The JIT compiles a loop over small pieces much sooner than a single pass over a large array. */
    static final int PIECE = 16 << 10;

    private final SecretKeySpec encryption;
    private final Cipher counterMode;
    private final Cipher nonceCipher;
    private final byte[] macR;
    private final Poly1305 poly = new Poly1305();

    KeyCiphers(byte[] encryption, byte[] macK, byte[] macR) {
        this.encryption = new SecretKeySpec(encryption, "AES");
        this.macR = macR;
        try {
            counterMode = Cipher.getInstance("AES/CTR/NoPadding");
            nonceCipher = Cipher.getInstance("AES/ECB/NoPadding");
            nonceCipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(macK, "AES"));
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("every Java takes keys of 16 bytes", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES", e);
        }
    }

    /** Encrypts or decrypts with AES in counter mode. */
    void counterMode(byte[] iv, byte[] from, int at, int length, byte[] to, int toAt) {
        try {
            counterMode.init(Cipher.ENCRYPT_MODE, encryption, new IvParameterSpec(iv));
            for (int done = 0; done < length; done += PIECE) {
                int count = Math.min(PIECE, length - done);
                counterMode.update(from, at + done, count, to, toAt + done);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES in counter mode", e);
        }
    }

    /** Computes the Poly1305-AES code of a ciphertext. */
    byte[] mac(byte[] nonce, byte[] text, int at, int length) {
        try {
            byte[] key = Arrays.copyOf(macR, 2 * MAC);
            nonceCipher.doFinal(nonce, 0, MAC, key, MAC);
            if (length >= PIECE && JdkPoly1305.IS_FASTER) {
                return JdkPoly1305.mac(key, text, at, length);
            }
            poly.init(new KeyParameter(key));
            poly.update(text, at, length);
            byte[] mac = new byte[MAC];
            poly.doFinal(mac, 0);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a block can be encrypted", e);
        }
    }
}
