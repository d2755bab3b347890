package dev.jangada.backup.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.BackedUpInventory;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is taken of a Kubespray inventory, wherever people keep it. */
@Tag("gate")
@Tag("hosts")
final class InventoryCaptureTest {

    @TempDir
    private Path folder;

    private BackedUpInventory result = new BackedUpInventory("", 0, 0, List.of());

    @BeforeEach
    void write() throws IOException {
        write("production/hosts.yaml");
        write("production/credentials/kube_encrypt_token.creds");
        write("production/artifacts/admin.conf");
        write("production/.hosts.yaml.swp");
        write("common/all/all.yml");
        Files.createSymbolicLink(folder.resolve("production/group_vars"), Path.of("../common"));
        // Each leads back to where it is.
        Files.createSymbolicLink(folder.resolve("common/again"), Path.of("."));
        Files.createSymbolicLink(folder.resolve("production/credentials/up"), folder.resolve("production"));
    }

    private void write(String file) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, "x");
    }

    /** The paths of the files in a backup of it. */
    private List<String> capture(Path inventory) {
        var files = new ArrayList<String>();
        try (Repository repository = PlainRepository.init(folder.resolve("repository"));
                SnapshotWriter writer = repository.write()) {
            result =
                    new InventoryCapture(inventory, Set.of(folder.resolve("production/passphrase"))).run(writer.root());
            WrittenSnapshot written = writer.finish(
                    tree -> new Snapshot(Instant.EPOCH, tree, Optional.empty(), List.of(), "", "", List.of(), ""));
            repository.tree(written.snapshot().tree()).walk((path, node) -> {
                if (node.type() != NodeType.DIRECTORY) {
                    files.add(path);
                }
                return true;
            });
        }
        return files;
    }

    /** The file may be in the home directory, among everything else. */
    @Test
    void aFileComesWithWhatKubesprayKeepsBesideIt() throws IOException {
        write("production/diary.txt");
        assertThat(capture(folder.resolve("production/hosts.yaml")))
                .contains(
                        "inventory/credentials/kube_encrypt_token.creds",
                        "inventory/group_vars/all/all.yml",
                        "inventory/hosts.yaml")
                .noneMatch(file -> file.contains("diary") || file.contains("admin.conf") || file.contains(".swp"));
        assertThat(result.missing()).isEmpty();
    }

    @Test
    void passphrasesAndSshKeysStayBehind() throws IOException {
        write("production/passphrase");
        Files.writeString(folder.resolve("production/credentials/id"), "-----BEGIN OPENSSH PRIVATE KEY-----\n");
        assertThat(capture(folder.resolve("production")))
                .contains("inventory/hosts.yaml")
                .doesNotContain("inventory/passphrase", "inventory/credentials/id");
    }

    @Test
    void aDirectoryComesAsAWhole() throws IOException {
        write("production/more.yaml");
        assertThat(capture(folder.resolve("production")))
                .contains("inventory/group_vars/all/all.yml", "inventory/hosts.yaml", "inventory/more.yaml")
                .doesNotContain("inventory/artifacts/admin.conf");
        assertThat(result.files()).isLessThan(20);
    }
}
