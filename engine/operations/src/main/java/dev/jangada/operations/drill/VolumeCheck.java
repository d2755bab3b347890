package dev.jangada.operations.drill;

import dev.jangada.backup.format.Backup;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.exec.AnnotationMessage;
import dev.jangada.volumes.plan.PlanMessage;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a drill says about volume data. */
final class VolumeCheck {

    private static final double MEGABYTE = 1e6;

    private VolumeCheck() {}

    /**
     * Reads a sample, if there is volume data.
     *
     * @param name the name that the cluster's backups have
     * @param command writes a command that leads to the repository
     * @param onRead runs before data is read
     */
    static List<CheckResult> run(
            Repository repository, String name, AsOf asOf, Function<String[], String> command, Runnable onRead) {
        VolumeSample sample;
        var results = new ArrayList<CheckResult>();
        try {
            repository.nested().ifPresent(_ -> onRead.run());
            Optional<CheckResult> loss = loss(repository, name, asOf, command);
            if (loss.isPresent()) {
                return List.of(loss.get());
            }
            if (asOf instanceof AsOf.OfBackup(Backup backup)) {
                VolumeRuns runs = new VolumeStore(repository).runs();
                runs.of(backup).map(runs::read).ifPresent(found -> addGaps(found, results));
            }
            sample = VolumeSample.read(repository, name, asOf, new Random());
        } catch (Problem problem) {
            return List.of(
                    problem.exitCode() == ExitCode.CORRUPT
                            ? CheckResult.failed(
                                    Check.VOLUMES, DrillOperationMessage.VOLUME_REPOSITORY_DAMAGED, problem)
                            : CheckResult.notChecked(Check.VOLUMES, DrillOperationMessage.VOLUMES_NOT_READ, problem));
        }
        if (!sample.damage().isEmpty()) {
            VolumeSample.Damage first = sample.damage().getFirst();
            results.add(CheckResult.failed(
                    Check.VOLUMES,
                    DrillOperationMessage.VOLUMES_DAMAGED,
                    first.volume().toString(),
                    sample.damage().size() - 1,
                    command.apply(new String[] {"jangada", "repository", "check", "--read-data"})));
        } else if (sample.total() > 0) {
            results.add(CheckResult.passed(
                    Check.VOLUMES,
                    DrillOperationMessage.VOLUMES_SAMPLED,
                    sample.volumes(),
                    sample.total(),
                    sample.bytes() / MEGABYTE));
            sample.older().stream()
                    .map(VolumeBackup::time)
                    .min(Comparator.naturalOrder())
                    .ifPresent(oldest -> results.add(CheckResult.notChecked(
                            Check.VOLUMES,
                            DrillOperationMessage.VOLUMES_OLDER,
                            sample.older().size(),
                            oldest)));
        } else if (sample.damagedDocuments().isEmpty()) {
            results.add(CheckResult.notChecked(Check.VOLUMES, DrillOperationMessage.NO_VOLUME_DATA));
        }
        // They may belong to any backup of any cluster.
        sample.damagedDocuments().stream()
                .limit(1)
                .forEach(damaged -> results.add(
                        CheckResult.notChecked(Check.VOLUMES, DrillOperationMessage.VOLUMES_NOT_READ, damaged)));
        return results;
    }

    /** Without this, the sample would come from the older data that a restore finds instead, and pass. */
    private static Optional<CheckResult> loss(
            Repository repository, String name, AsOf asOf, Function<String[], String> command) {
        var catalog = RepositoryCatalog.of(repository);
        long missing;
        Optional<Problem> lostRecord;
        if (asOf instanceof AsOf.OfBackup(Backup backup)) {
            RestorePoint point = catalog.point(backup);
            missing = point.missing().count();
            lostRecord = point.lostRecord(command);
        } else {
            missing = catalog.history(name).losses(asOf, asOf).size();
            lostRecord = new RecordedSnapshots(repository).lostRecord(command);
        }
        if (missing > 0) {
            return Optional.of(CheckResult.failed(
                    Check.VOLUMES, DrillOperationMessage.VOLUMES_MISSING, missing, repository.location()));
        }
        return lostRecord
                .filter(_ -> repository.nested().isPresent())
                .map(problem -> CheckResult.failed(Check.VOLUMES, DrillOperationMessage.VOLUMES_UNKNOWN, problem));
    }

    private static void addGaps(VolumeRun run, List<CheckResult> results) {
        run.failure()
                .ifPresent(why -> results.add(CheckResult.notChecked(
                        Check.VOLUMES, DrillOperationMessage.VOLUME_RUN_FAILED, why.localized())));
        if (!run.gaps().isEmpty()) {
            results.add(CheckResult.notChecked(
                    Check.VOLUMES,
                    DrillOperationMessage.VOLUMES_NOT_BACKED_UP,
                    run.gaps().getFirst().name().toString(),
                    run.gaps().size() - 1));
        }
        List<VolumeRun.Missing> dumps = run.notCovered().stream()
                .filter(skipped -> isSkippedDump(skipped.reason()))
                .toList();
        if (!dumps.isEmpty()) {
            results.add(CheckResult.notChecked(
                    Check.VOLUMES,
                    DrillOperationMessage.DUMPS_NOT_RUN,
                    dumps.getFirst().name().toString(),
                    dumps.size() - 1,
                    dumps.getFirst().reason().localized()));
        }
    }

    /** Whether what a run has skipped for this reason is a database dump that was asked for. */
    private static boolean isSkippedDump(Remark reason) {
        return Stream.of(
                        PlanMessage.DUMP_WITHOUT_POD,
                        DatabaseMessage.DUMP_NOT_ALLOWED,
                        AnnotationMessage.ANNOTATION_INVALID_DUMP,
                        AnnotationMessage.ANNOTATION_INVALID_CHOICE,
                        AnnotationMessage.ANNOTATION_UNKNOWN_CONTAINER)
                .anyMatch(message -> message.code().equals(reason.code()));
    }
}
