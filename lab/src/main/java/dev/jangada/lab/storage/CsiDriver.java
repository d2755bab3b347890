package dev.jangada.lab.storage;

import dev.jangada.lab.LabException;
import dev.jangada.lab.LabHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import java.time.Duration;
import java.util.List;

/**
 * Runs {@code lab/tools/storage/fake-csi} and the real sidecars as systemd services.
 *
 * @param name that of its manifests, and of its directory in {@code /var/lib}
 * @param options the last arguments of the driver
 */
record CsiDriver(VolumeLab lab, String name, List<String> options) {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Creates its classes, and starts what provisions volumes and snapshots on {@code node1}. */
    void startController() {
        lab.kubectl(
                "apply",
                "--server-side",
                "--kustomize",
                Parts.path("snapshot-crds").toString());
        lab.kubectl(
                "wait", "crd", "--all", "--for=condition=Established", "--timeout=" + START_TIMEOUT.toSeconds() + "s");
        lab.apply("default", VolumeLab.resource(name + ".yaml"));
        startDriver(lab.cluster().host("node1"));
        startSidecar("csi-provisioner");
        // If a snapshot is deleted while the driver creates it, the sidecar may only notice at its next resync, by
        // default after 15 minutes.
        startSidecar("csi-snapshotter", "--resync-period=30s");
        lab.startService("snapshot-controller", VolumeLab.KUBECONFIG);
    }

    void startSidecar(String part, String... arguments) {
        startBeside(lab.cluster().host("node1"), part, VolumeLab.KUBECONFIG + " " + String.join(" ", arguments));
    }

    /** Lets a node mount its volumes. */
    void register(LabHost node) {
        startDriver(node);
        startBeside(
                node,
                "csi-node-driver-registrar",
                "--kubelet-registration-path=" + socket()
                        + " --plugin-registration-path=/var/lib/kubelet/plugins_registry");
        Wait.until(
                START_TIMEOUT,
                () -> lab.cluster()
                        .api()
                        .get("/apis/storage.k8s.io/v1/csinodes/" + node.name())
                        .findValuesAsText("name")
                        .contains(name + ".lab.test"),
                () -> new LabException("the CSI driver is not registered:\n" + node.shell("journalctl --lines=30")));
    }

    private void startDriver(LabHost host) {
        lab.startService(host, name, "fake-csi", socket(), "/var/lib/" + name, host.name(), String.join(" ", options));
    }

    private void startBeside(LabHost host, String part, String arguments) {
        lab.startService(host, name + "-" + part, part, "--csi-address=" + socket(), arguments);
    }

    private String socket() {
        return "/var/lib/kubelet/plugins/" + name + "/csi.sock";
    }
}
