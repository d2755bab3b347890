package dev.jangada.hosts;

import dev.jangada.problem.LocalizedMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Directories of a host with everything below them that can be copied. Names and links come from the host, so they are checked
 * here: a copy never leaves its place, whoever controls the host.
 *
 * @param files the directories themselves and what is below them, each directory before its content
 * @param refused what was left out, with the reason
 */
public record HostTree(List<HostFile> files, List<LocalizedMessage> refused) {

    private static final int MOST_LINKS = 40;

    /** What {@code systemctl mask} puts in the place of a unit. Nothing can be read or written through it. */
    private static final String MASKED = "/dev/null";

    public HostTree {
        files = List.copyOf(files);
        refused = List.copyOf(refused);
    }

    /**
     * Where a path leads if there are links of this tree on the way. Links to other places are not in the tree, so the result is the path
     * itself then.
     */
    public String followed(String path) {
        String place = path;
        for (int i = 0; i < MOST_LINKS; i++) {
            String from = place;
            Optional<HostFile> link = files.stream()
                    .filter(file -> file.type() == FileType.LINK && HostPath.isBelow(file.path(), from))
                    .findFirst();
            if (link.isEmpty()) {
                break;
            }
            place = HostPath.resolved(link.get().path(), link.get().target())
                    + from.substring(link.get().path().length());
        }
        return place;
    }

    /**
     * Checks the listing of a directory.
     *
     * @param root the directory
     * @param listing the directory and everything below it
     */
    static HostTree of(String root, List<HostFile> listing) {
        return new Check(Set.of(), List.of(root), HostPath.parent(root)).of(listing);
    }

    /**
     * Checks the listing of several files and directories, in which the directories on the way to them come first.
     *
     * @param parents the directories on the way
     * @param roots the files and directories
     */
    static HostTree of(Set<String> parents, Collection<String> roots, List<HostFile> listing) {
        HostTree tree = new Check(parents, roots, "/").of(listing);
        Set<String> used = new HashSet<>();
        var files = new ArrayList<HostFile>();
        for (HostFile file : tree.files().reversed()) {
            if (!parents.contains(file.path()) || used.contains(file.path())) {
                files.add(file);
                used.add(HostPath.parent(file.path()));
            }
        }
        return new HostTree(files.reversed(), tree.refused());
    }

    /** Decides file by file, in the order of a listing. */
    private static final class Check {

        private final Set<String> parents;
        private final Collection<String> roots;
        private final Set<String> directories = new HashSet<>();
        private final Set<String> seen = new HashSet<>();

        Check(Set<String> parents, Collection<String> roots, String top) {
            this.parents = parents;
            this.roots = roots;
            directories.add(top);
        }

        HostTree of(List<HostFile> listing) {
            var files = new ArrayList<HostFile>();
            var refused = new ArrayList<LocalizedMessage>();
            for (HostFile file : listing) {
                HostsMessage reason = reason(file);
                if (reason == null) {
                    files.add(file);
                } else {
                    refused.add(LocalizedMessage.of(
                            reason, CommandResult.printable(file.path()), CommandResult.printable(file.target())));
                }
            }
            return new HostTree(files, refused);
        }

        /** Why a file is left out; nothing if it is not. */
        private @Nullable HostsMessage reason(HostFile file) {
            String path = file.path();
            if (!HostPath.isSafe(path) || !seen.add(path)) {
                return HostsMessage.TREE_NAME;
            }
            // What is below a refused directory, or below a file, goes with it.
            if (!directories.contains(HostPath.parent(path)) || !isWanted(path) && !parents.contains(path)) {
                return HostsMessage.TREE_NAME;
            }
            return switch (file.type()) {
                case DIRECTORY -> {
                    directories.add(path);
                    yield null;
                }
                case FILE -> null;
                case LINK ->
                    file.target().equals(MASKED) || isWanted(HostPath.resolved(path, file.target()))
                            ? null
                            : HostsMessage.TREE_LINK;
                case OTHER -> HostsMessage.TREE_DEVICE;
            };
        }

        private boolean isWanted(String path) {
            return roots.stream().anyMatch(root -> HostPath.isBelow(root, path));
        }
    }
}
