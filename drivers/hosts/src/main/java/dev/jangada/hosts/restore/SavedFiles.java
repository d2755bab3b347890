package dev.jangada.hosts.restore;

import dev.jangada.hosts.Content;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** The files of a host as they were when they were saved, for example in a backup. Paths are absolute, as on the host. */
public interface SavedFiles {

    /** What a path is. A symbolic link is not followed. Empty if it was not saved. */
    Optional<HostFile> stat(String path);

    /** A file, link or directory with everything below it, each directory before its content. Empty if it was not saved. */
    List<HostFile> tree(String path);

    /** The content of a regular file. */
    Content content(HostFile file);

    /** The content of a small regular file; empty if none was saved at a path. */
    default Optional<byte[]> read(String path) {
        return stat(path).filter(file -> file.type() == FileType.FILE).map(file -> {
            try (InputStream in = content(file).input().open()) {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Whether a path is never saved, so that it is no difference if the host has it. */
    default boolean isLeftOut(String path) {
        return false;
    }
}
