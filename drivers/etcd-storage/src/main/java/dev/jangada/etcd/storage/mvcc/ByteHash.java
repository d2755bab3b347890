package dev.jangada.etcd.storage.mvcc;

import dev.jangada.protobuf.SegmentView;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Computes a fast 64-bit hash of keys, with the same result for arrays and mapped files. */
final class ByteHash {

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private ByteHash() {}

    /**
     * Computes the hash of a segment. {@code seed} is random, so that nobody can write keys with the same hash on
     * purpose.
     */
    static long of(SegmentView bytes, long start, int length, long seed) {
        long hash = seed ^ length;
        long end = start + length;
        for (long at = start; at + 8 <= end; at += 8) {
            hash = mix(hash ^ bytes.getLong(at));
        }
        if (length >= 8) {
            return (length & 7) == 0 ? hash : mix(hash ^ bytes.getLong(end - 8));
        }
        long rest = 0;
        for (long at = start; at < end; at++) {
            rest = rest << 8 | bytes.getByte(at) & 0xff;
        }
        return mix(hash ^ rest);
    }

    /** Computes the hash of an array. */
    static long of(byte[] bytes, int start, int length, long seed) {
        long hash = seed ^ length;
        int end = start + length;
        for (int at = start; at + 8 <= end; at += 8) {
            hash = mix(hash ^ (long) WORDS.get(bytes, at));
        }
        if (length >= 8) {
            return (length & 7) == 0 ? hash : mix(hash ^ (long) WORDS.get(bytes, end - 8));
        }
        long rest = 0;
        for (int at = start; at < end; at++) {
            rest = rest << 8 | bytes[at] & 0xff;
        }
        return mix(hash ^ rest);
    }

    /** Source: the finalizer of MurmurHash3. */
    private static long mix(long word) {
        long mixed = word * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ mixed >>> 33;
    }
}
