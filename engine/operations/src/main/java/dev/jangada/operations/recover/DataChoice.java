package dev.jangada.operations.recover;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.source.NewestData;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.volumes.restore.DatabaseMoments;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The volume data of a recovery, as far as its pinned source does not determine that. A plan stores it, so that a resumed recovery writes
 * the same data.
 *
 * @param backup the ID of a later backup whose volume data is used; empty for that of the source
 * @param log up to when databases get their log, if the user has asked for a time or for the newest state
 */
record DataChoice(String backup, Optional<DatabaseMoments.Target> log) {

    private static final String NEWEST = "now";

    static DataChoice of(RecoverRequest request, SourceVolumes source) {
        List<SourceName> names = request.from().stream().map(SourceName::parse).toList();
        if (names.stream().allMatch(from -> from instanceof SourceName.StoredBackup name && name.isNewest())) {
            Backup own = source.backup().orElseThrow();
            Backup last = NewestData.lastBackup(source.repository(), own);
            return new DataChoice(
                    last.equals(own) ? "" : last.id().toString(), Optional.of(DatabaseMoments.Target.NEWEST));
        }
        return new DataChoice(
                "",
                names.getFirst() instanceof SourceName.StoredBackup name
                                && name.at().orElse(null) instanceof PointInTime.Time(Instant time)
                        ? Optional.of(new DatabaseMoments.Target(time, true))
                        : Optional.empty());
    }

    /** Reads {@link #text}. */
    static DataChoice parse(String text) {
        List<String> parts = List.of(text.split("@", -1));
        return new DataChoice(
                parts.getFirst(),
                parts.stream()
                        .skip(1)
                        .findFirst()
                        .map(time -> time.equals(NEWEST)
                                ? DatabaseMoments.Target.NEWEST
                                : new DatabaseMoments.Target(Instant.parse(time), true)));
    }

    /** {@code [BACKUP][@TIME]}. */
    String text() {
        return backup
                + log.map(target -> "@" + (target.isExact() ? target.time() : NEWEST))
                        .orElse("");
    }

    SourceVolumes applyTo(SourceVolumes source) {
        SourceVolumes data = backup.isEmpty()
                ? source
                : SourceVolumes.withDataOf(
                        source.repository(),
                        source.backup().orElseThrow(),
                        new Backups(source.repository()).find(backup, source.cluster()));
        return log.map(data::withLog).orElse(data);
    }
}
