package dev.jangada.volumes.store;

import dev.jangada.backup.holds.Hold;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What happened to every PVC in one run of volume backups.
 *
 * @param isLimited whether the run had a selection of its own, so that it says nothing about other PVCs
 * @param stored the volumes that were backed up
 * @param gaps the volumes that should have been backed up, and were not
 * @param notCovered the PVCs that are excluded, or that no method can read
 * @param failure why the run did not reach all volumes, for example because the PVCs could not be listed
 * @param removed the volumes that {@link #without} has taken out
 * @param fallback why data passed through the API server instead of going directly from the Jobs to the repository
 * @param intervals the volumes that have an interval of their own. Those that were not due are in no other list
 */
public record VolumeRun(
        Origin origin,
        Instant started,
        Instant finished,
        boolean isLimited,
        List<Stored> stored,
        List<Missing> gaps,
        List<Missing> notCovered,
        Optional<Remark> failure,
        List<VolumeName> removed,
        Optional<Remark> fallback,
        List<Interval> intervals) {
    public VolumeRun {
        stored = List.copyOf(stored);
        gaps = List.copyOf(gaps);
        notCovered = List.copyOf(notCovered);
        removed = List.copyOf(removed);
        intervals = List.copyOf(intervals);
    }

    /** A run that has just ended. */
    public VolumeRun(
            Origin origin,
            Instant started,
            Instant finished,
            boolean isLimited,
            List<Stored> stored,
            List<Missing> gaps,
            List<Missing> notCovered,
            Optional<Remark> failure) {
        this(
                origin,
                started,
                finished,
                isLimited,
                stored,
                gaps,
                notCovered,
                failure,
                List.of(),
                Optional.empty(),
                List.of());
    }

    /** Whether every volume that should have been backed up was. */
    public boolean isComplete() {
        return gaps.isEmpty() && failure.isEmpty();
    }

    /** What the run says about some volumes. */
    public VolumeRun only(Predicate<VolumeName> names) {
        return only(names, removed.stream().filter(names).toList());
    }

    /** The record after the data of some volumes is removed. It keeps their names, because a PVC that a full run lacks counts as deleted. */
    public VolumeRun without(Set<VolumeName> names) {
        return only(
                name -> !names.contains(name),
                Stream.concat(removed.stream(), names().filter(names::contains))
                        .distinct()
                        .toList());
    }

    private VolumeRun only(Predicate<VolumeName> names, List<VolumeName> removed) {
        return new VolumeRun(
                origin,
                started,
                finished,
                isLimited,
                stored.stream()
                        .filter(volume -> names.test(volume.summary().name()))
                        .toList(),
                gaps.stream().filter(volume -> names.test(volume.name())).toList(),
                notCovered.stream().filter(volume -> names.test(volume.name())).toList(),
                failure,
                removed,
                fallback,
                intervals.stream()
                        .filter(interval -> names.test(interval.name()) || removed.contains(interval.name()))
                        .toList());
    }

    /** Every volume that the run knew about, except the {@link #removed} ones. */
    public Stream<VolumeName> names() {
        return Stream.of(
                        stored.stream().map(volume -> volume.summary().name()),
                        Stream.concat(gaps.stream(), notCovered.stream()).map(Missing::name),
                        intervals.stream().map(Interval::name))
                .flatMap(names -> names)
                .distinct();
    }

    /** How many of the stored volume backups are database dumps. */
    public long dumps() {
        return stored.stream()
                .filter(volume -> volume.summary().method() == VolumeMethod.DUMP)
                .count();
    }

    /** How many of the stored volume backups are PVCs. */
    public long pvcs() {
        return stored.stream()
                .filter(volume -> volume.summary().method().readsPvc())
                .count();
    }

    /** The stored PVCs and dumps. */
    public List<Stored> volumes() {
        return stored.stream()
                .filter(volume -> volume.summary().method() != VolumeMethod.IMAGES)
                .toList();
    }

    /** The stored container images. Their summary counts images as files. */
    public Optional<Stored> images() {
        return stored.stream().filter(volume -> volume.images().isPresent()).findFirst();
    }

    /** The size of the {@link #volumes}. */
    public long bytes() {
        return volumes().stream().mapToLong(volume -> volume.summary().bytes()).sum();
    }

    /** By how many bytes the repository grew. */
    public long addedBytes() {
        return stored.stream().mapToLong(Stored::addedBytes).sum();
    }

    /**
     * A volume that was backed up.
     *
     * @param snapshot the ID of its snapshot in the repository that it was written to
     * @param addedBytes by how much that repository grew
     * @param holds the holds of the volume that were open after this backup
     */
    public record Stored(
            Id snapshot,
            VolumeSummary summary,
            long addedBytes,
            List<Remark> warnings,
            List<Hold> holds,
            Optional<Images> images) {

        /** A PVC or dump. */
        public Stored(Id snapshot, VolumeSummary summary, long addedBytes, List<Remark> warnings, List<Hold> holds) {
            this(snapshot, summary, addedBytes, warnings, holds, Optional.empty());
        }

        public Stored {
            warnings = List.copyOf(warnings);
            holds = List.copyOf(holds);
        }

        /** The same backup with other warnings. */
        public Stored withWarnings(List<Remark> others) {
            return new Stored(snapshot, summary, addedBytes, others, holds, images);
        }
    }

    /**
     * What a run says about its backup of images.
     *
     * @param tree the root of its snapshot, which is the same in every copy
     * @param wanted how many images it should have
     */
    public record Images(Id tree, int wanted) {}

    /**
     * A volume that has an interval of its own.
     *
     * @param newest when its newest backup began, after this run
     * @param took how long that backup took
     */
    public record Interval(VolumeName name, Duration every, Optional<Instant> newest, Duration took) {}

    /** A PVC without data in this run, and why. */
    public record Missing(VolumeName name, Remark reason) {}
}
