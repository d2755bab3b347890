package dev.jangada.volumes.exec;

import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A stored dump in a format that Jangada can load. */
public final class LoadableDump {

    private final VolumeBackup backup;
    private final StoredTree files;
    private final String file;
    private final DumpFormat format;
    private final Map<DumpFormat.Part, Long> sizes = new LinkedHashMap<>();

    private interface Reader<T> {
        T read(InputStream plain) throws IOException;
    }

    private LoadableDump(VolumeBackup backup, StoredTree files, String file, DumpFormat format) {
        this.backup = backup;
        this.files = files;
        this.file = file;
        this.format = format;
    }

    /**
     * Recognizes the dump of a volume backup that has one.
     *
     * @return empty if its format is unknown
     * @throws Problem if it is damaged
     */
    public static Optional<LoadableDump> of(VolumeStore store, VolumeBackup backup) {
        StoredTree files = store.content(backup).files();
        String file = store.record(backup).dumps().getFirst().file();
        return read(backup, files, file, DumpFormat::of).map(format -> new LoadableDump(backup, files, file, format));
    }

    public DumpFormat format() {
        return format;
    }

    /**
     * Its size without compression. The first call reads the whole dump.
     *
     * @throws Problem if it is damaged, or no server can load it
     */
    public long bytes() {
        return sizes().values().stream().mapToLong(Long::longValue).sum();
    }

    private Map<DumpFormat.Part, Long> sizes() {
        if (sizes.isEmpty()) {
            format.parts().forEach(this::measure);
        }
        return sizes;
    }

    private void measure(DumpFormat.Part part) {
        if (format != DumpFormat.MYSQLDUMP) {
            sizes.put(part, copy(part, OutputStream.nullOutputStream()));
            return;
        }
        var packet = new MysqlPacketSize();
        long bytes = copy(part, packet);
        if (!packet.isLoadable()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    AnnotationMessage.LOAD_ROW_TOO_LARGE,
                    backup.name().toString());
        }
        sizes.put(new DumpFormat.Part(part.content(), Long.toString(packet.bytes())), bytes);
    }

    private long copy(DumpFormat.Part part, OutputStream to) {
        return read(backup, files, file, in -> part.content().apply(in).transferTo(to));
    }

    /**
     * Replaces the databases that are in the dump.
     *
     * @throws Problem if that fails
     */
    public void load(PodExec exec, Container container, Transfer.Progress progress) {
        sizes().forEach((part, bytes) -> {
            var _ = read(backup, files, file, in -> {
                format.load(exec, container, part, in, bytes, sent -> progress.report(sent, bytes));
                return true;
            });
        });
    }

    private static <T> T read(VolumeBackup backup, StoredTree files, String file, Reader<T> reader) {
        try (InputStream in = DumpFormat.plain(files.read(file))) {
            return reader.read(in);
        } catch (MongoArchive.DocumentTooLargeException e) {
            throw new Problem(
                    e,
                    ExitCode.REFUSED,
                    AnnotationMessage.LOAD_OPLOG_TOO_LARGE,
                    backup.name().toString());
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.CORRUPT,
                    AnnotationMessage.LOAD_UNREADABLE,
                    backup.name().toString(),
                    String.valueOf(e.getMessage()));
        }
    }
}
