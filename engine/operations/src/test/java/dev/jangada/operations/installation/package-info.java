/** Tests what installers are told, without hosts. */
@NullMarked
package dev.jangada.operations.installation;

import org.jspecify.annotations.NullMarked;
