/** Which volumes have an interval and retention rules of their own, and which of them a run takes. Changes nothing. */
@NullMarked
package dev.jangada.volumes.schedule;

import org.jspecify.annotations.NullMarked;
