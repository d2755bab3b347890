package dev.jangada.notify.outbox;

import java.util.Optional;

/**
 * The result of checking one subject of a topic, such as one certificate. A subject that could not be checked has no result, so it keeps
 * its state.
 *
 * @param subject a stable name, unique within the topic
 * @param finding what is wrong; empty if the subject is fine
 * @param withdrawn why its alarm ends although nothing was repaired, as a title; for example, that it was switched off
 */
public record Check(String subject, Optional<Finding> finding, Optional<String> withdrawn) {

    /**
     * What is wrong with a subject.
     *
     * @param code identifies the problem within its topic. A new code is notified, a new text is not; subjects that show the same
     *     problem share a code
     * @param text the explanation in the user's language
     */
    public record Finding(String code, String text, Causes causes) {}

    /** A subject that is fine. */
    public static Check passed(String subject) {
        return new Check(subject, Optional.empty(), Optional.empty());
    }

    /** A subject that is no longer checked. */
    public static Check withdrawn(String subject, String why) {
        return new Check(subject, Optional.empty(), Optional.of(why));
    }

    /** A subject with a problem that is unrelated to all others. */
    public static Check failed(String subject, String code, String text) {
        return failed(subject, code, text, Causes.NONE);
    }

    /** A subject with a problem. */
    public static Check failed(String subject, String code, String text, Causes causes) {
        return new Check(subject, Optional.of(new Finding(code, text, causes)), Optional.empty());
    }
}
