package dev.jangada.files;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Renames files in ways that Java does not support, with Linux' {@code renameat2}. */
public final class Renaming {

    /** Resolves relative paths from the working directory; ours are absolute. Source: {@code linux/fcntl.h}. */
    private static final int AT_FDCWD = -100;

    /** Source: {@code linux/fs.h}. */
    private static final int RENAME_NOREPLACE = 1;

    private static final int RENAME_EXCHANGE = 2;

    private static final Optional<MethodHandle> RENAMEAT2 = renameat2();

    private Renaming() {}

    // Native access is restricted in Java; the launcher enables it.
    @SuppressWarnings("restricted")
    private static Optional<MethodHandle> renameat2() {
        Linker linker = Linker.nativeLinker();
        var signature = FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT);
        return linker.defaultLookup().find("renameat2").map(function -> linker.downcallHandle(function, signature));
    }

    /**
     * Exchanges two files or directories on the same file system atomically.
     *
     * @return false if that is not possible; nothing has changed then
     */
    public static boolean exchange(Path one, Path other) {
        return renameat2(one, other, RENAME_EXCHANGE);
    }

    /**
     * Renames a file or directory, but does not replace an existing one.
     *
     * @throws FileAlreadyExistsException if the new name exists. File systems without an atomic check can miss a file
     *     that another process creates at the same moment.
     */
    public static void toFreeName(Path from, Path to) throws IOException {
        if (!renameat2(from, to, RENAME_NOREPLACE)) {
            // Reports the cause, or renames in two steps.
            Files.move(from, to);
        }
    }

    private static boolean renameat2(Path from, Path to, int flags) {
        if (RENAMEAT2.isEmpty() || !from.getFileSystem().equals(FileSystems.getDefault())) {
            return false;
        }
        // The names are passed in UTF-8, which the launcher sets for Java's own file names too.
        try (Arena arena = Arena.ofConfined()) {
            int result = (int) RENAMEAT2
                    .get()
                    .invokeExact(
                            AT_FDCWD,
                            arena.allocateFrom(from.toAbsolutePath().toString()),
                            AT_FDCWD,
                            arena.allocateFrom(to.toAbsolutePath().toString()),
                            flags);
            return result == 0;
        } catch (Throwable impossible) {
            // C functions do not throw; invokeExact only declares it.
            throw new IllegalStateException("renameat2", impossible);
        }
    }
}
