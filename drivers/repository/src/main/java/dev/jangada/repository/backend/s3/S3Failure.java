package dev.jangada.repository.backend.s3;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.backend.TrustedServers;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.EOFException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Translates errors of the S3 client into problems for the user. */
final class S3Failure {

    /** S3 error codes of temporary failures; their HTTP status differs between servers. */
    private static final Set<String> PASSING =
            Set.of("SlowDown", "RequestTimeout", "InternalError", "ServiceUnavailable", "Throttling", "BadDigest");

    private static final Set<String> CREDENTIALS =
            Set.of("InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken", "XAdminUserNotFound");

    /** Error codes for a request that was signed for another region, from servers that do not name theirs. */
    private static final Set<String> ELSEWHERE =
            Set.of("AuthorizationHeaderMalformed", "PermanentRedirect", "TemporaryRedirect");

    private static final Set<String> ABSENT = Set.of("NoSuchKey", "NoSuchVersion", "NotFound", "404");

    private static final Set<String> FULL = Set.of("QuotaExceeded", "XMinioStorageFull", "InsufficientStorage");

    private static final Set<Integer> PROXY_STATUSES = Set.of(403, 502, 503, 504);

    /**
     * Amazon names the missing permission. For an object that does not exist this is the permission to list. Source:
     * the IAM guide, "Troubleshoot access denied error messages".
     */
    private static final Pattern MISSING_RIGHT = Pattern.compile("not authorized to perform: (s3:\\w+)");

    private final S3Location location;

    S3Failure(S3Location location) {
        this.location = location;
    }

    /**
     * Returns the exception to throw.
     *
     * @param operation the S3 action, which is also the name of the required permission
     * @param handle the file concerned, null for a listing
     */
    RuntimeException of(SdkException e, String operation, @Nullable Handle handle) {
        if (e instanceof AbortedException || Thread.currentThread().isInterrupted()) {
            var interrupted = new CancellationException("interrupted");
            interrupted.initCause(e);
            return interrupted;
        }
        Optional<BucketProxy> proxy = BucketProxy.of(location.endpoint(), System.getenv());
        if (!(e instanceof S3Exception answer)) {
            return unanswered(e, proxy);
        }
        if (proxy.isEmpty() || !isOfProxy(answer)) {
            return answered(answer, operation, handle);
        }
        return answer.statusCode() >= 500
                ? proxyFailed(proxy.get(), "HTTP " + answer.statusCode(), e)
                : new Problem(
                        e,
                        ExitCode.FAILED,
                        RepositoryMessage.S3_PROXY_REFUSED,
                        proxy.get().address(),
                        location.endpoint().getHost(),
                        answer.statusCode());
    }

    /** The client passes a proxy's refusal on as if the server had sent it. Only the lack of everything that S3 sends tells them apart. */
    private static boolean isOfProxy(S3Exception e) {
        return e.statusCode() == 407
                || (PROXY_STATUSES.contains(e.statusCode())
                        && e.requestId() == null
                        && code(e).isEmpty()
                        && (e.awsErrorDetails() == null
                                || e.awsErrorDetails()
                                        .sdkHttpResponse()
                                        .firstMatchingHeader("Content-Type")
                                        .filter(type -> type.contains("xml"))
                                        .isEmpty()));
    }

    private TransientException proxyFailed(BucketProxy proxy, String why, SdkException e) {
        return new TransientException(new Problem(
                e,
                ExitCode.FAILED,
                RepositoryMessage.S3_PROXY_FAILED,
                proxy.address(),
                location.endpoint().getHost(),
                why));
    }

