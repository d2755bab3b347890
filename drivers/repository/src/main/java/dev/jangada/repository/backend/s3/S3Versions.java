package dev.jangada.repository.backend.s3;

import static java.util.Objects.requireNonNullElse;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.LifecycleRuleFilter;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The versions, object locks and lifecycle rules of a bucket. Does not retry. */
record S3Versions(S3Backend backend, S3Location location, BucketClient client, S3Failure failure) implements Versions {

    private static final String BASE_32 = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final Pattern ULID = Pattern.compile("0[" + BASE_32 + "]{25}");
    private static final int ULID_TIME_DIGITS = 10;
    /** A version ID with an earlier time, or one in the future, only looks like a ULID. */
    private static final Instant FIRST_ULID = Instant.parse("2024-01-01T00:00:00Z");
    /** The ways in which servers say that a bucket or a version has no such setting. */
    private static final Set<String> NOT_SET = Set.of(
            "ObjectLockConfigurationNotFoundError",
            "NoSuchObjectLockConfiguration",
            "NoSuchLifecycleConfiguration",
            "InvalidRequest",
            "VersioningNotConfigured",
            "NotImplemented");

    @Override
    public Page list(FileKind kind, Optional<Position> from, int limit) {
        ListObjectVersionsResponse page = call(
                "s3:ListBucketVersions",
                null,
                s3 -> s3.listObjectVersions(request -> request.bucket(location.bucket())
                        .prefix(location.key(kind.directory() + (kind == FileKind.CONFIG ? "" : "/")))
                        .maxKeys(limit)
                        .keyMarker(from.map(Position::key).orElse(null))
                        .versionIdMarker(from.map(Position::version)
                                .filter(id -> !id.isEmpty())
                                .orElse(null))));
        var versions = new ArrayList<FileVersion>();
        page.deleteMarkers()
                .forEach(marker -> handle(kind, marker.key())
                        .ifPresent(handle -> versions.add(new FileVersion(
                                handle,
                                id(marker.versionId()),
                                stored(marker.versionId(), marker.lastModified()),
                                0,
                                "",
                                true,
                                Boolean.TRUE.equals(marker.isLatest())))));
        page.versions()
                .forEach(version -> handle(kind, version.key())
                        .ifPresent(handle -> versions.add(new FileVersion(
                                handle,
                                id(version.versionId()),
                                stored(version.versionId(), version.lastModified()),
                                version.size(),
                                requireNonNullElse(version.eTag(), id(version.versionId())),
                                false,
                                Boolean.TRUE.equals(version.isLatest())))));
        if (!Boolean.TRUE.equals(page.isTruncated())) {
            return new Page(versions, Optional.empty());
        }
        var next = new Position(
                requireNonNullElse(page.nextKeyMarker(), ""), requireNonNullElse(page.nextVersionIdMarker(), ""));
        if (next.key().isEmpty() || from.equals(Optional.of(next))) {
            throw new Problem(
                    ExitCode.FAILED, RepositoryMessage.S3_REFUSED, location, "s3:ListBucketVersions", "NextKeyMarker");
        }
        return new Page(versions, Optional.of(next));
    }

