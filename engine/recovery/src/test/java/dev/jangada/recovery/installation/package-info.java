/** Tests the comparison of installations, without hosts. */
@NullMarked
package dev.jangada.recovery.installation;

import org.jspecify.annotations.NullMarked;
