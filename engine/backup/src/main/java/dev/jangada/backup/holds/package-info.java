/**
 * Holds: the last good copy of something that newer backups lack. Each backup is judged when it is written and stores the open holds
 * in its tags, so that neither retention nor a wrong date changes the verdict. See {@code docs/design/holds.md}.
 */
@NullMarked
package dev.jangada.backup.holds;

import org.jspecify.annotations.NullMarked;
