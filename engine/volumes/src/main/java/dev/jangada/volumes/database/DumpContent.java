package dev.jangada.volumes.database;

import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Judges the output of a dump command that has exited with 0. That is no proof: a pipeline has the exit code of its last program. */
final class DumpContent {
    /** More than a compressor writes for an empty input. */
    private static final int HEAD_BYTES = 128;

    /** What bzip2, xz, zstd and lz4 write for an empty input, in hexadecimal. */
    private static final Pattern COMPRESSED_NOTHING = Pattern.compile(
            "425a68..177245385090.{8}|fd377a585a00.{52}|28b52ffd.{4}010000(.{8})?|04224d18.{6}0{8}(.{8})?");

    /** What {@code common.sh} prints if the server cannot give a dump of one instant. */
    private static final String SPANS_TIME = "jangada: not from one instant";

    /** How sqlite3 ends a dump of a locked or damaged database. Some versions exit with 0 then. */
    private static final String ROLLED_BACK = "\nROLLBACK; -- due to errors\n";

    private final String pod;
    private final Function<ExecResult, LocalizedMessage> reason;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private final MysqlPacketSize packet = new MysqlPacketSize();
    private String tail = "";
    private long bytes;
    private String errors = "";

    DumpContent(String pod, Function<ExecResult, LocalizedMessage> reason) {
        this.pod = pod;
        this.reason = reason;
    }

    void add(byte[] buffer, int offset, int length) {
        head.write(buffer, offset, Math.min(length, HEAD_BYTES - head.size()));
        packet.write(buffer, offset, length);
        bytes += length;
        int last = Math.min(length, ROLLED_BACK.length());
        tail += new String(buffer, offset + length - last, last, StandardCharsets.ISO_8859_1);
        tail = tail.substring(Math.max(0, tail.length() - ROLLED_BACK.length()));
    }

    long bytes() {
        return bytes;
    }

    /**
     * Ends the output.
     *
     * @throws Problem if the command has failed, or has written no data
     */
    void end(ExecResult result) {
        if (!result.succeeded()) {
            throw new Problem(ExitCode.FAILED, DatabaseMessage.DUMP_FAILED, pod, reason.apply(result));
        }
        if (bytes <= HEAD_BYTES && isEmpty(head.toByteArray())) {
            throw new Problem(ExitCode.FAILED, DatabaseMessage.DUMP_EMPTY, pod, reason.apply(result));
        }
        if (tail.equals(ROLLED_BACK)) {
            throw new Problem(ExitCode.FAILED, DatabaseMessage.DUMP_ROLLED_BACK, pod);
        }
        errors = result.errors();
    }

    private static boolean isEmpty(byte[] output) {
        try (var plain = new GZIPInputStream(new ByteArrayInputStream(output))) {
            return isBlank(plain.readAllBytes());
        } catch (IOException notGzip) {
            return isBlank(output)
                    || COMPRESSED_NOTHING
                            .matcher(HexFormat.of().formatHex(output))
                            .matches();
        }
    }

    private static boolean isBlank(byte[] text) {
        return new String(text, StandardCharsets.ISO_8859_1).isBlank();
    }

    /** What is suspicious about a dump that has ended. */
    List<LocalizedMessage> warnings(OptionalLong previousBytes) {
        var warnings = new ArrayList<LocalizedMessage>();
        if (errors.contains(SPANS_TIME)) {
            warnings.add(LocalizedMessage.of(DatabaseWarning.DUMP_SPANS_TIME, pod));
        }
        if (!packet.isLoadable() && Mysql.isDump(head.toString(StandardCharsets.ISO_8859_1))) {
            warnings.add(LocalizedMessage.of(DatabaseWarning.DUMP_ROW_TOO_LARGE, pod));
        }
        String others = errors.replace(SPANS_TIME, "").strip();
        if (!others.isEmpty()) {
            warnings.add(LocalizedMessage.of(DatabaseWarning.DUMP_PRINTED_ERRORS, pod, others));
        }
        if (bytes * 2 < previousBytes.orElse(0)
                && !Postgresql.isOfUnloggedTables(head.toString(StandardCharsets.ISO_8859_1))) {
            warnings.add(LocalizedMessage.of(DatabaseWarning.DUMP_SHRANK, pod, bytes, previousBytes.getAsLong()));
        }
        return warnings;
    }
}
