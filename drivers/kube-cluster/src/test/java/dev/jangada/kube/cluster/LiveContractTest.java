package dev.jangada.kube.cluster;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.lab.source.ObjectSourceContract;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** A running cluster is a source like any other. */
@Tag("release")
@Tag("objects")
@Lab
final class LiveContractTest extends ObjectSourceContract {

    private ControlPlane cluster;

    @BeforeAll
    void load(@SourceCluster ControlPlane source) {
        cluster = source;
        create(cluster);
    }

    @AfterAll
    void remove() {
        delete(cluster);
    }

    @Override
    protected ObjectSource open(Path folder) {
        return LiveCluster.open(new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"));
    }
}
