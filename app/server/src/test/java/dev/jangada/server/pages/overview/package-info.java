/** Tests of the first page. */
@NullMarked
package dev.jangada.server.pages.overview;

import org.jspecify.annotations.NullMarked;
