package dev.jangada.repository.backend.s3;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.CreateResult;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.backend.TrustedServers;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.tls.ServerTrustManager;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores a repository in a bucket of an S3-compatible store, in restic's layout. Every upload has an MD5 checksum, so
 * that the server rejects corrupt data and buckets with object lock accept it. Does not retry; wrap it in a
 * {@link dev.jangada.repository.backend.RetryingBackend}.
 */
public final class S3Backend implements Backend {

    private static final int CONNECTIONS = 8;
    private static final Duration CONNECT = Duration.ofSeconds(15);
    /** A connection without any data for this long is closed. */
    private static final Duration SILENCE = Duration.ofSeconds(60);

    private static final String DELETE = "s3:DeleteObject";
    /** A valid file name that no file will ever have. */
    private static final String UNUSED_NAME = "0".repeat(64);

    private final S3Location location;
    private final S3Failure failure;
    private final BucketClient client;
    private final boolean ownsClient;
    private final Optional<UploadLock> uploadLock;

    /** Creates a backend with the credentials that AWS's own tools would use, see {@link AwsProfiles}. */
    public S3Backend(S3Location location) {
        this(location, CONNECTIONS * 2);
    }

    /** Creates a backend with room for more connections, for {@link #sibling}s. */
    public S3Backend(S3Location location, int maxConnections) {
        this(location, AwsProfiles.read(), maxConnections);
    }

    private S3Backend(S3Location location, AwsProfiles profiles, int maxConnections) {
        this(location, profiles.credentials(location), profiles.file(), maxConnections);
    }

    S3Backend(S3Location location, AwsCredentialsProvider credentials) {
        this(location, credentials, ProfileFile.aggregator().build(), CONNECTIONS * 2);
    }

    private S3Backend(S3Location location, BucketClient shared, boolean ownsClient, Optional<UploadLock> uploadLock) {
        this.location = location;
        this.failure = new S3Failure(location);
        this.client = shared;
        this.ownsClient = ownsClient;
        this.uploadLock = uploadLock;
    }

    private S3Backend(
            S3Location location, AwsCredentialsProvider credentials, ProfileFile profiles, int maxConnections) {
        this.ownsClient = true;
        this.uploadLock = Optional.empty();
        this.location = location;
        this.failure = new S3Failure(location);
        this.client = connect(location, credentials, profiles, maxConnections);
    }

    /** Creates the client for a bucket, without contacting the server. */
    static BucketClient connect(
            S3Location location, AwsCredentialsProvider credentials, ProfileFile profiles, int maxConnections) {
        ServerTrustManager trust = trust(location);

        return new BucketClient(
                location,
                way -> S3Client.builder()
                        .endpointOverride(way.endpoint())
                        .region(Region.of(way.region()))
                        .forcePathStyle(way.inPath())
                        .credentialsProvider(credentials)
                        // Many stores do not support the newer checksums, which are sent as trailers; all support
                        // Content-MD5.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .addPlugin(LegacyMd5Plugin.create())
                        .httpClientBuilder(Apache5HttpClient.builder()
                                .maxConnections(maxConnections)
                                .connectionTimeout(CONNECT)
                                .socketTimeout(SILENCE)
                                .proxyConfiguration(BucketProxy.configuration(way.endpoint(), System.getenv()))
                                .tlsTrustManagersProvider(() -> new TrustManager[] {trust}))
                        .overrideConfiguration(ClientOverrideConfiguration.builder()
                                .retryStrategy(DefaultRetryStrategy.doNotRetry())
                                .defaultProfileFile(profiles)
                                .build())
                        .build());
    }

    static ServerTrustManager trust(S3Location location) {
        return TrustedServers.of(location.caFile());
    }

    @Override
    public String location() {
        return location.toString();
    }

    @Override
    public int connections() {
        return CONNECTIONS;
    }

    @Override
    public void save(Handle handle, Payload payload) {
        if (handle.kind() == FileKind.CONFIG) {
            throw new IllegalArgumentException("the configuration is only created");
        }
        put(handle, payload, false);
    }

    @Override
    public CreateResult create(Handle handle, Payload payload) {
        try {
            put(handle, payload, true);
            return CreateResult.CREATED;
        } catch (MissingFileException impossible) {
            throw new TransientException("404 to a put", impossible);
        } catch (ExistsException e) {
            return CreateResult.EXISTED;
        } catch (UnconditionalException e) {
            try {
                size(handle);
                return CreateResult.EXISTED;
            } catch (MissingFileException free) {
                put(handle, payload, false);
                return CreateResult.CREATED_NOT_ATOMICALLY;
            }
        }
    }

