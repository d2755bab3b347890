package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.Standalone;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("release")
@Tag("etcd")
@Standalone
@Timeout(120)
class MemberChangesTest {

    /** For the first five seconds, etcd calls such a cluster unhealthy and refuses. */
    @Test
    void aMemberIsAddedJustAfterTheOthersHaveStarted() {
        try (EtcdCluster cluster = EtcdCluster.start(options -> options.members(3))) {
            Endpoint first = Endpoint.of(cluster.member(0).endpoint(), false);
            try (EtcdClient client = EtcdClient.open(EtcdAccess.to(List.of(first)))) {
                var changes = new MemberChanges(client, first);
                long added = changes.addLearner(List.of("http://127.0.0.1:1")).id();
                assertThat(client.members()).extracting(Member::id).hasSize(4).contains(added);
                changes.remove(added);
                assertThat(client.members()).extracting(Member::id).hasSize(3).doesNotContain(added);
            }
        }
    }
}
