package dev.jangada.cli;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.PrivateFiles;
import dev.jangada.kube.dump.DumpSource;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.source.SourceName;
import dev.jangada.server.ServedSource;
import dev.jangada.server.SourceServer;
import dev.jangada.tls.Pem;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The training run for the ahead-of-time cache: runs the common commands in one process, on the sample dumps and on a {@link
 * AotTrainingServer}, so that the Java runtime records their classes and methods. Only the build uses it.
 */
public final class AotTraining {

    private static final String SAMPLE = "sample";
    private static final Pattern VOLUME_CLASS = Pattern.compile(
            "(dev.jangada.(?:filetree|volumes.(?:backup|mount|mover|restore|store|worker))[.][\\w.$]+)[.]class");

    private AotTraining() {}

    /**
     * Runs the commands in a scratch folder, the first argument, which has the server's key ({@code server.p12}) and certificate ({@code
     * server.crt}); fails if a command does.
     */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException, ClassNotFoundException {
        Path scratch = Path.of(arguments[0]);
        // Every command begins with this, and would otherwise open the runtime image and a jar for it.
        var _ = Terminal.system();
        var nowhere = new PrintWriter(Writer.nullWriter());
        var terminal = new Terminal(
                Input.NOTHING,
                nowhere,
                nowhere,
                true,
                false,
                Map.of(
                        "XDG_CACHE_HOME",
                        scratch.toString(),
                        "XDG_STATE_HOME",
                        scratch.toString(),
                        "XDG_CONFIG_HOME",
                        scratch.toString()),
                Locale.ENGLISH);
        for (String language : new String[] {"en", "pt-BR"}) {
            for (String command : new String[] {"", "get ", "diff ", "dump ", "restore ", "repository ", "config "}) {
                run(terminal, (command + "--help --lang " + language).split(" "));
            }
            run(terminal, "--version");
            run(terminal, "demo", "--lang", language);
            // A cluster that is not there.
            Main.run(terminal, "get", "pods", "--kubeconfig", "/nonexistent", "--lang", language);
        }
        // The first chapter replaces the demo repository, which later commands need.
        for (String chapter : new String[] {"moment", "etcd", "backup", "recover"}) {
            run(terminal, "demo", chapter);
        }
        String snapshot = scratch.resolve("jangada/demo/today.db").toString();
        readEtcdFile(terminal, snapshot);
        try (AotTrainingServer server = AotTrainingServer.start(scratch.resolve("server.p12"))) {
            String kubeconfig = kubeconfig(scratch, "kubeconfig", server.url());
            String empty = kubeconfig(scratch, "empty", server.url() + AotTrainingServer.EMPTY);
            run(
                    terminal,
                    "dump",
                    scratch.resolve(SAMPLE).toString(),
                    "--from",
                    new SourceName.EtcdFile(Path.of(snapshot)).toString());
            String sample = new SourceName.Dump(scratch.resolve(SAMPLE)).toString();
            String dump = scratch.resolve("dump").toString();
            run(terminal, "get", "cm", "-A", "--kubeconfig", kubeconfig);
            String settings = scratch.resolve("jangada/demo/jangada.yaml").toString();
            // The second one reuses the objects of the first.
            backUpEtcd(terminal, settings, snapshot);
            backUpEtcd(terminal, settings, snapshot);
            // This server is not the cluster of the demo.
            run(terminal, "backup", "create", "--new-cluster", "--config", settings, "--kubeconfig", kubeconfig);
            run(terminal, "backup", "list", "--config", settings);
            // This server has no nodes, so the exit code is not 0.
            Main.run(terminal, "status", "--config", settings, "--kubeconfig", kubeconfig);
            run(terminal, "dump", dump, "--kubeconfig", kubeconfig);
            run(
                    terminal,
                    "diff",
                    new SourceName.Dump(Path.of(dump)).toString(),
                    SourceName.LIVE,
                    "--kubeconfig",
                    kubeconfig);
            run(terminal, "restore", "--from", sample, "--volumes", "provision", "--yes", "--kubeconfig", empty);
            run(terminal, "serve", "--from", sample, "--", "true");
            readClientKey();
            readFleet(terminal, scratch);
            connect(terminal, scratch);
            serve(terminal, scratch);
            // It has no volumes either.
            Main.run(terminal, "backup", "create", "--volumes", "--config", settings, "--kubeconfig", kubeconfig);
            run(terminal, "volumes", "list", "--config", settings);
            useBucket(terminal, scratch, server.url() + AotTrainingBucket.PATH);
        }
        loadVolumeClasses();
    }

