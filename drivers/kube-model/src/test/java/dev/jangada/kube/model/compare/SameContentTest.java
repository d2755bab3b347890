package dev.jangada.kube.model.compare;

import static dev.jangada.kube.model.sample.Yaml.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sample.MemorySource;
import dev.jangada.kube.model.sample.RealObjects;
import dev.jangada.kube.model.sanitize.Sanitizer.Reason;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Objects with the same content on both sides are only counted. The result must be that of looking at every object, which a comparison does if
 * no object has the same bytes on both sides: here because the second side has a space more in each.
 */
@Tag("gate")
@Tag("objects")
class SameContentTest {

    private static final String OWNED = "metadata: {name: %s, namespace: shop, ownerReferences:"
            + " [{apiVersion: apps/v1, kind: %s, name: %s, uid: u, controller: true}]}";

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger written = new AtomicInteger();

    @AfterEach
    void everySpoolWasClosed() {
        assertThat(open).hasValue(0);
    }

    @Test
    void theResultIsThatOfLookingAtEveryObject() {
        for (int seed = 1; seed <= 2; seed++) {
            List<KubeObject> before = changed(cluster(), new Random(seed));
            List<KubeObject> after = changed(before, new Random(seed + 100));
            for (DiffOptions options : List.of(
                    DiffOptions.DEFAULT,
                    options(Selection.ALL, NormalForm.asRead(), SanitizeOptions.NONE),
                    options(Selection.ALL, NormalForm.standard(), SanitizeOptions.GUIDE),
                    options(
                            Selection.ALL.withNamespaces(List.of(), List.of(Glob.of("kube-system"))),
                            NormalForm.standard(),
                            SanitizeOptions.NONE),
                    options(
                            Selection.ALL.withSelectors(LabelSelector.of("app"), Selection.ALL.fields()),
                            NormalForm.standard(),
                            SanitizeOptions.NONE))) {
                MemorySource first = MemorySource.of(before).knowingHashes();
                MemorySource second = MemorySource.of(after).knowingHashes();
                Result expected = compare(
                        MemorySource.of(before),
                        MemorySource.of(
                                after.stream().map(SameContentTest::spaced).toList()),
                        options);
                assertThat(compare(MemorySource.of(before), MemorySource.of(after), options))
                        .as("seed %s, %s", seed, options)
                        .isEqualTo(expected);
                assertThat(compare(MemorySource.of(before), second, options))
                        .as("seed %s, %s, second side by hash", seed, options)
                        .isEqualTo(expected);
                assertThat(second.passedOver()).isPositive();
                assertThat(compare(first, second, options))
                        .as("seed %s, %s, both sides by hash", seed, options)
                        .isEqualTo(expected);
                assertThat(expected.told).isNotEmpty();
            }
        }
    }

    /** Of two nights, whose content is known by its hashes, only what may have been left out is read. */
    @Test
    void whatIsTheSameIsNotRead() {
        List<KubeObject> objects = cluster();
        MemorySource before = MemorySource.of(objects).knowingHashes();
        MemorySource after = MemorySource.of(objects).knowingHashes();
        assertThat(compare(before, after, DiffOptions.DEFAULT).told).isEmpty();
        int namespaces = (int) objects.stream()
                .filter(object -> object.kind().equals("Namespace"))
                .count();
        assertThat(after.passedOn()).isEqualTo(namespaces);
        assertThat(before.passedOn()).isGreaterThan(namespaces).isLessThan(objects.size() / 2);
        assertThat(written).as("objects that are kept to be compared").hasValueLessThan(objects.size() / 50);
    }

    /** The pod is the same, and yet a difference: nothing creates it again any more. */
    @Test
    void anObjectWithoutItsOwnerIsLookedAt() {
        KubeObject owner = object("{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web, namespace: shop}}");
        KubeObject pod = object("{apiVersion: v1, kind: Pod, " + OWNED.formatted("web-1", "ReplicaSet", "web") + "}");
        List<KubeObject> both = List.of(owner, pod);
        MemorySource without = MemorySource.of(List.of(pod)).covering(MemorySource.kind(owner));

        Result gone = compare(MemorySource.of(both).knowingHashes(), without.knowingHashes(), DiffOptions.DEFAULT);
        assertThat(gone.told).hasSize(2).first().asString().startsWith("- ReplicaSet.apps shop/web");
        assertThat(gone.told.getLast()).startsWith("+ Pod shop/web-1");
        assertThat(gone.summary.before().leftOut()).isEqualTo(Map.of(Reason.MADE_BY_CONTROLLER, 1L));
        assertThat(gone.summary.after().leftOut()).isEmpty();

        MemorySource again = MemorySource.of(both).knowingHashes();
        Result same = compare(MemorySource.of(both).knowingHashes(), again, DiffOptions.DEFAULT);
        assertThat(same.told).isEmpty();
        assertThat(same.summary.after().leftOut()).isEqualTo(Map.of(Reason.MADE_BY_CONTROLLER, 1L));
        assertThat(again.passedOn()).isZero();
    }

