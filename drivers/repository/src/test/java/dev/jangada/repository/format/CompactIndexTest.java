package dev.jangada.repository.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fast reader of index files agrees with the JSON parser. */
@Tag("gate")
@Tag("repository")
final class CompactIndexTest {

    private static final Map<Id, List<PackedBlob>> PACKS = Map.of(
            id(1), List.of(new PackedBlob(Blob.data(id(2)), 0, 40, 0), new PackedBlob(Blob.data(id(3)), 40, 50, 777)),
            id(4), List.of(new PackedBlob(Blob.tree(id(5)), 0, Integer.MAX_VALUE, 90)));
    private static final String JSON = new String(IndexDocument.write(PACKS), UTF_8);

    private static Id id(int number) {
        return Id.of(new byte[] {(byte) number});
    }

    @Test
    void readsWhatJangadaWrites() {
        assertThat(CompactIndex.read(JSON.getBytes(UTF_8))).isPresent();
        assertThat(read(JSON)).contains(PACKS);
    }

    @Test
    void leavesOtherFormsToTheParser() {
        assertThat(read("{\"supersedes\":[]," + JSON.substring(1))).contains(PACKS);
        assertThat(read(JSON.replace(":777", ":777,\"new\":{}"))).contains(PACKS);
        assertThat(read("{\"packs\":[]}")).contains(Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "2147483648", "9223372036854775808", "18446744073709551617"})
    void refusesAnImpossibleNumber(String number) {
        assertThat(read(JSON.replace(":777", ":" + number))).isEmpty();
    }

    @Test
    void agreesWithTheParserAfterEveryCutAndChange() {
        for (int at = 0; at < JSON.length(); at++) {
            assertAgreement(JSON.substring(0, at));
            for (String replacement : List.of("", "0", "9", "x", " ", ",", "\"", "]", "}")) {
                assertAgreement(JSON.substring(0, at) + replacement + JSON.substring(at + 1));
            }
        }
    }

    /** Only the parser accepts a leading space. */
    private static void assertAgreement(String json) {
        assertThat(read(json)).as(json).isEqualTo(read(" " + json));
    }

    /** Empty if the index is malformed. */
    private static Optional<Map<Id, List<PackedBlob>>> read(String json) {
        var packs = new HashMap<Id, List<PackedBlob>>();
        try {
            IndexDocument.read(json.getBytes(UTF_8), packs::put);
            return Optional.of(packs);
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
