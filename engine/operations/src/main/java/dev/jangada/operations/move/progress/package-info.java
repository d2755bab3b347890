/** Where the moves of a cluster are, and how far they have come. The status reads that, and so cannot depend on the code that moves. */
@NullMarked
package dev.jangada.operations.move.progress;

import org.jspecify.annotations.NullMarked;
