package dev.jangada.repository.backend.s3;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Knows in which storage classes of a bucket objects cannot be read. The name does not tell: Google's ARCHIVE can be read at once, and so can a
 * tier of MinIO or Ceph that an administrator has named GLACIER. So one byte of one object is requested for each suspicious name in a listing.
 */
final class ArchiveClasses {

    private static final Pattern SUSPICIOUS = Pattern.compile("(?i)(?!GLACIER_IR$).*(GLACIER|ARCHIVE).*");

    private final BucketClient client;
    private final S3Location location;
    private final Map<String, Boolean> known = new HashMap<>();

    ArchiveClasses(BucketClient client, S3Location location) {
        this.client = client;
        this.location = location;
    }

    /** Whether a listed object is in an archive class. That includes one that is restored, because its readable copy expires. */
    boolean include(S3Object object) {
        String name = object.storageClassAsString();
        return name != null && SUSPICIOUS.matcher(name).matches() && known.computeIfAbsent(name, _ -> probe(object));
    }

    private boolean probe(S3Object object) {
        try {
            ResponseInputStream<GetObjectResponse> in = client.call(s3 -> s3.getObject(request ->
                    request.bucket(location.bucket()).key(object.key()).range("bytes=0-0")));
            in.abort();
            return in.response().restore() != null;
        } catch (S3Exception e) {
            if (e.statusCode() > 500) {
                throw e;
            }
            // Only an object that can be read disproves the name.
            return true;
        }
    }
}
