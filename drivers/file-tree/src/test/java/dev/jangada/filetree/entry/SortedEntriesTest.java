package dev.jangada.filetree.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeName;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("volumes")
final class SortedEntriesTest {

    @Test
    void mergesRunsInTheOrderOfAWalkAndDropsRepeatedPaths(@TempDir Path scratch) {
        var random = new Random(Long.getLong("jangada.seed", 1));
        List<String> names = List.of("a", "a.b", "a-", "ab", "é", "\udcff", "\uffee", "😀", "\1");
        var expected = new TreeSet<String[]>((one, other) -> Arrays.compare(one, other, NodeName.ORDER));
        var unsorted = new ArrayDeque<Entry>();
        for (int i = 0; i < 5000; i++) {
            String[] parts = random.ints(1 + random.nextInt(4), 0, names.size())
                    .mapToObj(names::get)
                    .toArray(String[]::new);
            expected.add(parts);
            unsorted.add(entry(parts));
        }

        var found = new ArrayList<Entry>();
        try (var sorted = new SortedEntries(unsorted::poll, scratch, 700)) {
            sorted.forEach(found::add);
        }

        assertThat(found)
                .isEqualTo(expected.stream().map(SortedEntriesTest::entry).toList());
        assertThat(scratch).isEmptyDirectory();
    }

    private static Entry entry(String[] names) {
        TreePath path = TreePath.ROOT;
        for (String name : names) {
            path = path.child(name);
        }
        Node node = Node.file(path.nodeName(), NodeAttributes.of(0644, Instant.ofEpochSecond(-5, 7)), 0, List.of());
        return Entry.stored(path, node)
                .withContent(
                        3,
                        List.of(Pieces.zeros(Pieces.BYTES).orElseThrow()),
                        List.of(ExtendedAttribute.of("user.a", path.bytes())));
    }
}
