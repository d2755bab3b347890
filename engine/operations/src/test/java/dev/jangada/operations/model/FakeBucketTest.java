package dev.jangada.operations.model;

import dev.jangada.operations.bucket.VersionsContract;
import dev.jangada.repository.backend.Backend;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The stand-in does what real servers do. */
@Tag("gate")
@Tag("retention")
class FakeBucketTest implements VersionsContract {

    private final FakeTime time = new FakeTime();
    private final FakeDisk disk = new FakeDisk(Path.of("bucket"), true);

    @BeforeEach
    void keepVersions() {
        var _ = new FakeBucket(disk, time);
    }

    @Override
    public Backend bucket() {
        return FakeBucket.around(new FakeBackend(disk, "", time, () -> {}, false));
    }

    @Override
    public void pass(Instant until) {
        time.pass(Duration.between(time.now(), until));
    }
}
