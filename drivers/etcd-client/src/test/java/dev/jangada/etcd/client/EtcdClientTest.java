package dev.jangada.etcd.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdMember;
import dev.jangada.lab.EtcdVersion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a client is told, against what etcd's own tools are told. */
@Tag("release")
@Tag("etcd")
@Tag("lab")
class EtcdClientTest {

    private static final int ASKED = 10;

    @ParameterizedTest
    @EnumSource(names = {"V3_4", "V3_6"})
    void seesWhatEtcdctlSees(EtcdVersion version) {
        compare(version);
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(names = {"V3_5", "V3_7"})
    void seesItInTheOtherVersionsToo(EtcdVersion version) {
        compare(version);
    }

    /** What answers take of a connection's window is given back, or the connection stands still after 2 MiB of them. */
    @Test
    void aConnectionIsUsedForManyCalls() {
        try (EtcdCluster cluster = EtcdCluster.start(options -> {})) {
            EtcdAccess access = EtcdAccess.to(
                            List.of(Endpoint.of(cluster.member(0).endpoint(), false)))
                    .withTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(20));
            try (EtcdClient client = EtcdClient.open(access)) {
                cluster.gateway().put("health", new byte[10_000]);
                for (int call = 0; call < 500; call++) {
                    assertThat(client.health(access.endpoints().getFirst()).problem())
                            .isEmpty();
                }
            }
        }
    }

    private static void compare(EtcdVersion version) {
        try (EtcdCluster cluster = EtcdCluster.start(
                        options -> options.version(version).members(3).tls());
                EtcdClient client = EtcdClient.open(Reach.of(cluster))) {
            cluster.gateway().put("/a", "1".getBytes(UTF_8));
            long last = cluster.gateway().put("/a", "2".getBytes(UTF_8));
            cluster.gateway().compact(last - 1);

            assertThat(client.members()).extracting(Member::name).containsExactlyInAnyOrder("m1", "m2", "m3");
            assertThat(client.members())
                    .extracting(member -> member.clientUrls().getFirst())
                    .containsExactlyInAnyOrderElementsOf(
                            cluster.members().stream().map(EtcdMember::endpoint).toList());
            for (EtcdMember member : cluster.members()) {
                Endpoint endpoint = Endpoint.of(member.endpoint(), true);
                MemberStatus status = client.status(endpoint);
                assertThat(status.version()).startsWith(version.number() + ".");
                assertThat(status.leads()).isEqualTo(member.equals(cluster.leader()));
                assertThat(status.dbSize()).isPositive();
                assertThat(status.errors()).isEmpty();
                HashKvResponse hash = client.hashKv(endpoint, last);
                assertThat(new EtcdCluster.HashKv(hash.hash(), hash.compactRevision()))
                        .isEqualTo(cluster.hashKv(member, last));
                assertThat(hash.revision()).isEqualTo(last);
                assertThat(client.health(endpoint).problem()).isEmpty();
            }
            assertThat(client.bestMember().leads()).isFalse();
            assertThat(client.alarms(client.bestMember().endpoint())).isEmpty();

            cluster.gateway().raise("NOSPACE");
            List<Alarm> alarms = client.alarms(client.bestMember().endpoint());
            assertThat(alarms).extracting(Alarm::kind).containsExactly(Alarm.Kind.NOSPACE);
            // What the member says by itself is the same, and writes nothing; a young cluster writes now and then by
            // itself.
            long index = client.bestMember().raftAppliedIndex();
            for (int i = 0; i < ASKED; i++) {
                assertThat(client.bestMember().alarms()).isEqualTo(alarms);
            }
            assertThat(client.bestMember().raftAppliedIndex()).isLessThan(index + ASKED);
        }
    }
}
