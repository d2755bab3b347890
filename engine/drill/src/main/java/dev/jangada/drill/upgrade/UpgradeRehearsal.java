package dev.jangada.drill.upgrade;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.drill.Drill;
import dev.jangada.drill.DrillMessage;
import dev.jangada.drill.controlplane.BackedUpNode;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.controlplane.ServerExit;
import dev.jangada.drill.programs.InstalledProgram;
import dev.jangada.drill.programs.ProgramsMessage;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Scans a running drill with its current API server, replaces the programs with those of the next version, and scans it again. */
public final class UpgradeRehearsal {

    private static final NamespacedName KUBEADM_CONFIG = new NamespacedName("kube-system", "kubeadm-config");

    private final Drill drill;
    private final DrillControlPlane controlPlane;
    private final UpgradeRequest request;
    private final Consumer<LocalizedMessage> progress;
    private final Differences found = new Differences();
    private final StartWebhooks webhooks = new StartWebhooks();
    private final List<ResourceKind> customKinds = new ArrayList<>();
    private Optional<InstallerFlags> installer = Optional.empty();
    private Optional<String> clusterUid = Optional.empty();
    private String nextVersion;
    private Optional<String> nextEtcd = Optional.empty();
    private long objects;
    private long revision;

    private UpgradeRehearsal(Drill drill, UpgradeRequest request, Consumer<LocalizedMessage> progress) {
        this.drill = drill;
        this.controlPlane = drill.controlPlane().orElseThrow();
        this.request = request;
        this.progress = progress;
        this.nextVersion = VersionStep.parse(request.version());
    }

    /**
     * Rehearses an upgrade. Afterwards the drill runs the next version, or no API server. A {@link Problem} becomes the report's obstacle.
     *
     * @param progress receives each step as it begins
     */
    public static UpgradeReport run(Drill drill, UpgradeRequest request, Consumer<LocalizedMessage> progress) {
        if (drill.controlPlane().isEmpty()) {
            return new UpgradeReport(
                    drill.report()
                            .servers()
                            .map(DrillReport.Servers::kubernetesVersion)
                            .orElse("?"),
                    request.version(),
                    Optional.empty(),
                    0,
                    List.of(),
                    List.of(),
                    Optional.of(new Problem(ExitCode.FAILED, UpgradeMessage.NO_CONTROL_PLANE)));
        }
        return new UpgradeRehearsal(drill, request, progress).run();
    }

    /**
     * Checks a version against the backup's, before a drill is started for it.
     *
     * @throws Problem if Kubernetes does not support the upgrade
     */
    public static void requireUpgrade(Backups backups, Backup backup, String version) {
        if (Drill.isOfObjects(backups, backup)) {
            throw new Problem(ExitCode.USAGE, UpgradeMessage.NEEDS_SNAPSHOT, backup.sourceName());
        }
        Optional<String> current;
        try {
            BackupManifest manifest = backups.manifest(backup);
            current = BackedUpNode.all(backups.repository(), backup, manifest).stream()
                    .findFirst()
                    .flatMap(BackedUpNode::imageVersion)
                    .or(manifest::kubernetesVersion)
                    .map(VersionStep::parse);
        } catch (Problem reportedByTheDrill) {
            return;
        }
        current.ifPresent(from -> VersionStep.requireUpgrade(from, version));
    }

    private UpgradeReport run() {
        String current = VersionStep.parse(controlPlane.apiServer().version());
        Optional<Problem> obstacle = Optional.empty();
        try {
            compareWith(current);
            found.skip(request.etcd().isEmpty() ? UpgradeMessage.NO_NEXT_ETCD : UpgradeMessage.ETCD_V2_DATA);
            found.skip(UpgradeMessage.OTHER_COMPONENTS);
        } catch (Problem problem) {
            obstacle = Optional.of(cause(problem));
        }
        return new UpgradeReport(current, nextVersion, nextEtcd, objects, found.sorted(), found.notChecked(), obstacle);
    }

    /** A failed request says less than the reason why a server is gone, such as the memory limit. */
    private Problem cause(Problem problem) {
        try {
            controlPlane.sandbox().check();
            return problem;
        } catch (Problem sandbox) {
            return sandbox;
        }
    }

