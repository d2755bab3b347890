package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that starts Jangada, before a program that tells what it is given instead of Java. */
@Tag("gate")
@Tag("packages")
class LauncherTest {

    private static final Path SCRIPT =
            Path.of(System.getProperty("jangada.root")).resolve("dist/src/main/sh/jangada");

    @TempDir
    Path folder;

    /** Runs the script, by the way that the shell is told, before a program of shell instead of Java. */
    private String run(String java, String command) throws IOException, InterruptedException {
        Path program = Files.createDirectories(folder.resolve("home/bin")).resolve("jangada");
        Files.copy(SCRIPT, program);
        Path lib = Files.createDirectory(folder.resolve("home/lib"));
        Files.writeString(lib.resolve("classpath"), "classpath=none\n");
        Files.createFile(lib.resolve("libzstd-jni.so"));
        Path runtime =
                Files.createDirectories(folder.resolve("home/runtime/bin")).resolve("java");
        Files.writeString(runtime, "#!/bin/sh\n" + java + "\n");
        Files.setPosixFilePermissions(runtime, PosixFilePermissions.fromString("rwx------"));
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void aCrashLeavesNoCore() throws IOException, InterruptedException {
        String output = run(
                "echo \"core $(ulimit -S -c)\"",
                "ulimit -S -c \"$(ulimit -H -c)\"; exec sh " + folder + "/home/bin/jangada");
        assertThat(output).isEqualTo("core 0\n");
    }

    @Test
    void findsItsPartsWhenItIsCalledByARelativePath() throws IOException, InterruptedException {
        // Java loads native code by its whole path only.
        assertThat(run("printf '%s\\n' \"$@\"", "exec sh home/bin/jangada").lines())
                .contains("-DZstdNativePath=" + folder.toRealPath() + "/home/lib/libzstd-jni.so")
                .as("the limit does not hold where cores go to a program")
                .contains("-XX:-CreateCoredumpOnCrash");
    }

    /** The real Java starts with the launcher's options; there is no class to run. */
    @ParameterizedTest
    @ValueSource(
            strings = {"ulimit -v 2000000", "ulimit -v 1000000", "ulimit -v 800000", "export JANGADA_JAVA_OPTS=-Xmx32m"
            })
    void javaStartsUnderMemoryLimits(String limit) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java") + " \"$@\" || true";
        assertThat(run(java, limit + "; exec sh home/bin/jangada"))
                .contains("ClassNotFoundException: dev.jangada.cli.Main");
    }

    /** Java refuses an unknown option, and an initial heap above the user's limit. */
    @ParameterizedTest
    @CsvSource({
        "'', etcd status snap.db, TieredStopAtLevel, 1",
        "'', status --fleet clusters, TieredStopAtLevel, 1",
        "'', etcd verify snap.db, TieredStopAtLevel, 4",
        "'', backup create, C1ProfileCalls, false",
        "'', backup create, InitialHeapSize, 402653184",
        "'', get pods --from backup:@14:00, InitialHeapSize, 402653184",
        "'', get pods --from backup:latest, InitialHeapSize, 67108864",
        "-Xmx128m, get pods --from backup:@14:00, InitialHeapSize, 67108864"
    })
    void javaTakesTheOptionsOfACommand(String userOptions, String arguments, String flag, String value)
            throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java") + " -XX:+PrintFlagsFinal \"$@\" || true";
        assertThat(run(java, "JANGADA_JAVA_OPTS=" + userOptions + " exec sh home/bin/jangada " + arguments))
                .containsPattern(" " + flag + " += " + value + " ")
                .contains("ClassNotFoundException: dev.jangada.cli.Main");
    }

    @Test
    void aLimitThatIsTooLowIsNamed() throws IOException, InterruptedException {
        assertThat(run("echo started", "ulimit -v 500000; JANGADA_LANG=en sh home/bin/jangada; echo $?"))
                .isEqualTo(
                        "jangada: the virtual memory limit (ulimit -v) is 500000 KiB. Raise it to at least 800000.\n1\n");
    }

    @Test
    void aCrashReportGoesToTheStateDirectoryOrNowhere() throws IOException, InterruptedException {
        String command =
                "export XDG_STATE_HOME=" + folder + "; sh home/bin/jangada; mkdir jangada; sh home/bin/jangada";
        assertThat(run("printf '%s\\n' \"$@\"", command).lines())
                .containsSubsequence("-XX:ErrorFile=/dev/null", "-XX:ErrorFile=" + folder + "/jangada/crash.log");
    }

    /** Java reads paths in the locale's character set, which under cron is ASCII. */
    @Test
    void pathsAreReadInUtf8AndTheUsersLocaleIsKept() throws IOException, InterruptedException {
        assertThat(run("echo \"$LC_ALL $JANGADA_LC_ALL\"", "LC_ALL=C exec sh home/bin/jangada"))
                .isEqualTo("C.UTF-8 C\n");
    }
}
