/**
 * What the cluster does after a planned write, as plans store it and users read it. The rules that find these consequences are in
 * {@code restore.analysis}. Must not use other packages of {@code restore}.
 */
@NullMarked
package dev.jangada.restore.consequence;

import org.jspecify.annotations.NullMarked;
