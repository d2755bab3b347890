package dev.jangada.kube.velero;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding a backup and its description. */
@Tag("gate")
@Tag("objects")
class VeleroBackupsTest {

    private static final String LOCATION = "velero:copy";

    @TempDir
    private Path folder;

    private final List<Problem> notices = new ArrayList<>();

    private Path backup(String name, String phase, int day) throws IOException {
        Path directory = Archives.backup(folder, name, "", phase, List.of(Archives.configMap("shop", "web")));
        Files.writeString(
                directory.resolve("velero-backup.json"),
                Archives.description(name, "", phase, "2026-06-0" + day + "T00:00:00Z"));
        return directory;
    }

    private String open(Optional<String> name) {
        try (VeleroSource source =
                new VeleroBackups(new VeleroStorage.Directory(folder), LOCATION).open(name, notices::add)) {
            return source.provenance().source();
        }
    }

    @Test
    void latestIsTheNewestCompletedBackup() throws IOException {
        backup("z-old", "Completed", 1);
        backup("good", "Completed", 2);
        backup("partial", "PartiallyFailed", 3);
        Files.writeString(backup("damaged", "Completed", 4).resolve("velero-backup.json"), "{");

        assertThat(open(Optional.of("latest"))).isEqualTo(LOCATION + "#good");
        assertThat(notices)
                .extracting(Problem::message)
                .containsExactly(VeleroMessage.BAD_DESCRIPTION, VeleroMessage.LATEST_NOT_NEWEST);
    }

    @Test
    void errorsListTheBackups() throws IOException {
        assertThatThrownBy(() -> open(Optional.empty())).satisfies(hasProblem(VeleroMessage.NO_BACKUPS, LOCATION));
        backup("a", "PartiallyFailed", 1);
        Files.delete(backup("b", "Failed", 2).resolve("b.tar.gz"));

        assertThatThrownBy(() -> open(Optional.empty()))
                .satisfies(hasProblem(VeleroMessage.CHOOSE_BACKUP, LOCATION, "a, b"));
        assertThatThrownBy(() -> open(Optional.of("../backups/a")))
                .satisfies(hasProblem(VeleroMessage.NO_SUCH_BACKUP, LOCATION, "../backups/a", "a, b"));
        assertThatThrownBy(() -> open(Optional.of("latest")))
                .satisfies(hasProblem(VeleroMessage.NONE_COMPLETED, LOCATION, "a, b"));
        assertThatThrownBy(() -> open(Optional.of("b")))
                .satisfies(hasProblem(VeleroMessage.NO_ARCHIVE, LOCATION + "#b", "b"));
    }

    @Test
    void aDescriptionCountsOnlyForItsOwnArchive() throws IOException {
        Path directory = backup("nightly", "Completed", 1);
        Path description = directory.resolve("velero-backup.json");
        // As PowerShell's > writes it.
        Files.writeString(description, "\uFEFF" + Files.readString(description) + "\r\n", StandardCharsets.UTF_16LE);
        Path downloaded = Files.copy(directory.resolve("nightly.tar.gz"), directory.resolve("nightly-data.tar.gz"));
        Path other = Files.copy(downloaded, directory.resolve("weekly.tar.gz"));

        try (VeleroSource own = VeleroBackups.open(downloaded, LOCATION);
                VeleroSource unknown = VeleroBackups.open(other, LOCATION)) {
            assertThat(own.warning()).isEmpty();
            assertThat(unknown.warning()).contains(LocalizedMessage.of(VeleroMessage.COVERAGE_UNKNOWN, LOCATION));
        }
        assertThatThrownBy(() -> VeleroBackups.open(directory, LOCATION))
                .satisfies(hasProblem(VeleroMessage.NOT_ONE_ARCHIVE, LOCATION, 3));
    }
}
