/** Stores a repository on an SFTP server. It logs in with the SSH client of {@code hosts}. */
@NullMarked
package dev.jangada.repository.backend.sftp;

import org.jspecify.annotations.NullMarked;
