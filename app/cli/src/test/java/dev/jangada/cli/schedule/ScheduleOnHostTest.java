package dev.jangada.cli.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.repository.ResticCli;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The timer on a real host, with its real systemd. */
@Tag("release")
@Tag("status")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
final class ScheduleOnHostTest {

    private static final String TIMER = "jangada-cais.timer";
    private static final String SERVICE = "jangada-cais.service";
    private static final String STAMP = "/var/lib/systemd/timers/stamp-" + TIMER;
    private static final String DROP_IN = "/etc/systemd/system/" + TIMER + ".d";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private ControlPlane cluster;
    private InstalledHost installed;
    private SystemdHost host;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    ScheduleOnHostTest() {}

    @BeforeAll
    void start(@SmallCluster ControlPlane shared) throws IOException {
        cluster = shared;
        installed = InstalledHost.start(cluster);
        host = installed.host();
    }

    @AfterAll
    void stop() {
        installed.close();
    }

    @AfterEach
    void remove() {
        if (host.has("/etc/systemd/system/" + TIMER)) {
            installed.must("schedule", "remove");
        }
        var _ = host.run("rm", "-rf", DROP_IN).orFail();
        installed.forgetRuns();
    }

    private List<String> outcomes(JsonNode status) {
        var outcomes = new ArrayList<String>();
        status.path("steps")
                .forEach(step -> outcomes.add(
                        step.path("step").asText() + " " + step.path("outcome").asText()));
        return outcomes;
    }

    @Test
    void anInstalledTimerRunsEverything() {
        installed.settings("  etcd:\n    endpoints: [\"" + cluster.etcd().endpoint() + "\"]\n");
        assertThat(installed.must("schedule", "install")).contains(TIMER, installed.when());
        assertThat(installed.systemctl("is-enabled", TIMER).stdout()).isEqualTo("enabled\n");
        assertThat(installed.systemctl("is-active", TIMER).stdout()).isEqualTo("active\n");
        assertThat(installed.systemctl("list-timers", "--no-pager").stdout())
                .contains(TIMER, " " + installed.when(), SERVICE);
        assertThat(installed.must("schedule", "status"))
                .contains("enabled, active", " " + installed.when(), "none yet");

        for (int night = 0; night < 3; night++) {
            assertThat(installed.systemctl("start", SERVICE).exit())
                    .as(installed.journal())
                    .isZero();
        }

        JsonNode status = installed.status();
        assertThat(outcomes(status)).containsExactly("create ok", "verify ok", "forget ok", "prune ok");
        assertThat(status.path("databases")).hasSize(1);
        assertThat(host.run("stat", "-c", "%a %U", "/root/.local/state/jangada/schedule/jangada-cais.json")
                        .stdout())
                .isEqualTo("600 root\n");
        assertThat(host.read(InstalledHost.METRICS))
                .contains("jangada_step_success{cluster=\"cais\",step=\"prune\"} 1", "jangada_run_last_exit_code");
        assertThat(host.run("stat", "-c", "%a", InstalledHost.METRICS).stdout()).isEqualTo("644\n");
        assertThat(installed.journal()).contains("step create", "objects").doesNotContain("rror");
        JsonNode backups = InstalledHost.json(installed.must("backup", "list", "-o", "json"))
                .path("backups");
        assertThat(backups)
                .hasSize(2)
                .allMatch(backup -> backup.path("complete").asBoolean());
        assertThat(ResticCli.on(host.onDisk(InstalledHost.REPOSITORY).toString(), InstalledHost.PASSPHRASE)
                        .must("check"))
                .contains("no errors were found");
        assertThat(host.has(InstalledHost.TOLD)).isFalse();
        CommandResult seen = installed.jangada("schedule", "status");
        assertThat(seen.stdout()).contains("step verify", "done");
        assertThat(seen.stderr()).isEmpty();
        host.write(
                InstalledHost.SETTINGS,
                host.read(InstalledHost.SETTINGS).replace("calendar: \"" + installed.when(), "calendar: \"23:59"));
        assertThat(installed.jangada("schedule", "status").stderr())
                .as("the timer keeps the time that it was installed with")
                .contains("To update it: jangada schedule install --config " + InstalledHost.SETTINGS);
    }

