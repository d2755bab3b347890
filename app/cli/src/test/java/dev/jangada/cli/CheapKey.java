package dev.jangada.cli;

import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.crypto.ScryptCost;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Optional;

/** Gives a repository of a release or a sample the cheap keys that tests create. A usual key takes half a second of processor time in each command. */
public final class CheapKey {

    private CheapKey() {}

    /** Replaces the keys of a repository in a directory that a passphrase opens by cheap ones for the same passphrase. */
    public static void replaceIn(Path repository, String passphrase) {
        try (var backend = new LocalBackend(repository)) {
            var names = new ArrayList<String>();
            backend.list(FileKind.KEY, (name, size) -> names.add(name));
            for (String name : names) {
                Handle usual = Handle.of(FileKind.KEY, name);
                cheap(backend.load(usual), passphrase).ifPresent(cheap -> {
                    backend.save(Handle.of(FileKind.KEY, Id.of(cheap).toString()), Payload.of(cheap));
                    backend.remove(usual);
                });
            }
        }
    }

    private static Optional<byte[]> cheap(byte[] usual, String passphrase) {
        char[] characters = passphrase.toCharArray();
        try {
            return KeyFile.parse(usual)
                    .decryptKey(characters)
                    .map(key -> KeyFile.create(
                                    key,
                                    characters,
                                    ScryptCost.ofNewKeys(),
                                    "lab",
                                    "test",
                                    OffsetDateTime.now(ZoneOffset.UTC))
                            .file()
                            .bytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
