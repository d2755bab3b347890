package dev.jangada.operations.model;

import dev.jangada.files.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Saves and restores small folders. */
final class Folders {
    private Folders() {}

    /** The content of each file below a folder, while other threads may be replacing files in it. */
    static Map<Path, byte[]> read(Path folder) {
        var files = new HashMap<Path, byte[]>();
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            try {
                files.putAll(
                        file.isDirectory()
                                ? read(file.toPath())
                                : Map.of(file.toPath(), Files.readAllBytes(file.toPath())));
            } catch (NoSuchFileException replacedMeanwhile) {
                // Its new name is another entry.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }

    /** Makes a folder what {@link #read} has found. */
    static void restore(Path folder, Map<Path, byte[]> files) {
        read(folder).keySet().forEach(file -> file.toFile().delete());
        files.forEach(Folders::write);
    }

    static void write(Path file, String text) {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void write(Path file, byte[] content) {
        try {
            PrivateFiles.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.setPosixFilePermissions(Files.write(file, content), PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
