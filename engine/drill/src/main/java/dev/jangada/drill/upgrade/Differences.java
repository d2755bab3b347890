package dev.jangada.drill.upgrade;

import dev.jangada.problem.LocalizedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the differences that a rehearsal finds, and what it could not check. */
final class Differences {

    private final List<Difference> found = new ArrayList<>();
    private final List<LocalizedMessage> notChecked = new ArrayList<>();

    void add(Difference difference) {
        found.add(difference);
    }

    void skip(UpgradeMessage what, Object... arguments) {
        notChecked.add(LocalizedMessage.of(what, arguments));
    }

    /** Blockers first, then warnings, then notes. Removed APIs that may be unused come last. */
    List<Difference> sorted() {
        return found.stream()
                .sorted(Comparator.comparing(Difference::severity)
                        .reversed()
                        .thenComparing(each -> each.message().message() == UpgradeMessage.API_REMOVED))
                .toList();
    }

    List<LocalizedMessage> notChecked() {
        return List.copyOf(notChecked);
    }
}
