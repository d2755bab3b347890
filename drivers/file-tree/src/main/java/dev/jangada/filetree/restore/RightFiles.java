package dev.jangada.filetree.restore;

import dev.jangada.concurrent.Background;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that a directory has already as they are in the backup. The host hashes their content, because a disk fault changes no
 * time. Whatever it cannot show to be right is written again.
 */
final class RightFiles implements AutoCloseable {

    private static final int HASH_DIGITS = 2 * Id.BYTES;

    private final FileData data;
    private final RemoteDirectory remote;
    private final ByteProgress progress;

    /** Most files are one blob, and one process hashes thousands of them. */
    private final Candidates whole;

    private final Candidates split;

    /** The candidates whose change time does not show that their attributes are those of the backup. */
    private final Spool touched;

    private long touchedFiles;
    private long bytes;
    private boolean areTouchedPlain;

    private static final class Candidates implements AutoCloseable {
        final EntrySpool all;
        final Spool request;
        final EntrySpool right;
        private @Nullable Entries unasked;
        private @Nullable Entry next;

        Candidates(Path scratch) {
            all = new EntrySpool(scratch);
            request = new Spool(scratch);
            right = new EntrySpool(scratch);
        }

        boolean isRight(TreePath path) {
            if (unasked == null) {
                unasked = right.open();
                next = unasked.next();
            }
            while (next != null && next.path().compareTo(path) < 0) {
                next = unasked.next();
            }
            return next != null && next.path().equals(path);
        }

        @Override
        public void close() {
            all.close();
            request.close();
            right.close();
        }
    }

    RightFiles(FileData data, RemoteDirectory remote, ByteProgress progress, Path scratch) {
        this.data = data;
        this.remote = remote;
        this.progress = progress;
        this.whole = new Candidates(scratch);
        this.split = new Candidates(scratch);
        this.touched = new Spool(scratch);
    }

    /** Notes a file for {@link #compare} if only its content can differ. It must be called in the order of the paths. */
    void consider(Entry wanted, Entry found) {
        if (!wanted.isFile() || !(wanted.isSameVersion(found) || looksAlike(wanted, found))) {
            return;
        }
        if (!wanted.isSameVersion(found)) {
            touched.writeName(wanted.path());
            touchedFiles++;
        }
        bytes += wanted.node().size();
        List<Id> blobs = wanted.node().content();
        if (blobs.size() == 1) {
            // Refuses a blob that is missing or does not fit, as a write would.
            var _ = data.segments(wanted);
            whole.all.add(wanted);
            whole.request.writeName(wanted.path());
        } else {
            split.all.add(wanted);
            byte[] line = blobs.stream()
                    .map(blob -> " " + data.length(blob))
                    .collect(Collectors.joining("", RemoteDirectory.escaped(wanted.path()), "\n"))
                    .getBytes(StandardCharsets.US_ASCII);
            split.request.write(line, 0, line.length);
        }
    }

    /** As after an earlier restore. A listing shows neither attributes, nor which names are one file. */
    private static boolean looksAlike(Entry wanted, Entry found) {
        NodeAttributes one = wanted.node().attributes();
        NodeAttributes other = found.node().attributes();
        return found.isFile()
                && found.node().size() == wanted.node().size()
                && one.permissions() == other.permissions()
                && one.modified().equals(other.modified())
                && User.owning(wanted).equals(User.owning(found))
                && wanted.node().extendedAttributes().isEmpty()
                && Math.max(wanted.node().links(), found.node().links()) <= 1;
    }

    /** Lets the host hash the files. */
    void compare() {
        progress.expect(bytes);
        try (var plain = Background.start(() -> touchedFiles > 0 && remote.countPlain(touched) == touchedFiles)) {
            if (whole.request.length() > 0) {
                compareWhole();
            }
            if (split.request.length() > 0) {
                compareSplit();
            }
            areTouchedPlain = plain.await();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        progress.complete();
    }

    private void compareWhole() throws IOException {
        try (RemoteCommand command = remote.sums(whole.request)) {
            Entries files = whole.all.open();
            String answer = read(command.output(), '\0');
            for (Entry file = files.next(); file != null && answer != null; file = files.next()) {
                String name = "  " + new String(file.path().bytes(), StandardCharsets.ISO_8859_1);
                if (answer.length() == HASH_DIGITS + name.length() && answer.endsWith(name)) {
                    if (answer.startsWith(file.node().content().getFirst().toString())) {
                        whole.right.add(file);
                    }
                    answer = read(command.output(), '\0');
                }
                progress.advance(file.node().size());
            }
        }
    }

    private void compareSplit() throws IOException {
        try (RemoteCommand command = remote.blobSums(split.request)) {
            Entries files = split.all.open();
            for (Entry file = files.next(); file != null; file = files.next()) {
                Iterator<Id> blobs = file.node().content().iterator();
                boolean isRight = true;
                String line = read(command.output(), '\n');
                for (; line != null && !line.isEmpty() && blobs.hasNext(); line = read(command.output(), '\n')) {
                    Id blob = blobs.next();
                    isRight &= line.startsWith(blob.toString());
                    progress.advance(data.length(blob));
                }
                if (!"".equals(line)) {
                    return;
                }
                if (isRight && !blobs.hasNext()) {
                    split.right.add(file);
                }
            }
        }
    }

    /** Null at the end, and for more than a hash with the longest path. */
    private static @Nullable String read(InputStream in, char end) throws IOException {
        var text = new StringBuilder();
        for (int c = in.read(); c != end; c = in.read()) {
            if (c < 0 || text.length() > 8192) {
                return null;
            }
            text.append((char) c);
        }
        return text.toString();
    }

    /** Whether an entry need not be written. It must be asked in the order of the paths. */
    boolean has(Entry wanted, Entry found) {
        if (!wanted.isFile()) {
            return wanted.isSameVersion(found);
        }
        return (whole.isRight(wanted.path()) || split.isRight(wanted.path()))
                && (areTouchedPlain || wanted.isSameVersion(found));
    }

    @Override
    public void close() {
        whole.close();
        split.close();
        touched.close();
    }
}
