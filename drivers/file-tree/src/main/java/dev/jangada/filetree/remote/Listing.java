package dev.jangada.filetree.remote;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Id;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output of {@code find} for a directory, kept on disk. */
public final class Listing implements AutoCloseable {

    /** The errors for entries that are deleted or replaced during the listing. */
    private static final Pattern CONCURRENT_CHANGE =
            Pattern.compile("find: .*: (No such file or directory|Not a directory|Too many levels of symbolic links)");

    /** Earlier errors may have been dropped from a longer text. */
    private static final int MAX_ERROR_LENGTH = 60_000;

    private final RemoteScript script;
    private final Path scratch;
    private final ExcludedPaths excluded;
    private final List<TreePath> mounts;
    private final MessageDigest digest = Id.sha256();
    /** The whole directory, and then the directories in it that only other users can read. */
    private final List<Spool> parts = new ArrayList<>();
    /** The directories that a later part has. */
    private final Set<TreePath> opened = new HashSet<>();

    private String fingerprint = "";

    private Listing(RemoteScript script, Path scratch, ExcludedPaths excluded, List<TreePath> mounts) {
        this.script = script;
        this.scratch = scratch;
        this.excluded = excluded;
        this.mounts = mounts;
    }

    /**
     * Lists a directory.
     *
     * @param mounts the mount points in it, whose entries are left out because the mounts hide them
     * @param asksOwners whether unreadable directories are listed again as their owners
     */
    static Listing take(
            RemoteScript script, Path scratch, ExcludedPaths excluded, List<TreePath> mounts, boolean asksOwners) {
        return new Listing(script, scratch, excluded, mounts).filled(listing -> {
            listing.addPart(script, "list", Command.Input.NONE);
            if (asksOwners) {
                listing.addUnreadableDirectories();
            }
        });
    }

    /** Lists some paths with everything below them, and the directories above them. */
    static Listing ofPaths(
            RemoteScript script, Path scratch, ExcludedPaths excluded, List<TreePath> mounts, List<TreePath> paths) {
        var above = new TreeSet<>(Set.of(TreePath.ROOT));
        for (TreePath path : paths) {
            Stream.iterate(path.parent(), TreePath::parent)
                    .takeWhile(parent -> !parent.isRoot())
                    .forEach(above::add);
        }
        try (var pairs = new Spool(scratch)) {
            for (TreePath path : Stream.concat(above.stream(), paths.stream()).toList()) {
                byte[] depth = (paths.contains(path) ? "\0" : "-maxdepth 0\0").getBytes(StandardCharsets.US_ASCII);
                pairs.write(depth, 0, depth.length);
                pairs.writeName(path);
            }
            return new Listing(script, scratch, excluded, mounts)
                    .filled(listing -> listing.addPart(script, "list-paths", pairs::open));
        }
    }

    /** Reads the listing that was taken during a pause. */
    static Listing of(Staged staged, RemoteScript script, Path scratch, List<TreePath> mounts) {
        return new Listing(script, scratch, ExcludedPaths.NONE, mounts)
                .filled(listing ->
                        listing.addPart(script.start(Command.Input.NONE, "staged", staged.listingArguments())));
    }

