package dev.jangada.repair.procedure;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Content;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.procedure.HostScripts;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/**
 * Changes the files of a host for one step. What was there before its first change is kept in the directory of the repair on that host, and
 * an abort restores it. Each file is replaced completely or not at all.
 */
public final class KeptFiles {

    private static final int PRIVATE_FILE_MODE = 0600;

    private final ConnectedHost root;
    private final HostScripts.Script state;

    KeptFiles(ConnectedHost root, HostScripts.Script state) {
        this.root = root;
        this.state = state;
    }

    /** The content that a file had before this step changed it, following links; empty if it did not exist. */
    public Optional<byte[]> original(String path) {
        return root.files().read(state.output("has-original", HostPath.checked(path)));
    }

    /** Writes a file with the owner and mode that it has; a new one is private to root. A link is followed. */
    public void write(String path, byte[] content) {
        String real = state.output("prepare", HostPath.checked(path));
        Optional<HostFile> old = root.files().stat(real);
        if (old.isPresent()) {
            HostFile file = old.get();
            root.files()
                    .write(
                            new HostFile(
                                    real,
                                    FileType.FILE,
                                    file.mode(),
                                    file.owner(),
                                    file.group(),
                                    Instant.now(),
                                    content.length,
                                    ""),
                            Content.of(content));
        } else {
            root.files().write(real, PRIVATE_FILE_MODE, Content.of(content));
        }
    }

    /** Writes a file, link or directory as it is described, for example by a backup. An existing directory is left as it is. */
    public void write(HostFile file, Content content) {
        if (file.type() == FileType.DIRECTORY && root.files().stat(file.path()).isPresent()) {
            return;
        }
        state.run("make-place", HostPath.checked(file.path()));
        root.files().write(file, content);
    }

    /** Removes files, links or directories. */
    public void remove(Collection<String> paths) {
        state.run("remove", checked(paths));
    }

    private static String[] checked(Collection<String> paths) {
        return paths.stream().map(HostPath::checked).toArray(String[]::new);
    }
}
