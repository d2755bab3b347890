/**
 * The commands that change a cluster: {@code restore} with its subcommands, and {@code volumes rebind}. All of them show a plan, ask,
 * apply it and report, in {@link dev.jangada.cli.restore.RestoreRun}.
 *
 * <p>Module {@code restore} makes and applies plans. This package knows no other commands.
 */
@NullMarked
package dev.jangada.cli.restore;

import org.jspecify.annotations.NullMarked;
