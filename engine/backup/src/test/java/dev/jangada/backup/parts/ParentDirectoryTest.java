package dev.jangada.backup.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.BackupLayout;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.format.Tree;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("backup")
class ParentDirectoryTest {
    private static final Id BLOB = Id.of(new byte[] {1});

    private static final byte[] JSON = new Tree(List.of(
                    file("a.json", Instant.EPOCH, Long.MAX_VALUE, List.of(BLOB)),
                    file("b-from-the-api.json", Instant.EPOCH, 0, List.of(BLOB)),
                    file("c-two-blobs.json", Instant.EPOCH, 3, List.of(BLOB, BLOB)),
                    Node.directory("d", BackupLayout.directory(), BLOB),
                    file("e-fraction.json", Instant.ofEpochMilli(1), 5, List.of(BLOB)),
                    file("f.json", Instant.parse("2026-12-24T02:00:00Z"), 6, List.of(BLOB))))
            .bytes();

    private static Node file(String name, Instant time, long inode, List<Id> content) {
        return new Node(name, NodeType.FILE, BackupLayout.file(time), inode, 0, 70, "", content, Optional.empty());
    }

    @Test
    void onlyUsualFilesHaveFingerprintsAndAllAreCounted() {
        ParentDirectory directory = ParentDirectory.of(Id.of(JSON), JSON).orElseThrow();

        assertThat(directory.count()).isEqualTo(6);
        assertThat(directory.tree().nodes().reversed())
                .extracting(node -> directory.inode(directory.find(node.name())))
                .containsExactly(6L, 0L, 0L, 0L, 0L, Long.MAX_VALUE);
        assertThat(directory.find("f")).isEqualTo(-1);
        assertThat(directory.name(5)).isEqualTo("f.json");
        assertThat(directory.size(5)).isEqualTo(70);
        assertThat(directory.content(5)).isEqualTo(BLOB);
    }

    @Test
    void aTreeThatEndsEarlyIsNoParent() {
        for (int length = 0; length < JSON.length; length++) {
            assertThat(ParentDirectory.of(BLOB, Arrays.copyOf(JSON, length)))
                    .as("%d bytes", length)
                    .isEmpty();
        }
    }
}
