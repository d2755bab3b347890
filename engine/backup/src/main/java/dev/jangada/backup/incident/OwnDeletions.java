package dev.jangada.backup.incident;

import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.restore.apply.DeletionNotices;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows where a restore is deleting objects, from the keys of its {@link DeletionNotices}. Not thread-safe. */
final class OwnDeletions {
    private static final Pattern KEY = Pattern.compile(
            ".*/leases/(?:([^/]+)/" + DeletionNotices.NAME + "|kube-system/" + DeletionNotices.CLUSTER_NAME + ")");

    private static final Pattern NAMESPACE_KEY = Pattern.compile(".*/leases/([^/]+)/" + DeletionNotices.NAMESPACE_NAME);

    /** When each notice expires, by namespace; the empty name stands for cluster-scoped objects. */
    private final Map<String, Instant> ends = new HashMap<>();

    /** The same for namespaces that are deleted themselves. These notices outlast their Leases, which go before the namespace does. */
    private final Map<String, Instant> namespaceEnds = new HashMap<>();

    /** Reads a change that is not that of an ordinary object. */
    void accept(Change change) {
        Matcher ofNamespace = NAMESPACE_KEY.matcher(change.keyText());
        if (change.version() == 1 && ofNamespace.matches()) {
            namespaceEnds.values().removeIf(change.time()::isAfter);
            namespaceEnds.put(ofNamespace.group(1), change.time().plus(DeletionNotices.LEASE_VALIDITY));
        }
        Matcher notice = KEY.matcher(change.keyText());
        if (notice.matches()) {
            String namespace = Objects.requireNonNullElse(notice.group(1), "");
            ends.values().removeIf(change.time()::isAfter);
            if (change.deleted()) {
                ends.remove(namespace);
            } else if (change.version() == 1) {
                ends.put(namespace, change.time().plus(DeletionNotices.LEASE_VALIDITY));
            }
        }
    }

    /** A namespace that is created again is no longer the one that was announced. */
    void created(ObjectName object) {
        if (object.isNamespace()) {
            namespaceEnds.remove(object.name());
        }
    }

    boolean includes(Deletion deletion) {
        ObjectName object = deletion.object();
        Instant end = object.isNamespace() ? namespaceEnds.get(object.name()) : ends.get(object.namespace());
        // Only its own notice covers a namespace, and none a CRD: anyone may delete one during a restore.
        return end != null && deletion.time().isBefore(end) && (object.isNamespace() || !object.isContainer());
    }
}
