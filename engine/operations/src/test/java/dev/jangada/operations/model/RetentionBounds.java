package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.volumes.store.VolumeBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the retention rules must keep by the true time, and how much a repository may keep beyond them. */
record RetentionBounds(UserChoices rules) {
    /** After this time, no quiet hold and no deleted PVC explains why something is kept. */
    private static final Duration MAX_QUIET_AGE = Duration.ofDays(45);

    /** The oldest backup, which a rule keeps until it has reached its count, and the base of the recorded changes. */
    private static final int EXTRA_BACKUPS = 2;

    /** @param kept the backups that are still listed */
    void checkRemovedBackups(List<Promise> removed, Collection<Promise> kept, Instant now) {
        for (Promise backup : removed) {
            Instant made = backup.truth().time();
            long newer = Stream.concat(removed.stream(), kept.stream())
                    .filter(other -> other.truth().time().isAfter(made))
                    .count();
            boolean hasDefault =
                    rules.keepWithinDays == 0 && rules.keepDaily + rules.keepWeekly + rules.keepMonthly > 0;
            boolean isWanted = newer < rules.keepLast
                    || made.isAfter(now.minus(Duration.ofDays(hasDefault ? 2 : rules.keepWithinDays)));
            assertThat(isWanted && backup.truth().suspect().isEmpty())
                    .as("guarantee 2: %s was removed against {%s}", backup.name(), rules.retention())
                    .isFalse();
        }
    }

    /** @param isRecorderOn whether the user expects a recorder, whose last moment never expires */
    void checkRemovedMoments(List<Promise> removed, Collection<Promise> kept, Instant now, boolean isRecorderOn) {
        for (Promise moment : removed) {
            assertThat(moment.truth().time())
                    .as("guarantee 2: %s has expired against {%s}", moment.name(), rules.retention())
                    .isBefore(now.minus(Duration.ofDays(rules.keepChangesDays)).plusSeconds(60));
        }
        assertThat(isRecorderOn && !removed.isEmpty() && kept.isEmpty())
                .as("guarantee 2: the last recorded moment has expired")
                .isFalse();
    }

    /** Call it after a scheduled run, when nothing has needed attention for a while. */
    void checkSize(Ledger ledger, List<VolumeBackup> volumes, Instant now) {
        Instant limit = now.minus(MAX_QUIET_AGE);
        assertThat(ledger.backups.values().stream()
                        .filter(backup -> backup.truth().time().isBefore(limit))
                        .map(Promise::name))
                .as("guarantee 2: old backups are bounded")
                .hasSizeLessThanOrEqualTo(EXTRA_BACKUPS);
        Set<String> restorable = Stream.concat(ledger.backups.values().stream(), ledger.moments.values().stream())
                .flatMap(promise -> promise.truth().volumes().keySet().stream())
                .collect(Collectors.toSet());
        assertThat(volumes.stream()
                        .filter(volume -> volume.time().isBefore(limit))
                        .map(volume -> volume.name().toString()))
                .as(
                        "guarantee 2: old volume backups are bounded with {%s}; volumes %s, backups %s, moments %s",
                        rules.retention(),
                        volumes.stream()
                                .map(volume -> volume.name() + "@" + volume.time())
                                .toList(),
                        ledger.backups.values().stream().map(Promise::name).toList(),
                        ledger.moments.values().stream().map(Promise::name).toList())
                .allMatch(restorable::contains)
                .hasSizeLessThanOrEqualTo(EXTRA_BACKUPS * restorable.size());
        int perVolume = rules.keepLast
                + rules.keepDaily
                + rules.keepWeekly
                + ledger.backups.size()
                + ledger.moments.size()
                + EXTRA_BACKUPS;
        // What a fast clock has dated stays until that date.
        assertThat(volumes.stream()
                        .filter(volume -> volume.name().toString().equals(FakeCluster.CACHE_VOLUME))
                        .map(VolumeBackup::time)
                        .filter(time -> time.isBefore(now.plus(Duration.ofDays(1)))))
                .as("guarantee 2: the backups of a cache are bounded")
                .hasSizeLessThanOrEqualTo(perVolume);
    }
}
