package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.webhook.WebhookServer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What can stand in the way of writes: webhooks, rights, quotas, ports. */
@Tag("release")
@Tag("restore")
@Standalone
class ObstacleTest extends OwnTarget {

    @Test
    void aWebhookThatIsDownIsFoundBeforeTheFirstWrite() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            webhooks.register(cluster, "down", "secrets");
            webhooks.down();
            FakeSource source = FakeSource.of(Made.namespace("hooked"), Made.configMap("hooked", "map", "a"));
            for (int i = 0; i < 30; i++) {
                source.add(Made.yaml("{apiVersion: v1, kind: Secret, metadata: {namespace: hooked, name: s-%d}}", i));
            }
            Plan plan = restoring.plan(source, cluster, in("hooked"));
            assertThat(plan.header().obstacles()).singleElement().satisfies(why -> {
                assertThat(why.message()).isEqualTo(RestoreMessage.WEBHOOK_DOWN);
                assertThat(why.arguments()).contains("secrets");
            });
            assertThatThrownBy(() -> restoring.apply(plan, source, cluster))
                    .isInstanceOfSatisfying(Problem.class, problem -> {
                        assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED);
                        assertThat(problem.in(Locale.of("pt", "BR"))).contains("O webhook de admissão");
                    });
            assertThat(isThere(Made.namespace("hooked"))).isFalse();
            // Nothing of it is needed.
            assertThat(restoring
                            .plan(FakeSource.of(Made.namespace("bare")), cluster, in("bare"))
                            .header()
                            .obstacles())
                    .isEmpty();

            Plan all = restoring.plan(source, cluster, in("hooked").with(Set.of(RestoreFlag.IGNORE_WEBHOOKS)));
            RestoreReport report = restoring.apply(all, source, cluster);
            assertThat(report.failures())
                    .hasSize(30)
                    .allMatch(failure -> failure.reason().arguments().getFirst().contains("failed calling webhook"));
            assertThat(report.complete()).isFalse();
            assertThat(isThere(Made.configMap("hooked", "map", ""))).isTrue();
            webhooks.up();
            assertThat(restoring.apply(all, source, cluster).complete()).isTrue();
            webhooks.unregister(cluster, "down");
        }
    }

    @Test
    void aWebhookThatWillNotBeAskedIsNone() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            post(Made.namespace("asked"));
            webhooks.register(cluster, "choosy", "limitranges", "storageclasses.storage.k8s.io");
            webhooks.down();
            ObjectNode range = Made.yaml("{apiVersion: v1, kind: LimitRange, metadata: {namespace: asked, name: r,"
                    + " labels: {team: a}}, spec: {limits: [{type: Pod, max: {cpu: '2'}}]}}");
            ObjectNode fast = Made.yaml("{apiVersion: storage.k8s.io/v1, kind: StorageClass,"
                    + " metadata: {name: choosy}, provisioner: example.com/p}");
            FakeSource source = FakeSource.of(Made.namespace("asked"), range, fast);
            assertThat(obstacles(source)).containsExactly("limitranges, storageclasses.storage.k8s.io");
            // Of these the first is about objects of namespaces only.
            select("namespaceSelector: {matchLabels: {team: b}}");
            assertThat(obstacles(source)).containsExactly("storageclasses.storage.k8s.io");
            select("namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In,"
                    + " values: [asked]}]}, objectSelector: {matchExpressions: [{key: team, operator: Exists}]}");
            assertThat(obstacles(source)).containsExactly("limitranges");
            select("objectSelector: {matchExpressions: [{key: team, operator: NotIn, values: [a]},"
                    + " {key: team, operator: Exists}]}");
            assertThat(obstacles(source)).isEmpty();
            select("matchConditions: [{name: never, expression: \"object.metadata.name == 'none'\"}]");
            assertThat(obstacles(source)).isEmpty();
            select("matchConditions: [{name: always, expression: \"object.metadata.name == 'r'\"}]");
            assertThat(obstacles(source)).containsExactly("limitranges, storageclasses.storage.k8s.io");
            webhooks.unregister(cluster, "choosy");
        }
    }

    private List<String> obstacles(FakeSource source) {
        RestoreOptions options = in("asked").with(Set.of(RestoreFlag.INCLUDE_CLUSTER_RESOURCES));
        return restoring.plan(source, cluster, options).header().obstacles().stream()
                .map(why -> why.arguments().getLast())
                .toList();
    }

    /** Gives all webhooks of the configuration these selectors and no others. */
    private void select(String fields) {
        String path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/choosy";
        ObjectNode configuration = api.get(path);
        for (var webhook : configuration.path("webhooks")) {
            ((ObjectNode) webhook).remove(List.of("namespaceSelector", "objectSelector", "matchConditions"));
            ((ObjectNode) webhook).setAll(Made.yaml("{" + fields + "}"));
        }
        api.put(path, configuration);
    }

    @Test
    void aWebhookThatRefusesSomeIsQuoted() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            webhooks.register(cluster, "picky", "services");
            webhooks.objection(
                    review -> review.name().startsWith("bad") ? Optional.of("no bad names here") : Optional.empty());
            FakeSource source = FakeSource.of(Made.namespace("picky"));
            for (String name : new String[] {"bad-1", "bad-2", "good"}) {
                source.add(Made.yaml(
                        "{apiVersion: v1, kind: Service, metadata: {namespace: picky, name: %s},"
                                + " spec: {ports: [{port: 80}]}}",
                        name));
            }
            RestoreReport report = restoring.run(source, cluster, in("picky"));
            assertThat(report.failures())
                    .hasSize(2)
                    .allMatch(failure -> failure.object().name().startsWith("bad")
                            && failure.reason().arguments().getFirst().contains("no bad names here"));
            assertThat(report.complete()).isFalse();
            assertThat(api.answers("/api/v1/namespaces/picky/services/good")).isTrue();
            webhooks.unregister(cluster, "picky");
        }
    }

    private Path user(String name, String... rules) {
        ObjectNode role = Made.yaml(
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: %s}, rules: [%s]}",
                name, String.join(", ", rules));
        post(role);
        post(Made.yaml(
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: %s},"
                        + " roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %s},"
                        + " subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %s}]}",
                name, name, name));
        awaitAccess(name, "default");
        return cluster.kubeconfig(name);
    }

    @Test
    void whoMayOnlyReadCanPlanAndIsToldThatHeMayNotWrite() {
        Path reader = user("reader", "{apiGroups: ['*'], resources: ['*'], verbs: [get, list, watch]}");
        FakeSource source = FakeSource.of(Made.namespace("read"), Made.configMap("read", "map", "a"));
        post(Made.namespace("readable"));
        post(Made.configMap("readable", "map", "old"));
        source.add(Made.namespace("readable")).add(Made.configMap("readable", "map", "new"));
        RestoreOptions options = in("read*");
        Plan plan = restoring.plan(source, reader, options);
        assertThat(plan.header().incomplete()).isEmpty();
        assertThat(plan.header().count(Action.CREATE)).isEqualTo(2);
        RestoreReport report = restoring.apply(plan, source, reader);
        assertThat(report.failures())
                .hasSize(2)
                .allMatch(failure -> failure.reason().arguments().getFirst().contains("forbidden"));
        assertThat(isThere(Made.namespace("read"))).isFalse();
        Plan replace = restoring.plan(source, reader, options.with(ExistingPolicy.RECREATE));
        assertThat(Restoring.entries(replace).stream().filter(entry -> entry.action() == Action.CANNOT))
                .singleElement()
                .satisfies(entry -> assertThat(
                                entry.reason().orElseThrow().arguments().getFirst())
                        .contains("forbidden"));
    }

    @Test
    void aWorkloadIsRestoredWithoutThePermissionToListItsPvcs() {
        post(Made.namespace("mounting"));
        Path deployer = user(
                "deployer", "{apiGroups: ['', apps], resources: [namespaces, configmaps, deployments], verbs: ['*']}");
        ObjectNode web = Made.deployment("mounting", "web", "a");
        web.withArray("/spec/template/spec/volumes")
                .add(Made.yaml("{name: data, persistentVolumeClaim: {claimName: data}}"));
        FakeSource source = FakeSource.of(web);
        RestoreOptions options = RestoreOptions.DEFAULT.with(
                namespaces("mounting").withKinds(List.of(dev.jangada.kube.model.Glob.of("deployments")), List.of()));

        Plan plan = restoring.plan(source, deployer, options);

        assertThat(plan.header().incomplete()).isEmpty();
        assertThat(entry(plan, "web").consequences())
                .noneMatch(each -> each.detail().contains("persistentvolumeclaims"));
        assertThat(restoring.apply(plan, source, deployer).complete()).isTrue();
        assertThat(isThere(web)).isTrue();
    }

    @Test
    void whoMayNotListSomeKindsIsTold() {
        Path blind = user("blind", "{apiGroups: [''], resources: [namespaces, configmaps], verbs: ['*']}");
        FakeSource source = FakeSource.of(
                Made.namespace("blind"),
                Made.configMap("blind", "map", "a"),
                Made.yaml("{apiVersion: v1, kind: Secret, metadata: {namespace: blind, name: s}}"));
        RestoreOptions options = RestoreOptions.DEFAULT.with(namespaces("blind")
                .withKinds(
                        List.of(
                                dev.jangada.kube.model.Glob.of("namespaces"),
                                dev.jangada.kube.model.Glob.of("configmaps"),
                                dev.jangada.kube.model.Glob.of("secrets")),
                        List.of()));
        Plan plan = restoring.plan(source, blind, options);
        assertThat(plan.header().incomplete()).singleElement().asString().contains("secrets", "forbidden");
        RestoreReport report = restoring.apply(plan, source, blind);
        assertThat(report.failures()).isEmpty();
        assertThat(report.complete()).isFalse();
        assertThat(isThere(Made.configMap("blind", "map", ""))).isTrue();
    }

    @Test
    void aQuotaThatIsTooSmallIsQuoted() {
        ObjectNode quota = Made.yaml("{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: quota, name: few},"
                + " spec: {hard: {count/configmaps: '4'}}}");
        post(Made.namespace("quota"));
        post(quota);
        until(() -> !live(quota).at("/status/used").isEmpty(), "the quota is counted");
        FakeSource source = FakeSource.of(Made.namespace("quota"));
        for (int i = 0; i < 10; i++) {
            source.add(Made.configMap("quota", "m-" + i, "a"));
        }
        RestoreReport report = restoring.run(source, cluster, in("quota"));
        assertThat(report.complete()).isFalse();
        assertThat(report.failures())
                .isNotEmpty()
                .allMatch(failure -> failure.reason().arguments().getFirst().contains("exceeded quota: few"));
        assertThat(report.count(Outcome.CREATED) + report.failures().size()).isEqualTo(10);
    }

    @Test
    void whoHasTheNodePortIsSaid() {
        post(Made.namespace("ports"));
        post(Made.yaml("{apiVersion: v1, kind: Service, metadata: {namespace: ports, name: first},"
                + " spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}}"));
        FakeSource source = FakeSource.of(
                Made.namespace("ports"),
                Made.yaml("{apiVersion: v1, kind: Service, metadata: {namespace: ports, name: second},"
                        + " spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}}"));
        assertThat(restoring.run(source, cluster, in("ports")).failures())
                .extracting(RestoreReport.Failure::reason)
                .containsExactly(Reason.of(RestoreMessage.NODE_PORT_TAKEN, "30080", "ports/first"));
        ObjectNode first = Made.yaml("{apiVersion: v1, kind: Service, metadata: {namespace: ports, name: first}}");
        String address = live(first).at("/spec/clusterIP").asText();
        ObjectNode third = Made.yaml(
                "{apiVersion: v1, kind: Service, metadata: {namespace: ports, name: third},"
                        + " spec: {clusterIP: %s, clusterIPs: [%s], ports: [{port: 80}]}}",
                address, address);
        FakeSource same = FakeSource.of(Made.namespace("ports"), third);
        assertThat(restoring
                        .run(same, cluster, in("ports").with(Set.of(RestoreFlag.KEEP_SERVICE_ADDRESSES)))
                        .failures())
                .extracting(RestoreReport.Failure::reason)
                .containsExactly(Reason.of(RestoreMessage.ADDRESS_TAKEN, address, "ports/first"));
        assertThat(restoring.run(same, cluster, in("ports")).failures()).isEmpty();
    }

    /** Such a Service has no endpoints, and the server calls it all the same. */
    @Test
    void aWebhookBehindAnExternalNameIsTried() {
        try (WebhookServer webhooks = WebhookServer.start()) {
            post(Made.namespace("outside"));
            post(Made.yaml("{apiVersion: v1, kind: Service, metadata: {namespace: outside, name: webhooks},"
                    + " spec: {type: ExternalName, externalName: localhost}}"));
            webhooks.register(cluster, "external", "limitranges");
            String path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/external";
            ObjectNode configuration = api.get(path);
            ObjectNode client = (ObjectNode) configuration.at("/webhooks/0/clientConfig");
            var url = java.net.URI.create(client.remove("url").asText());
            client.putObject("service")
                    .put("namespace", "outside")
                    .put("name", "webhooks")
                    .put("port", url.getPort())
                    .put("path", url.getPath());
            api.put(path, configuration);
            ObjectNode range = Made.yaml("{apiVersion: v1, kind: LimitRange, metadata: {namespace: asked, name: x},"
                    + " spec: {limits: [{type: Pod, max: {cpu: '2'}}]}}");
            FakeSource source = FakeSource.of(Made.namespace("asked"), range);
            assertThat(obstacles(source)).isEmpty();
            webhooks.down();
            assertThat(obstacles(source)).containsExactly("limitranges");
            webhooks.unregister(cluster, "external");
        }
    }

    /** The server calls that an internal error, as if it passed. */
    @Test
    void whoHasThePortForHealthChecksIsSaid() {
        post(Made.namespace("health"));
        post(Made.yaml("{apiVersion: v1, kind: Service, metadata: {namespace: health, name: first},"
                + " spec: {type: NodePort, ports: [{port: 80, nodePort: 30090}]}}"));
        FakeSource source = FakeSource.of(
                Made.namespace("health"),
                Made.yaml("{apiVersion: v1, kind: Service, metadata: {namespace: health, name: second},"
                        + " spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30090,"
                        + " ports: [{port: 80}]}}"));
        assertThat(restoring.run(source, cluster, in("health")).failures())
                .extracting(RestoreReport.Failure::reason)
                .containsExactly(Reason.of(RestoreMessage.NODE_PORT_TAKEN, "30090", "health/first"));
    }

    /** Its controller counts new kinds late, unless the quota changes. */
    @Test
    void aQuotaThatHasNotCountedYetIsMadeToCount() {
        FakeSource source = FakeSource.of(
                Made.namespace("counted"),
                Made.yaml("{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: counted, name: few},"
                        + " spec: {hard: {count/deployments.apps: '9'}}}"),
                Made.deployment("counted", "web", "a"));
        Plan plan = restoring.plan(source, cluster, in("counted"));
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            proxy.inject(request -> {
                boolean counted = proxy.writes().stream()
                        .anyMatch(exchange -> exchange.request().method().equals("PATCH")
                                && exchange.request().path().endsWith("/resourcequotas/few"));
                return !counted
                                && request.method().equals("POST")
                                && request.path().endsWith("/deployments")
                        ? new Fault.Refuse(
                                403,
                                "Forbidden",
                                Duration.ZERO,
                                "deployments.apps \"web\" is forbidden: status unknown for quota: few, resources: count/deployments.apps")
                        : Fault.NONE;
            });
            assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures())
                    .isEmpty();
        }
        assertThat(restoring.awaited).extracting(Reason::message).contains(RestoreMessage.AWAITING_QUOTA);
        assertThat(api.get("/api/v1/namespaces/counted/resourcequotas/few")
                        .at("/spec/hard")
                        .size())
                .isEqualTo(1);
    }

    /** The tokens controller deletes it where the account is not there yet. */
    @Test
    void aSecretThatAsksForATokenGetsANewOne() {
        ObjectNode asking = Made.yaml("{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,"
                + " metadata: {namespace: tokens, name: key, annotations: {kubernetes.io/service-account.name: robot}},"
                + " data: {token: b2xk}}");
        FakeSource source = FakeSource.of(
                Made.namespace("tokens"),
                asking,
                Made.yaml("{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: tokens, name: robot}}"));
        assertThat(restoring.run(source, cluster, in("tokens")).failures()).isEmpty();
        until(() -> live(asking).at("/data/token").asText().length() > 100, "a token");
    }

    @Test
    void whatOnlyRecreatingChangesIsSaid() {
        post(Made.namespace("fixed"));
        ObjectNode map = Made.configMap("fixed", "map", "old");
        map.put("immutable", true);
        post(map);
        FakeSource source = FakeSource.of(Made.namespace("fixed"), Made.configMap("fixed", "map", "new"));
        Plan plan = restoring.plan(source, cluster, in("fixed").with(ExistingPolicy.REPLACE));
        assertThat(entry(plan, "map").reason().orElseThrow().message()).isEqualTo(RestoreMessage.REFUSED_AS_IMMUTABLE);
    }
}
