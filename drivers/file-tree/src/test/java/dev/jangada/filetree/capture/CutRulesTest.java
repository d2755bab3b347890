package dev.jangada.filetree.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
final class CutRulesTest {

    private static final long GIB = 1 << 30;

    private static Entry file(String path, long size) {
        TreePath at = TreePath.of(path);
        Node node = Node.file(at.nodeName(), NodeAttributes.of(0600, Instant.EPOCH), size, List.of());
        return new Entry(at, node, Entry.State.LISTED, size);
    }

    private static int[] lengths(Cuts cuts) {
        return IntStream.range(0, cuts.count()).map(cuts::length).toArray();
    }

    /** The uploads beside it stay in large pieces, so they do not count. */
    @ParameterizedTest
    @CsvSource({"8, 64", "64, 64", "100, 128", "1000, 1024", "9000, 4096"})
    void aLargerDatabaseGetsLongerPieces(int gibibytes, int kibibytes, @TempDir Path scratch) {
        try (var entries = new EntrySpool(scratch)) {
            entries.add(file("pg/PG_VERSION", 3));
            IntStream.range(0, gibibytes).forEach(segment -> entries.add(file("pg/base/1/5." + segment, GIB)));
            entries.add(file("uploads/film", 5000 * GIB));
            CutRules rules = CutRules.of(entries);

            assertThat(rules.isDatabase(file("pg/base/1/5.0", GIB))).isTrue();
            assertThat(rules.isDatabase(file("uploads/film", GIB))).isFalse();
            assertThat(lengths(rules.layout(GIB, new int[0], true, false).cuts()))
                    .containsOnly(kibibytes << 10);
        }
    }

    @Test
    void aLargeDeviceGetsLongerPieces() {
        assertThat(new CutRules().layout(100 * GIB, new int[0], false, true).smallBytes())
                .isEqualTo(512 << 10);
    }

    @Test
    void aFileThatHasOutgrownItsPiecesGetsNewCuts() {
        var rules = new CutRules();
        int[] small = lengths(rules.layout(GIB, new int[0], true, false).cuts());

        assertThat(rules.layout(30 * GIB, small, true, true).cuts().length(0)).isEqualTo(Pieces.SMALL_BYTES);
        assertThat(rules.layout(100 * GIB, small, true, true).cuts().length(0)).isEqualTo(512 << 10);
    }

    @Test
    void aTableThatGrowsAndShrinksForAThousandNightsKeepsItsPieces() {
        var random = new Random(1);
        int[] lengths = {};
        long size = 1 << 20;
        for (int night = 0; night < 1000; night++) {
            size += 8192L * random.nextInt(-3, 5);
            lengths = lengths(new CutRules().layout(size, lengths, true, true).cuts());

            assertThat(lengths)
                    .as("night %d", night)
                    .isEqualTo(lengths(Cuts.of().resized(size, Pieces.SMALL_BYTES)));
        }
    }
}
