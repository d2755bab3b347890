package dev.jangada.restore;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.TargetCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Tests that share their target with other classes. Names of namespaces and cluster-scoped objects must be unique among all of them. */
@Lab
abstract class SharedTarget extends RestoreTarget {

    @BeforeAll
    void connect(@TargetCluster ControlPlane target, @TempDir Path state) {
        use(target, state);
    }
}
