package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.common.Version;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.SystemdHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A host that has no Java, and no network but the lab's.
 *
 * @param host the host
 */
record PackageHost(SystemdHost host) {

    static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    static final String VERSION = Version.text();
    static final String WEBHOOK_URL = "http://127.0.0.1:8099/";

    PackageHost {
        assertThat(host.run("which", "java").exit()).isNotZero();
    }

    /** Runs a command with the only package whose name ends so as its input. */
    void take(String suffix, String... command) throws IOException {
        var _ = host.run(Files.readAllBytes(find(suffix)), command).orFail();
    }

    /** Installs the Debian package. */
    void installPackage() throws IOException {
        installPackage(find(".deb"));
    }

    void installPackage(Path deb) throws IOException {
        var _ = host.run(Files.readAllBytes(deb), "sh", "-c", "cat >/root/jangada.deb")
                .orFail();
        must("dpkg --force-unsafe-io -i /root/jangada.deb && rm /root/jangada.deb");
    }

    /** Starts a receiver at {@link #WEBHOOK_URL} that appends to /var/log/notifications. */
    void startFakeWebhook() {
        // The hosts cannot reach the machine of the test, so the receiver runs on one of them.
        host.write("/usr/local/bin/fake-webhook", """
                #!/bin/bash
                while read -r name value && [ -n "$value" ]; do
                  [ "${name,,}" != content-length: ] || length=${value%$'\\r'}
                done
                head -c "$length" >>/var/log/notifications
                printf 'HTTP/1.1 204 No Content\\r\\nConnection: close\\r\\n\\r\\n'
                """);
        host.write("/etc/systemd/system/fake-webhook.socket", "[Socket]\nListenStream=127.0.0.1:8099\nAccept=yes\n");
        host.write(
                "/etc/systemd/system/fake-webhook@.service",
                "[Service]\nExecStart=/bin/bash /usr/local/bin/fake-webhook\nStandardInput=socket\n");
        must("systemctl daemon-reload && systemctl start fake-webhook.socket");
    }

    /** The only package whose name has this suffix. */
    static Path find(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("dist/target"))) {
            List<Path> found =
                    files.filter(file -> file.toString().endsWith(suffix)).toList();
            assertThat(found).hasSize(1);
            return found.getFirst();
        }
    }

    /** Runs a line of shell, which must end well; what it printed. */
    String must(String line) {
        CommandResult result = host.run("bash", "-c", line);
        assertThat(result.exit())
                .as("%s\n%s\n%s", line, result.stdout(), result.stderr())
                .isZero();
        return result.stdout();
    }
}
