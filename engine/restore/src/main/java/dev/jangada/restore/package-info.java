/**
 * A restore as its caller sees it: options, the plan, the folder that keeps plan and journal, the report.
 *
 * <p>Begin with {@link dev.jangada.restore.Plan}. A {@code Planner} writes it, an {@code Applier} does exactly what it says
 * and records every write in the journal. The packages below depend on each other from left to right: {@code plan} → {@code analysis}, {@code apply}, {@code shared} →
 * {@code source} → {@code data} → {@code volumes} → {@code target} → this one. The rules of a restore are in {@code docs/design/restore.md}.
 *
 * <p>Only the formats of plans and journals are known here: the caller saves overwritten objects and converts old API versions.
 */
@NullMarked
package dev.jangada.restore;

import org.jspecify.annotations.NullMarked;
