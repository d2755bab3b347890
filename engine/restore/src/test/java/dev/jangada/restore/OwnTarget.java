package dev.jangada.restore;

import dev.jangada.lab.ControlPlane;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Tests that need a target for their class alone, because their webhooks or provisioners affect the whole cluster. */
abstract class OwnTarget extends RestoreTarget {

    @BeforeAll
    void start(@TempDir Path state) {
        use(ControlPlane.start(), state);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }
}
