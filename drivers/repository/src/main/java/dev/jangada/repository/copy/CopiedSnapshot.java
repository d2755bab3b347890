package dev.jangada.repository.copy;

import dev.jangada.repository.format.Id;

/**
 * The result of copying one snapshot.
 *
 * @param source its ID in the source repository
 * @param copy its ID in the target repository
 * @param existed whether the target had it already; then only data that is damaged there was written
 * @param newBlobs number of blobs that the target did not have
 * @param storedBytes size of the packs written for them, in bytes
 */
public record CopiedSnapshot(Id source, Id copy, boolean existed, long newBlobs, long storedBytes) {}
