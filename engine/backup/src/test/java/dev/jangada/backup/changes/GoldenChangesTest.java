package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static dev.jangada.backup.changes.Recording.START;
import static dev.jangada.backup.changes.Recording.timeOf;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.play.PlainRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Format version 1 stays readable, and is written byte for byte as in {@code docs/design/changes.md}. Never change the golden files. */
@Tag("gate")
@Tag("continuous-backup")
class GoldenChangesTest {

    private static final TimelineHeader HEADER = new TimelineHeader(
            "00112233445566ff",
            Recording.ETCD,
            Optional.of(new Point("ff66554433221100", 90, START)),
            Map.of("ab".repeat(32), 4L),
            Map.of(4L, ChangeGap.COMPACTED));
    private static final Span SPAN = new Span(4, 8, timeOf(4), timeOf(9));

    private static Path golden(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(GoldenChangesTest.class.getResource("v1/" + name))
                .toURI());
    }

    @Test
    void aRecentFile() throws Exception {
        var file = new RecentFile(CLUSTER, HEADER, SPAN, Recording.history(4, 8));
        byte[] golden = Files.readAllBytes(golden("recent.bin"));

        assertThat(file.bytes()).isEqualTo(golden);
        assertThat(RecentFile.parse(golden, "")).isEqualTo(file);
    }

    private static FoldIndex index() {
        var entry = new FoldIndex.Entry(
                HEADER, List.of(SPAN), Map.of("2026-03-01", SPAN), Optional.of(new Point(HEADER.id(), 4, timeOf(4))));
        return new FoldIndex(Map.of(HEADER.id(), entry), Set.of("a-damaged-file"));
    }

    @Test
    void theIndex() throws Exception {
        byte[] golden = Files.readAllBytes(golden("index.json"));

        assertThat(index().bytes()).isEqualTo(golden);
        assertThat(FoldIndex.parse(golden, "")).isEqualTo(index());
    }

    @Test
    void aNewerFormatIsRefusedAndNotTakenForDamage() {
        assertThatThrownBy(() -> FoldIndex.parse("{\"formatVersion\":2}".getBytes(StandardCharsets.UTF_8), "here"))
                .satisfies(hasProblem(ExitCode.FAILED, ChangesMessage.CHANGES_NEWER_FORMAT, "here", 2, 1));
    }

    @Test
    void aRepositoryWithSegmentsAGapAndRecentFiles() throws Exception {
        try (Repository repository = PlainRepository.open(golden("repository"))) {
            ChangeLog log = ChangeLog.open(repository, CLUSTER);
            String timeline = log.live().orElseThrow().id();

            assertThat(log.windows())
                    .map(window ->
                            window.first().revision() + ".." + window.last().revision())
                    .containsExactly("2..4", "6..12");
            assertThat(log.live().orElseThrow().gaps())
                    .extracting(ChangeGap::reason)
                    .containsExactly(ChangeGap.COMPACTED);
            assertThat(log.at(timeOf(7))).contains(new Point(timeline, 7, timeOf(7)));
            assertThat(Recording.all(log.read(timeline, 6, 12, ChangeFilter.ALL)))
                    .isEqualTo(Recording.history(6, 12));
            assertThat(Recording.all(
                            log.read(timeline, 0, 4, ChangeFilter.ofKeys(List.of("/registry/configmaps/shop/c1")))))
                    .isEqualTo(Recording.revision(1));
        }
    }
}
