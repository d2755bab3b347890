/** Gets the changes since a backup from the write-ahead log of an etcd member, over SSH. Changes nothing on the hosts. */
@NullMarked
package dev.jangada.operations.source.wal;

import org.jspecify.annotations.NullMarked;
