package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.files.UserFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.operations.fleet.FleetSchedule;
import dev.jangada.operations.fleet.UserFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which settings a command uses. The repositories do not exist, so the error names the one that was meant. */
@Tag("gate")
@Tag("status")
class UserFleetTest {
    private static final String SERVER = "https://localhost:1";

    @TempDir
    Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final UserFleet fleet = new UserFleet(new UserFolders(environment));

    @BeforeEach
    void oneCluster() throws IOException {
        environment.put("HOME", home.toString());
        assertThat(fleet.names()).isEmpty();
        setUp("prod");
    }

    private void setUp(String name) throws IOException {
        Files.createDirectories(fleet.directory().resolve(name));
        Files.writeString(
                fleet.file(name), """
                cluster: {kubeconfig: %s}
                repository: {url: ~/repository-of-%s, passwordCommand: [/bin/echo, secret]}
                """.formatted(kubeconfig(name, SERVER, "certificate-authority-data: QQ=="), name));
    }

    private Path kubeconfig(String name, String server, String authority) throws IOException {
        Files.createDirectories(home.resolve(".kube"));
        return Files.writeString(home.resolve(".kube").resolve(name), """
                current-context: kubernetes-admin@kubernetes
                contexts: [{name: kubernetes-admin@kubernetes, context: {cluster: kubernetes}}]
                clusters: [{name: kubernetes, cluster: {server: '%s', %s}}]
                """.formatted(server, authority));
    }

    private String said(String line) {
        CliResult result = CliResult.withEnvironment(environment, false, line.split(" "));
        return result.out() + result.err();
    }

    @Test
    void anInventorySelectsTheClusterThatWasSetUpWithIt() throws IOException {
        setUp("staging");
        Path inventory = Files.writeString(home.resolve("hosts.ini"), "[kube_control_plane]\nlocalhost\n");
        Files.writeString(
                fleet.file("staging"),
                Files.readString(fleet.file("staging")).replace("cluster: {", "cluster: {inventory: ~/hosts.ini, "));

        assertThat(said("backup drill --inventory " + inventory)).contains("repository-of-staging");
        assertThat(said("backup drill --cluster prod --inventory " + inventory)).contains("repository-of-prod");
    }

    @Test
    void theOnlyClusterIsUsed() {
        assertThat(fleet.file("prod")).isEqualTo(home.resolve(".config/jangada/clusters/prod/jangada.yaml"));
        assertThat(said("backup list")).contains("repository-of-prod").doesNotContain("using the settings");
        assertThat(said("backup list -v")).contains("using the settings in " + fleet.file("prod"));
        assertThat(said("config check")).contains(fleet.file("prod") + " is valid");
    }

    @Test
    void anotherKubeconfigOfTheSameClusterChangesNothing() throws IOException {
        Files.writeString(home.resolve("ca.crt"), "A\n");
        environment.put(
                "KUBECONFIG",
                kubeconfig("mine", SERVER + "/", "certificate-authority: ../ca.crt")
                        .toString());

        assertThat(said("backup list")).contains("repository-of-prod").doesNotContain("kubectl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://localhost:2 QQ==", SERVER + " Qg=="})
    void aClusterThatKubectlWouldNotUseMustBeNamed(String other) throws IOException {
        String[] parts = other.split(" ", -1);
        kubeconfig("config", parts[0], "certificate-authority-data: " + parts[1]);

        for (String command :
                new String[] {"backup create", "backup list", "schedule run", "hosts list", "recover plan"}) {
            assertThat(said(command))
                    .as(command)
                    .contains("kubectl points to another cluster", "--cluster prod")
                    .doesNotContain("repository-of");
        }
        assertThat(said("backup list --cluster prod")).contains("repository-of-prod");
        assertThat(said("config check")).contains("is valid");
    }

