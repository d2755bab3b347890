/** Tests of the rules by which drills start workloads. {@code WorkloadDrillTest} in {@code cli} runs them on a real cluster. */
@NullMarked
package dev.jangada.volumes.drill;

import org.jspecify.annotations.NullMarked;
