/**
 * Connects to hosts with SSH, with the keys, the agent, the known hosts and the configuration that OpenSSH's {@code ssh}
 * uses. Begin with {@link dev.jangada.hosts.ssh.SshConnector}.
 *
 * <p>The key of a host is always checked. There is no option that turns this off, and options of OpenSSH that would are
 * ignored. Only this package and the SFTP backend use the SSH library.
 */
@NullMarked
package dev.jangada.hosts.ssh;

import org.jspecify.annotations.NullMarked;
