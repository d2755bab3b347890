package dev.jangada.repository.crypto;

/**
 * The scrypt parameters N, r and p: the memory and time that trying a passphrase takes.
 *
 * @param n N, a power of two
 * @param r the block size; memory is 128 · n · r bytes
 * @param p the number of sequential repetitions
 */
public record ScryptCost(int n, int r, int p) {

    /**
     * 32 MiB and a fraction of a second: as much work as OWASP's first recommendation, within restic's memory limit.
     */
    public static final ScryptCost DEFAULT = new ScryptCost(1 << 15, 8, 3);

    /** The system property with which tests get keys that cost next to nothing, and protect as little. */
    public static final String WEAK_KEYS = "jangada.test.weakKeys";

    /** The memory limit for key files made by others, in bytes. */
    private static final long MAX_MEMORY = 1L << 30;

    private static final int MAX_REPETITIONS = 64;

    /** Returns the cost of the keys that this process creates. */
    public static ScryptCost ofNewKeys() {
        return Boolean.getBoolean(WEAK_KEYS) ? new ScryptCost(128, 1, 1) : DEFAULT;
    }

    /** Whether scrypt accepts these parameters. Source: RFC 7914, section 2: N is below 2^(128 · r / 8). */
    boolean isValid() {
        return n > 1 && Integer.bitCount(n) == 1 && r > 0 && p > 0 && (r > 1 || n < 1 << 16);
    }

    /** Whether deriving a key stays within the limits; a forged key file could demand any amount of memory. */
    boolean isAffordable() {
        return memory() <= MAX_MEMORY && p <= MAX_REPETITIONS;
    }

    /** Whether deriving a key takes at most half of this process's heap. */
    boolean fitsHeap() {
        return memory() <= Runtime.getRuntime().maxMemory() / 2;
    }

    /** Returns a relative measure of the time, at most {@link Long#MAX_VALUE}. */
    public long work() {
        return memory() > Long.MAX_VALUE / p ? Long.MAX_VALUE : memory() * p;
    }

    /** Returns the memory in bytes, at most {@link Long#MAX_VALUE}. */
    long memory() {
        return n > Long.MAX_VALUE / 128 / r ? Long.MAX_VALUE : 128L * n * r;
    }
}
