/**
 * Checks, repairs, prunes and copies a repository with all kinds of data in it, and records the damage that it finds. It must not use the
 * terminal, or decide what retention removes.
 */
@NullMarked
package dev.jangada.operations.repository;

import org.jspecify.annotations.NullMarked;
