package dev.jangada.filetree.restore;

import dev.jangada.concurrent.Background;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.PieceHashes;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files, and the pieces of large ones, that a directory has already as they are in the backup. The host hashes their content, because a disk fault changes no
 * time. Whatever it cannot show to be right is written again.
 */
final class RightFiles implements AutoCloseable {

    private static final int HASH_DIGITS = 2 * Id.BYTES;

    private final FileData data;
    private final RemoteDirectory remote;
    private final ByteProgress progress;
    private final PatchedFiles patched;

    /** Most files are one blob, and one process hashes thousands of them. */
    private final Candidates whole;

    private final Candidates split;

    /** What the host has in the place of each of them. */
    private final EntrySpool splitOnHost;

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

    RightFiles(FileData data, RemoteDirectory remote, PatchedFiles patched, ByteProgress progress, Path scratch) {
        this.patched = patched;
        this.splitOnHost = new EntrySpool(scratch);
        this.data = data;
        this.remote = remote;
        this.progress = progress;
        this.whole = new Candidates(scratch);
        this.split = new Candidates(scratch);
        this.touched = new Spool(scratch);
    }

    /** Notes a file for {@link #compare} if only its content can differ, or it can be patched. It must be called in the order of the paths. */
    void consider(Entry wanted, Entry found) {
        boolean isAlike = isAlike(wanted, found);
        if (!isAlike && !patched.isPossible(wanted, found)) {
            return;
        }
        if (isAlike && !wanted.isSameVersion(found)) {
            touched.writeName(wanted.path());
            touchedFiles++;
        }
        // Refuses a blob that is missing or does not fit, as a write would.
        PieceHashes hashes = hashes(wanted, found);
        bytes += hashes.cuts().bytes(hashes.pieces());
        if (isAlike && hashes.cuts().count() == 1) {
            whole.all.add(wanted);
            whole.request.writeName(wanted.path());
        } else {
            split.all.add(wanted);
            splitOnHost.add(found);
            byte[] lines = hashes.request(RemoteDirectory.escaped(wanted.path()));
            split.request.write(lines, 0, lines.length);
        }
    }

    /** The pieces for which the file on the host is long enough. */
    private PieceHashes hashes(Entry wanted, Entry found) {
        Cuts cuts = data.cuts(wanted);
        var pieces = new BitSet();
        for (int piece = 0;
                piece < cuts.count() && cuts.start(piece + 1) <= found.node().size();
                piece++) {
            pieces.set(piece);
        }
        return new PieceHashes(cuts, pieces);
    }

    private static boolean isAlike(Entry wanted, Entry found) {
        return wanted.isFile() && (wanted.isSameVersion(found) || looksAlike(wanted, found));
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
            compareSplit();
            areTouchedPlain = plain.await();
        } catch (IOException e) {
            throw remote.script().problem(ExitCode.FAILED, TreeMessage.INCOMPLETE_OUTPUT);
        }
        progress.complete();
    }

    private void compareWhole() throws IOException {
        try (RemoteCommand command = remote.sums(whole.request)) {
            Entries files = whole.all.open();
            String answer = read(command.output());
            for (Entry file = files.next(); file != null && answer != null; file = files.next()) {
                String name = "  " + new String(file.path().bytes(), StandardCharsets.ISO_8859_1);
                if (answer.length() == HASH_DIGITS + name.length() && answer.endsWith(name)) {
                    if (answer.startsWith(file.node().content().getFirst().toString())) {
                        whole.right.add(file);
                    }
                    answer = read(command.output());
                }
                progress.advance(file.node().size());
            }
        }
    }

    /** Empty files need no command. */
    private void compareSplit() throws IOException {
        if (split.request.length() == 0) {
            compareSplit(InputStream.nullInputStream());
            return;
        }
        try (RemoteCommand command = remote.hashes(split.request)) {
            compareSplit(command.output());
        }
    }

    private void compareSplit(InputStream answer) throws IOException {
        Entries files = split.all.open();
        Entries onHost = splitOnHost.open();
        for (Entry file = files.next(); file != null; file = files.next()) {
            Entry found = Objects.requireNonNull(onHost.next());
            List<Id> blobs = file.node().content();
            PieceHashes hashes = hashes(file, found);
            BitSet differing = hashes.cuts().all();
            hashes.read(answer, (id, piece) -> {
                differing.set(piece, !id.equals(blobs.get(piece)));
                progress.advance(hashes.cuts().length(piece));
            });
            if (differing.isEmpty() && isAlike(file, found)) {
                split.right.add(file);
            } else if (patched.isPossible(file, found)) {
                patched.offer(file, found, differing);
            }
        }
    }

    /** Null at the end, and for more than a hash with the longest path. */
    private static @Nullable String read(InputStream in) throws IOException {
        var text = new StringBuilder();
        for (int c = in.read(); c != 0; c = in.read()) {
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
        splitOnHost.close();
        touched.close();
    }
}
