package dev.jangada.backup.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.jangada.kube.model.Glob;
import dev.jangada.restore.apply.DeletionNotices;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules, on changes with exact times. {@code IncidentsTest} of the command line has a real cluster. */
@Tag("gate")
@Tag("continuous-backup")
class IncidentDetectorTest {

    private static final String CRD = "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com";
    private static final String OWNED = "\"ownerReferences\":[{\"kind\":\"Pod\"}]";

    private final List<Incident> reported = new ArrayList<>();
    private final List<Incident> ended = new ArrayList<>();
    private final IncidentDetector detector = new IncidentDetector(
            "t", new Exclusions(List.of(Glob.of("ci-*")), List.of(Glob.of("workflows"))), reported::add, ended::add);
    private final Script etcd = new Script(detector::accept);

    private List<String> commands() {
        return reported.stream()
                .map(incident -> String.join(" ", incident.restoreCommand("S"))
                        .replace("jangada restore --from S", "")
                        .strip())
                .toList();
    }

    @Test
    void aNamespaceIsReportedOnceWhileItsPodsStillStop() {
        etcd.delete("configmaps/shop/unused");
        etcd.pass(20);
        long good = etcd.revision;
        etcd.mark("namespaces/shop");
        etcd.delete("secrets/other/unrelated");
        etcd.pass(9);
        assertThat(reported).isEmpty();
        etcd.pass(1);
        assertThat(reported).singleElement().matches(Incident::isOngoing);

        etcd.pass(300);
        etcd.delete("pods/shop/web-", 3);
        etcd.delete("events/shop/e", 5);
        etcd.delete("configmaps/shop/c", 70);
        etcd.delete("configmaps/shop/kube-root-ca.crt");
        for (int i = 0; i < 12; i++) {
            etcd.mark("persistentvolumeclaims/shop/data" + i);
        }
        etcd.delete("persistentvolumeclaims/shop/data", 12);
        etcd.mark("namespaces/shop");
        etcd.delete("namespaces/shop");
        etcd.delete("persistentvolumes/pv", 12);
        etcd.pass(60);

        assertThat(commands()).containsExactly("-n shop");
        Incident incident = ended.getFirst();
        assertThat(incident.id()).isEqualTo(reported.getFirst().id());
        assertThat(incident.lastGoodRevision()).isEqualTo(good);
        assertThat(incident.counts())
                .containsExactly(
                        entry("configmaps", 70L),
                        entry("persistentvolumeclaims", 12L),
                        entry("persistentvolumes", 12L));
        assertThat(incident.affectsVolumes()).isTrue();
        assertThat(incident.title().in(Locale.ENGLISH)).isEqualTo("Namespace shop was deleted");
    }

    @Test
    void oneCommandThatDeletesSeveralThingsIsOneIncident() {
        etcd.delete("deployments/a/web");
        etcd.mark("namespaces/a");
        etcd.mark("namespaces/b");
        etcd.pass(10);
        etcd.mark("namespaces/c");
        etcd.pass(10);

        assertThat(commands()).containsExactly("-n a,b", "-n c");
        assertThat(reported.getFirst().lastGoodRevision()).isEqualTo(Script.FIRST_REVISION);
    }

    @Test
    void emptyNamespacesAndCrdsAreNoIncidents() {
        etcd.mark("namespaces/empty");
        etcd.mark(CRD);
        etcd.delete(CRD);
        etcd.pass(5);
        etcd.delete("serviceaccounts/empty/default");
        etcd.delete("namespaces/empty");
        etcd.pass(60);
        assertThat(reported).isEmpty();
    }

    @Test
    void aNamespaceThatWasStuckBeforeTheRecordingIsNoIncident() {
        etcd.put("namespaces/stuck", "{\"metadata\":{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}");
        etcd.pass(60);
        assertThat(reported).isEmpty();
    }

