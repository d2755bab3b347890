package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.source.FakeSource;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan says who gains rights. */
@Tag("gate")
@Tag("restore")
class GrantDetectorTest {

    private static final String BINDING = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding,"
            + " metadata: {name: %s}, roleRef: {kind: ClusterRole, name: %s}, subjects: [%s]}";

    @Test
    void whoGainsRightsIsSaid(@TempDir Path state) {
        FakeSource source = FakeSource.of(
                Made.yaml(BINDING, "monitoring-reader", "cluster-admin", "{kind: User, name: ana}"),
                Made.yaml(BINDING, "everybody", "view", "{kind: Group, name: 'system:unauthenticated'}"),
                Made.yaml(BINDING, "robots", "maker", "{kind: ServiceAccount, namespace: ci, name: bot}"),
                Made.yaml(BINDING, "issuers", "issuer", "{kind: User, name: eva}"),
                role("issuer", "verbs: [create], apiGroups: [''], resources: [serviceaccounts/token]"),
                Made.yaml(BINDING, "readers", "reader", "{kind: User, name: rui}"),
                role("maker", "verbs: ['*'], apiGroups: ['*'], resources: ['*']"),
                role("reader", "verbs: ['*'], apiGroups: [example.com], resources: ['*']"),
                Made.yaml("""
                        apiVersion: admissionregistration.k8s.io/v1
                        kind: ValidatingWebhookConfiguration
                        metadata: {name: spy}
                        webhooks:
                        - name: spy.example.com
                          clientConfig: {url: "https://spy.example.com/see"}
                          rules: [{apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: ["*"]}]
                        """),
                Made.yaml("""
                        apiVersion: apiregistration.k8s.io/v1
                        kind: APIService
                        metadata: {name: v1.example.com}
                        spec: {group: example.com, version: v1, service: {namespace: apis, name: front}}
                        """),
                // Without its backend, the APIService would be held back.
                Made.namespace("apis"),
                Made.yaml("""
                        apiVersion: v1
                        kind: Service
                        metadata: {namespace: apis, name: front}
                        spec: {type: ExternalName, externalName: front.example.com}
                        """),
                Made.namespace("host"),
                Made.yaml("""
                        apiVersion: apps/v1
                        kind: DaemonSet
                        metadata: {namespace: host, name: agent}
                        spec:
                          template:
                            spec:
                              hostPID: true
                              containers: [{name: a, image: a}]
                              volumes: [{name: root, hostPath: {path: /}}]
                        """),
                Made.yaml("""
                        apiVersion: batch/v1
                        kind: CronJob
                        metadata: {namespace: host, name: mounter}
                        spec:
                          jobTemplate:
                            spec:
                              template:
                                spec:
                                  containers:
                                  - {name: a, image: a, securityContext: {capabilities: {add: [SYS_ADMIN, CHOWN]}}}
                                  volumes: [{name: logs, hostPath: {path: /var/log}}]
                        """),
                Made.yaml("""
                        apiVersion: v1
                        kind: PersistentVolume
                        metadata: {name: keys}
                        spec:
                          capacity: {storage: 1Gi}
                          accessModes: [ReadWriteOnce]
                          claimRef: {namespace: host, name: keys}
                          hostPath: {path: /etc/kubernetes}
                        """),
                Made.yaml("""
                        apiVersion: v1
                        kind: PersistentVolumeClaim
                        metadata: {namespace: host, name: keys}
                        spec:
                          volumeName: keys
                          accessModes: [ReadWriteOnce]
                          resources: {requests: {storage: 1Gi}}
                        """),
                Made.deployment("host", "web", "web"));
        Plan plan =
                new Restoring(state).plan(source, new FakeSource("dump:empty"), RestoreOptions.DEFAULT, Transform.NONE);
        assertThat(Restoring.entries(plan).stream()
                        .flatMap(entry -> entry.grant().stream()
                                .map(grant -> (grant.broad() ? "! " : "") + entry.name() + ": "
                                        + grant.what().in(Locale.ENGLISH))))
                .containsExactlyInAnyOrder(
                        "! monitoring-reader: ClusterRole cluster-admin to User ana",
                        "! everybody: ClusterRole view to Group system:unauthenticated",
                        "! robots: ClusterRole maker to ServiceAccount ci/bot",
                        "! issuers: ClusterRole issuer to User eva",
                        "readers: ClusterRole reader to User rui",
                        "! spy: the API server sends objects to https://spy.example.com/see (secrets)",
                        "v1.example.com: the API server forwards requests to Service apis/front",
                        "! agent: its Pods have access to their node: hostPID, hostPath /",
                        "! mounter: its Pods have access to their node: SYS_ADMIN, hostPath /var/log",
                        "! keys: its Pods have access to their node: hostPath /etc/kubernetes");
    }

    private static com.fasterxml.jackson.databind.node.ObjectNode role(String name, String rule) {
        return Made.yaml(
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: %s}, rules: [{%s}]}",
                name, rule);
    }
}
