package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.function.BooleanSupplier;

/** The Debian package on node1 of a cluster with one worker, under systemd. It prints what the administrator sees. */
record ScheduledBackups(PackageHost node1) {
    static final String RECORDER = "jangada-record@production.service";

    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /** Writes the settings, with these additional ones, and creates the repository. */
    void configure(HostCluster cluster, String settings) throws IOException {
        configure(cluster, "url: /srv/backups", settings);
    }

    /** @param repository the keys of that section, without the passphrase */
    void configure(HostCluster cluster, String repository, String settings) throws IOException {
        SystemdHost host = node1.host();
        host.write("/root/.ssh/id_ed25519", Files.readString(cluster.privateKey()));
        host.write("/root/.ssh/known_hosts", Files.readString(cluster.knownHosts()));
        host.write("/etc/jangada/passphrase", "a senha do farol\n");
        host.write("/etc/jangada/webhook", PackageHost.WEBHOOK_URL + "\n");
        // The timer elapses half a day from now, so that the test starts every run.
        int hour = LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour();
        host.write(
                "/etc/jangada/jangada.yaml",
                settings + """
                cluster: {name: production, kubeconfig: /etc/kubernetes/admin.conf}
                hosts:
                - {name: node1, address: %s, user: root, roles: [control-plane, etcd]}
                - {name: node2, address: %s, user: root, roles: [worker]}
                repository: {%s, passwordFile: /etc/jangada/passphrase}
                schedule: {calendar: "%02d:00", prune: always}
                notify: {webhookUrlFile: /etc/jangada/webhook}
                """.formatted(host.address(), cluster.host("node2").address(), repository, hour));
        node1.startFakeWebhook();
        node1.must("chmod 600 /root/.ssh/id_ed25519 /etc/jangada/{passphrase,webhook}");
        jangada("repository init");
    }

    /** Starts the service as its timer does, and waits for the volume backups, which continue in a scope unit. */
    void night() {
        String since = node1.must("date +@%s.%6N").strip();
        var _ = node1.host().run("systemctl", "start", "jangada-production.service");
        await(
                "the end of the run",
                () -> node1.host().run("pgrep", "-f", "jangada.*schedule run").exit() == 1);
        String log = node1.must("journalctl --sync; journalctl -o cat -u 'jangada-production*' --since " + since);
        System.out.println("# a night\n" + log);
        assertThat(log).as("errors of the launcher in the unit's sandbox").doesNotContainPattern("bin/jangada: \\d+:");
    }

    /** Runs a command without printing it. */
    CommandResult tryJangada(String command) {
        return node1.host().run("sh", "-c", "jangada " + command + " --config /etc/jangada/jangada.yaml");
    }

    /** Runs a command, and prints its output unless that is JSON. */
    CommandResult show(String command) {
        CommandResult result = tryJangada(command);
        if (!command.endsWith("json")) {
            System.out.printf(
                    "$ jangada %s # exit code %d%n%s%s%n", command, result.exit(), result.stderr(), result.stdout());
        }
        return result;
    }

    /** The same for a command that must succeed. */
    String jangada(String command) {
        return show(command).orFail();
    }

    void await(String what, BooleanSupplier condition) {
        Wait.until(
                TIMEOUT,
                condition,
                () -> new LabException(
                        "waited for " + what + ":\n" + node1.must("journalctl -o cat -n 60 -u 'jangada*'")));
    }

    static JsonNode json(String text) {
        try {
            return Json.mapper().readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }
}
