package dev.jangada.filetree.restore;

import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeName;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.read.BlobSequence;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One extraction to this machine. Every entry is created new in a private directory, so no link is ever followed. Only root keeps owners and
 * set-ID bits; of the extended attributes, only those named {@code user.*} are kept.
 */
final class LocalExtraction {

    private static final String USER_ATTRIBUTE = "user.";
    private static final int SET_ID_BITS = 06000;

    private final Selection selection;
    private final FileData data;
    private final ByteProgress progress;
    private final Tally tally = new Tally();
    private final HardLinks links = new HardLinks();
    private boolean isRoot;

    LocalExtraction(Selection selection, FileData data, Transfer transfer) {
        this.selection = selection;
        this.data = data;
        this.progress = new ByteProgress(transfer.progress());
    }

    RestoredTree run(Path directory) {
        try {
            if (Files.exists(directory)
                    && !(Files.isDirectory(directory)
                            && children(directory).stream().allMatch(LocalExtraction::isLeftover))) {
                throw new Problem(ExitCode.REFUSED, TreeMessage.LOCAL_NOT_EMPTY, directory);
            }
            selection.entries().forEach(entry -> {
                if (entry.isFile()) {
                    var _ = data.segments(entry);
                    progress.expect(entry.node().size());
                }
            });
            PrivateFiles.createDirectories(directory);
            try (var unfinished = UnfinishedDirectory.in(directory);
                    BlobSequence blobs = data.open(FileData.written(selection.entries()))) {
                Path staged = Files.createDirectory(unfinished.path().resolve("data"));
                isRoot = Files.getAttribute(staged, "unix:uid").equals(0);
                Entries entries = selection.entries();
                for (Entry entry = entries.next(); entry != null; entry = entries.next()) {
                    create(entry, blobs, staged);
                }
                for (Path child : children(staged)) {
                    Files.move(child, directory.resolve(child.getFileName()));
                }
            }
            finishDirectories(directory);
        } catch (IOException e) {
            FileFailure.throwIfInterrupted(e);
            throw new Problem(e, ExitCode.FAILED, TreeMessage.LOCAL_FAILED, directory, FileFailure.reason(e));
        }
        progress.complete();
        return tally.result();
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
        }
    }

    /** Whether a killed extraction has left it; the next one deletes it. */
    private static boolean isLeftover(Path path) {
        return UnfinishedDirectory.isUnfinished(path) && Files.exists(path.resolve(UnfinishedDirectory.LOCK));
    }

    private void create(Entry entry, BlobSequence blobs, Path root) throws IOException {
        if (entry.path().isRoot()) {
            return;
        }
        if (entry.state() == Entry.State.SKIPPED || entry.node().type() == NodeType.PIPE) {
            tally.skipped(entry);
            return;
        }
        tally.restored(entry, true);
        Path path = root.resolve(path(entry.path().bytes()));
        Optional<HardLinks.First> first = links.first(entry, true);
        if (first.isPresent()) {
            Files.createLink(path, root.resolve(path(first.get().path().bytes())));
        } else if (entry.isDirectory()) {
            PrivateFiles.createDirectory(path);
        } else if (entry.isFile()) {
            write(entry, blobs, path);
            setMetadata(entry, path);
        } else {
            Files.createSymbolicLink(path, path(NodeName.bytes(entry.node().linkTarget())));
            setMetadata(entry, path);
        }
    }

    private void write(Entry file, BlobSequence blobs, Path path) throws IOException {
        try (FileChannel channel = PrivateFiles.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            data.readData(file, blobs, (position, bytes, offset, length) -> {
                for (ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length); rest.hasRemaining(); ) {
                    channel.write(rest, position + length - rest.remaining());
                }
                progress.advance(length);
            });
            if (channel.size() < file.node().size()) {
                channel.write(ByteBuffer.allocate(1), file.node().size() - 1);
            }
        }
    }

    /** After the move, and children first: a directory can be read-only, or closed to its owner. */
    private void finishDirectories(Path root) throws IOException {
        var open = new ArrayDeque<Entry>();
        Entries entries = selection.entries();
        for (Entry entry = entries.next(); entry != null || !open.isEmpty(); ) {
            if (!open.isEmpty()
                    && (entry == null || !entry.path().isBelow(open.element().path()))) {
                Entry done = open.pop();
                setMetadata(done, root.resolve(path(done.path().bytes())));
            } else {
                if (entry != null && entry.isDirectory() && !entry.path().isRoot()) {
                    open.push(entry);
                }
                entry = entries.next();
            }
        }
    }

    private void setMetadata(Entry entry, Path path) throws IOException {
        NodeAttributes attributes = entry.node().attributes();
        boolean isLink = entry.node().type() == NodeType.SYMLINK;
        boolean isExact = true;
        try {
            for (ExtendedAttribute attribute : entry.node().extendedAttributes()) {
                if (attribute.name().startsWith(USER_ATTRIBUTE) && !isLink) {
                    Files.setAttribute(
                            path, "user:" + attribute.name().substring(USER_ATTRIBUTE.length()), attribute.value());
                } else {
                    isExact = false;
                }
            }
        } catch (FileSystemException | UnsupportedOperationException refused) {
            isExact = false;
        }
        try {
            Files.getFileAttributeView(path, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setTimes(FileTime.from(attributes.modified()), null, null);
            if (isRoot && !trySetOwner(path, attributes)) {
                tally.otherOwner(entry);
                return;
            }
            if (!isLink) {
                Files.setAttribute(
                        path, "unix:mode", isRoot ? attributes.permissions() : attributes.permissions() & ~SET_ID_BITS);
            }
        } catch (FileSystemException refused) {
            isExact = false;
        }
        if (!isExact) {
            tally.inexact(entry);
        }
    }

    private static boolean trySetOwner(Path path, NodeAttributes attributes) throws IOException {
        try {
            Files.setAttribute(path, "unix:uid", attributes.uid(), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(path, "unix:gid", attributes.gid(), LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (FileSystemException refused) {
            return false;
        }
    }

    /** Only a URI can give a path bytes that are not valid in the encoding of the locale. */
    private static Path path(byte[] bytes) {
        var uri = new StringBuilder("file:///");
        for (byte value : bytes) {
            if (value != '/') {
                uri.append('%').append(HexFormat.of().toHexDigits(value));
            } else if (uri.charAt(uri.length() - 1) != '/') {
                uri.append('/');
            }
        }
        Path absolute = Path.of(URI.create(uri.toString()));
        return bytes[0] == '/' ? absolute : absolute.subpath(0, absolute.getNameCount());
    }
}
