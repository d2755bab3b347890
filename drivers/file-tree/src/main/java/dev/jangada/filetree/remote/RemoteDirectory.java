package dev.jangada.filetree.remote;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A directory on a host that has been checked. Each command fails if another directory has taken its place. */
public final class RemoteDirectory {

    private static final Pattern INSPECTION = Pattern.compile(
            "(?<path>[^\0]+)\0(?<mounts>[^\0]*)\0(?<safe>yes|no)\0(?<open>(?:open)?)\0(?<uid>\\d{1,10})\0"
                    + "(?<gid>\\d{1,10})\0(?<identity>\\d+:\\d+)\0(?<type>[^\0]*)\0"
                    + "(?<block>\\d+)\0(?<total>\\d+)\0(?<free>-?\\d+)\0(?<available>-?\\d+)\0(?<seconds>\\d{1,12})\\.(?<nanos>\\d{9})\n");
    private static final Pattern PLAIN_MODE = Pattern.compile("-[-rwxsStT]{9}\\.?");

    private static final Pattern TAKEN = Pattern.compile(
            "mv: not replacing .*|.*: (File exists|Directory not empty|No such file or directory|Not a directory|Too many levels of symbolic links)");
    private static final Pattern MOUNT_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** File systems that can compress, so that nobody knows in advance what fits. */
    private static final Set<String> COMPRESSING = Set.of("btrfs", "zfs");

    /** File systems whose servers can treat root as nobody, as {@code stat} names them. */
    private static final Set<String> SQUASHING = Set.of("nfs", "ceph", "fuse", "fuseblk", "gpfs", "lustre");

    /** File systems whose times come from the clock of the host. */
    private static final Set<String> LOCAL = Set.of("ext2/ext3", "xfs", "btrfs", "zfs", "f2fs", "tmpfs", "overlayfs");

    /** Who root becomes on most servers. */
    private static final int NOBODY = 65_534;

    private final RemoteScript script;
    private final Path scratch;
    private final ExcludedPaths excluded;
    private final Inspection inspection;

    /**
     * What was found when the directory was checked.
     *
     * @param mounts the mount points in it that are not excluded
     */
    private record Inspection(
            Instant time,
            User owner,
            boolean isLocal,
            boolean maySquashRoot,
            boolean hasNoSymFollow,
            List<TreePath> mounts,
            long availableBytes) {}

    private RemoteDirectory(RemoteScript script, Path scratch, ExcludedPaths excluded, Inspection inspection) {
        this.script = script;
        this.scratch = scratch;
        this.excluded = excluded;
        this.inspection = inspection;
    }

    /**
     * Checks a directory and the tools of its host. Commands run as root, or as the owner of the directory if its server refuses root.
     *
     * @throws Problem if a tool or the directory is missing, or it should be mounted and is not
     */
    public static RemoteDirectory open(HostDirectory directory, Transfer transfer) {
        var unchecked = new RemoteScript(directory.host(), directory.path(), "", transfer);
        CommandResult result = unchecked.run(Command.Input.NONE, "inspect");
        Matcher found = INSPECTION.matcher(result.text());
        if (!found.matches()) {
            throw unchecked.readFailure(result);
        }
        String path = found.group("path");
        List<String> mounts =
                found.group("mounts").lines().map(RemoteDirectory::unescape).toList();
        if (directory.isMountPoint() && !mounts.contains(path)) {
            throw unchecked.problem(ExitCode.FAILED, TreeMessage.NOT_MOUNTED);
        }
        boolean maySquashRoot = directory.maySquashRoot() || SQUASHING.contains(found.group("type"));
        String prefix = path.endsWith("/") ? path : path + "/";
        // Root may use the reserved blocks too. Some network file systems report nothing, and others absurd numbers.
        double blocks = Double.parseDouble(found.group(maySquashRoot ? "available" : "free"));
        boolean isKnown = !found.group("total").equals("0") && !COMPRESSING.contains(found.group("type"));
        var inspection = new Inspection(
                Instant.ofEpochSecond(Long.parseLong(found.group("seconds")), Long.parseLong(found.group("nanos"))),
                new User((int) Long.parseLong(found.group("uid")), (int) Long.parseLong(found.group("gid")), List.of()),
                LOCAL.contains(found.group("type")) && !maySquashRoot,
                maySquashRoot,
                found.group("safe").equals("yes"),
                mounts.stream()
                        .filter(mount -> mount.startsWith(prefix) && !mount.equals(path))
                        .map(mount -> TreePath.of(mount.substring(prefix.length())))
                        .filter(mount -> !directory.excluded().covers(mount))
                        .distinct()
                        .toList(),
                (long) Math.min(
                        isKnown ? blocks * Double.parseDouble(found.group("block")) : Double.MAX_VALUE, 0x1p62));
        var script = new RemoteScript(directory.host(), path, found.group("identity"), transfer);
        var remote = new RemoteDirectory(script, transfer.scratch(), directory.excluded(), inspection);
        return maySquashRoot && found.group("open").isEmpty() ? remote.asOwner() : remote;
    }

