/**
 * Restores the data of PVCs so that no Pod starts on a part of it: {@link dev.jangada.restore.data.VolumeFiller} for new
 * volumes, {@link dev.jangada.restore.data.VolumeRunner} for existing ones. {@code docs/design/volume-restore.md}
 * explains both. Files are read and written only through {@link dev.jangada.restore.VolumeAccess}.
 */
@NullMarked
package dev.jangada.restore.data;

import org.jspecify.annotations.NullMarked;
