package dev.jangada.drill.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.drill.Drill;
import dev.jangada.drill.DrillLab;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the tests with real versions share. */
final class UpgradeLab {

    private UpgradeLab() {}

    static void post(ControlPlane cluster, String collection, String yaml) {
        var _ = cluster.api().post(collection, KubeYaml.read(yaml));
    }

    /** A request for programs of the lab, with the cluster itself as the running one. */
    static UpgradeRequest request(ControlPlane cluster, String version, String apiServer, Optional<String> etcd) {
        var context = new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live");
        return new UpgradeRequest(
                version,
                () -> ProgramSource.file(Program.API_SERVER, Parts.path(apiServer)),
                etcd.map(part -> ProgramSource.file(Program.ETCD, Parts.path(part))),
                Map.of(DrillLab.NODE, () -> LiveCluster.open(context)));
    }

    static UpgradeReport rehearse(Drill drill, UpgradeRequest request) {
        assertThat(drill.controlPlane()).as("%s", drill.report()).isPresent();
        return UpgradeRehearsal.run(drill, request, _ -> {});
    }

    /** Each difference of a severity, as its code and subject. */
    static List<String> found(UpgradeReport report, Severity severity) {
        return report.differences(severity).stream()
                .map(each -> each.message().code() + " " + each.subject())
                .toList();
    }

    static Difference only(UpgradeReport report, UpgradeMessage message) {
        List<Difference> matching = report.differences().stream()
                .filter(each -> each.message().message() == message)
                .toList();
        assertThat(matching).as("%s", report).hasSize(1);
        return matching.getFirst();
    }
}
