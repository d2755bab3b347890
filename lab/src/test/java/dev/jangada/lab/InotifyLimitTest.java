package dev.jangada.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("tooling")
class InotifyLimitTest {

    @TempDir
    private Path folder;

    @Test
    void theMachinesLimitComesBackAfterTheLastNetwork() throws IOException {
        Path setting = Files.writeString(folder.resolve("setting"), "128\n");
        var inUse = new AtomicBoolean(true);
        var limit = new InotifyLimit(setting, folder.resolve("before"), inUse::get);

        limit.raise();
        limit.raise();
        limit.putBack();
        assertThat(setting).hasContent("1024");

        inUse.set(false);
        limit.putBack();
        assertThat(setting).hasContent("128");
    }

    /** Linux has never fewer than 301 process numbers. Source: kernel/pid.c, pid_max_min. */
    @Test
    void aNumberOfTheKernelIsReadWhole() throws IOException {
        assertThat(InotifyLimit.read(Path.of("/proc/sys/kernel/pid_max"))).isGreaterThan(300);
    }

    @Test
    void aHighLimitStays() throws IOException {
        Path setting = Files.writeString(folder.resolve("setting"), "8192\n");
        var limit = new InotifyLimit(setting, folder.resolve("before"), () -> false);

        limit.raise();
        limit.putBack();

        assertThat(setting).hasContent("8192\n");
    }
}
