package dev.jangada.operations.backup.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.backup.VolumeBackupRun;
import dev.jangada.volumes.exec.HookWarning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("volumes")
class PendingHooksTest {

    @AutoClose
    final StoredNights nights;

    private final PendingHooks hooks;
    private final Path file;

    PendingHooksTest(@TempDir Path folder) throws IOException {
        nights = new StoredNights(folder, "  kubeconfig: " + folder.resolve("missing") + "\n");
        nights.backUp(0);
        hooks = new PendingHooks(nights.cluster(), StoredNights.CLUSTER);
        file = PrivateFiles.createDirectories(
                        VolumeBackupRun.hookJournal(nights.cluster().stateFolder(), StoredNights.CLUSTER))
                .resolve("pod.json");
        Files.writeString(file, """
                {"cluster": "this", "namespace": "shop", "pod": "db-0", "uid": "pod", "container": "db", "timeoutMillis": 1000, "command": ["unlock"]}""");
    }

    private ClusterStatus status() {
        return new CollectStatus(
                        nights.cluster(),
                        Duration.ofMinutes(1),
                        nights.cluster().clock())
                .backups(StoredNights.CLUSTER, reader -> reader.accept(nights.repository()));
    }

    @Test
    void theStatusNamesThePodUntilItsHookHasRun() throws IOException {
        assertThat(status().findings())
                .filteredOn(finding -> finding.type() == FindingType.POST_HOOK_PENDING)
                .singleElement()
                .satisfies(finding -> assertThat(
                                finding.sentence().localized().arguments().getFirst())
                        .isEqualTo("shop/db-0"));

        Files.delete(file);

        assertThat(status().has(FindingType.POST_HOOK_PENDING)).isFalse();
        assertThat(status().checked()).contains(FindingType.POST_HOOK_PENDING);
    }

    @Test
    void anUnreadableJournalResolvesNothing() throws IOException {
        Files.writeString(file, "{");

        assertThat(status().has(FindingType.POST_HOOKS_UNKNOWN)).isTrue();
        assertThat(status().checked()).doesNotContain(FindingType.POST_HOOK_PENDING);
    }

    @Test
    void theHooksOfARunInProgressOrOfAnotherClusterAreNotPending() {
        var warnings = new ArrayList<Problem>();
        assertThat(VolumeLock.with(nights.cluster(), StoredNights.CLUSTER, () -> {
                    hooks.finish(warnings::add);
                    return hooks.pods(Optional.of("this"));
                }))
                .isEmpty();
        assertThat(warnings).isEmpty();
        assertThat(hooks.pods(Optional.of("reinstalled"))).isEmpty();
        assertThat(hooks.pods(Optional.of("this"))).containsExactly("shop/db-0");
    }

    @Test
    void withoutAnApiServerTheHookStays() {
        var warnings = new ArrayList<Problem>();

        hooks.finish(warnings::add);

        assertThat(warnings).extracting(Problem::message).containsExactly(HookWarning.HOOKS_STILL_PENDING);
        assertThat(file).exists();
    }
}
