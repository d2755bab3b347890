package dev.jangada.operations.recover;

import dev.jangada.backup.format.BackedUpServer;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.files.Shell;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.kube.model.Platform;
import dev.jangada.problem.LocalizedMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The restore procedure that a distribution documents, for the files of an {@link OwnRecovery}. The sources are listed in
 * {@code docs/design/platforms.md}.
 *
 * @param platform empty if the backup does not show it
 * @param hasArchive whether the backup has the archive of a snapshot program
 */
public record OwnProcedure(Optional<Platform> platform, BackupManifest manifest, boolean hasArchive) {

    static final String TOKEN = "token";
    static final String ARCHIVE = "archive.tar.gz";

    /** Where the exported files are copied to on a host. */
    private static final String ON_HOST = "/root/jangada-recovery";

    /**
     * One step for the user.
     *
     * @param commands lines for a shell
     */
    public record Step(LocalizedMessage text, List<String> commands) {}

    Optional<BackedUpServer> server() {
        return manifest.hostFiles().bestServer();
    }

    /** The steps, for files that were exported to a directory. */
    public List<Step> steps(Path directory) {
        var steps = new ArrayList<Step>();
        Platform found = platform.orElse(null);
        if (found != null && found.isRancher()) {
            rancher(
                    server().map(BackedUpServer::installation).orElseGet(() -> RancherInstallation.standard(found)),
                    steps);
        } else if (found == Platform.TALOS) {
            steps.add(step(
                    RecoveryMessage.STEP_TALOS_RESET,
                    List.of("talosctl -n NODE reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL")));
            steps.add(step(
                    RecoveryMessage.STEP_TALOS_BOOTSTRAP,
                    List.of("talosctl -n NODE bootstrap --recover-from="
                            + line(directory.resolve(fileName()).toString()))));
        } else if (found == Platform.K0S && hasArchive) {
            k0s(steps);
        } else if (found == Platform.K0S) {
            steps.add(step(RecoveryMessage.STEP_K0S_WITHOUT_ARCHIVE, List.of(), fileName()));
        } else {
            steps.add(step(RecoveryMessage.STEP_OTHER, List.of(), fileName()));
        }
        steps.add(step(RecoveryMessage.STEP_CLEAN_UP, List.of(line("rm", "-r", directory.toString()))));
        return steps;
    }

    /** The archive is packed again, because its own snapshot has neither the recorded changes nor the higher revision. */
    private void k0s(List<Step> steps) {
        boolean isSqlite = manifest.etcd().orElseThrow().isSqlite();
        var unpack = new ArrayList<>(List.of("cd " + ON_HOST, "mkdir k0s", "tar -C k0s -xzf " + ARCHIVE));
        if (!isSqlite) {
            unpack.add("cp " + fileName() + " k0s/etcd-snapshot.db");
        }
        steps.add(step(RecoveryMessage.STEP_K0S_UNPACK, unpack, ON_HOST, version()));
        steps.add(step(
                RecoveryMessage.STEP_K0S_RESTORE,
                // k0s refuses an archive with the entry "./".
                List.of(
                        "(cd k0s && tar -czf ../restore.tar.gz *)",
                        "install -d /etc/k0s",
                        "k0s restore --config-out /etc/k0s/k0s.yaml restore.tar.gz")));
        steps.add(step(
                RecoveryMessage.STEP_K0S_START,
                List.of("k0s install controller --config /etc/k0s/k0s.yaml", "k0s start")));
        if (isSqlite) {
            steps.add(step(RecoveryMessage.STEP_RESTART_AGENTS, List.of("systemctl restart k0sworker")));
        }
    }

    private String version() {
        return manifest.kubernetesVersion().orElse("?");
    }

    /** The installer of k3s keeps the options in the unit, so a new one would start with other keys, networks or data. */
    private List<String> putBackOptions(BackedUpServer server) {
        List<String> paths = manifest.hostFiles().hosts().stream()
                .filter(host -> host.name().equals(server.host()))
                .flatMap(host -> host.paths().stream())
                .filter(server.installation()::isNeededToStart)
                .map(path -> path.substring(1))
                .toList();
        return List.of(
                line("cd", ON_HOST + "/" + BackupLayout.HOSTS + "/" + server.host()),
                "cp -r --parents " + Shell.line(paths) + " /",
                "systemctl daemon-reload",
                "systemctl enable " + server.installation().service());
    }

    private void rancher(RancherInstallation server, List<Step> steps) {
        String name = server.platform().title();
        Object host = server().<Object>map(BackedUpServer::host)
                .orElse(LocalizedMessage.of(RecoveryMessage.STEP_FIRST_SERVER));
        String stop = "systemctl stop " + server.service();
        String start = "systemctl start " + server.service();
        String db = server.serverDirectory() + "/db";
        steps.add(step(RecoveryMessage.STEP_COPY, List.of(), host, ON_HOST));
        steps.add(step(
                server().isPresent() ? RecoveryMessage.STEP_NEW_HOST : RecoveryMessage.STEP_NEW_HOST_WITHOUT_FILES,
                server().map(this::putBackOptions).orElse(List.of()),
                name,
                version()));
        boolean hasToken = server().filter(found -> found.token() == BackedUpServer.Token.OPENS)
                .isPresent();
        steps.add(step(
                hasToken ? RecoveryMessage.STEP_CHECK_TOKEN : RecoveryMessage.STEP_FIND_TOKEN,
                List.of(),
                ON_HOST + "/" + TOKEN));
        if (manifest.etcd().orElseThrow().isSqlite()) {
            steps.add(step(
                    RecoveryMessage.STEP_REPLACE_DATABASE,
                    List.of(
                            stop,
                            aside(db),
                            aside(server.serverDirectory() + "/tls"),
                            aside(server.serverDirectory() + "/cred"),
                            line("install", "-d", "-m", "700", db),
                            line("install", "-m", "600", ON_HOST + "/" + fileName(), server.databaseFile()),
                            line("install", "-m", "600", ON_HOST + "/" + TOKEN, server.tokenFile()),
                            start),
                    host,
                    name));
            steps.add(step(
                    RecoveryMessage.STEP_RESTART_AGENTS,
                    List.of("systemctl restart " + server.platform().code() + "-agent")));
            return;
        }
        steps.add(step(RecoveryMessage.STEP_STOP_SERVERS, List.of(stop)));
        steps.add(step(
                RecoveryMessage.STEP_RESET,
                List.of(
                        // A reset does not read --token-file, and an argument would show the token to other users.
                        "%s_TOKEN=$(cat %s/%s) %s server --cluster-reset --cluster-reset-restore-path=%s/%s --data-dir=%s --etcd-s3=false"
                                .formatted(
                                        name.toUpperCase(Locale.ROOT),
                                        ON_HOST,
                                        TOKEN,
                                        server.platform().code(),
                                        ON_HOST,
                                        fileName(),
                                        line(server.dataDirectory())),
                        start),
                host));
        steps.add(step(RecoveryMessage.STEP_REJOIN, List.of(aside(db), start), host));
    }

    private String fileName() {
        return manifest.etcd().orElseThrow().fileName();
    }

    /** With the time, because an earlier attempt may have left such a directory, and a new database must not meet an old log. */
    private static String aside(String path) {
        return line("mv", path, path + ".before-restore-") + "$(date +%s)";
    }

    private static String line(String... words) {
        return Shell.line(List.of(words));
    }

    private static Step step(RecoveryMessage text, List<String> commands, Object... arguments) {
        return new Step(LocalizedMessage.of(text, arguments), commands);
    }
}
