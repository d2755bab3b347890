package dev.jangada.backup.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The complete loss of something small is an incident, and ordinary churn is not. */
@Tag("gate")
@Tag("continuous-backup")
class NamespaceLossesTest {

    private final List<Incident> reported = new ArrayList<>();
    private final IncidentDetector detector = new IncidentDetector("t", Exclusions.NONE, reported::add, _ -> {});
    private final Script etcd = new Script(detector::accept);

    /** States what a backup at a revision has in namespace shop. */
    private void backUp(long revision, Map<String, Integer> objects, String... unknown) {
        var counts = new HashMap<ObjectCounts.Group, Integer>();
        objects.forEach((resource, count) -> counts.put(new ObjectCounts.Group(resource, "shop"), count));
        detector.counted(new ObjectCounts.Counted(revision, counts, Set.of(unknown)));
    }

    private void create(String key, int count) {
        for (int i = 0; i < count; i++) {
            etcd.create(key + i, "");
        }
    }

    @Test
    void anUninstalledApplicationIsOneIncidentFromItsFirstDeletion() {
        backUp(etcd.revision, Map.of("deployments.apps", 6));
        etcd.delete("configmaps/shop/unrelated");
        etcd.pass(30);
        long good = etcd.revision;
        etcd.delete("services/specs/shop/s", 6);
        etcd.delete("deployments/shop/d", 6);
        etcd.delete("configmaps/shop/c", 6);
        etcd.delete("pods/shop/p", 6);
        etcd.pass(5);
        etcd.pass(600);

        assertThat(reported).singleElement().satisfies(incident -> {
            assertThat(incident.lastGoodRevision()).isEqualTo(good);
            assertThat(incident.objects()).isEqualTo(18);
            assertThat(incident.restoreCommand("S")).endsWith("S", "-n", "shop");
        });
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "3, 2, 1", "4, 2, 0", "30, 9, 0"})
    void moreThanHalfOfTheWorkloadsAreAnIncident(int workloads, int deleted, int incidents) {
        backUp(etcd.revision, Map.of("deployments.apps", deleted, "statefulsets.apps", workloads - deleted));
        etcd.delete("deployments/shop/d", deleted);
        etcd.pass(5);
        assertThat(reported).hasSize(incidents);
    }

    @Test
    void threeOldPvcsAreAnIncidentEvenWithoutCounts() {
        create("persistentvolumeclaims/shop/scratch", 5);
        etcd.delete("persistentvolumeclaims/shop/scratch", 5);
        etcd.pass(100);
        long good = etcd.revision;
        for (int i = 0; i < 3; i++) {
            assertThat(reported).isEmpty();
            etcd.mark("persistentvolumeclaims/shop/data" + i);
            etcd.delete("persistentvolumeclaims/shop/data" + i);
            etcd.pass(200);
        }
        assertThat(reported)
                .singleElement()
                .matches(Incident::affectsVolumes)
                .extracting(Incident::lastGoodRevision)
                .isEqualTo(good);
    }

    @ParameterizedTest
    @CsvSource({"27, 65, '', 1", "33, 400, '', 1", "34, 65, '', 0", "27, 1000, '', 0", "27, 65, configmaps, 0"})
    void nearlyAllOfAKindInWavesAreAnIncident(int objects, int pause, String unknown, int incidents) {
        backUp(etcd.revision, Map.of("configmaps", objects), unknown);
        for (int wave = 0; wave < 3; wave++) {
            etcd.delete("configmaps/shop/wave" + wave + "-", 9);
            etcd.pass(wave < 2 ? pause : 5);
        }
        assertThat(reported)
                .hasSize(incidents)
                .allMatch(incident -> incident.lastGoodRevision() == Script.FIRST_REVISION && incident.objects() == 27);
    }

    @Test
    void upgradesAndShortLivedNamespacesAreNoIncidents() {
        backUp(etcd.revision, Map.of("deployments.apps", 2));
        // Helm creates renamed objects before it deletes the old ones.
        create("deployments/shop/v2-", 2);
        etcd.delete("deployments/shop/v1-", 2);
        etcd.pass(1000);
        etcd.pass(3600);
        // kubectl replace --force
        etcd.delete("deployments/shop/v2-", 2);
        etcd.pass(2);
        create("deployments/shop/v2-", 2);
        etcd.pass(100);
        create("deployments/default/try", 2);
        etcd.delete("deployments/default/try", 2);
        etcd.delete("jobs/shop/j", 30);
        etcd.delete("replicasets/shop/r", 30);

        etcd.create("namespaces/review", "");
        create("deployments/review/d", 3);
        create("persistentvolumeclaims/review/data", 3);
        etcd.pass(1800);
        etcd.delete("deployments/review/d", 3);
        etcd.delete("persistentvolumeclaims/review/data", 3);
        etcd.pass(100);

        assertThat(reported).isEmpty();
    }

    @Test
    void aBackupThatIsCountedLateIncludesTheChangesSince() {
        long revision = etcd.revision;
        create("deployments/shop/new", 3);
        backUp(revision, Map.of("deployments.apps", 1));
        etcd.delete("deployments/shop/old");
        etcd.pass(100);
        assertThat(reported).isEmpty();

        etcd.delete("deployments/shop/new", 3);
        etcd.pass(5);
        assertThat(reported).hasSize(1);
    }

    @Test
    void aMassDeletionIsNotReportedAgainAsALoss() {
        backUp(etcd.revision, Map.of("deployments.apps", 12));
        etcd.delete("deployments/shop/d", 12);
        etcd.pass(100);
        assertThat(reported).hasSize(1);
    }
}
