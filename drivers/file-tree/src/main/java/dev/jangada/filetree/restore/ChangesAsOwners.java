package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.filetree.tar.PosixAcl;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes a directory whose server treats root as nobody. Nobody can give a file away there, so each entry is created by its owner, and
 * deleted by the owner of its directory. A directory gets the permissions that other owners need in it until they are done.
 */
final class ChangesAsOwners implements DirectoryChanges {

    private static final int ENTER = 01;
    private static final int READ = 05;
    private static final int CHANGE = 07;
    private static final int OWNER_WRITES = 0200;

    private final RemoteDirectory remote;
    private final int squashedUid;
    private final Path scratch;

    private final Map<Turn, Spool> deleted = new LinkedHashMap<>();
    private final Map<Turn, Spool> replaced = new LinkedHashMap<>();
    private final Map<Turn, EntrySpool> newDirectories = new LinkedHashMap<>();
    private final Map<Turn, EntrySpool> directories = new LinkedHashMap<>();
    /** One archive for each owner, so that it has all names of a file with hard links. */
    private final Map<User, EntrySpool> files = new LinkedHashMap<>();

    /** For each owner and mode, the files that get that mode only after they are written. */
    private final Map<User, Map<Integer, Spool>> lateModes = new HashMap<>();

    private final Set<User> ownersWithChanges = new HashSet<>();
    /** The directories on the host that need more permissions. */
    private final Set<Directory> opened = new LinkedHashSet<>();
    /** The modes of the new directories that need more than they have in the backup. */
    private final Map<TreePath, Integer> firstModes = new HashMap<>();
    /** The groups of the directories that belong to the real root, whose modes no client can change. */
    private final Set<Integer> groups = new LinkedHashSet<>();

    /** The last directory of the host, and the last one of the result. */
    private @Nullable Directory before;

    private @Nullable Directory after;
    private RemoteDirectory.Extraction extraction = RemoteDirectory.Extraction.COMPLETE;

    /**
     * What one user can do with one command.
     *
     * @param level how often the owner changes between the root and the directories
     */
    private record Turn(int level, User user) {}

    private enum Fate {
        KEPT,
        REWRITTEN,
        DELETED,
        CREATED
    }

    private static final class Directory {
        final TreePath path;
        final @Nullable Directory parent;
        final Fate fate;
        final Turn turn;
        /** Its owner as the server sees it. */
        final int uid;

        final int originalMode;
        int mode;

        Directory(Entry entry, @Nullable Directory parent, Fate fate, User user, int uid) {
            this.path = entry.path();
            this.parent = parent;
            this.fate = fate;
            this.turn = parent == null
                    ? new Turn(0, user)
                    : parent.turn.user.equals(user) ? parent.turn : new Turn(parent.turn.level + 1, user);
            this.uid = uid;
            this.originalMode = entry.node().attributes().permissions();
            this.mode = originalMode;
        }
    }

    /** @param squashedUid the owner of the files that root creates */
    ChangesAsOwners(RemoteDirectory remote, int squashedUid, Path scratch) {
        this.remote = remote;
        this.squashedUid = squashedUid;
        this.scratch = scratch;
    }

    @Override
    public boolean canSetOwner(Entry wanted, Entry found) {
        User owner = User.owning(wanted);
        int uid = found.node().attributes().uid();
        return uid == owner.uid() || uid == onServer(owner);
    }

    private int onServer(User user) {
        return user.uid() == 0 ? squashedUid : user.uid();
    }

    @Override
    public void keep(Entry found) {
        after = existing(found, Fate.KEPT, User.owning(found));
    }

    private Directory existing(Entry found, Fate fate, User user) {
        NodeAttributes attributes = found.node().attributes();
        if (attributes.uid() == 0) {
            groups.add(attributes.gid());
        }
        var directory = new Directory(found, parent(before, found), fate, user, attributes.uid());
        before = directory;
        return directory;
    }

    private static @Nullable Directory parent(@Nullable Directory last, Entry entry) {
        Directory directory = last;
        while (directory != null && !entry.path().isBelow(directory.path)) {
            directory = directory.parent;
        }
        return directory;
    }

