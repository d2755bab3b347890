package dev.jangada.repository.backend;

import java.util.regex.Pattern;

/**
 * The name of one file of a repository.
 *
 * @param kind the kind of file
 * @param name 64 hexadecimal digits, the SHA-256 of the file's content; empty for the config file; for a recent file,
 *     hexadecimal digits and dashes; for a status document, {@code WORD.json}
 * @param treePack whether it is a pack of trees, which is cached; has no other effect
 */
public record Handle(FileKind kind, String name, boolean treePack) {

    private static final int DIGITS = 64;
    private static final Pattern RECENT_NAME = Pattern.compile("[0-9a-f][0-9a-f-]{15,159}");
    private static final Pattern STATUS_NAME = Pattern.compile("[a-z]{1,32}\\.json");

    /** The subdirectory with the second repository. */
    public static final String NESTED_DIRECTORY = "volumes";

    /** The subdirectory that has the second repository instead, if that has a master key of its own. */
    public static final String OWN_KEY_DIRECTORY = "volume-data";

    public static final Handle CONFIG = new Handle(FileKind.CONFIG, "", false);

    /** Checks the name, so that no path can lead outside the repository. */
    public Handle {
        if (kind != FileKind.CONFIG && !isName(kind, name)) {
            throw new IllegalArgumentException("not a name of a file in a repository: " + name);
        }
    }

    /** Returns the handle of a file that is not a pack of trees. */
    public static Handle of(FileKind kind, String name) {
        return new Handle(kind, name, false);
    }

    /** Whether a name can belong to a file of a kind; other files in the repository's directories are ignored. */
    public static boolean isName(FileKind kind, String name) {
        return switch (kind) {
            case RECENT -> RECENT_NAME.matcher(name).matches();
            case STATUS -> STATUS_NAME.matcher(name).matches();
            case CONFIG, KEY, LOCK, SNAPSHOT, INDEX, PACK, RECORD, VOLUME_RECORD -> isName(name);
        };
    }

    /** Whether a name is a SHA-256, as those of restic's files are. */
    public static boolean isName(String name) {
        if (name.length() != DIGITS) {
            return false;
        }
        for (int i = 0; i < DIGITS; i++) {
            char c = name.charAt(i);
            if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
        }
        return true;
    }

    /** Returns the path below the repository's root in restic's default layout, with {@code /} as separator. */
    public String path() {
        return switch (kind) {
            case CONFIG -> kind.directory();
            case PACK -> kind.directory() + "/" + name.substring(0, 2) + "/" + name;
            case KEY, LOCK, SNAPSHOT, INDEX, RECENT, STATUS, RECORD, VOLUME_RECORD -> kind.directory() + "/" + name;
        };
    }

    @Override
    public String toString() {
        return path();
    }
}
