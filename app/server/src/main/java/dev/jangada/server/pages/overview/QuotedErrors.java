package dev.jangada.server.pages.overview;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.server.frame.MissingRight;
import java.util.ArrayList;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hides the errors that findings quote from hooks, database dumps and drills: their commands and output can contain credentials. */
final class QuotedErrors {

    /** The position of the quoted error among the arguments, by the code of the finding. */
    private static final Map<String, Integer> POSITIONS = Map.of(
            "run-not-well", 1,
            "run-warned", 1,
            "volumes-failed", 0,
            "volume-gaps", 2,
            "drill-failed", 2,
            "older-drill-failed", 2,
            "drill-not-run", 2);

    private QuotedErrors() {}

    static ClusterStatus hiddenIn(ClusterStatus status) {
        return status.withFindings(
                status.findings().stream().map(QuotedErrors::hiddenIn).toList());
    }

    private static StatusFinding hiddenIn(StatusFinding finding) {
        Problem sentence = finding.sentence();
        Integer position = POSITIONS.get(sentence.code());
        if (position == null) {
            return finding;
        }
        var arguments = new ArrayList<@Nullable Object>(sentence.localized().arguments());
        arguments.set(position, MissingRight.hiddenDetails());
        var hidden = new Problem(null, sentence.exitCode(), new LocalizedMessage(sentence.message(), arguments));
        return finding.withSentence(hidden);
    }
}
