package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Tree;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.format.TreeReferences;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory whose JSON is streamed in both directions. */
@Tag("gate")
@Tag("volumes")
final class LargeDirectoryTest {

    @Test
    void isTheSameBlobAsOneThatIsWrittenAtOnce(@TempDir Path directory) {
        var nodes = new ArrayList<Node>();
        var encoder = new TreeEncoder();
        for (int i = 10_000; i < 30_000; i++) {
            nodes.add(Node.symlink(
                    "n".repeat(200) + i,
                    NodeAttributes.of(0777, Instant.ofEpochSecond(i, i * 1000L)),
                    "target".repeat(10)));
            encoder.add(nodes.getLast());
        }
        RepositoryOptions options = RepositoryOptions.defaults().withLockRegistry(directory.resolve("locks"));
        try (Repository repository = Repository.init(
                                new LocalBackend(directory.resolve("repository")), new char[] {'a'}, options)
                        .repository();
                SnapshotWriter writer = repository.write()) {
            TreeEncoder.Encoded encoded = encoder.finish();
            Node root = Node.directory("data", NodeAttributes.of(0755, Instant.EPOCH), writer.saveTree(encoded));
            writer.root().entry(root);
            writer.finish(TreeLab::snapshot);

            var read = new ArrayList<Node>();
            new StoredTree(repository, root).list("/", read::add);

            assertThat(encoded.plainLength()).isGreaterThan(8 << 20);
            assertThat(encoded.id()).isEqualTo(Id.of(new Tree(nodes).bytes()));
            assertThat(read.equals(nodes)).isTrue();
            assertThat(writer.hasTree(encoded.id())).isTrue();
        }
    }

    @Test
    void findsEveryReferenceAcrossBlocks() throws MalformedException {
        var random = new Random(Long.getLong("jangada.seed", 1));
        var attributes = NodeAttributes.of(0644, Instant.EPOCH);
        var nodes = new ArrayList<Node>();
        var expected = new ArrayList<Blob>();
        for (int i = 1000; i < 9000; i++) {
            String name = i + "\"content\":[\"{\"name\":";
            List<Id> ids = random.longs(i == 5000 ? 40_000 : random.nextInt(3))
                    .mapToObj(bits -> new Id(bits, 1, 2, 3))
                    .toList();
            if (i % 7 == 0) {
                nodes.add(Node.directory(name, attributes, new Id(i, 0, 0, 0)));
                expected.add(Blob.tree(new Id(i, 0, 0, 0)));
            } else if (i % 7 == 1) {
                nodes.add(Node.symlink(name, attributes, name));
            } else {
                nodes.add(Node.file(name, attributes, 0, List.of())
                        .withContent(1, ids, List.of(ExtendedAttribute.of("content", new byte[48]))));
                ids.forEach(id -> expected.add(Blob.data(id)));
            }
        }
        byte[] json = new Tree(nodes).bytes();

        var found = new ArrayList<Blob>();
        assertThat(TreeReferences.allMatch(new ByteArrayInputStream(json), found::add))
                .isTrue();

        assertThat(found.equals(expected)).isTrue();
        assertThat(TreeReferences.allMatch(new ByteArrayInputStream(json), blob -> !blob.equals(expected.getLast())))
                .isFalse();
    }
}
