/**
 * Describes what Kubernetes has stored in an etcd file: its keys by resource, and its version. Must not use a terminal.
 */
@NullMarked
package dev.jangada.operations.source.etcd;

import org.jspecify.annotations.NullMarked;