    @Override
    public void delete(Entry found) {
        remove(found, deleted);
        if (found.isDirectory()) {
            Directory directory = existing(found, Fate.DELETED, User.owning(found));
            // Even an empty directory is read by rm.
            permit(directory, Objects.requireNonNull(directory.parent).turn.user, READ);
        }
    }

    @Override
    public void replace(Entry found) {
        remove(found, replaced);
    }

    private void remove(Entry found, Map<Turn, Spool> names) {
        Directory parent = Objects.requireNonNull(parent(before, found));
        permit(parent, parent.turn.user, CHANGE);
        names.computeIfAbsent(parent.turn, _ -> new Spool(scratch)).writeName(found.path());
    }

    @Override
    public void write(Entry wanted, Optional<Entry> found) {
        User owner = User.owning(wanted);
        Directory parent = parent(after, wanted);
        if (!wanted.isDirectory()) {
            if (wanted.state() != Entry.State.SKIPPED) {
                permit(parent, owner, CHANGE);
                ownersWithChanges.add(owner);
                entriesOf(files, owner).add(writable(wanted, owner));
            } else if (wanted.sharedInode().isPresent()) {
                permit(parent, owner, ENTER);
                entriesOf(files, owner).add(wanted);
            }
        } else if (found.isPresent() && !canSetOwner(wanted, found.get())) {
            // The mode from the backup could lock out the very user that it was meant for.
            keep(found.get());
        } else {
            // Tar tries to create a directory even if it exists.
            permit(parent, owner, CHANGE);
            Directory directory = found.isPresent()
                    ? existing(found.get(), Fate.REWRITTEN, owner)
                    : new Directory(wanted, parent, Fate.CREATED, owner, onServer(owner));
            if (found.isEmpty()) {
                entriesOf(newDirectories, directory.turn).add(wanted);
            }
            entriesOf(directories, directory.turn).add(wanted);
            after = directory;
        }
    }

    /** Tar 1.34 gives a new file its mode and extended attributes, and then opens it again, which fails if it is read-only. */
    private Entry writable(Entry file, User owner) {
        Node node = file.node();
        int mode = node.attributes().permissions();
        if (!file.isFile() || (mode & OWNER_WRITES) != 0) {
            return file;
        }
        // This ACL would make the file read-only again.
        if (node.extendedAttributes().stream().anyMatch(each -> NfsAcl.isAcl(each) && !NfsAcl.repeatsMode(each))) {
            extraction = extraction.plus(new RemoteDirectory.Extraction(false, true));
        }
        List<ExtendedAttribute> others = node.extendedAttributes().stream()
                .filter(each -> !NfsAcl.isAcl(each))
                .toList();
        if (others.stream().allMatch(PosixAcl::isAcl)) {
            return changed(file, mode, others);
        }
        lateModes
                .computeIfAbsent(owner, _ -> new HashMap<>())
                .computeIfAbsent(mode, _ -> new Spool(scratch))
                .writeName(file.path());
        return changed(file, mode | OWNER_WRITES, others);
    }

    private static Entry changed(Entry entry, int mode, List<ExtendedAttribute> extended) {
        Node node = entry.node();
        NodeAttributes was = node.attributes();
        var attributes = new NodeAttributes(
                mode, was.modified(), was.accessed(), was.changed(), was.uid(), was.gid(), was.user(), was.group());
        return Entry.stored(
                entry.path(),
                new Node(
                        node.name(),
                        node.type(),
                        attributes,
                        node.inode(),
                        node.links(),
                        node.size(),
                        node.linkTarget(),
                        node.content(),
                        node.subtree(),
                        node.deviceId(),
                        extended));
    }

    private <K> EntrySpool entriesOf(Map<K, EntrySpool> spools, K key) {
        return spools.computeIfAbsent(key, _ -> new EntrySpool(scratch));
    }

