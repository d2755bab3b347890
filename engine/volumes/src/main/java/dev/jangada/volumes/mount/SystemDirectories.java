package dev.jangada.volumes.mount;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayDeque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps Jangada out of a node's own files. Anyone who can create a PV chooses its path, and Jangada reads and writes that path as root.
 *
 * @param allowed directories that backups and restores may use, with everything in them, although they belong to the system
 */
public record SystemDirectories(List<String> allowed) {
    /** Allows no system directory. */
    public static final SystemDirectories NONE = new SystemDirectories(List.of());

    /** Refused with everything in them, and so are their parents. */
    private static final List<String> PROTECTED_PATHS = List.of(
            "/bin",
            "/boot",
            "/dev",
            "/etc",
            "/lib",
            "/lib32",
            "/lib64",
            "/opt/bin",
            "/opt/cni",
            "/proc",
            "/root",
            "/run",
            "/sbin",
            "/sys",
            "/usr",
            "/var/lib/cloud",
            "/var/lib/containerd",
            "/var/lib/containers",
            "/var/lib/docker",
            "/var/lib/etcd",
            "/var/lib/jangada",
            "/var/lib/k0s",
            "/var/lib/kubelet",
            "/var/lib/rancher/k3s/agent",
            "/var/lib/rancher/k3s/data",
            "/var/lib/rancher/k3s/server",
            "/var/lib/rancher/rke2",
            "/var/log",
            "/var/run",
            "/var/spool");

    /** Settings can allow backups of these, but a restore would replace a part of the operating system. It can write to what is in them. */
    static final List<String> NEVER_OVERWRITTEN = List.of(
            "/",
            "/bin",
            "/boot",
            "/dev",
            "/etc",
            "/etc/kubernetes",
            "/home",
            "/lib",
            "/lib64",
            "/opt",
            "/proc",
            "/root",
            "/root/.ssh",
            "/run",
            "/sbin",
            "/sys",
            "/tmp",
            "/usr",
            "/usr/bin",
            "/usr/lib",
            "/usr/lib64",
            "/usr/libexec",
            "/usr/local",
            "/usr/local/bin",
            "/usr/sbin",
            "/usr/share",
            "/var",
            "/var/lib",
            "/var/lib/containerd",
            "/var/lib/docker",
            "/var/lib/etcd",
            "/var/lib/etcd/member",
            "/var/lib/kubelet",
            "/var/lib/kubelet/pods",
            "/var/lib/rancher",
            "/var/log");

    /** Home directories and the hidden directories in them hold SSH keys and kubeconfig files. */
    private static final Pattern HOME_OR_TMP = Pattern.compile("/tmp|(/var)?/home(/[^/]+(/\\..*)?)?", Pattern.DOTALL);

    public SystemDirectories {
        allowed = allowed.stream().map(SystemDirectories::normalized).toList();
    }

    /**
     * Refuses a system directory.
     *
     * @param others further directories of this node that are protected
     * @throws Problem if the path is a system directory, or is in one, or contains one
     */
    public void check(String volume, String path, String... others) {
        String clean = normalized(path);
        boolean isProtected = HOME_OR_TMP.matcher(clean).matches()
                || Stream.concat(PROTECTED_PATHS.stream(), Stream.of(others))
                        .anyMatch(system -> isIn(clean, system) || isIn(system, clean));
        if (isProtected && !allows(clean)) {
            throw new Problem(ExitCode.REFUSED, MountMessage.SYSTEM_DIRECTORY, volume, clean);
        }
    }

    /** Whether a path is a part of every node, such as its logs or sockets, or contains one. */
    public static boolean isOfSystem(String path) {
        return PROTECTED_PATHS.stream()
                .anyMatch(system -> isIn(normalized(path), system) || isIn(system, normalized(path)));
    }

    boolean allows(String path) {
        return allowed.stream().anyMatch(directory -> isIn(normalized(path), directory));
    }

    private static boolean isIn(String path, String directory) {
        return directory.equals("/") || (path + "/").startsWith(directory + "/");
    }

    private static String normalized(String path) {
        var names = new ArrayDeque<String>();
        for (String name : path.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }
}
