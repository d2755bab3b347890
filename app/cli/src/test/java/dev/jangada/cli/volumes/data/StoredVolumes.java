package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.volumes.plan.PathExclusions;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.PodConstraints;
import dev.jangada.volumes.store.StoredDump;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Writes backups with volume data into the repository of a fixture, without a cluster. A volume has {@code motd.txt} with its name and the
 * time, {@code media/logo.png} with {@link #LOGO}, and a link. Names that end in {@code .statefulset} are dumps. One that ends in {@code .pod} is a built-in dump of the volume {@code mongo}, which is paused in runs without it.
 * The volume {@code sqlite} is an unprotected database, and {@code emptied} counts as empty from its second backup on. Those that begin with {@code galera} are paused members of a Galera cluster, which {@code galera-last} may bootstrap.
 * {@code pgdata} and {@code pgwal} have the data and the log of one PostgreSQL server, and {@code mydata} and {@code mylog} those of a
 * MySQL Deployment, whose Pod has another name in each backup. {@code etcddata} and {@code etcdwal} are the two
 * volumes of an etcd.
 *
 * @param ofSettings the paths that the settings exclude. As in release 1.2.0, no exclusion makes a volume unprotected
 * @param annotation the paths that each PVC excludes
 */
public record StoredVolumes(BackupFixture fixture, Selection selection, ExcludedPaths ofSettings, String annotation) {

    static final byte[] LOGO = {(byte) 0x89, 'P', 'N', 'G', 0, (byte) 0xff, '\r', '\n'};
    static final Duration READING = Duration.ofMinutes(10);
    private static final String TOOL = "jangada test";

    public StoredVolumes(BackupFixture fixture) {
        this(fixture, Selection.ALL);
    }

    public StoredVolumes(BackupFixture fixture, Selection selection) {
        this(fixture, selection, ExcludedPaths.NONE, "");
    }

    Repository open() {
        return Repository.open(
                new LocalBackend(Path.of(fixture.url())),
                BackupFixture.PASSPHRASE.toCharArray(),
                RepositoryOptions.defaults()
                        .withLocks(
                                new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofMillis(1))));
    }

    /** Stores a backup and a run that begins a minute later, and returns the beginning of the backup's ID. */
    public String backUp(Instant time, List<String> volumes, List<String> gaps) {
        return backUp(time, objects(), volumes, gaps, List.of());
    }

    /** As the other method, with these objects, and with warnings about each volume. */
    String backUp(Instant time, FakeSource objects, List<String> volumes, List<String> gaps, List<Remark> warnings) {
        try (Repository repository = open()) {
            Backup backup = create(repository, time, objects);
            var store = new VolumeStore(repository);
            Origin origin = Origin.of(backup, TOOL);
            Instant started = time.plusSeconds(60);
            var why = new Remark("node-down", "The node is down.", "O nó está fora do ar.");
            store.runs()
                    .add(new VolumeRun(
                            origin,
                            started,
                            started.plus(READING),
                            false,
                            volumes.stream()
                                    .map(name -> write(
                                            store,
                                            origin,
                                            VolumeName.parse(name).orElseThrow(),
                                            started,
                                            warnings,
                                            volumes.stream().anyMatch(each -> each.endsWith(".pod"))))
                                    .toList(),
                            gaps.stream()
                                    .map(name -> new VolumeRun.Missing(
                                            VolumeName.parse(name).orElseThrow(), why))
                                    .toList(),
                            List.of(),
                            Optional.empty()));
            return backup.id().brief();
        }
    }

    /** Stores a backup of volumes with the given files, each by its path, and returns the beginning of its ID. */
    String backUpFiles(Instant time, Map<String, Map<String, String>> volumes, long addedBytes) {
        try (Repository repository = open()) {
            Backup backup = create(repository, time, objects());
            var store = new VolumeStore(repository);
            Origin origin = Origin.of(backup, TOOL);
            var stored = new ArrayList<VolumeRun.Stored>();
            volumes.forEach((name, files) -> {
                var summary = new VolumeSummary(
                        VolumeName.parse(name).orElseThrow(),
                        VolumeMethod.FILES,
                        Consistency.UNCHANGED,
                        false,
                        time,
                        time.plusSeconds(1),
                        files.size(),
                        1);
                try (VolumeWriter writer = store.write(origin, Optional.empty())) {
                    write(writer.root(), VolumeContent.DATA, files);
                    Id id = writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()))
                            .snapshot();
                    stored.add(new VolumeRun.Stored(id, summary, addedBytes, List.of(), List.of()));
                }
            });
            store.runs()
                    .add(new VolumeRun(
                            origin, time, time.plusSeconds(1), false, stored, List.of(), List.of(), Optional.empty()));
            return backup.id().brief();
        }
    }

    private static void write(DirectoryWriter parent, String name, Map<String, String> files) {
        NodeAttributes attributes = NodeAttributes.of(0755, Instant.EPOCH);
        try (DirectoryWriter directory = parent.directory(name, attributes)) {
            var below = new TreeMap<String, Map<String, String>>();
            files.forEach((path, text) -> {
                String[] names = path.split("/", 2);
                if (names.length == 1) {
                    directory.file(path, attributes, text.getBytes(StandardCharsets.UTF_8));
                } else {
                    below.computeIfAbsent(names[0], _ -> new TreeMap<>()).put(names[1], text);
                }
            });
            below.forEach((each, its) -> write(directory, each, its));
        }
    }

    /** Stores the run of a backup that exists, for volumes with intervals of their own. Those that are not due keep their newest backup. */
    public void addRun(String id, List<VolumeRun.Interval> intervals) {
        try (Repository repository = open()) {
            Backup backup = new Backups(repository).find(id, Optional.empty());
            var store = new VolumeStore(repository);
            Origin origin = Origin.of(backup, TOOL);
            Instant started = intervals.stream()
                    .flatMap(each -> each.newest().stream())
                    .max(Instant::compareTo)
                    .orElseThrow();
            List<VolumeRun.Stored> due = intervals.stream()
                    .filter(each -> each.newest().equals(Optional.of(started)))
                    .map(each -> write(store, origin, each.name(), started, List.of(), false))
                    .toList();
            store.runs()
                    .add(new VolumeRun(
                            origin,
                            started,
                            started.plus(READING),
                            false,
                            due,
                            List.of(),
                            List.of(),
                            Optional.empty(),
                            List.of(),
                            Optional.empty(),
                            intervals));
        }
    }

    /** Stores a drill in which a workload has not started from a backup. */
    public void failDrill(String id, String workload) {
        try (Repository repository = open()) {
            Backup backup = new Backups(repository).find(id, Optional.empty());
            var record = new DrillRecord(
                    backup.sourceName(),
                    backup.time(),
                    Duration.ZERO,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(new DrillRecord.Check(
                            "workloads", DrillRecord.State.FAILED, new Remark("failed", "It failed.", "Falhou."))),
                    List.of(),
                    Map.of(),
                    List.of(new DrilledWorkload(
                            workload, DrilledWorkload.State.FAILED, Optional.empty(), OptionalLong.empty())));
            var _ = new EvidenceStore(repository)
                    .add(
                            Evidence.of(
                                    Evidence.Kind.DRILL,
                                    backup,
                                    Instant.now(),
                                    Duration.ZERO,
                                    record.verdict().stored(),
                                    TOOL,
                                    Map.of(),
                                    List.of()),
                            record);
        }
    }

    /** Stores a backup without a run, and returns the beginning of its ID. */
    String backUpObjects(Instant time) {
        try (Repository repository = open()) {
            return create(repository, time, objects()).id().brief();
        }
    }

    static FakeSource objects() {
        return new FakeSource("live:cais").add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings","namespace":"shop"}}""");
    }

    private Backup create(Repository repository, Instant time, FakeSource objects) {
        // A backup without the Namespace would say that it was deleted.
        selection.namespaces().forEach(name -> objects.add("""
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s"}}""".formatted(name)));
        return new Backups(repository)
                .create(new BackupRequest(
                        "cais",
                        Optional.empty(),
                        Optional.of(objects),
                        Optional.empty(),
                        Workstation.NONE,
                        selection,
                        !selection.isAll(),
                        List.of(),
                        List.of(),
                        TOOL,
                        fixture.folder().resolve("tmp"),
                        Clock.fixed(time, ZoneOffset.UTC),
                        1,
                        CreateProgress.NONE))
                .backup();
    }

    static String motd(String volume, Instant backupTime) {
        return volume + " at " + backupTime.plusSeconds(60) + "\n";
    }

    private VolumeRun.Stored write(
            VolumeStore store,
            Origin origin,
            VolumeName name,
            Instant started,
            List<Remark> warnings,
            boolean hasBuiltInDump) {
        boolean isDump = name.name().contains(".");
        boolean isGalera = name.name().startsWith("galera");
        boolean isPostgres = name.name().matches("pgdata|pgwal");
        boolean isMysql = name.name().matches("mydata|mylog");
        String pod = isMysql
                ? "my-5d8f7c6b9-bcdf" + (4 + store.runs().list(Optional.empty()).size())
                : "pg-1";
        Optional<String> database = Optional.of("MongoDB")
                .filter(_ -> name.name().matches("mongo|.*\\.pod"))
                .or(() -> Optional.of("MySQL/MariaDB").filter(_ -> isGalera || isMysql))
                .or(() -> Optional.of("PostgreSQL").filter(_ -> isPostgres))
                .or(() -> Optional.of("etcd").filter(_ -> name.name().equals("etcdwal")));
        String header = name.name().equals("pg.statefulset") ? "--\n-- PostgreSQL database cluster dump\n" : "";
        byte[] motd = (header + motd(name.toString(), started.minusSeconds(60))).getBytes(StandardCharsets.UTF_8);
        var file = new NodeAttributes(0640, started, started, started, 999, 2000, "", "");
        Optional<VolumeBackup> lost = name.name().equals("emptied")
                ? store.catalog(Optional.of("cais")).previous(name)
                : Optional.empty();
        try (VolumeWriter writer = store.write(origin, lost)) {
            if (isDump) {
                writer.dumps(started).file("dump.sql", file, motd);
            } else {
                try (DirectoryWriter data =
                        writer.root().directory(VolumeContent.DATA, NodeAttributes.of(0755, started))) {
                    if (isGalera) {
                        data.file(
                                "grastate.dat",
                                file,
                                ("seqno: -1\nsafe_to_bootstrap: " + (name.name().equals("galera-last") ? 1 : 0))
                                        .getBytes(StandardCharsets.UTF_8));
                        data.file("ibdata1", file, LOGO);
                        data.file("ib_logfile0", file, LOGO);
                    }
                    if (isMysql) {
                        data.file(name.name().equals("mydata") ? "ibdata1" : "ib_logfile0", file, LOGO);
                    }
                    if (name.name().equals("pgdata")) {
                        data.file("PG_VERSION", file, LOGO);
                    } else if (isPostgres) {
                        data.directory("archive_status", NodeAttributes.of(0700, started))
                                .close();
                    }
                    if (name.name().equals("etcdwal")) {
                        data.file("0000000000000000-0000000000000000.wal", file, LOGO);
                    } else if (name.name().equals("etcddata")) {
                        try (DirectoryWriter member = data.directory("member", NodeAttributes.of(0700, started));
                                DirectoryWriter snap = member.directory("snap", NodeAttributes.of(0700, started))) {
                            snap.file("db", file, LOGO);
                        }
                    }
                    data.file("motd.txt", file, motd);
                    data.symlink("link\033[2J", NodeAttributes.of(0777, started), "/etc/passwd");
                    try (DirectoryWriter media = data.directory("media", NodeAttributes.of(02775, started))) {
                        media.file("logo.png", file, LOGO);
                    }
                }
            }
            var summary = new VolumeSummary(
                    name,
                    isDump ? VolumeMethod.DUMP : VolumeMethod.FILES,
                    isDump
                            ? Consistency.DUMP
                            : database.isPresent() && !hasBuiltInDump ? Consistency.PAUSED : Consistency.LIVE,
                    !isDump,
                    started,
                    started.plus(READING),
                    isDump ? 1 : 3,
                    lost.isPresent() ? 0 : motd.length + (isDump ? 0 : LOGO.length),
                    Duration.ZERO,
                    database,
                    name.name().equals("sqlite"),
                    Membership.NONE);
            List<StoredDump> dumps =
                    isDump ? List.of(new StoredDump("dump.sql", "db-0", "db", motd.length, true)) : List.of();
            ObjectNode claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
            claim.putObject("metadata")
                    .put("name", name.name())
                    .putObject("annotations")
                    .put("jangada.dev/exclude-paths", annotation);
            return writer.finish(new VolumeRecord(
                    summary,
                    Optional.of(KubeObject.of(claim)).filter(_ -> !annotation.isEmpty()),
                    Optional.empty(),
                    "node1",
                    Optional.of(new PodConstraints(pod, Json.object()))
                            .filter(_ -> isPostgres || isMysql || name.name().startsWith("etcd")),
                    0,
                    "",
                    dumps,
                    warnings,
                    PathExclusions.of(ofSettings, claim),
                    Optional.empty()));
        }
    }
}
