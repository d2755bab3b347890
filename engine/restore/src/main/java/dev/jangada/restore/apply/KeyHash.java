package dev.jangada.restore.apply;

import dev.jangada.kube.model.ObjectKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The first 16 bytes of a key's SHA-256, to save memory. Nobody can choose names that have the same hash. */
record KeyHash(long high, long low) {

    static KeyHash of(ObjectKey key) {
        try {
            // No part of a key can contain a zero byte.
            String text =
                    String.join("\0", key.groupKind().group(), key.groupKind().kind(), key.namespace(), key.name());
            var digest =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
            return new KeyHash(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
