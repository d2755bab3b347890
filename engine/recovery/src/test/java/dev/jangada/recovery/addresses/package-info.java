/** Tests what steps leave on hosts, without hosts. */
@NullMarked
package dev.jangada.recovery.addresses;

import org.jspecify.annotations.NullMarked;
