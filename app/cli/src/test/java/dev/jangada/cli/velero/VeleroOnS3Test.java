package dev.jangada.cli.velero;

import static dev.jangada.cli.velero.VeleroSample.SAMPLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.S3Gateway;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads Velero's backups from a bucket behind TLS with a private CA. */
@Tag("release")
@Tag("storage")
@Tag("lab")
class VeleroOnS3Test {

    @TempDir
    private Path folder;

    private S3Gateway server;

    @BeforeEach
    void start() {
        server = S3Gateway.startWithTls();
        server.createBucket("velero");
        System.setProperty("aws.accessKeyId", server.accessKey());
        System.setProperty("aws.secretAccessKey", server.secretKey());
    }

    @AfterEach
    void stop() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        server.close();
    }

    private void put(String key, byte[] content) {
        assertThat(server.send("PUT", "/velero/prod/backups/" + key, Map.of(), content)
                        .statusCode())
                .isEqualTo(200);
    }

    private CliResult get(String source, String variable, String value) {
        return CliResult.withEnvironment(
                Map.of(
                        "HOME",
                        folder.toString(),
                        "AWS_CA_BUNDLE",
                        server.caFile().toString(),
                        variable,
                        value),
                false,
                "get",
                "wd",
                "-A",
                "-o",
                "name",
                "--from",
                source);
    }

    private CliResult get(String source) {
        return get(source, "AWS_ENDPOINT_URL", server.endpoint());
    }

    /** The archive, uncompressed and padded so that it takes more than one request. */
    private static byte[] padded(Path archive) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var in = new GZIPInputStream(Files.newInputStream(archive));
                var out = new GZIPOutputStream(bytes) {
                    {
                        def.setLevel(Deflater.NO_COMPRESSION);
                    }
                }) {
            in.transferTo(out);
            out.write(new byte[9 << 20]);
        }
        return bytes.toByteArray();
    }

    @Test
    void findsAndReadsBackups() throws IOException {
        Path stored = SAMPLE.resolve("backups/shop");
        put("shop/shop.tar.gz", Files.readAllBytes(stored.resolve("shop.tar.gz")));
        put("shop/velero-backup.json", Files.readAllBytes(stored.resolve("velero-backup.json")));
        put("large/large.tar.gz", padded(stored.resolve("shop.tar.gz")));
        put("empty/empty.tar.gz", new byte[0]);

        for (CliResult result : new CliResult[] {
            get("velero:s3:velero/prod#shop"),
            get("velero:s3://velero/prod/#latest"),
            get("velero:s3:velero/prod#large"),
            get("velero:s3:velero/prod#shop", "JANGADA_REPOSITORY", "s3:" + server.endpoint() + "/own"),
            get("velero:s3:" + server.endpoint() + "/velero/prod#shop", "AWS_ENDPOINT_URL", "")
        }) {
            assertThat(result.code()).as(result.err()).isZero();
            assertThat(result.out()).isEqualTo("widget.shop.example/blue\n");
        }
        CliResult names = get("velero:s3:velero/prod");
        assertThat(names.code()).isEqualTo(2);
        assertThat(names.err()).contains("empty, large, shop");
        assertThat(get("velero:s3:velero/prod#empty").code()).isEqualTo(4);
        assertThat(get("velero:s3:velero/prod#shop", "AWS_ENDPOINT_URL", "").err())
                .contains("AWS_ENDPOINT_URL");
    }
}