    private Optional<Handle> handle(FileKind kind, String key) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        Optional<Handle> named = kind == FileKind.CONFIG
                ? Optional.of(Handle.CONFIG)
                : Optional.of(name).filter(_ -> Handle.isName(kind, name)).map(_ -> Handle.of(kind, name));
        return named.filter(handle -> key(handle).equals(key));
    }

    /** What was stored before the bucket had versions has the ID "null". */
    private static String id(@Nullable String listed) {
        return listed == null || listed.isEmpty() ? "null" : listed;
    }

    /** versitygw dates an old version when it was replaced, and a marker when its file was stored. Its version IDs are ULIDs, which begin with the true time. */
    private static Instant stored(@Nullable String id, Instant modified) {
        if (id == null || !ULID.matcher(id).matches()) {
            return modified;
        }
        long millis = 0;
        for (int i = 0; i < ULID_TIME_DIGITS; i++) {
            millis = millis * BASE_32.length() + BASE_32.indexOf(id.charAt(i));
        }
        Instant created = Instant.ofEpochMilli(millis);
        return created.isAfter(FIRST_ULID) && created.isBefore(Instant.now().plus(Duration.ofDays(1)))
                ? created
                : modified;
    }

    @Override
    public boolean isDeleted(Handle handle) {
        try {
            client.call(s3 ->
                    s3.headObject(request -> request.bucket(location.bucket()).key(key(handle))));
            return false;
        } catch (S3Exception e) {
            return e.awsErrorDetails() != null
                    && e.awsErrorDetails()
                            .sdkHttpResponse()
                            .firstMatchingHeader("x-amz-delete-marker")
                            .equals(Optional.of("true"));
        } catch (SdkException e) {
            throw failure.of(e, "s3:GetObject", handle);
        }
    }

    @Override
    public byte[] load(FileVersion version, long offset, int length) {
        return backend.load(version.handle(), version.id(), offset, length);
    }

    /** A user who may not ask sees it in the version ID of a new file. */
    @Override
    public boolean areKept() {
        try {
            return setting(
                            "s3:GetBucketVersioning",
                            null,
                            s3 -> s3.getBucketVersioning(request -> request.bucket(location.bucket()))
                                    .status())
                    .isPresent();
        } catch (Problem e) {
            if (!S3Failure.isDenial(e)) {
                throw e;
            }
        }
        Handle newest = backend.modificationTimes(FileKind.SNAPSHOT).entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(file -> Handle.of(FileKind.SNAPSHOT, file.getKey()))
                .orElse(Handle.CONFIG);
        return !call(
                        "s3:GetObject",
                        null,
                        s3 -> id(s3.headObject(request ->
                                        request.bucket(location.bucket()).key(key(newest)))
                                .versionId()))
                .equals("null");
    }

    @Override
    public boolean canLock() {
        try {
            return setting(
                            "s3:GetBucketObjectLockConfiguration",
                            null,
                            s3 -> s3.getObjectLockConfiguration(request -> request.bucket(location.bucket()))
                                    .objectLockConfiguration())
                    .filter(lock -> lock.objectLockEnabled() == ObjectLockEnabled.ENABLED)
                    .isPresent();
        } catch (Problem e) {
            if (S3Failure.isDenial(e)) {
                return true;
            }
            throw e;
        }
    }

    @Override
    public Optional<Lock> lockOf(FileVersion version) {
        return setting(
                        "s3:GetObjectRetention",
                        version.handle(),
                        s3 -> s3.getObjectRetention(request -> request.bucket(location.bucket())
                                        .key(key(version.handle()))
                                        .versionId(version.id()))
                                .retention())
                .filter(lock -> lock.retainUntilDate() != null)
                .map(lock -> new Lock(lock.retainUntilDate(), lock.mode() == ObjectLockRetentionMode.COMPLIANCE));
    }

    @Override
    public void lock(FileVersion version, Instant until) {
        putRetention(version, new Lock(until, true), false);
    }

    @Override
    public void replaceGovernanceLock(FileVersion version, Lock next) {
        putRetention(version, next, next.isCompliance());
    }

    private void putRetention(FileVersion version, Lock lock, boolean bypasses) {
        ObjectLockRetentionMode mode =
                lock.isCompliance() ? ObjectLockRetentionMode.COMPLIANCE : ObjectLockRetentionMode.GOVERNANCE;
        call(
                bypasses ? "s3:BypassGovernanceRetention" : "s3:PutObjectRetention",
                version.handle(),
                s3 -> s3.putObjectRetention(request -> request.bucket(location.bucket())
                        .key(key(version.handle()))
                        .versionId(version.id())
                        .bypassGovernanceRetention(bypasses ? true : null)
                        .retention(retention -> retention.mode(mode).retainUntilDate(lock.until()))));
    }

    @Override
    public void delete(FileVersion version) {
        try {
            call(
                    "s3:DeleteObjectVersion",
                    version.handle(),
                    s3 -> s3.deleteObject(request -> request.bucket(location.bucket())
                            .key(key(version.handle()))
                            .versionId(version.id())));
        } catch (MissingFileException deletedBefore) {
            return;
        }
    }

    @Override
    public Optional<Duration> expiry() {
        return setting(
                        "s3:GetLifecycleConfiguration",
                        null,
                        s3 -> s3.getBucketLifecycleConfiguration(request -> request.bucket(location.bucket()))
                                .rules())
                .stream()
                .flatMap(List::stream)
                .filter(this::expiresAllOldVersions)
                .map(rule -> Duration.ofDays(rule.noncurrentVersionExpiration().noncurrentDays()))
                .min(Comparator.naturalOrder());
    }

    /** A rule that keeps some newer old versions never deletes the only one of a file. */
    @SuppressWarnings("deprecation") // Servers return a prefix outside the filter if the rule was written that way.
    private boolean expiresAllOldVersions(LifecycleRule rule) {
        LifecycleRuleFilter filter =
                requireNonNullElse(rule.filter(), LifecycleRuleFilter.builder().build());
        String prefix = requireNonNullElse(filter.prefix(), requireNonNullElse(rule.prefix(), ""));
        return rule.status() == ExpirationStatus.ENABLED
                && rule.noncurrentVersionExpiration() != null
                && rule.noncurrentVersionExpiration().noncurrentDays() != null
                && requireNonNullElse(rule.noncurrentVersionExpiration().newerNoncurrentVersions(), 0) == 0
                && filter.and() == null
                && filter.tag() == null
                && filter.objectSizeGreaterThan() == null
                && filter.objectSizeLessThan() == null
                && location.key("").startsWith(prefix);
    }

    /** Asks for something that may not be set. */
    private <T> Optional<T> setting(String operation, @Nullable Handle handle, Function<S3Client, T> request) {
        return call(operation, handle, s3 -> {
            try {
                return Optional.ofNullable(request.apply(s3));
            } catch (S3Exception e) {
                if (NOT_SET.contains(S3Failure.code(e))) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    private <T> T call(String operation, @Nullable Handle handle, Function<S3Client, T> request) {
        try {
            return client.call(request);
        } catch (SdkException e) {
            throw failure.of(e, operation, handle);
        }
    }

    private String key(Handle handle) {
        return location.key(handle.path());
    }
}