    /** The lamp is the same, but the server reads it as another one since the CRD has another default. */
    @Test
    void theSameContentDiffersUnderAnotherDefault() {
        KubeObject lamp = object("{apiVersion: example.org/v1, kind: Lamp, metadata: {name: l, namespace: shop}}");
        MemorySource after = MemorySource.of(List.of(lamp, definition("red"))).knowingHashes();
        Result result = compare(
                MemorySource.of(List.of(lamp, definition("green"))).knowingHashes(), after, DiffOptions.DEFAULT);
        assertThat(result.told).hasSize(2).last().asString().contains("Lamp.example.org shop/l", "green", "red");
    }

    @Test
    void aDamagedObjectIsAGapAlsoIfBothSidesHaveIt() {
        KubeObject damaged =
                KubeObject.of(("{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"c\","
                                + "\"namespace\":\"shop\"},\"data\":{\"a\":\"1\",\"a\":\"2\"}}")
                        .getBytes(StandardCharsets.UTF_8));
        for (NormalForm form : List.of(NormalForm.standard(), NormalForm.asRead())) {
            Result result = compare(
                    MemorySource.of(List.of(damaged)),
                    MemorySource.of(List.of(damaged)).knowingHashes(),
                    options(Selection.ALL, form, SanitizeOptions.NONE));
            assertThat(result.summary.before().gaps()).hasSize(1);
            assertThat(result.summary.same()).isZero();
        }
    }

    private static KubeObject definition(String colour) {
        return object("{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name:"
                + " lamps.example.org}, spec: {group: example.org, versions: [{name: v1, schema: {openAPIV3Schema:"
                + " {properties: {colour: {type: string, default: " + colour + "}}}}}]}}");
    }

    /** Real objects of all kinds, and some that controllers made in several steps. */
    private static List<KubeObject> cluster() {
        var objects = new ArrayList<>(RealObjects.served());
        for (int i = 0; i < 20; i++) {
            String name = "made-" + i;
            objects.add(object("{apiVersion: apps/v1, kind: Deployment, metadata: {name: " + name
                    + ", namespace: shop, labels: {app: web}}}"));
            objects.add(object(
                    "{apiVersion: apps/v1, kind: ReplicaSet, " + OWNED.formatted(name, "Deployment", name) + "}"));
            objects.add(object("{apiVersion: v1, kind: Pod, " + OWNED.formatted(name, "ReplicaSet", name) + "}"));
        }
        return objects;
    }

    /** The objects as another day may find them: a third of them is gone, new, or written differently. */
    private static List<KubeObject> changed(List<KubeObject> objects, Random random) {
        var changed = new ArrayList<KubeObject>();
        for (KubeObject object : objects) {
            ObjectNode tree = object.tree();
            ObjectNode metadata = (ObjectNode) tree.path("metadata");
            switch (random.nextInt(27)) {
                case 0 -> tree = backwards(tree);
                case 1 -> metadata.putArray("managedFields").addObject().put("manager", "m" + random.nextInt());
                case 2 -> metadata.put("resourceVersion", "" + random.nextInt(1000));
                case 3 -> tree.putObject("status").put("seen", random.nextInt());
                case 4 -> metadata.withObjectProperty("labels").put("day", "" + random.nextInt());
                case 5 -> metadata.put("deletionTimestamp", "2026-01-02T03:04:05Z");
                case 6 -> metadata.put("name", metadata.path("name").asText() + "-new");
                case 7 -> metadata.remove("ownerReferences");
                case 8 -> metadata.withObjectProperty("annotations");
                default -> {}
            }
            if (random.nextInt(27) > 0) {
                changed.add(KubeObject.of(tree));
            }
        }
        return changed;
    }

    private static ObjectNode backwards(ObjectNode tree) {
        ObjectNode turned = Json.object();
        new ArrayList<>(tree.properties())
                .reversed()
                .forEach(field -> turned.set(
                        field.getKey(),
                        field.getValue() instanceof ObjectNode map ? backwards(map) : field.getValue()));
        return turned;
    }

    private static KubeObject spaced(KubeObject object) {
        String json = new String(object.json(), StandardCharsets.UTF_8);
        return KubeObject.of(("{ " + json.substring(1)).getBytes(StandardCharsets.UTF_8));
    }

    private static DiffOptions options(Selection selection, NormalForm form, SanitizeOptions scrub) {
        return new DiffOptions(selection, form, scrub, 2);
    }

    private record Result(DiffSummary summary, List<String> told) {}

    private Result compare(MemorySource before, MemorySource after, DiffOptions options) {
        var told = new ArrayList<String>();
        DiffSummary summary = new SourceDiff(
                        before, after, options, Converter.NONE, () -> new CountedSpool(open, written))
                .run(new DiffListener() {
                    @Override
                    public void onAdded(KubeObject object) {
                        told.add("+ " + object.key() + " " + object.tree());
                    }

                    @Override
                    public void onRemoved(KubeObject object) {
                        told.add("- " + object.key() + " " + object.tree());
                    }

                    @Override
                    public void onChanged(ObjectDiff diff) {
                        told.add("~ " + diff.key() + " " + diff.changes());
                    }

                    @Override
                    public void onNotComparable(KubeObject one, KubeObject other, Optional<Problem> why) {
                        told.add("? " + one.key() + " " + other.key() + " " + why);
                    }
                });
        return new Result(summary, told);
    }
}
