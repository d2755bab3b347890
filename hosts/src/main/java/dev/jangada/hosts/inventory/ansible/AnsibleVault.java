package dev.jangada.hosts.inventory.ansible;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts files and values that are encrypted with Ansible Vault. The clear text stays in memory.
 *
 * <p>Source: Ansible's documentation, "Ansible Vault payload format 1.1 - 1.2".
 */
public final class AnsibleVault {

    /** No password is known, so everything that is encrypted stays unread. */
    public static final AnsibleVault LOCKED = new AnsibleVault(null);

    /** The beginning of every encrypted file and value. */
    static final String HEADER = "$ANSIBLE_VAULT;";

    private static final int PBKDF2_ITERATIONS = 10_000;
    private static final int KEY_BYTES = 32;
    private static final int BLOCK_BYTES = 16;

    private final @Nullable Supplier<String> passwordSource;
    private final Map<String, Optional<byte[]>> decrypted = new HashMap<>();
    private @Nullable String password;

    private AnsibleVault(@Nullable Supplier<String> passwordSource) {
        this.passwordSource = passwordSource;
    }

    /** A vault whose password is requested once, when the first encrypted file or value is needed. */
    public static AnsibleVault withPassword(Supplier<String> passwordSource) {
        return new AnsibleVault(passwordSource);
    }

    boolean hasPassword() {
        return passwordSource != null;
    }

    /** The clear text; empty without a password, with a wrong one, or if the payload is damaged. */
    synchronized Optional<byte[]> decrypt(String payload) {
        if (passwordSource == null) {
            return Optional.empty();
        }
        String known = password == null ? passwordSource.get() : password;
        password = known;
        return decrypted.computeIfAbsent(payload, _ -> decrypt(payload, known));
    }

    private static Optional<byte[]> decrypt(String payload, String password) {
        HexFormat hex = HexFormat.of();
        try {
            String body = payload.strip().lines().skip(1).map(String::strip).collect(Collectors.joining());
            String[] saltMacData = new String(hex.parseHex(body), StandardCharsets.US_ASCII).split("\n", 3);
            if (saltMacData.length < 3) {
                return Optional.empty();
            }
            byte[] data = hex.parseHex(saltMacData[2]);
            byte[] keys = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(
                            password.toCharArray(),
                            hex.parseHex(saltMacData[0]),
                            PBKDF2_ITERATIONS,
                            (2 * KEY_BYTES + BLOCK_BYTES) * Byte.SIZE))
                    .getEncoded();
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(keys, KEY_BYTES, KEY_BYTES, "HmacSHA256"));
            if (data.length == 0 || !MessageDigest.isEqual(mac.doFinal(data), hex.parseHex(saltMacData[1]))) {
                return Optional.empty();
            }
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(keys, 0, KEY_BYTES, "AES"),
                    new IvParameterSpec(keys, 2 * KEY_BYTES, BLOCK_BYTES));
            byte[] padded = cipher.doFinal(data);
            // Ansible pads with PKCS #7, although counter mode needs no padding.
            return Optional.of(Arrays.copyOf(padded, Math.max(0, padded.length - padded[padded.length - 1])));
        } catch (IllegalArgumentException notHexadecimal) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK lacks a standard algorithm", e);
        }
    }

    /** Never the password. */
    @Override
    public String toString() {
        return hasPassword() ? "vault with password" : "locked vault";
    }
}
