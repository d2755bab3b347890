/** Follows the write-ahead log of running PostgreSQL servers, and stores it. See docs/design/wal.md. Must never write to a server, or log in. */
@NullMarked
package dev.jangada.volumes.follow;

import org.jspecify.annotations.NullMarked;