    private static void useBucket(Terminal terminal, Path scratch, String url) throws IOException {
        var files = Map.of(
                "bucket-keys",
                "AWS_ACCESS_KEY_ID=training\nAWS_SECRET_ACCESS_KEY=training\n",
                "bucket-passphrase",
                "only for the training");
        for (Map.Entry<String, String> file : files.entrySet()) {
            try (FileChannel out = PrivateFiles.open(
                    scratch.resolve(file.getKey()), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                out.write(StandardCharsets.UTF_8.encode(file.getValue()));
            }
        }
        String yaml = """
                cluster: {name: bucket, kubeconfig: kubeconfig}
                repository:
                  {url: 's3:%s', caFile: server.crt, credentialsFile: bucket-keys, passwordFile: bucket-passphrase, cache: none}
                """.formatted(url);
        String settings =
                Files.writeString(scratch.resolve("bucket.yaml"), yaml).toString();
        run(terminal, "repository", "init", "--config", settings);
        run(terminal, "backup", "create", "--config", settings);
        run(terminal, "get", "namespaces", "--from", "backup:latest", "--config", settings);
    }

    /** Copying volume data needs root on a node, which a build does not have. */
    private static void loadVolumeClasses() throws IOException, ClassNotFoundException {
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (var jar = new JarFile(path)) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    Matcher name = VOLUME_CLASS.matcher(entry.getName().replace('/', '.'));
                    if (name.matches()) {
                        var _ = Class.forName(name.group(1), false, AotTraining.class.getClassLoader());
                    }
                }
            }
        }
    }

    /** Most kubeconfigs have an RSA key in PKCS #1, which is PKCS #8 without the first 26 bytes. */
    private static void readClientKey() throws GeneralSecurityException {
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        String body = Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(key, 26, key.length));
        var _ = Pem.key("-----BEGIN RSA PRIVATE KEY-----\n%s\n-----END RSA PRIVATE KEY-----"
                .formatted(body)
                .getBytes(StandardCharsets.US_ASCII));
    }

    private static void readEtcdFile(Terminal terminal, String snapshot) {
        for (String language : new String[] {"en", "pt-BR"}) {
            run(terminal, "etcd", "status", snapshot, "--lang", language);
        }
        run(terminal, "etcd", "status", snapshot, "--output", "json");
        run(terminal, "etcd", "verify", snapshot);
        run(terminal, "etcd", "hashkv", snapshot);
        run(terminal, "etcd", "keys", snapshot, "/registry/configmaps/");
    }

    private static void backUpEtcd(Terminal terminal, String settings, String snapshot) throws IOException {
        try (AotTrainingEtcd etcd = AotTrainingEtcd.start(Files.readAllBytes(Path.of(snapshot)))) {
            run(
                    terminal,
                    "backup",
                    "create",
                    "--config",
                    settings,
                    "--no-api",
                    "--no-hosts",
                    "--etcd-endpoints",
                    etcd.url());
        }
    }

    /** The demo's directory is the only cluster of this fleet. It has reported no backup, so the exit code is not 0. */
    private static void readFleet(Terminal terminal, Path scratch) throws IOException {
        Path status = Files.createDirectories(scratch.resolve("jangada/demo/repository/status"));
        Files.writeString(status.resolve("cluster.json"), """
            {"mac":"%s","status":{"formatVersion":1,"cluster":"sample","writtenAt":"2026-01-02T03:04:05Z","tool":"jangada","backups":{}}}
            """.formatted("0".repeat(64)));
        Main.run(terminal, "status", "--fleet", scratch.resolve("jangada").toString());
    }

    /** Looks at hosts, which hang up soon. */
    private static void connect(Terminal terminal, Path scratch) throws IOException {
        try (AotTrainingHost host = AotTrainingHost.start()) {
            Path inventory = Files.writeString(scratch.resolve("hosts.yaml"), """
                all:
                  vars: {ansible_host: 127.0.0.1, ansible_port: %d, ansible_user: root, ansible_ssh_common_args: -F none}
                  children:
                    kube_control_plane: {hosts: {node1: {}, node2: {}}}
                    etcd: {hosts: {node1: {}, node2: {}}}
                """.formatted(host.port()));
            Main.run(terminal, "recover", "plan", "--inventory", inventory.toString());
        }
    }

    /** Lets Jangada itself be the client of {@code serve}. */
    private static void serve(Terminal terminal, Path scratch) throws IOException {
        var hints = new BackupAccessOptions()
                .cluster(new Jangada(terminal, new GlobalOptions(terminal)))
                .hints();
        try (DumpSource source = DumpSource.open(scratch.resolve(SAMPLE));
                SourceServer server =
                        SourceServer.start(List.of(new ServedSource(source, "default")), 0, hints, Locale.ENGLISH)) {
            Path kubeconfig = Files.write(scratch.resolve("served"), Json.bytes(server.kubeconfig()));
            run(terminal, "get", "cm", "-A", "--kubeconfig", kubeconfig.toString());
        }
    }

    private static String kubeconfig(Path scratch, String name, String server) throws IOException {
        return Files.writeString(scratch.resolve(name), """
            current-context: c
            clusters: [{name: c, cluster: {server: "%s", certificate-authority: server.crt}}]
            contexts: [{name: c, context: {cluster: c, user: u}}]
            users: [{name: u, user: {token: t}}]
            """.formatted(server)).toString();
    }

    private static void run(Terminal terminal, String... arguments) {
        int code = Main.run(terminal, arguments);
        if (code != 0) {
            throw new IllegalStateException("exit code " + code + " of " + String.join(" ", arguments));
        }
    }
}