    private RuntimeException answered(S3Exception e, String operation, @Nullable Handle handle) {
        int status = e.statusCode();
        String code = code(e);
        if (e instanceof NoSuchBucketException || code.equals("NoSuchBucket")) {
            return new Problem(
                    e, ExitCode.FAILED, RepositoryMessage.BUCKET_MISSING, location.bucket(), location.endpoint());
        }
        if (code.equals("RequestTimeTooSkewed")) {
            return new Problem(e, ExitCode.FAILED, RepositoryMessage.S3_CLOCK, location.endpoint());
        }
        if (CREDENTIALS.contains(code)) {
            return new Problem(e, ExitCode.FAILED, RepositoryMessage.S3_BAD_CREDENTIALS, location.endpoint(), code);
        }
        if (ELSEWHERE.contains(code)) {
            return new Problem(
                    e, ExitCode.FAILED, RepositoryMessage.S3_REGION, location.endpoint(), location.region(), code);
        }
        // Some servers also return 404 for an unknown user, and a HEAD response has no error code.
        if (status == 404 && handle != null && (code.isEmpty() || ABSENT.contains(code))) {
            return new MissingFileException(handle, e);
        }
        if (FULL.contains(code) || status == 507) {
            return new Problem(e, ExitCode.FAILED, RepositoryMessage.DISK_FULL, location);
        }
        if (handle != null && isArchived(e)) {
            return new Problem(e, ExitCode.CORRUPT, RepositoryMessage.FILE_ARCHIVED, handle, location);
        }
        if (status == 403) {
            Matcher named = MISSING_RIGHT.matcher(String.valueOf(
                    e.awsErrorDetails() == null ? "" : e.awsErrorDetails().errorMessage()));
            String right = named.find() ? named.group(1) : operation;
            return new Problem(
                    e,
                    ExitCode.FAILED,
                    RepositoryMessage.S3_DENIED,
                    location,
                    right,
                    handle == null || right.equals("s3:ListBucket") ? location.bucket() : resource(handle.kind()));
        }
        if (status == 429 || status >= 500 && status != 501 || PASSING.contains(code)) {
            var failure = new TransientException(status + " " + code, e);
            return status == 500 ? failure.maybeOfFile() : failure;
        }
        return new Problem(
                e, ExitCode.FAILED, RepositoryMessage.S3_REFUSED, location, operation, (status + " " + code).strip());
    }

    /** Whether an object is in an archive class. The status is 403, as for a missing permission. Source: the S3 API reference, GetObject. */
    static boolean isArchived(S3Exception e) {
        return code(e).equals("InvalidObjectState");
    }

    /** Returns the server's error code; empty if there is none. */
    static String code(S3Exception e) {
        String code = e.awsErrorDetails() == null ? null : e.awsErrorDetails().errorCode();
        return code == null ? "" : code;
    }

    /** Whether the server does not support a request, as opposed to rejecting it for a reason. */
    static boolean isNotUnderstood(RuntimeException failure) {
        return failure instanceof Problem problem && problem.is(RepositoryMessage.S3_REFUSED);
    }

    /** Whether a permission is missing. */
    static boolean isDenial(Problem problem) {
        return problem.is(RepositoryMessage.S3_DENIED);
    }

    /**
     * Returns the resource name for an access policy that covers the files of a kind, without {@code arn:aws:s3:::}.
     */
    String resource(FileKind kind) {
        return location.bucket() + "/" + location.key(kind.directory() + (kind == FileKind.CONFIG ? "" : "/*"));
    }

    private RuntimeException unanswered(SdkException e, Optional<BucketProxy> proxy) {
        Optional<Problem> refused = TrustedServers.refusal(e, location.endpoint());
        if (refused.isPresent()) {
            return refused.get();
        }
        boolean greeting = false;
        for (Throwable at = e; at != null; at = at.getCause()) {
            greeting |= at instanceof SSLHandshakeException;
            if (TrustedServers.speaksPlainly(at)) {
                return new Problem(e, ExitCode.FAILED, RepositoryMessage.S3_NO_TLS, location.endpoint());
            }
        }
        String why = String.valueOf(e.getMessage());
        if (why.contains("Unable to load credentials")) {
            return new Problem(e, ExitCode.FAILED, RepositoryMessage.S3_NO_CREDENTIALS, location.endpoint());
        }
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (proxy.isPresent() && !greeting) {
            return proxyFailed(proxy.get(), String.valueOf(root.getMessage()), e);
        }
        // This can be a server without TLS, but also a broken connection.
        return greeting && root instanceof EOFException
                ? new TransientException(new Problem(e, ExitCode.FAILED, RepositoryMessage.S3_HUNG_UP))
                : new TransientException(String.valueOf(root.getMessage()), e);
    }
}