    /** Returns the same directory for another user. */
    public RemoteDirectory as(User user) {
        return new RemoteDirectory(script.as(user), scratch, excluded, inspection);
    }

    /** Returns the same directory for its owner. */
    public RemoteDirectory asOwner() {
        return as(inspection.owner);
    }

    /** Whether owners may be able to access what root cannot. */
    public boolean maySquashRoot() {
        return inspection.maySquashRoot;
    }

    /** Tries with a temporary file whether root can set owners. If not, returns the UID that the files of root get. */
    public OptionalInt squashedUid() {
        if (!maySquashRoot()) {
            return OptionalInt.empty();
        }
        String answer =
                script.as(User.ROOT).run(Command.Input.NONE, "try-chown").text().strip();
        return answer.equals("permitted")
                ? OptionalInt.empty()
                : OptionalInt.of(answer.matches("\\d{1,10}") ? (int) Long.parseLong(answer) : NOBODY);
    }

    /** Returns what the storage lets this user do with an entry, as the three bits of a mode; empty if the user cannot reach it. */
    public OptionalInt access(TreePath path) {
        CommandResult result = script.run(Command.Input.NONE, "access", escaped(path));
        String answer = result.text();
        if (answer.startsWith("found ")) {
            return OptionalInt.of(
                    (answer.contains("r") ? 4 : 0) | (answer.contains("w") ? 2 : 0) | (answer.contains("x") ? 1 : 0));
        }
        Problem failure = script.readFailure(result);
        if (failure.message() != TreeMessage.NOT_PERMITTED
                && !result.lastError().endsWith("Permission denied")) {
            throw failure;
        }
        return path.isRoot() ? OptionalInt.of(0) : OptionalInt.empty();
    }

    public ExcludedPaths excluded() {
        return excluded;
    }

