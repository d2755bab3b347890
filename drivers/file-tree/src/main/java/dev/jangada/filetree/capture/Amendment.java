package dev.jangada.filetree.capture;

import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.write.SnapshotWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What turns the capture of a directory that kept changing into a consistent one. */
public sealed interface Amendment {

    /** The directory as it was during a pause. */
    record Paused(Staged staged) implements Amendment {}

    /**
     * Some paths as they are now, and everything else as it was captured.
     *
     * @param paths relative to the directory, each with everything below it
     * @param added the text of further files, by their paths. They belong to the owner of their directory
     */
    record Reread(List<String> paths, Map<String, String> added) implements Amendment {

        /** Passes on the entries of the amended tree, in no order. */
        void merge(Entries now, Entries before, SnapshotWriter writer, Consumer<Entry> merged) {
            List<TreePath> wanted = paths.stream().map(TreePath::of).toList();
            Predicate<Entry> isWanted = entry -> wanted.stream()
                    .anyMatch(path -> entry.path().equals(path) || entry.path().isBelow(path));
            Map<TreePath, String> files = added.entrySet().stream()
                    .collect(Collectors.toMap(file -> TreePath.of(file.getKey()), Map.Entry::getValue));
            Consumer<Entry> keep = entry -> {
                if (!files.containsKey(entry.path())) {
                    merged.accept(entry);
                }
                files.forEach((path, text) -> {
                    if (entry.isDirectory() && path.isChildOf(entry.path())) {
                        merged.accept(newFile(path, text, entry.node().attributes(), writer));
                    }
                });
            };
            now.join(
                    before,
                    (entry, old) -> (isWanted.test(entry) ? Optional.of(entry) : old).ifPresent(keep),
                    old -> Optional.of(old).filter(isWanted.negate()).ifPresent(keep));
        }

        private static Entry newFile(TreePath path, String text, NodeAttributes directory, SnapshotWriter writer) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            Instant time = directory.modified();
            var attributes = new NodeAttributes(
                    directory.permissions() & 0660, time, time, time, directory.uid(), directory.gid(), "", "");
            return Entry.stored(
                    path, Node.file(path.nodeName(), attributes, bytes.length, List.of(writer.saveData(bytes))));
        }
    }
}
