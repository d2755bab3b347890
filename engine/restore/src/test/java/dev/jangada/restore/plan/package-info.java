@NullMarked
package dev.jangada.restore.plan;

import org.jspecify.annotations.NullMarked;
