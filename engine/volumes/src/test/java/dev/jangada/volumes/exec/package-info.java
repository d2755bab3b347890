/** Tests of hooks and other commands in containers. */
@NullMarked
package dev.jangada.volumes.exec;

import org.jspecify.annotations.NullMarked;
