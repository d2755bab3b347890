package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.repository.backend.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which notifications real scheduled runs send: one for each cause, and one that says how it has ended. */
@Tag("gate")
@Tag("retention")
@Timeout(600)
@Tag("long")
class AlarmsTest {

    private final FakeTime time = new FakeTime();
    private final FakeCluster cluster = new FakeCluster(new Random(1), time);
    private final Path settings;

    @AutoClose
    final Machine machine;

    AlarmsTest(@TempDir Path folder) {
        machine = new Machine(folder, time, cluster, false);
        settings = folder.resolve("fleet").resolve(Machine.NAME).resolve("jangada.yaml");
    }

    /** The topic and state of each message of the next scheduled run. */
    private List<String> night() {
        time.pass(Duration.ofDays(1));
        var _ = machine.run(Commands::scheduleRun);
        return machine.monitor.takeMessages();
    }

    private String last(String field) {
        return machine.monitor.lastMessage().path(field).asText();
    }

    private FakeDisk addCopy(String name) {
        FakeDisk disk = machine.newRepository(name);
        machine.copyDisks.put(disk.path.toString(), disk);
        String before = machine.choices.copies.get();
        machine.choices.copies = () -> before + "{name: %s, url: %s},".formatted(name, disk.path);
        return disk;
    }

    private void edit(String text, String replacement) throws IOException {
        Files.writeString(settings, Files.readString(settings).replace(text, replacement));
    }

    @Test
    void aRejectedKeyIsOneMessageForEachHost() {
        assertThat(night()).isEmpty();

        cluster.unreachableHosts.add("node1");
        assertThat(night()).containsExactly("cluster problem");
        assertThat(last("text")).contains("Permission denied", "the files of host node1");
        assertThat(night()).isEmpty();

        cluster.unreachableHosts.add("node2");
        assertThat(night()).containsExactly("cluster problem");
        assertThat(last("text")).contains("node2");

        cluster.unreachableHosts.clear();
        assertThat(night()).containsExactly("cluster ok");
    }

    @Test
    void aSecondCauseIsNotHiddenByTheFirst() {
        machine.choices.hasVolumes = false;
        cluster.scaleShop(FakeCluster.MANY_CONFIG_MAPS);
        assertThat(night()).isEmpty();
        cluster.unreachableHosts.add("node1");
        assertThat(night()).containsExactly("cluster problem");

        cluster.scaleShop(0);
        assertThat(night()).containsExactly("holds problem");

        cluster.unreachableHosts.clear();
        cluster.scaleShop(FakeCluster.MANY_CONFIG_MAPS);
        assertThat(night()).containsExactly("cluster ok", "holds ok");
    }

    @Test
    void anEmptiedNamespaceIsOneMessage() {
        machine.choices.hasVolumes = false;
        cluster.scaleShop(FakeCluster.MANY_CONFIG_MAPS);
        assertThat(night()).isEmpty();

        cluster.scaleShop(0);
        assertThat(night()).containsExactly("holds problem");

        cluster.scaleShop(FakeCluster.MANY_CONFIG_MAPS);
        assertThat(night()).containsExactly("holds ok");
    }

    @Test
    void damageIsOneMessageAlthoughStepsAndCopiesFail() {
        machine.choices.hasVolumes = false;
        machine.choices.keepLast = 10;
        assertThat(night()).isEmpty();
        var _ = addCopy("nas");
        FakeDisk vault = addCopy("vault");
        Map<String, FakeDisk.File> packs = machine.disk.files().entrySet().stream()
                .filter(file -> file.getValue().handle.kind() == FileKind.PACK)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        packs.keySet().forEach(machine.disk::remove);

        assertThat(night()).containsExactly("damage problem");
        assertThat(new Alarms(machine).status().has(FindingType.COPY_NOT_UPDATED))
                .isTrue();

        FakeDisk.File config = vault.find("config").orElseThrow();
        vault.remove("config");
        assertThat(night()).as("a copy that fails for a reason of its own").contains("copy problem");

        vault.save("config", config);
        packs.forEach(machine.disk::save);
        assertThat(machine.run(Commands::check)).contains(true);
        assertThat(night()).containsExactly("damage ok", "copy ok");
    }

    @Test
    void aRepositoryThatIsGoneIsOneMessage() {
        var _ = addCopy("nas");
        machine.choices.hasVolumes = false;
        assertThat(night()).isEmpty();
        FakeDisk.File config = machine.disk.find("config").orElseThrow();

        machine.disk.remove("config");
        assertThat(night()).containsExactly("scheduled-run problem");

        machine.disk.save("config", config);
        assertThat(night()).containsExactly("scheduled-run ok");
    }

