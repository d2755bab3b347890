/** Tests of the download of a cluster. */
@NullMarked
package dev.jangada.kubespray.download;

import org.jspecify.annotations.NullMarked;
