package dev.jangada.operations.restore;

import dev.jangada.kube.model.order.Wave;
import dev.jangada.problem.Message;
import dev.jangada.restore.consequence.ConsequenceType;

/** The headings in the plan and the progress of a restore. */
public final class RestoreHeadings {

    private RestoreHeadings() {}

    /** What is restored in a step, in a few words. */
    public static Message of(Wave wave) {
        return ApplyMessage.valueOf("WAVE_" + wave.name());
    }

    /** The heading of a category of consequences. */
    public static Message of(ConsequenceType.Category category) {
        return ApplyMessage.valueOf("CATEGORY_" + category.name());
    }
}
