package dev.jangada.operations.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.MonthReport;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.Protection.Count;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusMetrics;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status, the fleet, the notifications and the ping say the same. The real publisher writes all documents. */
@Tag("gate")
@Tag("status")
@Timeout(300)
class OneVerdictTest {
    private static final String NAME = StoredNights.CLUSTER;

    private final Path folder;
    private Instant now = StoredNights.night(0).plusSeconds(3600);

    @AutoClose
    final StoredNights nights;

    @AutoClose
    final FakeReceiver webhook = FakeReceiver.start();

    @AutoClose
    final FakeReceiver monitor = FakeReceiver.start();

    OneVerdictTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        nights = new StoredNights(folder, "");
        webhook.writeUrl(folder.resolve("webhook"));
        monitor.writeUrl(folder.resolve("ping"));
        configure("");
    }

    private void configure(String more) throws IOException {
        Files.createDirectories(folder.resolve("fleet/cais"));
        Files.writeString(folder.resolve("fleet/cais/jangada.yaml"), """
        cluster: {name: cais, kubeconfig: %1$s/kubeconfig}
        repository: {url: %1$s/repository}
        schedule: {verify: never, retryUnreachable: 0min}
        notify: {webhookUrlFile: %1$s/webhook, pingUrlFile: %1$s/ping}
        """.formatted(folder) + more);
    }

    private Clock clock() {
        return Clock.fixed(now, ZoneOffset.UTC);
    }

    private Map<String, String> environment() {
        return Map.of("HOME", folder.toString(), "JANGADA_PASSWORD", "senha");
    }

    private Cluster cluster() {
        return new Cluster(
                new FakeUser().setup(environment(), Optional.of(folder.resolve("fleet/cais/jangada.yaml"))),
                "test",
                ClusterOverrides.NONE,
                FakeUser.HINTS);
    }

    private ClusterStatus status() {
        return new CollectStatus(cluster(), Duration.ofMinutes(1), clock())
                .backups(NAME, reader -> reader.accept(nights.repository()));
    }

    private StatusPublisher publisher() {
        return new StatusPublisher(cluster(), NAME, nights.repository(), clock());
    }

    private RunStatus run(StepResult... steps) {
        return RunStatus.of(Optional.empty(), NAME, "test", now, now, List.of(steps), Optional.empty());
    }

    private Overview overview() {
        try (var reader = new FleetReader(environment(), Duration.ofMinutes(1), clock())) {
            return reader.overview(Fleet.in(folder.resolve("fleet")));
        }
    }

    private MemberStatus row() {
        return overview().clusters().getFirst();
    }

    /** The messages that a status causes. */
    private List<String> notified(ClusterStatus status) {
        int before = webhook.requests().size();
        try (Notifier notifier = Notifier.start(cluster(), NAME, Locale.ENGLISH, clock())) {
            notifier.check(() -> status);
        }
        return messages().subList(before, webhook.requests().size());
    }

    private List<String> messages() {
        return webhook.requests().stream()
                .map(request -> request.json().path("topic").asText() + " "
                        + request.json().path("state").asText())
                .toList();
    }

    private static StatusFinding finding(FindingType type) {
        return StatusFinding.saying(type, new Problem(ExitCode.DONE, new FakeMessage(type.code())));
    }

    private record FakeMessage(String name) implements Message {
        @Override
        public String in(Locale locale, @Nullable Object... arguments) {
            return name;
        }
    }

    @Test
    void theFleetHasTheExitCodeOfTheStatusForEveryFinding() {
        var _ = nights.backUp(0);
        ClusterStatus healthy = status();
        for (FindingType type : FindingType.values()) {
            ClusterStatus status = healthy.withFindings(List.of(finding(type)));
            publisher().runEnded(run(), status);
            assertThat(row().health().exitCode())
                    .as(type.code())
                    .isEqualTo(status.verdict().exitCode());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NO_NODE_READY,DOWN,cluster",
        "ETCD_MEMBER_DOWN,DEGRADED,cluster",
        "HOST_CERTIFICATES_END,DEGRADED,certificates"
    })
    void aProblemOfTheClusterStaysUntilItIsCheckedAgain(FindingType type, Health health, String topic) {
        var _ = nights.backUp(0);
        ClusterStatus status = status().withFindings(List.of(finding(type)));
        publisher().runEnded(run(), status);
        assertThat(notified(status)).containsExactly(topic + " problem");

        publisher().refresh();

        assertThat(row().health()).isEqualTo(health);
        assertThat(notified(status())).as("only the repository was checked").isEmpty();
    }

    @Test
    void aFailedPruneNeedsAttentionOnEveryMachineUntilTheScheduleIsRemoved() {
        var _ = nights.backUp(0);
        publisher()
                .runEnded(
                        run(new StepResult(
                                Step.PRUNE,
                                StepResult.Outcome.FAILED,
                                now,
                                Duration.ZERO,
                                ExitCode.FAILED,
                                Optional.empty(),
                                List.of(),
                                Map.of())),
                        status());

        assertThat(status().verdict().exitCode())
                .isEqualTo(row().health().exitCode())
                .isEqualTo(ExitCode.INCOMPLETE);
        now = now.plus(Duration.ofDays(100));
        assertThat(status().has(FindingType.RUN_NOT_WELL)).isTrue();
        assertThat(status().protection().row(Layer.SCHEDULE).state()).isEqualTo(State.FAILING);

        ScheduledRun.switchOff(cluster(), Locale.ENGLISH);
        assertThat(status().protection().row(Layer.SCHEDULE).state()).isEqualTo(State.OFF);
    }

    @Test
    void anOldBackupFailsEverywhereAndIsRepeated() {
        var _ = nights.backUp(0);
        publisher().runEnded(run(), status());
        now = now.plus(Duration.ofDays(2));

        assertThat(status().verdict().exitCode()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(row().health()).isEqualTo(Health.DOWN);
        assertThat(row().protection().layers(State.FAILING))
                .isEqualTo(status().protection().layers(State.FAILING))
                .containsExactly(Layer.OBJECTS, Layer.ETCD, Layer.SCHEDULE);
        for (int week = 0; week < 4; week++) {
            assertThat(notified(status())).containsExactly("missed-backup problem");
            now = now.plus(Duration.ofDays(7));
        }
    }

    @Test
    void aPauseRaisesNoAlarmUntilTheRunAfterItIsMissed() {
        var _ = nights.backUp(0);
        publisher().runEnded(run(), status());
        Instant end = now.plus(Duration.ofDays(5));
        publisher().paused(new SchedulePause(now, end, now));

        now = end.minusSeconds(1);
        assertThat(status().findings()).extracting(StatusFinding::type).containsExactly(FindingType.SCHEDULE_PAUSED);
        assertThat(row().health()).isEqualTo(Health.OK);
        assertThat(row().findings()).singleElement().asString().contains("paused");
        now = end.plus(Duration.ofHours(26));
        assertThat(notified(status())).isEmpty();
        assertThat(row().findings()).isEmpty();

        now = now.plusSeconds(1);
        assertThat(notified(status())).containsExactly("missed-backup problem");
        assertThat(row().health()).isEqualTo(Health.DOWN);
        publisher().paused(new SchedulePause(now, now.plus(Duration.ofDays(1)), now));
        assertThat(status().has(FindingType.BACKUP_TOO_OLD))
                .as("a pause excuses no earlier delay")
                .isTrue();
    }

    private void schedule(String fields) throws IOException {
        Path file = folder.resolve("fleet/cais/jangada.yaml");
        Files.writeString(file, Files.readString(file).replace("schedule: {", "schedule: {" + fields + ", "));
    }

    /** Night 0 is a Wednesday. */
    @ParameterizedTest
    @CsvSource({
        "calendar: Mon..Fri 02:00 UTC, 2, 74",
        "calendar: Mon..Fri 02:00 UTC, 0, 26",
        "calendar: Mon..Fri 23:00 America/Recife, 3, 74",
        "calendar: Wed 02:00 UTC, 0, 170",
        "calendar: \"*-*-01 02:00 UTC\", 0, 746",
        "'calendar: Mon..Fri 02:00 UTC, maxAge: 4d', 0, 96"
    })
    void thePermittedAgeFollowsFromTheCalendar(String fields, int night, int hours) throws IOException {
        configure("volumes: {timeout: 1h}\n");
        schedule(fields);
        Backup backup = nights.backUpWith(night, "data");
        now = StoredNights.night(night);
        publisher().runEnded(run(), status());

        now = now.plus(Duration.ofHours(hours));
        assertThat(status().findings()).isEmpty();
        assertThat(row().health()).isEqualTo(Health.OK);
        var metrics = new PrometheusText(NAME);
        StatusMetrics.add(status(), metrics);
        assertThat(metrics.toString()).contains("jangada_backup_max_age_seconds{cluster=\"cais\"} " + hours * 3600);

        assertThat(MonthReport.of(
                                NAME,
                                YearMonth.from(now.atZone(ZoneOffset.UTC)),
                                ZoneOffset.UTC,
                                List.of(backup),
                                List.of(),
                                Optional.of(cluster().settings().schedule()::maxAgeOf),
                                now.plusSeconds(1))
                        .gaps()
                        .getLast()
                        .from())
                .isEqualTo(now);

        now = now.plusSeconds(1);
        assertThat(status().has(FindingType.BACKUP_TOO_OLD)).isTrue();
        assertThat(row().health()).isEqualTo(Health.DOWN);
    }

    @Test
    void aHeldBackupThatIsDamagedIsNotOfferedForARestore() {
        Backup held = nights.backUp(0);
        now = StoredNights.night(1);
        var hold = new Hold(Hold.OBJECTS, HoldReason.SHRUNK, now, Optional.of(Hold.Copy.at(held.time(), 5000)));
        var _ = nights.backUp(1, hold.tag(), NumberTag.SEQUENCE.of(1));
        var _ = new EvidenceStore(nights.repository())
                .add(Evidence.of(
                        Evidence.Kind.VERIFY,
                        held,
                        now,
                        Duration.ZERO,
                        Evidence.Verdict.FAILED,
                        "test",
                        Map.of(),
                        List.of()));

        assertThat(status().findings())
                .filteredOn(finding -> finding.type() == FindingType.OBJECTS_HELD)
                .singleElement()
                .extracting(finding -> finding.sentence().in(Locale.ENGLISH))
                .asString()
                .contains("damaged", "--accept objects")
                .doesNotContain("jangada restore");
    }

    @Test
    void aFailureWhoseRunIsKilledBeforeItsStatusCheckIsSentByTheNextProcess() throws IOException {
        Path state = folder.resolve(".local/state/jangada/notifications/jangada-cais.json");
        byte[] atTheKill;
        try (Notifier notifier = Notifier.start(cluster(), NAME, Locale.ENGLISH, clock())) {
            notifier.runEnded(run(new StepResult(
                    Step.FORGET,
                    StepResult.Outcome.FAILED,
                    now,
                    Duration.ZERO,
                    ExitCode.CORRUPT,
                    Optional.empty(),
                    List.of(),
                    Map.of())));
            atTheKill = Files.readAllBytes(state);
        }
        assertThat(messages()).containsExactly("scheduled-run problem");

        Files.write(state, atTheKill);
        try (Notifier notifier = Notifier.start(cluster(), NAME, Locale.ENGLISH, clock())) {
            notifier.runEnded(run());
        }

        assertThat(messages()).containsExactly("scheduled-run problem", "scheduled-run problem", "scheduled-run ok");
    }

    @Test
    void aFailureThatOutlastsItsCauseIsNotifiedIfItHappensAgain() {
        var _ = nights.backUp(0);
        ClusterStatus healthy = status();
        ClusterStatus damaged = healthy.withFindings(List.of(finding(FindingType.DAMAGE_FOUND)));

        failForget(damaged);
        failForget(damaged);
        assertThat(messages()).containsExactly("damage problem");
        assertThat(notified(healthy)).containsExactly("damage ok");
        assertThat(webhook.requests().getLast().json().path("text").asText()).contains("The forget step failed");
        assertThat(notified(healthy)).isEmpty();

        failForget(healthy);
        assertThat(messages()).containsExactly("damage problem", "damage ok", "scheduled-run problem");
    }

    private void failForget(ClusterStatus afterwards) {
        now = now.plusSeconds(60);
        try (Notifier notifier = Notifier.start(cluster(), NAME, Locale.ENGLISH, clock())) {
            notifier.runEnded(run(new StepResult(
                    Step.FORGET,
                    StepResult.Outcome.FAILED,
                    now,
                    Duration.ZERO,
                    ExitCode.CORRUPT,
                    Optional.empty(),
                    List.of(),
                    Map.of())));
            notifier.check(() -> afterwards);
        }
    }

    @Test
    void removingTheScheduleIsNoSuccess() {
        try (Notifier notifier = Notifier.start(cluster(), NAME, Locale.ENGLISH, clock())) {
            notifier.runKilled(LocalizedMessage.of(FleetMessage.RUN_UNFINISHED, now));
            notifier.volumeRunKilled(LocalizedMessage.of(FleetMessage.RUN_UNFINISHED, now));
        }

        ScheduledRun.switchOff(cluster(), Locale.ENGLISH);

        assertThat(messages()).endsWith("scheduled-run ok", "volumes ok");
        assertThat(webhook.requests().getLast().json().path("title").asText())
                .isEqualTo("cais: the schedule was removed");
    }

    @Test
    void anOldBackupFailsEverywhereIfTheNewerOnesAreDamaged() {
        var _ = nights.backUp(0);
        Backup damaged = nights.backUp(2);
        now = now.plus(Duration.ofDays(2));
        var _ = new EvidenceStore(nights.repository())
                .add(Evidence.of(
                        Evidence.Kind.VERIFY,
                        damaged,
                        now,
                        Duration.ZERO,
                        Evidence.Verdict.FAILED,
                        "test",
                        Map.of(),
                        List.of()));
        publisher().runEnded(run(), status());

        assertThat(row().protection().layers(State.FAILING))
                .isEqualTo(status().protection().layers(State.FAILING))
                .contains(Layer.OBJECTS, Layer.ETCD);
    }

    @Test
    void aBackupFromAFastClockIsMisdatedAndNotMissing() throws IOException {
        var _ = nights.backUp(0);
        Backup ahead = nights.backUp(5000);
        now = Instant.now();
        Files.createDirectories(RunStatusFile.folder(cluster().stateFolder()));
        RunStatusFile.in(cluster().stateFolder(), NAME)
                .write(run(new StepResult(
                        Step.CREATE,
                        StepResult.Outcome.OK,
                        now,
                        Duration.ZERO,
                        ExitCode.DONE,
                        Optional.empty(),
                        List.of(),
                        Map.of("asOf", ahead.time().getEpochSecond()))));
        // With the fast clock, the backup is not in the future, but the store has received it long before its date.
        now = ahead.time().plusSeconds(60);

        assertThat(status().findings())
                .extracting(StatusFinding::type)
                .contains(FindingType.BACKUPS_MISDATED)
                .doesNotContain(FindingType.LAST_MADE_MISSING);
        assertThat(notified(status())).contains("backups problem").doesNotContain("damage problem");
    }

    @Test
    void whatIsOffIsShownAndChangesNoExitCode() {
        var _ = nights.backUp(0);

        assertThat(status().verdict().exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(status().protection().layers(State.ON))
                .containsExactly(Layer.OBJECTS, Layer.ETCD, Layer.NOTIFICATIONS);
        assertThat(status().protection().layers(State.OFF)).hasSize(7);
    }

    @Test
    void aFailedVolumeIsCountedInTheStatusAndTheFleet() throws IOException {
        configure("volumes: true\n");
        var _ = nights.backUpWith(0, "data", "logs", "!uploads");
        publisher().runEnded(run(), status());

        Protection.Row volumes = status().protection().row(Layer.VOLUMES);
        assertThat(volumes.state()).isEqualTo(State.FAILING);
        assertThat(volumes.count()).contains(new Count(2, 3));
        assertThat(volumes.loss(now)).hasToString("59 min of changes, and 1 PVC");
        assertThat(row().protection().row(Layer.VOLUMES)).isEqualTo(volumes);
    }

    @Test
    void aMachineThatOnlyUpdatesCopiesDoesNotReportItsSettingsAsThoseOfTheCluster() throws IOException {
        configure("volumes: true\n");
        var _ = nights.backUpWith(0, "data");
        publisher().runEnded(run(), status());
        Cluster puller = nights.withSettings("schedule: {copyOnly: true}\ncopies: [{name: usb, url: usb}]\n");

        // As after a drill on that machine.
        new StatusPublisher(puller, NAME, nights.repository(), clock()).refresh();

        assertThat(row().protection().row(Layer.VOLUMES).state()).isEqualTo(State.ON);
    }

    @Test
    void theAdviceForVolumesAlsoWorksWithoutHosts() throws IOException {
        var _ = nights.backUp(0);
        assertThat(status().protection()
                        .row(Layer.VOLUMES)
                        .next(words -> String.join(" ", words))
                        .orElseThrow()
                        .toString())
                .contains("volumes.transport: jobs");

        configure("volumes: {transport: jobs}\n");

        assertThat(status().protection().row(Layer.VOLUMES).state()).isNotEqualTo(State.OFF);
    }

    @Test
    void anIncompleteCheckOfTheVolumeDataIsNotified() {
        var damaged = new StepResult(
                Step.VERIFY,
                StepResult.Outcome.INCOMPLETE,
                now,
                Duration.ZERO,
                ExitCode.INCOMPLETE,
                Optional.of(Remark.untranslated("damage-found", "It is damaged.")),
                List.of(),
                Map.of());

        try (Notifier notifier =
                Notifier.start(cluster(), NAME, Locale.ENGLISH, cluster().clock())) {
            notifier.volumeRunEnded(run(damaged));
        }

        assertThat(messages()).containsExactly("volumes problem");
    }

    @Test
    void aRunInWhichEveryVolumeFailsDoesNotMakeTheDataNewer() throws IOException {
        configure("volumes: true\n");
        var _ = nights.backUpWith(0, "data");
        var _ = nights.backUpWith(1, "!data");
        now = StoredNights.night(1).plusSeconds(3600);

        assertThat(status().protection().row(Layer.VOLUMES).loss(now)).hasToString("25 h of changes, and 1 PVC");
    }

    @Test
    void aVolumeThatHasLostItsDataDoesNotCountAsProtected() throws IOException {
        configure("volumes: true\n");
        var _ = nights.backUpWith(0, "data", "logs");
        var _ = nights.backUpWith(1, "-data", "logs");
        now = StoredNights.night(1).plusSeconds(3600);

        assertThat(status().protection().row(Layer.VOLUMES).count()).contains(new Count(1, 2));
    }

    @Test
    void aHoldFailsItsLayerAndAFurtherOneIsNotifiedToo() {
        var _ = nights.backUp(0);
        Backup good = nights.backUp(1);
        now = StoredNights.night(2);
        var host = new Hold(Hold.host("node1"), HoldReason.UNREAD, now, Optional.empty());
        var objects = new Hold(Hold.OBJECTS, HoldReason.SHRUNK, now, Optional.of(Hold.Copy.at(good.time(), 5000)));

        var _ = nights.backUp(2, host.tag(), NumberTag.SEQUENCE.of(1));
        assertThat(status().protection().layers(State.FAILING)).containsExactly(Layer.HOST_FILES);
        assertThat(notified(status())).containsExactly("holds problem");
        assertThat(notified(status())).isEmpty();

        now = StoredNights.night(3);
        var _ = nights.backUp(3, host.tag(), objects.tag(), NumberTag.SEQUENCE.of(2));
        assertThat(notified(status())).containsExactly("holds problem");
        assertThat(webhook.requests().getLast().json().path("text").asText())
                .contains(good.sourceName(), "kB", "--accept objects");
    }

    @Test
    void eachFailedCopyIsNotifiedAndChangesNoExitCode() {
        Backup backup = nights.backUp(0);
        for (Evidence.Verdict verdict :
                List.of(Evidence.Verdict.FAILED, Evidence.Verdict.INCOMPLETE, Evidence.Verdict.OK)) {
            now = now.plusSeconds(60);
            var _ = new EvidenceStore(nights.repository())
                    .add(Evidence.of(
                            Evidence.Kind.COPY, backup, now, Duration.ZERO, verdict, "test", Map.of(), List.of()));
            boolean isGood = verdict == Evidence.Verdict.OK;
            assertThat(status().protection().row(Layer.SECOND_COPY).state())
                    .isEqualTo(isGood ? State.ON : State.FAILING);
            assertThat(status().verdict().exitCode()).isEqualTo(ExitCode.DONE);
            assertThat(notified(status())).containsExactly(isGood ? "copy ok" : "copy problem");
        }
    }

    @Test
    void aDeadRecorderFailsUntilItIsSwitchedOff() {
        var _ = nights.backUp(0);
        nights.recordUpTo(1);
        var _ = nights.backUp(40);
        now = StoredNights.night(40).plusSeconds(60);
        publisher().runEnded(run(), status());

        assertThat(notified(status())).containsExactly("recorder problem");
        assertThat(status().backups().orElseThrow().holds())
                .extracting(Hold::subject)
                .contains(Hold.CHANGES);
        assertThat(row().health()).isEqualTo(Health.DEGRADED);
        assertThat(row().protection().layers(State.FAILING)).containsExactly(Layer.CONTINUOUS_BACKUP);

        RecorderSwitch.switchOff(ChangeLog.open(nights.repository(), NAME));
        publisher().refresh();
        assertThat(notified(status())).containsExactly("recorder ok");
        assertThat(webhook.requests().getLast().json().path("title").asText())
                .isEqualTo("cais: the recorder was switched off");
        assertThat(row().health()).isEqualTo(Health.OK);
    }

    @Test
    void theFleetShowsARecentIncidentAndSkippedSettings() throws IOException {
        var _ = nights.backUp(0);
        publisher().incident(now);
        publisher().runEnded(run(), status());
        Files.writeString(folder.resolve("fleet/recife.yaml"), "repository: {url: /srv/recife}");
        Files.writeString(folder.resolve("fleet/kustomization.yaml"), "resources: []");
        Files.writeString(
                Files.createDirectories(folder.resolve("fleet/europe/lisbon")).resolve("jangada.yaml"), "");

        assertThat(row().findings())
                .extracting(finding -> finding.sentence().code())
                .containsExactly("incident");
        assertThat(overview().skipped())
                .extracting(warning -> String.valueOf(warning.arguments().getFirst()))
                .containsExactly(folder + "/fleet/europe/lisbon/jangada.yaml", folder + "/fleet/recife.yaml");
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void aRunNotifiesOfNodesAndPingsOnceAfterItsVolumes() throws IOException {
        try (ControlPlane live = ControlPlane.start()) {
            Files.copy(live.kubeconfig(), folder.resolve("kubeconfig"));
            Path node = Files.writeString(
                    folder.resolve("node.yaml"), "{apiVersion: v1, kind: Node, metadata: {name: node1}}");
            var _ = live.kubectl("create", "-f", node.toString()).orFail();
            var nightly = new ScheduledRun(cluster(), Locale.ENGLISH, Optional.empty());

            assertThat(nightly.run(ScheduledRun.Listener.NONE).exitCode()).isEqualTo(ExitCode.DONE);
            now = Instant.now();
            assertThat(row().health()).isEqualTo(Health.DOWN);
            assertThat(messages()).containsExactly("cluster problem");

            // Without hosts, no volume can be read.
            configure("volumes: true\n");
            Path claim = Files.writeString(folder.resolve("claim.yaml"), """
        {apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/data}}}
        ---
        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: default}, spec: {volumeName: data, resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}}
        """);
            var _ = live.kubectl("create", "-f", claim.toString()).orFail();
            var _ = live.kubectl("wait", "--for=jsonpath={.status.phase}=Bound", "--timeout=2m", "pvc/data")
                    .orFail();
            ScheduledRun.Result result =
                    new ScheduledRun(cluster(), Locale.ENGLISH, Optional.empty()).run(ScheduledRun.Listener.NONE);

            assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
            assertThat(result.status()
                            .orElseThrow()
                            .protection()
                            .row(Layer.VOLUMES)
                            .count())
                    .contains(new Count(0, 1));
            assertThat(monitor.requests())
                    .extracting(request -> request.target().endsWith("/fail"))
                    .containsExactly(false, true);
        }
    }
}
