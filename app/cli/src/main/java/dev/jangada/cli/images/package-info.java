/** {@code jangada images}: the container images in backups. */
@NullMarked
package dev.jangada.cli.images;

import org.jspecify.annotations.NullMarked;
