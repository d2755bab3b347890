@NullMarked
package dev.jangada.kube.cluster.restore.data;

import org.jspecify.annotations.NullMarked;
