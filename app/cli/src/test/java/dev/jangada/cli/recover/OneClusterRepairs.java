package dev.jangada.cli.recover;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Long tests that run in order on three nodes that the real kubeadm installed. Each leaves the cluster working. */
@Tag("root")
@Timeout(1500)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class OneClusterRepairs {

    @SuppressWarnings("NullAway.Init") // JUnit calls start first
    protected RepairLab lab;

    @BeforeAll
    @Timeout(900)
    protected void start(@TempDir Path folder) throws IOException {
        lab = RepairLab.kubeadm(folder);
    }

    @AfterAll
    protected void stop() {
        lab.close();
    }
}
