package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.plan.OverwritePlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies objects and volumes to another cluster. */
record OtherCluster(Sides sides, StepRestores restores) implements Destination {

    @Override
    public void copy(Supplier<MoveBackup> backups, boolean isLast) {
        MoveBackup backup = backups.get();
        restores.listener().step(LocalizedMessage.of(MoveMessage.STEP_COPY, sides.targetName()), () -> {
            sides.requireTargetStopped();
            restores.steps().last(Steps.Kind.OBJECTS).ifPresent(this::finish);
            List<RestoreReport.Failure> failures = restoreObjects(backup);
            try (LiveSource source = sides.openSource();
                    LiveSource target = sides.openTarget()) {
                sides.application(source).retainVolumesSharedWith(sides.application(target));
            }
            // A PVC that an interrupted copy has partly written can change only when it is complete again.
            restores.requireNone(failures.stream()
                    .filter(failure -> failure.reason().message() != RestoreMessage.DATA_INCOMPLETE)
                    .toList());
            sides.request().namespaces().forEach(namespace -> overwrite(backup, namespace));
            if (!failures.isEmpty()) {
                restores.requireNone(restoreObjects(backup));
            }
            sides.requireTargetStopped();
            return backup;
        });
    }

    /** No other plan can take over the PVCs that wait for the data of a restore, so that one is resumed, or else undone. */
    private void finish(RestoreFolder earlier) {
        RestoreSummary summary = RestoreSummary.of(earlier);
        if (summary.ended().isPresent() && !Steps.holdsPvcs(earlier)) {
            return;
        }
        Optional<ObjectSource> backup = Optional.of(summary.plan().header())
                .filter(this::hasSameChanges)
                .flatMap(this::backupOf);
        if (backup.isEmpty()) {
            restores.undo(earlier);
            restores.steps().forget(earlier);
            return;
        }
        try (ObjectSource source = backup.get();
                LiveSource live = sides.openTarget()) {
            List<RestoreReport.Failure> failures = restores.apply(earlier, source, live);
            if (Steps.holdsPvcs(earlier)) {
                restores.requireNone(failures);
            }
        }
    }

    private boolean hasSameChanges(PlanHeader header) {
        RestoreOptions before = header.options();
        RestoreOptions now = sides.request().options();
        return before.mappings().equals(now.mappings())
                && before.nodeMapping().equals(now.nodeMapping())
                && before.modifiers().equals(now.modifiers());
    }

    /** Empty if retention has removed it. */
    private Optional<ObjectSource> backupOf(PlanHeader header) {
        try {
            return Optional.of(restores.openBackup(SourceName.parse(header.source())));
        } catch (Problem problem) {
            if (problem.isTransient() || Interruption.caused(problem)) {
                throw problem;
            }
            return Optional.empty();
        }
    }

    private List<RestoreReport.Failure> restoreObjects(MoveBackup backup) {
        var objects =
                new ObjectCopier(sides.request(), sides.key(), restores.steps().begun(Steps.Kind.OBJECTS));
        RestoreFolder folder = restores.steps().create(Steps.Kind.OBJECTS);
        try (ObjectSource source = restores.openBackup(backup.source());
                LiveSource live = sides.openTarget()) {
            Plan plan = objects.plan(folder, source, live, Optional.of(backup));
            Set<ObjectKey> impossible = objects.impossible(plan);
            return restores.apply(folder, source, live).stream()
                    .filter(failure -> failure.action() != Action.CANNOT || impossible.contains(failure.object()))
                    .toList();
        }
    }

    private void overwrite(MoveBackup backup, String namespace) {
        try (LiveSource live = sides.openTarget()) {
            var overwrites = new ArrayList<OverwritePlanner.Overwrite>();
            Map<ObjectKey, String> backups = sides.writtenBackups(live, restores.journal());
            new TreeMap<>(backup.volumes()).forEach((pvc, files) -> {
                // Any other volume may have the only copy of something, or be the source's own directory.
                if (!backups.containsKey(pvc)) {
                    throw new Problem(
                            ExitCode.REFUSED, MoveMessage.MOVE_VOLUME_NOT_OWN, pvc.path(), sides.targetName());
                }
                if (pvc.namespace().equals(namespace) && !files.id().equals(backups.get(pvc))) {
                    overwrites.add(new OverwritePlanner.Overwrite(
                            pvc, pvc, PlannedData.of(PlannedData.Use.OVERWRITE, Optional.of(files))));
                }
            });
            if (!overwrites.isEmpty()) {
                RestoreFolder folder = restores.steps().create(Steps.Kind.VOLUMES);
                var _ = new OverwritePlanner(live, sides.key())
                        .plan(folder, backup.source().toString(), overwrites, List.of(), backup);
                restores.requireNone(restores.apply(folder, live, live));
            }
        }
    }

    @Override
    public void requireSource() {
        try (LiveSource live = sides.openSource()) {
            Application source = sides.application(live);
            Set<String> found = Stream.concat(source.workloads().stream(), source.pvcs().stream())
                    .map(object -> object.key().toString())
                    .collect(Collectors.toSet());
            restores.journal().leftInSource().stream()
                    .filter(object -> !found.contains(object))
                    .findFirst()
                    .ifPresent(object -> {
                        throw new Problem(ExitCode.REFUSED, MoveMessage.MOVE_SOURCE_GONE, object, sides.sourceName());
                    });
        }
    }

    /** The source has kept its volumes, and the copy stays for the next attempt. */
    @Override
    public void revert() {}
}
