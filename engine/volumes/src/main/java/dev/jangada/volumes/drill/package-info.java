/**
 * Starts the data of a backed-up workload in a temporary namespace of the running cluster, without a network, and checks it. Begin with
 * {@link dev.jangada.volumes.drill.WorkloadDrill}; the threat model is in {@code docs/design/drill-workloads.md}. Must not use the terminal
 * or the settings.
 */
@NullMarked
package dev.jangada.volumes.drill;

import org.jspecify.annotations.NullMarked;
