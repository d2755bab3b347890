/**
 * The settings of the workstation in backups: what is stored, and how it is written to another machine. Must not use the terminal, and
 * must not run or contact anything that stored settings name.
 */
@NullMarked
package dev.jangada.operations.setup.workstation;

import org.jspecify.annotations.NullMarked;
