package dev.jangada.volumes.restore;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.repository.format.Node;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.wal.ControlFile;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tells the recorder that PostgreSQL was restored. The server may seem to continue its stored log, but lacks the commits that were never
 * stored.
 *
 * @param ids those of all streams of the server
 */
record EndedStreams(String dataDirectory, Node control, List<String> ids) {

    /**
     * Empty unless a restore replaces a data directory whose log is stored.
     *
     * @param paths those that are restored; empty for all
     */
    static Optional<EndedStreams> by(VolumeStore store, VolumeBackup backup, List<String> paths) {
        if (!StoredPostgres.mayBeIn(backup) && !backup.isUndoCopy()) {
            return Optional.empty();
        }
        StoredTree files = store.content(backup).files();
        return StoredPostgres.dataDirectory(store, backup)
                .filter(directory -> paths.isEmpty()
                        || paths.stream()
                                .anyMatch(path ->
                                        Collections.indexOfSubList(StoredTree.names(directory), StoredTree.names(path))
                                                == 0))
                .flatMap(directory -> StoredPostgres.control(files, directory)
                        .map(control -> new EndedStreams(
                                directory,
                                files.get(directory + "/" + ControlFile.PATH),
                                WalCatalog.read(store.outer(), backup.origin().cluster()).streams().stream()
                                        .filter(stream -> stream.system() == control.system())
                                        .map(WalStream::id)
                                        .toList())))
                .filter(ended -> !ended.ids().isEmpty());
    }

    void write(HostDirectory directory, Transfer transfer) {
        byte[] lines = String.join("\n", ids).getBytes(StandardCharsets.US_ASCII);
        ServerFileWriter.write(
                        directory,
                        transfer,
                        control,
                        files -> files.add(dataDirectory + "/" + WalStream.ENDED_FILE, lines))
                .flush();
    }
}
