/** Tests of checks, prunes and copies. */
@NullMarked
package dev.jangada.operations.repository;

import org.jspecify.annotations.NullMarked;
