package dev.jangada.volumes.drill;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Pods;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which containers a drill runs. */
@Tag("gate")
@Tag("drills")
class DrillPlanTest {

    private static final String SPEC = """
            'initContainers': [{'name': 'wait'}],
            'containers': [
              {'name': 'agent', 'volumeMounts': [{'name': 'data', 'mountPath': '/agent'}, {'name': 'token', 'mountPath': '/token'}]},
              {'name': 'db', 'image': 'postgres:17', 'args': ['-c', 'shared_preload_libraries=$(LIBRARIES)'], 'readinessProbe': {},
               'volumeMounts': [{'name': 'data', 'mountPath': '/data'}]}],
            'volumes': [{'name': 'data', 'persistentVolumeClaim': {'claimName': 'data-0'}}, {'name': 'token', 'secret': {}}]""";

    private final Problem exited = new Problem(ExitCode.FAILED, WorkloadMessage.CONTAINER_EXITED, "db", 1);

    private static ObjectNode pod(String spec) throws IOException {
        return (ObjectNode) Json.mapper()
                .readTree(("{'apiVersion': 'v1', 'kind': 'Pod', 'metadata': {'name': 'db-0'}, 'spec': {" + spec + "}}")
                        .replace('\'', '"'));
    }

    private static StoredDatabase database(DatabaseKind kind, String path, boolean wasInUse) {
        return new StoredDatabase(kind, "data-0", path, "", 101, 103, wasInUse);
    }

    private static DrillPlan plan(JsonNode pod, StoredDatabase... databases) {
        return DrillPlan.of(new StoredWorkload("shop/db.pod", pod, Map.of(), Optional.empty()), List.of(databases));
    }

    private static List<String> containers(JsonNode pod) {
        return Pods.containers(pod).map(each -> each.path("name").asText()).toList();
    }

    @Test
    void aServerStartsByItselfAsTheOwnerOfItsFilesAndThenWithItsPod() throws IOException {
        DrillPlan plan = plan(pod(SPEC), database(DatabaseKind.POSTGRESQL, "/pg", true));

        JsonNode server = plan.pod().at("/spec/containers/0");
        assertThat(containers(plan.pod())).containsExactly("db");
        assertThat(server.path("command").valueStream().map(JsonNode::asText))
                .endsWith("start", "/data/pg", "-c", "shared_preload_libraries=$(LIBRARIES)");
        assertThat(server.at("/securityContext/runAsUser").asInt()).isEqualTo(101);
        assertThat(server.has("readinessProbe")).isFalse();
        assertThat(plan.pod().at("/spec/volumes").findValues("secret")).isEmpty();

        DrillPlan next = plan.after(exited).orElseThrow();
        assertThat(containers(next.pod())).containsExactly("agent", "db", "wait");
        assertThat(next.after(exited)).isEmpty();
    }

    @Test
    void theEntryPointChoosesIfItIsUncertainWhichDirectoryWasUsed() throws IOException {
        StoredDatabase old = database(DatabaseKind.POSTGRESQL, "/old", false);
        StoredDatabase used = database(DatabaseKind.POSTGRESQL, "/new", true);

        assertThat(plan(pod(SPEC), old).runsApplication()).isTrue();
        assertThat(plan(pod(SPEC), old, used).servers()).isEqualTo(Map.of("db", used));
        assertThat(plan(pod(SPEC), used, database(DatabaseKind.POSTGRESQL, "/copy", true))
                        .runsApplication())
                .isTrue();
    }

    @Test
    void aPodWithHostAccessLendsOnlyItsImagesAndOneWithASandboxNotEvenThose() throws IOException {
        StoredDatabase server = database(DatabaseKind.POSTGRESQL, "/pg", true);
        StoredDatabase file = database(DatabaseKind.SQLITE, "/app.db", true);
        DrillPlan plan = plan(pod(SPEC + ", 'hostNetwork': true"), server, file);

        assertThat(containers(plan.pod())).containsExactly("db", "jangada-check-0");
        assertThat(PodIsolation.obstacle(plan.pod())).isEmpty();
        assertThat(plan.after(exited)).isEmpty();
        assertThat(containers(plan(pod(SPEC + ", 'runtimeClassName': 'gvisor'"), server, file)
                        .pod()))
                .isEmpty();
    }

    private static DrillPlan forClient(JsonNode pod, String claim, StoredDatabase... databases) {
        return DrillPlan.forClient(
                new StoredWorkload("shop/db.pod", pod, Map.of(), Optional.empty()), List.of(databases), claim);
    }

