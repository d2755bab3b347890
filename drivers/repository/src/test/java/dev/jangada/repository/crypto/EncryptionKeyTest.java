package dev.jangada.repository.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.CommandResult;
import dev.jangada.repository.RepositoryOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("repository")
class EncryptionKeyTest {

    private static final ScryptCost CHEAP = new ScryptCost(1024, 8, 1);

    @Test
    void whatWasSealedIsOpened() throws DecryptionException {
        EncryptionKey key = EncryptionKey.random();
        for (int size : new int[] {0, 1, 15, 16, 17, 16383, 16384, 16385, 100_000}) {
            byte[] plain = new byte[size];
            new Random(size).nextBytes(plain);
            byte[] sealed = key.encrypt(plain);
            assertThat(sealed).hasSize(size + EncryptionKey.OVERHEAD);
            assertThat(key.decrypt(sealed)).isEqualTo(plain);
        }
    }

    @Test
    void noBitCanBeChanged() {
        EncryptionKey key = EncryptionKey.random();
        byte[] sealed = key.encrypt("the raft".getBytes(StandardCharsets.UTF_8));
        for (int bit = 0; bit < sealed.length * 8; bit++) {
            byte[] changed = sealed.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> key.decrypt(changed)).isInstanceOf(DecryptionException.class);
        }
        assertThatThrownBy(() -> EncryptionKey.random().decrypt(sealed)).isInstanceOf(DecryptionException.class);
        assertThatThrownBy(() -> key.decrypt(new byte[31])).isInstanceOf(DecryptionException.class);
    }

    @Test
    void aKeyFileOpensWithItsPassphraseOnly() throws IOException {
        EncryptionKey master = EncryptionKey.random();
        OffsetDateTime now = OffsetDateTime.parse("2026-01-02T03:04:05Z");
        KeyFile made = KeyFile.create(master, "pão de açúcar".toCharArray(), CHEAP, "raft", "me", now)
                .file();
        KeyFile read = KeyFile.parse(made.bytes());
        assertThat(read.host()).isEqualTo("raft");
        assertThat(read.created()).isEqualTo(now);
        assertThat(read.decryptKey("pao de acucar".toCharArray())).isEmpty();
        EncryptionKey opened = read.decryptKey("pão de açúcar".toCharArray()).orElseThrow();
        assertThat(opened.encryption()).isEqualTo(master.encryption());
        assertThat(opened.macK()).isEqualTo(master.macK());
        assertThat(opened.macR()).isEqualTo(master.macR());
        assertThat(new String(made.bytes(), StandardCharsets.UTF_8)).doesNotContain("açúcar");
    }

    @Test
    void aKeyFileThatIsNoneSaysWhy() {
        for (String bad : new String[] {
            "",
            "{",
            "{}",
            "{\"kdf\":\"md5\"}",
            "{\"kdf\":\"scrypt\",\"N\":3,\"r\":8,\"p\":1}",
            "{\"kdf\":\"scrypt\",\"N\":1024,\"r\":8,\"p\":1,\"salt\":\"!\",\"data\":\"\"}"
        }) {
            assertThatThrownBy(() -> KeyFile.parse(bad.getBytes(StandardCharsets.UTF_8)))
                    .as(bad)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aKeyFileCannotAskForEndlessWork() {
        assertThat(new ScryptCost(1 << 26, 8, 1).isAffordable()).isFalse();
        assertThat(new ScryptCost(1 << 15, 8, 1000).isAffordable()).isFalse();
        assertThat(new ScryptCost(1 << 30, 1 << 20, 1).isAffordable()).isFalse();
        assertThat(new ScryptCost(1 << 30, 1 << 27, 1).isAffordable())
                .as("2^64 bytes")
                .isFalse();
        assertThat(new ScryptCost(1 << 16, 1, 1).isValid())
                .as("what RFC 7914 excludes")
                .isFalse();
        assertThat(ScryptCost.DEFAULT.isAffordable()).isTrue();
    }

    @Test
    void onlyTestsCreateWeakKeys() {
        assertThat(CommandResult.of(
                                List.of(
                                        Path.of(System.getProperty("java.home"), "bin", "java")
                                                .toString(),
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        NewKeyCost.class.getName()),
                                new byte[0])
                        .orFail())
                .isEqualTo(new ScryptCost(32768, 8, 3).toString());
    }

    /** Prints the cost in a JVM without the options of the tests. */
    static final class NewKeyCost {
        static void main() {
            System.out.print(RepositoryOptions.defaults().newKeyCost());
        }
    }
}
