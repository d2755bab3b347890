package dev.jangada.cli.kubespray;

import static dev.jangada.cli.kubespray.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.kubespray.KubesprayLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster with encrypted Secrets, its own Service range and a volume is lost with its workstation. The new hosts have other names and
 * addresses, and only the repository and the recovery sheet remain.
 */
final class TotalLoss implements Scenario {

    private static final String OWN_SETTINGS = """
            kube_encrypt_secret_data: true
            kube_service_addresses: 10.240.0.0/18
            """;

    /** The hosts of the lab that replace node1 and node2. */
    private static final String NEW_CONTROL_PLANE = "node4";

    private static final String NEW_WORKER = "node5";

    private final KubesprayLab lab;
    private final Workstation lost;
    private final Path newHome;
    private final Workstation admin;

    TotalLoss(KubesprayLab lab) {
        this.lab = lab;
        this.lost = new Workstation(lab);
        this.newHome = lab.folder().resolve("new-home");
        this.admin = new Workstation(lab, newHome, ".config/jangada/clusters/shop");
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("install", this::install),
                new Step("protect", this::protect),
                new Step("lose", this::lose),
                new Step("settings", this::restoreSettings),
                new Step("reinstall", this::reinstall),
                new Step("recover", this::recover),
                new Step("check", this::checkApplication),
                new Step("protect-again", this::protectAgain),
                new Step("join", this::join));
    }

    @Override
    public void afterBoot(String step) {
        if (step.equals("protect")) {
            lost.awaitApiServer();
        } else if (!List.of("install", "lose", "settings", "reinstall").contains(step)) {
            await("the API server is ready", () -> kubectl("get --raw=/readyz").exit() == 0);
        }
    }

    private void install() throws IOException {
        lost.init("node1", lab.kubernetesVersions().getLast());
        lost.writeInventory(List.of("node1"), List.of("node2"));
        Files.writeString(lost.file("inventory/group_vars/all.yml"), OWN_SETTINGS, StandardOpenOption.APPEND);
        lost.jangada("cluster", "install", "--yes");
    }

    private void protect() throws IOException {
        lab.run("node2", "mkdir -p /srv/orders && seq 50000 > /srv/orders/numbers")
                .orFail();
        Path manifest = Files.writeString(lost.file("shop.yaml"), application(lab.address(KubesprayLab.MIRROR)));
        lost.kubectl("apply", "-f", manifest.toString()).orFail();
        lost.kubectl("wait", "--for=condition=Ready", "--timeout=5m", "pod/shop")
                .orFail();
        lost.jangada(
                "setup",
                "--yes",
                "--no-schedule",
                "-r",
                lab.folder().resolve("backups").toString());
    }

    private static String application(String registry) {
        return """
            {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: caju}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: orders}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
              local: {path: /srv/orders},
              nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node2]}]}]}}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders},
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: orders}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {volumes: [{name: orders, persistentVolumeClaim: {claimName: orders}}],
              containers: [{name: shop, image: "%s/pause:3.10", volumeMounts: [{name: orders, mountPath: /orders}]}]}}
            """.formatted(registry);
    }

    private void lose() throws IOException {
        try (Stream<Path> files = Files.walk(lab.home())) {
            Files.move(
                    files.filter(file -> file.toString().endsWith("recovery-sheet.txt"))
                            .findFirst()
                            .orElseThrow(),
                    kept("sheet"));
        }
        for (String host : List.of("node1", "node2")) {
            // The connection ends with the host. If the lab boots it again, it must not rejoin.
            var _ = lab.run(
                    host, "systemctl disable etcd; systemctl disable kubelet containerd; systemctl poweroff --force");
        }
        String script =
                "mkdir -m 700 \"$2\" && cp -a \"$1/.ssh\" \"$2\" && find \"$1\" -mindepth 1 -maxdepth 1 ! -name .ssh -exec rm -r {} +";
        CommandResult.of(List.of("sh", "-c", script, "sh", lab.home().toString(), newHome.toString()), new byte[0])
                .orFail();
    }

    private void restoreSettings() throws IOException {
        String sheet = Files.readString(kept("sheet"));
        Path passphrase = Files.writeString(
                kept("passphrase"),
                sheet.lines()
                        .filter(line -> line.matches(" {4}\\S+"))
                        .findFirst()
                        .orElseThrow()
                        .strip());
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        String output = admin.follow(
                sheet,
                "jangada setup -r",
                "--yes",
                "--no-schedule",
                "--password-file=" + passphrase,
                "--ssh-key=" + newHome.resolve(".ssh/id_ed25519"),
                "--address=node1=" + lab.address(NEW_CONTROL_PLANE),
                "--address=node2=" + lab.address(NEW_WORKER));
        Files.writeString(kept("after-setup"), output);
        // The lab has no internet. Without a terminal, the user confirms these keys by removing their comment signs.
        for (String key : List.of("directory", "packages", "mirror")) {
            assertThat(output).contains("kubespray." + key + ": ");
            admin.replace("jangada.yaml", "# " + key + ": ", key + ": ");
        }
    }

    private void reinstall() throws IOException {
        Files.writeString(
                kept("after-install"),
                admin.follow(Files.readString(kept("after-setup")), "jangada cluster install", "--yes"));
    }

    private void recover() throws IOException {
        String report = admin.follow(Files.readString(kept("after-install")), "jangada recover run", "--yes");
        Files.writeString(kept("report"), report);
        assertThat(report)
                .containsIgnoringWhitespaces("responds at its Service address 10.240.0.1", "ok: 1 volume was restored")
                .doesNotContain("does not work", "failed:");
    }

    private void checkApplication() {
        assertThat(kubectl("get secret login -o jsonpath={.data.password}").orFail())
                .isEqualTo("Y2FqdQ==");
        await(
                "the Pod runs on the new worker",
                () -> lab.run(NEW_WORKER, "crictl ps --name shop | grep Running")
                                .exit()
                        == 0);
        lab.run(NEW_WORKER, "seq 50000 | cmp - /srv/orders/numbers").orFail();
        // CoreDNS is ready only after it has read the Services, with its token and through the Service address.
        kubectl("-n kube-system rollout restart deployment/coredns").orFail();
        await(
                "CoreDNS is ready",
                () -> kubectl("-n kube-system rollout status deployment/coredns --timeout=20s")
                                .exit()
                        == 0);
    }

    private void protectAgain() throws IOException {
        assertThat(admin.follow(Files.readString(kept("report")), "jangada setup", "--yes", "--no-schedule"))
                .doesNotContain("recover run");
        admin.jangada("backup", "create");
        admin.jangada("backup", "verify");
    }

    private void join() throws IOException {
        String inventory = "files/inventory/hosts.yaml";
        admin.replace(
                inventory,
                "  children:\n    kube_control_plane",
                "    node3: {ansible_host: %s}\n  children:\n    kube_control_plane".formatted(lab.address("node3")));
        admin.replace(inventory, "node2: {}", "node2: {}, node3: {}");
        admin.jangada("cluster", "scale", "--yes");
        assertThat(kubectl("wait --for=condition=Ready --timeout=60s --output=name nodes --all")
                        .orFail()
                        .lines())
                .containsExactly("node/node1", "node/node2", "node/node3");
    }

    private CommandResult kubectl(String arguments) {
        return lab.run(NEW_CONTROL_PLANE, "kubectl --kubeconfig=/etc/kubernetes/admin.conf " + arguments);
    }

    /** A file that outlasts the workstation, and passes a result to a later step. */
    private Path kept(String name) {
        return lab.folder().resolve(name);
    }
}
