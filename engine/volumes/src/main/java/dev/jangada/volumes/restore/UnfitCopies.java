package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Warning;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.Postgresql;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.TopDirectories;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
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

    private static final String ETCD_DATA = "snap/db";
    private static final String GALERA_FILE = "grastate[.]dat";
    private static final Pattern MAY_BOOTSTRAP = Pattern.compile("safe_to_bootstrap: *1");

    /** What a Deployment appends to the names of its Pods. */
    private static final Pattern POD_SUFFIX =
            Pattern.compile("-[b-df-hj-np-tv-xz24-9]{5,10}-[b-df-hj-np-tv-xz24-9]{5}$");

    /** The servers whose log can be on a volume of its own. */
    private static final List<Layout> LAYOUTS = List.of(
            new Layout(DatabaseKind.POSTGRESQL, "PG_VERSION", "archive_status"),
            new Layout(DatabaseKind.MYSQL, "ibdata1|mysql[.]ibd", "ib_logfile0|#ib_redo[0-9]+"),
            new Layout(DatabaseKind.MONGODB, "WiredTiger", "WiredTigerLog[.][0-9]+"),
            new Layout(DatabaseKind.ETCD, ETCD_DATA, "[0-9a-f]{16}-[0-9a-f]{16}[.]wal"));

    /** The ends of the paths that show the data and the log of a server. */
    private record Layout(DatabaseKind kind, String data, String log) {}

    /**
     * One of the restored volumes.
     *
     * @param database the product whose files it has
     * @param pod the name of a Pod that used it
     * @param isClient whether only the image of that Pod has shown its database
     * @param isWal whether it has the write-ahead log of a server, without its data
     */
    record Part(
            VolumeSummary summary,
            Origin origin,
            Optional<String> database,
            String pod,
            boolean isStandby,
            boolean isClient,
            boolean isWal) {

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

        /** Whether one has the data of a server, and the other its log. Two data directories may be a database and a copy of it. */
        boolean sharesServerWith(Part other) {
            return instance().equals(other.instance())
                    && database.equals(other.database)
                    && isWal != other.isWal
                    && !isClient
                    && !other.isClient;
        }

        /** The same for the Pods of a Deployment that follow each other. */
        private String instance() {
            return POD_SUFFIX.matcher(pod).replaceFirst("-");
        }

        /** The same for the PVCs of one claim template of a StatefulSet. */
        String template() {
            return name().replaceFirst("-\\d+$", "-");
        }
    }

    private UnfitCopies() {}

    /** What is wrong with some volumes of a namespace, or may be. */
    public record Finding(VolumeRestoreWarning warning, SortedSet<VolumeName> volumes) {

        public LocalizedMessage message() {
            return LocalizedMessage.of(
                    warning, volumes.stream().map(VolumeName::toString).collect(Collectors.joining(", ")));
        }

        /** Whether the database would not work if it started on them. */
        public boolean isFlaw() {
            return warning.outcome() == Warning.Outcome.HELD_BACK;
        }
    }

    /** The warnings that are only noted, for volumes that are restored at once. */
    public static List<LocalizedMessage> warnings(VolumeStore store, List<VolumeBackup> backups) {
        return find(store, backups).stream()
                .filter(finding -> !finding.isFlaw())
                .map(Finding::message)
                .toList();
    }

    /** All findings for volumes that are restored at once. */
    public static List<Finding> find(VolumeStore store, Collection<VolumeBackup> backups) {
        var findings = new ArrayList<Finding>();
        backups.stream()
                .filter(backup -> ExcludedParts.areMissingIn(store, backup))
                .forEach(backup -> findings.add(
                        new Finding(VolumeRestoreWarning.PART_WAS_EXCLUDED, new TreeSet<>(Set.of(backup.name())))));
        for (List<VolumeBackup> namespace : backups.stream()
                .filter(VolumeBackup::hasFiles)
                .collect(Collectors.groupingBy(backup -> backup.name().namespace(), TreeMap::new, Collectors.toList()))
                .values()) {
            if (namespace.size() > 1
                    && namespace.stream()
                            .anyMatch(backup -> backup.summary().database().isPresent())) {
                galera(store, namespace).ifPresent(findings::add);
                findings.addAll(of(parts(store, namespace)));
            }
        }
        return findings;
    }

    /** For the volumes of a namespace that have only the data or only the log of a server, those with the rest. */
    public static Map<VolumeName, List<VolumeName>> restOfServers(VolumeStore store, List<VolumeBackup> namespace) {
        boolean hasEtcd = hasEtcd(namespace);
        List<VolumeBackup> servers = namespace.stream()
                .filter(backup ->
                        backup.hasFiles() && (hasEtcd || layout(backup).isPresent()))
                .toList();
        List<Part> parts = servers.size() > 1 ? parts(store, servers) : List.of();
        return parts.stream()
                .collect(Collectors.toMap(
                        part -> part.summary().name(),
                        part -> parts.stream()
                                .filter(part::sharesServerWith)
                                .map(other -> other.summary().name())
                                .toList()));
    }

    private static Optional<Layout> layout(VolumeBackup backup) {
        return LAYOUTS.stream()
                .filter(layout -> backup.summary().database().equals(Optional.of(layout.kind.title())))
                .findFirst();
    }

    private static boolean isWal(VolumeStore store, VolumeBackup backup) {
        return layout(backup)
                .filter(layout -> !has(store, backup, layout.data) && has(store, backup, layout.log))
                .isPresent();
    }

    /** Members wait for each other, unless one was the last to stop. A single one joins those that have survived. */
    private static Optional<Finding> galera(VolumeStore store, List<VolumeBackup> namespace) {
        var states = new TreeMap<VolumeName, String>();
        for (VolumeBackup backup : namespace) {
            if (backup.summary().database().equals(Optional.of(DatabaseKind.MYSQL.title()))) {
                locate(store, backup, GALERA_FILE)
                        .ifPresent(path -> states.put(backup.name(), head(store, backup, path)));
            }
        }
        return states.size() > 1 && states.values().stream().noneMatch(MAY_BOOTSTRAP.asPredicate())
                ? Optional.of(new Finding(VolumeRestoreWarning.GALERA_NEEDS_BOOTSTRAP, states.navigableKeySet()))
                : Optional.empty();
    }

    private static String head(VolumeStore store, VolumeBackup backup, String path) {
        try (InputStream in = store.content(backup).files().read(path)) {
            return new String(in.readNBytes(1024), StandardCharsets.ISO_8859_1);
        } catch (IOException | Problem reportedByTheRestore) {
            return "";
        }
    }

    private static boolean hasEtcd(List<VolumeBackup> backups) {
        return backups.stream()
                .anyMatch(backup -> backup.summary().database().equals(Optional.of(DatabaseKind.ETCD.title())));
    }

    /** A backup recognizes etcd only by its log, so the other volumes are searched for its data. */
    private static List<Part> parts(VolumeStore store, List<VolumeBackup> namespace) {
        boolean hasEtcd = hasEtcd(namespace);
        return namespace.stream()
                .flatMap(backup -> part(
                        store,
                        backup,
                        backup.summary()
                                .database()
                                .or(() -> Optional.of(DatabaseKind.ETCD.title())
                                        .filter(_ -> hasEtcd && has(store, backup, ETCD_DATA))))
                        .stream())
                .toList();
    }

    /** Empty if no Pod used it. */
    private static Optional<Part> part(VolumeStore store, VolumeBackup backup, Optional<String> database) {
        try {
            return store.record(backup)
                    .pod()
                    .map(pod -> new Part(
                            backup.summary(),
                            backup.origin(),
                            database,
                            pod.pod(),
                            backup.summary().membership().isStandby()
                                    || has(store, backup, DatabaseKind.POSTGRESQL, Postgresql.STANDBY_FILES),
                            backup.summary()
                                            .database()
                                            .filter(DatabaseServer::isProduct)
                                            .isPresent()
                                    && !has(store, backup, DatabaseKind.ALL_NAMES),
                            isWal(store, backup)));
        } catch (Problem reportedByTheRestore) {
            return Optional.empty();
        }
    }

    /** The warnings for the volumes of one namespace. */
    static List<Finding> of(List<Part> parts) {
        Set<String> standbys =
                parts.stream().filter(Part::isStandby).map(Part::pod).collect(Collectors.toSet());
        List<Part> servers =
                parts.stream().filter(part -> part.server().isPresent()).toList();
        List<Part> primaries =
                servers.stream().filter(part -> !standbys.contains(part.pod())).toList();
        var found = new EnumMap<VolumeRestoreWarning, SortedSet<VolumeName>>(VolumeRestoreWarning.class);
        for (Part part : parts) {
            List<Part> apart = part.relatedAmong(primaries).stream()
                    .filter(part::isApartFrom)
                    .toList();
            List<Part> peers = apart.stream()
                    .filter(other -> other.server().equals(part.server()))
                    .toList();
            Consumer<VolumeRestoreWarning> note = message -> found.computeIfAbsent(message, _ -> new TreeSet<>())
                    .add(part.summary().name());
            if (parts.stream()
                    .anyMatch(other ->
                            part.sharesServerWith(other) && !part.origin().equals(other.origin()))) {
                note.accept(VolumeRestoreWarning.SERVER_VOLUMES_APART);
            } else if (standbys.contains(part.pod())) {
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
                .map(each -> new Finding(each.getKey(), each.getValue()))
                .toList();
    }

    /** Whether a backup of a kind of database has a file whose name matches. */
    private static boolean has(VolumeStore store, VolumeBackup backup, DatabaseKind kind, String names) {
        return backup.summary().database().equals(Optional.of(kind.title())) && has(store, backup, names);
    }

    private static boolean has(VolumeStore store, VolumeBackup backup, String names) {
        return locate(store, backup, names).isPresent();
    }

    private static Optional<String> locate(VolumeStore store, VolumeBackup backup, String ends) {
        Pattern wanted = Pattern.compile(".*/(" + ends + ")", Pattern.DOTALL);
        try {
            return TopDirectories.find(
                    store.content(backup).files(),
                    (path, _) -> wanted.matcher(path).matches());
        } catch (Problem reportedByTheRestore) {
            return Optional.empty();
        }
    }
}