    private Listing filled(Consumer<Listing> adding) {
        try {
            adding.accept(this);
            mounts.forEach(mount -> digest.update(mount.bytes()));
            fingerprint = Id.fromBytes(digest.digest(), 0).toString();
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void addPart(RemoteScript user, String action, Command.Input names) {
        addPart(user.start(names, action, ListingParser.FORMAT, excluded.findExpression()));
    }

    /** Only checks the beginning and the end, because the hash alone is needed if nothing has changed. */
    private void addPart(RemoteCommand find) {
        boolean isFirst = parts.isEmpty();
        var output = new Spool(scratch);
        try (find) {
            parts.add(output);
            find.transferTo(new DigestOutputStream(output, digest));
            CommandResult result = find.finish();
            Entry first = new ListingParser(output.open(), isFirst).next();
            if (first == null && !isFirst) {
                // This user cannot read them either, so they stay unreadable.
                parts.removeLast().close();
            } else if (first != null && isFirst && first.state() == Entry.State.UNREADABLE) {
                throw script.problem(ExitCode.FAILED, TreeMessage.NOT_PERMITTED);
            } else if (first == null
                    || !output.endsWith(endMark(0))
                            && !(output.endsWith(endMark(1)) && areConcurrentChanges(result.errors()))) {
                throw script.readFailure(result);
            }
        }
    }

    /** Repeats, because the directory of one owner can have those of others in it. */
    private void addUnreadableDirectories() {
        var tried = new HashSet<TreePath>();
        Predicate<Entry> isNew = entry -> entry.state() == Entry.State.UNREADABLE
                && entry.isDirectory()
                && entry.path().fitsSystemCalls()
                && !tried.contains(entry.path());
        while (unsorted().anyMatch(isNew)) {
            var byReader = new LinkedHashMap<User, Set<TreePath>>();
            var readers = new Readers();
            try (SortedEntries entries = sorted()) {
                entries.forEach(entry -> {
                    readers.visit(entry);
                    if (isNew.test(entry)) {
                        byReader.computeIfAbsent(readers.of(entry), _ -> new LinkedHashSet<>())
                                .add(entry.path());
                    }
                });
            }
            unsorted().forEach(entry -> {
                if (isNew.test(entry)) {
                    tried.add(entry.path());
                }
            });
            byReader.forEach(this::addDirectories);
        }
    }

    private void addDirectories(User reader, Set<TreePath> directories) {
        int part = parts.size();
        try (var names = new Spool(scratch)) {
            directories.forEach(names::writeName);
            addPart(script.as(reader), "list-named", names::open);
        }
        if (part < parts.size()) {
            entriesOf(part).forEach(entry -> {
                if (entry.state() != Entry.State.UNREADABLE && directories.contains(entry.path())) {
                    opened.add(entry.path());
                }
            });
        }
    }

    /** No name or link target can imitate this, because a record is never empty. */
    private static byte[] endMark(int exitCode) {
        return ("\0end " + exitCode + "\0\0").getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean areConcurrentChanges(String errors) {
        List<String> lines =
                errors.lines().filter(line -> line.startsWith("find: ")).toList();
        return errors.length() < MAX_ERROR_LENGTH
                && !lines.isEmpty()
                && lines.stream().allMatch(CONCURRENT_CHANGE.asMatchPredicate());
    }

    /** Returns a hash of the listing. If two are equal, no entry has changed between them. */
    public String fingerprint() {
        return fingerprint;
    }

    /** Reads the entries in the order of {@code find}, and fails at one that is not valid. */
    public Entries unsorted() {
        return new Entries() {
            private int part;
            private Entries rest = entriesOf(0);

            @Override
            public @Nullable Entry next() {
                while (true) {
                    Entry entry = rest.next();
                    if (entry == null && part + 1 < parts.size()) {
                        rest = entriesOf(++part);
                    } else if (entry == null || !isLeftOut(entry)) {
                        return entry;
                    }
                }
            }
        };
    }

    private boolean isLeftOut(Entry entry) {
        return entry.state() == Entry.State.UNREADABLE && opened.contains(entry.path())
                || !mounts.isEmpty() && mounts.stream().anyMatch(entry.path()::isBelow);
    }

    private Entries entriesOf(int part) {
        var parser = new ListingParser(parts.get(part).open(), part == 0);
        return () -> {
            Entry entry = parser.next();
            if (entry == null && !parser.isComplete()) {
                throw script.problem(ExitCode.FAILED, TreeMessage.INCOMPLETE_OUTPUT);
            }
            return entry;
        };
    }

    /** Sorts the entries; the first is the directory itself. */
    public SortedEntries sorted() {
        return new SortedEntries(unsorted(), scratch);
    }

    @Override
    public void close() {
        parts.forEach(Spool::close);
    }
}
