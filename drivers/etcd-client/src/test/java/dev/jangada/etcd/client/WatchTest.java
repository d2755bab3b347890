package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.TcpProxy;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The watch on all keys, on a real etcd with TLS that splits responses above about 600 kB. */
@Tag("release")
@Tag("etcd")
@Standalone
final class WatchTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MOMENT = Duration.ofMillis(20);

    @SuppressWarnings("NullAway.Init")
    private static EtcdCluster cluster;

    @BeforeAll
    static void start() {
        cluster = EtcdCluster.start(options -> options.tls().flags("--max-request-bytes=100000"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Endpoint first(EtcdClient client) {
        return client.access().endpoints().getFirst();
    }

    @Test
    void returnsWholeRevisionsAndGoesOnAfterSilence() {
        EtcdGateway etcd = cluster.gateway();
        try (EtcdClient client = EtcdClient.open(Reach.of(cluster));
                Watch watch = Watch.open(
                        client, first(client), client.head(first(client)).revision() + 1)) {
            assertThat(watch.next(MOMENT)).isEqualTo(new Watch.Silence());
            long both = etcd.put(Map.of("a", new byte[] {1}, "b", new byte[0]));
            long lease = etcd.lease(600);
            long leased = etcd.put("c", new byte[] {3}, lease);

            assertThat(events(watch, both)).hasSize(2).noneMatch(WatchEvent::isDeletion);
            assertThat(events(watch, leased)).extracting(WatchEvent::lease).containsExactly(lease);
            assertThat(client.grantedSeconds(first(client), lease)).hasValue(600);
            assertThat(watch.next(MOMENT)).isEqualTo(new Watch.Silence());

            etcd.revoke(lease);
            assertThat(events(watch, leased + 1)).singleElement().matches(WatchEvent::isDeletion);
            assertThat(client.grantedSeconds(first(client), lease)).isEmpty();
        }
    }

    @Test
    void aConnectionCutBetweenFragmentsGivesNoPartOfTheirRevision() {
        EtcdGateway etcd = cluster.gateway();
        long lease = etcd.lease(600);
        for (int i = 0; i < 20; i++) {
            etcd.put(i + "k".repeat(70_000), new byte[0], lease);
        }
        // One revision of 1.4 MB, in three fragments.
        etcd.revoke(lease);
        long revision = etcd.revision();

        try (TcpProxy proxy = TcpProxy.before(cluster.member(0).endpoint());
                EtcdClient client = EtcdClient.open(Reach.to(cluster, proxy.url()))) {
            proxy.cutAfter(900_000);
            try (Watch watch = Watch.open(client, first(client), revision)) {
                assertThatThrownBy(() -> watch.next(TIMEOUT))
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(problem.message()).isEqualTo(EtcdClientMessage.BROKEN));
            }
        }
        try (EtcdClient client = EtcdClient.open(Reach.of(cluster));
                Watch watch = Watch.open(client, first(client), revision)) {
            assertThat(events(watch, revision)).hasSize(20);
        }
    }

    @Test
    void reportsACompactedRevision() {
        long old = cluster.gateway().put("a", new byte[0]);
        long compacted = cluster.gateway().put("a", new byte[1]);
        cluster.gateway().compact(compacted);

        try (EtcdClient client = EtcdClient.open(Reach.of(cluster));
                Watch watch = Watch.open(client, first(client), old)) {
            assertThat(watch.next(TIMEOUT)).isEqualTo(new Watch.Compacted(compacted));
        }
    }

    private static List<WatchEvent> events(Watch watch, long revision) {
        var next = (Watch.Revision) watch.next(TIMEOUT);
        assertThat(next.revision()).isEqualTo(revision);
        return next.events();
    }
}
