package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.source.FakeSource;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is taken back: what this restore has done, and nothing else. */
@Tag("release")
@Tag("restore")
class UndoTest extends SharedTarget {

    private static final FakeSource NOTHING = new FakeSource("dump:nothing");

    @Test
    void whatAnotherRestoreHasMadeIsNotTakenBack() {
        FakeSource source = FakeSource.of(Made.namespace("twice"), Made.configMap("twice", "map", "a"));
        Plan first = restoring.plan(source, cluster, in("twice"));
        Plan second = restoring.plan(source, cluster, in("twice"));
        assertThat(restoring.apply(first, source, cluster).count(Outcome.CREATED))
                .isEqualTo(2);
        // In the same second, as a rule.
        RestoreReport report = restoring.apply(second, source, cluster);
        assertThat(report.failures()).isEmpty();
        assertThat(report.count(Outcome.CREATED)).isZero();
        assertThat(report.count(Outcome.SAME)).isEqualTo(2);
        assertThat(restoring.undo(second, NOTHING, cluster).failures()).isEmpty();
        assertThat(isThere(Made.configMap("twice", "map", ""))).isTrue();
        assertThat(restoring.undo(first, NOTHING, cluster).count(Outcome.DELETED))
                .isEqualTo(2);
    }

    @Test
    void whatAnotherRestoreHasChangedIsNotPutBack() {
        post(Made.namespace("changed"));
        post(Made.configMap("changed", "map", "old"));
        FakeSource source = FakeSource.of(Made.namespace("changed"), Made.configMap("changed", "map", "new"));
        RestoreOptions options = in("changed").with(ExistingPolicy.REPLACE);
        Plan first = restoring.plan(source, cluster, options);
        Plan second = restoring.plan(source, cluster, options);
        FakeSource saved = Restoring.saved(first, cluster);
        assertThat(restoring.apply(first, source, cluster).count(Outcome.CHANGED))
                .isEqualTo(1);
        assertThat(restoring.apply(second, source, cluster).count(Outcome.SAME)).isEqualTo(1);
        restoring.undo(second, saved, cluster);
        assertThat(live(Made.configMap("changed", "map", "")).at("/data/value").asText())
                .isEqualTo("new");
        Plan undo = restoring.planUndo(first, saved, cluster.kubeconfig());
        assertThat(entry(undo, "map").changes()).extracting(PlannedChange::path).containsExactly("data.value");
        String id = Restoring.folder(first).id();
        assertThat(restoring.restores().completeUndos()).as("only planned").doesNotContainKey(id);
        FakeSource savedByUndo = Restoring.saved(undo, cluster);
        restoring.apply(undo, saved, cluster);
        assertThat(live(Made.configMap("changed", "map", "")).at("/data/value").asText())
                .isEqualTo("old");
        assertThat(restoring.restores().completeUndos())
                .containsEntry(id, Restoring.folder(undo).id());
        restoring.undo(undo, savedByUndo, cluster);
        assertThat(restoring.restores().completeUndos())
                .as("the undo was undone")
                .doesNotContainKey(id);
        Plan again = restoring.planUndo(first, saved, cluster.kubeconfig());
        var all = new HashSet<Integer>();
        again.entries((_, number) -> all.add(number));
        Plan deselected = ReducedPlan.write(again, all, restoring.restores().create());
        assertThat(restoring.apply(deselected, saved, cluster).complete()).isTrue();
        assertThat(restoring.restores().completeUndos())
                .as("the object was skipped")
                .doesNotContainKey(id);
    }

    /** A database, its client, and a ConfigMap that nothing uses. */
    private static FakeSource application(String namespace) {
        FakeSource source = FakeSource.of(
                Made.namespace(namespace),
                Made.configMap(namespace, "unused", "a"),
                Made.configMap(namespace, "settings", "postgres://db:5432/shop"),
                Made.claim(namespace, "data-db-0", ""));
        String pod =
                "selector: {matchLabels: {app: NAME}}, replicas: 0, template: {metadata: {labels: {app: NAME}}, spec: ";
        Stream.of(
                        "v1 Secret password type: Opaque",
                        "v1 Secret registry type: Opaque",
                        "v1 ServiceAccount robot imagePullSecrets: [{name: registry}]",
                        "v1 Service db spec: {selector: {app: db}, ports: [{port: 5432}]}",
                        "v1 Service front spec: {selector: {app: web}, ports: [{port: 80}]}",
                        "networking.k8s.io/v1 NetworkPolicy closed spec: {podSelector: {}}",
                        "networking.k8s.io/v1 Ingress public spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}",
                        "rbac.authorization.k8s.io/v1 Role reader rules: []",
                        "rbac.authorization.k8s.io/v1 RoleBinding reads subjects: [{kind: ServiceAccount, name: robot}],"
                                + " roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}",
                        "apps/v1 Deployment web spec: {" + pod
                                + "{serviceAccountName: robot, containers: [{name: c, image: a,"
                                + " envFrom: [{configMapRef: {name: settings, optional: true}}]}]}}}",
                        "apps/v1 StatefulSet db spec: {" + pod
                                + "{containers: [{name: c, image: a, envFrom: [{secretRef: {name: password}}]}]}},"
                                + " volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}")
                .map(line -> line.split(" ", 4))
                .forEach(parts -> source.add(Made.yaml(
                        "{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s}, %s}",
                        parts[0], parts[1], namespace, parts[2], parts[3].replace("NAME", parts[2]))));
        return source;
    }

