package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.source.FakeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Namespaces, what the system makes in them, and nodes. */
@Tag("release")
@Tag("restore")
class NamespaceTest extends SharedTarget {

    @Test
    void oneThatIsBeingDeletedIsAwaited() throws InterruptedException {
        post(Made.namespace("going"));
        ObjectNode held = Made.configMap("going", "held", "old");
        held.withObjectProperty("metadata").putArray("finalizers").add("example.com/hold");
        post(held);
        // As it is to be: and yet it goes with its namespace.
        api.delete("/api/v1/namespaces/going");
        FakeSource source = FakeSource.of(
                Made.namespace("going"), Made.configMap("going", "held", "old"), Made.configMap("going", "new", "a"));
        Plan plan = restoring.plan(source, cluster, in("going"));
        assertThat(entry(plan, "going").reason().orElseThrow().message())
                .isIn(RestoreMessage.AWAITS_TERMINATION, RestoreMessage.AWAITS_HELD);
        assertThat(entry(plan, "held").action()).isEqualTo(Action.CREATE);
        var release = Thread.ofVirtual().start(() -> {
            until(
                    () -> api.get("/api/v1/namespaces/going")
                                    .at("/status/conditions")
                                    .size()
                            > 0,
                    "the namespace waits");
            ObjectNode patch = Json.object();
            patch.putObject("metadata").putNull("finalizers");
            api.patch("/api/v1/namespaces/going/configmaps/held", patch);
        });
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        release.join();
        assertThat(live(held).path("metadata").has("deletionTimestamp")).isFalse();
        assertThat(isThere(Made.configMap("going", "new", ""))).isTrue();
    }

    @Test
    void oneThatNobodySelectedIsMadeWhereItIsNeeded() {
        ObjectNode labelled = Made.namespace("needed");
        labelled.withObjectProperty("metadata").putObject("labels").put("team", "a");
        FakeSource source =
                FakeSource.of(labelled, Made.configMap("needed", "map", "a"), Made.configMap("unknown", "map", "a"));
        RestoreOptions options = RestoreOptions.DEFAULT.with(
                namespaces("needed", "unknown").withKinds(List.of(Glob.of("configmaps")), List.of()));
        RestoreReport report = restoring.run(source, cluster, options);
        assertThat(report.failures()).isEmpty();
        assertThat(live(labelled).at("/metadata/labels/team").asText()).isEqualTo("a");
        assertThat(isThere(Made.configMap("unknown", "map", ""))).isTrue();
    }

    @Test
    void objectsAndWhatRefersToThemGoToAnother() {
        FakeSource source = FakeSource.of(
                Made.namespace("old"),
                Made.deployment("old", "web", "a"),
                Made.owned(Made.configMap("old", "map", "a"), "apps/v1", "Deployment", "web"),
                Made.yaml("{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: old, name: bot}}"),
                Made.yaml("""
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: RoleBinding
                        metadata: {namespace: old, name: bots}
                        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
                        subjects: [{kind: ServiceAccount, namespace: old, name: bot}]
                        """));
        Map<String, String> names = Map.of("old", "moved");
        var options = new RestoreOptions(
                namespaces("old"),
                ExistingPolicy.SKIP,
                VolumePolicy.REATTACH,
                java.util.Set.of(),
                List.of(),
                names,
                Map.of(),
                "",
                "default",
                "",
                Mappings.NONE);
        Transform transform = NamespaceMapping.of(names);
        Plan plan = restoring.plan(source, cluster.kubeconfig(), options, transform);
        assertThat(restoring
                        .apply(plan, source, cluster.kubeconfig(), transform)
                        .failures())
                .isEmpty();
        assertThat(api.get("/apis/rbac.authorization.k8s.io/v1/namespaces/moved/rolebindings/bots")
                        .at("/subjects/0/namespace")
                        .asText())
                .isEqualTo("moved");
        assertThat(live(Made.configMap("moved", "map", "")).at("/metadata/ownerReferences/0/uid"))
                .isEqualTo(live(Made.deployment("moved", "web", "a")).at("/metadata/uid"));
        assertThat(isThere(Made.namespace("old"))).isFalse();
        Plan again = restoring.plan(source, cluster.kubeconfig(), options, transform);
        assertThat(again.header().writes()).isZero();
        // What the target has more is pruned there, and nowhere else.
        post(Made.configMap("moved", "extra", "a"));
        var pruning = options.with(java.util.Set.of(RestoreFlag.PRUNE));
        Plan prune = restoring.plan(source, cluster.kubeconfig(), pruning, transform);
        assertThat(Restoring.entries(prune).stream()
                        .filter(entry -> entry.action().writes()))
                .extracting(PlanEntry::name)
                .containsExactly("extra");
        FakeSource none = new FakeSource("dump:none");
        Plan undo = restoring.planUndo(plan, none, cluster.kubeconfig());
        assertThat(restoring
                        .apply(undo, none, cluster.kubeconfig(), Duration.ofSeconds(2))
                        .failures())
                .extracting(failure -> failure.reason().message())
                .containsExactly(RestoreMessage.NOT_EMPTY);
    }

