package dev.jangada.settings.table;

import dev.jangada.problem.Durations;
import dev.jangada.problem.OnOff;
import java.util.regex.Pattern;

/**
 * The types of values in {@code jangada.yaml}. Parser and JSON Schema share the pattern of a type, so it uses only what
 * Java and ECMA 262 have in common, and matches the complete text. The parser can be stricter (for selectors and
 * addresses), but never accepts what the schema refuses.
 */
public enum ValueType {
    /** A map of further keys. */
    SECTION("", ""),
    /** A section that switches a feature on, even if it is empty. It can also be {@code true} or {@code false}. */
    FEATURE("", ""),
    /** A list of maps of further keys. */
    SECTIONS("", ""),
    TEXT("text", "[\\s\\S]*\\S[\\s\\S]*"),
    /** A name, which has no spaces. */
    WORD("word", "\\S+"),
    /** A name that can be typed without quotes, and is never mistaken for a location. */
    NAME("word", "[A-Za-z0-9][A-Za-z0-9_-]{0,62}"),
    /** A path: relative to the folder of the settings file; {@code ~/} is the user's home. */
    PATH("path", Patterns.PATH),
    /** The path of a file with a secret. */
    SECRET_FILE("path", Patterns.PATH),
    /** The path of a file with a secret URL, and not the URL itself. */
    URL_FILE("path", "(?!.*://)" + Patterns.PATH),
    /** A host name or an IP address, without a port. */
    HOST("host", "[A-Za-z0-9._-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*"),
    /** A path, or {@code none}. */
    PATH_OR_NONE("path, `none`", Patterns.PATH),
    /** Several texts, or one. */
    TEXTS("list of texts", "[^,]*[^\\s,][^,]*"),
    /** Several globs for {@code NAMESPACE/NAME}, or one. */
    PVC_NAMES("list of `NAMESPACE/NAME`", "[^,/]+/[^,/]+"),
    /** Several patterns for paths in a volume, or one. */
    PATH_PATTERNS("list of patterns", Patterns.PATH_IN_VOLUME),
    /** Addresses of etcd, or one. */
    ENDPOINTS("list of addresses", "(?:https?://)?" + Patterns.HOST + "/?"),
    /** An HTTP or HTTPS URL without credentials, query or fragment. */
    URL("URL", "https?://" + Patterns.HOST + "(?:/[A-Za-z0-9._~+/-]*)?"),
    /** Several IP networks, or one. */
    NETWORKS("list of networks", "[0-9A-Fa-f:.]+/\\d{1,3}"),
    /** The location of a repository. */
    REPOSITORY("path, `s3:`, `sftp:`, `rest:`, `rclone:`", Patterns.REPOSITORY),
    /** How requests name a bucket. */
    BUCKET_LOOKUP("`auto`, `dns`, `path`", "auto|dns|path"),
    /** A program and its arguments; no shell is involved. */
    COMMAND("list of words", "[\\s\\S]*"),
    /** A whole number from 1; the pattern is for one in quotes. */
    COUNT("number from 1", "0*[1-9]\\d{0,8}"),
    /** A TCP port; the pattern is for one in quotes. */
    PORT("number from 1 to 65535", "0*(?:" + Patterns.PORT + ")"),
    /** What a host does in a cluster: several roles, or one. */
    ROLES("list of `control-plane`, `etcd`, `worker`", "control-plane|etcd|worker"),
    /** A period as restic writes it: years, months, days, hours; and weeks. */
    PERIOD("`1y6m14d12h`", "(?=.*[1-9])(?:\\d{1,4}y)?(?:\\d{1,4}m)?(?:\\d{1,4}w)?(?:\\d{1,5}d)?(?:\\d{1,6}h)?"),
    /** A duration that is not zero. */
    TIME_SPAN("duration", Durations.POSITIVE),
    /** A duration, or zero. */
    TIME_SPAN_OR_NONE("duration, `0m`", Durations.ANY),
    /** How often a run does something: always, never, or if the last time is longer ago than a duration. */
    CADENCE("duration, `always`, `never`", Patterns.ON_OFF + "|" + Durations.POSITIVE),
    /** On or off. */
    SWITCH("`true`, `false`", Patterns.ON_OFF),
    /** On where that is possible, or off. */
    AUTO_SWITCH("`true`, `false`", "auto|" + Patterns.ON_OFF),
    /** On, off, or as Jangada finds necessary. */
    SWITCH_OR_AUTO("`true`, `false`, `auto`", "auto|" + Patterns.ON_OFF),
    ALL_OR_ANNOTATED("`all`, `annotated`", "all|annotated"),
    SSH_OR_JOBS("`ssh`, `jobs`", "ssh|jobs"),
    /** A memory limit as Kubernetes writes it, from 300Mi. */
    MEMORY("`768Mi`, `2Gi`", "(?:[3-9]\\d\\d|[1-9]\\d{3,5})Mi|[1-9]\\d{0,2}Gi"),
    /** Bytes per second. The unit is required, and is not one of bits. */
    RATE("`500kB`, `50MB`, `1GiB`", "0*[1-9]\\d{0,5} ?[kKMG]i?B?(?:/s)?"),
    /** A systemd calendar event. */
    CALENDAR("OnCalendar", Patterns.CALENDAR),
    /** kubectl's selector of labels. */
    LABEL_SELECTOR("selector", "[\\s\\S]*\\S[\\s\\S]*"),
    /** kubectl's selector of fields. */
    FIELD_SELECTOR("selector", "[\\s\\S]*\\S[\\s\\S]*");

