package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whose objects are. */
@Tag("release")
@Tag("restore")
class OwnerTest extends SharedTarget {

    private static final String GROUP = "owners.example.com";
    private static final String V1 = GROUP + "/v1";

    private FakeSource source(String namespace) {
        return FakeSource.of(
                Made.namespace(namespace),
                Made.definition(GROUP, "Namespaced", "v1"),
                // Comes before its owner.
                Made.owned(Made.configMap(namespace, "of-deployment", "a"), "apps/v1", "Deployment", "web"),
                Made.deployment(namespace, "web", "a"),
                Made.widget(V1, namespace, "parent"),
                Made.owned(Made.widget(V1, namespace, "child"), V1, "Widget", "parent"),
                Made.owned(
                        Made.owned(Made.configMap(namespace, "of-both", "a"), V1, "Widget", "child"),
                        "apps/v1",
                        "Deployment",
                        "web"),
                Made.owned(Made.configMap(namespace, "of-cluster", "a"), "v1", "Namespace", namespace));
    }

    private RestoreOptions options(String namespace) {
        return in(namespace);
    }

    private void isOwnedBy(ObjectNode object, ObjectNode owner) {
        JsonNode references = live(object).at("/metadata/ownerReferences");
        assertThat(references.findValuesAsText("uid"))
                .contains(live(owner).at("/metadata/uid").asText());
        assertThat(live(object).at("/metadata/annotations").toString()).doesNotContain("jangada.dev/owner");
    }

    private void allAreOwned(String namespace) {
        isOwnedBy(Made.configMap(namespace, "of-deployment", ""), Made.deployment(namespace, "web", "a"));
        isOwnedBy(Made.widget(V1, namespace, "child"), Made.widget(V1, namespace, "parent"));
        isOwnedBy(Made.configMap(namespace, "of-both", ""), Made.widget(V1, namespace, "child"));
        isOwnedBy(Made.configMap(namespace, "of-both", ""), Made.deployment(namespace, "web", "a"));
        isOwnedBy(Made.configMap(namespace, "of-cluster", ""), Made.namespace(namespace));
    }

    /** The collector has been around when something whose owner does not exist is gone. */
    private void awaitCollection(String namespace) {
        ObjectNode orphan = Made.owned(Made.configMap(namespace, "orphan", "a"), "apps/v1", "Deployment", "none");
        post(orphan);
        until(() -> !isThere(orphan), "the orphan is collected");
    }

    @Test
    void ownersAreKnownByTheirNewUids() {
        FakeSource source = source("owned");
        Plan plan = restoring.plan(source, cluster, options("owned"));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        allAreOwned("owned");
        awaitCollection("owned");
        allAreOwned("owned");
        assertThat(restoring.plan(source, cluster, options("owned")).header().writes())
                .isZero();

        // What exists and is changed stays owned.
        source.add(Made.owned(Made.configMap("owned", "of-deployment", "b"), "apps/v1", "Deployment", "web"));
        source.add(Made.owned(Made.configMap("owned", "of-both", "b"), V1, "Widget", "child"));
        for (ExistingPolicy existing : List.of(ExistingPolicy.MERGE, ExistingPolicy.REPLACE)) {
            Plan change = restoring.plan(
                    source, cluster, options("owned").with(existing).with(Set.of(RestoreFlag.FORCE_CONFLICTS)));
            assertThat(restoring.apply(change, source, cluster).failures()).isEmpty();
            isOwnedBy(Made.configMap("owned", "of-deployment", ""), Made.deployment("owned", "web", "a"));
            isOwnedBy(Made.configMap("owned", "of-both", ""), Made.widget(V1, "owned", "child"));
            awaitCollection("owned");
        }
    }

