package dev.jangada.operations.bucket;

import dev.jangada.lab.S3Gateway;
import org.junit.jupiter.api.Tag;

/** The same on a server that differs in many details. */
@Tag("nightly")
@Tag("storage")
class RescueOnSeaweedTest extends RescueTest {

    @Override
    S3Gateway startServer() {
        return S3Gateway.startSeaweed();
    }
}
