package dev.jangada.restore.consequence;

import dev.jangada.kube.model.ObjectKey;
import java.util.Locale;

/**
 * Something that the cluster does after a planned write.
 *
 * @param type what happens
 * @param object the object that it happens to: the written one, or another one such as a PVC or a Pod
 * @param detail names or values that need no translation, such as {@code 3 → 1}; empty if there are none. Never a credential
 */
public record Consequence(ConsequenceType type, ObjectKey object, String detail) {
    /** The sentence that introduces the objects with this consequence. */
    public String sentence(Locale locale) {
        return type.in(locale, detail);
    }

    /** The detail that is shown beside the object; empty if there is none, or the sentence has it. */
    public String objectDetail() {
        return type.hasDetailInSentence() ? "" : detail;
    }
}
