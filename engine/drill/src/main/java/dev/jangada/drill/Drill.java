package dev.jangada.drill;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.concurrent.Interruption;
import dev.jangada.drill.check.CertificatesCheck;
import dev.jangada.drill.check.EncryptionKeysCheck;
import dev.jangada.drill.check.FilesCheck;
import dev.jangada.drill.check.KindResult;
import dev.jangada.drill.check.ObjectsCheck;
import dev.jangada.drill.check.RestoreCheck;
import dev.jangada.drill.check.Sample;
import dev.jangada.drill.check.StoredTokensCheck;
import dev.jangada.drill.check.WriteCheck;
import dev.jangada.drill.controlplane.BackedUpNode;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.controlplane.ServerExit;
import dev.jangada.drill.programs.InstalledProgram;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.drill.report.DrillStep;
import dev.jangada.drill.sandbox.Sandbox;
import dev.jangada.etcd.client.HashKvResponse;
import dev.jangada.etcd.storage.mvcc.HashKv;
import dev.jangada.etcd.storage.mvcc.KeyState;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Starts a real etcd and API server from a backup, in a sandbox, and checks what they serve. The servers keep running until the drill is
 * closed. See {@code docs/design/drill.md}.
 */
public final class Drill implements AutoCloseable {

    private static final Pattern MINOR_VERSION = Pattern.compile("\\d+\\.\\d+");

    private final DrillRequest request;
    private final DrillListener listener;
    private final List<CheckResult> results = new ArrayList<>();
    private final List<DrillReport.StepTime> steps = new ArrayList<>();
    private DrillReport.Counts counts = DrillReport.Counts.NONE;
    private Optional<DrillReport.Servers> servers = Optional.empty();
    private Optional<Problem> obstacle = Optional.empty();
    private long revision;
    private boolean isServing;
    private @Nullable DrillInput input;
    private @Nullable Sandbox sandbox;
    private @Nullable DrillControlPlane plane;
    private @Nullable ObjectsCheck objects;

    private Drill(DrillRequest request, DrillListener listener) {
        this.request = request;
        this.listener = listener;
    }

    /**
     * Runs a drill. Findings and obstacles are in the {@link #report}; neither is thrown.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; the sandbox is removed then
     */
    public static Drill run(DrillRequest request, DrillListener listener) {
        var drill = new Drill(request, listener);
        try {
            if (isOfObjects(request.backups(), request.backup())) {
                drill.restoreObjects();
            } else {
                drill.runSteps();
            }
        } catch (RuntimeException | Error e) {
            if (e instanceof Problem problem && !Interruption.caused(problem)) {
                drill.stop(problem);
            } else {
                try (drill) {
                    throw e;
                }
            }
        }
        return drill;
    }

    /** Whether a drill restores the objects into an empty API server, because the backup has no snapshot, was made without hosts, or is of a distribution that starts its control plane itself. */
    public static boolean isOfObjects(Backups backups, Backup backup) {
        try {
            BackupManifest manifest = backups.manifest(backup);
            return manifest.etcd().isEmpty() || manifest.hostFiles().hosts().isEmpty() || backup.needsOwnRecovery();
        } catch (Problem reportedByTheDrill) {
            return !backup.hasControlPlane();
        }
    }

    private void stop(Problem problem) {
        isServing = false;
        if (problem.exitCode() == ExitCode.CORRUPT) {
            results.add(CheckResult.failed(Check.BACKUP, DrillMessage.BACKUP_DAMAGED, problem));
        } else {
            obstacle = Optional.of(problem);
        }
    }

    private void runSteps() {
        DrillInput backup = step(DrillStep.READ_BACKUP, this::readBackup);
        DrillControlPlane started = step(
                DrillStep.OPEN_SANDBOX,
                () -> openSandbox(
                        backup.snapshot().bolt().contentSize(),
                        _ -> backup.nodes().getFirst()));
        HashKv hash = step(DrillStep.RESTORE_DATA, () -> started.restore(backup.snapshot(), request.workFolder()));
        KeyState keys = backup.snapshot().mvcc().at(revision);
        var check = new ObjectsCheck(started, keys, backup.objects(), backup.manifest());
        objects = check;
        results.addAll(EncryptionKeysCheck.run(backup.nodes(), keys));
        isServing = step(DrillStep.START_ETCD, () -> startEtcd(backup, started, hash))
                && step(DrillStep.START_API_SERVER, () -> startApiServer(backup, started, check));
        if (isServing) {
            List<KindResult> kinds = step(DrillStep.READ_OBJECTS, () -> readObjects(backup, started, check));
            var _ = step(DrillStep.CHECK_CLUSTER, () -> checkCluster(backup, started, kinds));
        }
    }

