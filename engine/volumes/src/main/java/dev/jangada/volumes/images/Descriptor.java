package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a name or a manifest refers to, as in the OCI image specification.
 *
 * @param digest {@code sha256:HEX}
 */
public record Descriptor(String mediaType, String digest) {

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /** Empty if the digest could not be the name of a file. */
    static Optional<Descriptor> of(String mediaType, String digest) {
        return Optional.of(new Descriptor(mediaType, digest))
                .filter(_ -> DIGEST.matcher(digest).matches());
    }

    static Optional<Descriptor> of(JsonNode json) {
        return of(json.path("mediaType").asText(), json.path("digest").asText());
    }

    /** The name of its file in a layout, and in containerd's store. */
    public String file() {
        return digest.substring(digest.indexOf(':') + 1);
    }
}
