package dev.jangada.repository.backend.sftp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SftpHost;
import dev.jangada.lab.Standalone;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.BackendContract;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server without OpenSSH's extensions. */
@Tag("release")
@Tag("storage")
@Standalone
class PlainSftpBackendTest extends BackendContract {

    private static SftpHost nas;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        nas = SftpHost.start("-P", "posix-rename,fsync,hardlink,statvfs,limits");
    }

    @AfterAll
    static void stop() {
        nas.close();
    }

    @Override
    protected Backend connect() {
        return SftpBackendTest.location(nas.url(folder), nas.home()).connect();
    }

    @Override
    protected boolean createsAtomically() {
        return false;
    }

    @Test
    void aFileThatIsSavedAgainIsNeverMissing() throws IOException {
        byte[] content = content(1, 100);
        Handle handle = handle(FileKind.INDEX, content);
        backend().save(handle, Payload.of(content));
        Path link = Files.createLink(folder.resolve("link"), folder.resolve(handle.path()));

        backend().save(handle, Payload.of(content));

        assertThat(Files.isSameFile(link, folder.resolve(handle.path()))).isTrue();
        assertThat(folder.resolve("index").toFile().list()).hasSize(1);
    }
}
