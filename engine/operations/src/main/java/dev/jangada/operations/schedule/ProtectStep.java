package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.ProtectRepository;
import dev.jangada.problem.Problem;
import dev.jangada.repository.versions.Renewal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The last step of each part of a scheduled run that writes to a repository with {@code protectFor}. */
final class ProtectStep {

    private ProtectStep() {}

    /** Adds the step to the others, if the repository has the setting. */
    static List<Work> after(List<Work> others, SharedRepository repository) {
        Cluster cluster = repository.cluster();
        return cluster.repository().locksFiles()
                ? Stream.concat(
                                others.stream(),
                                Stream.of(new Work(Step.PROTECT, Due.ALWAYS, () -> run(cluster, repository))))
                        .toList()
                : others;
    }

    /** A failure makes the run partial, because its backup is stored. */
    private static Done run(Cluster cluster, SharedRepository repository) {
        try {
            var protect = new ProtectRepository(repository.get());
            Optional<Problem> consequence = protect.firstConsequence();
            Renewal renewal = protect.run(false);
            consequence.ifPresent(cluster.notices()::announce);
            return new Done(
                    Map.of(
                            "protectedUntil",
                            renewal.until().getEpochSecond(),
                            "files",
                            renewal.files(),
                            "renewed",
                            renewal.renewed()),
                    protect.loss(renewal),
                    List.of());
        } catch (Problem problem) {
            return new Done(Map.of(), Optional.of(problem), List.of());
        }
    }
}
