/** Stores the container images of a cluster from its nodes, and gives them back. Begin with {@code ImageCapture} and {@code StoredImages}. */
@NullMarked
package dev.jangada.volumes.images;

import org.jspecify.annotations.NullMarked;
