package dev.jangada.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.drill.controlplane.BackedUpNode;
import dev.jangada.drill.controlplane.FakeSavedFiles;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("drills")
final class EncryptionKeysCheckTest {

    private static final String KEY = "0123456789abcdef";

    @Test
    void findsTheNodesThatARotationHasMissed() throws GeneralSecurityException {
        byte[] key = bytes("/registry/secrets/default/a");
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(bytes(KEY), "AES"),
                new GCMParameterSpec(128, bytes("twelve bytes")));
        cipher.updateAAD(key);
        byte[] value = bytes("k8s:enc:aesgcm:v1:new:twelve bytes"
                + new String(cipher.doFinal(bytes("{}")), StandardCharsets.ISO_8859_1));
        Supplier<Stream<Map.Entry<byte[], byte[]>>> values = () -> Stream.of(Map.entry(key, value));

        assertThat(EncryptionKeysCheck.run(List.of(node("new", ""), node("new", "# edited")), values))
                .isEmpty();
        assertThat(EncryptionKeysCheck.run(
                        List.of(node("new", ""), node("old", ""), new FakeSavedFiles().node("--v=2")), values))
                .hasSize(2)
                .containsOnly(CheckResult.failed(
                        Check.ENCRYPTION, CheckMessage.NODE_LACKS_KEY, "node1", "aesgcm:v1:new", "node1"));
    }

    private static BackedUpNode node(String keyName, String comment) {
        return new FakeSavedFiles()
                .file("/keys.yaml", """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: %s, secret: '%s'}]}}]}]
                %s
                """.formatted(keyName, Base64.getEncoder().encodeToString(bytes(KEY)), comment))
                .node("--encryption-provider-config=/keys.yaml");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
