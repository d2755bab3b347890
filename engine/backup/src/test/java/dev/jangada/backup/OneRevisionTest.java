package dev.jangada.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.play.Differences;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups through the API of a cluster that changes meanwhile. */
@Tag("release")
@Tag("backup")
@Standalone
final class OneRevisionTest extends OnShore {

    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void underConstantWritesItEqualsTheSnapshotAtItsRevision() {
        define("Rope");
        Map<String, String> collections = Map.of(
                "ConfigMap", "/api/v1/namespaces/default/configmaps",
                "Secret", "/api/v1/namespaces/default/secrets",
                "ServiceAccount", "/api/v1/namespaces/default/serviceaccounts",
                "Rope", path("Rope"));
        var rounds = new AtomicInteger();
        var stop = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    while (!stop.get()) {
                        int round = rounds.get();
                        collections.forEach((kind, path) -> {
                            cluster.api().post(path, object(kind, "w-" + round));
                            if (round % 3 == 2) {
                                cluster.api().delete(path + "/w-" + (round - 1));
                            }
                        });
                        rounds.incrementAndGet();
                    }
                },
                work -> Thread.ofPlatform().start(work));
        CreatedBackup created;
        try (LiveSource live = shore.live()) {
            Wait.until(TIMEOUT, () -> rounds.get() > 3, () -> new IllegalStateException("nothing is written"));
            created = backups.create(shore.order(Optional.empty(), Optional.of(live)));
        } finally {
            stop.set(true);
            writer.join();
        }

        BackupManifest manifest = backups.manifest(created.backup());
        assertThat(manifest.gaps()).isEmpty();
        assertThat(manifest.kindsAtOtherRevisions()).isEmpty();
        long revision = Long.parseLong(manifest.revision().orElseThrow());
        assertThat(cluster.etcd().revision()).as("writes during the backup").isGreaterThan(revision + 4);
        var reading = new EtcdReadOptions(EncryptionConfiguration.NONE, Optional.empty(), shore.work());
        try (BackupSource listed = backups.open(created.backup());
                EtcdSource stored = backups.openEtcd(create(), OptionalLong.of(revision), reading)) {
            assertThat(Differences.between(stored, listed)).isEmpty();
            assertThat(listed.has(listed.kinds().find("ropes").getFirst(), "default", "w-0"))
                    .isTrue();
        }
    }

    @Test
    void definitionsThatComeOrGoAfterDiscoveryCount() {
        define("Sail");
        define("Anchor");
        ObjectNode held = object("Anchor", "held");
        held.withObject("/metadata").putArray("finalizers").add("boats.example/hold");
        cluster.api().post(path("Anchor"), held);
        try (LiveSource live = shore.live()) {
            define("Mast");
            cluster.api().post(path("Mast"), object("Mast", "main"));
            cluster.api().delete(DEFINITIONS + "/sails.boats.example");
            cluster.api().delete(DEFINITIONS + "/anchors.boats.example");
            Wait.until(
                    TIMEOUT,
                    () -> !cluster.api().answers(DEFINITIONS + "/sails.boats.example")
                            && !cluster.api()
                                    .get("/apis/boats.example/v1")
                                    .findValuesAsText("name")
                                    .contains("sails"),
                    () -> new IllegalStateException("the definition stays"));

            BackupManifest manifest = backups.create(shore.order(Optional.empty(), Optional.of(live)))
                    .manifest();

            assertThat(manifest.gaps()).isEmpty();
            assertThat(manifest.oneMoment()).isTrue();
            assertThat(manifest.kinds().stream()
                            .collect(Collectors.toMap(kind -> kind.kind().kind(), BackedUpKind::objects)))
                    .containsEntry("Mast", 1L)
                    .as("a definition that is being deleted")
                    .containsEntry("Anchor", 1L)
                    .doesNotContainKey("Sail");
        }
    }

    @Test
    void afterACompactionTheRemainingKindsAreReadAsTheyAreNow() {
        try (LiveSource live = shore.live()) {
            ObjectSource then = live.atOneRevision(OptionalLong.empty(), Selection.ALL, _ -> true);
            cluster.api().post("/api/v1/namespaces/default/configmaps", object("ConfigMap", "later"));
            cluster.etcd().compact();

            // Events are not cached, so the server has no snapshot of them either.
            ReadResult events = then.read(then.kinds().find("events").getFirst(), Selection.ALL, _ -> {});

            ObjectNode later = cluster.api().get("/api/v1/namespaces/default/configmaps/later");
            assertThat(Long.parseLong(events.resourceVersions().getFirst()))
                    .isGreaterThanOrEqualTo(
                            later.at("/metadata/resourceVersion").asLong());
        }
    }

    @Test
    void aUserOfOneNamespaceGetsOneRevisionToo() {
        var _ = cluster.kubectl("create", "namespace", "tenant").orFail();
        var _ = cluster.kubectl(
                        "-n", "tenant", "create", "rolebinding", "own", "--clusterrole=cluster-admin", "--user=ana")
                .orFail();
        Selection own = Selection.ALL.withNamespaces(List.of(Glob.of("tenant")), List.of());
        var access = new KubeconfigContext(Optional.of(cluster.kubeconfig("ana")), Optional.empty(), "live");
        try (LiveSource live = LiveCluster.open(access)) {
            ObjectSource then = live.atOneRevision(OptionalLong.empty(), own, own::wants);
            cluster.api().post("/api/v1/namespaces/tenant/secrets", object("Secret", "later"));

            List<ReadResult> results = Stream.of("namespaces", "secrets", "rolebindings")
                    .map(name -> then.read(then.kinds().find(name).getFirst(), own, _ -> {}))
                    .toList();

            assertThat(results).extracting(ReadResult::objects).containsExactly(1L, 0L, 1L);
            assertThat(results)
                    .extracting(ReadResult::resourceVersions)
                    .containsOnly(results.getLast().resourceVersions());
        }
    }

    private static String path(String kind) {
        return "/apis/boats.example/v1/namespaces/default/" + kind.toLowerCase(Locale.ROOT) + "s";
    }

    private static ObjectNode object(String kind, String name) {
        boolean isBuiltin = List.of("ConfigMap", "Secret", "ServiceAccount").contains(kind);
        ObjectNode object = Json.object()
                .put("apiVersion", isBuiltin ? "v1" : "boats.example/v1")
                .put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    private void define(String kind) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        cluster.api()
                .post(
                        DEFINITIONS,
                        KubeObject.of("""
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"%s.boats.example"},
                 "spec":{"group":"boats.example","scope":"Namespaced","names":{"kind":"%s","plural":"%s"},
                 "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}
                """.formatted(plural, kind, plural).getBytes(StandardCharsets.UTF_8))
                                .tree());
        cluster.awaitEstablished(plural + ".boats.example");
    }
}