    /** Plans the permissions with which a user can reach a directory, and use it. */
    private void permit(@Nullable Directory innermost, User user, int access) {
        for (Directory directory = innermost; directory != null; directory = directory.parent) {
            int bits = directory.path.equals(Objects.requireNonNull(innermost).path) ? access : ENTER;
            // Not only for the group, because a server can replace the groups of a user with those that it knows.
            int needed = directory.uid == onServer(user) ? bits << 6 : bits << 3 | bits;
            if ((directory.mode & needed) != needed) {
                directory.mode |= needed;
                if (directory.fate == Fate.CREATED) {
                    firstModes.put(directory.path, directory.mode);
                } else {
                    opened.add(directory);
                    permit(directory.parent, directory.turn.user, ENTER);
                }
            }
        }
    }

    @Override
    public RemoteDirectory.Extraction apply(ArchiveWriter archive, boolean deletesReplaced) {
        List<Turn> outermostFirst = Stream.of(
                        deleted.keySet().stream(),
                        replaced.keySet().stream(),
                        directories.keySet().stream(),
                        opened.stream().map(directory -> directory.turn))
                .flatMap(turns -> turns)
                .distinct()
                .sorted(Comparator.comparingInt(Turn::level))
                .toList();
        Map<Turn, List<Directory>> openedBy = opened.stream()
                .sorted(Comparator.comparing(directory -> directory.path))
                .collect(Collectors.groupingBy(directory -> directory.turn));
        try {
            outermostFirst.forEach(turn -> chmod(turn, openedBy, _ -> true, directory -> directory.mode));
            for (Turn turn : outermostFirst.reversed()) {
                Optional.ofNullable(deleted.get(turn)).ifPresent(as(turn.user)::delete);
                Optional.ofNullable(replaced.get(turn))
                        .filter(_ -> deletesReplaced)
                        .ifPresent(as(turn.user)::delete);
            }
            for (Turn turn : outermostFirst) {
                Optional.ofNullable(newDirectories.get(turn))
                        .ifPresent(entries -> extract(turn.user, archive, () -> withFirstModes(entries.open())));
            }
            files.forEach((owner, entries) -> {
                if (ownersWithChanges.contains(owner)) {
                    extract(owner, archive, entries::open);
                    lateModes
                            .getOrDefault(owner, Map.of())
                            .forEach((mode, names) -> as(owner).tryChmod(names, mode));
                }
            });
            for (Turn turn : outermostFirst.reversed()) {
                Optional.ofNullable(directories.get(turn))
                        .ifPresent(entries -> extract(turn.user, archive, entries::open));
                chmod(turn, openedBy, directory -> directory.fate == Fate.KEPT, directory -> directory.originalMode);
            }
            return extraction;
        } catch (Problem failure) {
            try {
                outermostFirst
                        .reversed()
                        .forEach(turn -> chmod(turn, openedBy, _ -> true, directory -> directory.originalMode));
            } catch (Problem further) {
                failure.addSuppressed(further);
            }
            throw failure;
        }
    }

    private Entries withFirstModes(Entries entries) {
        return () -> {
            Entry entry = entries.next();
            Integer mode = entry == null ? null : firstModes.get(entry.path());
            // Without its ACL, which would set the mode too.
            return entry == null || mode == null ? entry : changed(entry, mode, List.of());
        };
    }

    private void chmod(
            Turn turn,
            Map<Turn, List<Directory>> openedBy,
            Predicate<Directory> isChanged,
            Function<Directory, Integer> modeOf) {
        openedBy.getOrDefault(turn, List.of()).stream()
                .filter(isChanged)
                .collect(Collectors.groupingBy(modeOf))
                .forEach((mode, same) -> {
                    try (var names = new Spool(scratch)) {
                        same.forEach(directory -> names.writeName(directory.path));
                        as(turn.user).tryChmod(names, mode);
                    }
                });
    }

    private void extract(User user, ArchiveWriter archive, Supplier<Entries> entries) {
        extraction = extraction.plus(as(user).extract(out -> archive.write(entries, out)));
    }

    private RemoteDirectory as(User user) {
        return remote.as(user.in(groups));
    }

    @Override
    public void close() {
        Stream.of(deleted, replaced).forEach(spools -> spools.values().forEach(Spool::close));
        lateModes.values().forEach(spools -> spools.values().forEach(Spool::close));
        Stream.of(newDirectories, directories, files)
                .forEach(spools -> spools.values().forEach(EntrySpool::close));
    }
}
