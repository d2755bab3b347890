package dev.jangada.kube.model.sanitize;

import static dev.jangada.kube.model.sample.Yaml.object;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.apply;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.expect;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.sanitizer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sanitize.Sanitizer.Kept;
import dev.jangada.kube.model.sanitize.Sanitizer.LeftOut;
import dev.jangada.kube.model.sanitize.Sanitizer.Reason;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which objects do not travel, because they come back by themselves. */
@Tag("gate")
@Tag("objects")
class LeftOutTest {

    private static final SanitizeOptions WITH_SYSTEM =
            new SanitizeOptions(SanitizeOptions.Level.GUIDE, true, false, false);

    @Test
    void objectsThatMovedToAnotherGroupAreTheSame() {
        assertThat(object("{apiVersion: extensions/v1beta1, kind: Job, metadata: {name: j, namespace: n}}")
                        .key())
                .isEqualTo(object("{apiVersion: batch/v1, kind: Job, metadata: {name: j, namespace: n}}")
                        .key());
        assertThat(object("{apiVersion: extensions/v1beta1, kind: HorizontalPodAutoscaler, metadata: {name: h}}")
                        .groupKind()
                        .group())
                .isEqualTo("autoscaling");
    }

    @Test
    void anAccountLosesTheTokensThatItWasGiven() {
        expect(SanitizeOptions.GUIDE, """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: web, namespace: shop}
            secrets: [{name: web-token-x7k2p}, {name: mine}]
            """, """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: web, namespace: shop}
            secrets: [{name: mine}]
            """);
        assertThat(apply(
                        SanitizeOptions.GUIDE,
                        "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop},"
                                + " secrets: [{name: default-token-x7k2p}]}"))
                .isEqualTo(new LeftOut(Reason.MADE_BY_SYSTEM));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: a}, imagePullSecrets:"
                        + " [{name: r}]}",
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: a, labels: {a: b}}}",
                "{apiVersion: v1, kind: Namespace, metadata: {name: default, labels: {kubernetes.io/metadata.name:"
                        + " default, team: a}}}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: a}, data: {ca.crt: x,"
                        + " mine: y}}",
                "{apiVersion: v1, kind: Service, metadata: {name: kubernetes, namespace: default, labels: {component:"
                        + " apiserver, provider: kubernetes}}, spec: {type: NodePort, ports: [{name: https, port: 443}]}}",
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: 'system:mine'}, rules:"
                        + " []}",
                "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: system-node-critical,"
                        + " labels: {a: b}}, value: 2000001000}",
            })
    void anAdministratorsChangeToWhatTheSystemMakesTravels(String changed) {
        assertThat(apply(SanitizeOptions.GUIDE, changed)).isInstanceOf(Kept.class);
    }

    @Test
    void aRoleOfTheSystemTravelsOnceItIsChanged() {
        String role = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata:
              name: system:discovery
              annotations: {rbac.authorization.kubernetes.io/autoupdate: "%s"}
              labels: {kubernetes.io/bootstrapping: rbac-defaults}
            rules:
            - nonResourceURLs: [/api, /api/*, /apis, /apis/*, /healthz, /livez, /openapi, /openapi/*, /readyz]
              verbs: [get]
            - {nonResourceURLs: [/version, /version/], verbs: [%s]}
            """;
        // Written in two rules, it allows what the system's one rule does.
        assertThat(apply(SanitizeOptions.GUIDE, role.formatted("true", "get")))
                .isEqualTo(new LeftOut(Reason.MADE_BY_SYSTEM));
        assertThat(apply(SanitizeOptions.GUIDE, role.formatted("true", "get, post")))
                .isInstanceOf(Kept.class);
        // What a role lacks the server puts back when it starts.
        assertThat(apply(SanitizeOptions.GUIDE, role.formatted("true", "")))
                .isEqualTo(new LeftOut(Reason.MADE_BY_SYSTEM));
        assertThat(apply(SanitizeOptions.GUIDE, role.formatted("false", "get"))).isInstanceOf(Kept.class);
    }

    @Test
    void anAggregatedRoleIsTheSystemsWhateverWasAggregated() {
        assertThat(apply(SanitizeOptions.GUIDE, """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata:
              name: admin
              annotations: {rbac.authorization.kubernetes.io/autoupdate: "true"}
              labels: {kubernetes.io/bootstrapping: rbac-defaults}
            aggregationRule: {clusterRoleSelectors: [{matchLabels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}}]}
            rules: [{apiGroups: [example.com], resources: [widgets], verbs: [get]}]
            """)).isEqualTo(new LeftOut(Reason.MADE_BY_SYSTEM));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{apiVersion: v1, kind: Namespace, metadata: {name: kube-system}} | SYSTEM_NAMESPACE",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: kube-node-lease}} | SYSTEM_NAMESPACE",
                "{apiVersion: v1, kind: Event, metadata: {name: a, namespace: shop}} | TRANSIENT",
                "{apiVersion: v1, kind: Pod, metadata: {name: a-jangada-0123abcd, namespace: shop}} | TRANSIENT",
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a-jangada-0123abcd, namespace: shop}} | TRANSIENT",
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {claimRef: {name: a-jangada-0123abcd}}} | TRANSIENT",
                "{apiVersion: events.k8s.io/v1, kind: Event, metadata: {name: a, namespace: shop}} | TRANSIENT",
                "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: a, namespace: shop}} | TRANSIENT",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop, annotations:"
                        + " {control-plane.alpha.kubernetes.io/leader: x}}} | TRANSIENT",
                "{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: shop}, type:"
                        + " kubernetes.io/service-account-token} | SERVICE_ACCOUNT_TOKEN",
                "{apiVersion: v1, kind: Secret, metadata: {name: a-token-x1y2z, namespace: shop, annotations:"
                        + " {kubernetes.io/service-account.name: a}}, type: kubernetes.io/service-account-token} |"
                        + " SERVICE_ACCOUNT_TOKEN",
                "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop, annotations:"
                        + " {kubernetes.io/config.mirror: x}}} | MADE_BY_CONTROLLER",
                "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, status: {phase: Succeeded}} |"
                        + " FINISHED_JOB",
                "{apiVersion: v1, kind: Endpoints, metadata: {name: a, namespace: shop}, subsets: [{addresses: [{ip:"
                        + " 1.2.3.4, targetRef: {kind: Pod, name: x}}]}]} | MADE_BY_CONTROLLER",
                "{apiVersion: v1, kind: Endpoints, metadata: {name: a, namespace: shop}} | MADE_BY_CONTROLLER",
                "{apiVersion: v1, kind: Service, metadata: {name: a, namespace: shop, deletionTimestamp:"
                        + " '2026-01-02T03:04:05Z'}} | BEING_DELETED",
                "{apiVersion: v1, kind: Endpoints, metadata: {name: db, namespace: shop, annotations: {leader: db-0,"
                        + " acquireTime: x, renewTime: x, ttl: '30'}}} | TRANSIENT",
                "{apiVersion: v1, kind: Endpoints, metadata: {name: kubernetes, namespace: default}, subsets:"
                        + " [{addresses: [{ip: 1.2.3.4}]}]} | MADE_BY_SYSTEM",
            })
    void leavesOutWhatMeansNothingElsewhere(String object, Reason reason) {
        assertThat(apply(SanitizeOptions.GUIDE, object)).isEqualTo(new LeftOut(reason));
    }

    /** Patroni keeps the configuration of a PostgreSQL cluster in Endpoints of the name CLUSTER-config. */
    @Test
    void endpointsThatHoldNotesInsteadOfAddressesTravel() {
        assertThat(apply(
                        SanitizeOptions.GUIDE,
                        "{apiVersion: v1, kind: Endpoints, metadata: {name: db-config, namespace: shop,"
                                + " annotations: {config: '{\"ttl\":30}', initialize: '7301'}}}"))
                .isInstanceOf(Kept.class);
    }

    /** A database runs on it until its Pod ends. */
    @Test
    void aClaimThatIsInUseTravelsAlthoughSomebodyHasDeletedIt() {
        assertThat(apply(
                        SanitizeOptions.GUIDE,
                        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop,"
                                + " deletionTimestamp: '2026-01-02T03:04:05Z', finalizers:"
                                + " [kubernetes.io/pvc-protection]}}"))
                .isInstanceOf(Kept.class);
    }

    @Test
    void endpointsThatAPersonWroteTravel() {
        assertThat(apply(
                        SanitizeOptions.GUIDE,
                        "{apiVersion: v1, kind: Endpoints, metadata: {name: db, namespace: shop},"
                                + " subsets: [{addresses: [{ip: 10.0.0.9}], ports: [{port: 5432}]}]}"))
                .isInstanceOf(Kept.class);
        assertThat(apply(WITH_SYSTEM, "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: kube-system}}"))
                .isInstanceOf(Kept.class);
    }

    @Test
    void aPvcThatIsReadDuringAStopKeepsOnlyItsLastingOwners() {
        KubeObject pvc = object(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop, ownerReferences: ["
                        + "{apiVersion: v1, kind: Namespace, name: shop}, {apiVersion: v1, kind: Pod, name: db-0},"
                        + " {apiVersion: apps/v1, kind: StatefulSet, name: db}]}}");
        ObjectNode tree = pvc.tree();

        MetadataFields.sanitize(tree);

        assertThat(Ownership.references(tree.path("metadata")).findValuesAsText("kind"))
                .containsExactly("StatefulSet");
    }

    @Test
    void ownersThatAreClusterScopedAreAskedForWithoutANamespace() {
        Set<ObjectKey> asked = new java.util.HashSet<>();
        var sanitizer = new Sanitizer(SanitizeOptions.GUIDE, asked::add);
        sanitizer.apply(object("{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop,"
                + " ownerReferences: [{apiVersion: v1, kind: Node, name: n1, controller: true}]}}"));
        assertThat(asked.stream().map(ObjectKey::toString)).containsExactly("Node n1");
    }

    @ParameterizedTest
    @CsvSource({
        "rbac.authorization.k8s.io, ClusterRole, '', view, true",
        "rbac.authorization.k8s.io, ClusterRole, '', my-view, false",
        "'', ServiceAccount, shop, default, true",
        "'', ServiceAccount, shop, robot, false",
        "'', ConfigMap, shop, kube-root-ca.crt, true",
        "'', Service, default, kubernetes, true",
        "'', Service, shop, kubernetes, false",
        "'', Namespace, '', default, true",
        "scheduling.k8s.io, PriorityClass, '', system-node-critical, true"
    })
    void knowsTheSystemsObjectsByName(String group, String kind, String namespace, String name, boolean system) {
        assertThat(Sanitizer.isSystemObject(new ObjectKey(new GroupKind(group, kind), namespace, name)))
                .isEqualTo(system);
    }

    /** Comparisons do not read the content of the others. */
    @Test
    void objectsThatNeedNotBeLookedAtAreLeftOutByTheirKindOrNotAtAll() {
        var sanitizer = new Sanitizer(SanitizeOptions.NONE, owner -> true);
        var derived = new HashSet<String>();
        for (ResourceKind kind : BuiltinKinds.all()) {
            for (String namespace : List.of("kube-system", "shop")) {
                for (String owner : List.of("Deployment", "StatefulSet", "CronJob", "Job", "Pod")) {
                    boolean isDerived = sanitizer
                            .derivedReason(object(suspicious(kind, namespace, owner)))
                            .isPresent();
                    if (isDerived) {
                        derived.add(kind.kind());
                    }
                    if (!sanitizer.mayBeDerived(kind.groupKind(), namespace)) {
                        assertThat(isDerived)
                                .as("%s in %s of a %s", kind, namespace, owner)
                                .isEqualTo(Sanitizer.isTransient(kind.groupKind()));
                    }
                }
            }
        }
        assertThat(derived).contains("Secret", "ConfigMap", "Endpoints", "EndpointSlice", "Pod", "ReplicaSet", "Event");
    }

    /** An object with all that controllers leave on any kind. */
    private static String suspicious(ResourceKind kind, String namespace, String owner) {
        String group = owner.endsWith("Job") ? "batch/v1" : owner.equals("Pod") ? "v1" : "apps/v1";
        return """
            apiVersion: %s
            kind: %s
            type: bootstrap.kubernetes.io/token
            metadata:
              name: a
              namespace: %s
              labels: {endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io}
              annotations: {control-plane.alpha.kubernetes.io/leader: '{}', kubernetes.io/config.mirror: a}
              ownerReferences: [{apiVersion: %s, kind: %s, name: o, uid: u, controller: true}]
            """.formatted(kind.apiVersion(), kind.kind(), namespace, group, owner);
    }
}