    private void restoreObjects() {
        results.add(CheckResult.notChecked(
                Check.CONTROL_PLANE,
                DrillMessage.NO_RECOVERY,
                request.backup().needsOwnRecovery() ? 2 : request.backup().withEtcd() ? 1 : 0));
        BackupManifest manifest =
                step(DrillStep.READ_BACKUP, () -> request.backups().manifest(request.backup()));
        try (ObjectSource backup = DrillInput.objects(request, Optional.empty())) {
            // etcd keeps the versions that a restore writes, and needs room in its pages.
            DrillControlPlane empty =
                    step(DrillStep.OPEN_SANDBOX, () -> openSandbox(2 * manifest.bytes(), BackedUpNode::standard));
            step(DrillStep.START_ETCD, () -> empty.restartEtcd(empty.etcd())).ifPresent(exit -> {
                throw empty.stopped(exit);
            });
            step(DrillStep.START_API_SERVER, () -> empty.restartApiServer(empty.apiServer(), empty.flags()))
                    .ifPresent(exit -> {
                        throw empty.stopped(exit);
                    });
            empty.awaitReady();
            try (var check = new RestoreCheck(empty, backup, request.workFolder())) {
                var _ = step(DrillStep.RESTORE_OBJECTS, () -> {
                    check.restore(listener::onObjects);
                    return check;
                });
                counts = step(DrillStep.READ_OBJECTS, () -> {
                    check.compare();
                    return check.counts();
                });
                judge(
                        check,
                        empty,
                        manifest.kubernetesVersion()
                                .filter(version -> !minor(version)
                                        .equals(minor(empty.apiServer().version()))));
            }
        }
        isServing = true;
    }

    /** @param otherVersion the Kubernetes version of the backup, if the drill ran another minor version */
    private void judge(RestoreCheck check, DrillControlPlane started, Optional<String> otherVersion) {
        Optional<String> fault = check.firstFault();
        if (otherVersion.isPresent() && fault.isPresent()) {
            throw new Problem(
                    ExitCode.FAILED,
                    DrillMessage.OTHER_VERSION,
                    started.name(Program.API_SERVER),
                    otherVersion.get(),
                    fault.get());
        }
        results.addAll(check.results());
        if (counts.equal() == 0 && fault.isEmpty()) {
            // A new cluster has only what Kubernetes creates itself. In any other backup, that is suspect.
            if (!request.backup().complete() || request.backup().holds() != Backup.Holds.ALL) {
                throw new Problem(ExitCode.FAILED, DrillMessage.NOTHING_RESTORED, request.sourceName());
            }
            results.add(CheckResult.notChecked(Check.OBJECTS, DrillMessage.CLUSTER_IS_EMPTY));
        }
        otherVersion.ifPresent(version ->
                results.add(CheckResult.notChecked(Check.API_SERVER, DrillMessage.VERSION_NOT_TESTED, version)));
        results.add(CheckResult.passed(Check.BACKUP, DrillMessage.OBJECTS_READ));
        results.add(CheckResult.notChecked(Check.WORKLOADS, DrillMessage.NO_ADMISSION));
        results.add(CheckResult.notChecked(Check.WORKLOADS, DrillMessage.WORKLOADS));
    }

    private <T> T step(DrillStep step, Supplier<T> work) {
        listener.onStep(step);
        long start = System.nanoTime();
        try {
            return work.get();
        } finally {
            steps.add(new DrillReport.StepTime(step, Duration.ofNanos(System.nanoTime() - start)));
        }
    }

    private DrillInput readBackup() {
        DrillInput backup = DrillInput.read(request);
        input = backup;
        revision = backup.revision();
        results.addAll(FilesCheck.run(backup.nodes(), backup.manifest().hostFiles()));
        return backup;
    }

