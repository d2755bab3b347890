package dev.jangada.bench;

import dev.jangada.lab.SystemdHost;
import java.nio.file.Path;

/**
 * restic or rustic on a node, with a repository behind the link that Jangada crosses.
 *
 * @param program the words that start it with its repository, for a shell
 * @param repository where its files are on this machine
 */
record VolumePeer(String name, SystemdHost node, String program, Path repository) {

    VolumePeer init() {
        var _ = node.shell(program + " init");
        return this;
    }

    void backUp(String directory) {
        var _ = node.shell(program + " backup " + directory + " >/dev/null");
    }

    /** Like Jangada, it compares the content of files that exist, and the data is on the disk at the end. */
    void restore(String directory) {
        String target = name.equals("rustic") ? "--verify-existing " : "--target ";
        var _ = node.shell(
                "%s restore latest:%s %s%2$s >/dev/null; sync -f %2$s".formatted(program, directory, target));
    }
}
