package dev.jangada.backup.evidence;

import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one drill found out about the data of a workload. It is also a tag of the drill's snapshot, so that lists need no report.
 *
 * @param name {@code NAMESPACE/NAME.KIND}
 * @param restore how long it took to get volumes and write the data, if the drill has come to a result with it
 * @param bytes the size of that data, if it consists of files; otherwise 0
 * @param rows the rows in its databases, if they were counted
 * @param spec a fingerprint of its Pod and its configuration; empty if the drill has none
 * @param hasMissed whether it has not started, although it has with the same spec before
 */
public record DrilledWorkload(
        String name,
        State state,
        Optional<Duration> restore,
        long bytes,
        OptionalLong rows,
        String spec,
        boolean hasMissed) {

    private static final String TAG = "workload=";
    private static final Pattern VALUE = Pattern.compile(TAG + "(\\S+);([a-z-]+);(\\d{0,18});(\\d{0,18})(;.*)?");
    private static final String SPEC = "spec=";
    private static final Pattern BYTES = Pattern.compile("bytes=(\\d{1,18})");
    private static final String MISSED = "missed";

    /** The result for a workload. */
    public enum State {
        PASSED("passed", EvidenceMessage.WORKLOAD_PASSED),
        /** Its data has started, but is a live copy, or was not checked. */
        STARTED("started", EvidenceMessage.WORKLOAD_STARTED),
        /** Its files were restored and verified, but its application does not start in a drill. */
        RESTORED("restored", EvidenceMessage.WORKLOAD_RESTORED),
        FAILED("failed", EvidenceMessage.WORKLOAD_FAILED),
        NOT_CHECKED("not-checked", EvidenceMessage.WORKLOAD_NOT_CHECKED),
        /** An earlier drill had it, but the backup no longer has it, or it is exempt now. */
        GONE("gone", EvidenceMessage.WORKLOAD_NOT_CHECKED);

        private final String code;
        private final EvidenceMessage title;

        State(String code, EvidenceMessage title) {
            this.code = code;
            this.title = title;
        }

        /** The word in tags and JSON. */
        public String code() {
            return code;
        }

        /** Whether the data has started, and no check has failed. */
        public boolean hasStarted() {
            return this == PASSED || this == STARTED;
        }

        /** The word for people. */
        public LocalizedMessage title() {
            return LocalizedMessage.of(title);
        }
    }

    /** A result without a spec. */
    public DrilledWorkload(String name, State state, Optional<Duration> restore, OptionalLong rows) {
        this(name, state, restore, 0, rows, "", false);
    }

    /** A workload that is no longer drilled. */
    public static DrilledWorkload gone(String name) {
        return new DrilledWorkload(name, State.GONE, Optional.empty(), OptionalLong.empty());
    }

    String tag() {
        return TAG
                + String.join(
                        ";",
                        name,
                        state.code,
                        restore.map(time -> Long.toString(time.toMillis())).orElse(""),
                        rows.isPresent() ? Long.toString(rows.getAsLong()) : "")
                + (spec.isEmpty() ? "" : ";" + SPEC + spec)
                + (hasMissed ? ";" + MISSED : "")
                + (bytes > 0 ? ";bytes=" + bytes : "");
    }

    /** Empty for other tags. A state of a later release reads as not checked. */
    static Optional<DrilledWorkload> ofTag(String tag) {
        return Optional.of(VALUE.matcher(tag))
                .filter(Matcher::matches)
                .map(fields -> new DrilledWorkload(
                        fields.group(1),
                        Stream.of(State.values())
                                .filter(state -> state.code.equals(fields.group(2)))
                                .findFirst()
                                .orElse(State.NOT_CHECKED),
                        number(fields.group(3)).stream()
                                .mapToObj(Duration::ofMillis)
                                .findFirst(),
                        further(fields)
                                .map(BYTES::matcher)
                                .filter(Matcher::matches)
                                .mapToLong(field -> Long.parseLong(field.group(1)))
                                .sum(),
                        number(fields.group(4)),
                        further(fields)
                                .filter(field -> field.startsWith(SPEC))
                                .map(field -> field.substring(SPEC.length()))
                                .findFirst()
                                .orElse(""),
                        further(fields).anyMatch(MISSED::equals)));
    }

    private static Stream<String> further(Matcher fields) {
        return Stream.ofNullable(fields.group(5)).flatMap(rest -> Stream.of(rest.split(";", -1)));
    }

    private static OptionalLong number(String text) {
        return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
    }
}
