/** Tests of the output of a program that runs on a backup. */
@NullMarked
package dev.jangada.cli.volumes.exec;

import org.jspecify.annotations.NullMarked;
