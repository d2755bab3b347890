package dev.jangada.kube.model.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Source of the forms: k8s.io/apimachinery/pkg/api/resource, quantity.go. */
@Tag("gate")
@Tag("objects")
class QuantityTest {

    @Test
    void anAmountIsTheSameHoweverItIsWritten() {
        long seed = Long.getLong("jangada.seed", 1);
        System.out.println("seed " + seed);
        var random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            long amount = random.nextLong(1L << random.nextInt(1, 40));
            var plain = BigDecimal.valueOf(amount);
            for (String text : List.of(
                    Long.toString(amount),
                    "+" + amount,
                    "0" + amount,
                    amount + ".0",
                    amount + ".",
                    amount + "000m",
                    amount + "e0",
                    amount + "000E-3",
                    plain.movePointLeft(3).toPlainString() + "k",
                    plain.movePointLeft(9).toPlainString() + "G",
                    plain.divide(BigDecimal.valueOf(1L << 30)).toPlainString() + "Gi")) {
                assertThat(Quantity.parse(text))
                        .as("%s, seed %s", text, seed)
                        .hasValueSatisfying(read -> assertThat(read).isEqualByComparingTo(plain));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "m", "1 Gi", "1GB", "1K", "1ki", "0x10", "1e", "1e1000", "one", "1,5"})
    void otherTextsAreNone(String text) {
        assertThat(Quantity.parse(text)).isEmpty();
    }
}
