package dev.jangada.kube.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.storage.StoredKeys;
import dev.jangada.kube.storage.StoredValue;
import dev.jangada.lab.FakeRancherData;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Source of the format: k3s, pkg/cluster/encrypt.go. All values were encrypted with Node.js. */
@Tag("gate")
@Tag("etcd")
final class BootstrapDataTest {

    private static final String WITHOUT_TIMES =
            "7939b0ef75df6b35:1UCBpJMohZiI6Q0Co02paNNbtu3zsWNFSduo37DX28pQxVzUjTp7jInInZxT7SmEwNtSUbqfLqeMTp9HYLO/3vuqvK3hdt6PoxAEn7POsJYSEf3dpKCjkWy/6h3wpxbn5qIY3kfFYS8pT2P3XMR0Q5oBLd/4aL41MIgkJhsB+mpIvCT3UJmSqfZ/cj8CvZvAYpOUwOSr/UY4yYQ6xW2/iUJh8NBBv5ANy5APwZljAvx+2vjc16yNFNP71len5z51EunZ+3sc7Gb5N087lnl42kKS7PD31ACXoDZDUVFEQmSz4+KASKLETRrN/wtF6vFyyRmdQs//q4EcdgmEdKShRU4Jn1kqwhXj3Eq5N8KTMvASn9FS1YUNpFMdFvuJId2lVSyBAXqsMhdLqbEoxXHFBAtPlEU6zYya/74OJ6F4WZQ9/sqLFyTJdoAtAJhNXB69KS+rWA6ad4BHBVAj7P+LbvIv15qvpvKLxI9GpeEAXXH7AXpy0oUxaQf8qA==";
    private static final String WITH_SHA_256 =
            "sha256:4f2e72b2b22b7b78:aEx4ShWUk1G2fhao6NvOHGeeCKjbbFCe88Od/W0X5iCYZzKavEujcXgmwJxB/ggPQFAHetnQCOZrpqfzaJpw26BTl4vzKVcKx636PsbNmctQ3jOqL4g/2/01gHVKKmeXCYl9RqllqCfb1GoExY05CYSaUizlyKh4YB+ziS8OaLu2e1Zn9gX0bAsXRoghaDLPQsztDF6nJnsE68yS3uHwP7Iu/RhV92j+Kgjb251MSS5zGIcJ56lr+0kgIUnUIM4q17tDivTcSXJXM2Pbc0SVIrTq29MmIvx6T7kdfYFCGNZncuUPAiTikmuqS3lTbjNwSQ/a8eVhi+lFVLk/QwHVyhkNjMnhJGJYnJj0xY7Vx1VbQceMCPJswT5GwEIOqnQ/m9T+3VQBH9YfblbV1GR8PfwYH4eYIReypyA/Ak/Gs/IBnUeRBilTtL7BLor7ij3lqm+HXNuztbBwMlvISv8pKv2COPRTpS+MB8WOBGyrJso+BgxoaG6Zl3AaKmbAxzWD6V1L7efVwQ==";
    private static final String WITHOUT_ENCRYPTION =
            "aecd62cb20256681:ejKYZ2V6NX9ESl7oWq6mGe71dTzGACG8nSZzZlhJcb9F1TDiBS5FJ1y45X96aBL8jR+jbO3qj+/5S4I=";

    private static final ServerToken TOKEN = ServerToken.parse("token", FakeRancherData.TOKEN);

    @ParameterizedTest
    @ValueSource(strings = {FakeRancherData.BOOTSTRAP_DATA, WITHOUT_TIMES, WITH_SHA_256})
    void everyFormHasTheKeysOfSecrets(String value) {
        assertDecrypts(BootstrapData.open(store(value), TOKEN, "db"));
    }

    @Test
    void everyFormOfTheTokenOpensIt(@TempDir Path folder) throws IOException {
        for (String text : List.of(
                FakeRancherData.PASSWORD,
                "K10::server:" + FakeRancherData.PASSWORD,
                "\uFEFF " + FakeRancherData.TOKEN + "\r\n\r\n")) {
            for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
                String mark = charset.equals(StandardCharsets.UTF_8) || text.startsWith("\uFEFF") ? "" : "\uFEFF";
                ServerToken token = ServerToken.read(Files.writeString(folder.resolve("token"), mark + text, charset));
                assertDecrypts(BootstrapData.open(store(FakeRancherData.BOOTSTRAP_DATA), token, "db"));
                assertThat(token.toString()).doesNotContain(FakeRancherData.PASSWORD);
            }
        }
    }

    @Test
    void aClusterWithoutEncryptionHasNoKeys() {
        assertThat(BootstrapData.open(store(WITHOUT_ENCRYPTION), TOKEN, "db").encryption())
                .isSameAs(EncryptionConfiguration.NONE);
    }

    @Test
    void eachFailureHasItsCause() {
        assertFails(
                () -> BootstrapData.open(
                        store(FakeRancherData.BOOTSTRAP_DATA), ServerToken.parse("token", "rotated"), "db"),
                EncryptionMessage.WRONG_TOKEN);
        assertFails(() -> BootstrapData.open(new Keys(List.of()), TOKEN, "db"), EncryptionMessage.NO_BOOTSTRAP_DATA);
        for (String damaged : List.of("", "salt:AAAA", "salt:?", "0" + FakeRancherData.BOOTSTRAP_DATA)) {
            assertFails(
                    () -> BootstrapData.open(store(damaged), TOKEN, "db"), EncryptionMessage.BOOTSTRAP_DATA_DAMAGED);
        }
        for (String text : List.of("", " \n", "K10abc", "token: a\nserver: b")) {
            assertFails(() -> ServerToken.parse("token", text), EncryptionMessage.NOT_A_TOKEN);
        }
    }

    private static void assertFails(Runnable action, EncryptionMessage message) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.message()).isEqualTo(message));
    }

    private static void assertDecrypts(BootstrapData data) {
        assertThat(data.encryption().decrypt("", "secrets", new byte[0], FakeRancherData.encryptedSecret()))
                .asString()
                .contains(FakeRancherData.SECRET_VALUE);
    }

    /** With the key that a rotation has left behind. */
    private static StoredKeys store(String value) {
        return new Keys(
                List.of(stored("/bootstrap/000000000000", "other"), stored(FakeRancherData.BOOTSTRAP_KEY, value)));
    }

    private static StoredValue stored(String key, String value) {
        return new StoredValue(
                key.getBytes(StandardCharsets.US_ASCII),
                () -> value.getBytes(StandardCharsets.US_ASCII),
                1,
                1,
                1,
                0,
                false);
    }

    private record Keys(List<StoredValue> values) implements StoredKeys {

        @Override
        public long revision() {
            return 1;
        }

        @Override
        public int size() {
            return values.size();
        }

        @Override
        public StoredValue get(int index) {
            return values.get(index);
        }

        @Override
        public int lowerBound(byte[] key) {
            return (int) values.stream()
                    .filter(value -> Arrays.compareUnsigned(value.key(), key) < 0)
                    .count();
        }
    }
}
