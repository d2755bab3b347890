package dev.jangada.repository.backend.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.S3Gateway;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.play.Bucket;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real server accepts the client's signature, and whatever is not the plain case is left to the SDK. */
@Tag("release")
@Tag("storage")
@Tag("lab")
class StatusClientTest {
    private static final Handle FILE = Handle.of(FileKind.STATUS, "cluster.json");
    private static final byte[] CONTENT = {1, 2, 3};

    @Test
    void loadsOnlyFromATrustedServerThatAcceptsTheRequest() {
        try (S3Gateway gateway = S3Gateway.startWithTls()) {
            gateway.createBucket("raft");
            Bucket.useCredentials(gateway);
            S3Location trusted = new Bucket(gateway, "raft", "a/b").location();
            var client = new StatusClient(trusted);
            assertThatThrownBy(() -> client.tryToLoad(trusted, FILE)).isInstanceOf(MissingFileException.class);
            try (var backend = new S3Backend(trusted)) {
                backend.save(FILE, Payload.of(CONTENT));
            }

            assertThat(client.tryToLoad(trusted, FILE)).contains(CONTENT);
            assertThat(client.tryToLoad(new Bucket(gateway, "absent", "a/b").location(), FILE))
                    .isEmpty();
            var untrusted = new S3Location(trusted.endpoint(), "raft", "a/b", trusted.region(), Optional.empty());
            assertThat(new StatusClient(untrusted).tryToLoad(untrusted, FILE)).isEmpty();
            var elsewhere = new S3Location(trusted.endpoint(), "raft", "a/b", "sa-east-1", trusted.caFile());
            assertThat(client.tryToLoad(elsewhere, FILE)).isEmpty();
        } finally {
            Bucket.forgetCredentials();
        }
    }
}
