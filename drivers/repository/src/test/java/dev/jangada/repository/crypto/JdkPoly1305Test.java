package dev.jangada.repository.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("repository")
final class JdkPoly1305Test {

    /** Bytes with all bits set cause the most carries. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agreesWithBouncyCastle(boolean hasAllBitsSet) {
        var random = new Random(1305);
        byte[] text = new byte[5 * KeyCiphers.PIECE];
        byte[] key = new byte[32];
        for (int round = 0; round < 200; round++) {
            random.nextBytes(text);
            random.nextBytes(key);
            if (hasAllBitsSet) {
                Arrays.fill(text, (byte) -1);
                Arrays.fill(key, 0, round % 33, (byte) -1);
            }
            int at = random.nextInt(64);
            int length = round % 4 * KeyCiphers.PIECE + (round < 140 ? round / 4 : random.nextInt(10_000));
            var other = new Poly1305();
            other.init(new KeyParameter(key));
            other.update(text, at, length);
            byte[] expected = new byte[KeyCiphers.MAC];
            other.doFinal(expected, 0);

            assertThat(JdkPoly1305.mac(key, text, at, length)).isEqualTo(expected);
        }
    }
}
