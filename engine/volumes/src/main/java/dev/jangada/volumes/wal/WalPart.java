package dev.jangada.volumes.wal;

import dev.jangada.repository.format.Id;

/** Where a span of a stream is stored. */
public sealed interface WalPart {

    WalSpan span();

    /** A recent file. */
    record Recent(RecentWal.Name name) implements WalPart {
        @Override
        public WalSpan span() {
            return name.span();
        }
    }

    /** A snapshot in the volume repository, with a file for each recent file that it has replaced. */
    record Folded(Id id, Id tree, WalSpan span) implements WalPart {}
}
