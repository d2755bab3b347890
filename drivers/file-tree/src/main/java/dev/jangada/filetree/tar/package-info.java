/**
 * Reads and writes the POSIX tar format with names and attributes as bytes. Only for this module. Must not run commands.
 *
 * <p>Commons Compress cannot replace this package: it decodes names and attributes to strings, which damages ACLs and names that are not
 * UTF-8, and it cannot write files with holes.
 */
@NullMarked
package dev.jangada.filetree.tar;

import org.jspecify.annotations.NullMarked;
