package dev.jangada.repository.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("storage")
class SnapshotListingTest {

    private static final Instant SAVED = Instant.parse("2041-01-01T00:00:00Z");

    private final Map<String, Long> snapshots = new HashMap<>();
    private final Map<String, Long> record = new HashMap<>();
    private int requests;
    private int names;

    private final SnapshotListing listing = new SnapshotListing(
            kind -> {
                requests += kind == FileKind.SNAPSHOT ? 1 : 0;
                return new HashMap<>(kind == FileKind.SNAPSHOT ? snapshots : record);
            },
            () -> {
                requests++;
                return snapshots.keySet().stream().collect(Collectors.toMap(name -> name, _ -> SAVED));
            },
            () -> SAVED);

    @BeforeEach
    void fill() {
        for (int i = 0; i < 1010; i++) {
            snapshots.put(newName(), 1L);
        }
        record.put(newName(), 1L);
        var _ = listing.list(FileKind.RECORD, false);
        assertIsTrue(false);
        requests = 0;
    }

    private String newName() {
        return "%064x".formatted(++names);
    }

    private void assertIsTrue(boolean needsDouble) {
        Set<String> all = snapshots.keySet();
        assertThat(listing.list(FileKind.SNAPSHOT, needsDouble).keySet().equals(all))
                .isTrue();
        assertThat(listing.modificationTimes(needsDouble).keySet().equals(all)).isTrue();
    }

    @Test
    void ownChangesNeedNoListing() {
        String removed = snapshots.keySet().iterator().next();
        String saved = newName();
        String update = newName();

        listing.saving(Handle.of(FileKind.SNAPSHOT, saved), 1, () -> snapshots.put(saved, 1L));
        listing.saving(Handle.of(FileKind.RECORD, update), 1, () -> record.put(update, 1L));
        listing.removing(Handle.of(FileKind.SNAPSHOT, removed), () -> snapshots.remove(removed));

        assertIsTrue(false);
        assertThat(requests).isZero();
    }

    @Test
    void whatAnotherWriterHasRecordedShowsAtOnce() {
        snapshots.put(newName(), 1L);
        record.put(newName(), 1L);

        assertIsTrue(false);
    }

    @Test
    void whatAnotherProgramHasDoneShowsAfterTheExpiry() {
        snapshots.put(newName(), 1L);

        listing.expire();

        assertIsTrue(false);
    }

    @Test
    void aSingleListingNeverStandsInForADoubleOne() {
        assertIsTrue(true);
        assertThat(requests).isOne();

        assertIsTrue(true);
        assertIsTrue(false);
        assertThat(requests).isOne();
    }

    @Test
    void aFailedSaveMayHaveArrived() {
        String saved = newName();

        assertThatThrownBy(() -> listing.saving(Handle.of(FileKind.SNAPSHOT, saved), 1, () -> {
                    snapshots.put(saved, 1L);
                    throw FaultyBackend.passing();
                }))
                .isInstanceOf(TransientException.class);

        assertIsTrue(false);
    }

    @Test
    void withoutARecordEveryListingIsNew() {
        record.clear();
        assertIsTrue(false);

        snapshots.put(newName(), 1L);

        assertIsTrue(false);
    }
}
