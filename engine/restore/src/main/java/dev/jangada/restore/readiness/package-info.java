/** Checks whether restored workloads and PVCs work again. Only reads the target, and must not use {@code plan} or {@code apply}. */
@NullMarked
package dev.jangada.restore.readiness;

import org.jspecify.annotations.NullMarked;
