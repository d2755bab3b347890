package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests that restore into one cluster, each into namespaces of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@SuppressWarnings("NullAway.Init") // subclasses call use() before all tests
abstract class RestoreTarget {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    ControlPlane cluster;
    Api api;
    Restoring restoring;

    void use(ControlPlane target, Path state) {
        cluster = target;
        api = target.api();
        restoring = new Restoring(state);
    }

    static Selection namespaces(String... names) {
        return Selection.ALL.withNamespaces(
                List.of(names).stream().map(Glob::of).toList(), List.of());
    }

    static RestoreOptions in(String... names) {
        return RestoreOptions.DEFAULT.with(namespaces(names));
    }

    /** Creates an object, or sees that it is there. */
    JsonNode post(ObjectNode object) {
        return api.post(api.resources().collection(object), object);
    }

    JsonNode live(ObjectNode object) {
        return api.get(api.resources().path(object));
    }

    boolean isThere(ObjectNode object) {
        return api.answers(api.resources().path(object));
    }

    /** Waits until a user may list the ConfigMaps of a namespace: the authorizer learns of new roles and bindings through a watch. */
    void awaitAccess(String user, String namespace) {
        ObjectNode review = Made.yaml(
                "{apiVersion: authorization.k8s.io/v1, kind: SubjectAccessReview,"
                        + " spec: {user: %s, resourceAttributes: {namespace: %s, verb: list, resource: configmaps}}}",
                user, namespace);
        until(
                () -> api.post("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
                        .at("/status/allowed")
                        .asBoolean(),
                user + " has access");
    }

    static void until(BooleanSupplier condition, String what) {
        Wait.until(TIMEOUT, condition, () -> new LabException("not in " + TIMEOUT + ": " + what));
    }

    static PlanEntry entry(Plan plan, String name) {
        return Restoring.entries(plan).stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no entry " + name + " in " + Restoring.entries(plan)));
    }

    static List<RestoreMessage> reasons(RestoreReport report) {
        return report.failures().stream()
                .map(failure -> failure.reason().message())
                .toList();
    }
}
