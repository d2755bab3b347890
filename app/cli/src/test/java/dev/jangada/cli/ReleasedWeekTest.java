package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.files.Directories;
import dev.jangada.files.UserFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.record.RecordFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What commit 913e709a1 stores in a week of use keeps its meaning: drills of workloads, pins, the holds of namespaces, a pause, the records of
 * snapshots with their witnesses, and the position of the scrub. {@code src/test/released/make-week} made the files, and says what they are.
 */
@Tag("gate")
@Tag("upgrade")
@Tag("long")
class ReleasedWeekTest extends ReleasedSetup {

    private static final String LEDGER = "shop/data-ledger-0";
    private static final String RECORDS = "state/jangada/records";
    private static final String VANISHED = "snapshots-vanished";

    ReleasedWeekTest() throws IOException {
        super(
                "v6",
                Instant.parse(Files.readString(Path.of("src/test/released/v6/truth/time"))
                        .strip()));
    }

    /** The local copy of a record is stored under the location of its repository. */
    @BeforeEach
    void moveRecords() throws IOException {
        useCheapKeys();
        Path records = home.resolve(RECORDS);
        for (String location : List.of("repository", "copy")) {
            Files.move(
                    RecordFiles.directoryOf(records, "/srv/released/" + location),
                    RecordFiles.directoryOf(records, home.resolve(location).toString()));
        }
    }

    @Test
    void everyAnswerHasTheSameValues() throws IOException {
        assertThat(lines("answers/commands"))
                .filteredOn(line -> line.startsWith("drill-"))
                .hasSize(2);
        assertSameAnswers();
    }

    @Test
    void everyBackupIsWhatKubectlAndFindSaw() throws IOException {
        List<String> inCopy = ids(" -r copy1");
        assertThat(inCopy).hasSameSizeAs(backups).hasSize(6);
        for (int i = 0; i < backups.size(); i++) {
            assertWhole(backups.get(i), backups.get(i), "");
            assertWhole(backups.get(i), inCopy.get(i), " -r copy1");
        }
        assertThat(output("repository check --read-data")).contains("intact");
        assertThat(output("repository check --read-data -r copy1")).contains("intact");
    }

    @Test
    void statusHasTheWorkloadsTheHoldsAndThePause() throws IOException {
        ClusterStatus status = statusAfter(0);
        BackupStatus stored = status.backups().orElseThrow();
        JsonNode released = released("answers/status.json");

        assertThat(stored.drills().workloads().all())
                .map(workload -> workload.name() + " " + workload.state().code())
                .containsExactly(
                        "shop/ledger.statefulset failed",
                        "shop/agent.statefulset not-checked",
                        "shop/web.statefulset passed");
        ObjectNode today = Json.object();
        stored.drills()
                .workloads()
                .all()
                .forEach(workload -> today.withArrayProperty("all").add(workload.json()));
        assertSameValues(
                released.at("/drills/workloads"),
                Json.mapper().readTree(today.path("all").toString()));
        assertThat(stored.holds())
                .map(hold -> hold.subject() + " " + hold.reason().code())
                .containsExactly("namespace:blog namespace-deleted", "namespace:catalog objects-deleted");
        assertThat(stored.holds())
                .map(hold -> hold.until().orElseThrow().toString())
                .isEqualTo(released.path("holds").findValuesAsText("until"));
        assertThat(findings(status)).contains("drill-failed", "schedule-paused");
        assertThat(findings(statusAfter(3))).doesNotContain("schedule-paused");
    }