    private final String word;
    private final String form;
    private final Pattern pattern;

    ValueType(String word, String form) {
        this.word = word;
        this.form = form;
        this.pattern = Pattern.compile(form);
    }

    /** The type as the documentation shows it. */
    public String word() {
        return word;
    }

    /** The regular expression for a complete text; for a list, for each text in it. */
    String form() {
        return form;
    }

    boolean matches(String text) {
        return pattern.matcher(text).matches();
    }

    /** Whether there are further keys below. */
    public boolean isSection() {
        return this == SECTION || this == FEATURE || this == SECTIONS;
    }

    /** Whether the value is a file that other users must not read. */
    public boolean isSecretFile() {
        return this == SECRET_FILE || this == URL_FILE;
    }

    /** Whether the value can be a list of texts. */
    boolean isList() {
        return mayBeEmptyList() || this == ENDPOINTS || this == NETWORKS || this == ROLES;
    }

    boolean mayBeEmptyList() {
        return this == TEXTS || this == PVC_NAMES || this == PATH_PATTERNS;
    }

    /** Whether the value is on or off. */
    public boolean isSwitch() {
        return this == SWITCH || this == AUTO_SWITCH;
    }

    /** Whether the value can be a boolean of YAML. */
    boolean mayBeBoolean() {
        return isSwitch() || this == SWITCH_OR_AUTO || this == CADENCE;
    }

    /** Whether the value is a whole number. */
    boolean isNumber() {
        return this == COUNT || this == PORT;
    }

    /** Patterns that are made of several parts. */
    private static final class Patterns {
        /** A path that does not begin with another user's home, which only a shell knows. */
        static final String PATH = "(?!~[^/])(?=.*\\S)[^\\n]+";

        private static final String FILE_NAME = "(?!\\.\\.?(?:/|$))[^/,?\\[\\]{}\\\\\\x00-\\x1f\\x7f]+";

        /** What {@code ExcludedPaths} accepts, without commas. */
        static final String PATH_IN_VOLUME =
                "(?:\\.?/)?(?:\\*\\*/)?(?![*/\\s]*$|!|.*\\*\\*)" + FILE_NAME + "(?:/" + FILE_NAME + ")*/?";

        static final String HOST = "(?:\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9._-]+)(?::\\d{1,5})?";

        static final String PORT = "[1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d{2}|655[0-2]\\d|6553[0-5]";
        private static final String SFTP = "sftp:(?:(?!-)[^\\s/:]+@)?\\w[\\w.-]*:(?![^/]*@|~)[^\\x00-\\x1f\\x7f-\\x9f]+"
                + "|sftp://(?:(?!-)[^\\s/:%]+@)?(?:\\w[\\w.-]*|\\[[0-9A-Fa-f:.]+\\])(?::(?:" + PORT
                + "))?/(?!~)(?:[^?#%\\x00-\\x1f\\x7f-\\x9f]|%[2-6][0-9A-Fa-f])+";
        private static final String REST = "rest:https?://" + HOST + "(?:/[^\\s@?#]*)?";
        private static final String RCLONE = "rclone::?\\w[\\w.+@ -]*:[^\\x00-\\x1f\\x7f]*";
        static final String REPOSITORY = "s3:(?:https?://)?" + HOST + "/+[^\\s/@?#][^\\s@?#]*" + "|" + SFTP + "|" + REST
                + "|" + RCLONE + "|(?!(?:s3|sftp|rest|b2|azure|gs|swift|rclone):)(?![A-Za-z][A-Za-z0-9+.-]*://)" + PATH;

        static final String ON_OFF = OnOff.ON + "|" + OnOff.OFF;

        private static final String DAY =
                "(?:[Mm]on(?:day)?|[Tt]ue(?:sday)?|[Ww]ed(?:nesday)?|[Tt]hu(?:rsday)?|[Ff]ri(?:day)?|[Ss]at(?:urday)?|[Ss]un(?:day)?)";
        private static final String DAYS = DAY + "(?:(?:\\.\\.|[,-])" + DAY + ")*,?";
        private static final String NUMBER = "(?:\\*|\\d{1,2}(?:\\.\\.\\d{1,2})?)(?:/\\d{1,2})?";
        private static final String NUMBERS = NUMBER + "(?:," + NUMBER + ")*";
        private static final String YEAR = "(?:\\*|\\d{4}(?:\\.\\.\\d{4})?)(?:/\\d{1,3})?";
        private static final String DATE = "(?:" + YEAR + "-)?" + NUMBERS + "[-~]" + NUMBERS;
        private static final String TIME = NUMBERS + ":" + NUMBERS + "(?::" + NUMBERS + ")?";
        private static final String ZONE = "(?:UTC|[A-Z][A-Za-z_]+(?:/[A-Za-z0-9_+-]+)+)";
        static final String CALENDAR =
                "(?:minutely|hourly|daily|weekly|monthly|quarterly|semiannually|yearly|annually|(?:" + DAYS + "(?: "
                        + DATE + ")?(?: " + TIME + ")?|" + DATE + "(?: " + TIME + ")?|" + TIME + "))(?: " + ZONE + ")?";

        private Patterns() {}
    }
}