    @Test
    void theAccountThatTheSystemMakesGivesWay() {
        ObjectNode account = Made.yaml("{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: fresh,"
                + " name: default}, imagePullSecrets: [{name: registry}]}");
        FakeSource source = FakeSource.of(Made.namespace("fresh"), account);
        assertThat(restoring.run(source, cluster, in("fresh")).failures()).isEmpty();
        assertThat(live(account).at("/imagePullSecrets/0/name").asText()).isEqualTo("registry");

        // Also where the namespace is there; but not where somebody has changed it.
        post(Made.namespace("there"));
        ObjectNode other = account.deepCopy();
        other.withObjectProperty("metadata").put("namespace", "there");
        until(() -> isThere(other), "the account is made");
        assertThat(restoring
                        .run(FakeSource.of(Made.namespace("there"), other), cluster, in("there"))
                        .failures())
                .isEmpty();
        assertThat(live(other).at("/imagePullSecrets/0/name").asText()).isEqualTo("registry");
        ((ObjectNode) other.at("/imagePullSecrets/0")).put("name", "another");
        Plan plan = restoring.plan(FakeSource.of(Made.namespace("there"), other), cluster, in("there"));
        assertThat(entry(plan, "default").action()).isEqualTo(Action.SKIP);
    }

    /** A source that is about one namespace does not need the others. */
    @Test
    void whoHasRightsInOneNamespaceOnlyCanRestoreIt() {
        post(Made.namespace("team"));
        post(Made.configMap("team", "there", "a"));
        post(Made.yaml("{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding,"
                + " metadata: {namespace: team, name: owner},"
                + " roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin},"
                + " subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: owner}]}"));
        awaitAccess("owner", "team");
        Path owner = cluster.kubeconfig("owner");
        ObjectNode there = Made.configMap("team", "there", "a");
        ObjectNode gone = Made.configMap("team", "gone", "a");
        for (FakeSource source : List.of(
                FakeSource.of(there, gone).covering(namespaces("team")),
                FakeSource.of(there, gone).asExcerpt())) {
            Plan plan = restoring.plan(source, owner, RestoreOptions.DEFAULT);
            assertThat(entry(plan, "there").action()).isEqualTo(Action.SAME);
            assertThat(plan.header().count(Action.CREATE)).isEqualTo(1);
            assertThat(restoring.apply(plan, source, owner).failures()).isEmpty();
            api.delete("/api/v1/namespaces/team/configmaps/gone");
        }
    }

    @Test
    void nodesGetWhatAnAdministratorGaveThemAndAreNeverMade() {
        api.post(
                "/api/v1/nodes",
                Made.yaml("{apiVersion: v1, kind: Node, metadata: {name: one,"
                        + " labels: {disk: hdd, kubernetes.io/hostname: one}}}"));
        FakeSource source = FakeSource.of(
                Made.yaml("{apiVersion: v1, kind: Node, metadata: {name: one, labels: {disk: ssd, rack: r1}},"
                        + " spec: {taints: [{key: dedicated, value: db, effect: NoSchedule}]}}"),
                Made.yaml("{apiVersion: v1, kind: Node, metadata: {name: two, labels: {disk: ssd}}}"));
        RestoreOptions options =
                RestoreOptions.DEFAULT.with(Selection.ALL.withKinds(List.of(Glob.of("nodes")), List.of()));
        Plan plan = restoring.plan(source, cluster, options);
        assertThat(entry(plan, "two").reason()).contains(Reason.of(RestoreMessage.NODE_MISSING));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        assertThat(api.get("/api/v1/nodes/one").at("/metadata/labels").toString())
                .contains("\"disk\":\"hdd\"", "\"rack\":\"r1\"", "kubernetes.io/hostname");
        assertThat(api.get("/api/v1/nodes/one").at("/spec/taints").toString()).contains("dedicated");
        assertThat(restoring
                        .run(source, cluster, options.with(ExistingPolicy.MERGE))
                        .failures())
                .isEmpty();
        assertThat(api.get("/api/v1/nodes/one").at("/metadata/labels/disk").asText())
                .isEqualTo("ssd");
        assertThat(restoring
                        .plan(source, cluster, options.with(ExistingPolicy.MERGE))
                        .header()
                        .writes())
                .isZero();
    }

    /** Nobody takes the finalizer away: that is said at once, and not waited for longer than for a server. */
    @Test
    void whatHoldsOneThatIsBeingDeletedIsSaid() {
        post(Made.namespace("held"));
        ObjectNode map = Made.configMap("held", "map", "old");
        map.withObjectProperty("metadata").putArray("finalizers").add("example.com/hold");
        post(map);
        api.delete("/api/v1/namespaces/held");
        until(
                () -> api.get("/api/v1/namespaces/held")
                        .at("/status/conditions")
                        .toString()
                        .contains("example.com/hold"),
                "the namespace says what holds it");
        FakeSource source = FakeSource.of(Made.namespace("held"), Made.configMap("held", "new", "a"));
        Plan plan = restoring.plan(source, cluster, in("held"));
        assertThat(entry(plan, "held").reason().orElseThrow().toString()).contains("AWAITS_HELD", "example.com/hold");
        RestoreReport report = restoring.apply(plan, source, cluster.kubeconfig(), Duration.ofSeconds(1));
        assertThat(restoring.awaited.toString()).contains("AWAITING_DELETION", "example.com/hold");
        assertThat(reasons(report)).containsExactly(RestoreMessage.HELD_IN_DELETION, RestoreMessage.NAMESPACE_GOING);
        ObjectNode patch = Json.object();
        patch.putObject("metadata").putNull("finalizers");
        api.patch("/api/v1/namespaces/held/configmaps/map", patch);
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
    }
}
