package dev.jangada.repository.check;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.read.BlobReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Verifies the content of packs. */
public final class PackChecker {

    private final Backend backend;
    private final EncryptionKey key;

    public PackChecker(Backend backend, EncryptionKey key) {
        this.backend = backend;
        this.key = key;
    }

    /**
     * Reads a complete pack and verifies its hash, its header and each blob.
     *
     * @param indexed its blobs according to the index, in order
     * @throws Problem if it is archived, which is no finding
     */
    Optional<CheckFinding> checkPack(Id pack, List<PackedBlob> indexed) {
        Optional<CheckFinding> finding = readOnce(pack, indexed);
        // The data may have been corrupted in transit: the pack is only reported if it is corrupt twice.
        return finding.isEmpty() ? finding : readOnce(pack, indexed);
    }

    private Optional<CheckFinding> readOnce(Id pack, List<PackedBlob> indexed) {
        byte[] bytes;
        try {
            bytes = backend.load(handle(pack));
        } catch (MissingFileException e) {
            return Optional.of(new CheckFinding.MissingPack(pack));
        } catch (Problem e) {
            if (DamageReason.isArchived(e)) {
                throw e;
            }
            return Optional.of(
                    new CheckFinding.DamagedPack(pack, DamageReason.ofOrThrow(e), unreadableBlobs(pack, indexed)));
        }
        var damaged = new ArrayList<Blob>();
        LocalizedMessage why = null;
        for (PackedBlob packed : indexed) {
            try {
                if (packed.offset() + packed.length() > bytes.length) {
                    throw new MalformedException(DamageMessage.BEYOND_END);
                }
                BlobReader.decryptVerified(packed, bytes, (int) packed.offset(), key);
            } catch (MalformedException e) {
                why = LocalizedMessage.of(
                        DamageMessage.IN_BLOB, packed.blob().id().brief(), e.damage());
                damaged.add(packed.blob());
            }
        }
        if (damaged.isEmpty() && !Id.of(bytes).equals(pack)) {
            why = LocalizedMessage.of(DamageMessage.OTHER_CONTENT);
        }
        if (why == null) {
            why = header(bytes, indexed);
        }
        return Optional.ofNullable(why).map(reason -> new CheckFinding.DamagedPack(pack, reason, damaged));
    }

    /** Compares the header with the index; returns null if they agree. */
    private @Nullable LocalizedMessage header(byte[] bytes, List<PackedBlob> indexed) {
        try {
            if (bytes.length < PackHeader.LENGTH) {
                return LocalizedMessage.of(DamageMessage.TOO_SHORT);
            }
            int length = PackHeader.encryptedLength(bytes, bytes.length);
            int end = bytes.length - PackHeader.LENGTH;
            List<PackedBlob> found =
                    PackHeader.decrypt(Arrays.copyOfRange(bytes, end - length, end), bytes.length, key);
            return found.equals(indexed) ? null : LocalizedMessage.of(DamageMessage.HEADER_NOT_INDEX);
        } catch (MalformedException e) {
            return e.damage();
        }
    }

    /** Reads a complete pack, and returns the blobs that cannot be read from it. */
    public Set<Blob> lostBlobs(Id pack, List<PackedBlob> indexed) {
        try {
            return checkPack(pack, indexed)
                    .map(finding -> Set.copyOf(Checker.damaged(finding, indexed)))
                    .orElse(Set.of());
        } catch (Problem e) {
            if (!DamageReason.isArchived(e)) {
                throw e;
            }
            return indexed.stream().map(PackedBlob::blob).collect(Collectors.toSet());
        }
    }

    /** Returns the unreadable blobs of a pack that is known to be corrupt. */
    List<Blob> unreadableBlobs(Id pack, List<PackedBlob> indexed) {
        var damaged = new ArrayList<Blob>();
        for (PackedBlob packed : indexed) {
            try {
                BlobReader.decryptVerified(
                        packed, backend.load(handle(pack), packed.offset(), packed.length()), 0, key);
            } catch (MalformedException | MissingFileException | TruncatedFileException e) {
                damaged.add(packed.blob());
            } catch (Problem e) {
                var _ = DamageReason.ofOrThrow(e);
                damaged.add(packed.blob());
            }
        }
        return damaged;
    }

    private static Handle handle(Id pack) {
        return Handle.of(FileKind.PACK, pack.toString());
    }
}
