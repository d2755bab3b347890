/** The format of the status documents in a repository, for a status and for the overview of a fleet. It must use neither. */
@NullMarked
package dev.jangada.operations.fleet.document;

import org.jspecify.annotations.NullMarked;
