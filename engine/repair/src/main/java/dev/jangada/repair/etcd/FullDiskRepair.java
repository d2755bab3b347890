package dev.jangada.repair.etcd;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStepType;
import dev.jangada.repair.procedure.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds etcd members that fail because their disk is full. It deletes only what the system itself treats as disposable. */
public final class FullDiskRepair implements Detector, Repair {

    static final String CODE = "disk-full";

    /** etcd allocates each file of its write-ahead log at once. */
    private static final long LOG_FILE_BYTES = 64L << 20;

    private static final long MIN_FREE_BYTES = 2 * LOG_FILE_BYTES;
    private static final long WANTED_FREE_BYTES = 4 * LOG_FILE_BYTES;
    private static final long MIN_FREE_INODES = 100;

    /** The lock of the repair needs space too. */
    private static final RepairStepType FREE = RepairStepType.of(
                    "free-disk",
                    EtcdMessage.FREE_DISK_TITLE,
                    EtcdMessage.FREE_DISK,
                    Scope.ALL_AT_ONCE,
                    FullDiskRepair::free)
            .irreversible(EtcdMessage.DISK_FREED)
            .alsoBeforeLock();

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        List<ObservedHost> suspects = observation.hosts(HostRole.ETCD).stream()
                .filter(host -> isSuspect(host) && !earlier.explains(host.name(), Component.ETCD))
                .toList();
        var causes = new ArrayList<Optional<Cause>>();
        // Each probe can take two seconds.
        Workers.<ObservedHost, Optional<Cause>>inOrder(
                suspects,
                Math.max(1, suspects.size()),
                host -> observation.get(new DiskUsage.OfHost(host.name())).flatMap(disk -> cause(host, disk)),
                causes::add);
        return causes.stream().flatMap(Optional::stream).toList();
    }

    /** A member that keeps crashing may be running just now, and its log may be on the full disk too. */
    private static boolean isSuspect(ObservedHost host) {
        boolean fails = !host.isRunning(Component.ETCD)
                || (host.member().isPresent() && !host.isEtcdHealthy())
                || host.lastError(Component.ETCD).isPresent();
        return host.etcd().isPresent()
                && fails
                && (noSpaceLine(host).isPresent()
                        || host.facts().disks().stream()
                                .anyMatch(disk -> disk.free() < LOG_FILE_BYTES
                                        || (disk.files() > 0 && disk.freeFiles() < MIN_FREE_INODES)));
    }

    private static Optional<String> noSpaceLine(ObservedHost host) {
        return host.lastError(Component.ETCD).filter(line -> line.contains("no space left on device"));
    }

    private static boolean lacksInodes(DiskUsage disk) {
        return disk.freeInodes() >= 0 && disk.freeInodes() < MIN_FREE_INODES;
    }

    private static Optional<Cause> cause(ObservedHost host, DiskUsage disk) {
        boolean isFull = disk.freeBytes() < LOG_FILE_BYTES || lacksInodes(disk);
        if (!isFull && (noSpaceLine(host).isEmpty() || host.isRunning(Component.ETCD))) {
            return Optional.empty();
        }
        boolean hasRoom = !isFull && disk.freeBytes() >= MIN_FREE_BYTES;
        Remedy remedy;
        if (hasRoom) {
            remedy = new Remedy.Repair(CODE, EtcdMessage.DISK_RESTART_REMEDY.of());
        } else if (!lacksInodes(disk) && disk.freeBytes() + disk.disposableBytes() >= MIN_FREE_BYTES) {
            remedy = new Remedy.Repair(CODE, EtcdMessage.DISK_FULL_REMEDY.of());
        } else {
            remedy = new Remedy.Manual(EtcdMessage.DISK_MANUAL_REMEDY.of(
                    host.name(),
                    disk.mountPoint(),
                    Database.mebibytes(WANTED_FREE_BYTES),
                    lacksInodes(disk) ? 1 : 0,
                    host.etcd().orElseThrow().dataDirectory()));
        }
        var evidence = new ArrayList<LocalizedMessage>();
        noSpaceLine(host).ifPresent(line -> evidence.add(EtcdMessage.EXITED.of(host.name(), line)));
        evidence.add(
                lacksInodes(disk)
                        ? EtcdMessage.FREE_INODES.of(disk.mountPoint(), disk.freeInodes())
                        : EtcdMessage.FREE_SPACE.of(
                                disk.mountPoint(), disk.freeBytes() >> 20, disk.disposableBytes() >> 20));
        disk.largest().stream()
                .filter(_ -> !hasRoom)
                .map(directory -> EtcdMessage.DIRECTORY.of(directory.path(), Database.mebibytes(directory.bytes())))
                .reduce(EtcdMessage.LIST::of)
                .ifPresent(list -> evidence.add(EtcdMessage.LARGEST_DIRECTORIES.of(list)));
        return Optional.of(Cause.of(
                        CODE,
                        List.of(host.name()),
                        (hasRoom ? EtcdMessage.DISK_WAS_FULL : EtcdMessage.DISK_FULL)
                                .of(host.name(), disk.mountPoint()),
                        remedy)
                .withEvidence(evidence)
                .stopping(Component.values())
                .replacing("host-disk", "host-disk-files"));
    }

    @Override
    public String code() {
        return CODE;
    }

    @Override
    public List<RepairStepType> steps() {
        return List.of(FREE);
    }

    @Override
    public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
        List<ObservedHost> hosts = observation.hostsOf(causes);
        List<String> full = causes.stream()
                .filter(cause -> cause.headline().message() == EtcdMessage.DISK_FULL)
                .flatMap(cause -> cause.hosts().stream())
                .toList();
        if (!full.isEmpty()) {
            draft.warning(EtcdWarning.FILES_ARE_DELETED, Database.mebibytes(WANTED_FREE_BYTES));
            draft.add(FREE, full);
        }
        draft.restart(
                ObservedHost.names(hosts),
                hosts.stream().flatMap(FullDiskRepair::failed).distinct().toList());
    }

    /** etcd, and what has failed with it. */
    private static Stream<String> failed(ObservedHost host) {
        return Stream.concat(
                Stream.of(Component.values())
                        .filter(component -> component == Component.ETCD || !host.isRunning(component))
                        .map(Component::program),
                host
                        .facts()
                        .eventsEtcd()
                        .filter(etcd -> host.facts().process(etcd).isEmpty())
                        .stream()
                        .map(_ -> Store.EVENTS.label()));
    }

    private static void free(StepContext context) {
        context.facts().clusterEtcd().ifPresent(etcd -> DiskUsage.free(context.root(), etcd, WANTED_FREE_BYTES));
    }
}
