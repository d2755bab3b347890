/**
 * Plans a restore ({@link dev.jangada.restore.plan.Planner}), an undo
 * ({@link dev.jangada.restore.plan.UndoPlanner}) and the rebinding of volumes
 * ({@link dev.jangada.restore.plan.RebindPlanner}). Nothing in the target is changed, apart from dry runs.
 */
@NullMarked
package dev.jangada.restore.plan;

import org.jspecify.annotations.NullMarked;
