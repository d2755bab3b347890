package dev.jangada.volumes.backup;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.exec.HookWarning;
import dev.jangada.volumes.plan.PlanWarning;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what went wrong in a run, for logs and pages. */
public final class VolumeRemarks {
    private VolumeRemarks() {}

    /** The failure of the run, its gaps, and then the warnings of its volumes, each with the name of its volume. */
    public static List<LocalizedMessage> of(VolumeRun run) {
        var remarks = new LinkedHashSet<LocalizedMessage>();
        run.failure().ifPresent(reason -> remarks.add(reason.localized()));
        run.gaps().forEach(gap -> remarks.add(about(gap.name(), gap.reason().localized())));
        run.stored()
                .forEach(volume -> volume.warnings()
                        .forEach(warning -> remarks.add(about(volume.summary().name(), warning.localized()))));
        return List.copyOf(remarks);
    }

    /** The first warning for which a run is partial, although its volume is stored and protected. */
    public static Optional<Problem> unresolved(VolumeRun run) {
        Set<String> codes = Stream.of(
                        HookWarning.HOOK_POST_FAILED,
                        HookWarning.HOOK_PENDING,
                        HookWarning.HOOK_INVALID,
                        DatabaseWarning.DUMP_ROW_TOO_LARGE,
                        PlanWarning.PATH_ON_SEVERAL_NODES)
                .map(Message::code)
                .collect(Collectors.toSet());
        return run.stored().stream()
                .flatMap(volume -> volume.warnings().stream()
                        .filter(warning -> codes.contains(warning.code()))
                        .map(warning -> new Problem(
                                null,
                                ExitCode.INCOMPLETE,
                                about(volume.summary().name(), warning.localized()))))
                .findFirst();
    }

    /** What to do about the files and mounts that a backup lacks; empty if there are none. */
    static Optional<LocalizedMessage> missing(CapturedTree tree, String node) {
        Optional<LocalizedMessage> files = unreadable(tree.unreadable(), tree.tooLong(), node);
        if (tree.mounts().isEmpty()) {
            return files;
        }
        var mounts = LocalizedMessage.of(
                VolumeBackupMessage.MOUNTS_NOT_READ,
                tree.mounts().count(),
                tree.mounts().examples().getFirst(),
                node);
        return Optional.of(files.map(first -> LocalizedMessage.of(VolumeBackupMessage.TWO_GAPS, first, mounts))
                .orElse(mounts));
    }

    static Optional<LocalizedMessage> excluded(ExcludedPaths paths) {
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of(LocalizedMessage.of(VolumeBackupWarning.PATHS_EXCLUDED, paths.toString()));
    }

    static Optional<LocalizedMessage> unreadable(PathSample all, PathSample tooLong, String node) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        if (all.count() == tooLong.count()) {
            return Optional.of(LocalizedMessage.of(
                    VolumeBackupMessage.PATHS_TOO_LONG,
                    all.count(),
                    all.examples().getFirst()));
        }
        String example = all.examples().stream()
                .filter(path -> !tooLong.examples().contains(path))
                .findFirst()
                .orElse(all.examples().getFirst());
        return Optional.of(LocalizedMessage.of(VolumeBackupMessage.FILES_UNREADABLE, all.count(), example, node));
    }

    static LocalizedMessage about(VolumeName volume, LocalizedMessage remark) {
        return LocalizedMessage.of(VolumeBackupMessage.ABOUT_VOLUME, volume.toString(), remark);
    }
}
