/** Tests of the catalog, and a repository that tests fill directly. */
@NullMarked
package dev.jangada.operations.repository.catalog;

import org.jspecify.annotations.NullMarked;
