package dev.jangada.notify;

import java.util.List;
import java.util.Optional;

/** A receiver of notifications. Use a {@link Sender}, which adds retries and a time limit. */
public interface Target {

    /** The stable name in output and in the outbox, such as {@code slack}. */
    String name();

    /** The recipients that can accept or refuse a notification separately; empty if the target has none. */
    default List<String> recipients() {
        return List.of();
    }

    /** This target with only some of its {@link #recipients}. */
    default Target only(List<String> recipients) {
        return this;
    }

    /**
     * Makes one attempt. Files with secrets are read each time, so they can be replaced while a service runs.
     *
     * @return empty if the receiver has accepted the notification
     * @throws dev.jangada.problem.Problem if the target is not configured correctly
     */
    Optional<Failure> send(Notification notification);
}
