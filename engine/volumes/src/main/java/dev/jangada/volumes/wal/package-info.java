/** PostgreSQL's write-ahead log (WAL): its format, and how a repository stores it. See docs/design/wal.md. Must not use the network of a cluster. */
@NullMarked
package dev.jangada.volumes.wal;

import org.jspecify.annotations.NullMarked;
