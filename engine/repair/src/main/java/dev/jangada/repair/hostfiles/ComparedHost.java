package dev.jangada.repair.hostfiles;

import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.restore.ShownConfiguration;
import dev.jangada.repair.diagnosis.HostBackup;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of a host next to those in its last backup.
 *
 * @param saved the files in the backup
 * @param present the files on the host, in the places that the backup covers
 */
record ComparedHost(ObservedHost host, HostBackup backup, FileTree saved, FileTree present) {

    /** Reads both sides; empty if the host has no backup, or if one side cannot be read. */
    static Optional<ComparedHost> of(Observation observation, ObservedHost host) {
        Optional<HostBackup> backup = observation.lastBackup(host.name());
        if (backup.isEmpty()) {
            return Optional.empty();
        }
        Optional<FileTree> saved = observation.get(new FileTree.InBackup(host.name()));
        if (saved.isEmpty()) {
            return Optional.empty();
        }
        return observation
                .get(new FileTree.OnHost(host.name(), backup.get().files().whole()))
                .map(present -> new ComparedHost(host, backup.get(), saved.get(), present));
    }

    String savedText(String path) {
        return saved.text(path).orElse("");
    }

    String presentText(String path) {
        return present.text(path).orElse("");
    }

    /** Whether a saved file is gone. A link to a place that the backup does not cover is assumed to work. */
    boolean isMissing(String path) {
        String target = present.way(path).getLast();
        return saved.text(path).isPresent()
                && present.stat(target).isEmpty()
                && backup.files().whole().stream().anyMatch(whole -> HostPath.isBelow(whole, target));
    }

    /** Whether a saved file has another content now. */
    boolean isChanged(String path) {
        return saved.text(path).isPresent()
                && present.text(path).isPresent()
                && !savedText(path).equals(presentText(path));
    }

    /** Whether a saved file is gone, or has changed so that no program can use it. */
    boolean isDefective(String path) {
        return isMissing(path)
                || (isChanged(path)
                        && (!FileText.canReplace(presentText(path), savedText(path))
                                || FileText.isMismatch(presentText(path), presentText(FileText.partner(path)))));
    }

    /** The saved manifest of a static Pod. */
    Optional<String> manifest(String pod) {
        return saved.paths()
                .filter(path -> path.contains("/manifests/") || path.endsWith("/" + pod + ".yaml"))
                .filter(path -> savedText(path).contains(pod)
                        && FileText.podName(savedText(path)).equals(pod))
                .min(StrayManifests.originalFirst(pod));
    }

    /** The saved files with which a program starts. They name the others that it reads. */
    List<String> startFiles(String program) {
        Stream<String> units = saved.paths()
                .filter(path -> path.matches(".*/systemd/system/" + program + "\\.service(\\.d/[^/]+\\.conf)?")
                        || (program.equals("containerd") && path.equals("/etc/containerd/config.toml")));
        // A Pod that another file defines now does not need its old manifest.
        boolean isDefined = host.facts().staticPods().pod(program).isPresent();
        return manifest(program)
                .filter(path -> !isDefined || !isMissing(path))
                .map(List::of)
                .orElseGet(units::toList);
    }

    /** The lines that differ, {@code -} on the host and {@code +} in the backup; none if the file could contain a secret. */
    List<String> diff(String path) {
        return isChanged(path) ? ShownConfiguration.difference(path, presentText(path), savedText(path)) : List.of();
    }
}
