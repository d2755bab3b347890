/** {@code jangada volumes exec}, which runs a program on the database of a backup. Only parses and renders. */
@NullMarked
package dev.jangada.cli.volumes.exec;

import org.jspecify.annotations.NullMarked;
