package dev.jangada.cli.etcd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.backup.etcd.EtcdSnapshotChecker;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.ByteProgress;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.client.SavedSnapshot;
import dev.jangada.etcd.client.SnapshotProgress;
import dev.jangada.etcd.client.SnapshotRecord;
import dev.jangada.etcd.client.SnapshotRequest;
import dev.jangada.etcd.client.SnapshotSaver;
import dev.jangada.files.AtomicFile;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.EtcdConnection;
import dev.jangada.operations.access.EtcdOverrides;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.etcd.EtcdContents;
import dev.jangada.operations.source.etcd.KubernetesVersion;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada etcd save}: saves a snapshot of a running etcd, and checks it before it gets its name. */
@Command(name = "save")
final class EtcdSaveCommand implements Callable<Integer> {

    /** That of etcdctl. */
    private static final String DEFAULT_ENDPOINT = "127.0.0.1:2379";

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "etcd.save.file")
    private Path file;

    @Mixin
    private ConnectionOptions options;

    @Mixin
    private HostAccessOptions hosts;

    @Option(names = "--from", paramLabel = "URL", descriptionKey = "etcd.save.from")
    @Nullable
    private String from;

    @Option(names = "--skip-hashkv", descriptionKey = "etcd.save.skip-hashkv")
    private boolean skipHashKv;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    EtcdSaveCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = hosts.applyTo(jangada.globals().cluster()).withEtcd(options.overrides());
        try (EtcdConnection connection = EtcdConnection.find(cluster.etcd(), cluster.hosts(), DEFAULT_ENDPOINT)) {
            return save(skipHashKv ? connection.access().withoutHashComparison() : connection.access());
        }
    }

    private int save(EtcdAccess access) throws IOException {
        Terminal terminal = jangada.terminal();
        boolean tls = access.endpoints().getFirst().tls();
        Optional<Endpoint> member = Optional.ofNullable(from).map(text -> Endpoint.of(text, tls));
        SavedSnapshot saved;
        var versions = new AtomicReference<Optional<KubernetesVersion>>(Optional.empty());
        var kubernetesInside = new AtomicBoolean();
        Duration took;
        try (EtcdClient client = EtcdClient.open(access);
                var check = new EtcdSnapshotChecker(data -> {
                    versions.set(KubernetesVersion.of(data, jangada.globals().etcdPrefix()));
                    kubernetesInside.set(isKubernetes(data));
                });
                Progress progress = Progress.start(terminal)) {
            saved = new SnapshotSaver(client, Clock.systemUTC())
                    .save(new SnapshotRequest(file, member, check, Map.of(), new SaveProgress(terminal, progress)));
            took = progress.elapsed();
        }
        Optional<KubernetesVersion> kubernetes = versions.get();
        recordVersion(kubernetes);
        for (Problem warning : saved.warnings()) {
            terminal.warn(warning);
        }
        jangada.warnIfOpenToOthers(file);
        if (output.isJson()) {
            JsonOutput.print(terminal, json(saved.record(), kubernetes, took));
        } else {
            text(saved.record(), kubernetes, took);
            if (!terminal.isQuiet()) {
                next(kubernetesInside.get());
            }
        }
        return 0;
    }

    /** The progress of a snapshot. */
    private static final class SaveProgress implements SnapshotProgress {

        private final Terminal terminal;
        private final Progress progress;
        private ByteProgress flow;
        private long last;

        private SaveProgress(Terminal terminal, Progress progress) {
            this.terminal = terminal;
            this.progress = progress;
            this.flow = progress.flow(terminal.text(EtcdCommandMessage.ETCD_RECEIVING));
        }

        @Override
        public void advanced(long received, long total) {
            if (received < last) {
                // Another member sends its own, from the beginning.
                flow = progress.flow(terminal.text(EtcdCommandMessage.ETCD_RECEIVING));
            }
            last = received;
            flow.at(received, total);
            if (received >= total) {
                var _ = progress.flow(terminal.text(EtcdCommandMessage.ETCD_CHECKING));
            }
        }

        @Override
        public void waits(Problem why) {
            progress.warn(why);
        }
    }

    private boolean isKubernetes(EtcdFileData data) {
        try {
            return EtcdContents.isKubernetes(data, jangada.globals().etcdPrefix());
        } catch (Problem anotherPrefix) {
            // Only a hint depends on it; the snapshot is good.
            return false;
        }
    }

    /** Records the version of Kubernetes. If that fails, the user is warned; the snapshot is complete without it. */
    private void recordVersion(Optional<KubernetesVersion> kubernetes) {
        if (kubernetes.isPresent()) {
            Path record = SnapshotRecord.fileOf(file);
            try {
                addVersion(record, kubernetes.get());
            } catch (IOException e) {
                jangada.terminal().warn(EtcdCommandMessage.ETCD_NOT_NOTED, record, FileFailure.reason(e));
            }
        }
    }

    private void text(SnapshotRecord record, Optional<KubernetesVersion> kubernetes, Duration took) {
        Terminal terminal = jangada.terminal();
        terminal.say(
                EtcdCommandMessage.ETCD_SAVED,
                terminal.exactSize(record.received().size()),
                file,
                record.endpoint(),
                took);
        var facts = new KeyValueList(terminal);
        facts.add(EtcdCommandMessage.ETCD_REVISION, Long.toString(record.revision()));
        facts.add(
                EtcdCommandMessage.ETCD_RAFT_INDEX,
                Long.toString(record.status().raftAppliedIndex()));
        facts.add(EtcdCommandMessage.ETCD_VERSION, record.status().version());
        kubernetes.ifPresent(version -> facts.add(
                EtcdCommandMessage.ETCD_KUBERNETES,
                terminal.text(
                        switch (version.origin()) {
                            case API_SERVER -> EtcdCommandMessage.ETCD_KUBERNETES_API_SERVER;
                            case KUBEADM -> EtcdCommandMessage.ETCD_KUBERNETES_KUBEADM;
                            case KUBELETS -> EtcdCommandMessage.ETCD_KUBERNETES_KUBELETS;
                        },
                        version.version())));
        facts.add(
                EtcdCommandMessage.ETCD_CHECKED,
                terminal.text(
                        switch (record.hashComparison()) {
                            case EQUAL -> EtcdCommandMessage.ETCD_CHECKED_EQUAL;
                            case COMPACTED_MEANWHILE, NO_ANSWER, SKIPPED -> EtcdCommandMessage.ETCD_CHECKED_ALONE;
                        }));
        facts.add(EtcdCommandMessage.ETCD_RECORD, SnapshotRecord.fileOf(file).toString());
        facts.print();
    }

    /** Proposes the next command; one for objects only if Kubernetes keeps some in this etcd. */
    private void next(boolean kubernetes) {
        Terminal terminal = jangada.terminal();
        GlobalOptions globals = jangada.globals();
        if (kubernetes) {
            terminal.say(
                    EtcdCommandMessage.ETCD_SAVED_NEXT,
                    globals.followUp(
                            "jangada", "get", "all", "-A", "--from", new SourceName.EtcdFile(file).toString()));
        } else {
            terminal.say(
                    EtcdCommandMessage.ETCD_SAVED_NEXT_KEYS,
                    globals.followUp("jangada", "etcd", "keys", file.toString()));
        }
    }

    private ObjectNode json(SnapshotRecord record, Optional<KubernetesVersion> kubernetes, Duration took) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("file", file.toString())
                .put("record", SnapshotRecord.fileOf(file).toString())
                .put("size", record.received().size())
                .put("sha256", record.received().sha256())
                .put("revision", record.revision())
                .put("compactRevision", record.compactRevision())
                .put("raftIndex", record.status().raftAppliedIndex())
                .put("etcdVersion", record.status().version())
                .put("endpoint", record.endpoint().toString())
                .put("hashComparison", JsonOutput.name(record.hashComparison()))
                .put("seconds", took.toMillis() / 1000.0);
        kubernetes.ifPresent(version -> put(json, version));
        return json;
    }

    /**
     * Adds the version of Kubernetes to the record beside a snapshot. Module {@code etcd-client} writes the record, and knows nothing of
     * Kubernetes.
     */
    private static void addVersion(Path record, KubernetesVersion version) throws IOException {
        ObjectNode tree = (ObjectNode) Json.mapper().readTree(record.toFile());
        put(tree, version);
        AtomicFile.replace(record, (tree.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The fields of the version, in the record and in JSON output. */
    private static void put(ObjectNode json, KubernetesVersion version) {
        json.put("kubernetesVersion", version.version())
                .put("kubernetesVersionFrom", version.origin().word());
    }

    /** The options for the connection to a running etcd, with the names that etcdctl gives them. */
    private static final class ConnectionOptions {

        @Option(
                names = "--endpoints",
                split = ",",
                converter = ListItemConverter.class,
                paramLabel = "URL",
                descriptionKey = "etcd.endpoints")
        private List<String> endpoints = new ArrayList<>();

        @Option(names = "--cacert", paramLabel = "FILE", descriptionKey = "etcd.cacert")
        @Nullable
        private Path authority;

        @Option(names = "--cert", paramLabel = "FILE", descriptionKey = "etcd.cert")
        @Nullable
        private Path certificate;

        @Option(names = "--key", paramLabel = "FILE", descriptionKey = "etcd.key")
        @Nullable
        private Path key;

        @Option(names = "--user", paramLabel = "NAME", descriptionKey = "etcd.user")
        @Nullable
        private String user;

        @Option(names = "--password-file", paramLabel = "FILE", descriptionKey = "etcd.password-file")
        @Nullable
        private Path passwordFile;

        EtcdOverrides overrides() {
            return new EtcdOverrides(
                    endpoints,
                    Optional.ofNullable(authority),
                    Optional.ofNullable(certificate),
                    Optional.ofNullable(key),
                    Optional.ofNullable(user),
                    Optional.ofNullable(passwordFile));
        }
    }
}