    private void compareWith(String current) {
        requireVersionOfBackup(current);
        VersionStep.requireUpgrade(current, nextVersion);
        progress.accept(LocalizedMessage.of(UpgradeMessage.GETTING_PROGRAMS, nextVersion));
        InstalledProgram apiServer = installApiServer();
        VersionStep.requireProgram(nextVersion, apiServer.version(), apiServer.origin());
        nextVersion = VersionStep.parse(apiServer.version());
        VersionStep.requireUpgrade(current, nextVersion);
        Optional<InstalledProgram> etcd = request.etcd().map(source -> source.install(controlPlane.sandbox()));
        etcd.ifPresent(
                next -> VersionStep.requireEtcdUpgrade(controlPlane.etcd().version(), next.version()));

        progress.accept(LocalizedMessage.of(UpgradeMessage.VALIDATING, current));
        ServedApis currentApis = ServedApis.of(controlPlane.client());
        revision = newestRevision();
        var before = new ArrayList<KindScan>();
        currentApis.stored().forEach(kind -> before.add(scanCurrent(kind)));
        customKinds.forEach(kind -> before.add(scanCurrent(kind)));

        progress.accept(LocalizedMessage.of(UpgradeMessage.STARTING, nextVersion));
        etcd.ifPresent(this::upgradeEtcd);
        if (!new NextApiServer(controlPlane, apiServer, installer, found).start()) {
            found.skip(UpgradeMessage.NOT_STARTED);
            return;
        }

        progress.accept(LocalizedMessage.of(UpgradeMessage.VALIDATING, nextVersion));
        ServedApis nextApis = ServedApis.of(controlPlane.client());
        revision = newestRevision();
        var removed = new RemovedApis(currentApis, nextApis);
        var comparison = new KindComparison(found, drill::readKinds);
        boolean canBecomeReady = true;
        for (KindScan scan : before) {
            boolean isCustom = customKinds.contains(scan.kind());
            Optional<ResourceKind> kind = isCustom
                    ? Optional.of(scan.kind())
                    : nextApis.preferred(scan.kind().groupKind());
            Optional<KindScan> next = kind.map(each -> scanNext(each, removed));
            comparison.compare(scan, next);
            // Readiness waits for the caches of built-in kinds, but not for those of custom resources.
            canBecomeReady &= isCustom || next.flatMap(KindScan::failure).isEmpty();
        }
        // The objects of a new kind, such as the first IPAddresses, can all be writes of this start.
        nextApis.stored().stream()
                .filter(kind -> currentApis.preferred(kind.groupKind()).isEmpty())
                .forEach(kind -> scanNext(kind, removed));
        webhooks.report(found);
        if (!removed.isEmpty()) {
            removed.reportRequests(new DeprecatedRequests(request.runningServers(), clusterUid, found), found);
            removed.report(found);
        }
        if (canBecomeReady) {
            controlPlane.awaitReady();
        } else {
            found.skip(UpgradeMessage.READINESS_UNKNOWN);
        }
    }

    /** These errors advise specifying a file, without naming the option. */
    private InstalledProgram installApiServer() {
        try {
            return request.apiServer().get().install(controlPlane.sandbox());
        } catch (Problem problem) {
            if (problem.message() == ProgramsMessage.NO_IMAGE || problem.message() == ProgramsMessage.NOT_PULLED) {
                throw new Problem(problem, problem.exitCode(), UpgradeMessage.PROGRAM_NOT_PULLED, problem, nextVersion);
            }
            throw problem;
        }
    }

    /** A drill accepts another minor version than the backup's, but the differences from that one would mean nothing. */
    private void requireVersionOfBackup(String current) {
        for (CheckResult result : drill.report().results()) {
            if (result.message().message() == DrillMessage.VERSION_NOT_TESTED) {
                throw new Problem(
                        ExitCode.USAGE,
                        UpgradeMessage.OTHER_CURRENT_VERSION,
                        current,
                        result.message().arguments().getFirst());
            }
        }
    }

    /** Includes what the server wrote at its start. */
    private long newestRevision() {
        return ServedApis.fetch(controlPlane.client(), "/api/v1/namespaces?limit=1")
                .orElseThrow()
                .at("/metadata/resourceVersion")
                .asLong();
    }

    private KindScan scanCurrent(ResourceKind kind) {
        return KindScan.of(controlPlane, revision, kind, object -> {
            webhooks.before(kind, object);
            NamespacedName name = KindScan.name(object);
            if (kind.resourceName().equals("customresourcedefinitions.apiextensions.k8s.io")) {
                ServedApis.definedBy(object).ifPresent(customKinds::add);
            } else if (kind.resourceName().equals("configmaps") && name.equals(KUBEADM_CONFIG)) {
                installer = InstallerFlags.of(object);
            } else if (kind.resourceName().equals("namespaces") && name.name().equals("kube-system")) {
                clusterUid = Optional.of(object.at("/metadata/uid").asText());
            }
        });
    }

    private KindScan scanNext(ResourceKind kind, RemovedApis removed) {
        return KindScan.of(controlPlane, revision, kind, object -> {
            objects++;
            webhooks.after(kind, object);
            removed.read(object);
        });
    }

    /** If the next etcd refuses the data, the API server is still tried with the current one. */
    private void upgradeEtcd(InstalledProgram etcd) {
        InstalledProgram current = controlPlane.etcd();
        Optional<ServerExit> exit = controlPlane.restartEtcd(etcd);
        if (exit.isEmpty()) {
            nextEtcd = Optional.of(etcd.version());
            return;
        }
        String reason = NextApiServer.refusal(controlPlane, exit.get());
        found.add(Difference.of(Severity.ERROR, "etcd", UpgradeMessage.ETCD_EXITS, etcd.version(), reason));
        controlPlane.restartEtcd(current).ifPresent(again -> {
            throw controlPlane.stopped(again);
        });
    }
}
