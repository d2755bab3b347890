package dev.jangada.filetree.remote;

import dev.jangada.filetree.entry.Cuts;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;

/** Requests the hashes of some pieces of a file, and reads the answer, as {@code hashes} in {@code tree.sh} describes. */
public record PieceHashes(Cuts cuts, BitSet pieces) {

    /** The host holds a batch in memory, and starts a few processes for it. */
    private static final int BATCH_BYTES = 24 << 20;

    private static final int MAX_LINE_BYTES = 256;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64} .*");

    /** @param name the file in its form for {@code printf %b} */
    public byte[] request(String name) {
        var lines = new StringBuilder();
        for (Cuts.Run batch : cuts.runs(pieces, BATCH_BYTES)) {
            lines.append(name).append(' ').append(cuts.start(batch.from()));
            for (int from = batch.from(), to = from; from < batch.to(); from = to) {
                while (to < batch.to() && cuts.length(to) == cuts.length(from)) {
                    to++;
                }
                lines.append(' ').append(cuts.start(to) - cuts.start(from));
                lines.append('/').append(cuts.length(from));
            }
            lines.append('\n');
        }
        return lines.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Passes on the ID and the number of each piece, except for the batches that the host could not read whole. */
    public void read(InputStream answer, ObjIntConsumer<Id> each) throws IOException {
        for (Cuts.Run batch : cuts.runs(pieces, BATCH_BYTES)) {
            int count = batch.to() - batch.from();
            List<Id> ids = new ArrayList<>();
            for (String line = line(answer); !line.isEmpty(); line = line(answer)) {
                if (ids.size() == count || !HASH.matcher(line).matches()) {
                    throw new IOException("not a hash that was requested");
                }
                ids.add(Id.parse(line.substring(0, 2 * Id.BYTES)));
            }
            for (int i = 0; i < count && ids.size() == count; i++) {
                each.accept(ids.get(i), batch.from() + i);
            }
        }
    }

    /** Empty at the end. */
    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n' && line.length() < MAX_LINE_BYTES; c = in.read()) {
            line.append((char) c);
        }
        return line.toString();
    }
}
