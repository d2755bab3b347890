package dev.jangada.drill.upgrade;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Severity;
import java.util.List;

/**
 * Something that the next version does differently.
 *
 * @param subject the flag, resource, API version, release or webhook, for scripts
 * @param objects the first affected objects, as {@code NAMESPACE/NAME} or {@code NAME}
 * @param count the number of affected objects; 0 if the difference is not about objects
 */
public record Difference(
        Severity severity, LocalizedMessage message, String subject, List<String> objects, long count) {

    public Difference {
        objects = List.copyOf(objects);
    }

    static Difference of(Severity severity, String subject, UpgradeMessage message, Object... arguments) {
        return new Difference(severity, LocalizedMessage.of(message, arguments), subject, List.of(), 0);
    }

    Difference affecting(Affected affected) {
        return new Difference(severity, message, subject, affected.examples(), affected.count());
    }
}
