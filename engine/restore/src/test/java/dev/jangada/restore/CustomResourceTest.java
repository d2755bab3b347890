package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.webhook.WebhookServer;
import dev.jangada.restore.source.RestoreOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Custom resources and their definitions. */
@Tag("release")
@Tag("restore")
@Standalone
class CustomResourceTest extends OwnTarget {

    @Test
    void theirDefinitionIsCreatedAndAwaited() {
        FakeSource source = FakeSource.of(
                Made.namespace("fresh"),
                Made.definition("fresh.example.com", "Namespaced", "v2", "v1"),
                Made.widget("fresh.example.com/v1", "fresh", "first"));
        for (int i = 0; i < 40; i++) {
            source.add(Made.widget("fresh.example.com/v1", "fresh", "w-" + i));
        }
        Plan plan = restoring.plan(source, cluster, in("fresh"));
        // At the version of the source, which the new definition serves.
        assertThat(entry(plan, "first").kind().version()).isEqualTo("v1");
        restoring.waves.clear();
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        assertThat(restoring.waves).containsExactly(Wave.DEFINITIONS, Wave.NAMESPACES, Wave.OTHERS);
        assertThat(api.get("/apis/fresh.example.com/v2/namespaces/fresh/widgets")
                        .path("items")
                        .size())
                .isEqualTo(41);
        assertThat(restoring.plan(source, cluster, in("fresh")).header().writes())
                .isZero();
        assertThat(restoring.undo(plan, new FakeSource("dump:none"), cluster).failures())
                .isEmpty();
        until(() -> !isThere(Made.definition("fresh.example.com", "Namespaced", "v1")), "the definition is gone");
    }

    /** Somebody has uninstalled an operator, and brings its kinds back before the last of their objects has gone. */
    @Test
    void aDefinitionThatIsBeingDeletedIsAwaited() throws InterruptedException {
        ObjectNode definition = Made.definition("going.example.com", "Namespaced", "v1");
        post(Made.namespace("operated"));
        post(definition);
        until(() -> api.answers("/apis/going.example.com/v1/widgets"), "the kind is served");
        ObjectNode held = Made.widget("going.example.com/v1", "operated", "held");
        FakeSource source = FakeSource.of(
                Made.namespace("operated"),
                definition.deepCopy(),
                held.deepCopy(),
                Made.widget("going.example.com/v1", "operated", "other"));
        held.withObjectProperty("metadata").putArray("finalizers").add("example.com/hold");
        String path = "/apis/going.example.com/v1/namespaces/operated/widgets";
        api.post(path, held);
        api.delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.going.example.com");
        until(() -> api.get(path + "/held").at("/metadata").has("deletionTimestamp"), "its objects are being deleted");
        Plan plan = restoring.plan(source, cluster, in("operated"));
        assertThat(entry(plan, "widgets.going.example.com").reason())
                .contains(Reason.of(RestoreMessage.AWAITS_HELD, "kubectl get widgets.going.example.com -A"));
        assertThat(plan.header().count(Action.CREATE)).isEqualTo(3);
        var release = Thread.ofVirtual().start(() -> {
            until(() -> restoring.awaited.toString().contains("widgets.going.example.com"), "it is waited for");
            api.patch(path + "/held", Made.yaml("{metadata: {finalizers: null}}"));
        });
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        release.join();
        assertThat(api.get(path).path("items").size()).isEqualTo(2);
    }

    /** Else it would be waited for, and that is two minutes. */
    @Test
    @Timeout(60)
    void aDefinitionWhoseNamesAnotherOneHasIsNotWaitedFor() {
        ObjectNode taken = Made.definition("names.example.com", "Namespaced", "v1");
        ((ObjectNode) taken.at("/spec/names")).putArray("shortNames").add("wdg");
        post(taken);
        until(() -> api.answers("/apis/names.example.com/v1/widgets"), "the kind is served");
        ObjectNode gadgets = Made.definition("names.example.com", "Namespaced", "v1");
        gadgets.withObjectProperty("metadata").put("name", "gadgets.names.example.com");
        ((ObjectNode) gadgets.at("/spec/names"))
                .put("plural", "gadgets")
                .put("singular", "gadget")
                .put("kind", "Gadget")
                .put("listKind", "GadgetList")
                .putArray("shortNames")
                .add("wdg");
        ObjectNode gadget = Made.widget("names.example.com/v1", "names", "g").put("kind", "Gadget");
        FakeSource source = FakeSource.of(Made.namespace("names"), gadgets, gadget);
        assertThat(reasons(restoring.run(source, cluster, in("names"))))
                .containsExactly(RestoreMessage.NOT_ESTABLISHED);
        api.delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.names.example.com");
    }

    @Test
    void aKindThatIsNotServedCannotBe() {
        FakeSource source = FakeSource.of(Made.namespace("unknown"), Made.widget("none.example.com/v1", "unknown", "w"))
                .knowing(new ResourceKind(
                        "none.example.com",
                        "v1",
                        "Widget",
                        "widgets",
                        "widget",
                        List.of(),
                        List.of(),
                        true,
                        List.of()));
        Plan plan = restoring.plan(source, cluster, in("unknown"));
        assertThat(entry(plan, "w").reason())
                .contains(Reason.of(RestoreMessage.NOT_SERVED, "widgets.none.example.com"));
        RestoreReport report = restoring.apply(plan, source, cluster);
        assertThat(report.complete()).isFalse();
        assertThat(reasons(report)).containsExactly(RestoreMessage.NOT_SERVED);
    }