    private DrillControlPlane openSandbox(
            long databaseBytes, Function<InstalledProgram, BackedUpNode> nodeOfApiServer) {
        Sandbox opened = request.place().open(databaseBytes);
        sandbox = opened;
        InstalledProgram etcd = request.place().source(Program.ETCD).install(opened);
        InstalledProgram apiServer = request.place().source(Program.API_SERVER).install(opened);
        BackedUpNode node = nodeOfApiServer.apply(apiServer);
        servers =
                Optional.of(new DrillReport.Servers(opened.place(), etcd.version(), apiServer.version(), node.name()));
        plane = new DrillControlPlane(opened, node, etcd, apiServer, databaseBytes);
        return plane;
    }

    private boolean startEtcd(DrillInput backup, DrillControlPlane started, HashKv restored) {
        if (!hasStarted(backup, started, started.restartEtcd(started.etcd()))) {
            return false;
        }
        // The manifest has no hash for a moment. etcd refuses to hash at its compacted revision, unless it is asked for
        // the newest.
        boolean isOwnSnapshot = revision == backup.stored().revision();
        long expected = isOwnSnapshot ? backup.stored().hashKv() : restored.hash();
        HashKvResponse hash = started.hashKv(restored.compactRevision() == revision ? 0 : revision);
        String name = started.name(Program.ETCD);
        if (hash.hash() == expected) {
            results.add(CheckResult.passed(Check.ETCD, DrillMessage.HASH_EQUAL, name, Long.toString(revision)));
        } else if (hash.compactRevision() != restored.compactRevision()) {
            results.add(CheckResult.notChecked(Check.ETCD, DrillMessage.HASH_NOT_COMPARABLE, name));
        } else {
            results.add(CheckResult.failed(
                    Check.ETCD, DrillMessage.HASH_DIFFERS, name, Long.toString(hash.hash()), Long.toString(expected)));
        }
        results.add(CheckResult.notChecked(Check.ETCD, DrillMessage.ETCD_FLAGS));
        return true;
    }

    private boolean startApiServer(DrillInput backup, DrillControlPlane started, ObjectsCheck check) {
        List<DrillControlPlane.Trial> trials = started.loadConfigurations(backup.nodes());
        Optional<ServerExit> exit = started.restartApiServer(started.apiServer(), started.flags());
        if (exit.filter(ServerExit::isCausedByData).isPresent() && check.needsKms()) {
            throw new Problem(
                    ExitCode.FAILED,
                    DrillMessage.START_NEEDS_KMS,
                    exit.orElseThrow().reason());
        }
        if (!hasStarted(backup, started, exit)) {
            return false;
        }
        results.add(CheckResult.passed(
                Check.API_SERVER,
                DrillMessage.API_SERVER_STARTED,
                started.name(Program.API_SERVER),
                started.node().name()));
        otherVersion(backup, started.apiServer())
                .ifPresent(version -> results.add(
                        CheckResult.notChecked(Check.API_SERVER, DrillMessage.VERSION_NOT_TESTED, version)));
        trials.forEach(trial -> results.add(judge(backup, started, trial)));
        results.add(CheckResult.notChecked(
                Check.API_SERVER, DrillMessage.FLAGS_CHANGED, String.join(", ", started.changedFlags())));
        return true;
    }

    /** What another minor version refuses, or a server that the machine has stopped, says nothing about the configuration. */
    private static CheckResult judge(DrillInput backup, DrillControlPlane started, DrillControlPlane.Trial trial) {
        String server = started.name(Program.API_SERVER);
        String node = trial.node().name();
        if (trial.exit().isEmpty()) {
            return CheckResult.passed(Check.API_SERVER, DrillMessage.CONFIGURATION_LOADED, server, node);
        }
        ServerExit exit = trial.exit().get();
        boolean isSameVersion = otherVersion(backup, started.apiServer()).isEmpty()
                && trial.node()
                        .imageVersion()
                        .map(Drill::minor)
                        .equals(started.node().imageVersion().map(Drill::minor));
        return exit.isRefusal() && isSameVersion
                ? CheckResult.failed(Check.API_SERVER, DrillMessage.START_FAILED, server, node, exit.reason())
                : CheckResult.notChecked(
                        Check.API_SERVER, DrillMessage.CONFIGURATION_NOT_LOADED, server, node, exit.reason());
    }