    private void put(Handle handle, Payload payload, boolean fresh) {
        uploadLock.ifPresentOrElse(
                lock -> lock.upload(this, handle, until -> put(handle, payload, fresh, until)),
                () -> put(handle, payload, fresh, Optional.empty()));
    }

    private void put(Handle handle, Payload payload, boolean fresh, Optional<Instant> lockedUntil) {
        PutObjectRequest.Builder request = PutObjectRequest.builder()
                .bucket(location.bucket())
                .key(key(handle))
                .contentMD5(md5(payload))
                .contentType("application/octet-stream");
        lockedUntil.ifPresent(
                until -> request.objectLockMode(ObjectLockMode.COMPLIANCE).objectLockRetainUntilDate(until));
        if (fresh) {
            request.ifNoneMatch("*");
        }
        try {
            client.call(s3 -> s3.putObject(
                    request.build(),
                    RequestBody.fromContentProvider(payload::open, payload.length(), "application/octet-stream")));
        } catch (SdkException e) {
            if (fresh && e instanceof S3Exception answer) {
                if (answer.statusCode() == 412) {
                    throw new ExistsException(e);
                }
                if (answer.statusCode() == 409) {
                    throw new TransientException("another client is creating it", e);
                }
            }
            RuntimeException why = failure.of(e, "s3:PutObject", handle);
            // Servers without support for conditional requests reject them with 501, 400 or other codes.
            throw fresh && lockedUntil.isEmpty() && S3Failure.isNotUnderstood(why)
                    ? new UnconditionalException(why)
                    : why;
        }
    }

    @Override
    public byte[] load(Handle handle) {
        return get(handle, null, null, -1);
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        return load(handle, null, offset, length);
    }

    /** Loads a part of a version of a file, or of the latest one. */
    byte[] load(Handle handle, @Nullable String version, long offset, int length) {
        byte[] bytes = get(handle, version, "bytes=" + offset + "-" + (offset + length - 1), length);
        if (bytes.length < length) {
            throw new TruncatedFileException(handle, offset + length, offset + bytes.length);
        }
        return bytes;
    }

    private byte[] get(Handle handle, @Nullable String version, @Nullable String range, int limit) {
        String operation = version == null ? "s3:GetObject" : "s3:GetObjectVersion";
        try (ResponseInputStream<GetObjectResponse> in =
                client.call(s3 -> s3.getObject(request -> request.bucket(location.bucket())
                        .key(key(handle))
                        .versionId(version)
                        .range(range)))) {
            Long announced = in.response().contentLength();
            if (announced == null || limit >= 0 && announced > limit) {
                in.abort();
                throw new TransientException(
                        "the server sent another range than asked for", new IOException(String.valueOf(announced)));
            }
            if (handle.kind() == FileKind.STATUS && announced > FileKind.MAX_STATUS_BYTES) {
                byte[] start = in.readNBytes(FileKind.MAX_STATUS_BYTES);
                in.abort();
                return start;
            }
            byte[] bytes = limit < 0 ? in.readNBytes(Math.toIntExact(announced)) : readRange(in, announced.intValue());
            if (bytes.length < announced) {
                throw new TransientException(
                                "the answer broke off", new IOException(bytes.length + " of " + announced + " bytes"))
                        .maybeOfFile();
            }
            return bytes;
        } catch (S3Exception e) {
            if (e.statusCode() == 416) {
                throw new TruncatedFileException(handle, Long.MAX_VALUE, -1);
            }
            throw failure.of(e, operation, handle);
        } catch (SdkException e) {
            throw failure.of(e, operation, handle);
        } catch (InterruptedIOException e) {
            throw new TransientException(String.valueOf(e.getMessage()), e);
        } catch (IOException brokenOff) {
            throw new TransientException(String.valueOf(brokenOff.getMessage()), brokenOff).maybeOfFile();
        }
    }

    /** Reads the date header, which every HTTP response has, even a 404. */
    @Override
    public Instant now() {
        SdkHttpResponse answer;
        try {
            answer = client.call(s3 -> s3.headObject(
                            request -> request.bucket(location.bucket()).key(key(Handle.CONFIG))))
                    .sdkHttpResponse();
        } catch (S3Exception e) {
            if (e.awsErrorDetails() == null) {
                throw failure.of(e, "s3:GetObject", Handle.CONFIG);
            }
            answer = e.awsErrorDetails().sdkHttpResponse();
        } catch (SdkException e) {
            throw failure.of(e, "s3:GetObject", Handle.CONFIG);
        }
        return answer.firstMatchingHeader("Date").flatMap(S3Backend::time).orElseGet(Instant::now);
    }

