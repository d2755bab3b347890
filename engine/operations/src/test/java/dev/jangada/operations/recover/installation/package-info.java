/** Tests the generated configuration of the installers, without hosts. */
@NullMarked
package dev.jangada.operations.recover.installation;

import org.jspecify.annotations.NullMarked;
