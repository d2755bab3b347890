package dev.jangada.operations.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.concurrent.Backoff;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.operations.access.AccessMessage;
import dev.jangada.operations.drill.DrillOperationMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.messages.RepositoryMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is not up yet, asked for real at a port where nothing listens. */
@Tag("gate")
@Tag("status")
class StepRetriesTest {

    private static final Duration MOMENT = Duration.ofMillis(1);

    private final List<LocalizedMessage> notes = new ArrayList<>();

    private static Backoff patient(Duration limit) {
        return Backoff.doubling(MOMENT, Duration.ofMinutes(1)).withLimit(limit);
    }

    private static String askEtcd() {
        EtcdAccess nobody = EtcdAccess.to(List.of(Endpoint.of("http://127.0.0.1:1", false)));
        try (EtcdClient client = EtcdClient.open(nobody)) {
            return client.bestMember().version();
        }
    }

    @Test
    void untilItIsUpAndEachWaitIsSaid() {
        var tries = new AtomicInteger();
        assertThat(new StepRetries(notes::add, patient(Duration.ofMinutes(5)))
                        .<String>until(() -> tries.incrementAndGet() < 3 ? askEtcd() : "up"))
                .isEqualTo("up");
        assertThat(notes.stream().map(LocalizedMessage::toString))
                .hasSize(2)
                .allMatch(line ->
                        line.matches(".*127\\.0\\.0\\.1:1.* Retrying in \\d+ s, until \\d\\d:\\d\\d:\\d\\d\\."));
    }

    @Test
    void notForEverAndNotWhatNoWaitingHelps() {
        assertThatThrownBy(() ->
                        new StepRetries(notes::add, patient(Duration.ofMillis(20))).until(StepRetriesTest::askEtcd))
                .isInstanceOf(Problem.class);
        var tries = new AtomicInteger();
        assertThatThrownBy(() -> new StepRetries(notes::add, patient(Duration.ofMinutes(5))).until(() -> {
                    tries.incrementAndGet();
                    throw new Problem(ExitCode.FAILED, AccessMessage.NO_REPOSITORY);
                }))
                .isInstanceOf(Problem.class);
        assertThat(tries).hasValue(1);
    }

    @Test
    void theApiServerAndTheStoreAreKnownToo(@TempDir Path folder) throws Exception {
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: c
                clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
                contexts: [{name: c, context: {cluster: c}}]
                """);
        var access = new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live");
        assertThat(catchThrowableOfType(Problem.class, () -> LiveCluster.open(access, Duration.ZERO))
                        .isTransient())
                .isTrue();
        System.setProperty("aws.accessKeyId", "nobody");
        System.setProperty("aws.secretAccessKey", "nothing");
        try {
            var store = RepositoryLocation.parse("s3:http://127.0.0.1:1/b/p");
            var once = RepositoryOptions.defaults()
                    .withRetryPolicy(RetryPolicy.silent(patient(MOMENT).withRetries(0)));
            assertThat(catchThrowableOfType(
                                    Problem.class, () -> Repository.open(store.connect(), new char[] {'a'}, once))
                            .isTransient())
                    .isTrue();
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    /** After a start the network and the clock may come late, and a vault is often asked for the passphrase. */
    @Test
    void whatNeedsTheNetworkOrTheTimeIsKnownToo() {
        for (var why : List.of(AccessMessage.PASSPHRASE_COMMAND_FAILED, RepositoryMessage.S3_CLOCK)) {
            assertThat(new Problem(ExitCode.FAILED, why, "x", 1).isTransient())
                    .as(why.name())
                    .isTrue();
        }
        assertThat(new Problem(ExitCode.FAILED, AccessMessage.PASSPHRASE_COMMAND_MISSING, "x").isTransient())
                .isFalse();
    }

    @Test
    void whatHasBegunToChangeThingsIsNotRepeated() {
        var retries = new StepRetries(notes::add, patient(Duration.ofMinutes(5)));
        var tries = new AtomicInteger();
        assertThatThrownBy(() -> retries.until(() -> {
                    if (tries.incrementAndGet() == 2) {
                        retries.noMore();
                    }
                    throw new Problem(ExitCode.FAILED, RepositoryMessage.S3_CLOCK, "x", 1);
                }))
                .isInstanceOf(Problem.class);
        assertThat(tries).hasValue(2);
    }

    /** It has the code of a name that DNS does not know. */
    @Test
    void aHostThatTheInventoryLacksIsNotWaitedFor() {
        assertThatThrownBy(() -> new StepRetries(notes::add, patient(Duration.ofMillis(20))).until(() -> {
                    throw new Problem(ExitCode.USAGE, DrillOperationMessage.UNKNOWN_HOST, "node9", 1, 1);
                }))
                .isInstanceOf(Problem.class);
        assertThat(notes).isEmpty();
    }

    /** A person does not want to wait for an hour, and the night has the time. */
    @Test
    void whatSystemdStartsIsMorePatient() {
        assertThat(PartRunner.defaultRetryTimeout(Optional.empty())).isEqualTo(Duration.ofMinutes(1));
        assertThat(PartRunner.defaultRetryTimeout(Optional.of(Scope.USER))).isEqualTo(Duration.ofHours(1));
    }
}
