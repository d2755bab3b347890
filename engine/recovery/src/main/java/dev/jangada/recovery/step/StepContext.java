package dev.jangada.recovery.step;

import dev.jangada.files.Directories;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.LockStep;
import dev.jangada.hosts.procedure.Procedure;
import dev.jangada.hosts.procedure.Step;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.proof.EqualData;
import dev.jangada.recovery.proof.Evidence;
import dev.jangada.recovery.proof.Waiting;
import dev.jangada.recovery.service.EtcdService;
import dev.jangada.recovery.service.StartupWatch;
import dev.jangada.recovery.source.SourceFiles;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.recovery.volumes.VolumeData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A recovery as the runner executes it, with all that its steps share.
 *
 * @param hosts the connected hosts
 * @param folder the folder of this recovery on this machine
 * @param sources copies the data that the user has chosen
 * @param plannedPki the CAs and keys of the backup that the user has chosen
 * @param evidence collects what shows that it worked
 * @param waiting reports long waits
 * @param kubeconfigs the kubeconfigs of the user, which are tried at the end
 */
record StepContext(
        RecoveryPlan plan,
        HostConnections hosts,
        Path folder,
        SourceFiles sources,
        PlannedPki plannedPki,
        Evidence evidence,
        Waiting waiting,
        Supplier<List<KubeconfigContext>> kubeconfigs)
        implements Procedure {

    /** Matches the stored plans of recoveries that replace the data of all members; {@code member.sh} has the same expression. */
    static final String NEW_CLUSTER_PLAN = "\"case\": ?\"(quorum-lost|all-lost|wrong-data)\"";

    private static final Duration ETCD_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Step step(StepKind type, Optional<String> host) {
        return StepType.of(type.code()).create(this, host);
    }

    /** Reads the backup first, so that a damaged one is noticed before anything is stopped. */
    @Override
    public void prepare(BiConsumer<StepKind, Step> runner) {
        if (plan.source().isPresent()) {
            runner.accept(StepType.COPY_DATA, new FetchSource(this));
            if (!plan.hostsOf(StepType.RESTORE_CERTIFICATES).isEmpty()) {
                var _ = pki();
            }
            if (plan.volumes().stream().anyMatch(volume -> volume.action() == VolumeAction.RESTORE)) {
                var _ = volumeData();
            }
        }
    }

    /** The directory with the backup or file that the user has chosen, on this machine. */
    Path source() {
        return folder.resolve("source");
    }

    /** Where the data of the best host lies on this machine: a data directory. */
    Path copy() {
        return folder.resolve("data");
    }

    /** Where the new data directories are made, each with the name of its host. */
    Path newData() {
        return folder.resolve("new");
    }

    VolumeData volumeData() {
        return sources.volumes(plan.source().orElseThrow(), PlannedVolume.dataOf(plan.volumes()), hosts)
                .orElseThrow();
    }

    ClusterPki pki() {
        return plannedPki.get();
    }

    HostScripts scripts(String host) {
        return new HostScripts(hosts.get(host).asRoot(), plan.id());
    }

    /** A rejoin breaks only the lock of a recovery that gave the other members new data, and has ended without this host. */
    LockStep lock(String host) {
        return new LockStep(
                scripts(host), plan, plan.isNewCluster() ? Optional.empty() : Optional.of(NEW_CLUSTER_PLAN));
    }

    /** Stops and starts kubelet, API server, controller manager and scheduler. */
    HostScripts.Script controlPlane(String host) {
        return scripts(host).script(EtcdService.class, "control-plane.sh");
    }

    EtcdService etcd(String host) {
        return etcd(member(host));
    }

    /** The service of a member of the main etcd, or of the one for events. */
    EtcdService etcd(PlannedMember member) {
        return new EtcdService(scripts(member), member);
    }

    DataDirectory data(String host) {
        return data(member(host));
    }

    DataDirectory data(PlannedMember member) {
        return new DataDirectory(
                scripts(member), member.dataDirectory(), member.separateLog().orElse(""), member.unit());
    }

    private HostScripts scripts(PlannedMember member) {
        return new HostScripts(
                hosts.get(member.host()).asRoot(),
                plan.id(),
                plan.eventsMembers().contains(member) ? "events-" : "");
    }

    /** Waits until these members are up and have the same data, unless one of them keeps exiting. */
    EqualData awaitEqualData(List<PlannedMember> members) {
        List<StartupWatch> watches = members.stream()
                .flatMap(member -> etcd(member).watch().stream())
                .toList();
        List<MemberConnection> connections = new ArrayList<>();
        try {
            members.forEach(member -> connections.add(connect(member)));
            return EqualData.await(connections, waiting.unless(() -> StartupWatch.firstFailure(watches)));
        } finally {
            connections.forEach(MemberConnection::close);
        }
    }

    /** The names of the hosts with an API server, except those that are gone. */
    List<String> controlPlaneNodes() {
        return hosts.all().stream()
                .filter(host -> host.roles().contains(HostRole.CONTROL_PLANE))
                .map(Host::name)
                .filter(host -> !plan.gone().contains(host))
                .toList();
    }

    PlannedMember member(String host) {
        return plan.member(host).orElseThrow(() -> new IllegalArgumentException(host));
    }

    /** Whether all members have their new data, so that this machine's copies are not needed any more. */
    boolean isAllSent() {
        return plan.members().stream().allMatch(member -> data(member.host()).isSent());
    }

    /**
     * Deletes this machine's copies of the data, which have all Secrets in plain text. The hosts keep the old data.
     *
     * @param isAborted whether the cluster does not get the new data
     * @return the copy that is kept, because its host is gone and it may be the last one
     * @throws dev.jangada.problem.Problem if that fails
     */
    Optional<Path> deleteCopies(boolean isAborted) {
        Optional<Path> kept = plan.survivor()
                .filter(host -> plan.gone().contains(host)
                        && (isAborted || plan.source().isPresent()))
                .map(_ -> copy())
                .filter(copy -> Files.isDirectory(copy.resolve("member")));
        for (Path copy : List.of(source(), copy(), newData())) {
            if (kept.equals(Optional.of(copy))) {
                continue;
            }
            try {
                Directories.delete(unfinished(copy));
                Directories.delete(copy);
            } catch (IOException e) {
                throw JournalFolder.cannotWrite(copy, e);
            }
        }
        return kept;
    }

    /** Old data and certificates that this recovery has left on the hosts, by their host. */
    Map<String, List<String>> leftovers() {
        var found = new LinkedHashMap<String, List<String>>();
        plan.hosts().forEach(host -> {
            var left = new ArrayList<String>();
            if (plan.member(host).isPresent()) {
                left.addAll(data(host).oldData());
            }
            plan.eventsMembers().stream()
                    .filter(member -> member.host().equals(host))
                    .forEach(member -> left.addAll(data(member).oldData()));
            if (plan.isOn(StepType.RESTORE_CERTIFICATES, host)) {
                left.addAll(new RestoreCertificates(this, host).oldFiles());
            }
            if (!left.isEmpty()) {
                found.put(host, left);
            }
        });
        return found;
    }

    /** Where a directory is made; it gets its name when it is complete. */
    static Path unfinished(Path directory) {
        return directory.resolveSibling(directory.getFileName() + ".unfinished");
    }

    /** Connects to a member of the cluster that others join; the caller closes the connection. */
    MemberConnection connectToRunningMember() {
        // The plan lists the running members first.
        return connect(plan.members().getFirst());
    }

    /** Connects to a running member; the caller closes the connection. */
    MemberConnection connect(PlannedMember member) {
        return MemberConnection.open(hosts.get(member.host()), member.clientUrl(), member.clientFiles(), ETCD_TIMEOUT);
    }
}
