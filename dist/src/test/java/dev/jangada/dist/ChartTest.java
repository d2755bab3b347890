package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.UserFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetSchedule;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.VolumeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart against a real API server that enforces the restricted Pod Security Standard. */
@Tag("release")
@Tag("packages")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChartTest {
    private static final String VALUES = """
            envSecret: s3
            settings:
              retention: {keepDaily: 7}
            clusters:
              home:
                local: true
                secret: home-files
                recorder: true
                settings:
                  repository: {url: "s3:https://s3.invalid/backups/home"}
                  cluster: {etcd: {endpoints: ["https://etcd.invalid:2379"]}}
              north:
                secret: north-files
                stateClaim: north-state
                settings:
                  repository: {url: "s3:https://s3.invalid/backups/north"}
                  retention: {keepDaily: 30}
            web: {enabled: true, usersSecret: users, tlsSecret: tls}
            """;
    private static final String CRON_JOBS = "/apis/batch/v1/namespaces/jangada/cronjobs/";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/jangada/deployments/";

    private ControlPlane cluster;
    private Helm helm;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    ChartTest() {}

    @BeforeAll
    void install(@TempDir Path folder) throws IOException {
        cluster = ControlPlane.start(options -> options.withoutControllerManager());
        helm = new Helm(cluster.kubeconfig(), folder);
        // It creates the namespace, with Pod Security enforced.
        var _ = cluster.kubectl(
                        "apply",
                        "-f",
                        PackageHost.ROOT.resolve("docs/cronjob.yaml").toString())
                .orFail();
        assertThat(helm.withChart(VALUES, "lint", "--strict").orFail()).contains("0 chart(s) failed");
        assertThat(helm.withChart(VALUES, "install", "fleet").orFail()).contains("--from=cronjob/fleet-home");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private JsonNode jobPod(String name) {
        return cluster.api().get(CRON_JOBS + name).at("/spec/jobTemplate/spec/template/spec");
    }

    private JsonNode deployedPod(String name) {
        return cluster.api().get(DEPLOYMENTS + name).at("/spec/template/spec");
    }

    /** The standard is enforced for Pods, not for their templates. */
    private void admit(JsonNode spec) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", "probe");
        cluster.api().post("/api/v1/namespaces/jangada/pods?dryRun=All", pod.set("spec", spec));
    }

    private static List<String> secrets(JsonNode pod) {
        return pod.path("volumes").findValues("secret").stream()
                .map(secret ->
                        secret.path("name").asText(secret.path("secretName").asText()))
                .toList();
    }

    private boolean may(JsonNode pod, String verb, String resource) {
        String account = "--as=system:serviceaccount:jangada:"
                + pod.path("serviceAccountName").asText();
        return cluster.kubectl("auth", "can-i", verb, resource, "--all-namespaces", account)
                .stdout()
                .startsWith("yes");
    }

    @Test
    void everyPodIsRestricted() {
        List.of(
                        jobPod("fleet-home"),
                        jobPod("fleet-north"),
                        deployedPod("fleet-home-recorder"),
                        deployedPod("fleet-web"))
                .forEach(this::admit);
        assertThatThrownBy(() -> admit(((ObjectNode) jobPod("fleet-home")).put("hostNetwork", true)))
                .hasMessageContaining("PodSecurity");
    }

    @Test
    void aPodGetsOnlyTheCredentialsOfItsOwnCluster() {
        assertThat(secrets(jobPod("fleet-north"))).containsExactly("north-files");
        assertThat(secrets(deployedPod("fleet-web"))).containsExactly("users", "tls");
        assertThat(may(jobPod("fleet-home"), "list", "secrets")).isTrue();
        assertThat(may(jobPod("fleet-home"), "create", "secrets")).isFalse();
        assertThat(cluster.kubectl(
                                "auth",
                                "can-i",
                                "get",
                                "nodes",
                                "--subresource=proxy",
                                "--as=system:serviceaccount:jangada:fleet-reader")
                        .stdout())
                .startsWith("no");
        assertThat(may(jobPod("fleet-north"), "list", "secrets")).isFalse();
        assertThat(may(deployedPod("fleet-web"), "list", "secrets")).isFalse();
    }

    @Test
    void onlyTheLocalClusterHasVolumeBackupsByDefault(@TempDir Path directory) throws IOException {
        JsonNode files =
                cluster.api().get("/api/v1/namespaces/jangada/configmaps/fleet").path("data");

        VolumeSettings home = SettingsFile.parse(
                        directory.resolve("jangada.yaml"),
                        files.path("home.yaml").asText(),
                        directory)
                .settings()
                .volumes();

        assertThat(home.isScheduled() && home.databaseCommands() && home.pauseTogether())
                .isTrue();
        assertThat(home.jobs()).isPresent();
        assertThat(files.path("north.yaml").asText()).doesNotContain("volumes");
    }

    @Test
    void theLocalClusterGetsThePermissionsOfItsVolumeSettings() throws IOException {
        var _ = helm.withChart(withVolumes("true", "{hooks: always}"), "install", "volumes")
                .orFail();
        JsonNode pod = jobPod("volumes-home");
        assertThat(List.of("pods", "persistentvolumeclaims"))
                .allMatch(resource -> may(pod, "create", resource) && may(pod, "delete", resource));
        assertThat(may(pod, "create", "secrets")).isFalse();
        assertThat(may(jobPod("volumes-north"), "create", "pods")).isFalse();

        assertThat(role("true", "{hooks: always}")).contains("volumesnapshots", "pods/exec");
        assertThat(role("true", "{hooks: true}")).contains("pods/exec");
        assertThat(role("true", "{databaseCommands: false}")).doesNotContain("pods/exec");
        assertThat(role("false", "true")).contains("volumesnapshots", "pods/exec");
        assertThat(role("false", "{}")).contains("volumesnapshots", "pods/exec");
        assertThat(role("{hooks: always}", "false")).doesNotContain("create");
    }

    @Test
    void volumesWithoutHostsUseJobsWithTheImageOfTheChart(@TempDir Path directory) throws IOException {
        String values = VALUES.replace("retention: {keepDaily: 7}", "volumes: {databaseCommands: false}")
                        .replace(
                                "retention: {keepDaily: 30}",
                                "volumes: {snapshots: false, jobs: {namespace: movers, credentialsFile: jobs.env}}")
                + "image: {repository: registry.test/jangada, tag: '7'}";
        assertThat(helm.withChart(values, "install", "jobs").orFail())
                .contains("privileged Jobs run in its namespace kube-system");

        JsonNode files =
                cluster.api().get("/api/v1/namespaces/jangada/configmaps/jobs").path("data");
        for (String name : List.of("home", "north")) {
            Path file = Files.writeString(
                    directory.resolve("jangada.yaml"),
                    files.path(name + ".yaml").asText());
            VolumeSettings volumes =
                    SettingsFile.read(file, directory).settings().volumes();
            boolean isNorth = name.equals("north");
            assertThat(volumes.snapshots()).isEqualTo(!isNorth);
            assertThat(volumes.jobs()).hasValueSatisfying(jobs -> {
                assertThat(jobs.image()).contains("registry.test/jangada:7");
                assertThat(jobs.namespace()).isEqualTo(isNorth ? "movers" : "kube-system");
                assertThat(jobs.credentialsFile().isPresent()).isEqualTo(isNorth);
            });
        }
        for (String request : List.of("create jobs", "create pods --subresource=exec", "get pods --subresource=exec")) {
            String question = "auth can-i " + request + " --as=system:serviceaccount:jangada:jobs-reader -n ";
            assertThat(cluster.kubectl((question + "kube-system").split(" ")).stdout())
                    .startsWith("yes");
            assertThat(cluster.kubectl((question + "default").split(" ")).stdout())
                    .startsWith("no");
        }
        assertThat(role("true", "{}")).as("with hosts").doesNotContain("kind: Role\n");
    }

    /** The values with a volumes section for all clusters, and one for the local cluster. */
    private static String withVolumes(String shared, String local) {
        return VALUES.replace(
                        "  retention: {keepDaily: 7}",
                        "  hosts: [{name: node1, roles: [worker]}]\n  volumes: " + shared)
                .replace("      cluster: {etcd", "      volumes: " + local + "\n      cluster: {etcd");
    }

    private String role(String shared, String local) throws IOException {
        return helm.withChart(withVolumes(shared, local), "template", "--show-only=templates/rbac.yaml")
                .orFail();
    }

    @Test
    void aWebUiThatOpensClustersGetsAllTheirSecrets() throws IOException {
        var _ = helm.withChart(VALUES.replace("enabled: true", "enabled: true, openClusters: true"), "install", "open")
                .orFail();
        admit(deployedPod("open-web"));
        assertThat(secrets(deployedPod("open-web"))).containsExactly("home-files", "north-files", "users", "tls");
        assertThat(may(deployedPod("open-web"), "list", "secrets")).isTrue();
    }

    @Test
    void theSettingsAreValidAndTheTimesAreThoseOfScheduleInstall(@TempDir Path directory) throws IOException {
        String text = cluster.api()
                .get("/api/v1/namespaces/jangada/configmaps/fleet")
                .at("/data/north.yaml")
                .asText();
        Path member = Files.createDirectory(directory.resolve("north"));
        Files.writeString(member.resolve("jangada.yaml"), text);
        FleetMember north = Fleet.in(directory).member("north");
        var folders = new UserFolders(Map.of());

        Settings settings = north.readSettings(folders);

        assertThat(settings.cluster().kubeconfig()).contains(member.resolve("kubeconfig"));
        assertThat(settings.repository().passwordFile()).contains(member.resolve("passphrase"));
        assertThat(text).contains("keepDaily: 30");
        assertThat(settings.schedule().expectsRecorder()).isEmpty();
        JsonNode spec = cluster.api().get(CRON_JOBS + "fleet-north").path("spec");
        assertThat(spec.at("/jobTemplate/spec/activeDeadlineSeconds").asLong())
                .isGreaterThan(settings.schedule().timeout().toSeconds());
        LocalTime time = LocalTime.parse(FleetSchedule.calendar(north, folders));
        assertThat(spec.path("schedule").asText()).isEqualTo(time.getMinute() + " " + time.getHour() + " * * *");
    }

    @Test
    void sharedSettingsAreCompletedAndRemovedByACluster(@TempDir Path directory) throws IOException {
        String values = """
                settings:
                  retention: {keepDaily: 7, keepWeekly: "4"}
                  notify: {email: {host: mail, from: a@example.org}}
                  drill: {every: never}
                  volumes: {hooks: always}
                clusters:
                  north:
                    secret: north
                    settings:
                      repository: {url: "s3:https://s3.invalid/north", passwordFile: null, passwordCommand: [cat, passphrase]}
                      retention: {keepDaily: null}
                      copies:
                        - {name: far, url: "s3:https://far.invalid/north", credentialsFile: far.env, retention: {keepMonthly: 12}}
                      notify: {email: {to: b@example.org}}
                """;
        assertThat(helm.withChart(values, "install", "merged").orFail()).contains("north have no host files");
        String text = cluster.api()
                .get("/api/v1/namespaces/jangada/configmaps/merged")
                .at("/data/north.yaml")
                .asText();

        Settings settings = SettingsFile.read(Files.writeString(directory.resolve("jangada.yaml"), text), directory)
                .settings();

        assertThat(settings.retention().keepDaily()).isZero();
        assertThat(settings.retention().keepWeekly()).isEqualTo(4);
        assertThat(settings.repository().passwordFile()).isEmpty();
        assertThat(settings.notifications().email()).isPresent();
        assertThat(settings.copy("far").orElseThrow().repository().credentialsFile())
                .contains(directory.resolve("far.env"));
        assertThat(settings.copy("far").orElseThrow().retention().keepMonthly()).isEqualTo(12);
    }

    @Test
    void theManifestInTheManualAgreesWithTheChart() throws IOException {
        var _ = helm.withChart(withVolumes("false", "false"), "install", "objects")
                .orFail();
        String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles/";
        assertThat(cluster.api().get(roles + "jangada:objects-reader").path("rules"))
                .isEqualTo(cluster.api().get(roles + "jangada-backup").path("rules"));
        for (String field : List.of("/securityContext", "/containers/0/securityContext", "/containers/0/resources")) {
            assertThat(jobPod("jangada").at(field))
                    .isEqualTo(jobPod("fleet-home").at(field));
        }
    }

    private static String stateOf(JsonNode pod) {
        return pod.at("/volumes/0/persistentVolumeClaim/claimName").asText();
    }

    @Test
    void theStateGetsAPvcIfThatCanBeBound() throws IOException {
        assertThat(helm.withChart(VALUES, "install", "state").orFail())
                .contains("home lose their state")
                .doesNotContain("north lose");
        assertThat(stateOf(jobPod("state-home"))).isEmpty();
        String classes = "/apis/storage.k8s.io/v1/storageclasses";
        cluster.api().post(classes, Json.mapper().readTree("""
                {"metadata": {"name": "disks", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}, "provisioner": "disks.test"}"""));
        try {
            assertThat(helm.withChart(VALUES, "upgrade", "state").orFail()).doesNotContain("lose their state");
            assertThat(helm.withChart(VALUES + "state: {enabled: false}", "install", "off", "--dry-run=server")
                            .orFail())
                    .doesNotContain("kind: PersistentVolumeClaim");
        } finally {
            var _ = cluster.kubectl("delete", "storageclass", "disks").orFail();
        }
        // The PVCs stay without a default class, and the Job that binds them can change.
        var _ = helm.withChart(VALUES + "image: {tag: next}", "upgrade", "state")
                .orFail();

        assertThat(Stream.of(jobPod("state-home"), jobPod("state-north"), deployedPod("state-web"))
                        .map(ChartTest::stateOf))
                .containsExactly("state-home-state", "north-state", "state-web-ui");
        assertThat(cluster.kubectl(
                                "get",
                                "pvc",
                                "-n",
                                "jangada",
                                "-l",
                                "velero.io/exclude-from-backup=true,app.kubernetes.io/instance=state",
                                "-o",
                                "name")
                        .orFail()
                        .lines())
                .containsExactly("persistentvolumeclaim/state-home-state", "persistentvolumeclaim/state-web-ui");
        JsonNode binder = cluster.api()
                .get("/apis/batch/v1/namespaces/jangada/jobs?labelSelector=app.kubernetes.io/instance%3Dstate")
                .at("/items/0/spec/template/spec");
        admit(binder);
        assertThat(stateOf(binder)).isEqualTo("state-home-state");
        assertThat(secrets(binder)).isEmpty();
        assertThat(helm.withChart(VALUES + "state: {storageClass: nfs}", "template", "fleet")
                        .orFail())
                .contains("storageClassName: \"nfs\"");
    }

    @Test
    void theUserOfThePodsCanBeChanged() throws IOException {
        var _ = helm.withChart(VALUES + "podSpec: {securityContext: {runAsUser: 1000680000}}", "install", "user")
                .orFail();

        assertThat(jobPod("user-north").at("/securityContext/runAsUser").asLong())
                .isEqualTo(1000680000);
        admit(jobPod("user-north"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRecorderValueTellsTheRunsWhetherToExpectOne(boolean recorder) throws IOException {
        assertThat(helm.withChart(VALUES.replace("recorder: true", "recorder: " + recorder), "template", "fleet")
                        .orFail())
                .containsOnlyOnce("expectRecorder: " + recorder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 4 * * 1-5     | Mon,Tue,Wed,Thu,Fri *-*-* 4:30 Etc/UTC
            0 */6 * * SUN,wed | Sun,Wed *-*-* 0/6:0 Etc/UTC
            0 3 */2 * *      | *-*-1/2 3:0 Etc/UTC
            @monthly         | *-*-1 0:0 Etc/UTC
            30 4 * * *       | ''
            30 4 1 * 1       | ''
            """)
    void theRunsKnowAScheduleThatIsNotDaily(String cron, String calendar) throws IOException {
        String manifests = helm.withChart(
                        VALUES.replace("stateClaim: north-state", "schedule: \"" + cron + "\""), "template", "fleet")
                .orFail();

        assertThat(manifests.replace("'", "").lines().map(String::strip).filter(line -> line.startsWith("calendar: ")))
                .containsExactlyElementsOf(Stream.of(calendar)
                        .filter(text -> !text.isEmpty())
                        .map("calendar: "::concat)
                        .toList());
    }

    @Test
    void releasesWithLongSimilarNamesDoNotCollide() throws IOException {
        for (String region : List.of("eu", "us")) {
            assertThat(helm.withChart(VALUES, "install", "jangada-backups-production-" + region)
                            .orFail())
                    .contains("STATUS: deployed");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recorder: true      | recoder: true           | recoder
            secret: north-files | suspend: true           | secret
            'north:'            | 'North_1:'              | North_1
            backups/north       | backups/home/           | share a repository
            'stateClaim: north-state' | 'local: true'     | both local
            s3:https://s3.inval | /var/lib/jangada/       | s3:
            usersSecret: users  | openClusters: true      | web.usersSecret
            'stateClaim: north-state' | 'recorder: true'  | settings.cluster.etcd
            'stateClaim: north-state' | 'schedule: "04:30"' | /schedule
            'retention: {keepDaily: 30}' | 'schedule: {calendar: daily}' | clusters.north.schedule
            'retention: {keepDaily: 7}' | 'retension: {keepDaily: 7}' | retension
            'retention: {keepDaily: 30}' | 'retention: {keepDialy: 30}' | keepDialy
            'retention: {keepDaily: 30}' | 'schedule: {maxAge: soon}' | maxAge
            'retention: {keepDaily: 30}' | 'volumes: {transport: ssh}' | settings.volumes of north needs SSH
            'retention: {keepDaily: 30}' | 'drill: true' | settings.drill of north needs SSH
            'envSecret: s3'     | 'podSpec: {serviceAccountName: mine}' | podSpec.serviceAccountName
            """)
    void wrongValuesAreRefused(String right, String wrong, String reason) throws IOException {
        CommandResult result = helm.withChart(VALUES.replace(right, wrong), "template", "wrong");
        assertThat(result.exit()).isNotZero();
        assertThat(result.stderr()).contains(reason);
    }
}
