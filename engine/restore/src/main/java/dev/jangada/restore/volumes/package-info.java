/**
 * Rules that keep the data of volumes and snapshots: when a PersistentVolume is bound to its PersistentVolumeClaim, and which reclaim policy
 * it has until then. {@code docs/design/restore.md} explains them.
 */
@NullMarked
package dev.jangada.restore.volumes;

import org.jspecify.annotations.NullMarked;
