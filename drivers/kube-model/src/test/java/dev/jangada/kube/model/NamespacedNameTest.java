package dev.jangada.kube.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class NamespacedNameTest {

    /** Those around the slash, and those whose order differs between UTF-16 and UTF-8. */
    private static final int[] CHARACTERS = {'-', '.', '0', ':', 'a', 'é', 0xFFFD, 0x1F6F6};

    private static String word(Random random, int least) {
        return random.ints(least + random.nextInt(3), 0, CHARACTERS.length)
                .map(i -> CHARACTERS[i])
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @Test
    void hasTheOrderOfKeysInEtcd() {
        var random = new Random(1);
        for (int i = 0; i < 100_000; i++) {
            boolean namespaced = random.nextBoolean();
            var one = new NamespacedName(namespaced ? word(random, 1) : "", word(random, 1));
            var other = new NamespacedName(namespaced ? word(random, 1) : "", word(random, 1));
            assertThat(Integer.signum(one.compareTo(other)))
                    .as("%s and %s", one, other)
                    .isEqualTo(Integer.signum(Arrays.compareUnsigned(bytes(one), bytes(other))));
            assertThat(one).isGreaterThan(NamespacedName.START);
        }
    }

    private static byte[] bytes(NamespacedName name) {
        return name.toString().getBytes(StandardCharsets.UTF_8);
    }
}
