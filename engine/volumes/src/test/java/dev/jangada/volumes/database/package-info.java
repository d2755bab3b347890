/** Tests of databases and their dumps. */
@NullMarked
package dev.jangada.volumes.database;

import org.jspecify.annotations.NullMarked;
