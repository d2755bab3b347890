package dev.jangada.repository;

import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.repository.write.WriteSettings;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A program that stores the index and the trees of a busy database for 30 nights, and then checks, prunes and reads it. Each file stands for
 * 1 GiB in pieces of 128 KiB, of which 15 % change each night. A piece has only eight bytes: its number and the night of its last change.
 */
final class ManyNights {

    private static final int NIGHTS = 30;
    private static final int PIECES = 8192;
    private static final NodeAttributes PLAIN = NodeAttributes.of(0600, Instant.EPOCH);

    private final byte[] changedIn;
    private final Random random = new Random(1);

    private ManyNights(int files) {
        changedIn = new byte[files * PIECES];
    }

    /** Arguments: where, and the number of files. */
    public static void main(String[] arguments) throws IOException {
        var nights = new ManyNights(Integer.parseInt(arguments[1]));
        RepositoryOptions options =
                Play.options().withWriting(new WriteSettings(20 << 10, 16, Duration.ofSeconds(30), 2, 8 << 20, 2));
        var backend = new LocalBackend(Path.of(arguments[0]).resolve("nights"));
        try (Repository repository =
                Repository.init(backend, Play.passphrase(), options).repository()) {
            var all = new ArrayList<WrittenSnapshot>();
            for (int night = 0; night <= NIGHTS; night++) {
                all.add(nights.store(repository, night));
            }
            step("entries " + repository.reloadIndex().size());
            step("intact " + repository.check(PackSelection.all()).isIntact());
            var _ = repository.forget(List.of(all.getFirst().id()));
            PruneResult pruned =
                    repository.prune(new PruneOptions(0, 0), _ -> true).orElseThrow();
            step("pruned " + (pruned.freedBytes() > 0));
            step("right "
                    + nights.countRight(repository, all.getLast().snapshot().tree()));
        }
    }

    private static void step(String result) {
        System.out.println(result + " at "
                + ProcessHandle.current().info().totalCpuDuration().orElseThrow());
    }

    private WrittenSnapshot store(Repository repository, int night) {
        try (var writer = repository.write()) {
            var tree = new TreeEncoder();
            for (int first = 0; first < changedIn.length; first += PIECES) {
                var ids = new ArrayList<Id>();
                for (int piece = first; piece < first + PIECES; piece++) {
                    changedIn[piece] = random.nextInt(100) < 15 ? (byte) night : changedIn[piece];
                    ids.add(writer.saveData(content(piece)));
                }
                tree.add(Node.file(name(first), PLAIN, 8L * PIECES, ids));
            }
            writer.root().entry(Node.directory("base", PLAIN, writer.saveTree(tree.finish())));
            return writer.finish(Play.snapshot("nights"));
        }
    }

    private byte[] content(int piece) {
        return ByteBuffer.allocate(8).putInt(piece).putInt(changedIn[piece]).array();
    }

    private static String name(int firstPiece) {
        return "16384.%04d".formatted(firstPiece / PIECES);
    }

    /** Reads the last file. */
    private int countRight(Repository repository, Id root) throws IOException {
        int first = changedIn.length - PIECES;
        int right = 0;
        try (InputStream file = repository.tree(root).read("base/" + name(first))) {
            for (int piece = first; piece < changedIn.length; piece++) {
                right += Arrays.equals(file.readNBytes(8), content(piece)) ? 1 : 0;
            }
        }
        return right;
    }
}
