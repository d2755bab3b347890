package dev.jangada.operations.repository.contents;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The state of a backup, and what it lacks. */
public record BackupCondition(BackupState state, List<Flaw> flaws) {

    public BackupCondition {
        flaws = List.copyOf(flaws);
    }

    /** The flaws in a line; empty if there are none. */
    public String flawsIn(Locale locale) {
        return flaws.stream().map(flaw -> flaw.label().in(locale)).collect(Collectors.joining(", "));
    }
}
