package dev.jangada.kube.model.sanitize;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sample.RealObjects;
import dev.jangada.kube.model.sanitize.Sanitizer.Kept;
import dev.jangada.kube.model.sanitize.Sanitizer.LeftOut;
import dev.jangada.kube.model.sanitize.Sanitizer.Reason;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** SanitizedYaml everything that a real Kubernetes 1.36 served. */
@Tag("gate")
@Tag("objects")
class RealClusterTest {

    private static final List<KubeObject> SERVED = RealObjects.served();
    private static final Set<ObjectKey> KEYS =
            SERVED.stream().map(KubeObject::key).collect(Collectors.toUnmodifiableSet());

    private static final SanitizeOptions EVERYTHING_SYSTEM =
            new SanitizeOptions(SanitizeOptions.Level.GUIDE, true, false, false);

    @Test
    void keepsExactlyWhatAPersonMade() {
        Set<String> made = RealObjects.submitted().stream()
                .map(object -> object.key().toString())
                .collect(Collectors.toSet());
        // The claims were made by controllers for pods, but nothing on them says that they would be made again.
        made.add("PersistentVolumeClaim shop/data-db-0");

        assertThat(kept(SanitizeOptions.GUIDE)).containsExactlyInAnyOrderElementsOf(made);
    }

    @Test
    void nothingOfAPlainControlPlaneIsKeptEvenWithTheSystemNamespaces() {
        assertThat(kept(EVERYTHING_SYSTEM)).containsExactlyInAnyOrderElementsOf(kept(SanitizeOptions.GUIDE));
    }

    @Test
    void scrubbingTwiceIsScrubbingOnce() {
        for (SanitizeOptions scrub : scrubs()) {
            var sanitizer = new Sanitizer(scrub, KEYS::contains);
            for (KubeObject object : SERVED) {
                if (sanitizer.apply(object) instanceof Kept(KubeObject once)) {
                    assertThat(sanitizer.apply(once))
                            .as("%s %s", scrub, object)
                            .isInstanceOfSatisfying(
                                    Kept.class,
                                    twice -> assertThat(twice.object().tree()).isEqualTo(once.tree()));
                }
            }
        }
    }

    /** Whatever fields an object is robbed of, scrubbing stays idempotent and never fails. */
    @Test
    void scrubbingTwiceIsScrubbingOnceForDamagedObjectsToo() {
        long seed = Long.getLong("jangada.seed", 1);
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        List<SanitizeOptions> scrubs = scrubs();
        for (int i = 0; i < 3_000; i++) {
            ObjectNode tree = SERVED.get(random.nextInt(SERVED.size())).tree();
            damage(tree, random);
            if (!tree.path("metadata").isObject() || !tree.path("metadata").has("name")) {
                continue;
            }
            KubeObject damaged = KubeObject.of(tree);
            var sanitizer = new Sanitizer(scrubs.get(random.nextInt(scrubs.size())), KEYS::contains);
            if (sanitizer.apply(damaged) instanceof Kept(KubeObject once)) {
                assertThat(sanitizer.apply(once))
                        .as("seed %d, %s", seed, tree)
                        .isInstanceOfSatisfying(
                                Kept.class,
                                twice -> assertThat(twice.object().tree()).isEqualTo(once.tree()));
            }
        }
    }

    /** Takes fields away on a random way down, or turns one into something else. */
    private static void damage(ObjectNode tree, RandomGenerator random) {
        ObjectNode at = tree;
        while (true) {
            var names = new ArrayList<String>();
            at.fieldNames().forEachRemaining(names::add);
            names.removeAll(List.of("apiVersion", "kind"));
            if (names.isEmpty()) {
                return;
            }
            String name = names.get(random.nextInt(names.size()));
            if (at.get(name) instanceof ObjectNode inside && random.nextInt(4) != 0) {
                at = inside;
            } else {
                switch (random.nextInt(4)) {
                    case 0 -> at.put(name, "text");
                    case 1 -> at.putArray(name);
                    case 2 -> at.putNull(name);
                    default -> at.remove(name);
                }
                return;
            }
        }
    }

    @Test
    void noneLetsEverythingThroughUntouched() {
        var sanitizer = new Sanitizer(SanitizeOptions.NONE, KEYS::contains);
        assertThat(SERVED)
                .allSatisfy(object -> assertThat(sanitizer.apply(object))
                        .isInstanceOfSatisfying(
                                Kept.class, kept -> assertThat(kept.object()).isSameAs(object)));
    }

    @Test
    void noKeptObjectHasAFieldOfThisCluster() {
        var sanitizer = new Sanitizer(SanitizeOptions.GUIDE, KEYS::contains);
        for (KubeObject object : SERVED) {
            if (sanitizer.apply(object) instanceof Kept(KubeObject kept)) {
                ObjectNode tree = kept.tree();
                assertThat(tree.has("status")).as(object.toString()).isFalse();
                assertThat(tree.toString())
                        .as(object.toString())
                        .doesNotContain("\"uid\"", "\"resourceVersion\"", "\"managedFields\"", "\"creationTimestamp\"")
                        .doesNotContain("\"10.233.");
            }
        }
    }

    @Test
    void everyReasonOccurs() {
        Set<Reason> reasons = EnumSet.noneOf(Reason.class);
        for (SanitizeOptions scrub : scrubs()) {
            var sanitizer = new Sanitizer(scrub, KEYS::contains);
            for (KubeObject object : SERVED) {
                if (sanitizer.apply(object) instanceof LeftOut(Reason reason)) {
                    reasons.add(reason);
                }
            }
        }
        // Nothing was being deleted, and since 1.24 a cluster makes no token that nobody asked for.
        assertThat(reasons)
                .isEqualTo(EnumSet.complementOf(EnumSet.of(Reason.BEING_DELETED, Reason.SERVICE_ACCOUNT_TOKEN)));
    }

    private static List<SanitizeOptions> scrubs() {
        return Stream.of(SanitizeOptions.Level.GUIDE, SanitizeOptions.Level.PORTABLE)
                .flatMap(level -> Stream.of(true, false)
                        .flatMap(system -> Stream.of(true, false)
                                .map(others -> new SanitizeOptions(level, system, others, others))))
                .toList();
    }

    private static Set<String> kept(SanitizeOptions scrub) {
        var sanitizer = new Sanitizer(scrub, KEYS::contains);
        return SERVED.stream()
                .filter(object -> sanitizer.apply(object) instanceof Kept)
                .map(object -> object.key().toString())
                .collect(Collectors.toSet());
    }
}
