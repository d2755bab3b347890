package dev.jangada.backup.status;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A problem found while checking a cluster.
 * @param type what it means
 * @param severity that of the type, or a note
 * @param host the name of the host that it is about, if it is about one
 * @param sentence what is wrong and what to do
 * @param next the next step, if the web UI has a page for it
 */
public record StatusFinding(
        FindingType type, Severity severity, Optional<String> host, Problem sentence, Optional<NextStep> next) {

    /** A finding with the text of its type. */
    static StatusFinding of(FindingType type, @Nullable Object... arguments) {
        return saying(type, new Problem(ExitCode.DONE, type.message(), arguments));
    }

    /** A finding with another text, whose code it takes. */
    public static StatusFinding saying(FindingType type, Problem sentence) {
        return new StatusFinding(type, type.severity(), Optional.empty(), sentence, Optional.empty());
    }

    /** The stable name in JSON and metrics. */
    public String code() {
        return sentence.code();
    }

    /** The severity in JSON and metrics: "degraded" if something needs attention, "down" if the cluster cannot be worked with. */
    public String severityWord() {
        return word(severity);
    }

    /** See {@link #severityWord}. */
    public static String word(Severity severity) {
        return switch (severity) {
            case NOTE -> "note";
            case WARNING -> "degraded";
            case ERROR -> "down";
        };
    }

    /** The affected part. */
    public Area area() {
        return type.area();
    }

    /** Whether something was lost or left half done. Such a finding comes first among those of its severity. */
    public boolean isIncident() {
        return type.isIncident();
    }

    /** Whether a check timed out or was not run, so that the state of its part is unknown. */
    public boolean isUnknown() {
        return type.isUnknown();
    }

    /** The same finding with another text. */
    public StatusFinding withSentence(Problem other) {
        return new StatusFinding(type, severity, host, other, next);
    }

    /** The same finding with a next step. */
    StatusFinding with(NextStep step) {
        return new StatusFinding(type, severity, host, sentence, Optional.of(step));
    }

    /** The same finding, about a host. */
    StatusFinding on(String name) {
        return new StatusFinding(type, severity, Optional.of(name), sentence, next);
    }

    /** The same finding, as a note if it is harmless. */
    StatusFinding noteIf(boolean isHarmless) {
        return isHarmless ? new StatusFinding(type, Severity.NOTE, host, sentence, next) : this;
    }

    /** The affected part. */
    public enum Area {
        API,
        NODES,
        ETCD,
        HOSTS,
        CERTIFICATES,
        /** Backups and their repository. */
        BACKUPS,
        /** The objects of the cluster, compared with the newest backup. */
        OBJECTS,
        /** Restores of objects. */
        RESTORES,
        /** The recovery of etcd. */
        RECOVERY;

        /** The word in JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
