package dev.jangada.volumes.restore;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.wal.ControlFile;
import dev.jangada.volumes.wal.Timelines;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalChain;
import dev.jangada.volumes.wal.WalStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Adds the log up to a moment to the restored files of PostgreSQL. They are then those of a server that has crashed at that moment, which
 * every chart and operator starts as it is.
 *
 * @param files the backup that the volume has just got
 */
record ReplayFiles(StoredTree files, StoredData.Replay replay, WalChain chain) {

    private static final String STANDBY_SIGNAL = "/standby.signal";

    /** @throws Problem if the catalog no longer has the log */
    static ReplayFiles of(WalCatalog catalog, VolumeName volume, StoredTree files, StoredData.Replay replay) {
        WalStream stream = catalog.stream(replay.stream())
                .orElseThrow(() -> new Problem(ExitCode.FAILED, VolumeRestoreMessage.WAL_GONE, volume.toString()));
        return new ReplayFiles(files, replay, new WalChain(catalog, stream));
    }

    void write(HostDirectory directory, Transfer transfer) {
        Timelines timelines = chain.last().timelines().upTo(replay.to());
        String owned = replay.dataDirectory()
                .map(data -> data + "/" + ControlFile.PATH)
                .orElseGet(this::anySegment);
        RemoteDirectory remote = ServerFileWriter.write(directory, transfer, files.get(owned), archive -> {
            if (replay.logDirectory().isPresent()) {
                addLog(archive, replay.logDirectory().get(), timelines);
            }
            if (replay.dataDirectory().isPresent()) {
                addState(archive, replay.dataDirectory().get(), timelines);
            }
        });
        replay.dataDirectory()
                .map(data -> data + STANDBY_SIGNAL)
                .filter(signal -> !replay.isStandby() && files.find(signal).isPresent())
                .ifPresent(signal -> {
                    try (var names = new Spool(transfer.scratch())) {
                        names.writeName(TreePath.parse(signal));
                        remote.delete(names);
                    }
                });
        remote.flush();
    }

    private String anySegment() {
        return StoredPostgres.segment(
                        files,
                        replay.logDirectory().orElseThrow(),
                        replay.from() - 1,
                        chain.last().segmentBytes())
                .orElseThrow();
    }

    private void addLog(ServerFileWriter archive, String directory, Timelines timelines) throws IOException {
        int segmentBytes = chain.last().segmentBytes();
        WalChain.Reader log = chain.read(replay.from());
        for (long next = replay.from() - replay.from() % segmentBytes; next < replay.to(); next += segmentBytes) {
            long start = next;
            long end = Math.min(start + segmentBytes, replay.to());
            archive.add(directory + "/" + timelines.fileName(start, segmentBytes), segmentBytes, out -> {
                if (start < replay.from()) {
                    out.write(StoredPostgres.read(files, anySegment(), 0, (int) (replay.from() - start)));
                }
                log.copyUpTo(end, out);
                WalChain.writeZeros(start + segmentBytes - end, out);
            });
        }
        for (long end : timelines.ends().values()) {
            Timelines next = timelines.upTo(end + 1);
            String path = directory + "/" + Timelines.historyName(next.current());
            if (files.find(path).isEmpty()) {
                archive.add(path, next.history().getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    private void addState(ServerFileWriter archive, String directory, Timelines timelines) throws IOException {
        ControlFile control = StoredPostgres.control(files, directory).orElseThrow();
        if (!control.isStandby() || files.find(directory + "/backup_label").isEmpty()) {
            archive.add(directory + "/" + ControlFile.PATH, control.asCrashed(timelines.current()));
        }
        if (replay.isStandby()) {
            archive.add(directory + STANDBY_SIGNAL, new byte[0]);
        }
    }
}
