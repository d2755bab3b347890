package dev.jangada.backup.moment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.source.ObjectSourceContract;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** A moment is a source like any other, whether its objects are unchanged, changed or new since the backup. */
@Tag("release")
@Tag("continuous-backup")
@Tag("lab")
final class MomentContractTest extends ObjectSourceContract {

    private static final String PREFIX = "/registry";

    private @Nullable RecordedEtcd recorded;

    @Override
    protected ObjectSource open(Path folder) {
        try (EtcdCluster etcd = EtcdCluster.start(_ -> {})) {
            var cluster = new RecordedEtcd(etcd, folder, PREFIX);
            recorded = cluster;
            List<ObjectNode> objects = objects();
            ObjectNode deleted = objects.getLast().deepCopy();
            deleted.withObject("/metadata").put("name", "a-deleted");
            cluster.put(etcdKey(PREFIX, deleted), Json.bytes(deleted));
            for (int i = 0; i < objects.size(); i++) {
                ObjectNode object = objects.get(i);
                if (isUnchanged(object, i)) {
                    cluster.put(etcdKey(PREFIX, object), Json.bytes(object));
                } else if (i % 3 == 1) {
                    cluster.put(
                            etcdKey(PREFIX, object),
                            Json.bytes(object.deepCopy().put("data", "older")));
                }
            }
            cluster.record();
            cluster.delete(etcdKey(PREFIX, deleted));
            for (int i = 0; i < objects.size(); i++) {
                if (!isUnchanged(objects.get(i), i)) {
                    cluster.put(etcdKey(PREFIX, objects.get(i)), Json.bytes(objects.get(i)));
                }
            }
            return cluster.newest();
        }
    }

    /** The contract expects no hashes for long names, and only a backup lacks them. */
    private static boolean isUnchanged(ObjectNode object, int number) {
        return number % 3 == 0 || object.at("/metadata/name").asText().startsWith("long-");
    }

    @Override
    protected boolean knowsHashes() {
        return true;
    }

    @AfterAll
    void closeRepository() {
        if (recorded != null) {
            recorded.close();
        }
    }
}
