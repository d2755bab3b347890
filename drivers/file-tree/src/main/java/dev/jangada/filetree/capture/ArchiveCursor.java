package dev.jangada.filetree.capture;

import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.tar.TarReader;
import dev.jangada.problem.Problem;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Finds requested entries in an archive that arrives from a host, in the order of their paths. */
final class ArchiveCursor implements AutoCloseable {

    private final RemoteCommand command;
    private final TarReader tar;
    private final ContentWriter content;
    private TarReader.@Nullable Member current;

    ArchiveCursor(RemoteCommand command, ContentWriter content) {
        this.command = command;
        this.tar = new TarReader(command.output());
        this.content = content;
    }

    /** Saves an entry, or marks it as missing if the archive does not have it with the listed type. */
    Entry fetch(Entry entry) {
        try {
            while (current == null || current.path().compareTo(entry.path()) < 0) {
                current = tar.next();
                if (current == null) {
                    return entry.with(Entry.State.MISSING);
                }
            }
            if (!current.path().equals(entry.path())
                    || current.type() != entry.node().type()) {
                return entry.with(Entry.State.MISSING);
            }
            long size = entry.isFile() ? current.size() : 0;
            return entry.withContent(size, content.member(tar, entry, size), current.extendedAttributes());
        } catch (IOException e) {
            throw command.readFailure();
        }
    }

    /**
     * Reads up to the end mark.
     *
     * @throws Problem if there is none, or tar has reported an error: it fills up a file that it cannot read with zeros
     */
    void finish() {
        try {
            do {
                current = tar.next();
            } while (current != null);
        } catch (IOException e) {
            throw command.readFailure();
        }
        if (command.finish().errors().lines().anyMatch(line -> line.startsWith("tar: "))) {
            throw command.readFailure();
        }
    }

    @Override
    public void close() {
        command.close();
    }
}
