package dev.jangada.kube.storage.proto;

import java.util.List;

/**
 * An object decoded from protobuf to JSON.
 *
 * @param json UTF-8, compact, with {@code apiVersion} and {@code kind}
 * @param knownKind whether the schema contains the kind; for an unknown one, the JSON contains only the metadata
 * @param unknown fields that are not in the JSON
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record DecodedObject(byte[] json, boolean knownKind, List<UnknownField> unknown) {

    public DecodedObject {
        unknown = List.copyOf(unknown);
    }
}