    /** An exit is a finding only if a recovery would see it too. */
    private boolean hasStarted(DrillInput backup, DrillControlPlane started, Optional<ServerExit> exited) {
        if (exited.isEmpty()) {
            return true;
        }
        ServerExit exit = exited.get();
        boolean isEtcd = exit.program() == Program.ETCD;
        if (!exit.isRefusal()) {
            throw started.stopped(exit);
        }
        requireSameVersion(backup, started, isEtcd ? started.etcd() : started.apiServer(), exit.reason());
        String name = started.name(exit.program());
        results.add(
                isEtcd
                        ? CheckResult.failed(Check.ETCD, DrillMessage.ETCD_START_FAILED, name, exit.reason())
                        : CheckResult.failed(
                                Check.API_SERVER,
                                DrillMessage.START_FAILED,
                                name,
                                started.node().name(),
                                exit.reason()));
        return false;
    }

    private List<KindResult> readObjects(DrillInput backup, DrillControlPlane started, ObjectsCheck check) {
        List<KindResult> kinds = check.read(listener::onObjects);
        counts = check.counts(kinds);
        kinds.stream()
                .map(KindResult::unreadable)
                .filter(Sample::isPresent)
                .findFirst()
                .ifPresent(sample -> requireSameVersion(backup, started, started.apiServer(), sample.reason()));
        results.addAll(check.results(kinds));
        results.add(CheckResult.passed(Check.BACKUP, DrillMessage.BACKUP_READ));
        return kinds;
    }

    private boolean checkCluster(DrillInput backup, DrillControlPlane started, List<KindResult> kinds) {
        Repository repository = request.backups().repository();
        List<BackedUpNode> hosts = BackedUpFiles.hosts(repository, request.backup()).stream()
                .map(host -> BackedUpNode.ofAnyHost(host, BackedUpFiles.of(repository, request.backup(), host)))
                .toList();
        results.addAll(new CertificatesCheck(request.certificatesAsOf(), Instant.now())
                .run(hosts, CertificatesCheck.clusterAuthorities(started)));
        results.addAll(StoredTokensCheck.run(backup.nodes(), backup.objects(), request.time()));
        // The caches of the API server never fill if one of their objects cannot be read.
        if (kinds.stream()
                .allMatch(kind -> kind.kms() == 0
                        && !kind.unreadable().isPresent()
                        && !kind.undecryptable().isPresent())) {
            started.awaitReady();
        }
        var writes = new WriteCheck(started);
        results.add(writes.secret());
        results.add(writes.token());
        return results.add(CheckResult.notChecked(Check.WORKLOADS, DrillMessage.WORKLOADS));
    }

    /** What another minor version refuses says nothing about the backup. */
    private static void requireSameVersion(
            DrillInput backup, DrillControlPlane started, InstalledProgram program, String error) {
        otherVersion(backup, program).ifPresent(version -> {
            throw new Problem(
                    ExitCode.FAILED, DrillMessage.OTHER_VERSION, started.name(program.program()), version, error);
        });
    }

    /** The version in the backup, if a program is of another minor version. */
    private static Optional<String> otherVersion(DrillInput backup, InstalledProgram program) {
        return backup.version(program.program())
                .filter(version -> !minor(version).equals(minor(program.version())));
    }

    private static String minor(String version) {
        Matcher found = MINOR_VERSION.matcher(version);
        return found.find() ? found.group() : version;
    }

    /** The result. */
    public DrillReport report() {
        List<String> changes = plane == null ? List.of() : plane.flagChanges();
        return new DrillReport(
                request.sourceName(), request.time(), revision, servers, results, obstacle, counts, steps, changes);
    }

    /** The running servers; empty if the drill stopped early. They also run after most findings. */
    public Optional<DrillControlPlane> controlPlane() {
        return Optional.ofNullable(plane).filter(_ -> isServing);
    }

    /**
     * Reads every key of the snapshot again, with the API server that runs now. The report does not change.
     *
     * @throws Problem if the API server does not respond
     */
    public List<KindResult> readKinds() {
        return Objects.requireNonNull(objects, "there is no control plane").read(listener::onObjects);
    }

    /**
     * Stops the servers, and removes the sandbox and all temporary files.
     *
     * @throws Problem if the sandbox could not be removed
     */
    @Override
    public void close() {
        isServing = false;
        try (var _ = input;
                var _ = sandbox;
                var _ = plane) {
            input = null;
            sandbox = null;
        }
    }
}
