package dev.jangada.restore;

import dev.jangada.kube.model.compare.ChangeExcerpt;
import dev.jangada.kube.model.compare.FieldChange;
import java.util.List;
import java.util.Optional;

/**
 * A field that a plan changes. Credentials are replaced by their size.
 *
 * @param path the field
 * @param before its value as JSON; empty if it is added
 * @param after its value as JSON; empty if it is removed
 * @param lines the lines that differ, as in a unified diff, if the value has several lines
 */
public record PlannedChange(String path, Optional<String> before, Optional<String> after, List<String> lines) {
    private static final int MAX_VALUE_LENGTH = 200;

    public PlannedChange {
        lines = List.copyOf(lines);
    }

    /** A difference between target and source. Long values are cut around their first difference. */
    public static PlannedChange of(FieldChange change) {
        ChangeExcerpt excerpt = ChangeExcerpt.of(change, MAX_VALUE_LENGTH);
        return new PlannedChange(excerpt.path(), excerpt.before(), excerpt.after(), excerpt.lines());
    }
}
