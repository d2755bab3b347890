package dev.jangada.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.restore.NewCluster;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.planner.Choices;
import dev.jangada.recovery.planner.RecoveryPlanner;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.source.SourceFiles;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.survey.Survey;
import dev.jangada.recovery.survey.SurveyListener;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Recoveries of a cluster in the lab, as the command runs them, from a folder of its own. */
final class LabRecovery implements AutoCloseable {

    private static final String GENERATED = "/generated/";

    private final Path folder;
    private final ClusterPki pki;
    private final SshConnector connector;
    private final ProcedureStore<RecoveryPlan> recoveries;
    final HostConnections hosts;

    /** Connects to all hosts. */
    LabRecovery(HostCluster cluster, Path folder) {
        this(cluster, folder, ClusterPki.NONE);
    }

    /** The same for snapshots of a backup that has CAs and keys, too. */
    LabRecovery(HostCluster cluster, Path folder, ClusterPki pki) {
        this(cluster, folder, pki, Duration.ofSeconds(20));
    }

    /**
     * Connects to all hosts.
     *
     * @param limit after which a host that does not answer is given up
     */
    LabRecovery(HostCluster cluster, Path folder, ClusterPki pki, Duration limit) {
        this.folder = folder;
        this.pki = pki;
        this.recoveries = new ProcedureStore<>(folder.resolve("recoveries"), Recovery::readPlan);
        KubesprayInventory inventory = KubesprayInventory.read(
                cluster.inventory(), folder, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, warning -> {});
        this.connector = new SshConnector(
                new SshUser("root", folder, Map.of()),
                SshPrompt.nobody(warning -> {}),
                Map.of(),
                Optional.empty(),
                limit);
        this.hosts = HostConnections.connect(inventory.hosts(), List.of(), connector::connect);
    }

    /** Copies snapshots of etcd; what a backup adds to them is tested with the command. */
    private record SnapshotFiles(ClusterPki present) implements SourceFiles {

        @Override
        public void copy(String source, Path to) {
            try {
                Files.copy(Path.of(source.substring("etcd:".length())), to);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public ClusterPki pki(String source) {
            return present;
        }
    }

    /** Writes, overwrites and deletes keys as a seed decides, and returns what is left of them. */
    static JsonNode generate(EtcdGateway member, long seed) {
        var random = new Random(seed);
        for (int transaction = 0; transaction < 10; transaction++) {
            Map<String, byte[]> values = new HashMap<>();
            for (int i = 0; i < 30; i++) {
                byte[] value = new byte[random.nextInt(4_000)];
                random.nextBytes(value);
                values.put(GENERATED + random.nextInt(150), value);
            }
            member.put(values);
            member.delete(GENERATED + random.nextInt(150));
        }
        return generated(member);
    }

    /** What a member has of the generated keys, with the revisions of each. */
    static JsonNode generated(EtcdGateway member) {
        return member.range(GENERATED).path("kvs");
    }

    /** Destroys the data of a member. */
    static void loseMember(HostCluster cluster, String host) {
        var _ = cluster.host(host)
                .shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd/member*");
    }

    /** A host as the source of a recovery. */
    static Choices from(String host) {
        return new Choices(Optional.of(host), Optional.empty(), Set.of(), Optional.empty());
    }

    /** Takes a snapshot of etcd on the first host, as the source of a recovery. */
    static Choices snapshot(HostCluster cluster, Path folder) throws IOException {
        SystemdHost host = cluster.host("node1");
        var _ = host.run("etcdctl.sh", "snapshot", "save", "/root/snapshot.db").orFail();
        return from(Files.write(
                folder.resolve("snapshot.db"), Base64.getMimeDecoder().decode(host.shell("base64 /root/snapshot.db"))));
    }

    /** A snapshot as the source of a recovery. */
    static Choices from(Path snapshot) {
        try (EtcdFile file = EtcdFile.open(snapshot, OpenOptions.defaults())) {
            long revision = file.highestRevision();
            return new Choices(
                    Optional.empty(),
                    Optional.of(new ChosenSource(
                            "etcd:" + snapshot,
                            revision,
                            revision,
                            file.bolt().bytes().byteSize(),
                            Optional.empty(),
                            Optional.empty(),
                            false,
                            Optional.empty(),
                            Optional.empty())),
                    Set.of(),
                    Optional.empty());
        }
    }

    /** A plan without any choices. */
    RecoveryPlan plan(JournalFolder of) {
        return plan(of, Choices.NONE);
    }

    RecoveryPlan plan(JournalFolder of, Choices choices) {
        return RecoveryPlanner.plan(
                Survey.of(hosts, folder, /* compareHashes= */ true, SurveyListener.NONE)
                        .with(hosts, pki),
                choices,
                of.id(),
                NewCluster.newToken());
    }

    /** The folder of a new recovery. */
    JournalFolder newFolder() {
        return recoveries.create();
    }

    /** Begins or continues a recovery. */
    Recovery recovery(RecoveryPlan plan, JournalFolder of, ProcedureListener listener) {
        return new Recovery(plan, of, hosts, new SnapshotFiles(pki), List::of, listener);
    }

    @Override
    public void close() {
        hosts.close();
        connector.close();
    }
}
