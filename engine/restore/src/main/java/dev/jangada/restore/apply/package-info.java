/**
 * Applies a plan: {@link dev.jangada.restore.apply.Applier} goes through its entries, and
 * {@link dev.jangada.restore.apply.ObjectApplier} creates, updates or deletes one object at a time.
 */
@NullMarked
package dev.jangada.restore.apply;

import org.jspecify.annotations.NullMarked;
