/** Tests of the record of snapshots. */
@NullMarked
package dev.jangada.repository.record;

import org.jspecify.annotations.NullMarked;
