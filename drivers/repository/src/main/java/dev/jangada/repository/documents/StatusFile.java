package dev.jangada.repository.documents;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.crypto.SigningKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file in the directory {@code status}: <code>{"mac":"…","status":CONTENT}</code>. Unlike all other files, it can be read without a
 * passphrase. The MAC covers the bytes of the content.
 */
public final class StatusFile {
    private static final Pattern ENVELOPE =
            Pattern.compile("\\{\"mac\":\"([0-9a-f]{64})\",\"status\":(.*)}\n", Pattern.DOTALL);

    private final String mac;
    private final String content;

    private StatusFile(String mac, String content) {
        this.mac = mac;
        this.content = content;
    }

    /**
     * Loads a file with one request.
     *
     * @return empty if it does not exist. A malformed file has no content
     */
    public static Optional<StatusFile> load(Function<Handle, byte[]> loader, String name) {
        try {
            byte[] bytes = loader.apply(Handle.of(FileKind.STATUS, name));
            Matcher parts = ENVELOPE.matcher(new String(bytes, StandardCharsets.UTF_8));
            return Optional.of(
                    parts.matches() ? new StatusFile(parts.group(1), parts.group(2)) : new StatusFile("", ""));
        } catch (MissingFileException none) {
            return Optional.empty();
        }
    }

    /** Returns the key that signs the files of a repository. */
    public static SigningKey keyOf(EncryptionKey master) {
        return master.derive("jangada status");
    }

    /** Creates or replaces a file atomically. It needs no lock and no permission to delete. */
    public static void save(Backend backend, String name, String json, SigningKey key) {
        String file = "{\"mac\":\"" + mac(json, key) + "\",\"status\":" + json + "}\n";
        backend.save(Handle.of(FileKind.STATUS, name), Payload.of(file.getBytes(StandardCharsets.UTF_8)));
    }

    private static String mac(String content, SigningKey key) {
        return HexFormat.of().formatHex(key.sign(content.getBytes(StandardCharsets.UTF_8)));
    }

    /** The JSON that the writer passed, unless somebody has changed it. */
    public String content() {
        return content;
    }

    public boolean isSignedWith(SigningKey key) {
        return MessageDigest.isEqual(
                mac.getBytes(StandardCharsets.UTF_8), mac(content, key).getBytes(StandardCharsets.UTF_8));
    }

    /** The files in {@code status/} that the storage cannot read, each with the reason. */
    public static Map<Handle, LocalizedMessage> unreadable(Backend backend) {
        var unreadable = new LinkedHashMap<Handle, LocalizedMessage>();
        try {
            backend.list(FileKind.STATUS, (name, _) -> {
                Handle handle = Handle.of(FileKind.STATUS, name);
                readFailure(backend, handle).ifPresent(why -> unreadable.put(handle, why));
            });
        } catch (Problem e) {
            // Some servers and policies have only restic's directories.
            if (e.isTransient()) {
                throw e;
            }
        }
        return unreadable;
    }

    private static Optional<LocalizedMessage> readFailure(Backend backend, Handle handle) {
        try {
            var _ = backend.load(handle);
            return Optional.empty();
        } catch (MissingFileException replacedMeanwhile) {
            return Optional.empty();
        } catch (Problem e) {
            return Optional.of(DamageReason.ofOrThrow(e));
        }
    }
}
