package dev.jangada.operations.repository;

import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds and damages the files of a repository in a directory. */
final class Damages {
    private Damages() {}

    /** The pack that has the beginning of a file. */
    static Path pack(Repository repository, Id tree, String file) {
        Id blob = repository.tree(tree).find(file).orElseThrow().content().getFirst();
        String pack =
                repository.reloadIndex().find(Blob.data(blob)).getFirst().pack().toString();
        return Path.of(repository.location(), "data", pack.substring(0, 2), pack);
    }

    /** Damages the first blob; a second call undoes that. */
    static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[20] ^= 1;
        Files.delete(file);
        Files.write(file, bytes);
    }
}
