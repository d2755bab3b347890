/**
 * What a repository holds, and what each backup and moment needs for a restore. Forget keeps that, copy transfers it, and verification
 * reads it. The catalog is made from listings and is never stored. It must not change the repository, or load the index of the volume data.
 */
@NullMarked
package dev.jangada.operations.repository.catalog;

import org.jspecify.annotations.NullMarked;
