package dev.jangada.repository.check;

import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.index.MasterIndex;
import java.util.Map;

/**
 * Tells whether the storage has the content of files, without reading it.
 *
 * @param sizes of the packs that exist
 */
public record StoredPacks(MasterIndex index, Map<Id, Long> sizes) {

    /** Whether each part of a file is in a pack that exists, and is long enough for it. */
    public boolean haveContent(Node file) {
        return file.content().stream()
                .allMatch(id -> index.find(Blob.data(id)).stream()
                        .anyMatch(place -> sizes.getOrDefault(place.pack(), 0L)
                                >= place.packed().offset() + place.packed().length()));
    }
}
