package dev.jangada.backup.status;

import static dev.jangada.backup.status.StatusEvaluator.seconds;

import dev.jangada.backup.status.StatusRequest.NextCommand;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.NameList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The findings about volume backups. */
final class VolumeFindings {

    private VolumeFindings() {}

    static List<StatusFinding> of(VolumeStatus volumes, Instant now, NextCommand next) {
        var findings = new ArrayList<StatusFinding>();
        String create = next.line("jangada", "backup", "create", "--volumes");
        if (volumes.isDamaged()) {
            findings.add(StatusFinding.of(
                    FindingType.VOLUMES_DAMAGED, next.line("jangada", "repository", "check", "--read-data")));
        }
        if (!volumes.isActive()) {
            return findings;
        }
        volumes.failure().ifPresent(why -> findings.add(StatusFinding.of(FindingType.VOLUMES_FAILED, why)));
        if (!volumes.gaps().isEmpty()) {
            findings.add(StatusFinding.of(
                    FindingType.VOLUME_GAPS,
                    volumes.gaps().size(),
                    NameList.of(volumes.gaps().keySet()),
                    volumes.gaps().firstEntry().getValue(),
                    next.line("jangada", "volumes", "list")));
        }
        if (!volumes.unprotected().isEmpty()) {
            findings.add(unprotected(volumes, next));
        }
        if (!volumes.apart().isEmpty()) {
            findings.add(StatusFinding.of(
                    FindingType.VOLUMES_APART,
                    volumes.apart().firstEntry().getValue(),
                    volumes.apart().size() - 1,
                    NameList.of(volumes.apart().keySet().stream().skip(1).toList())));
        }
        volumes.images()
                .flatMap(VolumeStatus.Images::gaps)
                .ifPresent(why -> findings.add(
                        StatusFinding.of(FindingType.IMAGE_GAPS, why, next.line("jangada", "images", "list"))
                                .noteIf(volumes.use() == VolumeStatus.Use.MANUAL)));
        volumes.filling()
                .ifPresent(disk -> findings.add(StatusFinding.of(
                        FindingType.REPOSITORY_FILLING,
                        disk.freeBytes() / disk.dailyBytes(),
                        new ByteSize.Argument(disk.freeBytes()),
                        new ByteSize.Argument(disk.dailyBytes()),
                        next.line("jangada", "volumes", "space"))));
        volumes.fallback().ifPresent(why -> findings.add(StatusFinding.of(FindingType.VOLUMES_STREAMED, why)));
        if (volumes.hasManualFailures()) {
            findings.add(StatusFinding.of(
                    FindingType.MANUAL_VOLUMES_FAILED,
                    create,
                    next.line("jangada", "backup", "create", "--accept", VolumeStatus.FAILURES)));
        }
        List<VolumeStatus.Interval> missed = volumes.intervals().stream()
                .filter(interval -> interval.isMissed(now))
                .sorted(Comparator.comparing(interval -> interval.newest().orElseThrow()))
                .toList();
        if (!missed.isEmpty()) {
            findings.add(StatusFinding.of(
                    FindingType.INTERVAL_MISSED,
                    missed.getFirst().volume(),
                    missed.getFirst().every(),
                    seconds(missed.getFirst().newest().orElseThrow()),
                    missed.size() - 1,
                    NameList.of(missed.stream()
                            .skip(1)
                            .map(VolumeStatus.Interval::volume)
                            .toList()),
                    next.line("jangada", "schedule", "status")));
        }
        if (volumes.attempted().isEmpty()) {
            findings.add(StatusFinding.of(FindingType.NO_VOLUME_BACKUP, create));
        }
        if (volumes.maxAge().isPresent() && volumes.newest().isPresent()) {
            Duration limit = volumes.maxAge().get();
            Instant started = volumes.newest().get().started();
            if (started.isBefore(now.minus(limit))) {
                findings.add(StatusFinding.of(
                        FindingType.VOLUMES_TOO_OLD,
                        seconds(started),
                        limit.toHours(),
                        Duration.between(started, now).toHours(),
                        create));
            }
        }
        return findings;
    }

    private static StatusFinding unprotected(VolumeStatus volumes, NextCommand next) {
        int count = volumes.unprotected().size();
        String names = NameList.of(volumes.unprotected().keySet());
        return volumes.unprotected()
                .firstEntry()
                .getValue()
                .map(why -> StatusFinding.of(
                        FindingType.DATABASES_UNPROTECTED,
                        count,
                        names,
                        why,
                        next.line("jangada", "backup", "show", "latest")))
                .orElseGet(() -> StatusFinding.of(
                        FindingType.DATABASES_NOT_PAUSED,
                        count,
                        names,
                        next.line("jangada", "setup", "--protect-databases")))
                // No later run would end the finding.
                .noteIf(volumes.use() == VolumeStatus.Use.MANUAL);
    }
}
