package dev.jangada.volumes.backup;

import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.mount.Pods;
import java.util.List;
import java.util.Optional;

/** Notices a database server that keeps its data outside its PVCs, usually because one is mounted above the {@code VOLUME} of its image. */
final class MisplacedDatabase {

    private MisplacedDatabase() {}

    /**
     * The server that mounts a volume, if all PVCs that its Pod can write to were read completely, and none has its files.
     *
     * @param copies all volumes of its Pod that have not failed
     */
    static Optional<Database> of(VolumeCopy copy, List<VolumeCopy> copies) {
        return copy.start().users().stream()
                .flatMap(pod -> pod.at("/spec/containers")
                        .valueStream()
                        .filter(container -> Pods.mayWrite(
                                pod, container, copy.planned().name().name()))
                        .flatMap(container -> DatabaseServer.runningIn(pod, container).stream())
                        .filter(server -> Pods.claims(pod).values().stream()
                                .filter(claim -> Pods.mayWrite(pod, claim))
                                .allMatch(claim -> copies.stream().anyMatch(other -> lacks(other, claim, server)))))
                .findFirst();
    }

    private static boolean lacks(VolumeCopy copy, String claim, Database server) {
        if (!copy.planned().name().name().equals(claim)
                || copy.hasSnapshot()
                || copy.reading().path().isBlock()
                || !copy.planned().excludedPaths().isEmpty()) {
            return false;
        }
        CapturedTree tree = copy.reading().tree();
        return tree.unreadable().isEmpty()
                && tree.mounts().isEmpty()
                && tree.databaseFiles().stream().noneMatch(file -> file.kind() == server.kind());
    }
}