    private static Optional<Instant> time(String date) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
        } catch (DateTimeParseException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public long size(Handle handle) {
        try {
            return client.call(s3 -> size(s3, key(handle)));
        } catch (SdkException e) {
            throw failure.of(e, "s3:GetObject", handle);
        }
    }

    /**
     * Returns an object's size. A rejected HEAD request has no body with the reason, so one byte is requested to get
     * it.
     */
    private long size(S3Client s3, String key) {
        try {
            return s3.headObject(request -> request.bucket(location.bucket()).key(key))
                    .contentLength();
        } catch (S3Exception e) {
            if (e.statusCode() == 404 || e.statusCode() >= 500) {
                throw e;
            }
        }
        ResponseInputStream<GetObjectResponse> in = s3.getObject(
                request -> request.bucket(location.bucket()).key(key).range("bytes=0-0"));
        in.abort();
        String range = in.response().contentRange();
        return range == null ? in.response().contentLength() : Long.parseLong(range.substring(range.indexOf('/') + 1));
    }

    @Override
    public void list(FileKind kind, Listing listing) {
        var archives = new ArchiveClasses(client, location);
        objects(kind, (name, object) -> {
            listing.file(name, object.size());
            if (kind == FileKind.PACK && archives.include(object)) {
                listing.archived(name, object.storageClassAsString());
            }
        });
    }

    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        Map<String, Instant> times = new HashMap<>();
        objects(kind, (name, object) -> times.put(name, object.lastModified()));
        return times;
    }

    private void objects(FileKind kind, BiConsumer<String, S3Object> each) {
        if (kind == FileKind.CONFIG) {
            throw new IllegalArgumentException("there is only one configuration");
        }
        String prefix = location.key(kind.directory() + "/");
        try {
            client.call(s3 -> {
                s3.listObjectsV2Paginator(
                                request -> request.bucket(location.bucket()).prefix(prefix))
                        .contents()
                        .forEach(object -> {
                            String name = object.key().substring(object.key().lastIndexOf('/') + 1);
                            if (Handle.isName(kind, name) && object.key().equals(key(Handle.of(kind, name)))) {
                                each.accept(name, object);
                            }
                        });
                return true;
            });
        } catch (SdkException e) {
            throw failure.of(e, "s3:ListBucket", null);
        }
    }

    @Override
    public void remove(Handle handle) {
        try {
            client.call(s3 ->
                    s3.deleteObject(request -> request.bucket(location.bucket()).key(key(handle))));
        } catch (SdkException e) {
            RuntimeException why = failure.of(e, DELETE, handle);
            // Some servers return 404 for a repeated deletion; Amazon does not.
            if (!(why instanceof MissingFileException)) {
                throw why;
            }
        }
    }

    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        var refused = new ArrayList<String>();
        Problem last = null;
        for (FileKind kind : kinds.stream().sorted().toList()) {
            try {
                remove(Handle.of(kind, UNUSED_NAME));
            } catch (Problem e) {
                if (!S3Failure.isDenial(e)) {
                    throw e;
                }
                refused.add(failure.resource(kind));
                last = e;
            }
        }
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        last,
                        ExitCode.FAILED,
                        RepositoryMessage.S3_NO_REMOVAL,
                        location,
                        DELETE,
                        String.join(", ", refused)));
    }

    @Override
    public Backend nested(String directory) {
        return new S3Backend(location.below(directory), client, false, uploadLock);
    }

    @Override
    public Backend lockingUploads(UploadLock lock) {
        return new S3Backend(location, client, ownsClient, Optional.of(lock));
    }

    /** Returns the backend for another bucket or prefix on the same server. It shares the connections, and needs no closing. */
    public Backend sibling(S3Location other) {
        return new S3Backend(other, client, false, Optional.empty());
    }

    @Override
    public Optional<Versions> versions() {
        return Optional.of(new S3Versions(this, location, client, failure));
    }

    @Override
    public void close() {
        if (ownsClient) {
            client.close();
        }
    }

    private String key(Handle handle) {
        return location.key(handle.path());
    }

    /** Without the copies of {@code readNBytes(int)}, which does not trust the length. */
    private static byte[] readRange(InputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        int count = in.readNBytes(bytes, 0, length);
        return count == length ? bytes : Arrays.copyOf(bytes, count);
    }

    private static String md5(Payload payload) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            payload.segments().forEach(digest::update);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }

    /** The object exists already. */
    private static final class ExistsException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExistsException(Throwable cause) {
            super(cause);
        }
    }

    /** The server does not support conditional uploads. */
    private static final class UnconditionalException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnconditionalException(Throwable cause) {
            super(cause);
        }
    }
}
