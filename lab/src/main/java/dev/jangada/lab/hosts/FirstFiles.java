package dev.jangada.lab.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files that are on a host's disk when it starts for the first time, with their owners and modes. */
final class FirstFiles {

    /** A user and a group by their numbers; {@code lab/tools/systemd-host/finish} makes those that Debian does not have. */
    enum Owner {
        ROOT(0, 0),
        /** {@code etcd:root}. */
        ETCD_FILES(990, 0),
        /** {@code root:kube-cert}. */
        KUBE_CERT(0, 992),
        /** {@code kube:kube-cert}. */
        KUBE(991, 992);

        private final int user;
        private final int group;

        Owner(int user, int group) {
            this.user = user;
            this.group = group;
        }
    }

    private final Path root;

    /** Begins with none. */
    FirstFiles(Path root) {
        this.root = root;
        directory("/", 0755, Owner.ROOT);
    }

    FirstFiles directory(String path, int mode, Owner owner) {
        try {
            return owned(Files.createDirectories(at(path)), mode, owner);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a file; directories that are missing are root's, and open to all. */
    FirstFiles file(String path, int mode, Owner owner, String content) {
        try {
            Path file = at(path);
            Files.createDirectories(file.getParent());
            return owned(Files.writeString(file, content), mode, owner);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a symbolic link. */
    FirstFiles link(String path, String target) {
        try {
            Path link = at(path);
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, Path.of(target));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets systemd start a service with the host. */
    FirstFiles enable(String service) {
        return link(
                "/etc/systemd/system/multi-user.target.wants/" + service + ".service",
                "/etc/systemd/system/" + service + ".service");
    }

    /** Where a path of the host is on this machine. */
    Path at(String path) {
        return root.resolve(path.substring(1));
    }

    private FirstFiles owned(Path file, int mode, Owner owner) throws IOException {
        Files.setAttribute(file, "unix:uid", owner.user);
        Files.setAttribute(file, "unix:gid", owner.group);
        Files.setAttribute(file, "unix:mode", mode);
        return this;
    }
}
