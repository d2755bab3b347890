/** Turns the settings into the Jobs that move volume data, and decides what those Jobs receive. */
@NullMarked
package dev.jangada.operations.access.jobs;

import org.jspecify.annotations.NullMarked;