    private Plan restored(String namespace) {
        FakeSource source = application(namespace);
        Plan plan = restoring.plan(source, cluster, in(namespace));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        return plan;
    }

    private void change(String namespace, String kind, String name) {
        String path = "/apis/apps/v1/namespaces/%s/%s/%s".formatted(namespace, kind, name);
        ObjectNode workload = api.get(path);
        workload.withObject("/spec").put("minReadySeconds", 7);
        workload.withObject("/metadata").remove("resourceVersion");
        api.put(path, workload);
    }

    private static List<String> deleted(Plan plan) {
        return Restoring.entries(plan).stream()
                .filter(entry -> entry.action() == Action.DELETE)
                .map(PlanEntry::name)
                .toList();
    }

    private void assertThatTheDatabaseIsWhole(String namespace) {
        assertThat(Stream.of("persistentvolumeclaims/data-db-0", "secrets/password", "services/db"))
                .allSatisfy(object -> assertThat(api.get("/api/v1/namespaces/" + namespace + "/" + object)
                                .path("metadata")
                                .has("deletionTimestamp"))
                        .isFalse());
        assertThat(isThere(Made.configMap(namespace, "unused", ""))).isFalse();
    }

    @Test
    void aWorkloadThatStaysKeepsItsApplication() {
        Plan plan = restored("undo-kept");
        change("undo-kept", "deployments", "web");
        Plan undo = restoring.planUndo(plan, NOTHING, cluster.kubeconfig());
        assertThat(deleted(undo)).containsExactly("unused");
        assertThat(entry(undo, "data-db-0").hasReason(RestoreMessage.STILL_USED))
                .isTrue();
        assertThat(restoring.apply(undo, NOTHING, cluster).complete()).isFalse();
        assertThatTheDatabaseIsWhole("undo-kept");
    }

    @Test
    void aWorkloadThatStaysDoesNotKeepItsClients() {
        Plan plan = restored("clients");
        change("clients", "statefulsets", "db");
        assertThat(deleted(restoring.planUndo(plan, NOTHING, cluster.kubeconfig())))
                .containsExactlyInAnyOrder(
                        "unused", "settings", "registry", "robot", "front", "public", "reader", "reads", "web");
    }

    @Test
    void aWorkloadThatChangesAfterThePlanKeepsWhatItUses() {
        Plan undo = restoring.planUndo(restored("drifting"), NOTHING, cluster.kubeconfig());
        assertThat(undo.header().count(Action.CANNOT)).isZero();
        change("drifting", "statefulsets", "db");
        restoring.apply(undo, NOTHING, cluster);
        assertThatTheDatabaseIsWhole("drifting");
    }

    @Test
    void aDeselectedWorkloadKeepsWhatItUses() {
        Plan undo = restoring.planUndo(restored("chosen"), NOTHING, cluster.kubeconfig());
        var database = new HashSet<Integer>();
        undo.entries((entry, number) -> {
            if (entry.kind().kind().equals("StatefulSet")) {
                database.add(number);
            }
        });
        restoring.apply(ReducedPlan.write(undo, database, restoring.restores().create()), NOTHING, cluster);
        assertThatTheDatabaseIsWhole("chosen");
    }

    @Test
    void aWorkloadOfSomeoneElseKeepsWhatItNames() {
        Plan plan = restored("borrowed");
        ObjectNode other = Made.deployment("borrowed", "other", "other");
        other.withObject("/spec/template/spec")
                .withArray("imagePullSecrets")
                .addObject()
                .put("name", "registry");
        post(other);
        Plan undo = restoring.planUndo(plan, NOTHING, cluster.kubeconfig());
        assertThat(Restoring.entries(undo))
                .filteredOn(entry -> entry.action() == Action.CANNOT)
                .extracting(PlanEntry::name)
                .containsExactlyInAnyOrder("registry", "borrowed");
    }

    @Test
    void manyObjectsOfAKindAreReadTogether() {
        FakeSource source = FakeSource.of(Made.namespace("many"), Made.deployment("many", "web", "a"));
        for (int i = 0; i < 40; i++) {
            source.add(Made.configMap("many", "m-" + i, "a"));
        }
        Plan plan = restoring.plan(source, cluster, in("many"));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        api.put("/api/v1/namespaces/many/configmaps/m-7", Made.configMap("many", "m-7", "mine"));
        api.delete("/api/v1/namespaces/many/configmaps/m-8");
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            List<String> asked = new CopyOnWriteArrayList<>();
            proxy.inject(request -> {
                asked.add(request.path());
                return Fault.NONE;
            });
            Plan undo = restoring.planUndo(plan, NOTHING, proxy.kubeconfig());
            assertThat(asked).noneMatch(path -> path.contains("/configmaps/"));
            assertThat(undo.header().count(Action.DELETE)).isEqualTo(39);
            assertThat(entry(undo, "many").hasReason(RestoreMessage.NOT_EMPTY)).isTrue();
            assertThat(entry(undo, "m-7").reason()).contains(Reason.of(RestoreMessage.CHANGED_SINCE));
        }
    }
}
