package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.setup.SetupDialog;
import dev.jangada.operations.setup.SetupPlan;
import dev.jangada.operations.setup.SetupPlanner;
import dev.jangada.operations.setup.SetupRequest;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.crypto.ScryptCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A setup says once that object locks cannot be undone, and before the user confirms. */
@Tag("gate")
@Tag("retention")
class SetupLockTest {
    private static final String CONSEQUENCE = "lock-consequence";
    private static final String CONFIRMATION = "confirmation";

    private final FakeTime time = new FakeTime();
    private final List<String> shown = new ArrayList<>();

    @TempDir
    private Path home;

    @Test
    void inTheQuestionWhetherToLock() throws IOException {
        setUp("");

        assertThat(shown).containsOnlyOnce(CONSEQUENCE).containsSubsequence(CONSEQUENCE, CONFIRMATION);
    }

    @Test
    void inThePlanIfTheSettingsAskForLocks() throws IOException {
        setUp("  protectFor: 30d\n");

        assertThat(shown).containsOnlyOnce(CONSEQUENCE).containsSubsequence(CONSEQUENCE, CONFIRMATION);
    }

    private void setUp(String repositoryKeys) throws IOException {
        Path settings = Files.writeString(
                home.resolve("jangada.yaml"), "repository:\n  url: s3:https://s3.invalid/locked\n" + repositoryKeys);
        var objects = new FakeApi(new FakeCluster(new Random(1), time));
        // Without nodes, the setup contacts no host.
        try (var api = FakeServer.http(
                time,
                request -> request.target().startsWith("/api/v1/nodes")
                        ? new FakeServer.Response(200, "{\"kind\":\"NodeList\",\"metadata\":{},\"items\":[]}")
                        : objects.answer(request))) {
            Path kubeconfig = Files.writeString(home.resolve("kubeconfig"), """
                    clusters: [{name: fake, cluster: {server: "%s"}}]
                    users: [{name: fake, user: {}}]
                    contexts: [{name: fake, context: {cluster: fake, user: fake}}]
                    current-context: fake
                    """.formatted(api.url()));
            var person = new Person();
            SetupPlan plan = SetupPlanner.plan(shell(person), request(settings, kubeconfig), person, Locale.ENGLISH);
            plan.summary().notes().forEach(note -> shown.add(note.code()));
            shown.add(CONFIRMATION);
            plan.write();
        }
        assertThat(settings).content().contains("protectFor: 30d");
    }

    private Cluster shell(Notices notices) throws IOException {
        var disk = new FakeDisk(Files.createDirectory(home.resolve("bucket")), true);
        var _ = new FakeBucket(disk, time);
        var surroundings = new Surroundings(
                RepositoryOptions.defaults().withClock(time).withNewKeyCost(new ScryptCost(2, 1, 1)),
                _ -> FakeBucket.around(new FakeBackend(disk, "", time, () -> {}, false)),
                Optional.empty());
        Map<String, String> environment = Map.of("HOME", home.toString());
        var user = new UserSetup(
                environment,
                new UserSettings(Optional.empty(), environment, notices),
                notices,
                UserPrompt.NONE,
                surroundings);
        return new Cluster(user, "test", ClusterOverrides.NONE, FakeUser.HINTS);
    }

    private static SetupRequest request(Path settings, Path kubeconfig) {
        return new SetupRequest(
                Optional.of(settings),
                Optional.of("prod"),
                new SetupRequest.Access(Optional.of(kubeconfig), Optional.empty(), Optional.empty()),
                SetupRequest.Storage.DEFAULT,
                new SetupRequest.Ssh(Map.of(), Optional.empty(), Optional.empty()),
                SetupRequest.Additions.NONE,
                SetupRequest.Timer.NOT_WANTED);
    }

    /** Wants locks, and nothing else. */
    private final class Person implements SetupDialog, Notices {
        @Override
        public Optional<String> name(String proposed) {
            return Optional.empty();
        }

        @Override
        public boolean locks(long days, Problem consequence) {
            shown.add(consequence.code());
            return true;
        }

        @Override
        public Optional<Boolean> storesImages(long bytes) {
            return Optional.empty();
        }

        @Override
        public Optional<Boolean> startsWorkloads() {
            return Optional.empty();
        }

        @Override
        public void warn(Problem warning) {
            shown.add(warning.code());
        }

        @Override
        public void inform(Problem choice) {
            shown.add(choice.code());
        }

        @Override
        public void waiting(Problem reason) {}

        @Override
        public void onProgress(LocalizedMessage step) {}

        @Override
        public boolean trusts(List<UnknownKey> keys) {
            return false;
        }

        @Override
        public Optional<String> repository() {
            return Optional.empty();
        }

        @Override
        public Optional<String> copy() {
            return Optional.empty();
        }

        @Override
        public Optional<String> credential(String variable, String location) {
            return Optional.empty();
        }

        @Override
        public Optional<String> sshUser(Problem refusal) {
            return Optional.empty();
        }

        @Override
        public Optional<String> image(String version) {
            return Optional.empty();
        }

        @Override
        public Optional<String> notifyUrl() {
            return Optional.empty();
        }
    }
}
