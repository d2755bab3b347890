package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.prune.PruneOptions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prunes a repository that a step has found full, and repeats that step. Backups are never removed for that. It happens once in a part,
 * because repeated volume backups run their hooks and dumps again.
 */
final class FullDisk {

    private final SharedRepository repository;
    private final Locale locale;
    private boolean hasMadeRoom;

    FullDisk(SharedRepository repository, Locale locale) {
        this.repository = repository;
        this.locale = locale;
    }

    /** Does a step; twice if it fails or is partial for lack of space, and a prune frees some. */
    Done run(Work work) {
        if (work.step().removes() || work.step() == Step.PROTECT) {
            return work.work().get();
        }
        Done done;
        try {
            done = work.work().get();
        } catch (Problem problem) {
            return again(work, makeRoom(problem).orElseThrow(() -> problem));
        }
        return done.incomplete()
                .flatMap(this::makeRoom)
                .map(room -> again(work, room))
                .orElse(done);
    }

    private static Done again(Work work, Problem madeRoom) {
        Done done = work.work().get();
        return new Done(
                done.numbers(),
                done.incomplete(),
                Stream.concat(done.warnings().stream(), Stream.of(madeRoom)).toList(),
                done.skipped());
    }

    /** Returns the warning about it; empty if the problem is another one, or nothing was freed. */
    private Optional<Problem> makeRoom(Problem full) {
        Cluster cluster = repository.cluster();
        if (!full.isRepositoryFull()
                || hasMadeRoom
                || cluster.settings().schedule().prune().every().isEmpty()
                || repository.isAppendOnly()) {
            return Optional.empty();
        }
        long freed = 0;
        try {
            // Removing only unused packs needs no free space, so it comes first.
            for (PruneOptions options : List.of(PruneOptions.UNUSED_PACKS_ONLY, PruneOptions.DEFAULT)) {
                freed += new PruneRepository(cluster, repository.get())
                        .run(options, plan -> !plan.isEmpty())
                        .freedBytes();
            }
        } catch (Problem notPruned) {
            if (!notPruned.isRepositoryFull()) {
                cluster.notices().warn(notPruned);
            }
        }
        if (freed == 0) {
            return Optional.empty();
        }
        hasMadeRoom = true;
        var warning = new Problem(full, ExitCode.DONE, PartMessage.MADE_ROOM, ByteSize.in(locale, freed));
        cluster.notices().warn(warning);
        return Optional.of(warning);
    }
}