    @Test
    void aCrdIncludesWhatTheGarbageCollectorDeletes() {
        etcd.create("secrets/operator/key", OWNED);
        long good = etcd.revision;
        etcd.mark(CRD);
        etcd.delete("example.com/widgets/shop/w", 2);
        etcd.delete(CRD);
        etcd.delete("secrets/operator/key");
        etcd.pass(3);

        assertThat(commands()).containsExactly("-n operator,shop --include-cluster-resources");
        assertThat(reported.getFirst().lastGoodRevision()).isEqualTo(good);
        assertThat(reported.getFirst().deletedCrds()).containsExactly("widgets.example.com");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNamespaceThatARestoreDeletesIsNoIncidentButOthersAndItsSuccessorAre(boolean isEncrypted) {
        String notice = "leases/copy/" + DeletionNotices.NAMESPACE_NAME;
        etcd.create("leases/shop/" + DeletionNotices.NAME, "");
        etcd.create(notice, "");
        for (String name : List.of("copy", "shop")) {
            if (isEncrypted) {
                etcd.putEncrypted("namespaces/" + name);
            } else {
                etcd.mark("namespaces/" + name);
            }
            etcd.delete(notice);
            etcd.delete("configmaps/" + name + "/kube-root-ca.crt");
            etcd.delete("serviceaccounts/" + name + "/default");
            etcd.delete("pods/" + name + "/terminating");
            etcd.delete("namespaces/" + name);
        }
        etcd.pass(100);
        etcd.create("namespaces/copy", "");
        etcd.mark("namespaces/copy");
        etcd.delete("pods/copy/web");
        etcd.delete("namespaces/copy");
        etcd.pass(100);

        assertThat(ended)
                .map(incident -> String.join(",", incident.deletedNamespaces()))
                .containsExactly("shop", "copy");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30})
    void encryptedMarksAreInferred(int objects) {
        etcd.putEncrypted("namespaces/shop");
        etcd.create("configmaps/shop/new", "");
        long namespace = etcd.revision;
        etcd.putEncrypted("namespaces/shop");
        etcd.pass(5);
        etcd.delete("configmaps/shop/c", objects);
        etcd.delete("serviceaccounts/shop/default");
        etcd.putEncrypted("namespaces/shop");
        etcd.delete("namespaces/shop");
        etcd.pass(100);
        long crd = etcd.revision;
        etcd.putEncrypted(CRD);
        etcd.delete("example.com/widgets/w", objects);
        etcd.delete(CRD);
        etcd.pass(100);

        assertThat(ended).extracting(Incident::lastGoodRevision).containsExactly(namespace, crd);
        assertThat(ended).extracting(Incident::objects).containsOnly((long) objects);
        assertThat(ended.getFirst().deletedNamespaces()).containsExactly("shop");
        assertThat(commands().getLast())
                .isEqualTo("--include-kinds customresourcedefinitions.apiextensions.k8s.io,widgets.example.com");
    }

    @Test
    void tenOfAKindOrFiftyInAllAreAnIncident() {
        for (String kind : List.of("configmaps", "secrets", "deployments", "roles", "cronjobs")) {
            etcd.delete(kind + "/kube-system/x", 9);
        }
        etcd.delete("ingress/shop/x", 4);
        etcd.pass(30);
        assertThat(reported).isEmpty();
        etcd.delete("services/specs/shop/web");
        etcd.pass(100);
        etcd.delete("clusterroles/r", 9);
        etcd.pass(100);
        etcd.delete("clusterroles/s", 10);
        etcd.pass(3);

        assertThat(reported).extracting(Incident::objects).containsExactly(50L, 10L);
        assertThat(commands())
                .containsExactly(
                        "-n kube-system,shop --system-namespaces",
                        "--include-kinds clusterroles.rbac.authorization.k8s.io");
    }

    @Test
    void theMomentIsAfterTheObjectsWereCreated() {
        etcd.delete("configmaps/shop/earlier");
        for (int i = 0; i < 20; i++) {
            etcd.create("configmaps/shop/c" + i, "");
        }
        long good = etcd.revision;
        etcd.delete("configmaps/shop/c", 20);
        etcd.pass(3);
        // They are restored, and deleted again.
        for (int i = 0; i < 20; i++) {
            etcd.create("configmaps/shop/c" + i, "");
        }
        long again = etcd.revision;
        etcd.delete("configmaps/shop/c", 20);
        etcd.pass(3);

        assertThat(reported).extracting(Incident::lastGoodRevision).containsExactly(good, again);
        assertThat(reported).extracting(Incident::objects).containsOnly(20L);
    }

