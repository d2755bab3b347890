package dev.jangada.kube.velero;

import dev.jangada.files.FileFormat;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Reads Velero's archive once, from start to end. Entry names only decide which entries are objects: an object's identity comes from its
 * content, and no name is used as a path.
 */
final class ArchiveReader {

    /** Far above the 1.5 MiB that etcd stores by default. */
    private static final int MAX_ENTRY_BYTES = 32 << 20;

    private static final int MAX_OBJECTS = 1_000_000;

    /** Limits long names and other extended headers, which the tar library keeps in memory. */
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private static final int MAX_NAME_LENGTH = 1024;
    private static final int MAX_KINDS = 10_000;

    /** Objects shrink to about a twentieth, and gzip can reach a thousandth. */
    private static final int MAX_COMPRESSION_RATIO = 300;

    /** Up to this size, any compression ratio is accepted. */
    private static final long SMALL_ARCHIVE_BYTES = 128 << 20;

    private static final int RECORD_BYTES = 512;

    /** Two records of zeros end a tar archive. */
    private static final int END_MARKER_BYTES = 2 * RECORD_BYTES;

    /** An archive that was packed again may have "./" or a directory before Velero's paths. */
    private static final String TOP = "(?:\\./)?(?:[^/]+/)?";

    private static final Pattern VERSION = Pattern.compile(TOP + "metadata/version");

    /** Files that begin with "._" are metadata from macOS. */
    private static final String FILE = "(?:cluster|namespaces/[^/]+)/(?!\\._)[^/]+\\.json";

    /** Paths with an API version repeat these objects. */
    private static final Pattern OBJECT = Pattern.compile(TOP + "resources/(?<plural>[^/.]+)[^/]*/" + FILE);

    /** Velero writes these with its feature EnableAPIGroupVersions. */
    private static final Pattern OTHER_VERSION =
            Pattern.compile(TOP + "resources/[^/]+/[^/]+(?<!-preferredversion)/" + FILE);

    private final String source;
    private final EncryptedSpool spool;
    private final Map<GroupKind, Archive.Kind> kinds = new HashMap<>();
    private final Map<String, String> namespaces = new HashMap<>();
    private Instant written = Instant.now();
    private boolean hasVersion;
    private int objects;
    private int otherVersions;

    private ArchiveReader(String source, EncryptedSpool spool) {
        this.source = source;
        this.spool = spool;
    }

    /**
     * Unpacks an archive, which may have been decompressed.
     *
     * @param source its name for messages
     * @throws IOException if the stream fails
     * @throws Problem if it is not Velero's, or is damaged or too large
     */
    static Archive read(InputStream stream, String source) throws IOException {
        var spool = new EncryptedSpool();
        try {
            return new ArchiveReader(source, spool).read(stream);
        } catch (UncheckedIOException e) {
            spool.close();
            throw e.getCause();
        } catch (RuntimeException e) {
            spool.close();
            throw e;
        }
    }

    private Archive read(InputStream stream) {
        MessageDigest sha256 = sha256();
        var packed = new CountingStream(new DigestInputStream(stream, sha256), true);
        try {
            BufferedInputStream buffered = FileFormat.gunzipped(packed);
            if (FileFormat.of(buffered) != FileFormat.TAR) {
                throw new Problem(ExitCode.CORRUPT, VeleroMessage.NOT_AN_ARCHIVE, source);
            }
            readEntries(new CountingStream(buffered, false), packed);
        } catch (CountingStream.LimitException e) {
            throw new Problem(e, ExitCode.CORRUPT, VeleroMessage.EXPANDS_TOO_MUCH, source);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.CORRUPT, VeleroMessage.DAMAGED, source, packed.count());
        }
        if (!hasVersion && kinds.isEmpty()) {
            throw new Problem(ExitCode.CORRUPT, VeleroMessage.NOT_AN_ARCHIVE, source);
        }
        return new Archive(spool, kinds, HexFormat.of().formatHex(sha256.digest()), written, otherVersions);
    }

    private void readEntries(CountingStream unpacked, CountingStream packed) throws IOException {
        try (var tar = new TarArchiveInputStream(unpacked, StandardCharsets.UTF_8.name())) {
            while (true) {
                long start = Math.ceilDiv(unpacked.count(), RECORD_BYTES) * RECORD_BYTES;
                unpacked.allow(MAX_HEADER_BYTES);
                TarArchiveEntry entry = tar.getNextEntry();
                if (entry == null) {
                    // The library takes the end of the stream for the end of the archive.
                    if (unpacked.count() - start < END_MARKER_BYTES) {
                        throw new EOFException();
                    }
                    break;
                }
                if (entry.getRealSize() > MAX_ENTRY_BYTES
                        || unpacked.count() > SMALL_ARCHIVE_BYTES + MAX_COMPRESSION_RATIO * packed.count()) {
                    throw new CountingStream.LimitException();
                }
                unpacked.allow(MAX_ENTRY_BYTES + MAX_HEADER_BYTES);
                if (!entry.isCheckSumOK()) {
                    throw new IOException("wrong header checksum");
                }
                add(entry, tar.readNBytes((int) entry.getRealSize()));
            }
            // The checksum of gzip is at the very end.
            unpacked.allow(MAX_ENTRY_BYTES);
            unpacked.transferTo(OutputStream.nullOutputStream());
        }
    }

    private void add(TarArchiveEntry entry, byte[] content) {
        Matcher path = OBJECT.matcher(entry.getName());
        if (path.matches()) {
            Instant modified = entry.getLastModifiedTime().toInstant();
            written = modified.isBefore(written) ? modified : written;
            addObject(entry.getName(), path.group("plural"), content);
        } else if (OTHER_VERSION.matcher(entry.getName()).matches()) {
            otherVersions++;
        } else if (VERSION.matcher(entry.getName()).matches()) {
            String version = new String(content, 0, Math.min(content.length, 20), StandardCharsets.UTF_8).strip();
            if (!version.equals("1") && !version.startsWith("1.")) {
                throw new Problem(ExitCode.FAILED, VeleroMessage.NEWER_FORMAT, source, version);
            }
            hasVersion = true;
        }
    }

    private void addObject(String entry, String plural, byte[] json) {
        KubeObject object;
        try {
            object = KubeObject.of(json);
        } catch (Problem e) {
            throw new Problem(e, ExitCode.CORRUPT, VeleroMessage.NOT_AN_OBJECT, source, entry);
        }
        if (object.name().isEmpty() || object.toString().length() > MAX_NAME_LENGTH) {
            throw new Problem(ExitCode.CORRUPT, VeleroMessage.NOT_AN_OBJECT, source, entry);
        }
        if (++objects > MAX_OBJECTS || kinds.size() > MAX_KINDS) {
            throw new Problem(ExitCode.FAILED, VeleroMessage.TOO_MANY_OBJECTS, source, MAX_OBJECTS, MAX_KINDS);
        }
        Archive.Kind kind = kinds.computeIfAbsent(object.groupKind(), _ -> new Archive.Kind(plural));
        kind.apiVersions().add(object.apiVersion());
        // As when tar extracts it, the last entry of a name wins.
        String namespace = namespaces.computeIfAbsent(object.namespace(), shared -> shared);
        kind.objects().put(new NamespacedName(namespace, object.name()), spool.append(json));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
