package dev.jangada.operations.restore;

import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.restore.PutBack;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Decides what a restore adds to a PVC whose Pods keep running. */
record PutBackDraft(Cluster cluster, SourceVolumes volumes, LiveSource live, VolumeName pvc, VolumeBackup backup) {

    private static final DateTimeFormatter SUFFIX = DateTimeFormatter.ofPattern(
                    "'.backup-'yyyyMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneId.systemDefault());

    private static final int MAX_NAMED_FILES = 3;

    /** The backups before the chosen one that a request also takes files from, oldest first. */
    static List<VolumeBackup> earlier(SourceVolumes volumes, VolumeBackup backup, PutBackRequest request) {
        if (!(request instanceof PutBackRequest.DeletedSince(Instant time))) {
            return List.of();
        }
        Instant first = volumes.catalog()
                .find(backup.name(), new AsOf.Time(time))
                .map(VolumeBackup::time)
                .orElse(Instant.MIN);
        return volumes.catalog().history(backup.name()).stream()
                .filter(other -> other.hasFiles()
                        && !other.time().isBefore(first)
                        && other.time().isBefore(backup.time()))
                .toList();
    }

    /** Turns an overwrite into a put-back if there is nothing to overwrite. */
    PlannedData insteadOf(PlannedData overwrite, Consumer<LocalizedMessage> notes) {
        if (overwrite.paths().isEmpty()) {
            return overwrite;
        }
        PlannedData data = PlannedData.putBack(
                overwrite.files().orElseThrow(),
                overwrite.paths(),
                overwrite.savesCurrent(),
                PlannedData.Additions.NONE);
        try {
            Optional<PutBack.Survey> survey = survey(data);
            if (survey.filter(PutBack.Survey::lacksAll).isPresent()) {
                return data;
            }
            if (backup.summary().database().isEmpty()) {
                notes.accept(LocalizedMessage.of(VolumeRestoreMessage.WITHOUT_STOP));
            }
        } catch (Problem problem) {
            // A database needs the stop, and the plan reports a node that cannot be reached.
            if (Interruption.caused(problem)) {
                throw problem;
            }
        }
        return overwrite;
    }

    /**
     * The put-back that a user asks for.
     *
     * @throws Problem if the volume is known to lack a file of a database
     */
    PlannedData of(PutBackRequest request, PlannedData selected, Consumer<LocalizedMessage> notes) {
        boolean isBeside = request instanceof PutBackRequest.Beside;
        if (volumes.store().content(backup).files().root().type() != NodeType.DIRECTORY) {
            throw new Problem(ExitCode.USAGE, TreeMessage.BACKUP_IS_FILE);
        }
        if (isBeside && selected.paths().isEmpty()) {
            throw new Problem(ExitCode.USAGE, VolumeRestoreMessage.BESIDE_NEEDS_PATH);
        }
        var additions = new PlannedData.Additions(
                earlier(volumes, backup, request).stream()
                        .map(other -> NodeVolumes.describe(other.id(), other.summary()))
                        .toList(),
                isBeside ? SUFFIX.format(backup.time()) : "",
                !isBeside);
        StoredData files = selected.files().orElseThrow();
        LongFunction<PlannedData> ofSize = bytes -> PlannedData.putBack(
                new StoredData(files.id(), files.time(), bytes, files.consistency(), files.withHooks()),
                selected.paths(),
                selected.savesCurrent(),
                additions);
        Optional<PutBack.Survey> survey = survey(ofSize.apply(files.bytes()));
        survey.map(PutBack.Survey::missing)
                .filter(_ -> !isBeside)
                .ifPresent(missing -> notes.accept(LocalizedMessage.of(
                        VolumeRestoreMessage.MISSING_FILES,
                        missing.count(),
                        missing.examples().stream().limit(MAX_NAMED_FILES).collect(Collectors.joining(", ")))));
        return ofSize.apply(survey.map(PutBack.Survey::bytes).orElse(files.bytes()));
    }

    /** Empty if no Pod runs, and with Jobs, because planning creates none. */
    private Optional<PutBack.Survey> survey(PlannedData data) {
        return JobNodes.of(cluster).isPresent()
                ? Optional.empty()
                : LiveVolume.read(
                        cluster,
                        live,
                        pvc,
                        (directory, transfer) -> NodeVolumes.putBack(volumes.store(), volumes.catalog(), data, transfer)
                                .survey(directory.excluding(
                                        volumes.store().record(backup).excluded())));
    }
}
