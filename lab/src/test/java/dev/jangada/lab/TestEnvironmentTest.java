package dev.jangada.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code lab/test-jvm/bin/java}, with a shell in the place of the JVM. */
@Tag("gate")
@Tag("tooling")
final class TestEnvironmentTest {

    @Test
    void onlyProgramsThatDownloadSeeTheVariablesOfTheUser(@TempDir Path jdk) throws IOException {
        Files.writeString(jdk.resolve("script"), "#!/bin/sh\nexec sh \"$@\"\n");
        String maven = """
                install -D script bin/java
                "$0/lab/test-jvm/bin/java" -c 'echo "test: $AWS_PROFILE $CI"; "$0" printenv AWS_PROFILE' "$0/lab/with-user-environment"
                true""";

        CommandResult result = CommandResult.of(
                List.of(
                        "env",
                        "--chdir=" + jdk,
                        "JANGADA_LAB_JDK=" + jdk,
                        "AWS_PROFILE=my own",
                        "CI=true",
                        "sh",
                        "-ec",
                        maven,
                        Parts.root().toString()),
                new byte[0]);

        assertThat(result.orFail().lines()).containsExactly("test:  true", "my own");
    }
}
