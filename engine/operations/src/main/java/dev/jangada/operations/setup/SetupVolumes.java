package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRules;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.settings.Settings;
import dev.jangada.settings.VolumeJobSettings;
import dev.jangada.settings.table.Setting;
import dev.jangada.volumes.database.Postgresql;
import dev.jangada.volumes.plan.VolumeSurvey;
import dev.jangada.volumes.worker.WorkerStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a setup switches volume backups on, and how they reach the nodes: over SSH where it works, and otherwise through Jobs.
 *
 * @param section what is added to the settings
 * @param survey empty if volumes are off
 * @param detail what the backups cover, or why they are off
 * @param needsTest whether the section has Jobs that have never run
 */
record SetupVolumes(
        Optional<ObjectNode> section,
        Optional<VolumeSurvey> survey,
        LocalizedMessage detail,
        List<LocalizedMessage> notes,
        boolean needsTest) {

    private static SetupVolumes off(SetupMessage reason, LocalizedMessage... notes) {
        return new SetupVolumes(Optional.empty(), Optional.empty(), LocalizedMessage.of(reason), List.of(notes), false);
    }

    private static SetupVolumes on(ObjectNode section, VolumeSurvey survey, Cluster cluster, boolean needsTest) {
        if (survey.plan().dumps().isEmpty()
                && survey.plan().copies().stream().allMatch(copy -> copy.hooks().isEmpty())) {
            section.remove("hooks");
        }
        LocalizedMessage detail = LocalizedMessage.of(
                survey.isMeasured() ? SetupMessage.VOLUMES : SetupMessage.VOLUMES_AT_MOST,
                survey.contents().size(),
                new ByteSize.Argument(survey.bytes()),
                survey.plan().dumps().size());
        var notes = new ArrayList<LocalizedMessage>();
        Optional<VolumeJobSettings> jobs = cluster.settings().volumes().jobs();
        if (jobs.isPresent()) {
            detail = LocalizedMessage.of(SetupMessage.THROUGH_JOBS, detail);
            notes.add(LocalizedMessage.of(SetupMessage.JOBS, jobs.get().namespace(), JobNodes.image(cluster)));
            if (jobs.get().credentialsFile().isEmpty()
                    && WorkerStorage.supports(cluster.repository().location())) {
                notes.add(LocalizedMessage.of(SetupMessage.JOBS_COULD_BE_DIRECT));
            }
        }
        List<VolumeSurvey.Content> databases = survey.contents().stream()
                .filter(content -> content.anyDatabase().isPresent())
                .toList();
        if (cluster.settings()
                        .volumes()
                        .followWal()
                        .orElse(cluster.settings().volumes().databaseCommands())
                && databases.stream().anyMatch(content -> content.anyDatabase().orElseThrow() instanceof Postgresql)) {
            section.put(Setting.VOLUMES_FOLLOW_WAL.word(), true);
            notes.add(LocalizedMessage.of(SetupMessage.FOLLOW_WAL));
        }
        if (!databases.isEmpty() && ConfiguredRules.of(cluster.settings()).isEmpty()) {
            notes.add(LocalizedMessage.of(
                    SetupMessage.COULD_BE_HOURLY,
                    new ByteSize.Argument(databases.stream()
                            .mapToLong(VolumeSurvey.Content::bytes)
                            .sum()),
                    databases.stream()
                            .map(content -> content.copy().name().toString())
                            .collect(Collectors.joining(
                                    ", ", "applications: [{name: databases, every: 1h, pvcs: [", "]}]"))));
        }
        return new SetupVolumes(Optional.of(section), Optional.of(survey), detail, List.copyOf(notes), needsTest);
    }

    /**
     * Starts a Job, if one was planned, and looks at the volumes with it.
     *
     * @param cluster has the planned settings
     * @throws Problem if none starts
     */
    SetupVolumes tested(Cluster cluster) {
        return on(section.orElseThrow(), new BackupVolumes(cluster).surveyWithJobs(), cluster, false);
    }

    /** The volumes after a failed test. */
    static SetupVolumes withoutJobs() {
        return off(SetupMessage.NEEDS_SSH_OR_IMAGE);
    }

    /**
     * Plans the volumes without starting a Job.
     *
     * @param draft the cluster with the settings so far and a section for volumes
     * @param image the image that the user has named
     */
    record Planner(
            Settings existing,
            Function<ObjectNode, Cluster> draft,
            ClusterNodes nodes,
            Optional<String> image,
            SetupDialog dialog) {

        SetupVolumes plan(boolean hasSsh) {
            // Only a plan with hooks shows whether a Pod asks for a dump.
            ObjectNode section = JsonNodeFactory.instance.objectNode().put("hooks", true);
            Cluster cluster = draft.apply(section);
            if (!cluster.settings().volumes().enabled()) {
                return off(SetupMessage.OFF_IN_SETTINGS);
            }
            if (image.isEmpty() && existing.volumes().jobs().isEmpty()) {
                if (hasSsh) {
                    dialog.onProgress(LocalizedMessage.of(SetupMessage.MEASURING_VOLUMES));
                    return on(section, new BackupVolumes(cluster).survey(), cluster, false);
                }
                // A failure of SSH today must not change the transport for good.
                boolean usesSsh =
                        existing.volumes().enabled() && cluster.hosts().find().isPresent();
                if (usesSsh || nodes.nodes().isEmpty()) {
                    return off(SetupMessage.NEEDS_SSH);
                }
            }
            return withJobs(section.put(Setting.VOLUMES_TRANSPORT.word(), "jobs"));
        }

        private SetupVolumes withJobs(ObjectNode section) {
            Cluster cluster = draft.apply(section);
            if (cluster.settings().volumes().jobs().isEmpty()) {
                return off(SetupMessage.NEEDS_SSH);
            }
            VolumeSurvey survey;
            try {
                survey = new BackupVolumes(cluster).estimate();
            } catch (Problem problem) {
                if (image.isPresent() || existing.volumes().jobs().isPresent() || Interruption.caused(problem)) {
                    throw problem;
                }
                // An account that may not list what volumes need can still back up objects.
                return off(SetupMessage.NEEDS_SSH_OR_IMAGE, problem.localized());
            }
            Optional<String> chosen = image;
            if (chosen.isEmpty() && existing.volumes().jobs().isEmpty()) {
                // No other image on the nodes is adopted, because any user can make a node pull one of the same name.
                String planned = JobNodes.image(cluster);
                if (!planned.equals(JobNodes.importedImage(cluster))
                        || nodes.images().contains(planned)) {
                    return on(section, survey, cluster, true);
                }
                if (Stream.of(
                                survey.contents(),
                                survey.plan().dumps(),
                                survey.plan().gaps())
                        .allMatch(List::isEmpty)) {
                    return off(SetupMessage.NO_PVCS);
                }
                chosen = dialog.image(cluster.version());
                if (chosen.isEmpty()) {
                    return off(
                            SetupMessage.NEEDS_SSH_OR_IMAGE,
                            LocalizedMessage.of(SetupMessage.IMAGE_ADVICE, cluster.version()));
                }
            }
            chosen.ifPresent(name -> section.putObject("jobs").put(Setting.VOLUME_JOBS_IMAGE.word(), name));
            return on(section, survey, draft.apply(section), chosen.isPresent());
        }
    }
}
