package dev.jangada.volumes.space;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Counts blobs for groups, such as volumes, which follow one after the other. Takes four bytes for each blob of the index. */
final class Ledger {

    /** For each blob, the number of the last group that uses it, from 1. */
    private final int[] users;

    private final BitSet shared = new BitSet();
    private final List<Account> accounts = new ArrayList<>();

    /** The bytes of one group. Those that only it uses are known after the last group. */
    static final class Account {
        long bytes;
        long exclusiveBytes;
    }

    Ledger(int blobs) {
        users = new int[blobs];
    }

    /** Begins the next group. */
    Account open() {
        accounts.add(new Account());
        return accounts.getLast();
    }

    /** Whether the current group has counted a blob, or the index had none with that number when the count began. */
    boolean has(int blob) {
        return blob < 0 || blob >= users.length || users[blob] == accounts.size();
    }

    void add(int blob, long bytes) {
        if (has(blob)) {
            return;
        }
        accounts.getLast().bytes += bytes;
        if (users[blob] == 0) {
            accounts.getLast().exclusiveBytes += bytes;
        } else if (!shared.get(blob)) {
            shared.set(blob);
            accounts.get(users[blob] - 1).exclusiveBytes -= bytes;
        }
        users[blob] = accounts.size();
    }
}
