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

    /** When each notice expires, by namespace; the empty name stands for cluster-scoped objects. */
    private final Map<String, Instant> ends = new HashMap<>();

    /** Reads a change that is not that of an ordinary object. */
    void accept(Change change) {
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

    boolean includes(Deletion deletion) {
        Instant end = ends.get(deletion.object().namespace());
        // A restore deletes only empty namespaces and CRDs, which are no incident anyway.
        return end != null
                && deletion.time().isBefore(end)
                && !deletion.object().isContainer();
    }
}
