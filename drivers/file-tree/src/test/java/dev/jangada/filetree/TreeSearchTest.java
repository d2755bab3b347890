package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.entry.TreePath;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.write.SnapshotWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
final class TreeSearchTest {

    @ParameterizedTest
    @CsvSource({
        "ACME, a/x-acme.pdf, true",
        "acme, acme/x, false",
        "*.pdf, a/b.pdf.tmp, false",
        "a/*.pdf, x/a/b.pdf, true",
        "/a/*.pdf, x/a/b.pdf, false",
        "a/*, a/b/c, false",
        "**/b, a/b, true",
        "relat\u00f3rio, relato\u0301rio.odt, true",
        "relato\u0301rio, RELAT\u00d3RIO, true",
        "acao, a\u00e7\u00e3o, true"
    })
    void aPatternMatchesNamesAndPaths(String pattern, String path, boolean matches) {
        assertThat(new FilePattern(pattern).matches(TreePath.parse(path))).isEqualTo(matches);
    }

    @Test
    void aDirectoryIsReadOnceForAllItsBackupsAndInPartsIfItIsLarge(@TempDir Path folder) {
        int files = 100_100;
        RepositoryOptions options = RepositoryOptions.defaults().withLockRegistry(folder.resolve("locks"));
        try (Repository repository = Repository.init(
                                new LocalBackend(folder.resolve("repository")), "for tests".toCharArray(), options)
                        .repository();
                SnapshotWriter writer = repository.write()) {
            NodeAttributes attributes = NodeAttributes.of(0644, Instant.EPOCH);
            var nodes = new TreeEncoder();
            IntStream.range(0, files)
                    .forEach(i -> nodes.add(Node.file(Integer.toString(1_000_000 + i), attributes, 0, List.of())));
            var tree = new StoredTree(repository, Node.directory("data", attributes, writer.saveTree(nodes.finish())));
            writer.flush();
            var found = new AtomicInteger();
            var parsed = new AtomicInteger();
            var all = new TreeSearch.Filter() {
                @Override
                public boolean mayMatch(String name) {
                    return parsed.incrementAndGet() > 0;
                }

                @Override
                public boolean matches(TreePath path) {
                    return true;
                }

                @Override
                public boolean enters(TreePath directory) {
                    return true;
                }
            };

            new TreeSearch(
                            all,
                            (path, versions) -> {
                                assertThat(path.text() + " " + versions.size() + " "
                                                + versions.getFirst().last())
                                        .isEqualTo((1_000_000 + found.getAndIncrement()) + " 1 49");
                            },
                            (damage, _) -> {
                                throw damage;
                            })
                    .run(Collections.nCopies(50, tree));

            assertThat(found).hasValue(files);
            assertThat(parsed).hasValue(2 * files);
        }
    }
}