    private String onFleet(String command) {
        return host.shell(InstalledHost.PROGRAM + " " + command + " --fleet /etc/jangada/fleet --lang en");
    }

    private List<String> fleetTimers() {
        return host.shell("ls /etc/systemd/system")
                .lines()
                .filter(unit -> unit.matches("jangada-.*timer"))
                .toList();
    }

    @Test
    @Tag("nightly")
    void aFleetHasATimerForEachCluster() {
        installed.settings("");
        host.write("/etc/jangada/fleet/north/jangada.yaml", host.read(InstalledHost.SETTINGS));
        host.write("/etc/jangada/fleet/south/jangada.yaml", host.read(InstalledHost.SETTINGS));
        try {
            onFleet("schedule install");
            assertThat(fleetTimers()).hasSize(2);
            String north = fleetTimers().getFirst();
            assertThat(installed.systemctl("is-active", north).stdout()).isEqualTo("active\n");

            // A deleted cluster must not leave a timer that fails every night.
            var _ = host.run("rm", "-r", "/etc/jangada/fleet/south").orFail();
            onFleet("schedule install");
            assertThat(fleetTimers()).containsExactly(north);
            assertThat(host.read("/etc/systemd/system/" + north.replace(".timer", ".service")))
                    .contains("\"--fleet\" \"/etc/jangada/fleet\" \"--cluster\" \"north\"");
            assertThat(onFleet("schedule status")).containsPattern("north +active .* " + installed.when());
        } finally {
            onFleet("schedule remove");
        }
        assertThat(fleetTimers()).isEmpty();
    }

    @Test
    @Tag("nightly")
    void volumeBackupsDoNotDelayTheNextBackup() {
        installed.settings("");
        // In its own scope, the process waits for the passphrase until the test opens the pipe.
        host.write("/etc/jangada/held.sh", """
                #!/bin/sh
                if grep -q volumes /proc/self/cgroup && mkdir /run/held; then cat /run/volume-gate; fi
                cat /etc/jangada/passphrase
                """);
        onHost("chmod 755 /etc/jangada/held.sh && mkfifo /run/volume-gate");
        host.write(
                InstalledHost.SETTINGS,
                host.read(InstalledHost.SETTINGS).replace("passphrase.sh", "held.sh")
                        + "volumes:\n  includeNamespaces: [no-volumes-here]\n");
        installed.must("schedule", "install");
        String result = "/root/.local/state/jangada/schedule/jangada-cais@volumes.json";

        assertThat(installed.systemctl("start", SERVICE).exit())
                .as(installed.journal())
                .isZero();
        Wait.until(TIMEOUT, () -> host.has("/run/held"), () -> new LabException(installed.journal()));
        String first = installed.status().path("begunAt").asText();
        assertThat(installed.systemctl("start", SERVICE).exit())
                .as(installed.journal())
                .isZero();

        assertThat(installed.status().path("begunAt").asText()).isNotEqualTo(first);
        assertThat(host.has(result)).isFalse();
        onHost(": >/run/volume-gate");
        Wait.until(
                TIMEOUT,
                () -> installed
                        .systemctl("list-units", "--no-legend", "jangada-*.scope")
                        .stdout()
                        .isBlank(),
                () -> new LabException(installed.journal()));
        JsonNode volumes = InstalledHost.json(installed.must("schedule", "status", "-o", "json"))
                .path("lastVolumeRun");
        assertThat(outcomes(volumes)).contains("create ok");
        assertThat(installed.must("schedule", "status")).contains("volumes: create");
    }