    /** The operator is down, and with it the webhook of its kind. */
    @Test
    void isReadInTheVersionThatItIsStoredInWhileNobodyConvertsIt() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            webhooks.down();
            ObjectNode definition = Made.definition("dead.example.com", "Cluster", "v1", "v2");
            definition.withObjectProperty("spec").set("conversion", webhooks.conversion());
            post(definition);
            until(() -> api.answers("/apis/dead.example.com/v1/widgets"), "the kind is served");
            post(Made.widget("dead.example.com/v1", "", "w"));
            try (LiveSource source = LiveCluster.open(
                    new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"))) {
                ResourceKind kind =
                        source.kinds().find("widgets.dead.example.com").getFirst();
                assertThat(kind.version()).as("what the server prefers").isEqualTo("v2");
                var read = new ArrayList<String>();
                assertThat(source.read(
                                        kind,
                                        Selection.ALL,
                                        object -> read.add(object.apiVersion() + " " + object.name()))
                                .objects())
                        .isEqualTo(1);
                assertThat(read).containsExactly("dead.example.com/v1 w");
                assertThat(source.get(kind, "", "w")).isPresent();
                assertThat(source.get(kind, "", "none")).isEmpty();
            }
        }
    }

    @Test
    void whatAWebhookConvertsComesAfterAllThatItMayNeed() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            webhooks.down();
            // A new definition; and one that the target has.
            ObjectNode fresh = Made.definition("late.example.com", "Namespaced", "v2", "v1");
            fresh.withObjectProperty("spec").set("conversion", webhooks.conversion());
            ObjectNode there = Made.definition("there.example.com", "Namespaced", "v2", "v1");
            there.withObjectProperty("spec").set("conversion", webhooks.conversion());
            post(there);
            until(() -> api.answers("/apis/there.example.com/v2/widgets"), "the kind is served");
            FakeSource source = FakeSource.of(
                    Made.namespace("late"),
                    fresh,
                    there,
                    Made.widget("late.example.com/v1", "late", "w"),
                    Made.widget("there.example.com/v1", "late", "w2"),
                    Made.deployment("late", "converter", "a"),
                    Made.yaml("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {namespace: late,"
                            + " name: budget}, spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}"));
            Plan plan = restoring.plan(source, cluster, in("late"));
            assertThat(Restoring.entries(plan))
                    .extracting(PlanEntry::name)
                    .containsSubsequence("converter", "budget", "w")
                    .containsSubsequence("converter", "budget", "w2");
            var waves = new RestoreOrder(plan.header().webhookConvertedKinds());
            assertThat(waves.waveOf(entry(plan, "w").kind().groupKind())).isEqualTo(Wave.LATE);
            assertThat(waves.waveOf(entry(plan, "w2").kind().groupKind())).isEqualTo(Wave.LATE);
            // It comes up when what it needs is there.
            var up = Thread.ofVirtual().start(() -> {
                until(() -> isThere(Made.deployment("late", "converter", "a")), "the converter is there");
                webhooks.up();
            });
            RestoreReport report = restoring.apply(plan, source, cluster);
            assertThat(up).satisfies(thread -> thread.join());
            assertThat(report.failures()).isEmpty();
            assertThat(webhooks.conversions()).isPositive();
            assertThat(api.answers("/apis/late.example.com/v1/namespaces/late/widgets/w"))
                    .isTrue();
            assertThat(restoring.plan(source, cluster, in("late")).header().writes())
                    .isZero();
            api.delete("/apis/late.example.com/v1/namespaces/late/widgets/w");
            api.delete("/apis/there.example.com/v1/namespaces/late/widgets/w2");
        }
    }

    @Test
    void aKindWhoseWebhookIsDownIsAGapOfThePlan() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            ObjectNode there = Made.definition("down.example.com", "Namespaced", "v2", "v1");
            there.withObjectProperty("spec").set("conversion", webhooks.conversion());
            post(there);
            post(Made.namespace("down"));
            until(() -> api.answers("/apis/down.example.com/v2/widgets"), "the kind is served");
            ObjectNode stored = Made.widget("down.example.com/v2", "down", "w");
            post(stored);
            webhooks.down();
            FakeSource source = FakeSource.of(
                    Made.namespace("down"),
                    there,
                    Made.widget("down.example.com/v1", "down", "w"),
                    Made.configMap("down", "map", "a"));
            Plan plan = restoring.plan(source, cluster, in("down"), Duration.ofSeconds(1));
            assertThat(plan.header().incomplete())
                    .singleElement()
                    .asString()
                    .contains("widgets.down.example.com", "conversion webhook");
            // The others are planned, and restored.
            RestoreReport report = restoring.apply(plan, source, cluster);
            assertThat(report.failures()).isEmpty();
            assertThat(report.complete()).isFalse();
            assertThat(isThere(Made.configMap("down", "map", ""))).isTrue();
            webhooks.up();
            api.delete("/apis/down.example.com/v2/namespaces/down/widgets/w");
        }
    }
}