    @Test
    void aReportedIncidentHidesNothingThatItsCommandDoesNotRestore() {
        etcd.delete("secrets/a/s", 10);
        etcd.pass(3);
        etcd.delete("secrets/a/t", 10);
        etcd.delete("secrets/b/s", 10);
        etcd.pass(60);

        assertThat(commands()).containsExactly("-n a", "-n b");
        assertThat(ended).extracting(Incident::objects).containsExactly(20L, 10L);
    }

    @Test
    void aDeletionThatGoesOnIsReportedForTheWholeCluster() {
        for (int i = 0; i < 30; i++) {
            etcd.delete("secrets/team-" + (i / 20) + "/s" + i + "-", 10);
            etcd.pass(1);
        }
        etcd.pass(60);

        assertThat(commands()).containsExactly("");
        assertThat(ended.getFirst().objects()).isEqualTo(300);
        assertThat(ended.getFirst().restoreCommand("S")).endsWith("-n", "team-0,team-1");
    }

    @Test
    void routineDeletionsAreNoIncidents() {
        for (String key : List.of(
                "pods/a/p",
                "replicasets/a/r",
                "events/a/e",
                "leases/a/l",
                "jobs/a/j",
                "minions/n",
                "secrets/a/sh.helm.release.v1.web.v",
                "crd.projectcalico.org/ipamhandles/h",
                "wgpolicyk8s.io/policyreports/a/r",
                "argoproj.io/workflows/a/w",
                "configmaps/ci-7/c")) {
            etcd.delete(key, 60);
        }
        etcd.mark("namespaces/ci-7");
        for (int i = 0; i < 60; i++) {
            etcd.create("example.com/widgets/a/w" + i, OWNED);
            etcd.delete("configmaps/a/settings" + i + "-8mbdf7882g");
        }
        etcd.delete("example.com/widgets/a/w", 60);
        // Runs of a pipeline, five at a time.
        for (int i = 0; i < 1000; i++) {
            etcd.create("example.com/runs/a/r" + i, "");
            if (i >= 5) {
                etcd.delete("example.com/runs/a/r" + (i - 5));
            }
        }
        etcd.pass(60);
        assertThat(reported).isEmpty();
    }

    @Test
    void anUnusualPrefixIsLearnedAndOtherProgramsAreIgnored() {
        etcd.prefix = "/calico/";
        etcd.delete("ipam/v2/handle/h", 60);
        etcd.prefix = "/prod/k8s/";
        etcd.pass(100);
        etcd.delete("secrets/a/s", 10);
        etcd.pass(3);
        assertThat(commands()).containsExactly("-n a");
    }

    @Test
    void onlyTheNewestWritesAreRemembered() {
        for (int i = 0; i < 10; i++) {
            etcd.create("secrets/a/s" + i, OWNED);
        }
        for (int i = 0; i < WrittenObjects.MAX_OBJECTS; i++) {
            etcd.put("secrets/b/" + i, "");
        }
        etcd.delete("secrets/a/s", 10);
        etcd.pass(3);
        assertThat(commands()).containsExactly("-n a");
    }

    @Test
    void countsOmitWhatControllersManageAndBeginWithSecrets() {
        etcd.mark("namespaces/shop");
        etcd.delete("secrets/shop/db");
        for (String kind : List.of("pods", "services/endpoints", "replicasets", "endpointslices", "configmaps")) {
            etcd.delete(kind + "/shop/x", 5);
        }
        etcd.delete("namespaces/shop");
        etcd.pass(60);
        etcd.mark("namespaces/bare");
        etcd.delete("pods/bare/p");
        etcd.delete("namespaces/bare");
        etcd.pass(60);

        assertThat(ended.getFirst().countsSentence().in(Locale.ENGLISH))
                .isEqualTo("6 objects: secrets (1), configmaps (5).");
        assertThat(ended.getLast().countsSentence().message()).isEqualTo(IncidentMessage.NO_OBJECTS);
    }
}
