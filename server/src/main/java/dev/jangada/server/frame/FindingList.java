package dev.jangada.server.frame;

import static dev.jangada.server.html.Html.tag;

import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.Optional;

/** What {@code jangada status} has found, with what to do about it. */
public final class FindingList {

    private FindingList() {}

    /** The findings in their order. */
    public static Html of(Words words, List<StatusFinding> findings) {
        return tag(
                "ul.todo",
                findings.stream()
                        .map(finding -> tag(
                                "li",
                                mark(finding).icon(),
                                tag("div", Sentences.headed(words.text(finding.sentence())))))
                        .toList());
    }

    /** The warning that the newest backups were taken from another cluster; nothing if they were not. */
    public static Html clusterChange(Words words, Optional<ClusterChange> unconfirmed) {
        return unconfirmed
                .map(change -> tag("p", Mark.WARN.with(words.text(change.problem()))))
                .orElse(Html.NONE);
    }

    private static Mark mark(StatusFinding finding) {
        return switch (finding.severity()) {
            case DOWN -> Mark.BAD;
            case DEGRADED -> Mark.WARN;
            case NOTE -> Mark.OPEN;
        };
    }
}
