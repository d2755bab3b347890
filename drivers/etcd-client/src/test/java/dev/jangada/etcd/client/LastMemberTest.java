package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two of three members are lost: what the third has can be saved all the same, if it is named. */
@Tag("release")
@Tag("etcd")
@Standalone
class LastMemberTest {

    @TempDir
    Path temp;

    /** Half a minute with two versions: etcd takes long to say that it has no majority. */
    @Test
    void itsDataIsSaved() {
        save(EtcdVersion.V3_6);
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(names = {"V3_4", "V3_5", "V3_7"})
    void inTheOtherVersionsToo(EtcdVersion version) {
        save(version);
    }

    /** The lab's client certificate has the name of a user who may do everything. */
    private static void enableAuthentication(EtcdCluster cluster) {
        var named = JsonNodeFactory.instance.objectNode().put("name", "lab-client");
        named.putObject("options").put("no_password", true);
        var _ = cluster.gateway().call("/v3/auth/user/add", named);
        cluster.enableAuthentication("secret");
        var role = JsonNodeFactory.instance.objectNode().put("user", "lab-client");
        var _ = cluster.gateway().call("/v3/auth/user/grant", role.put("role", "root"));
    }

    private void save(EtcdVersion version) {
        try (EtcdCluster cluster = EtcdCluster.start(
                        options -> options.version(version).members(3).tls());
                EtcdClient client = EtcdClient.open(Reach.of(cluster))) {
            long revision = cluster.gateway().put("/last", new byte[1]);
            enableAuthentication(cluster);
            List<Endpoint> endpoints = client.access().endpoints();
            cluster.member(1).kill();
            assertThat(client.bestMember().endpoint()).isNotEqualTo(endpoints.get(1));
            cluster.member(2).kill();
            Endpoint survivor = endpoints.getFirst();
            Wait.until(
                    Duration.ofSeconds(30),
                    () -> client.status(survivor).leader() == 0,
                    () -> new LabException("the survivor still follows a leader"));

            assertThat(client.probe())
                    .extracting(probe -> probe.status().isPresent())
                    .containsExactly(true, false, false);
            assertThat(client.health(survivor).healthy()).isFalse();
            assertThatThrownBy(client::bestMember)
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll(
                            "No etcd member can be used.",
                            survivor + " has no leader",
                            "was refused: check the" + " address");

            // Who logs in with a password is checked through the log, and a name in a certificate is not.
            try (EtcdClient named = EtcdClient.open(Reach.of(cluster).withLogin("root", "secret"))) {
                assertThatThrownBy(() -> named.hashKv(survivor, 0))
                        .isInstanceOf(Problem.class)
                        .hasMessageContaining("use a client certificate with that user as common name");
            }

            SavedSnapshot saved = new SnapshotSaver(client, Clock.systemUTC())
                    .save(new SnapshotRequest(
                            temp.resolve("last.db"),
                            Optional.of(survivor),
                            new ToolCheck(),
                            Map.of(),
                            SnapshotProgress.NONE));
            assertThat(saved.record().revision()).isEqualTo(revision);
            assertThat(saved.record().hashComparison()).isEqualTo(HashComparison.EQUAL);
            assertThat(saved.warnings()).extracting(Problem::code).containsExactly("taken-without-leader");
        }
    }
}