    @Test
    void aRunThatFailsIsToldAndSeen() {
        host.write("/etc/kubernetes/wrong.conf", """
            current-context: c
            clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
            contexts: [{name: c, context: {cluster: c}}]
            """);
        installed.settings("");
        host.write(
                InstalledHost.SETTINGS,
                host.read(InstalledHost.SETTINGS).replace(InstalledHost.KUBECONFIG, "/etc/kubernetes/wrong.conf"));
        installed.must("schedule", "install");

        assertThat(installed.systemctl("start", SERVICE).exit()).isEqualTo(1);

        assertThat(installed.systemctl("is-failed", SERVICE).stdout()).isEqualTo("failed\n");
        assertThat(installed.property(SERVICE, "ExecMainStatus")).isEqualTo("1");
        assertThat(installed.systemctl("is-active", TIMER).stdout())
                .as("it comes again all the same")
                .isEqualTo("active\n");
        assertThat(outcomes(installed.status()))
                .containsExactly("create failed", "verify skipped", "forget skipped", "prune skipped");
        assertThat(host.read(InstalledHost.TOLD))
                .contains("JANGADA_CLUSTER=cais\n", "JANGADA_STEP=create\n", "JANGADA_OUTCOME=failed\n")
                .contains("127.0.0.1:1");
        CommandResult status = installed.jangada("schedule", "status");
        assertThat(status.exit()).isEqualTo(1);
        assertThat(status.stdout()).contains("enabled, active", "failed", "127.0.0.1:1");
        assertThat(installed.journal()).contains("127.0.0.1:1");
        assertThat(host.read(InstalledHost.METRICS))
                .contains("jangada_step_success{cluster=\"cais\",step=\"create\"} 0");
    }

    /** A link leads to the disk of the repository. What it is mounted from goes away, and comes back while a run waits. */
    @Test
    @Tag("nightly")
    void theDiskOfTheRepositoryIsMountedAndWaitedFor() {
        installed.settings("");
        onHost("mkdir -p /srv/nas/disk /mnt/nas && ln -s /mnt/nas /srv/backups");
        host.write("/etc/fstab", "/srv/nas/disk /mnt/nas none bind,noauto 0 0\n");
        onHost("systemctl daemon-reload && mount /mnt/nas");
        host.write(
                InstalledHost.SETTINGS,
                host.read(InstalledHost.SETTINGS).replace(InstalledHost.REPOSITORY, "/srv/backups/cais"));
        installed.must("repository", "init");
        installed.must("schedule", "install");
        onHost("umount /mnt/nas");
        assertThat(installed.systemctl("start", SERVICE).exit())
                .as(installed.journal())
                .isZero();

        onHost("umount /mnt/nas && mv /srv/nas /srv/away && touch /srv/nas");
        assertThat(installed.systemctl("start", SERVICE).exit()).isEqualTo(1);
        assertThat(host.read(InstalledHost.TOLD)).contains("JANGADA_CODE=not-mounted\n", "/mnt/nas");
        assertThat(host.run("ls", "/mnt/nas").stdout()).isEmpty();

        installed.forgetRuns();
        host.write(
                InstalledHost.SETTINGS,
                host.read(InstalledHost.SETTINGS).replace("retryUnreachable: 0min", "retryUnreachable: 4min"));
        assertThat(installed.systemctl("start", "--no-block", SERVICE).exit()).isZero();
        Wait.until(
                TIMEOUT,
                () -> installed.journal().contains("Retrying"),
                () -> new LabException("does not wait: " + installed.journal()));
        onHost("rm /srv/nas && mv /srv/away /srv/nas");
        Wait.until(TIMEOUT, installed::hasRun, () -> new LabException("does not see the disk: " + installed.journal()));
        assertThat(installed.status().path("exitCode").asInt()).isZero();
        onHost("umount /mnt/nas; rm /etc/fstab && systemctl daemon-reload");
    }

    private void onHost(String script) {
        var _ = host.run("sh", "-c", script).orFail();
    }

    /** What systemd does where SELinux forbids it, too. */
    @Test
    void aProgramThatSystemdCannotStartIsSaidAtOnce() {
        installed.settings("");
        host.write("/home/root/jangada", "#!/no/such/interpreter\n");
        var _ = host.run("chmod", "755", "/home/root/jangada").orFail();
        CommandResult install = installed.jangada("schedule", "install", "--program", "/home/root/jangada");
        assertThat(install.exit()).isEqualTo(1);
        assertThat(install.stderr()).contains("systemd cannot start /home/root/jangada");
        assertThat(host.has("/etc/systemd/system/" + TIMER)).isFalse();
    }

