/** Tests the replacement of addresses. */
@NullMarked
package dev.jangada.recovery.addresses;

import org.jspecify.annotations.NullMarked;
