package dev.jangada.operations.recover.certificates;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.operations.restore.hosts.HostsOfPlatform;
import dev.jangada.problem.Problem;
import dev.jangada.repair.certificates.CertificateRepair;
import dev.jangada.repair.certificates.ClusterCertificates;
import dev.jangada.repair.certificates.RenewalRequest;
import dev.jangada.repair.procedure.RepairPlan;
import java.util.List;
import java.util.Optional;

/** Lists the certificates on the hosts of a cluster, and plans their renewal. Neither needs the API server. */
public final class Certificates {

    private Certificates() {}

    /**
     * Reads the certificates of all hosts, including workers.
     *
     * @throws Problem if the cluster has no hosts
     */
    public static ClusterCertificates list(Cluster cluster) {
        ClusterHosts all = HostsOfPlatform.require(cluster);
        List<Host> main = Procedures.withEtcdOrControlPlane(all);
        List<Host> workers =
                all.hosts().stream().filter(host -> !main.contains(host)).toList();
        try (SshConnector ssh = cluster.hosts().connector(all, Procedures.CONNECT_TIMEOUT);
                HostConnections hosts = HostConnections.connect(main, workers, ssh::connect)) {
            return ClusterCertificates.read(hosts, _ -> Optional.empty());
        }
    }

    /**
     * Plans a renewal, which {@code recover} then runs, resumes or aborts like a repair.
     *
     * @throws Problem if the request names an unknown host, or another procedure has not finished
     */
    public static RepairPlan planRenewal(Recover recover, RenewalRequest request) {
        return recover.planMaintenance((diagnosis, draft) -> CertificateRepair.planRenewal(request, diagnosis, draft));
    }
}
