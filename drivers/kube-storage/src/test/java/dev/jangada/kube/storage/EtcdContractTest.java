package dev.jangada.kube.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.source.ObjectSourceContract;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** What an etcd stores is a source like any other. */
@Tag("gate")
@Tag("etcd")
final class EtcdContractTest {

    @Nested
    final class OnePrefix extends ObjectSourceContract {
        @Override
        protected ObjectSource open(Path folder) {
            return Sources.open(data(objects(), List.of("/registry")));
        }
    }

    /** As where two API servers store the same kind. */
    @Nested
    final class TwoPrefixes extends ObjectSourceContract {
        @Override
        protected ObjectSource open(Path folder) {
            return Sources.open(data(objects(), List.of("/openshift.io", "/registry")));
        }
    }

    /** Deals the objects out to the prefixes. */
    private static RecordedData data(List<ObjectNode> objects, List<String> prefixes) {
        var data = new RecordedData();
        int next = 0;
        for (ObjectNode object : objects) {
            data.put(ObjectSourceContract.etcdKey(prefixes.get(next++ % prefixes.size()), object), object.toString());
        }
        return data;
    }
}
