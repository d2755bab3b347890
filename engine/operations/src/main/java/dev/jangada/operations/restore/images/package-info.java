/** Lists and exports the stored container images of a backup, and imports them for Pods that cannot pull. */
@NullMarked
package dev.jangada.operations.restore.images;

import org.jspecify.annotations.NullMarked;
