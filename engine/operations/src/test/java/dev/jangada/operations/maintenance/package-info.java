/** Tests of checks, prunes and copies. */
@NullMarked
package dev.jangada.operations.maintenance;

import org.jspecify.annotations.NullMarked;