    @Test
    void anApiServerThatIsDownIsOneMessage() throws IOException {
        machine.choices.hasEtcd = false;
        machine.choices.hasVolumes = false;
        assertThat(night()).isEmpty();
        Path kubeconfig = machine.folder.resolve("kubeconfig");
        String working = Files.readString(kubeconfig);

        try (FakeServer down = FakeServer.http(time, _ -> new FakeServer.Response(500, "{}"))) {
            Files.writeString(kubeconfig, working.replaceFirst("http[^\"]+", down.url()));
            assertThat(night()).containsExactly("cluster problem");
            assertThat(last("text")).contains("The create step failed");
        }
    }

    @Test
    void switchingVolumesOffEndsTheirAlarmAtOnce() {
        FakeVolume volume = cluster.volume(FakeCluster.DATA_VOLUMES.getFirst());
        machine.choices.hosts = FakeCluster.HOSTS.stream()
                .filter(host -> !host.equals(volume.node))
                .toList();
        assertThat(night()).containsExactly("volumes problem");

        machine.choices.hasVolumes = false;

        assertThat(new Alarms(machine).status().verdict()).isEqualTo(OverallStatus.OK);
        assertThat(night()).containsExactly("volumes ok");
        assertThat(last("title")).contains("switched off");
        assertThat(machine.folder.resolve("metrics/jangada-volumes.prom")).isEmptyFile();
        assertThat(machine.monitor.takePings().getLast().isSuccess()).isTrue();
    }

    @Test
    void aClockThatIsBehindHidesNoFailedVolume(@TempDir Path other) throws IOException {
        // Only the clock of a file server shows that the earlier run has the right date.
        try (var withFileServer = new Machine(other, time, cluster, true)) {
            var _ = withFileServer.run(Commands::scheduleRun);

            time.pass(Duration.ofDays(1));
            time.setError(Duration.ofDays(-20));
            cluster.unreachableHosts.addAll(FakeCluster.HOSTS);
            var _ = withFileServer.run(Commands::scheduleRun);

            assertThat(new Alarms(withFileServer).status().has(FindingType.VOLUME_GAPS))
                    .isTrue();
        }
    }

    @Test
    void backupsThatArePutBackDoNotHideLaterFailures() {
        assertThat(night()).isEmpty();
        assertThat(night()).isEmpty();
        machine.disk.files().forEach((name, file) -> {
            if (file.handle.kind() == FileKind.SNAPSHOT && !FakeDisk.isVolumeData(name)) {
                machine.disk.remove(name);
            }
        });

        cluster.unreachableHosts.addAll(FakeCluster.HOSTS);
        assertThat(night()).contains("damage problem");
        assertThat(machine.run(Commands::repair)).contains(true);

        ClusterStatus status = new Alarms(machine).status();
        assertThat(status.has(FindingType.VOLUME_GAPS)).isTrue();
        assertThat(status.has(FindingType.HOST_FILES_HELD)).isTrue();
    }

    @Test
    void aFailedManualVolumeBackupLastsUntilItIsAccepted() {
        machine.choices.hasVolumes = false;
        cluster.unreachableHosts.addAll(FakeCluster.HOSTS);
        var _ = machine.run(process ->
                Commands.create(process, CreateBackup.Request.DEFAULT.withVolumes(CreateBackup.Volumes.INCLUDED)));
        cluster.unreachableHosts.clear();
        assertThat(night()).containsExactly("volumes problem");
        assertThat(last("text")).contains("--accept volumes");

        time.pass(Duration.ofDays(2));
        assertThat(night()).isEmpty();

        var _ = machine.run(
                process -> Commands.create(process, CreateBackup.Request.DEFAULT.withAccepted(List.of("volumes"))));
        assertThat(night()).containsExactly("volumes ok");
        assertThat(last("title")).doesNotContain("succeed");
    }

    @Test
    void removingAFailedCopyOrHostIsNoSuccess() {
        machine.choices.hasVolumes = false;
        var _ = addCopy("nas");
        var onlyNas = machine.choices.copies;
        addCopy("vault").remove("config");
        cluster.unreachableHosts.add("node2");
        assertThat(night()).containsExactly("cluster problem", "copy problem");

        machine.choices.copies = onlyNas;
        assertThat(night()).containsExactly("copy ok");
        assertThat(last("title")).isEqualTo("model: the copy vault was removed from the settings");

        machine.choices.hosts = List.of("node1");
        assertThat(night()).containsExactly("cluster ok");
        assertThat(last("title")).isEqualTo("model: the host node2 was removed from the settings");
    }

    @Test
    void renamingTheClusterEndsTheAlarmsOfItsOldName() throws IOException {
        machine.choices.hasVolumes = false;
        cluster.unreachableHosts.add("node2");
        assertThat(night()).containsExactly("cluster problem");

        cluster.unreachableHosts.clear();
        edit("name: model,", "name: harbour,");

        assertThat(night()).containsExactly("cluster ok");
        assertThat(last("cluster")).isEqualTo("model");
        assertThat(last("title")).isEqualTo("model: the cluster was renamed to harbour");
        assertThat(night()).isEmpty();
    }
}