    /** One pin ends after 90 days. Only a new backup ends a hold, and a workload that has failed keeps its last good backup. */
    @ParameterizedTest
    @CsvSource({"89, 1 2 3 4 6", "91, 1 2 4 6"})
    void retentionKeepsEachBackupAsLongAsItsReasonLasts(int days, String numbers) throws IOException {
        Path settings = home.resolve(SETTINGS);
        write(settings, Files.readString(settings).replace("keepLast: 10", "keepLast: 1"));
        Cluster cluster = clusterAfter(days);

        try (Repository repository = cluster.repository().open()) {
            var _ = ForgetBackups.plan(cluster, repository, ForgetBackups.Request.byPolicy(RetentionPolicy.NONE))
                    .run();
        }
        output("backup prune --yes");

        List<String> kept = IntStream.rangeClosed(1, backups.size())
                .filter(number -> numbers.contains(Integer.toString(number)))
                .mapToObj(number -> backups.get(number - 1))
                .toList();
        assertThat(ids("")).isEqualTo(kept);
        for (String backup : kept) {
            assertWhole(backup, backup, "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"state directory", "repository"})
    void eitherRecordOfThePauseSkipsRunsUntilItEnds(String kept) throws IOException {
        Files.delete(
                kept.equals("repository")
                        ? state.resolve("schedule/jangada-shop@pause.json")
                        : home.resolve("repository/status/cluster.json"));

        assertThat(runAfter(2)).isEqualTo(ExitCode.DONE);
        assertThat(runAfter(3)).as("it tries to reach the cluster").isEqualTo(ExitCode.FAILED);
    }

    @Test
    void theRecordOfVolumesKnowsADeletedVolumeBackup() throws IOException {
        Directories.delete(home.resolve(RECORDS));
        String id = released("answers/volumes-list.json").findValuesAsText("id").getFirst();
        List<Path> files = ReleasedFolder.files(home.resolve("repository")).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(id))
                .toList();
        assertThat(files).hasSize(1);
        Files.delete(files.getFirst());

        assertThat(run(home, "backup prune --yes").code()).isEqualTo(ExitCode.CORRUPT.code());
        assertThat(findings(statusAfter(0))).contains(VANISHED);
    }

    @Test
    void theLocalRecordShowsThatTheRepositoryWasSetBack() throws IOException {
        setBack();
        assertThat(findings(statusAfter(0))).contains(VANISHED);

        Directories.delete(home.resolve(RECORDS));
        assertThat(findings(statusAfter(0))).doesNotContain(VANISHED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCopyShowsThatItsSourceWasSetBack(boolean hasWitness) throws IOException {
        setBack();
        Directories.delete(home.resolve(RECORDS));
        if (!hasWitness) {
            Files.delete(home.resolve("copy/status/source.json"));
        }

        var _ = run(home, "backup copy");

        assertThat(findings(statusAfter(0)).contains(VANISHED)).isEqualTo(hasWitness);
    }

    @Test
    void theScrubContinuesWhereItWas() throws IOException {
        Cluster cluster = clusterAfter(5);
        try (Repository repository = cluster.repository().open()) {
            var check = new CheckRepository(cluster, repository);
            assertThat(check.scrub().damage()).isEmpty();
            assertThat(check.scrubVolumes().damage()).isEmpty();
        }

        for (String file : List.of("repository/status/scrub.json", "repository/status/volumescrub.json")) {
            JsonNode before = released(file).path("status");
            JsonNode after = Json.mapper().readTree(home.resolve(file).toFile()).path("status");
            Duration elapsed = Duration.between(
                    Instant.parse(before.path("at").asText()),
                    Instant.parse(after.path("at").asText()));
            // A round takes 21 days.
            double share = (double) elapsed.toSeconds() / Duration.ofDays(21).toSeconds();
            assertThat(share).as(file).isGreaterThan(0.2);
            assertThat(after.path("next").asDouble())
                    .as(file)
                    .isCloseTo((before.path("next").asDouble() + share) % 1, within(1e-5));
        }
    }

    /** Replaces the repository with an older snapshot of its disk, which is consistent in itself. */
    private void setBack() throws IOException {
        Path older = home.resolve("repository-before-6");
        Directories.delete(older.resolve("keys"));
        Files.move(home.resolve("repository/keys"), older.resolve("keys"));
        Directories.delete(home.resolve("repository"));
        Files.move(older, home.resolve("repository"));
    }

    private void assertWhole(String truth, String backup, String location) throws IOException {
        ObjectNode data = Json.object();
        json("get configmaps -A -l app=shop --from backup:" + backup + location)
                .path("items")
                .forEach(item -> data.set(
                        item.at("/metadata/namespace").asText() + "/"
                                + item.at("/metadata/name").asText(),
                        item.path("data")));
        assertThat(data).as(backup).isEqualTo(released("truth/configmaps-" + truth + ".json"));
        assertVolume(LEDGER, truth, backup, location);
    }

    private ExitCode runAfter(int days) {
        return new ScheduledRun(clusterAfter(days), Locale.ENGLISH, Optional.empty())
                .run(ScheduledRun.Listener.NONE)
                .exitCode();
    }

    private static List<String> findings(ClusterStatus status) {
        return status.findings().stream().map(StatusFinding::code).toList();
    }

    private ClusterStatus statusAfter(int days) {
        Cluster cluster = clusterAfter(days);
        return new CollectStatus(cluster, Duration.ofMinutes(1), cluster.clock())
                .backups("shop", BackupsReader.opening(cluster.repository()::open));
    }

    /** The cluster some days after the files were written. The command line has only the real clock. */
    private Cluster clusterAfter(int days) {
        UserSetup user = new UserFleet(new UserFolders(environment(home)))
                .member(Optional.of("shop"))
                .setup(environment(home), Notices.SILENT, UserPrompt.NONE);
        Clock clock = Clock.offset(
                Clock.systemUTC(),
                Duration.between(Instant.now(), written.toInstant()).plusDays(days));
        Surroundings real = user.surroundings();
        var later = new Surroundings(real.repository().withClock(clock), real.storage(), real.hosts());
        return new Cluster(
                new UserSetup(user.environment(), user.settings(), user.notices(), user.prompt(), later),
                "test",
                ClusterOverrides.NONE,
                new CommandHints() {
                    @Override
                    public String command(String... words) {
                        return String.join(" ", words);
                    }

                    @Override
                    public String options(Selection selection) {
                        return "";
                    }
                });
    }
}
