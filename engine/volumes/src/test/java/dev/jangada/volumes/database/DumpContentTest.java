package dev.jangada.volumes.database;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.exec.AnnotationMessage;
import dev.jangada.volumes.exec.ExecFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("databases")
class DumpContentTest {
    private static DumpContent ended(String hex, String errors) {
        var content = new DumpContent("shop/db-0", ExecFailure::reason);
        byte[] output = HexFormat.of().parseHex(hex);
        for (int i = 0; i < output.length; i++) {
            content.add(output, i, 1);
        }
        content.end(new ExecResult(OptionalInt.of(0), errors));
        return content;
    }

    /** The values are what each program writes for no input, and for one character. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "cat, '', 31",
        "echo, 0a, 310a",
        "gzip, 1f8b080000000000000303000000000000000000, 1f8b0800000000000003330400b7efdc8301000000",
        "bzip2, 425a683917724538509000000000, 425a68393141592653596104306c00000008002000200021184682ee48a70a120c20860d80",
        "xz, fd377a585a000004e6d6b446000000001cdf44211fb6f37d010000000004595a, fd377a585a000004e6d6b4460200210116000000742fe5a30100003100000000edca9594850e2f2a00011901a52c81cc1fb6f37d010000000004595a",
        "zstd, 28b52ffd240001000099e9d851, 28b52ffd045809000031d4640536",
        "zstd --no-check, 28b52ffd2000010000, 28b52ffd005809000031",
        "lz4, 04224d186440a700000000055dcc02, 04224d186440a7010000803100000000b2c8ecb6"
    })
    void aDumpWithoutDataFailsWithItsStandardError(String program, String nothing, String data) {
        assertThatThrownBy(() -> ended(nothing, "pg_dump: not found"))
                .as(program)
                .satisfies(hasProblem(
                        DatabaseMessage.DUMP_EMPTY,
                        "shop/db-0",
                        LocalizedMessage.of(AnnotationMessage.COMMAND_EXITED_WITH_ERRORS, 0, "pg_dump: not found")));
        assertThat(ended(data, "").warnings(OptionalLong.empty())).isEmpty();
    }

    @Test
    void aDumpOfALockedSqliteDatabaseFails() {
        String output = "BEGIN TRANSACTION;\n/**** ERROR: (5) database is locked *****/\nROLLBACK; -- due to errors\n";

        assertThatThrownBy(() -> ended(HexFormat.of().formatHex(output.getBytes(StandardCharsets.UTF_8)), ""))
                .satisfies(hasProblem(DatabaseMessage.DUMP_ROLLED_BACK, "shop/db-0"));
    }

    @Test
    void theStandardErrorOfAStoredDumpIsAWarning() {
        assertThat(ended("20".repeat(200) + "31", "permission denied").warnings(OptionalLong.of(201)))
                .containsExactly(
                        LocalizedMessage.of(DatabaseWarning.DUMP_PRINTED_ERRORS, "shop/db-0", "permission denied"));
    }

    @Test
    void aMysqlStatementEndsOnlyAtASemicolonBeforeALineBreak() throws IOException {
        var packet = new MysqlPacketSize();
        String row = "('a;\\n" + "é".repeat(500) + "')";

        packet.write(("INSERT INTO t VALUES\n" + row + ",\n" + row + ",\n" + row + ";\r\n")
                .repeat(5)
                .getBytes(StandardCharsets.UTF_8));

        assertThat(packet.bytes()).isEqualTo(3 * 1024);
    }

    @Test
    void aMysqlRowThatNoServerAcceptsIsAWarning() {
        var content = new DumpContent("shop/db-0", ExecFailure::reason);
        byte[] header = "-- MariaDB dump 10.19\nSET NAMES utf8mb4;\n".getBytes(StandardCharsets.UTF_8);
        byte[] mebibyte = "A".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
        content.add(header, 0, header.length);
        for (int i = 0; i < 1024; i++) {
            content.add(mebibyte, 0, mebibyte.length);
        }
        assertThat(content.warnings(OptionalLong.empty())).isEmpty();

        content.add(mebibyte, 0, 1);

        assertThat(content.warnings(OptionalLong.empty()))
                .containsExactly(LocalizedMessage.of(DatabaseWarning.DUMP_ROW_TOO_LARGE, "shop/db-0"));
    }

    @Test
    void aBuiltInDumpThatIsNotFromOneInstantIsAWarningOfItsOwn() {
        assertThat(ended("31", "jangada: not from one instant").warnings(OptionalLong.empty()))
                .containsExactly(LocalizedMessage.of(DatabaseWarning.DUMP_SPANS_TIME, "shop/db-0"));
    }
}