    @Test
    void aMistypedKubeconfigVariableSelectsNothing() {
        environment.put("KUBECONFIG", home.resolve("stagin").toString());

        assertThat(said("backup list")).contains("stagin", "--cluster prod").doesNotContain("repository-of");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup list --context other",
                "backup list --kubeconfig other",
                "backup list --cluster prod --context other",
                "get pods --from backup:latest --context other",
                "diff backup:latest live:other",
                "backup create --inventory other",
                "backup create --etcd-endpoints http://localhost:1"
            })
    void aCommandThatNamesItsClusterDoesNotUseTheFile(String command) {
        assertThat(said(command + " -v")).contains("jangada: ").doesNotContain("repository-of", "using the settings");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"restore --from backup:latest --to live:other", "diff backup:latest live:other --cluster prod"})
    void theTargetOfABackupLeavesItsSettingsAlone(String command) {
        assertThat(said(command + " -v")).contains("using the settings in " + fleet.file("prod"));
    }

    @Test
    void theErrorSaysHowToCombineBoth() {
        String options = "--fleet " + fleet.directory() + " --cluster prod";

        assertThat(said("backup list --context other"))
                .contains("needs settings", "--context", "--config", options)
                .doesNotContain("jangada setup");
        assertThat(said("backup list --context other " + options)).contains("repository-of-prod");
    }

    @Test
    void aNamedRepositoryIsOpenedWithoutTheFile() throws IOException {
        Files.writeString(fleet.file("prod"), "broken: [");
        environment.put("JANGADA_PASSWORD", "secret");
        String other = home.resolve("other").toString();

        assertThat(said("backup list")).contains("invalid YAML");
        assertThat(said("backup list --cluster prod -r " + other))
                .contains(other)
                .doesNotContain("YAML");
        environment.put("JANGADA_REPOSITORY", other);
        assertThat(said("backup list")).contains(other).doesNotContain("YAML");
    }

    @Test
    void ofSeveralClustersNoneIsGuessed() throws IOException {
        setUp("test");
        Path manifest = Files.writeString(
                home.resolve("a.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: colours}}");

        assertThat(fleet.names()).containsExactly("prod", "test");
        for (String command : new String[] {
            "backup create",
            "schedule install --dry-run",
            "config check",
            "repository info",
            "notify test",
            "schedule status"
        }) {
            assertThat(said(command)).as(command).contains("--cluster with one of: prod, test");
        }
        assertThat(said("backup list --cluster test")).contains("repository-of-test");
        assertThat(said("repository info --cluster test")).contains("repository-of-test");
        assertThat(said("backup list --cluster tset")).contains("no cluster tset", "prod, test");
        assertThat(said("get cm --from dump:" + manifest)).contains("colours").doesNotContain("--cluster");
        assertThat(said("status")).contains("prod", "test").doesNotContain("--fleet");
    }

    @Test
    void theUnitsNameTheirCluster() {
        assertThat(said("schedule install --dry-run --program /bin/true"))
                .contains(fleet.directory().toString(), "--cluster");
    }

    @Test
    void theCheckShowsTheTimeOfTheTimer() {
        String time = FleetSchedule.calendar(fleet.member(Optional.empty()), fleet.folders());

        assertThat(said("config check")).contains("schedule.calendar: " + time);
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void aBackupAndItsSuggestedCommandsWorkWithoutOptions(@SmallCluster ControlPlane cluster) throws IOException {
        Files.writeString(fleet.file("prod"), """
                cluster: {kubeconfig: %s}
                repository: {url: ~/repository, passwordCommand: [/bin/echo, correct horse battery]}
                """.formatted(cluster.kubeconfig()));
        ObjectNode mine = (ObjectNode) Json.mapper()
                .readTree(cluster.kubectl("config", "view", "--flatten", "-o", "json")
                        .orFail());
        mine.withObject("/contexts/0/context").put("namespace", "kube-system");
        environment.put(
                "KUBECONFIG",
                Files.writeString(home.resolve("mine"), mine.toString()).toString());

        assertThat(said("get configmaps"))
                .as("the namespace is that of kubectl")
                .contains("extension-apiserver-authentication");
        assertThat(said("repository init")).doesNotContain("jangada: ");
        assertThat(said("status")).contains("prod", "jangada schedule run").doesNotContain("--fleet", "--cluster");
        assertThat(said("backup create")).doesNotContain("--fleet", "--cluster");
        assertThat(said("get ns --from backup:latest")).contains("kube-system");

        setUp("test");
        assertThat(said("status --cluster prod")).contains("--cluster prod").doesNotContain("--fleet");
        assertThat(said("get ns --from backup:latest --cluster prod")).contains("kube-system");
    }

    @Test
    void aFileThatOthersCanWriteIsRefused() throws IOException {
        Files.setPosixFilePermissions(fleet.file("prod"), PosixFilePermissions.fromString("rw-rw-rw-"));

        assertThat(said("backup list"))
                .contains("is ignored", "--config " + fleet.file("prod"))
                .doesNotContain("repository-of");
    }
}
