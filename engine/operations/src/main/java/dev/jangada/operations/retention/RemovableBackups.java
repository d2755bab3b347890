package dev.jangada.operations.retention;

import dev.jangada.concurrent.Interruption;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.DamageRemedy;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a removal that {@code backup forget} accepts, so that a check advises no command that is refused.
 *
 * @param ids the backups or volume backups that can be removed together
 * @param refusal why the first of the others stays, and how to end that
 */
public record RemovableBackups(List<String> ids, Optional<Problem> refusal) {

    /** Each is tried on its own, and the next check names the others. */
    private static final int MAX_IDS = 10;

    /** Plans the removal that a remedy advises, and changes nothing. */
    public static RemovableBackups of(Cluster cluster, Repository repository, DamageRemedy remedy) {
        List<String> wanted = remedy.ids().stream().limit(MAX_IDS).toList();
        Optional<Problem> refusal = refusal(cluster, repository, remedy, wanted);
        if (refusal.isEmpty()) {
            return new RemovableBackups(wanted, refusal);
        }
        var accepted = new ArrayList<String>();
        for (String id : wanted) {
            if (refusal(
                            cluster,
                            repository,
                            remedy,
                            Stream.concat(accepted.stream(), Stream.of(id)).toList())
                    .isEmpty()) {
                accepted.add(id);
            }
        }
        return new RemovableBackups(List.copyOf(accepted), refusal);
    }

    private static Optional<Problem> refusal(
            Cluster cluster, Repository repository, DamageRemedy remedy, List<String> ids) {
        try {
            var _ = ForgetBackups.plan(
                    cluster,
                    repository,
                    ForgetBackups.Request.byIds(ids)
                            .withAllClusters(remedy.otherCluster().isPresent())
                            .withForce(remedy.step() == DamageRemedy.Step.FORGET_LAST));
            return Optional.empty();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            return Optional.of(problem);
        }
    }
}
