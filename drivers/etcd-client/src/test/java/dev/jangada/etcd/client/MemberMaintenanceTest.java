package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdMember;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.Standalone;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("release")
@Tag("etcd")
@Standalone
@Timeout(120)
class MemberMaintenanceTest {

    private static final int VALUE_BYTES = 500_000;

    @ParameterizedTest
    @EnumSource(names = {"V3_4", "V3_6"})
    void spaceIsFreedUnderAnAlarmAndOnlyThatAlarmIsCleared(EtcdVersion version) {
        freeSpace(version);
    }

    @Tag("nightly")
    @Timeout(900) // These versions may have to be built first.
    @ParameterizedTest
    @EnumSource(names = {"V3_5", "V3_7"})
    void spaceIsFreedInTheOtherVersionsToo(EtcdVersion version) {
        freeSpace(version);
    }

    private static void freeSpace(EtcdVersion version) {
        try (EtcdCluster cluster = EtcdCluster.start(options -> options.version(version));
                EtcdClient client = open(cluster.member(0))) {
            Endpoint endpoint = endpoint(cluster.member(0));
            long revision = 0;
            for (int write = 0; write < 20; write++) {
                revision = cluster.gateway().put("/key", new byte[VALUE_BYTES]);
            }
            cluster.gateway().raise("NOSPACE");
            var maintenance = new MemberMaintenance(client, endpoint);

            maintenance.compact(revision);
            maintenance.compact(revision);
            maintenance.defragment();
            cluster.gateway().raise("CORRUPT");
            maintenance.disarm(Alarm.Kind.NOSPACE);

            assertThat(client.status(endpoint).dbSize()).isLessThan(3L * VALUE_BYTES);
            assertThat(client.alarms(endpoint)).extracting(Alarm::kind).containsExactly(Alarm.Kind.CORRUPT);
            // A member with this alarm still counts as healthy, so that its data can be compared.
            assertThat(client.health(endpoint).problem()).isEmpty();
            maintenance.disarm(Alarm.Kind.CORRUPT);
            assertThat(cluster.gateway().put("/other", new byte[1])).isEqualTo(revision + 1);
            assertThat(cluster.gateway().get("/key").orElseThrow()).hasSize(VALUE_BYTES);
        }
    }

    @Test
    void theLeaderHandsOver() {
        try (EtcdCluster cluster = EtcdCluster.start(options -> options.members(3))) {
            EtcdMember leader = cluster.leader();
            try (EtcdClient client = open(leader)) {
                Member next = client.members().stream()
                        .filter(member -> !member.name().equals(leader.name()))
                        .findFirst()
                        .orElseThrow();

                new MemberMaintenance(client, endpoint(leader)).moveLeader(next.id());

                assertThat(client.status(endpoint(leader)).leader()).isEqualTo(next.id());
            }
        }
    }

    @Test
    void usageIsExactForSmallGroupsAndExtrapolatedForLargeOnes() {
        try (EtcdCluster cluster = EtcdCluster.start(_ -> {});
                EtcdClient client = open(cluster.member(0))) {
            for (int number = 10; number < 30; number++) {
                var _ = cluster.gateway().put("a/" + number, new byte[1_400_000]);
                var _ = cluster.gateway().put("ab/" + number, new byte[number]);
            }
            var _ = cluster.gateway().put("a", new byte[7]);
            var _ = cluster.gateway().put("é/é", new byte[0]);

            assertThat(KeyUsage.measure(client, endpoint(cluster.member(0)), key -> key.replaceFirst("/.*", "/")))
                    .containsExactly(
                            new KeyUsage("a/", 20, 20 * 1_400_004),
                            new KeyUsage("ab/", 20, 20 * 5 + 390),
                            new KeyUsage("a", 1, 8),
                            new KeyUsage("\u00c3\u00a9/", 1, 5));
        }
    }

    private static Endpoint endpoint(EtcdMember member) {
        return Endpoint.of(member.endpoint(), false);
    }

    private static EtcdClient open(EtcdMember member) {
        return EtcdClient.open(EtcdAccess.to(List.of(endpoint(member))));
    }
}
