package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.etcd.client.grpc.AnswerTimeout;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.fault.TcpProxy;
import dev.jangada.problem.Problem;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever happens on the way of a snapshot, there is no file afterwards. */
@Tag("release")
@Tag("etcd")
@Tag("lab")
class BrokenStreamTest {

    private static EtcdCluster secured;
    private static EtcdCluster open;
    private TcpProxy proxy;

    @TempDir
    Path temp;

    @BeforeAll
    static void start() {
        secured = EtcdCluster.start(options -> options.tls());
        open = EtcdCluster.start(options -> {});
        fill(secured.gateway());
        fill(open.gateway());
    }

    @AfterAll
    static void end() {
        secured.close();
        open.close();
    }

    @BeforeEach
    void stand() {
        proxy = TcpProxy.before(secured.member(0).endpoint());
    }

    @AfterEach
    void fall() {
        proxy.close();
        assertThat(temp).isEmptyDirectory();
    }

    /** Four megabytes that cannot be compressed. */
    static void fill(EtcdGateway etcd) {
        var random = new SplittableRandom(7);
        for (int batch = 0; batch < 8; batch++) {
            var values = new HashMap<String, byte[]>();
            for (int key = 0; key < 64; key++) {
                byte[] value = new byte[8_000];
                random.nextBytes(value);
                values.put("/key/" + batch + "/" + key, value);
            }
            etcd.put(values);
        }
    }

    @Test
    void theConnectionBreaks() {
        told(
                through(proxy, Duration.ofSeconds(10)),
                (now, total) -> {
                    if (now < 100_000) {
                        proxy.cutAfter(1_000_000);
                    }
                },
                "failed after",
                "nothing was saved");
    }

    /** It has just answered without TLS, so that is not what is wrong. */
    @Test
    void theConnectionBreaksBeforeTheFirstByte() {
        try (TcpProxy plain = TcpProxy.before(open.member(0).endpoint());
                EtcdClient client = EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(plain.url(), false))))) {
            Endpoint endpoint = client.access().endpoints().getFirst();
            assertThat(client.status(endpoint).leads()).isTrue();
            plain.cutAfter(0);
            var nowhere = Channels.newChannel(OutputStream.nullOutputStream());
            assertThatThrownBy(() -> client.snapshot(
                            endpoint, nowhere, SnapshotProgress.NONE, AnswerTimeout.of(Duration.ofSeconds(10))))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("failed after 0 ")
                    .hasMessageNotContaining("https://");
        }
    }

    @Test
    void theMemberDies() {
        try (EtcdCluster mortal = EtcdCluster.start(options -> options.tls())) {
            fill(mortal.gateway());
            told(
                    Reach.of(mortal),
                    (now, total) -> {
                        if (mortal.member(0).alive()) {
                            mortal.member(0).kill();
                        }
                    },
                    "failed after",
                    "nothing was saved");
        }
    }

    @Test
    void theMemberFallsSilent() {
        told(
                through(proxy, Duration.ofSeconds(3)),
                (now, total) -> {
                    if (now < 100_000) {
                        proxy.silentAfter(1_000_000);
                    }
                },
                "failed after",
                "nothing was saved");
    }

    @Test
    void aByteChangesAndTlsFindsIt() {
        told(
                through(proxy, Duration.ofSeconds(10)),
                (now, total) -> {
                    if (now < 100_000) {
                        proxy.changeAfter(1_000_000);
                    }
                },
                "failed after");
    }

    /** A bit may also be wrong in a frame's head, and break the stream; hardly at both places. */
    @Test
    void aByteChangesAndTheHashFindsIt() {
        var sentences = new ArrayList<String>();
        for (long place : new long[] {1_000_000, 1_100_003}) {
            try (TcpProxy plain = TcpProxy.before(open.member(0).endpoint());
                    EtcdClient client = EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(plain.url(), false))))) {
                plain.changeAfter(place);
                assertThatThrownBy(() -> once(client).save(order(SnapshotProgress.NONE)))
                        .isInstanceOfSatisfying(Problem.class, problem -> sentences.add(problem.getMessage()));
            }
        }
        assertThat(sentences)
                .allMatch(sentence -> sentence.contains("nothing was saved"))
                .anyMatch(sentence -> sentence.contains("was damaged in transit (wrong SHA-256)"));
    }

    @Test
    void theDiskIsFull() {
        EtcdAccess access = Reach.of(secured);
        try (EtcdClient client = EtcdClient.open(access)) {
            var snapshots = new SnapshotSaver(
                    client, Clock.systemUTC(), file -> new FakeFullDisk(1_000_000), MemberFailoverTest.ONCE);
            assertThatThrownBy(() -> snapshots.save(order(SnapshotProgress.NONE)))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("The disk of " + temp.resolve("x.db") + " is full");
        }
    }

    /** What breaks each time is not tried again and again. */
    private static SnapshotSaver once(EtcdClient client) {
        return new SnapshotSaver(client, Clock.systemUTC(), UnaryOperator.identity(), MemberFailoverTest.ONCE);
    }

    private EtcdAccess through(TcpProxy way, Duration timeout) {
        return Reach.to(secured, way.url()).withTimeouts(Duration.ofSeconds(5), timeout);
    }

    private void told(EtcdAccess access, SnapshotProgress progress, String... texts) {
        try (EtcdClient client = EtcdClient.open(access)) {
            assertThatThrownBy(() -> once(client).save(order(progress)))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll(texts);
        }
    }

    private SnapshotRequest order(SnapshotProgress progress) {
        return new SnapshotRequest(temp.resolve("x.db"), Optional.empty(), new ToolCheck(), Map.of(), progress);
    }
}
