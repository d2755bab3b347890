package dev.jangada.operations.model;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.crypto.MalformedKeyException;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.format.SnapshotCopy;
import dev.jangada.repository.format.Tree;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.write.BlobWriter;
import dev.jangada.repository.write.WriteSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Writes the files that many hourly runs leave in a repository, in the likeness of those of one real run. The next forget records them. */
record HourlyHistory(EncryptedFiles files, Random random) {

    private static final int DOCUMENT_BYTES = 300;

    static HourlyHistory in(Backend storage, char[] passphrase, Random random) {
        var keys = new ArrayList<String>();
        storage.list(FileKind.KEY, (name, _) -> keys.add(name));
        try {
            KeyFile key = KeyFile.parse(storage.load(Handle.of(FileKind.KEY, keys.getFirst())));
            return new HourlyHistory(
                    new EncryptedFiles(storage, key.decryptKey(passphrase).orElseThrow()), random);
        } catch (MalformedKeyException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The audit records among some snapshots. */
    static List<Snapshot> auditRecords(Map<Id, Snapshot> snapshots) {
        return snapshots.entrySet().stream()
                .filter(one -> EvidenceEntry.of(one.getKey(), one.getValue()).isPresent())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Repeats audit records for each earlier hour, about a backup that is removed by now. Each has a tree and a file of its own. */
    Map<Id, Snapshot> addAuditRecords(List<Snapshot> ofOneRun, int hours) {
        var writer = new BlobWriter(files, new MasterIndex(), WriteSettings.DEFAULT);
        var added = new LinkedHashMap<Id, Snapshot>();
        for (int hour = 1; hour <= hours; hour++) {
            Id backup = Id.of(noise());
            for (Snapshot real : ofOneRun) {
                var time = real.time().minus(Duration.ofHours(hour));
                var earlier = new Snapshot(
                        time,
                        addTree(writer),
                        Optional.empty(),
                        real.paths(),
                        real.host(),
                        real.user(),
                        real.tags().stream()
                                .map(tag -> tag.replaceFirst("^backup=.*", "backup=" + backup)
                                        .replaceFirst("^backup-time=.*", "backup-time=" + time))
                                .toList(),
                        real.program());
                added.put(files.save(FileKind.SNAPSHOT, earlier.bytes()), earlier);
            }
        }
        writer.flush();
        return added;
    }

    /** Stores snapshots of another repository as a copy has them. */
    void addCopies(Map<Id, Snapshot> snapshots, BlobReader source) {
        var writer = new BlobWriter(files, new MasterIndex(), WriteSettings.DEFAULT);
        snapshots.forEach((id, snapshot) -> {
            Blob tree = Blob.tree(snapshot.tree());
            Blob file = Blob.data(
                    source.tree(tree.id()).nodes().getFirst().content().getFirst());
            List.of(tree, file).forEach(blob -> add(writer, blob, source.load(blob)));
            try {
                var _ = files.save(FileKind.SNAPSHOT, SnapshotCopy.of(snapshot.bytes(), id));
            } catch (MalformedException e) {
                throw new IllegalStateException(e);
            }
        });
        writer.flush();
    }

    /** Adds index files with two packs each, as a run leaves them until the next prune. */
    void addIndexFiles(int count) {
        for (int i = 0; i < count; i++) {
            var writer = new BlobWriter(files, new MasterIndex(), WriteSettings.DEFAULT);
            var _ = addTree(writer);
            writer.flush();
        }
    }

    /** Leaves the old versions and delete markers of some files in a bucket. */
    void addDeletedFiles(FileKind kind, int count) {
        for (int i = 0; i < count; i++) {
            byte[] content = noise();
            Handle handle = Handle.of(kind, Id.of(content).toString());
            files.backend().save(handle, Payload.of(content));
            files.backend().remove(handle);
        }
    }

    private Id addTree(BlobWriter writer) {
        byte[] content = noise();
        add(writer, Blob.data(Id.of(content)), content);
        NodeAttributes attributes = NodeAttributes.of(0600, FakeTime.START);
        byte[] tree = new Tree(List.of(Node.file("evidence.json", attributes, content.length, List.of(Id.of(content)))))
                .bytes();
        add(writer, Blob.tree(Id.of(tree)), tree);
        return Id.of(tree);
    }

    private static void add(BlobWriter writer, Blob blob, byte[] content) {
        if (writer.reserve(blob)) {
            writer.saveReserved(blob, content);
        }
    }

    private byte[] noise() {
        var bytes = new byte[DOCUMENT_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }
}
