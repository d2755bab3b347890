package dev.jangada.kube.storage;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.storage.proto.UnknownField;
import java.util.List;

/**
 * An object read from etcd, with the fields that could not be decoded.
 *
 * @param object the object without unknown fields, which are listed by {@link KubeObject#missing()}
 * @param knownKind whether its kind is known; for an unknown one in protobuf, the object contains only the metadata
 * @param unknownFields fields of a newer Kubernetes version, or that cannot be represented in JSON
 */
public record StoredObject(KubeObject object, boolean knownKind, List<UnknownField> unknownFields) {

    public StoredObject {
        unknownFields = List.copyOf(unknownFields);
        List<String> missing = missing(object, knownKind, unknownFields);
        object = missing.isEmpty() ? object : object.lacking(missing);
    }

    private static List<String> missing(KubeObject object, boolean knownKind, List<UnknownField> unknown) {
        return knownKind
                ? unknown.stream().map(UnknownField::toString).distinct().toList()
                : List.of(object.apiVersion() + " " + object.kind());
    }
}
