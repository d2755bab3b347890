package dev.jangada.repository.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("repository")
final class IndexDocumentTest {

    private static final Map<Id, List<PackedBlob>> PACKS = Map.of(
            id(1), List.of(new PackedBlob(Blob.data(id(2)), 0, 40, 0), new PackedBlob(Blob.data(id(3)), 40, 50, 777)),
            id(4), List.of(new PackedBlob(Blob.tree(id(5)), 0, Integer.MAX_VALUE, 90)));
    private static final String JSON = new String(IndexDocument.write(PACKS), UTF_8);

    private static Id id(int number) {
        return Id.of(new byte[] {(byte) number});
    }

    @Test
    void readsWhatJangadaWrites() {
        assertThat(read(JSON)).contains(PACKS);
    }

    @Test
    void readsWhatOtherProgramsMayWrite() throws IOException {
        assertThat(read("{\"supersedes\":[]," + JSON.substring(1))).contains(PACKS);
        assertThat(read(JSON.replace(":777", ":777,\"new\":{}"))).contains(PACKS);
        assertThat(read(JSON.replace("\"offset", "\"x\":[{\"id\":\"]}\\\"\"},-1.5e3,true],\"y\":null,\"offset")))
                .contains(PACKS);
        var sorted = JsonMapper.builder()
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .enable(SerializationFeature.INDENT_OUTPUT)
                .build();
        assertThat(read(sorted.writeValueAsString(sorted.readValue(JSON, Map.class))))
                .contains(PACKS);
        assertThat(read("{\"packs\":null}")).contains(Map.of());
        assertThat(read("{\"packs\":[]}")).contains(Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "2147483648", "9223372036854775808", "18446744073709551617"})
    void refusesAnImpossibleNumber(String number) {
        assertThat(read(JSON.replace(":777", ":" + number))).isEmpty();
    }

    @Test
    void refusesAnIndexThatEndsEarly() {
        for (int length = 0; length < JSON.length(); length++) {
            assertThat(read(JSON.substring(0, length))).as("%d bytes", length).isEmpty();
        }
    }

    @Test
    void aChangedIndexIsRefusedOrMeansTheSameAsToAJsonParser() {
        var mapper = JsonMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
        for (int at = 0; at < JSON.length(); at++) {
            for (String replacement : List.of("", "0", "9", "x", " ", ",", "\"", "]", "}")) {
                String json = JSON.substring(0, at) + replacement + JSON.substring(at + 1);
                Optional<Map<Id, List<PackedBlob>>> packs = read(json);
                try {
                    assertThat(packs)
                            .as(json)
                            .isEqualTo(read(mapper.readTree(json).toPrettyString()));
                } catch (IOException notJson) {
                    // Only separators may be wrong in what is read.
                    assertThat(packs.orElse(PACKS).values().stream()
                                    .mapToInt(List::size)
                                    .sum())
                            .as(json)
                            .isEqualTo(3);
                }
            }
        }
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
