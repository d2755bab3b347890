/**
 * Atomic and private files and directories, the user's directories, text files of users, child processes and shell quoting.
 *
 * <p>Begin with {@link dev.jangada.files.AtomicFile}. It also works on network shares and USB sticks without hard
 * links, permissions or syncing of directories.
 *
 * <p>This module depends only on {@code dev.jangada.problem}.
 */
@NullMarked
package dev.jangada.files;

import org.jspecify.annotations.NullMarked;
