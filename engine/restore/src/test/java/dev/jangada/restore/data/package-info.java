@NullMarked
package dev.jangada.restore.data;

import org.jspecify.annotations.NullMarked;
