package dev.jangada.backup.holds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.backup.retention.HeldBackups;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.Retention;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.PartialObjects;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nights of backups and retention, with the documents of the backups in memory. */
@Tag("gate")
@Tag("retention")
final class BackupHoldsTest {

    private static final Instant FIRST_NIGHT = Instant.parse("2026-03-02T02:00:00Z");
    private static final RetentionPolicy LAST_ONE = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);
    private static final RetentionPolicy TWO_DAYS = RetentionPolicy.NONE
            .keepWithin(RetentionPeriod.LAST, ResticDuration.parse("2d"))
            .keepChanges(ResticDuration.parse("14d"));

    private static final ResourceKind KIND =
            new ResourceKind("", "v1", "ConfigMap", "configmaps", "", List.of(), List.of(), true, List.of());

    private final List<Backup> backups = new ArrayList<>();
    private final Map<Backup, BackupManifest> manifests = new HashMap<>();
    private final Set<Long> damaged = new HashSet<>();
    private final Set<Long> unreadable = new HashSet<>();

    private RetentionPolicy policy = LAST_ONE;
    private int today = -1;
    private long objects = 1000;
    private long revision = 5000;
    private boolean withEtcd = true;
    private Selection selection = Selection.ALL;
    private boolean isJudged = true;
    private List<Gap> gaps = List.of();
    /** The size of each host's files; zero if it cannot be read. */
    private Map<String, Integer> hosts = Map.of("a", 5000, "b", 5000);

    private Circumstances circumstances = Circumstances.NONE;
    private DeletionHolds.Comparison comparison = (_, _) -> Optional.of(new TreeMap<>());

    private static Instant night(long number) {
        return FIRST_NIGHT.plus(Duration.ofDays(number));
    }

    private static long number(Backup backup) {
        return Duration.between(FIRST_NIGHT, backup.time()).toDays();
    }

    private TrustedTime time() {
        return TrustedTime.of(night(today).plusSeconds(60), backups, Map.of());
    }

    private BackupHolds holds() {
        return new BackupHolds(backups, time(), backup -> damaged.contains(number(backup)), this::manifest);
    }

    private BackupManifest manifest(Backup backup) {
        if (unreadable.contains(number(backup))) {
            throw new Problem(ExitCode.CORRUPT, RepositoryMessage.FILE_UNREADABLE, "data/00", "/mnt", "I/O error");
        }
        return Objects.requireNonNull(manifests.get(backup));
    }

    private List<String> open() {
        return holds().all().stream()
                .map(hold -> hold.subject() + " " + hold.reason().code()
                        + hold.copy()
                                .map(copy -> " "
                                        + Duration.between(FIRST_NIGHT, copy.time())
                                                .toDays())
                                .orElse(""))
                .toList();
    }

    private List<Long> stored() {
        return backups.stream().map(BackupHoldsTest::number).toList();
    }

    private void nights(int count) {
        for (int i = 0; i < count; i++) {
            today++;
            backUp();
            forget();
        }
    }

    private void accept(String subject) {
        Circumstances usual = circumstances;
        circumstances =
                new Circumstances(Set.of(subject), usual.skipped(), usual.unreachable(), usual.clockLead(), List.of());
        nights(1);
        circumstances = usual;
    }

    private void clockAheadBy(int days) {
        circumstances = new Circumstances(Set.of(), Set.of(), Set.of(), Optional.of(Duration.ofDays(days)), List.of());
    }

    private void backUp() {
        BackupManifest manifest = manifest();
        var tags = new ArrayList<>(List.of(
                Backup.TAG, manifest.complete() ? Backup.COMPLETE : Backup.INCOMPLETE, new UidTag("uid", true).text()));
        if (isJudged) {
            tags.addAll(BackupJudge.tags(holds(), manifest, circumstances, false, comparison));
        }
        var paths = new ArrayList<>(withEtcd ? List.of(Backup.ETCD_PATH) : List.of());
        if (hosts.values().stream().anyMatch(bytes -> bytes > 0)) {
            paths.add(Backup.HOSTS_PATH);
        }
        Id id = Id.of(new byte[manifests.size()]);
        var backup = new Backup(id, new Snapshot(night(today), id, Optional.empty(), paths, "prod", "", tags, ""));
        backups.add(backup);
        manifests.put(backup, manifest);
    }

    private BackupManifest manifest() {
        var unread = List.of(
                new Gap(BackedUpHost.EVERYTHING, new Problem(ExitCode.FAILED, BackupMessage.RECORDED, "no SSH")));
        List<BackedUpHost> read = new TreeMap<>(hosts)
                .entrySet().stream()
                        .map(host -> new BackedUpHost(
                                host.getKey(),
                                "",
                                List.of(),
                                List.of(),
                                1,
                                host.getValue(),
                                host.getValue() == 0 ? unread : List.of()))
                        .toList();
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("cluster", "prod")
                .put("startedAt", night(today).toString())
                .put("asOf", night(today).toString());
        json.putArray("kinds");
        json.putObject("etcd")
                .put("takenAt", night(today).toString())
                .put("clusterId", "1")
                .put("revision", revision)
                .put("compactRevision", -1)
                .put("size", 9000)
                .put("sha256", "")
                .put("hashKv", 0);
        Optional<EtcdSnapshotInfo> etcd = BackupManifestJson.read("test", Json.bytes(json), Json.bytes(json))
                .etcd()
                .filter(_ -> withEtcd);
        var configMaps = new BackedUpKind(
                KIND, List.of("v1"), Set.of(), objects, objects * 100, "", List.of(), PartialObjects.NONE);
        return new BackupManifest(
                "",
                "prod",
                Optional.of("uid"),
                Optional.empty(),
                Optional.empty(),
                night(today),
                night(today),
                Duration.ZERO,
                selection,
                etcd,
                Optional.empty(),
                new HostFilesSummary(read, Optional.empty(), List.of(), List.of()),
                List.of(configMaps),
                List.of(),
                gaps,
                List.of());
    }

    private Retention retention() {
        TrustedTime time = time();
        var evidence = new EvidenceIndex(List.of(), time);
        return new Retention(
                backups.stream().map(backup -> evidence.candidate(backup, time)).toList(),
                List.of(),
                Retention.DEFAULT_EVIDENCE_KEPT,
                time);
    }

    private KeepList keepList() {
        var held = new HeldBackups(holds(), policy);
        return retention()
                .keepList(policy)
                .with(held.held())
                .with(held.inDoubt(backups))
                .with(held.lastWritten());
    }

    private void forget() {
        Set<Id> removed = retention().removeOthers(keepList(), List.of()).removedIds();
        backups.removeIf(backup -> removed.contains(backup.id()));
    }

    @Test
    void aHostThatCannotBeReadKeepsItsLastCopyUntilItIsReadAgain() {
        nights(2);
        hosts = Map.of("a", 5000, "b", 0);
        nights(100);
        assertThat(open()).containsExactly("host:b unread 1");
        assertThat(stored()).containsExactly(1L, 101L);
        assertThat(backups.getLast().isWhole()).isFalse();
        assertThatThrownBy(() -> retention()
                        .removeNamed(keepList(), Set.of(backups.getFirst().id().toString())))
                .hasMessageContaining("the files of host b could not be read");

        hosts = Map.of("a", 5000, "b", 5000);
        nights(1);
        assertThat(open()).isEmpty();
        assertThat(stored()).containsExactly(102L);
    }

    @Test
    void acceptingAnUnreadHostReleasesTheCopyButNotTheAlarm() {
        nights(1);
        hosts = Map.of("a", 5000, "b", 0);
        nights(1);
        accept("host:b");
        nights(1);
        assertThat(open()).containsExactly("host:b unread");
        assertThat(stored()).containsExactly(3L);
    }

    @Test
    void aRemovedHostIsHeldQuietlyForThirtyDays() {
        nights(1);
        hosts = Map.of("a", 5000);
        nights(31);
        assertThat(open()).containsExactly("host:b removed 0");
        assertThat(holds().all()).noneMatch(Hold::needsAttention);
        nights(1);
        assertThat(stored()).containsExactly(32L);
    }

    @Test
    void theLastBackupBeforeEachRecoveryIsHeldQuietlyForThirtyDays() {
        nights(2);
        revision = 1_000_004_000;
        nights(2);
        // A restore by hand, which does not raise the revision.
        revision = 3000;
        nights(1);
        revision = 900_000;
        nights(1);

        assertThat(open()).containsExactly("revision:5000 recovered 1", "revision:1000004000 recovered 3");
        assertThat(stored()).containsExactly(1L, 3L, 5L);
        assertThat(holds().all()).noneMatch(Hold::needsAttention);
        accept("revision:5000");
        assertThat(stored()).containsExactly(3L, 6L);
        nights(29);
        assertThat(stored()).containsExactly(35L);
    }

    @Test
    void aHostThatWasResetIsHeld() {
        nights(1);
        hosts = Map.of("a", 5000, "b", 100);
        nights(50);
        assertThat(open()).containsExactly("host:b shrunk 0");
        accept("host:b");
        nights(1);
        assertThat(open()).isEmpty();
    }

    @Test
    void partsThatAreSwitchedOffAreHeldUntilAccepted() {
        nights(1);
        withEtcd = false;
        hosts = Map.of();
        nights(100);
        assertThat(open()).containsExactly("etcd omitted 0", "host:a omitted 0", "host:b omitted 0");
        accept("etcd");
        assertThat(open()).containsExactly("host:a omitted 0", "host:b omitted 0");
    }

    @Test
    void aBackupThatSkipsAPartDoesNotEndItsAlarm() {
        nights(1);
        withEtcd = false;
        circumstances = Circumstances.NONE.withUnreachable(Hold.ETCD);
        nights(1);
        circumstances = new Circumstances(Set.of(), Set.of(Hold.ETCD), Set.of(), Optional.empty(), List.of());
        nights(1);
        assertThat(open()).containsExactly("etcd unread 0");
    }

    @Test
    void anIntactCopyIsHeldBesideADamagedOne() {
        policy = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 3);
        nights(2);
        damaged.add(1L);
        hosts = Map.of("a", 0, "b", 5000);
        nights(10);
        assertThat(open()).containsExactly("host:a unread 0");
        assertThat(stored()).containsExactly(0L, 1L, 9L, 10L, 11L);
    }

    @Test
    void lostObjectsAreHeldWithTheirChangesUntilHalfAreBack() {
        policy = TWO_DAYS;
        nights(1);
        objects = 99;
        nights(1);
        objects = 499;
        nights(100);
        assertThat(open()).containsExactly("objects shrunk 0");
        assertThat(new HeldBackups(holds(), policy).keepChangesSince(night(87))).isEqualTo(night(-14));
        objects = 500;
        nights(1);
        assertThat(open()).isEmpty();
    }

    @Test
    void objectsThatAreLostWhileBackupsAreIncompleteAreHeldToo() {
        nights(1);
        gaps = List.of(
                new Gap("metrics.k8s.io/v1beta1", new Problem(ExitCode.FAILED, BackupMessage.RECORDED, "unavailable")));
        nights(50);
        objects = 99;
        nights(50);

        assertThat(open()).containsExactly("objects shrunk 50");
        assertThat(stored()).contains(0L, 50L);
    }

    @Test
    void aNarrowerSelectionIsHeldQuietlyUntilItIsWidenedAgain() {
        nights(1);
        selection = Selection.ALL.withNamespaces(List.of(Glob.of("shop")), List.of());
        objects = 10;
        nights(100);
        assertThat(open()).containsExactly("objects omitted 0");
        selection = Selection.ALL;
        objects = 1000;
        nights(1);
        assertThat(open()).isEmpty();
    }

    @Test
    void shortRisesOfObjectsRaiseNoAlarmAndHoldOneCopy() {
        for (int week = 0; week < 20; week++) {
            objects = 100;
            nights(3);
            assertThat(holds().all()).noneMatch(Hold::needsAttention);
            assertThat(stored()).hasSizeLessThan(3);
            objects = 50_000;
            nights(4);
        }
        nights(30);
        objects = 100;
        nights(1);
        assertThat(open()).contains("objects shrunk 169");
    }

    @Test
    void nothingIsRemovedWhileAClockIsWrongAndItsBackupsNeverCount() {
        policy = TWO_DAYS;
        clockAheadBy(0);
        nights(2);
        today += 60;
        clockAheadBy(60);
        nights(3);
        assertThat(open()).containsExactly("clock wrong-clock");
        assertThat(stored()).containsExactly(0L, 1L, 62L, 63L, 64L);
        assertThat(new HeldBackups(holds(), policy).keepChangesSince(night(50))).isEqualTo(Instant.MIN);

        today -= 60;
        clockAheadBy(0);
        nights(100);
        assertThat(open()).isEmpty();
        assertThat(time().misdated(backups)).extracting(BackupHoldsTest::number).containsExactly(62L, 63L, 64L);
    }

    @Test
    void anAcceptedDifferenceFromTheApiServerStaysAcceptedUntilItChanges() {
        clockAheadBy(0);
        nights(1);
        clockAheadBy(400);
        nights(2);
        assertThat(time().misdated(backups))
                .as("the API server went back in time")
                .isEmpty();
        accept("clock");
        nights(2);
        assertThat(open()).isEmpty();
        assertThat(stored()).containsExactly(5L);
        clockAheadBy(-2);
        nights(1);
        assertThat(open()).containsExactly("clock wrong-clock");
    }

    @Test
    void afterAJumpOfAllClocksAgesAreCountedFromBeforeItForAWeek() {
        policy = TWO_DAYS;
        nights(5);
        today += 60;
        nights(8);
        assertThat(open()).containsExactly("clock time-jump 4");
        assertThat(stored()).contains(3L, 4L);
        assertThat(new HeldBackups(holds(), policy).keepChangesSince(night(58))).isEqualTo(night(-10));
        nights(1);
        assertThat(stored()).containsExactly(72L, 73L);
    }

    @Test
    void monthlyBackupsStillExpire() {
        policy = TWO_DAYS;
        for (int month = 0; month < 12; month++) {
            today += 29;
            nights(1);
        }
        assertThat(stored()).hasSize(2);
    }

    @Test
    void backupsOfAVersionWithoutHoldsKeepTheLastCopyOfEachPart() {
        isJudged = false;
        nights(1);
        hosts = Map.of("a", 5000, "b", 0);
        nights(1);
        withEtcd = false;
        nights(5);
        assertThat(stored()).containsExactly(0L, 1L, 6L);
        isJudged = true;
        nights(5);
        assertThat(open()).containsExactly("etcd omitted 1", "host:b unread 0");
    }

    @Test
    void aHoldNamesItsReasonCopySizeAndNextStep() {
        var hold = new Hold("shop/data", HoldReason.SHRUNK, night(1), Optional.of(Hold.Copy.at(night(0), 2_500_000)));
        assertThat(Hold.among(
                        List.of(hold.tag(), Backup.HOLD_PREFIX + "new-reason;;;;x", Backup.HOLD_PREFIX + "shrunk")))
                .containsExactly(hold);
        LocalizedMessage text = hold.describe(words -> String.join(" ", words));
        assertThat(text.in(Locale.ENGLISH))
                .contains(
                        "less than a tenth of volume shop/data is left",
                        "2.5 MB",
                        "jangada volumes restore shop/data --from backup:@2026-03-02T02:00:01Z",
                        "jangada backup create --accept shop/data");
        assertThat(text.in(Locale.of("pt", "BR"))).contains("2,5 MB");
    }

    @Test
    void aDeletionIsHeldAlsoIfTheLastBackupCannotBeCompared() {
        policy = TWO_DAYS;
        nights(3);
        comparison = (before, _) -> number(before) == 2
                ? Optional.empty()
                : Optional.of(
                        new TreeMap<>(number(before) < 2 ? Map.of("shop", DeletedObjects.Loss.NAMESPACE) : Map.of()));
        nights(10);

        assertThat(open()).containsExactly("uncompared uncompared 2", "namespace:shop namespace-deleted 1");
        assertThat(stored()).containsExactly(1L, 2L, 11L, 12L);
    }

    @Test
    void aBackupThatCannotBeReadIsHeldForAMonth() {
        nights(2);
        unreadable.add(1L);
        nights(10);
        assertThat(open()).containsExactly("uncompared uncompared 1");
        assertThat(stored()).containsExactly(1L, 11L);

        nights(22);
        assertThat(open()).isEmpty();
        assertThat(stored()).containsExactly(33L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupThatCanBeReadAgainIsComparedThen(boolean hasAllHosts) {
        nights(2);
        unreadable.add(1L);
        hosts = hasAllHosts ? hosts : Map.of("a", 5000);
        nights(2);
        unreadable.clear();
        nights(1);

        assertThat(stored()).isEqualTo(hasAllHosts ? List.of(4L) : List.of(1L, 4L));
    }

    @Test
    void aLossOfObjectsIsHeldEvenIfNoEarlierBackupCanBeRead() {
        nights(2);
        unreadable.add(1L);
        objects = 10;
        nights(40);

        assertThat(open()).containsExactly("objects shrunk 1");
        assertThat(stored()).containsExactly(1L, 41L);
    }

    /** A loss in the namespace shop follows the backups of these nights. */
    private void deleteAfter(Long... nights) {
        comparison = (before, _) -> Optional.of(new TreeMap<>(
                Stream.of(nights).anyMatch(night -> number(before) <= night && night < today)
                        ? Map.of("shop", DeletedObjects.Loss.OBJECTS)
                        : Map.of()));
    }

    @Test
    void aFurtherDeletionInANamespaceHoldsItsOwnBackup() {
        policy = TWO_DAYS;
        deleteAfter(1L, 12L);
        nights(15);
        assertThat(stored()).containsExactly(1L, 12L, 13L, 14L);

        nights(10);
        assertThat(open()).containsExactly("namespace:shop objects-deleted 12");
        assertThat(stored()).containsExactly(12L, 23L, 24L);
    }

    @Test
    void aNamespaceThatLosesObjectsEveryNightHoldsThreeBackups() {
        policy = TWO_DAYS;
        deleteAfter(LongStream.range(0, 10).boxed().toArray(Long[]::new));
        nights(10);

        assertThat(open()).map(hold -> hold.replaceFirst(".* ", "")).containsExactly("0", "1", "8");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionDuringAGapIsHeldOnce(boolean isHidden) {
        policy = TWO_DAYS;
        nights(2);
        gaps = List.of(
                new Gap("persistentvolumeclaims", new Problem(ExitCode.FAILED, BackupMessage.RECORDED, "timeout")));
        deleteAfter(1L);
        DeletionHolds.Comparison withoutGap = comparison;
        comparison = isHidden ? (_, _) -> Optional.of(new TreeMap<>()) : withoutGap;
        nights(1);
        gaps = List.of();
        comparison = withoutGap;
        nights(5);

        assertThat(open()).containsExactly("namespace:shop objects-deleted 1");
        assertThat(stored()).containsExactly(1L, 6L, 7L);
    }
}
