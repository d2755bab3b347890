package dev.jangada.restore.shared;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.repository.crypto.DecryptionException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.data.Leases;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;

/** The Lease that is both the lock of an operation and the copy of its folder. What does not fit into it is in further Leases, its parts. */
record JournalLease(KubeObject lease) {

    /** Label with the code of the {@link SharedJournals.Type}. */
    static final String TYPE = "jangada.dev/journal";

    /** Label of a part, with the name of its Lease. */
    static final String PART_OF = "jangada.dev/journal-part-of";

    static final String ID = "jangada.dev/id";
    static final String VERSION = "jangada.dev/version";

    /** Annotation with the parts of the earlier changes: commas between those of one archive, and spaces between archives. */
    static final String PARTS = "jangada.dev/parts";

    /** Annotation with the newest changes, or with a part. */
    static final String DATA = "jangada.dev/data";

    static ObjectNode annotations(ObjectNode lease) {
        return lease.withObject("/metadata/annotations");
    }

    static String annotation(JsonNode lease, String name) {
        return lease.at("/metadata/annotations").path(name).asText("");
    }

    String id() {
        return annotation(lease.tree(), ID);
    }

    long version() {
        return annotations(lease.tree()).path(VERSION).asLong();
    }

    /** Whether another machine has written it last. */
    boolean isOfOther(String machine) {
        return !annotation(lease.tree(), Leases.MACHINE).equals(machine);
    }

    /** Whether another machine has done what a folder lacks. A recovery of etcd can make the folder the newer one. */
    boolean isAheadOf(SharedState folder, String machine) {
        return isOfOther(machine) && version() > folder.version();
    }

    /**
     * The users of a namespace can write Leases, so an archive is authenticated together with its place.
     *
     * @param place for the newest changes, the version and the parts; for earlier ones, the first of their parts
     */
    static String seal(byte[] archive, ObjectKey lease, String place, EncryptionKey key) {
        byte[] header = header(lease, place);
        return Base64.getEncoder()
                .encodeToString(key.encrypt(ByteBuffer.allocate(header.length + archive.length)
                        .put(header)
                        .put(archive)
                        .array()));
    }

    private static byte[] header(ObjectKey lease, String place) {
        return (lease.path() + " " + place + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Writes the files into an empty directory. */
    void extract(Leases leases, EncryptionKey key, Path directory) throws IOException, DecryptionException {
        String parts = annotation(lease.tree(), PARTS);
        byte[] newest = open(annotation(lease.tree(), DATA), version() + " " + parts, key);
        for (String archive : parts.isEmpty() ? new String[0] : parts.split(" ", -1)) {
            String[] names = archive.split(",", -1);
            var text = new StringBuilder();
            for (String part : names) {
                text.append(annotation(
                        leases.find(Leases.key(lease.namespace(), part))
                                .orElseThrow(() -> new NoSuchFileException(part))
                                .tree(),
                        DATA));
            }
            FolderChanges.apply(open(text.toString(), names[0], key), directory);
        }
        FolderChanges.apply(newest, directory);
    }

    private byte[] open(String sealed, String place, EncryptionKey key) throws IOException, DecryptionException {
        byte[] plain = key.decrypt(Base64.getDecoder().decode(sealed));
        byte[] header = header(lease.key(), place);
        if (!Arrays.equals(header, Arrays.copyOf(plain, header.length))) {
            throw new IOException("it belongs to another Lease or version");
        }
        return Arrays.copyOfRange(plain, header.length, plain.length);
    }

    /** Deletes the parts of a Lease, except for some. */
    static void deleteParts(Leases leases, ObjectKey lease, Set<String> kept) {
        leases.list(lease.namespace(), PART_OF + "=" + lease.name()).stream()
                .filter(part -> !kept.contains(part.name()))
                .forEach(leases::delete);
    }
}
