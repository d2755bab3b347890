package dev.jangada.repository.record;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RecordFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the files of a record said when they were read.
 *
 * @param files the valid ones
 * @param listed the names of all files in the storage
 * @param missing the valid files that the storage has had, and that only this machine still has
 * @param isDamaged whether a valid file is missing, or could not be read
 * @param snapshots the snapshots that must exist
 */
record RecordState(List<RecordFile> files, Set<Id> listed, List<Id> missing, boolean isDamaged, Set<Id> snapshots) {

    /** For so many generations, a checkpoint can tell whether it includes a file that only some machine still has. */
    private static final int HISTORY_GENERATIONS = 100;

    private static final int NAME_DIGITS = 16;

    /**
     * @param known the files of the storage that could be read, and those of this machine
     * @param pending those that the storage has never had
     */
    static RecordState of(Collection<RecordFile> known, Set<Id> listed, Set<Id> pending) {
        Predicate<Id> isReplaced = replacedBy(known);
        long oldest = generation(known) - HISTORY_GENERATIONS;
        List<RecordFile> valid = known.stream()
                .filter(file -> !isReplaced.test(file.name()))
                .filter(file -> listed.contains(file.name()) || file.generation() >= oldest)
                .toList();
        Set<Id> snapshots = valid.stream().flatMap(RecordFile::stored).collect(Collectors.toCollection(HashSet::new));
        valid.forEach(file -> file.removed().forEach(snapshots::remove));
        Set<Id> read = valid.stream().map(RecordFile::name).collect(Collectors.toSet());
        List<Id> missing = read.stream()
                .filter(name -> !listed.contains(name) && !pending.contains(name))
                .toList();
        boolean isDamaged = !missing.isEmpty() || !listed.stream().allMatch(isReplaced.or(read::contains));
        return new RecordState(valid, listed, missing, isDamaged, snapshots);
    }

    /** Tells the names of the files that some others make obsolete. */
    static Predicate<Id> replacedBy(Collection<RecordFile> files) {
        Set<String> replaced = files.stream()
                .flatMap(file -> file.replaces().keySet().stream())
                .collect(Collectors.toSet());
        return name -> replaced.contains(prefix(name));
    }

    private static String prefix(Id name) {
        return name.toString().substring(0, NAME_DIGITS);
    }

    private static long generation(Collection<RecordFile> files) {
        return files.stream()
                .filter(RecordFile::isCheckpoint)
                .mapToLong(RecordFile::generation)
                .max()
                .orElse(0);
    }

    /** The generation of the newest checkpoint; 0 without one. */
    long generation() {
        return generation(files);
    }

    /** Where the record has a snapshot; empty unless that is a file in the storage. */
    Optional<RecordOfSnapshots.Position> positionOf(Id snapshot) {
        return files.stream()
                .filter(file -> listed.contains(file.name()) && file.stored().anyMatch(snapshot::equals))
                .findFirst()
                .map(file -> new RecordOfSnapshots.Position(file.name(), file.generation()));
    }

    /** Whether the record neither has nor replaces a file that it had earlier. */
    boolean lacks(RecordOfSnapshots.Position earlier) {
        return earlier.generation() >= generation() - HISTORY_GENERATIONS
                && !replacedBy(files).test(earlier.file())
                && files.stream().map(RecordFile::name).noneMatch(earlier.file()::equals);
    }

    /** Whether it may lack snapshots. A storage that has lost the files of one machine may have lost those of others too. */
    boolean isIncomplete() {
        return isDamaged || files.stream().anyMatch(RecordFile::isIncomplete);
    }

    /** Whether a machine has seen files that the storage has lost since. */
    boolean isSetBack() {
        return !missing.isEmpty() || files.stream().anyMatch(RecordFile::isIncomplete);
    }

    /** Passes on the JSON of those of some snapshots that must exist. */
    void forEachDocument(Set<Id> ids, BiConsumer<Id, byte[]> consumer) {
        var left = new HashSet<>(ids);
        left.retainAll(snapshots);
        for (RecordFile file : files) {
            try {
                file.forEachDocument(left::contains, (id, json) -> {
                    left.remove(id);
                    consumer.accept(id, json);
                });
            } catch (MalformedException e) {
                throw new IllegalStateException("a file of the record was compared with its hash", e);
            }
        }
    }

    boolean hasCheckpoint() {
        return generation() > 0;
    }

    /** Ends a file as the checkpoint that replaces all of these. */
    RecordFile next(RecordFile.Builder snapshots) {
        long next = generation() + 1;
        var replaces = new HashMap<String, Long>();
        files.forEach(file -> file.replaces().forEach((name, when) -> replaces.merge(name, when, Math::max)));
        replaces.values().removeIf(when -> when < next - HISTORY_GENERATIONS);
        Stream.concat(listed.stream(), files.stream().map(RecordFile::name))
                .forEach(name -> replaces.put(prefix(name), next));
        return snapshots.checkpoint(next, replaces);
    }
}
