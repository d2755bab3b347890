package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.Postgresql;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of volume backups that are each consistent, and may not work together. It also judges those of earlier releases. */
public final class UnfitCopies {

    /** Data directories are near the top. */
    private static final int MAX_DIRECTORIES = 50;

    private static final String GALERA_FILE = "grastate[.]dat";

    /**
     * One of the restored volumes.
     *
     * @param pod the name of a Pod that used it
     * @param isClient whether only the image of that Pod has shown its database
     */
    record Part(VolumeSummary summary, Origin origin, String pod, boolean isStandby, boolean isClient) {

        String name() {
            return summary.name().toString();
        }

        /** Two copies in which nothing changed give no reason to doubt them. */
        boolean isApartFrom(Part other) {
            return !pod.equals(other.pod)
                    && !(origin.equals(other.origin)
                            && (summary.sharesInstantWith(other.summary)
                                    || Stream.of(summary, other.summary)
                                            .allMatch(each -> each.consistency() == Consistency.UNCHANGED)));
        }

        /** A group with a database is an application of its own. Any other may use each database of the namespace. */
        List<Part> relatedAmong(List<Part> primaries) {
            String group = summary.membership().group();
            List<Part> own = primaries.stream()
                    .filter(other -> other.summary.membership().group().equals(group))
                    .toList();
            return own.isEmpty() ? primaries : own;
        }

        boolean isOlderThan(Part other) {
            return !summary.membership()
                    .instant()
                    .orElse(summary.finished())
                    .isAfter(other.summary.membership().instant().orElse(other.summary.started()));
        }

        Optional<String> server() {
            return summary.database().filter(product -> !isClient && !DatabaseKind.isEmbedded(product));
        }

        /** The same for the PVCs of one claim template of a StatefulSet. */
        String template() {
            return name().replaceFirst("-\\d+$", "-");
        }
    }

    private UnfitCopies() {}

    /** The warnings for volumes that are restored at once. */
    public static List<LocalizedMessage> warnings(VolumeStore store, List<VolumeBackup> backups) {
        var warnings = new ArrayList<LocalizedMessage>();
        for (List<VolumeBackup> namespace : backups.stream()
                .collect(Collectors.groupingBy(backup -> backup.name().namespace(), TreeMap::new, Collectors.toList()))
                .values()) {
            if (namespace.size() > 1
                    && namespace.stream()
                            .anyMatch(backup -> backup.summary().database().isPresent())) {
                List<String> galera = namespace.stream()
                        .filter(backup -> has(store, backup, DatabaseKind.MYSQL, GALERA_FILE))
                        .map(backup -> backup.name().toString())
                        .toList();
                if (!galera.isEmpty()) {
                    warnings.add(LocalizedMessage.of(
                            VolumeRestoreWarning.GALERA_NEEDS_BOOTSTRAP, String.join(", ", galera)));
                }
                warnings.addAll(of(namespace.stream()
                        .flatMap(backup -> part(store, backup).stream())
                        .toList()));
            }
        }
        return warnings;
    }

    /** Empty if no Pod used it. */
    private static Optional<Part> part(VolumeStore store, VolumeBackup backup) {
        try {
            return store.record(backup)
                    .pod()
                    .map(pod -> new Part(
                            backup.summary(),
                            backup.origin(),
                            pod.pod(),
                            backup.summary().membership().isStandby()
                                    || has(store, backup, DatabaseKind.POSTGRESQL, Postgresql.STANDBY_FILES),
                            backup.summary()
                                            .database()
                                            .filter(DatabaseServer::isProduct)
                                            .isPresent()
                                    && !has(store, backup, DatabaseKind.ALL_NAMES)));
        } catch (Problem reportedByTheRestore) {
            return Optional.empty();
        }
    }

    /** The warnings for the volumes of one namespace. */
    static List<LocalizedMessage> of(List<Part> parts) {
        Set<String> standbys =
                parts.stream().filter(Part::isStandby).map(Part::pod).collect(Collectors.toSet());
        List<Part> servers =
                parts.stream().filter(part -> part.server().isPresent()).toList();
        List<Part> primaries =
                servers.stream().filter(part -> !standbys.contains(part.pod())).toList();
        var found = new EnumMap<VolumeRestoreWarning, SortedSet<String>>(VolumeRestoreWarning.class);
        for (Part part : parts) {
            List<Part> apart = part.relatedAmong(primaries).stream()
                    .filter(part::isApartFrom)
                    .toList();
            List<Part> peers = apart.stream()
                    .filter(other -> other.server().equals(part.server()))
                    .toList();
            Consumer<VolumeRestoreWarning> note = message ->
                    found.computeIfAbsent(message, _ -> new TreeSet<>()).add(part.name());
            if (standbys.contains(part.pod())) {
                // Others, such as Redis, copy all data again by themselves.
                if (!peers.isEmpty()
                        && part.server().filter(DatabaseServer::isProduct).isPresent()) {
                    note.accept(
                            peers.stream().allMatch(part::isOlderThan)
                                    ? VolumeRestoreWarning.STANDBY_BEHIND
                                    : VolumeRestoreWarning.STANDBY_AHEAD);
                }
            } else if (part.server().isPresent()
                    && primaries.stream()
                            .filter(part::isApartFrom)
                            .anyMatch(other -> other.template().equals(part.template()))) {
                note.accept(VolumeRestoreWarning.MEMBERS_APART);
            } else if (servers.stream().noneMatch(server -> server.pod().equals(part.pod()))
                    && apart.stream()
                            .anyMatch(other ->
                                    DatabaseServer.isProduct(other.server().orElseThrow())
                                            && !other.isOlderThan(part))) {
                note.accept(VolumeRestoreWarning.FILES_BEHIND);
            }
        }
        return found.entrySet().stream()
                .map(each -> LocalizedMessage.of(each.getKey(), String.join(", ", each.getValue())))
                .toList();
    }

    /** Whether a backup of a kind of database has a file whose name matches. */
    private static boolean has(VolumeStore store, VolumeBackup backup, DatabaseKind kind, String names) {
        return backup.summary().database().equals(Optional.of(kind.title())) && has(store, backup, names);
    }

    private static boolean has(VolumeStore store, VolumeBackup backup, String names) {
        try {
            StoredTree files = store.content(backup).files();
            Pattern wanted = Pattern.compile(names);
            var directories = new ArrayList<>(List.of(""));
            var found = new ArrayList<String>();
            for (int i = 0; i < directories.size() && found.isEmpty(); i++) {
                String directory = directories.get(i);
                files.list(directory, node -> {
                    if (wanted.matcher(node.name()).matches()) {
                        found.add(node.name());
                    } else if (node.type() == NodeType.DIRECTORY && directories.size() < MAX_DIRECTORIES) {
                        directories.add(directory + "/" + node.name());
                    }
                });
            }
            return !found.isEmpty();
        } catch (Problem reportedByTheRestore) {
            return false;
        }
    }
}
