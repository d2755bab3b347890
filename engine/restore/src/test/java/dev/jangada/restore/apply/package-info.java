@NullMarked
package dev.jangada.restore.apply;

import org.jspecify.annotations.NullMarked;
