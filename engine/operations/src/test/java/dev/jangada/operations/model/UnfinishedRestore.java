package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The story of a restore of a moment that another machine begins, and abandons for more than a hundred nights. Only its use of the source is real. */
final class UnfinishedRestore {

    private static final SourceUse.Operation RESTORE = new SourceUse.Operation(SourceUse.Type.RESTORE, "1");

    private UnfinishedRestore() {}

    static void play(Simulation life) {
        life.choices.keepLast = 1;
        life.nights(2);
        Id source = life.model.first.backups.lastEntry().getKey();
        life.time.pass(Duration.ofHours(1));
        life.cluster.work();
        life.record();
        Point moment = life.model.first.moments.lastEntry().getKey();
        Cluster colleague = life.machine.observer(life.machine.disk);
        try (Repository repository = colleague.repository().open()) {
            Backup backup = new Backups(repository).find(source.toString(), Optional.empty());
            new SourcesInUse(colleague).keep(repository, RESTORE, new SourcesInUse.Source(backup, true, List.of()));
        }
        life.model.inUse.add(source);
        life.hasKills = true;
        life.longNights(4);
        assertThat(life.model.first.moments)
                .as("guarantee 2: the moment that is being restored stays")
                .containsKey(moment);
        life.longNights(14);
        life.hasKills = false;
        life.night();
        assertThat(life.model.first.moments)
                .as("guarantee 2: recorded changes do not pile up")
                .doesNotContainKey(moment);
        Action.forget(life, List.of(source), false);

        life.model.inUse.clear();
        life.expectSuccess("backup unpin", Effect.ADDS, cluster -> Commands.pin(cluster, source, false));
        life.nights(2);
        assertThat(life.model.first.backups)
                .as("guarantee 2: the rules apply again")
                .doesNotContainKey(source);
    }
}
