/** Tests of the intervals and retention rules of volumes. */
@NullMarked
package dev.jangada.volumes.schedule;

import org.jspecify.annotations.NullMarked;