    @Test
    void aRestoreThatIsCutOffBeforeOwnersAreToldTellsThemLater() {
        FakeSource source = source("late");
        Plan plan = restoring.plan(source, cluster, options("late"));
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            proxy.inject(request -> request.method().equals("PATCH") ? Fault.breakBefore() : Fault.NONE);
            assertThatThrownBy(() -> restoring.apply(plan, source, proxy.kubeconfig(), Duration.ofSeconds(2)))
                    .isInstanceOf(Problem.class);
            awaitCollection("late");
            proxy.heal();
            assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures())
                    .isEmpty();
        }
        allAreOwned("late");
        awaitCollection("late");
        allAreOwned("late");
    }

    /** Source: getOrphanPVCs of CloudNativePG. RealOperatorsTest runs that operator. */
    @Test
    void aPvcIsLeftToTheOperatorOfANewCustomResource() {
        ObjectNode owner = Made.widget(V1, "adopted", "db");
        ObjectNode pvc = Made.owned(Made.claim("adopted", "data", ""), V1, "Widget", "db");
        ObjectNode settings = Made.owned(Made.configMap("adopted", "settings", "a"), V1, "Widget", "db");
        Stream.of(pvc, settings)
                .forEach(object ->
                        object.withObject("/metadata/ownerReferences/0").put("controller", true));
        FakeSource source = FakeSource.of(
                Made.namespace("adopted"), Made.definition(GROUP, "Namespaced", "v1"), owner, pvc, settings);

        assertThat(restoring
                        .apply(restoring.plan(source, cluster, options("adopted")), source, cluster)
                        .failures())
                .isEmpty();

        assertThat(live(pvc).path("metadata").has("ownerReferences")).isFalse();
        isOwnedBy(settings, owner);
        assertThat(restoring.plan(source, cluster, options("adopted")).header().writes())
                .isZero();

        // An operator that knows its custom resource already looks for no orphans.
        ObjectNode second = pvc.deepCopy();
        second.withObjectProperty("metadata").put("name", "second");
        source.add(second);
        assertThat(restoring
                        .apply(restoring.plan(source, cluster, options("adopted")), source, cluster)
                        .failures())
                .isEmpty();
        isOwnedBy(second, owner);
    }

    @Test
    void anOwnerThatIsNotRestoredIsSaid() {
        FakeSource source = FakeSource.of(
                Made.namespace("outside"),
                Made.owned(Made.configMap("outside", "map", "a"), "apps/v1", "Deployment", "web"),
                Made.deployment("outside", "web", "a"));
        RestoreOptions options = RestoreOptions.DEFAULT.with(
                namespaces("outside").withKinds(List.of(), List.of(Glob.of("deployments"))));
        Plan plan = restoring.plan(source, cluster, options);
        assertThat(plan.header().notes()).contains(Reason.of(RestoreMessage.OWNERS_OUTSIDE, "1"));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        awaitCollection("outside");
        assertThat(isThere(Made.configMap("outside", "map", ""))).isTrue();
    }

    @Test
    void whatIsUndoneIsOwnedAsBefore() {
        FakeSource source = source("undone");
        assertThat(restoring.run(source, cluster, options("undone")).failures()).isEmpty();
        FakeSource nothing = FakeSource.of(Made.namespace("undone"));
        Plan prune = restoring.plan(nothing, cluster, options("undone").with(Set.of(RestoreFlag.PRUNE)));
        FakeSource saved = Restoring.saved(prune, cluster);
        assertThat(prune.header().count(Action.DELETE)).isEqualTo(4);
        assertThat(restoring.apply(prune, nothing, cluster).failures()).isEmpty();
        saved.add(Made.definition(GROUP, "Namespaced", "v1"));
        assertThat(restoring.undo(prune, saved, cluster).failures()).isEmpty();
        isOwnedBy(Made.configMap("undone", "of-deployment", ""), Made.deployment("undone", "web", "a"));
        isOwnedBy(Made.configMap("undone", "of-cluster", ""), Made.namespace("undone"));
        awaitCollection("undone");
        assertThat(isThere(Made.configMap("undone", "of-deployment", ""))).isTrue();
    }

    @Test
    void anOwnerThatFailsIsNamed() {
        ObjectNode bad = Made.deployment("failing", "web", "a");
        ((ObjectNode) bad.at("/spec/template/spec/containers/0")).put("image", "");
        FakeSource source = FakeSource.of(
                Made.namespace("failing"),
                Made.owned(Made.configMap("failing", "map", "a"), "apps/v1", "Deployment", "web"),
                bad);
        Plan plan = restoring.plan(source, cluster, options("failing"));
        assertThat(reasons(restoring.apply(plan, source, cluster)))
                .containsExactlyInAnyOrder(RestoreMessage.REFUSED, RestoreMessage.OWNER_MISSING);
        assertThat(isThere(Made.configMap("failing", "map", ""))).isTrue();
    }
}