    @Test
    @Tag("nightly")
    void aRunThatWasMissedIsCaughtUpAfterTheNextStart() throws IOException {
        installed.settings("");
        // A change of the administrator's, as the unit says where it belongs; an installation leaves it alone.
        host.write(DROP_IN + "/at-once.conf", "[Timer]\nRandomizedDelaySec=0\n");
        installed.must("schedule", "install");
        assertThat(host.has(STAMP)).isTrue();
        host.reboot();
        assertThat(installed.hasRun()).as("none was missed").isFalse();

        host.shutDown();
        Files.setLastModifiedTime(
                host.onDisk(STAMP), FileTime.from(Instant.now().minus(Duration.ofDays(3))));
        host.boot();

        Wait.until(
                TIMEOUT,
                installed::hasRun,
                () -> new LabException("no run since the host is up again: " + installed.journal()));
        assertThat(installed.status().path("exitCode").asInt()).isZero();
        assertThat(installed.property(SERVICE, "TriggeredBy")).isEqualTo(TIMER);
        assertThat(installed.property(TIMER, "LastTriggerUSec")).isNotEmpty().isNotEqualTo("n/a");
    }

    @Test
    @Tag("nightly")
    void aRunThatThePowerCutInterruptedDoesNotHinderTheNext() {
        installed.settings("");
        installed.must("schedule", "install");
        waitAtTheGate();

        host.cutPower();
        host.boot();

        assertThat(installed.hasRun()).isFalse();
        assertThat(installed.systemctl("start", SERVICE).exit())
                .as(installed.journal())
                .isZero();
        assertThat(outcomes(installed.status())).contains("create ok");
    }

    @Test
    void thereIsOneRunAtATime() {
        installed.settings("");
        installed.must("schedule", "install");
        String pid = waitAtTheGate();

        CommandResult byHand = installed.jangada("schedule", "run");
        assertThat(byHand.exit()).isEqualTo(5);
        assertThat(byHand.stderr()).contains(pid);
        // systemd does not start what runs; it joins who asks to the run that there is.
        assertThat(installed.systemctl("start", "--no-block", SERVICE).exit()).isZero();
        assertThat(installed.property(SERVICE, "MainPID")).isEqualTo(pid);
        assertThat(installed.hasRun()).isFalse();

        openTheGate();
        Wait.until(
                TIMEOUT,
                () -> installed.property(SERVICE, "ActiveState").equals("inactive"),
                () -> new LabException("still runs: " + installed.journal()));
        assertThat(installed.status().path("exitCode").asInt()).isZero();
        assertThat(installed.must("schedule", "run")).contains("step create");
    }

    @Test
    void removingLeavesNothing() {
        installed.settings("");
        host.write("/etc/jangada/environment", "JANGADA_PASSWORD_COMMAND=/bin/true\n");
        onHost("chmod 666 /etc/jangada/environment");
        CommandResult refused = installed.jangada("schedule", "install");
        assertThat(refused.exit()).as("others would decide what root runs").isEqualTo(5);
        assertThat(refused.stderr()).contains("/etc/jangada/environment");
        onHost("rm /etc/jangada/environment");
        host.write(InstalledHost.SETTINGS, host.read(InstalledHost.SETTINGS).replace("passphrase.sh", "no-such.sh"));
        installed.must("schedule", "install");
        assertThat(installed.systemctl("start", SERVICE).exit()).isNotZero();

        assertThat(installed.must("schedule", "remove")).contains(TIMER);

        assertThat(host.run("find", "/etc/systemd", "/run/systemd", "/var/lib/systemd", "-name", "*jangada*")
                        .stdout())
                .isEmpty();
        assertThat(installed
                        .systemctl("list-units", "--all", "--no-legend", "jangada*")
                        .stdout())
                .isEmpty();
        assertThat(installed.systemctl("is-system-running").stdout()).isEqualTo("running\n");
        assertThat(installed.jangada("schedule", "status").stdout()).contains("not installed");
        assertThat(host.has(InstalledHost.REPOSITORY + "/config")).isTrue();
        CommandResult again = installed.jangada("schedule", "remove");
        assertThat(again.exit()).isEqualTo(1);
        assertThat(again.stderr()).contains(TIMER);
    }

