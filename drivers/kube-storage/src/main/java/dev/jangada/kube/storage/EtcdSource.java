package dev.jangada.kube.storage;

import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads the objects that etcd stores at a revision. They are returned as they are stored: in the stored version, without defaulting, conversion
 * or pruning. Their resourceVersion is the revision of their last change.
 *
 * <p>Besides the keys, which {@link EtcdData} holds, only the kinds are kept in memory; reading holds a few megabytes of objects at a time.
 */
public final class EtcdSource implements ObjectSource {

    private final EtcdData data;
    private final StoredKeys keys;
    private final EncryptionConfiguration encryption;
    private final KeyLayout layout;
    private final StoredKinds storedKinds;
    private final KindCatalog catalog;
    private final Provenance provenance;

    private EtcdSource(EtcdData data, StoredKeys keys, EncryptionConfiguration encryption, KeyLayout layout) {
        this.data = data;
        this.keys = keys;
        this.encryption = encryption;
        this.layout = layout;
        this.storedKinds = StoredKinds.of(data.name(), keys, layout, decoder());
        this.catalog = new KindCatalog(data.name(), storedKinds.all());
        this.provenance = EtcdProvenance.of(this, data);
    }

    /**
     * Opens etcd data, which is closed with the source.
     *
     * @param revision the revision to read
     * @param encryption the API server's keys, {@link EncryptionConfiguration#NONE} if there are none
     * @param prefix the API server's {@code --etcd-prefix}; if empty, it is detected
     * @throws Problem if the revision was compacted, or there is no data of Kubernetes
     */
    public static EtcdSource open(
            EtcdData data, long revision, EncryptionConfiguration encryption, Optional<String> prefix) {
        boolean opened = false;
        try {
            StoredKeys keys = data.at(revision);
            var source = new EtcdSource(data, keys, encryption, KeyLayout.of(keys, data.name(), prefix));
            opened = true;
            return source;
        } finally {
            if (!opened) {
                data.close();
            }
        }
    }

    private ValueDecoder decoder() {
        return new ValueDecoder(data.name(), encryption);
    }

    @Override
    public Provenance provenance() {
        return provenance;
    }

    /**
     * Every kind that all clusters serve, and other kinds if there are objects or definitions of them: what is not in etcd does not exist. Gaps are
     * kinds whose objects cannot be decrypted or decoded.
     */
    @Override
    public Coverage coverage() {
        return new Coverage(storedKinds.groupKinds(), Selection.ALL, SanitizeOptions.NONE, storedKinds.gaps());
    }

    @Override
    public KindCatalog kinds() {
        return catalog;
    }

    /** The number of stored objects of a kind. */
    public int count(GroupKind kind) {
        return storedKinds.find(kind).map(StoredKinds.StoredKind::objects).orElse(0);
    }

    /** The revision that is read. */
    public long revision() {
        return keys.revision();
    }

    /**
     * {@inheritDoc} That is the order of the keys, except for an {@link IncrementalSink}.
     *
     * <p>The objects that can be read are read even if others are damaged or cannot be decrypted; the problem comes at the end and says how
     * many those are.
     */
    @Override
    public ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink) {
        StoredKinds.StoredKind wanted = storedKinds.find(kind.groupKind()).orElse(null);
        if (wanted == null) {
            return nothing(kind);
        }
        if (StoredKindReader.isAll(selection)) {
            sink.expect(wanted.objects());
        }
        return reading(kind, wanted).read(wanted.directories(), selection, sink);
    }

    /** {@inheritDoc} It costs no more than the objects that are read: the keys are in this order. */
    @Override
    public ReadResult readInOrder(ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
        StoredKinds.StoredKind wanted = storedKinds.find(kind.groupKind()).orElse(null);
        return wanted == null
                ? nothing(kind)
                : reading(kind, wanted).readInOrder(wanted.directories(), selection, after, sink);
    }

    private ReadResult nothing(ResourceKind kind) {
        return new ReadResult(kind, 0, 0, List.of(Long.toString(revision())), false);
    }

    private StoredKindReader reading(ResourceKind kind, StoredKinds.StoredKind wanted) {
        return new StoredKindReader(data.name(), keys, layout, this::decoder, kind, shownVersion(wanted, kind));
    }

    /** The apiVersion in which to return objects; empty for the stored one. */
    private static String shownVersion(StoredKinds.StoredKind wanted, ResourceKind kind) {
        return wanted.custom()
                .filter(custom -> custom.sameInAll() && custom.versions().contains(kind.version()))
                .map(custom -> kind.apiVersion())
                .orElse("");
    }

    @Override
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        return stored(kind, namespace, name).map(StoredObject::object);
    }

    /**
     * An object together with its fields that could not be decoded.
     *
     * @param namespace the namespace, empty for a cluster-scoped kind
     * @throws Problem if it is damaged or cannot be decrypted
     */
    public Optional<StoredObject> stored(ResourceKind kind, String namespace, String name) {
        String apiVersion = storedKinds
                .find(kind.groupKind())
                .map(wanted -> shownVersion(wanted, kind))
                .orElse("");
        for (byte[] key : layout.keys(kind, namespace, name)) {
            int at = keys.lowerBound(key);
            if (at < keys.size() && Arrays.equals(keys.get(at).key(), key)) {
                StoredValue value = keys.get(at);
                return Optional.of(decoder().object(value, resource(value), apiVersion));
            }
        }
        return Optional.empty();
    }

    private KeyLayout.Resource resource(StoredValue value) {
        return layout.locate(value.keyText()).orElseThrow().resource();
    }

    /**
     * All changes of an object that are not compacted, the oldest first, up to the newest revision. Changes that are damaged or cannot be decrypted,
     * for example because the keys were rotated, are marked and do not hide the others.
     *
     * @param namespace the namespace, empty for a cluster-scoped kind
     */
    public List<ObjectRevision> history(ResourceKind kind, String namespace, String name) {
        ValueDecoder decoder = decoder();
        var revisions = new ArrayList<ObjectRevision>();
        for (byte[] key : layout.keys(kind, namespace, name)) {
            for (StoredValue value : data.history(key)) {
                revisions.add(decoder.revision(value, resource(value)));
            }
        }
        return revisions;
    }

    /**
     * {@inheritDoc} These are the versions in which objects are stored, the most frequent first, which takes a look at each object of the kind; or all
     * versions of a custom kind that does not need conversion.
     */
    @Override
    public List<String> versions(GroupKind kind) {
        StoredKinds.StoredKind wanted = storedKinds.find(kind).orElse(null);
        if (wanted == null) {
            return List.of();
        }
        if (wanted.custom().filter(CustomKind::sameInAll).isPresent()) {
            return wanted.custom().get().versions();
        }
        return new StoredVersions(keys, decoder()).of(wanted);
    }

    @Override
    public Optional<String> digest() {
        return data.digest();
    }

    @Override
    public void close() {
        data.close();
    }
}