    private static String unescape(String mount) {
        return MOUNT_ESCAPE
                .matcher(mount)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    public RemoteScript script() {
        return script;
    }

    /** Whether files can be opened by name without a risk of following a link. If not, only {@link #readAll} can read them. */
    public boolean canReadByName() {
        return inspection.hasNoSymFollow;
    }

    /** Returns the time on the host when the directory was checked. */
    public Instant checkedAt() {
        return inspection.time;
    }

    /** Returns the mount points in the directory that are not excluded. No command sees their files. */
    public List<TreePath> mountsBelow() {
        return inspection.mounts;
    }

    /** Returns the free space when the directory was checked; very much if it is unknown. */
    public long availableBytes() {
        return inspection.availableBytes;
    }

    /** Whether it has only directories, apart from {@code lost+found}, excluded paths and other file systems. */
    public boolean isEmpty() {
        CommandResult result = script.run(Command.Input.NONE, "first", excluded.findExpression());
        if (!result.text().endsWith("end")) {
            throw script.readFailure(result);
        }
        // An unreadable directory can be empty, and a file can be hidden by a mount.
        boolean isCertain = !result.text().startsWith("d ") && mountsBelow().isEmpty();
        if (result.text().equals("end") || isCertain) {
            return result.text().equals("end");
        }
        try (Listing listing = list()) {
            return !listing.unsorted()
                    .anyMatch(entry -> entry.state() == Entry.State.UNREADABLE
                            || !entry.isDirectory() && entry.state() != Entry.State.EXCLUDED);
        }
    }

    /** Lists everything in the directory, but nothing below excluded paths and mount points. */
    public Listing list() {
        return Listing.take(script, scratch, excluded, mountsBelow(), maySquashRoot());
    }

    /** Lists at least some paths, everything below them, and the directories above them. The paths need not exist. */
    public Listing list(List<TreePath> paths) {
        return paths.contains(TreePath.ROOT) || maySquashRoot()
                ? list()
                : Listing.ofPaths(script, scratch, excluded, mountsBelow(), paths);
    }

    /** Reads up to so many bytes from the beginning of a file. */
    public byte[] readStart(TreePath file, int bytes) {
        byte[] range = ("0 " + bytes + "\n").getBytes(StandardCharsets.US_ASCII);
        CommandResult result = script.run(() -> new ByteArrayInputStream(range), "ranges", escaped(file));
        if (result.exit() != 0) {
            throw script.readFailure(result);
        }
        return result.output();
    }

    /** Whether its change times can be compared with the clock of the host. */
    public boolean isLocal() {
        return inspection.isLocal;
    }

    /**
     * Reads the listing of a pause. If the directory {@link #isLocal}, it has only the root, the entries that have changed, and those in the
     * directories among them, because printing all would double the pause.
     */
    public Listing list(Staged staged) {
        return Listing.of(staged, script, scratch, mountsBelow());
    }

    /** Starts the archive of a pause. */
    public RemoteCommand read(Staged staged) {
        return script.start(Command.Input.NONE, "staged", staged.archiveArguments());
    }

    /**
     * Looks briefly for names near the top.
     *
     * @param names a POSIX extended regular expression
     * @return each name once; that of a directory ends with a slash
     */
    public List<String> findNames(String names) {
        return script.run(Command.Input.NONE, "named", excluded.findExpression(), names)
                .text()
                .lines()
                .filter(line -> line.matches("[df] .+"))
                .map(line -> line.substring(2) + (line.startsWith("d") ? "/" : ""))
                .toList();
    }

    /**
     * Whether a file has changed since a time on the host.
     *
     * @param orDirectory whether changed directories count too, as after a deletion
     */
    public boolean hasChangedSince(Instant time, boolean orDirectory) {
        CommandResult result = script.run(
                Command.Input.NONE, "changed", excluded.findExpression(), seconds(time), orDirectory ? "d" : "f");
        return !result.text().equals("end");
    }

    /** Finds the inodes that a process on the host has mapped for writing. If that cannot be seen, all count as mapped. */
    public LongPredicate mappedInodes() {
        Set<String> lines =
                script.run(Command.Input.NONE, "mapped").text().lines().collect(Collectors.toSet());
        return inode -> !lines.contains("end") || lines.contains(Long.toUnsignedString(inode));
    }

    /** The seven arguments with which {@code pause.sh} stages the entries that have changed since a time on the host. */
    List<String> stagingArguments(Instant since) {
        RemoteScript reader =
                maySquashRoot() ? readerOfNewestFile().map(script::as).orElse(script) : script;
        return Stream.concat(
                        reader.target().stream(),
                        Stream.of(
                                ListingParser.FORMAT,
                                excluded.findExpression(),
                                seconds(since),
                                isLocal() ? "young" : "all"))
                .toList();
    }

    /** The application that writes the files can usually read all of them, while a squashed root cannot. */
    private Optional<User> readerOfNewestFile() {
        var readers = new Readers();
        Optional<User> reader = Optional.empty();
        Instant newest = Instant.MIN;
        try (Listing listing = list();
                SortedEntries entries = listing.sorted()) {
            for (Entry entry = entries.next(); entry != null; entry = entries.next()) {
                readers.visit(entry);
                if (entry.isFile() && entry.node().attributes().changed().isAfter(newest)) {
                    newest = entry.node().attributes().changed();
                    reader = Optional.of(readers.of(entry));
                }
            }
        }
        return reader;
    }

    /** As {@code find -newerct} takes a time. It does not count that time itself. */
    private static String seconds(Instant since) {
        Instant before = since.minusNanos(1);
        return "@%d.%09d".formatted(before.getEpochSecond(), before.getNano());
    }

    /**
     * Starts an archive of the named entries. Those that cannot be opened are left out.
     *
     * @param skipsHoles whether tar may trust the file system about which ranges are allocated
     */
    public RemoteCommand read(Command.Input names, boolean skipsHoles) {
        return script.start(names, "read", holes(skipsHoles));
    }

    /** Starts an archive of all entries, in the order of their paths. */
    public RemoteCommand readAll(boolean skipsHoles) {
        return script.start(
                Command.Input.NONE,
                "read-all",
                Stream.concat(Stream.of(holes(skipsHoles)), excluded.tarOptions().stream())
                        .toArray(String[]::new));
    }

    private static String[] holes(boolean areSkipped) {
        return areSkipped ? new String[] {"--sparse"} : new String[0];
    }

    /** Returns a file for reading in pieces. */
    public RemoteFile file(Entry entry) {
        return new RemoteFile(script, "", escaped(entry.path()), entry.node().size());
    }

    /** Starts to hash the named files. Each that can be read gives its SHA-256, two spaces, its name and a zero. */
    public RemoteCommand sums(Spool names) {
        return script.start(names::open, "sums");
    }

    /** Starts to answer the requests of {@link PieceHashes}. */
    public RemoteCommand hashes(Spool requests) {
        return script.start(requests::open, "hashes");
    }

    /** Changes files in place, as {@code patch} in {@code tree.sh} describes. */
    public void patch(RemoteScript.Producer changes) {
        var _ = script.write("patch", false, changes);
    }

    /** How many of the named files are known to have no ACL and no extended attribute, apart from an SELinux label. */
    public long countPlain(Spool names) {
        if (!canReadByName()) {
            return 0;
        }
        try (RemoteCommand command = script.start(names::open, "modes")) {
            return new BufferedReader(new InputStreamReader(command.output(), StandardCharsets.ISO_8859_1))
                    .lines()
                    .filter(PLAIN_MODE.asMatchPredicate())
                    .count();
        }
    }

    /** A path in its form for {@code printf %b}, which has no white space. */
    public static String escaped(TreePath path) {
        return escaped(path.bytes());
    }

    static String escaped(byte[] path) {
        var escaped = new StringBuilder();
        for (byte value : path) {
            escaped.append("\\0").append(Integer.toOctalString(value & 0xff));
        }
        return escaped.toString();
    }

    /** Deletes the named entries with everything below them. */
    public void delete(Spool names) {
        if (names.length() > 0) {
            CommandResult result = script.run(names::open, "delete");
            if (result.exit() != 0) {
                throw script.writeFailure(result);
            }
        }
    }

    /**
     * Gives entries of a staging directory the same paths in this one, each in one step that replaces nothing.
     *
     * @param placed is told for each name whether that has worked. If not, the name is taken, or its directory is gone
     */
    public void place(TreePath staging, Spool names, Consumer<Boolean> placed) {
        try (RemoteCommand command = script.start(names::open, "place", staging.text())) {
            new BufferedReader(new InputStreamReader(command.output(), StandardCharsets.ISO_8859_1))
                    .lines()
                    .forEach(line -> placed.accept(line.equals("placed")));
            CommandResult result = command.finish();
            Optional<String> error = result.errors()
                    .lines()
                    .filter(line ->
                            line.matches("(ln|mv): .*") && !TAKEN.matcher(line).matches())
                    .findFirst();
            if (result.exit() != 0 || error.isPresent()) {
                throw script.problem(
                        ExitCode.FAILED,
                        TreeMessage.CANNOT_PLACE,
                        CommandResult.printable(error.orElse(result.lastError())));
            }
        }
    }

    /** Tries to delete the entries in the root whose names have a prefix. */
    public void sweep(String prefix) {
        var _ = script.run(Command.Input.NONE, "sweep", prefix);
    }

    /** Tries to delete those of the named directories that are empty, and of the other entries those that have not changed after a time. */
    public void deleteUnchanged(Spool names, Instant lastChange) {
        var _ = script.run(names::open, "delete-unchanged", seconds(lastChange.plusNanos(1)));
    }

    /** Sets the mode of the named directories where this user may. A refusal shows in what follows. */
    public void tryChmod(Spool names, int mode) {
        // With five digits, chmod also clears the setgid bit of a directory.
        var _ = script.run(names::open, "chmod", "%05o".formatted(mode));
    }

    /** Flushes the file system. */
    public void flush() {
        script.write("sync", true, _ -> {});
    }

    /** Extracts an archive. */
    public Extraction extract(RemoteScript.Producer archive) {
        String said = script.write("write", false, archive).text();
        return new Extraction(said.contains("acls"), said.contains("attributes"));
    }

    /** What the file system has refused to store for at least one file. */
    public record Extraction(boolean refusedAcls, boolean refusedAttributes) {
        /** Nothing was refused. */
        public static final Extraction COMPLETE = new Extraction(false, false);

        /** Returns what either has refused. */
        public Extraction plus(Extraction other) {
            return new Extraction(refusedAcls || other.refusedAcls, refusedAttributes || other.refusedAttributes);
        }
    }
}
