package dev.jangada.filetree.capture;

import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.repository.format.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Hashes the pieces of one file on several processors while the next ones arrive, and saves them in their order. */
final class PieceQueue {

    private static final int MAX_WAITING_BYTES = 2 * Pieces.BYTES;
    private static final int MAX_WAITING_PIECES = 32;

    private final Saver saver;
    private final ByteProgress progress;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final List<Id> blobs = new ArrayList<>();
    private int pieces;
    private int waitingBytes;

    /** Saves a piece, and returns the blobs that it has become. */
    @FunctionalInterface
    interface Saver {
        List<Id> save(byte[] piece, Id id, int number);
    }

    private record Waiting(int bytes, Supplier<List<Id>> blobs) {}

    PieceQueue(Saver saver, ByteProgress progress) {
        this.progress = progress;
        this.saver = saver;
    }

    /** How many pieces have been added. */
    int size() {
        return pieces;
    }

    void add(byte[] piece) {
        int number = pieces;
        var id = CompletableFuture.supplyAsync(() -> id(piece), Thread::startVirtualThread);
        add(new Waiting(piece.length, () -> saver.save(piece, id.join(), number)));
    }

    private static Id id(byte[] piece) {
        return Pieces.zeros(piece.length)
                .filter(_ -> Pieces.isZero(piece, 0, piece.length))
                .orElseGet(() -> Id.of(piece));
    }

    /** Adds a piece that the repository has. */
    void addStored(Id id, int length) {
        add(new Waiting(length, () -> List.of(id)));
    }

    private void add(Waiting piece) {
        pieces++;
        waiting.add(piece);
        waitingBytes += piece.bytes;
        while (waitingBytes > MAX_WAITING_BYTES || waiting.size() > MAX_WAITING_PIECES) {
            saveFirst();
        }
    }

    private void saveFirst() {
        Waiting first = waiting.remove();
        waitingBytes -= first.bytes;
        blobs.addAll(first.blobs.get());
        progress.advance(first.bytes);
    }

    /** Saves the rest, and returns the blobs of the file. */
    List<Id> finish() {
        while (!waiting.isEmpty()) {
            saveFirst();
        }
        return blobs;
    }
}
