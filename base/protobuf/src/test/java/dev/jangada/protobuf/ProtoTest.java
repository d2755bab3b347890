package dev.jangada.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class ProtoTest {

    /** Source: the examples in "Protocol Buffers, Encoding". */
    @Test
    void bytesAreThoseOfTheSpecification() {
        assertThat(new ProtoWriter().number(1, 150).toBytes()).isEqualTo(hex("089601"));
        assertThat(new ProtoWriter().text(2, "testing").toBytes()).isEqualTo(hex("120774657374696e67"));
        assertThat(new ProtoWriter()
                        .numberUnlessZero(1, 0)
                        .bytesUnlessEmpty(2, new byte[0])
                        .toBytes())
                .isEmpty();
        assertThat(new ProtoWriter().number(1, -1).toBytes()).isEqualTo(hex("08ffffffffffffffffff01"));
    }

    @Test
    void whatWasWrittenIsRead() throws IOException {
        byte[] inner = new ProtoWriter().number(7, Long.MIN_VALUE).toBytes();
        var in = new ProtoReader(new ProtoWriter()
                .number(1, 42)
                .text(1000, "olá")
                .bytes(3, inner)
                .toBytes());
        assertThat(in.next()).isTrue();
        assertThat(in.field()).isEqualTo(1);
        assertThat(in.number()).isEqualTo(42);
        assertThat(in.text()).isEmpty();
        assertThat(in.next()).isTrue();
        assertThat(in.field()).isEqualTo(1000);
        assertThat(in.text()).isEqualTo("olá");
        assertThat(in.number()).isZero();
        assertThat(in.next()).isTrue();
        ProtoReader message = in.message();
        assertThat(message.next()).isTrue();
        assertThat(message.number()).isEqualTo(Long.MIN_VALUE);
        assertThat(message.next()).isFalse();
        assertThat(in.bytes().remaining()).isEqualTo(inner.length);
        assertThat(in.next()).isFalse();
    }

    /** Fixed-width fields, which etcd has none of, are passed over too. */
    @Test
    void fieldsOfEveryKindArePassedOver() throws IOException {
        var in = new ProtoReader(hex("0d01020304" + "110102030405060708" + "1805"));
        assertThat(in.next()).isTrue();
        assertThat(in.next()).isTrue();
        assertThat(in.next()).isTrue();
        assertThat(in.field()).isEqualTo(3);
        assertThat(in.number()).isEqualTo(5);
    }

    @Test
    void whatIsNoMessageIsRefused() {
        for (String wrong : new String[] {"08", "0a05aa", "0b", "08ffffffffffffffffffff01", "0affffffffffffffffff01"}) {
            assertThatThrownBy(() -> read(hex(wrong))).as(wrong).isInstanceOf(IOException.class);
        }
    }

    @Test
    void randomBytesAreReadOrRefusedAndNothingElse() {
        long seed = 20261127;
        var random = new SplittableRandom(seed);
        int refused = 0;
        for (int round = 0; round < 10_000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            try {
                read(bytes);
            } catch (IOException e) {
                refused++;
            }
        }
        assertThat(refused).as("seed %d", seed).isBetween(1, 9_999);
    }

    /** Both readers must take and refuse the same. */
    @Test
    void arraysAndSegmentsAreReadAlike() {
        long seed = 20261223;
        var random = new SplittableRandom(seed);
        int sound = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);
            List<String> fromArray = ofArray(bytes);
            assertThat(ofSegment(bytes)).as("seed %d round %d", seed, round).isEqualTo(fromArray);
            sound += fromArray.contains("malformed") ? 0 : 1;
        }
        assertThat(sound).isGreaterThan(100);
    }

    private static List<String> ofArray(byte[] bytes) {
        var fields = new ArrayList<String>();
        var in = new ProtoReader(bytes);
        try {
            while (in.next()) {
                fields.add(in.field() + "=" + in.text());
            }
        } catch (IOException e) {
            fields.add("malformed");
        }
        return fields;
    }

    private static List<String> ofSegment(byte[] bytes) {
        var fields = new ArrayList<String>();
        var in = new ProtoSegmentReader(MemorySegment.ofArray(bytes));
        int field = in.next();
        while (field > ProtoSegmentReader.END) {
            fields.add(field + "=" + in.text());
            field = in.next();
        }
        if (field == ProtoSegmentReader.MALFORMED) {
            fields.add("malformed");
        }
        return fields;
    }

    private static void read(byte[] bytes) throws IOException {
        var in = new ProtoReader(bytes);
        while (in.next()) {
            assertThat(in.text()).isNotNull();
            assertThat(in.bytes().remaining()).isBetween(0, bytes.length);
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
