package dev.jangada.operations.retention.holds;

import static dev.jangada.operations.repository.catalog.StoredNights.CLUSTER;
import static dev.jangada.operations.repository.catalog.StoredNights.night;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.operations.drill.StoredDrills;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nights of volume backups with {@code keepLast: 1} in a real repository. */
@Tag("gate")
@Tag("retention")
final class VolumeHoldsTest {

    private static final Map<String, Integer> DATA = Map.of("one", 4000, "two", 4000, "three", 4000);

    private final StoredNights nights;
    private final VolumeStore store;
    private RetentionPolicy policy = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);
    private String name = "data";
    private String uid = "first";
    private Optional<KubeObject> persistentVolume = Optional.empty();
    private int today = -1;

    /** The beginning of a control file of PostgreSQL, if the volume has one. */
    private Optional<String> control = Optional.empty();
    /** Whether the data directory of an earlier version is beside it. */
    private boolean wasUpgraded;

    private ExcludedPaths excluded = ExcludedPaths.NONE;

    VolumeHoldsTest(@TempDir Path directory) {
        nights = new StoredNights(directory, "");
        store = new VolumeStore(nights.repository());
    }

    @AfterEach
    void close() {
        nights.close();
    }

    private void backUp(Map<String, Integer> sizes) {
        backUp(1, Optional.of(sizes), 0);
    }

    /**
     * @param days since the last backup
     * @param sizes of the files, by name; empty if the PVC does not exist
     * @param version changes the content of the files
     */
    private void backUp(int days, Optional<Map<String, Integer>> sizes, int version) {
        backUpWithoutRetention(days, sizes, version);
        var _ = ForgetBackups.plan(
                        nights.cluster(),
                        nights.repository(),
                        ForgetBackups.Request.scheduled(policy, ForgetBackups.Scope.ALL, Set.of()))
                .run();
    }

    private void backUpWithoutRetention(int days, Optional<Map<String, Integer>> sizes, int version) {
        today += days;
        Origin origin = Origin.of(nights.backUp(today), "test");
        Instant time = night(today).plusSeconds(60);
        List<VolumeRun.Stored> stored =
                sizes.stream().map(files -> store(origin, time, files, version)).toList();
        var _ = store.runs()
                .add(new VolumeRun(origin, time, time, false, stored, List.of(), List.of(), Optional.empty()));
    }

    /** Deletes the snapshot files of some volume backups, backs up for a week, and then puts them back. */
    private void backUpWithout(List<String> vanishing, Map<String, Integer> sizes, int version) throws IOException {
        String volumes = nights.repository().nested().orElseThrow().location();
        for (String volume : vanishing) {
            Files.delete(
                    Path.of(volumes, "snapshots", nights.volume(volume).id().toString()));
        }
        for (int day = 0; day < 7; day++) {
            backUpWithoutRetention(1, Optional.of(sizes), version);
        }
        var _ = RepairRepository.run(nights.cluster(), nights.repository(), false);
        assertThat(nights.volumes()).containsAll(vanishing);
        backUp(1, Optional.of(sizes), version);
    }

    private VolumeRun.Stored store(Origin origin, Instant time, Map<String, Integer> sizes, int version) {
        var volume = new VolumeName("shop", name);
        NodeAttributes attributes = NodeAttributes.of(0755, time);
        ObjectNode claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("namespace", "shop").put("name", name).put("uid", uid);
        try (VolumeWriter writer =
                store.write(origin, store.catalog(Optional.of(CLUSTER)).previous(volume))) {
            try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, attributes)) {
                new TreeMap<>(sizes).forEach((file, size) -> {
                    var content = new byte[size];
                    new Random(Objects.hash(file, version)).nextBytes(content);
                    data.file(file, attributes, content);
                });
                control.ifPresent(head -> {
                    if (wasUpgraded) {
                        try (DirectoryWriter old = data.directory("16", attributes);
                                DirectoryWriter running = data.directory("17", attributes)) {
                            writeControl(old, attributes, "system-0versio16");
                            writeControl(running, attributes, head);
                            running.file("postmaster.pid", attributes, new byte[1]);
                        }
                    } else {
                        writeControl(data, attributes, head);
                    }
                });
            }
            var summary = new VolumeSummary(
                    volume,
                    VolumeMethod.FILES,
                    Consistency.LIVE,
                    false,
                    time,
                    time,
                    sizes.size(),
                    sizes.values().stream().mapToLong(size -> size).sum(),
                    Duration.ZERO,
                    control.map(_ -> "PostgreSQL")
                            .or(() -> sizes.keySet().stream()
                                    .flatMap(file -> DatabaseKind.ofName(file, false).stream())
                                    .map(DatabaseKind::title)
                                    .findFirst()),
                    false,
                    Membership.NONE);
            return writer.finish(new VolumeRecord(
                    summary,
                    Optional.of(KubeObject.of(claim)),
                    persistentVolume,
                    "node1",
                    Optional.empty(),
                    0,
                    "",
                    List.of(),
                    List.of(),
                    excluded,
                    Optional.empty()));
        }
    }

    private static void writeControl(DirectoryWriter data, NodeAttributes attributes, String head) {
        try (DirectoryWriter global = data.directory("global", attributes)) {
            global.file("pg_control", attributes, head.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private List<String> holds() {
        return Holds.list(nights.repository(), CLUSTER).stream()
                .map(hold -> hold.reason().code() + "@"
                        + Duration.between(night(0), hold.copy().orElseThrow().time())
                                .toDays())
                .toList();
    }

    private void accept(String subject) {
        var _ = Holds.accept(nights.cluster(), nights.repository(), CLUSTER, List.of(subject));
    }

    @Test
    void anEmptiedVolumeIsHeldUntilItsFilesReturnButNotWhenItSlowlyFillsAgain() {
        backUp(DATA);
        backUp(Map.of());
        for (int size = 1000; size < 6000; size = size * 3 / 2) {
            backUp(20, Optional.of(Map.of("one", size, "two", size)), 1);
        }
        assertThat(holds()).containsExactly("shrunk@0");
        assertThat(nights.volumes()).containsExactly("data@0", "data@101");

        backUp(DATA);
        assertThat(holds()).isEmpty();
        assertThat(nights.volumes()).containsExactly("data@102");
    }

    @Test
    void aDatabaseThatWasInitializedAgainIsHeldWhateverItsSizeButNotAnUpgradedOne() {
        control = Optional.of("system-1versio17");
        backUp(DATA);
        control = Optional.of("system-2versio18");
        backUp(DATA);
        assertThat(holds()).isEmpty();

        control = Optional.of("system-3versio18");
        backUp(DATA);
        backUp(DATA);
        assertThat(holds()).containsExactly("replaced@1");

        control = Optional.of("system-2versio18");
        backUp(DATA);
        assertThat(holds()).noneMatch(hold -> hold.startsWith("replaced"));
    }

    @Test
    void theDirectoryFromBeforeAnUpgradeHidesNoNewDatabase() {
        wasUpgraded = true;
        control = Optional.of("system-1versio17");
        backUp(DATA);
        control = Optional.of("system-2versio17");
        backUp(DATA);
        assertThat(holds()).containsExactly("replaced@0");
    }

    @Test
    void readingAnEmptiedVolumeNamesTheHeldCopyAndThatNameWorks() {
        backUp(DATA);
        backUp(Map.of());
        var volume = new VolumeName("shop", name);
        var warnings = new ArrayList<Problem>();
        SourceName latest = SourceName.StoredBackup.LATEST;
        var _ = SourceVolumes.find(nights.cluster().moments(), nights.repository(), latest)
                .require(volume, warnings::add);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("less than a tenth", "jangada volumes restore shop/data --from backup:@");

        SourceName held = SourceName.parse(Holds.list(nights.repository(), CLUSTER)
                .getFirst()
                .copy()
                .orElseThrow()
                .source());
        assertThat(SourceVolumes.find(nights.cluster().moments(), nights.repository(), held)
                        .require(volume, warnings::add)
                        .summary()
                        .files())
                .isEqualTo(DATA.size());
        assertThat(warnings).hasSize(1);
    }

    @Test
    void readingDataThatFailedADrillNamesTheBackupThatStarted() {
        var backups = new ArrayList<Backup>();
        for (DrilledWorkload.State state : List.of(DrilledWorkload.State.PASSED, DrilledWorkload.State.FAILED)) {
            backUpWithoutRetention(1, Optional.of(DATA), 0);
            backups.add(new Backups(nights.repository()).find(Backups.LATEST, Optional.of(CLUSTER)));
            var _ = StoredDrills.add(
                    nights.repository(),
                    backups.getLast(),
                    night(today).plusSeconds(600),
                    Stream.of("shop/db.pod", "blog/db.pod")
                            .map(workload ->
                                    new DrilledWorkload(workload, state, Optional.empty(), OptionalLong.empty()))
                            .toList());
        }
        var warnings = new ArrayList<Problem>();

        for (Backup backup : backups) {
            var _ = SourceVolumes.find(
                            nights.cluster().moments(), nights.repository(), SourceName.parse(backup.sourceName()))
                    .require(new VolumeName("shop", name), warnings::add);
        }

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains(
                        "shop/db.pod failed a drill",
                        "--from " + backups.getFirst().sourceName());
    }

    @Test
    void aDiskThatIsMountedAgainEndsTheHoldEvenIfAllFilesHaveChanged() {
        backUp(DATA);
        backUp(Map.of());
        backUp(1, Optional.of(DATA), 1);
        assertThat(holds()).isEmpty();
    }

    @Test
    void aNewPvcOfTheSameSizeIsHeldUntilTheUserAcceptsIt() {
        backUp(DATA);
        uid = "second";
        backUp(1, Optional.of(DATA), 1);
        backUp(100, Optional.of(DATA), 1);
        assertThat(holds()).containsExactly("replaced@0");
        assertThatThrownBy(() -> accept("shop/other")).hasMessageContaining("These are held: shop/data");

        accept("shop/data");
        assertThat(holds()).isEmpty();
        backUp(1, Optional.of(DATA), 1);
        backUp(1, Optional.of(DATA), 1);
        assertThat(holds()).isEmpty();
        assertThat(nights.volumes()).containsExactly("data@103");
    }

    private void restoreToANewVolume() {
        uid = "second";
        ObjectNode volume = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolume");
        volume.putObject("metadata").put("name", "new").putObject("annotations").put("jangada.dev/restored-by", "1");
        persistentVolume = Optional.of(KubeObject.of(volume));
    }

    @Test
    void aRestoredVolumeWhoseFilesHaveAllChangedRaisesNoAlarm() {
        backUp(DATA);
        restoreToANewVolume();

        backUp(1, Optional.of(DATA), 1);

        assertThat(holds()).containsExactly("recreated@0");
    }

    @Test
    void aRestoredDatabaseThatHasBegunANewJournalRaisesNoAlarm() {
        backUp(Map.of("catalog", 1000, "table-a", 2000, "journal-1", 9000));
        restoreToANewVolume();

        backUp(1, Optional.of(Map.of("catalog", 1000, "table-a", 2000, "journal-2", 9000)), 1);

        assertThat(holds()).containsExactly("recreated@0");
    }

    /** The files of RocksDB after so many compactions. */
    private static Map<String, Integer> rocksDb(int generation, int tableBytes) {
        return Map.of(
                "CURRENT",
                16,
                "MANIFEST-00000" + generation,
                100,
                "00001" + generation + ".sst",
                tableBytes,
                "00002" + generation + ".sst",
                tableBytes);
    }

    @ParameterizedTest
    @CsvSource({"9000, recreated@0", "2000, replaced@0"})
    void aRestoredDatabaseThatHasMergedItsFilesIsJudgedByItsSize(int tableBytes, String hold) {
        backUp(rocksDb(1, 9000));
        restoreToANewVolume();
        backUp(rocksDb(2, tableBytes));
        assertThat(holds()).containsExactly(hold);
    }

    @Test
    void aDatabaseThatMergesItsFilesEveryNightIsNoCache() {
        for (int day = 0; day < 3; day++) {
            backUp(rocksDb(day, 9000));
        }
        backUp(Map.of());
        assertThat(holds()).containsExactly("shrunk@2");
    }

    @Test
    void aRestoredDatabaseThatWasInitializedAgainRaisesAnAlarm() {
        backUp(Map.of("catalog", 1000, "table-a", 2000, "journal-1", 9000));
        restoreToANewVolume();

        backUp(1, Optional.of(Map.of("catalog", 1000, "table-b", 2000, "journal-2", 9000)), 1);

        assertThat(holds()).containsExactly("replaced@0");
    }

    @Test
    void aHoldThatHasEndedDoesNotReturnWhenTheLaterBackupsVanish() throws IOException {
        backUp(DATA);
        uid = "second";
        backUp(1, Optional.of(DATA), 1);
        backUpWithoutRetention(1, Optional.of(DATA), 0);
        assertThat(holds()).isEmpty();

        backUpWithout(List.of("data@2"), DATA, 2);

        assertThat(holds()).isEmpty();
    }

    @Test
    void aHoldStaysOpenWhenAllBackupsOfItsVolumeVanish() throws IOException {
        backUp(DATA);
        backUp(Map.of());

        backUpWithout(List.of("data@0", "data@1"), Map.of(), 0);

        assertThat(holds()).containsExactly("shrunk@0");
        assertThat(nights.volumes()).containsExactly("data@0", "data@9");
    }

    @Test
    void aVolumeThatIsEmptiedWhileItsBackupsHaveVanishedIsHeld() throws IOException {
        backUp(DATA);

        backUpWithout(List.of("data@0"), Map.of(), 0);

        assertThat(holds()).containsExactly("shrunk@0");
        assertThat(nights.volumes()).containsExactly("data@0", "data@8");
    }

    @Test
    void theCopyBeforeAHeldOneThatIsGoneStaysUntilTheHoldEnds() {
        backUp(DATA);
        backUpWithoutRetention(1, Optional.of(DATA), 1);
        backUpWithoutRetention(1, Optional.of(Map.of()), 0);
        nights.lose("data@1");

        backUp(Map.of());
        assertThat(nights.volumes()).containsExactly("data@0", "data@3");
        var warnings = new ArrayList<Problem>();
        var _ = SourceVolumes.find(nights.cluster().moments(), nights.repository(), SourceName.StoredBackup.LATEST)
                .require(new VolumeName("shop", name), warnings::add);
        assertThat(warnings).singleElement().asString().contains("less than a tenth");

        accept("shop/data");
        backUp(Map.of());
        assertThat(nights.volumes()).containsExactly("data@4");
    }

    @Test
    void aPvcThatWasRestoredIsHeldQuietlyForThirtyDays() {
        backUp(DATA);
        uid = "second";
        backUp(DATA);
        assertThat(holds()).containsExactly("recreated@0");
        backUp(31, Optional.of(DATA), 0);
        assertThat(nights.volumes()).containsExactly("data@32");
    }

    @Test
    void aHoldOutlastsItsPvcAndCanStillBeAccepted() {
        backUp(DATA);
        backUp(Map.of());
        backUp(1, Optional.empty(), 0);
        backUp(400, Optional.empty(), 0);
        assertThat(holds()).containsExactly("shrunk@0");
        assertThat(nights.volumes()).contains("data@0");

        accept(Holds.ALL);
        backUp(1, Optional.empty(), 0);
        assertThat(holds()).isEmpty();
        assertThat(nights.volumes()).isEmpty();
    }

    @Test
    void aNewExclusionRaisesNoAlarmUnlessTheRestIsLostToo() {
        backUp(Map.of("one", 400, "index", 40_000, "thumbnails", 400_000));
        excluded = ExcludedPaths.of(List.of("thumb*"));
        backUp(Map.of("one", 400, "index", 40_000));
        assertThat(holds()).containsExactly("transient@0");
        backUp(31, Optional.of(Map.of("one", 400, "index", 40_000)), 0);
        assertThat(holds()).isEmpty();

        excluded = ExcludedPaths.of(List.of("thumb*", "index"));
        backUp(Map.of());
        assertThat(holds()).containsExactly("shrunk@32");
        backUp(Map.of("one", 400));
        assertThat(holds()).isEmpty();
    }

    @Test
    void aCacheHoldsOneCopyAndRaisesNoAlarm() {
        name = "build-cache";
        for (int day = 0; day < 6; day++) {
            backUp(1, Optional.of(day % 2 == 0 ? DATA : Map.of()), day);
        }
        assertThat(holds()).containsExactly("transient@4");
        assertThat(nights.volumes()).containsExactly("build-cache@4", "build-cache@5");
    }

    @Test
    void aVolumeWhoseFilesAreReplacedEveryNightCountsAsACache() {
        for (int day = 0; day < 3; day++) {
            backUp(Map.of("queue-" + day, 4000));
        }
        backUp(Map.of());
        assertThat(holds()).containsExactly("transient@2");
    }

    @Test
    void aNameThatGetsANewPvcForEachJobRaisesOneAlarm() {
        backUp(DATA);
        for (int day = 1; day < 4; day++) {
            uid = "job-" + day;
            backUp(1, Optional.of(DATA), day);
            if (day == 1) {
                accept("shop/data");
            }
        }
        assertThat(holds()).containsExactly("transient@2");
    }

    @Test
    void aShortLivedPvcStaysForThirtyDaysHoweverFarTheRulesReach() {
        policy = policy.keep(RetentionPeriod.YEARLY, 1).keep(RetentionPeriod.MONTHLY, 1);
        backUp(DATA);
        backUp(30, Optional.empty(), 0);
        assertThat(nights.volumes()).containsExactly("data@0");
        backUp(1, Optional.empty(), 0);
        assertThat(nights.volumes()).isEmpty();
    }
}
