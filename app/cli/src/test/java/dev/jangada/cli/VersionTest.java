package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.common.Version;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that the build does not generate name the version of the program. */
@Tag("gate")
@Tag("packages")
final class VersionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            helm/jangada/Chart.yaml | version: %s
            helm/jangada/Chart.yaml | appVersion: %s
            docs/cronjob.yaml       | image: localhost/jangada:%s
            docs/recorder.yaml      | image: localhost/jangada:%s
            docs/en/install.md      | jangada-%s-linux-amd64.oci.tar
            docs/pt-BR/install.md   | jangada-%s-linux-amd64.oci.tar
            docs/en/helm.md         | jangada-%s.tgz
            docs/pt-BR/helm.md      | jangada-%s.tgz
            """)
    void aFileNamesTheVersion(String file, String text) throws IOException {
        assertThat(Files.readString(Parts.root().resolve(file))).contains(text.formatted(Version.text()));
    }
}