    @Test
    void aClientGetsOnlyTheServerThatWasInUseEvenIfThePodHasACheckOfItsOwn() throws IOException {
        ObjectNode pod = pod(SPEC);
        pod.withObject("/metadata/annotations").put(StoredWorkload.CHECK_ANNOTATION, "true");
        StoredDatabase old = database(DatabaseKind.POSTGRESQL, "/old", false);
        StoredDatabase used = database(DatabaseKind.POSTGRESQL, "/new", true);

        DrillPlan plan = forClient(pod, "data-0", old, used, database(DatabaseKind.SQLITE, "/app.db", true));

        assertThat(containers(plan.pod())).containsExactly("db");
        assertThat(plan.servers()).isEqualTo(Map.of("db", used));
        assertThat(plan.after(exited).orElseThrow().databases()).containsExactly(used);
        assertThat(forClient(pod, "data-0", old).runsApplication()).isTrue();
    }

    @Test
    void aClientNeedsExactlyOneServerThatMayRun() throws IOException {
        StoredDatabase server = database(DatabaseKind.POSTGRESQL, "/pg", true);

        assertThatThrownBy(() -> forClient(pod(SPEC), "data-0", database(DatabaseKind.REDIS, "", true)))
                .satisfies(hasProblem(WorkloadMessage.COPY_WITHOUT_DATABASE, "data-0"));
        assertThatThrownBy(() -> forClient(pod(SPEC), "log-0", server))
                .satisfies(hasProblem(WorkloadMessage.COPY_IN_OTHER_PVC, "log-0", "data-0"));
        assertThatThrownBy(() -> forClient(pod(SPEC), "data-0", server, database(DatabaseKind.MYSQL, "/my", true)))
                .satisfies(hasProblem(WorkloadMessage.COPY_OF_SEVERAL, "data-0"));
        assertThatThrownBy(() -> forClient(pod(SPEC + ", 'runtimeClassName': 'gvisor'"), "data-0", server))
                .satisfies(hasProblem(WorkloadMessage.CANNOT_BE_ISOLATED, "runtimeClassName"));
    }

    @Test
    void filesOfUsersAreNotTheDatabasesOfTheApplication() {
        assertThat(List.of(
                        "/uploads/broken.db",
                        "/data/ana/files/phone.db",
                        "/data/ana/files_trashbin/a.db",
                        "/Backups/old.db"))
                .allMatch(StoredDatabase::isOnlyStored);
        assertThat(List.of("/data/nextcloud.db", "/files.db", "/profiles/app.db", "/uploads.sqlite"))
                .noneMatch(StoredDatabase::isOnlyStored);
    }

    @Test
    void sqliteIsCheckedBeforeAnythingCanReplaceIt() throws IOException {
        DrillPlan plan = plan(pod(SPEC), database(DatabaseKind.SQLITE, "/app.db", true));

        assertThat(containers(plan.pod())).containsExactly("agent", "db", "jangada-check-0", "wait");
        assertThat(containers(plan.after(new Problem(ExitCode.FAILED, WorkloadMessage.CHECK_NOT_STARTED))
                        .orElseThrow()
                        .pod()))
                .containsExactly("agent", "db", "wait");
    }

    @Test
    void whatTheTemplateLacksIsLeftOut() throws IOException {
        String volumes = "'volumes': [{'name': 'data', 'persistentVolumeClaim': {'claimName': 'data-0'}}";
        String own = "'name': 'web', 'volumeMounts': [{'name': 'data', 'mountPath': '/data'}";
        JsonNode template = pod("'containers': [{%s], 'image': 'web:1', 'env': [{'name': 'A'}]}]".formatted(own));
        JsonNode admitted = pod("""
                'initContainers': [{'name': 'istio-init', 'securityContext': {'capabilities': {'add': ['NET_ADMIN']}}}, {'name': 'tracer'}],
                'containers': [{%s, {'name': 'socket', 'mountPath': '/socket'}], 'image': 'mirror/web:1', 'command': ['/vault/env'],
                  'env': [{'name': 'A'}, {'name': 'JAVA_TOOL_OPTIONS'}]}],
                %s, {'name': 'socket', 'hostPath': {}}]""".formatted(own, volumes));

        assertThat(Injections.remove(admitted, Optional.of(template)))
                .isEqualTo(pod(
                        "'initContainers': [], 'containers': [{%s], 'image': 'mirror/web:1', 'env': [{'name': 'A'}]}], %s]"
                                .formatted(own, volumes)));
        assertThat(containers(Injections.remove(admitted, Optional.empty()))).containsExactly("web", "tracer");
        assertThat(containers(Injections.remove(admitted, Optional.of(pod("'containers': [{'name': 'renamed'}]")))))
                .as("the template of a rollout")
                .containsExactly("web", "tracer");
    }
}
