package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.NewMachines;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A kubeadm cluster with its own networks, token issuer, encryption, restricted anonymous access, and volumes through Jobs is lost with its workstation. The new hosts have other names and
 * addresses, and the user has only the recovery sheet and what Jangada prints.
 */
@Tag("nightly")
@Tag("lost-hosts")
@Tag("lab")
@Tag("root")
@Timeout(2400)
class NewHostsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String SERVICE_ADDRESS = "10.233.0.1";
    private static final String OWN_SETTINGS = """
            networking: {serviceSubnet: 10.233.0.0/18, podSubnet: 10.233.64.0/18, dnsDomain: shop.internal}
            apiServer:
              certSANs: [api.shop.test]
              extraArgs: [{name: service-account-issuer, value: "https://tokens.shop.test"}]
            scheduler:
              extraArgs: [{name: leader-elect, value: "false"}]
            """;

    /** Pods have no network of their own in the lab. */
    private static final String CLIENT = """
            {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: caju}}
            ---
            {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: client},
              roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: default}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: client}
            spec:
              hostNetwork: true
              nodeSelector: {kubernetes.io/hostname: node2}
              containers: [{name: client, image: "%s", command: [sleep, infinity], volumeMounts: [{name: kubectl, mountPath: /kubectl}]}]
              volumes: [{name: kubectl, hostPath: {path: /usr/bin/kubectl}}]
            """.formatted(Postgres.IMAGE);

    private static final String RESTRICT_ANONYMOUS_ACCESS = """
            cd /etc/kubernetes
            echo '{apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration,
              anonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]}}' | sed '1i ---' >pki/anonymous.yaml
            sed '/- kube-apiserver$/{p;s|kube-apiserver|--authentication-config=/etc/kubernetes/pki/anonymous.yaml|}' manifests/kube-apiserver.yaml >new.yaml
            mv new.yaml manifests/kube-apiserver.yaml
            timeout 240 sh -c 'until pgrep -a kube-apiserver | grep -q anonymous && kubectl --kubeconfig=admin.conf get --raw=/readyz; do sleep 2; done'
            """;

    private static final String KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf ";

    /** What survives the loss. */
    private record Safe(String sheet, String repositoryArchive) {}

    @Test
    void theSheetLeadsToAClusterThatWorks() throws IOException {
        Safe safe = protectAndLose();
        try (var machines = new NewMachines(3, VolumeLab.LOCAL_PATH)) {
            SystemdHost first = machines.hosts().getFirst();
            machines.importImage("postgres-image");
            for (SystemdHost host : machines.hosts()) {
                machines.fakeKubeProxy(host, SERVICE_ADDRESS);
                new PackageHost(host).take(".oci.tar", "ctr", "--namespace=k8s.io", "images", "import", "--local", "-");
            }
            PackageHost station = workstation(machines.hosts().getLast(), machines.privateKey(), machines.knownHosts());
            var _ = station.host()
                    .run(Base64.getDecoder().decode(safe.repositoryArchive()), "tar", "-C", "/srv", "-x")
                    .orFail();
            String recover = printed(safe.sheet(), "jangada recover run") + " --yes";
            String passphrase = safe.sheet()
                    .lines()
                    .filter(line -> line.matches(" {4}\\S+"))
                    .findFirst()
                    .orElseThrow()
                    .strip();

            String restored = must(
                    station,
                    "JANGADA_PASSWORD=%s %s --yes --address node1=%s --address node2=%s"
                            .formatted(
                                    passphrase,
                                    printed(safe.sheet(), "jangada setup -r"),
                                    first.address(),
                                    machines.hosts().get(1).address()));
            var _ = must(
                    station, printed(restored, "jangada setup --address ").replace("ADDRESS", machines.endpoint()));

            assertThat(station.host().run("sh", "-c", recover).stdout())
                    .containsIgnoringWhitespaces(
                            "install them before the recovery; this command says how: jangada setup")
                    .doesNotContain("kubeadm join");
            machines.installDefaults();
            assertThat(station.host().run("jangada", "status", "--timeout=120s").stdout())
                    .containsIgnoringWhitespaces("Then recover the cluster: jangada recover run --from backup:latest");
            String refusal = assertRefused(station, recover, first);
            var _ = first.shell("kubeadm reset --force");
            String installation = must(station, printed(refusal, "jangada setup"));
            assertThat(must(station, "jangada backup export --installation /tmp/exported"))
                    .contains("sh /tmp/exported/");
            assertThat(station.must("grep -rh . /tmp/exported"))
                    .contains("serviceSubnet", "authentication-config", first.address(), machines.endpoint() + ":6443");
            String installed = must(station, printed(installation, "sh /") + " " + NewMachines.PREFLIGHT);
            String lastBackup =
                    printed(installed, "jangada recover run --from backup:").replaceFirst(".*backup:(\\w+).*", "$1");
            String report = must(station, recover);

            assertThat(report)
                    .containsIgnoringWhitespaces(
                            "responds at its Service address " + SERVICE_ADDRESS,
                            "so nodes can join",
                            "ok: 1 volume was restored")
                    .doesNotContain("does not work", "failed:");
            assertThat(exec(first, "client", "/kubectl get secret login -o jsonpath={.data.password}"))
                    .isEqualTo("Y2FqdQ==");
            assertThat(exec(first, Postgres.POD, "psql -qAtc 'SELECT count(*) FROM invoices WHERE md5 = md5(n::text)'"))
                    .isEqualTo("50000\n");
            assertThat(protection(station).at("/schedule/state").asText()).isEqualTo("off");

            // The usual command for a join reads cluster-info anonymously, so the restriction is lifted for it.
            var _ = first.shell("""
                    cd /etc/kubernetes; grep -v authentication-config manifests/kube-apiserver.yaml >new.yaml; mv new.yaml manifests/kube-apiserver.yaml
                    timeout 240 sh -c 'while pgrep -a kube-apiserver | grep -q anonymous || ! kubectl --kubeconfig=admin.conf get --raw=/readyz; do sleep 2; done'
                    """);
            station.must(
                    first.shell("kubeadm token create --kubeconfig=/etc/kubernetes/admin.conf --print-join-command")
                                    .strip()
                            + " " + NewMachines.PREFLIGHT);
            // Newer releases of kubeadm return before the kubelet has registered.
            var _ = first.shell(KUBECTL + "wait --for=create --timeout=300s node/fresh3");
            assertThat(first.shell(KUBECTL + "wait --for=condition=Ready --timeout=300s --output=name nodes --all")
                            .lines())
                    .containsExactlyInAnyOrder("node/node1", "node/node2", "node/fresh3");

            assertThat(must(station, printed(report, "jangada setup") + " --yes"))
                    .doesNotContain("recover run");
            runScheduled(station);
            assertThat(must(station, "jangada backup forget --dry-run")).contains(lastBackup, "recovered etcd");
            JsonNode protection = protection(station);
            assertThat(List.of("objects", "etcd", "host-files", "volumes", "continuous-backup", "schedule"))
                    .allSatisfy(
                            row -> assertThat(protection.path(row).path("state").asText())
                                    .as(row)
                                    .isEqualTo("on"));
        }
    }

    private static Safe protectAndLose() throws IOException {
        try (VolumeLab lab = VolumeLab.start(
                options -> options.clusterConfiguration(OWN_SETTINGS).encryptedSecrets(), 1)) {
            lab.installPostgres();
            lab.importImage(PackageHost.find(".oci.tar"));
            var database = new Postgres(lab, "shop");
            database.create("local-path");
            lab.apply("shop", CLIENT);
            lab.awaitReady("shop", Postgres.POD);
            database.query("CREATE TABLE invoices AS SELECT n, md5(n::text) FROM generate_series(1, 50000) n");
            var _ = lab.cluster().host("node1").shell(RESTRICT_ANONYMOUS_ACCESS);
            PackageHost station = workstation(
                    lab.cluster().host("node1"),
                    lab.cluster().privateKey(),
                    lab.cluster().knownHosts());
            station.must("install -Dm600 /etc/kubernetes/admin.conf /root/.kube/config");
            var _ = must(
                    station,
                    "jangada setup --cluster production --yes -r /srv/backups --image localhost/jangada:"
                            + PackageHost.VERSION);
            assertThat(station.must("cat /root/.config/jangada/clusters/production/jangada.yaml"))
                    .contains("transport: jobs");
            runScheduled(station);
            return new Safe(
                    must(station, "cat /root/.config/jangada/*recovery-sheet.txt"),
                    station.must("systemctl stop 'jangada*' && tar -C /srv -c backups | base64 -w0"));
        }
    }

    /** A host with the package, an SSH key, and the keys of the hosts by their addresses. */
    private static PackageHost workstation(SystemdHost host, Path privateKey, Path knownHosts) throws IOException {
        var station = new PackageHost(host);
        station.installPackage();
        host.write("/root/.ssh/id_ed25519", Files.readString(privateKey));
        host.write("/root/.ssh/known_hosts", Files.readString(knownHosts).replaceAll("(?m)^\\w+,", ""));
        station.must("chmod 600 /root/.ssh/id_ed25519");
        return station;
    }

    private static String must(PackageHost station, String line) {
        String output = station.must(line + " 2>&1");
        System.out.printf("$ %s%n%s%n", line, output);
        return output;
    }

    /** Starts the service of the timer, which fails unless the run succeeds. */
    private static void runScheduled(PackageHost station) {
        station.must(
                "systemctl start --wait $(cd /etc/systemd/system && basename jangada-*.timer .timer).service || { journalctl -u 'jangada*'; false; }");
    }

    private static JsonNode protection(PackageHost station) throws IOException {
        return Json.mapper()
                .readTree(station.host()
                        .run("jangada", "status", "--timeout=120s", "--output=json")
                        .stdout())
                .path("protection");
    }

    /** The defaults of kubeadm differ in all that matters. */
    private static String assertRefused(PackageHost station, String recover, SystemdHost host) {
        String state =
                "find /etc/kubernetes /var/lib/jangada -type f -exec sha256sum {} + 2>&1 | sort; pidof etcd kube-apiserver";
        String before = host.shell(state);
        CommandResult refused = station.host().run("sh", "-c", recover);
        System.out.println(refused.stdout());
        assertThat(refused.exit()).isEqualTo(5);
        assertThat(refused.stdout())
                .containsIgnoringWhitespaces(
                        "--service-cluster-ip-range is 10.96.0.0/12, but the cluster in the backup had 10.233.0.0/18",
                        "--encryption-provider-config is not set",
                        "--service-account-issuer",
                        "--cluster-cidr",
                        "kubelet clusterDNS",
                        "registered as the Node fresh1",
                        "no longer valid for api.shop.test");
        assertThat(host.shell(state)).isEqualTo(before);
        return refused.stdout();
    }

    /** The last command in an output that begins like this. */
    private static String printed(String output, String beginning) {
        String line =
                output.lines().filter(text -> text.contains(beginning)).toList().getLast();
        return line.substring(line.indexOf(beginning)).strip();
    }

    private static String exec(SystemdHost host, String pod, String command) {
        Supplier<CommandResult> run = () -> host.run("sh", "-c", KUBECTL + "exec -n shop " + pod + " -- " + command);
        Wait.until(
                TIMEOUT,
                () -> run.get().exit() == 0,
                () -> new LabException(run.get().stderr()));
        return run.get().orFail();
    }
}