    @Test
    void aUserHasATimerOfHerOwn() throws IOException {
        var _ = host.run("useradd", "--create-home", "ana").orFail();
        host.write("/home/ana/kubeconfig", Files.readString(cluster.kubeconfig()));
        host.write("/home/ana/passphrase", InstalledHost.PASSPHRASE);
        host.write("/home/ana/jangada.yaml", """
            cluster: {name: cais, kubeconfig: kubeconfig}
            repository: {url: repository, passwordFile: passphrase}
            """);
        host.write("/home/ana/other.yaml", host.read("/home/ana/jangada.yaml").replace("cais", "other"));
        var _ = host.run("chown", "-R", "ana:", "/home/ana").orFail();
        var _ = host.run("loginctl", "enable-linger", "ana").orFail();
        assertThat(asAna(InstalledHost.PROGRAM, "repository", "init").exit()).isZero();

        CommandResult install = asAna(InstalledHost.PROGRAM, "schedule", "install");
        assertThat(install.exit()).as(install.stderr()).isZero();
        assertThat(install.stderr()).doesNotContain("enable-linger");
        // Without the file, and not with loginctl, which would stop her systemd.
        var _ = host.shell("mv /var/lib/systemd/linger/ana /root/linger");
        assertThat(asAna(InstalledHost.PROGRAM, "schedule", "status").stderr())
                .contains("sudo loginctl enable-linger ana");
        assertThat(asAna(InstalledHost.PROGRAM, "status", "-o", "json").stdout())
                .contains("timer-needs-login");
        assertThat(asAna(
                                "env",
                                "XDG_CONFIG_HOME=/home/ana/elsewhere",
                                InstalledHost.PROGRAM,
                                "schedule",
                                "install",
                                "--config",
                                "/home/ana/other.yaml")
                        .stderr())
                .contains("XDG_CONFIG_HOME");
        var _ = host.shell("mv /root/linger /var/lib/systemd/linger/ana");
        assertThat(asAna(InstalledHost.PROGRAM, "status", "-o", "json").stdout())
                .contains("no-backup")
                .doesNotContain("timer-needs-login");
        assertThat(host.has("/home/ana/.config/systemd/user/" + TIMER)).isTrue();
        assertThat(host.has("/etc/systemd/system/" + TIMER)).isFalse();

        host.reboot();
        assertThat(asAna("systemctl", "--user", "is-active", TIMER).stdout())
                .as("nobody has logged in")
                .isEqualTo("active\n");
        CommandResult run = asAna("systemctl", "--user", "start", SERVICE);
        assertThat(run.exit()).as(run.stderr()).isZero();
        CommandResult status = asAna(InstalledHost.PROGRAM, "schedule", "status");
        assertThat(status.exit()).as(status.stderr()).isZero();
        assertThat(status.stdout()).contains("enabled, active", "step verify", "done");

        assertThat(asAna(InstalledHost.PROGRAM, "schedule", "remove").exit()).isZero();
        assertThat(host.run("find", "/home/ana/.config", "/home/ana/.local/share", "-name", "*jangada-cais*")
                        .stdout())
                .isEmpty();
    }

    /** Runs a command as another user types it who has logged in. */
    private CommandResult asAna(String... words) {
        return host.run(Stream.concat(
                        Stream.of(
                                "systemd-run",
                                "--quiet",
                                "--wait",
                                "--pipe",
                                "--uid=ana",
                                "--working-directory=/home/ana"),
                        Stream.concat(
                                Stream.of("--property=PAMName=login", "--setenv=LANG=C.UTF-8", "--"), Stream.of(words)))
                .toArray(String[]::new));
    }

    /** Lets the service run until it is about to open the repository; its pid. */
    private String waitAtTheGate() {
        var _ = host.run("mkfifo", InstalledHost.GATE).orFail();
        assertThat(installed.systemctl("start", "--no-block", SERVICE).exit()).isZero();
        Wait.until(
                TIMEOUT,
                () -> host.run("pgrep", "-x", "-f", "cat " + InstalledHost.GATE).exit() == 0,
                () -> new LabException("does not ask for the passphrase: " + installed.journal()));
        return installed.property(SERVICE, "MainPID");
    }

    private void openTheGate() {
        var _ = host.run("sh", "-c", "exec 3<>" + InstalledHost.GATE + "; rm " + InstalledHost.GATE)
                .orFail();
    }
}
