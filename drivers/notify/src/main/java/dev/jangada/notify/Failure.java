package dev.jangada.notify;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.tls.ServerCertificateException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Why a notification was not delivered.
 *
 * @param reason the explanation for the user; neither it nor its causes contain a secret
 * @param retryAfter how long to wait at least before the next attempt
 * @param deferred the {@link Target#recipients} that were refused only for now
 */
public record Failure(Kind kind, Problem reason, Duration retryAfter, List<String> deferred) {

    public Failure {
        deferred = List.copyOf(deferred);
    }

    Failure(Kind kind, Problem reason, Duration retryAfter) {
        this(kind, reason, retryAfter, List.of());
    }

    /** What a failure means for further attempts. */
    public enum Kind {
        /** The next attempt may succeed. */
        TEMPORARY,
        /** Somebody must correct the settings or the receiver. */
        PERMANENT,
        /** The receiver refuses this notification, and may accept others. */
        REJECTED,
        /** Some recipients have the notification, so only deferred ones may get it again. */
        PARTIAL
    }

    /** A failure without a waiting time. */
    public static Failure of(Kind kind, Message message, Object... arguments) {
        return new Failure(kind, new Problem(ExitCode.FAILED, message, arguments), Duration.ZERO);
    }

    /** This failure with a waiting time. */
    public Failure withRetryAfter(Duration time) {
        return new Failure(kind, reason, time, deferred);
    }

    /** This failure with recipients that may accept a later attempt. */
    public Failure withDeferred(List<String> recipients) {
        return new Failure(kind, reason, retryAfter, recipients);
    }

    /** Explains a failed connection by the types of its exceptions. Their messages may quote the URL, so they are dropped. */
    public static Failure ofConnection(Exception failure) {
        Optional<ServerCertificateException> certificate = ServerCertificateException.findIn(failure);
        if (certificate.isPresent()) {
            return of(
                    Kind.PERMANENT,
                    NotifyMessage.BAD_CERTIFICATE,
                    certificate.get().reason().localized());
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case UnknownHostException _ -> {
                    return of(Kind.TEMPORARY, NotifyMessage.UNKNOWN_HOST);
                }
                case ConnectException _, NoRouteToHostException _ -> {
                    return of(Kind.TEMPORARY, NotifyMessage.CANNOT_CONNECT);
                }
                case SSLException _ -> {
                    return of(Kind.TEMPORARY, NotifyMessage.TLS_FAILED);
                }
                default -> {}
            }
        }
        return of(
                Kind.TEMPORARY,
                NotifyMessage.CONNECTION_FAILED,
                failure.getClass().getSimpleName());
    }
}
