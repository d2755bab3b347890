/** The targets of notifications and their outbox, as the settings describe them. Sends nothing, and checks no status. */
@NullMarked
package dev.jangada.operations.notify.targets;

import org.jspecify.annotations.NullMarked;
