package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The container images and the backups of a move that release 1.2.0 has stored. {@code src/test/released/make-move} made the files. */
@Tag("gate")
@Tag("upgrade")
@Tag("long")
class ReleasedMoveTest extends ReleasedSetup {

    ReleasedMoveTest() throws IOException {
        super(
                "v7",
                Instant.parse(Files.readString(Path.of("src/test/released/v7/truth/time"))
                        .strip()));
    }

    @Test
    void everyAnswerHasTheSameValues() throws IOException {
        assertThat(lines("answers/commands")).hasSize(3);
        assertSameAnswers();
    }

    @Test
    void statusTellsTheUpgradeSteps() throws IOException {
        assertThat(status().path("findings").valueStream())
                .filteredOn(finding -> finding.path("code").asText().equals("upgrade-steps"))
                .singleElement()
                .asString()
                .contains("\"note\"", "jangada 1.2.0", "CHANGELOG.md");
    }

    @Test
    void theVolumeIsWholeBeforeAndAfterTheMove() throws IOException {
        assertThat(backups).hasSize(2);
        for (String backup : backups) {
            assertVolume("shop/data-ledger-0", backup, backup, "");
        }
        assertThat(output("repository check --read-data")).contains("intact");
    }

    @Test
    void theImageHasTheDigestThatItsNodeHad() throws IOException {
        String digest = lines("truth/image").getFirst().replace("sha256:", "");
        Path archive = home.resolve("images.tar");

        output("images export " + archive);

        List<String> sum =
                List.of("sh", "-c", "tar -xOf \"$0\" ./blobs/sha256/$1 | sha256sum", archive.toString(), digest);
        assertThat(CommandResult.of(sum, new byte[0]).orFail()).startsWith(digest);
    }
}
