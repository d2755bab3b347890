package dev.jangada.server.login;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UserText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.server.http.ReloadFailures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The users and groups of the web UI, one a line: {@code NAME:HASH:GRANTS} for a user with a password, {@code @GROUP:*:GRANTS} for a group
 * that a trusted proxy reports. {@code htpasswd -B} writes users without {@link Grants}, which means {@link Role#MONITOR} in all clusters.
 * It also drops that field when it changes a password, which must not raise anyone's role. Apache and nginx ignore the field.
 *
 * <p>The file is read for each question, because a change of its mode or owner leaves its time as it is. While it cannot be used, it has no
 * users and no groups: the change that broke it may have been meant to revoke someone's access.
 */
public final class UserFile {

    private static final int LARGEST = 1 << 20;
    private static final Pattern NAME = Pattern.compile("[^\\s:#\\p{Cntrl}][^:\\p{Cntrl}]{0,99}");

    /** Group names can contain colons, such as {@code org:team} from GitHub. */
    private static final Pattern GROUP_LINE = Pattern.compile("@(.+):\\*:([^:]*)");

    /** Proxies separate groups with commas. */
    private static final Pattern GROUP_NAME = Pattern.compile("(?!\\s)[^,\\p{Cntrl}]{1,256}(?<!\\s)");

    /** The least length that NIST SP 800-63B asks for. */
    private static final int SHORTEST = 8;

    private record Content(Map<String, PageUser> users, Map<String, Grants> groups) {}

    private static final Content NOBODY = new Content(Map.of(), Map.of());

    private final Path file;
    private final ReloadFailures failures = new ReloadFailures();

    private UserFile(Path file) {
        this.file = file;
    }

    /**
     * Reads the file.
     *
     * @throws Problem if it cannot be read, has an invalid line or no entry at all, or others can read it
     */
    public static UserFile of(Path file) {
        Content content = read(file);
        if (content.users().isEmpty() && content.groups().isEmpty()) {
            throw new Problem(ExitCode.USAGE, LoginMessage.NO_USERS, file);
        }
        return new UserFile(file);
    }

    public Path path() {
        return file;
    }

    /** The user with a name, as the file is now. */
    public Optional<PageUser> find(String name) {
        return Optional.ofNullable(current().users().get(name));
    }

    /** The grants of all of these groups together, as the file is now. */
    public Grants grantsOf(List<String> groups) {
        return current().groups().entrySet().stream()
                .filter(group -> groups.contains(group.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Grants.NONE, Grants::and);
    }

    /** Whether any user can sign in with a password. */
    public boolean hasUsers() {
        return !current().users().isEmpty();
    }

    /** Whether any group has a role. */
    public boolean hasGroups() {
        return !current().groups().isEmpty();
    }

    /** Whether the file can be used as it is now. */
    public boolean isUsable() {
        return failures.attempt(() -> read(file)).isPresent();
    }

    /** Why the file could not be read again. */
    public ReloadFailures failures() {
        return failures;
    }

    private Content current() {
        return failures.attempt(() -> read(file)).orElse(NOBODY);
    }

    /**
     * The grants of a user in a file; none if the file or the user is missing.
     *
     * @throws Problem if the file cannot be read
     */
    public static Grants userGrants(Path file, String name) {
        PageUser user = Files.exists(file) ? read(file).users().get(name) : null;
        return user == null ? Grants.NONE : user.grants();
    }

    /** As {@link #userGrants}, for a group. */
    public static Grants groupGrants(Path file, String name) {
        return Files.exists(file) ? read(file).groups().getOrDefault(name, Grants.NONE) : Grants.NONE;
    }

    /**
     * Adds a user to a file, which is created if it is missing, or gives one a new password and roles. All other lines stay as they are.
     *
     * @return whether the user was there already
     * @throws Problem if the name or password cannot be used, or the file cannot be read or written
     */
    public static boolean put(Path file, String name, String password, Grants grants) {
        if (!NAME.matcher(name).matches()) {
            throw new Problem(ExitCode.USAGE, LoginMessage.BAD_NAME, name);
        }
        int length = password.getBytes(StandardCharsets.UTF_8).length;
        if (length < SHORTEST || length > PasswordHash.LONGEST) {
            throw new Problem(ExitCode.USAGE, LoginMessage.BAD_PASSWORD, SHORTEST, PasswordHash.LONGEST);
        }
        return replace(
                file,
                line -> line.startsWith(name + ":") && !GROUP_LINE.matcher(line).matches(),
                name + ":" + PasswordHash.of(password) + ":" + grants);
    }

    /**
     * Adds a group to a file, which is created if it is missing, or gives one new roles. All other lines stay as they are.
     *
     * @return whether the group was there already
     * @throws Problem if the name cannot be used, or the file cannot be read or written
     */
    public static boolean putGroup(Path file, String name, Grants grants) {
        if (!GROUP_NAME.matcher(name).matches()) {
            throw new Problem(ExitCode.USAGE, LoginMessage.BAD_GROUP, name);
        }
        String start = "@" + name + ":" + PageUser.NO_PASSWORD + ":";
        return replace(file, line -> line.startsWith(start), start + grants);
    }

    private static boolean replace(Path file, Predicate<String> isOld, String entry) {
        var lines = new ArrayList<String>();
        if (Files.exists(file)) {
            // An invalid file is reported, because the server would refuse the new user too.
            var _ = read(file);
            lines.addAll(lines(file));
        }
        boolean isKnown = lines.removeIf(line -> isOld.test(line.strip()));
        lines.add(entry);
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                PrivateFiles.createDirectories(folder);
            }
            AtomicFile.replace(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, LoginMessage.USERS_NOT_WRITTEN, file, FileFailure.reason(e));
        }
        return isKnown;
    }

    private static List<String> lines(Path file) {
        try {
            return UserText.read(file, LARGEST, ExitCode.USAGE).lines().toList();
        } catch (NoSuchFileException e) {
            throw new Problem(e, ExitCode.USAGE, LoginMessage.USERS_MISSING, file);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.USAGE, LoginMessage.USERS_UNREADABLE, file, FileFailure.reason(e));
        }
    }

    private static Content read(Path file) {
        List<String> lines = lines(file);
        if (PrivateFiles.isOpenToOthers(file)) {
            throw new Problem(ExitCode.USAGE, LoginMessage.USERS_OPEN, file);
        }
        var content = new Content(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            Matcher group = GROUP_LINE.matcher(line);
            if (group.matches()) {
                content.groups().merge(group.group(1), grants(file, i + 1, group.group(2)), Grants::and);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                PageUser user = user(file, i + 1, line);
                content.users().put(user.name(), user);
            }
        }
        return content;
    }

    private static PageUser user(Path file, int number, String line) {
        String[] parts = line.split(":", -1);
        if (parts.length < 2 || !NAME.matcher(parts[0]).matches() || !PasswordHash.isOne(parts[1])) {
            // Not the line itself: it may hold a password.
            throw new Problem(ExitCode.USAGE, LoginMessage.BAD_LINE, file, number);
        }
        return new PageUser(
                parts[0],
                parts[1],
                parts.length < 3 ? Grants.everywhere(Role.MONITOR) : grants(file, number, parts[2]));
    }

    private static Grants grants(Path file, int number, String text) {
        return Grants.parse(text)
                .orElseThrow(() -> new Problem(ExitCode.USAGE, LoginMessage.BAD_ROLE, file, number, text.strip()));
    }
}
