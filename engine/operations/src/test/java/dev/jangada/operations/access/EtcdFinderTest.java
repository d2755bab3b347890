package dev.jangada.operations.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which etcd is meant, and what is said before anything is sent to it. No server is contacted. */
@Tag("gate")
@Tag("repository")
class EtcdFinderTest {

    @TempDir
    private Path folder;

    private final FakeUser user = new FakeUser();

    private static EtcdOverrides endpoint(String endpoint) {
        return new EtcdOverrides(
                List.of(endpoint),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static List<String> warnings(Map<String, String> environment, String endpoint) {
        var user = new FakeUser();
        assertThat(new EtcdFinder(user.setup(environment, Optional.empty()), endpoint(endpoint)).find())
                .isPresent();
        return user.warnings();
    }

    /** A snapshot holds every Secret, whether or not a password opens the way to it. */
    @Test
    void warnsOfConnectionsWithoutTls() {
        assertThat(warnings(Map.of(), "http://etcd.invalid:2379")).containsExactly("etcd-in-clear");
        assertThat(warnings(Map.of("ETCDCTL_USER", "root:caju"), "http://etcd.invalid:2379"))
                .containsExactly("etcd-password-in-clear");
        assertThat(warnings(Map.of(), "https://etcd.invalid:2379")).isEmpty();
        assertThat(warnings(Map.of(), "http://127.0.0.1:2379")).isEmpty();
    }

    @Test
    void theCallerOverridesTheEnvironmentAndThatTheSettings() throws IOException {
        Path settings = Files.writeString(
                folder.resolve("jangada.yaml"),
                "cluster: {etcd: {endpoints: [10.0.0.3], caFile: ca.pem, user: backup, passwordFile: pw}}\n");
        Files.writeString(folder.resolve("pw"), "caju\n");
        var plain = user.setup(Map.of(), Optional.of(settings));
        EtcdAccess found = new EtcdFinder(plain, EtcdOverrides.NONE).find().orElseThrow();
        assertThat(found.endpoints()).hasToString("[https://10.0.0.3:2379]");
        assertThat(found.login()).contains(new EtcdAccess.Login("backup", "caju"));

        var shell = user.setup(
                Map.of("ETCDCTL_ENDPOINTS", "https://10.0.0.2", "ETCDCTL_USER", "root:cana"), Optional.of(settings));
        found = new EtcdFinder(shell, EtcdOverrides.NONE).find().orElseThrow();
        assertThat(found.endpoints()).hasToString("[https://10.0.0.2:2379]");
        assertThat(found.login()).contains(new EtcdAccess.Login("root", "cana"));
        assertThat(new EtcdFinder(shell, endpoint("https://10.0.0.1"))
                        .find()
                        .orElseThrow()
                        .endpoints())
                .hasToString("[https://10.0.0.1:2379]");
    }

    @Test
    void asksForAPasswordOnlyWhereAPersonIs() {
        var environment = Map.of("ETCDCTL_ENDPOINTS", "127.0.0.1", "ETCDCTL_USER", "root");
        var finder = new EtcdFinder(user.setup(environment, Optional.empty()), EtcdOverrides.NONE);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(finder::find)
                .matches(problem -> problem.code().equals("etcd-password-missing"));
        user.answering("caju");
        assertThat(finder.find().orElseThrow().login()).contains(new EtcdAccess.Login("root", "caju"));
    }
}
