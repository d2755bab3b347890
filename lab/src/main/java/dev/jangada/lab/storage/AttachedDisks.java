package dev.jangada.lab.storage;

import dev.jangada.lab.LabException;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import java.time.Duration;
import java.util.List;

/**
 * Block devices that Kubernetes attaches to the nodes with their own kernel: the storage classes {@code rbd-ext4} and {@code rbd-xfs}, with
 * snapshots, clones and {@code volumeMode: Block}. Ceph, the kernel's RBD client and the sidecars are real. The CSI driver is a stand-in.
 */
public final class AttachedDisks {
    private static final Duration DETACH_TIMEOUT = Duration.ofMinutes(10);
    private static final String DRIVER = "fake-rbd";
    private static final String STATE = "/var/lib/" + DRIVER;
    private static final String CREATE_POOL = "ceph osd pool create rbd; timeout 300 rbd pool init rbd";

    /** e2fsck does not fail for a journal that needs a replay; xfs_repair does. */
    private static final String CHECK = """
            copy=$(mktemp -u -p "$0")
            trap 'rm -f "$copy"' EXIT
            rbd export --no-progress "$1" "$copy"
            exec >&2
            if [ "$(blkid -p -s TYPE -o value "$copy")" = xfs ]; then
              xfs_repair -n -f "$copy"
            else
              e2fsck -f -n "$copy"
              ! dumpe2fs -h "$copy" | grep needs_recovery
            fi
            """;

    private final VolumeLab lab;
    private final SystemdHost server;

    private AttachedDisks(VolumeLab lab) {
        this.lab = lab;
        this.server = lab.cluster().host("node1");
    }

    /** Starts Ceph on the control plane node, and adds so many nodes with their own kernel. */
    public static AttachedDisks install(VolumeLab lab, int nodes) {
        var disks = new AttachedDisks(lab);
        SystemdHost server = disks.server;
        var _ = server.run(
                        "sh",
                        "-c",
                        VolumeLab.resource("install-ceph") + CREATE_POOL,
                        "install-ceph",
                        lab.cluster().share("ceph"),
                        server.address(),
                        VolumeLab.CEPH_DATA)
                .orFail();
        var driver = new CsiDriver(lab, DRIVER, List.of(server.address() + ":6789"));
        driver.startController();
        driver.startSidecar("csi-attacher");
        lab.addKernelNodes(nodes).forEach(driver::register);
        return disks;
    }

    /** The names of all images, which are those of their PVs and snapshots. */
    public List<String> images() {
        return server.shell("rbd ls").lines().toList();
    }

    /** Destroys all volumes and snapshots. Their objects stay, and new ones can be provisioned. */
    public void loseAll() {
        var _ = server.shell("ceph osd pool rm rbd rbd --yes-i-really-really-mean-it; " + CREATE_POOL);
    }

    /** Destroys one volume. If its node has lost its power, Ceph needs half a minute to notice that. */
    public void lose(String volume) {
        var _ = server.run("timeout", "120", "sh", "-c", "until rbd rm --no-progress \"$0\"; do sleep 3; done", volume)
                .orFail();
    }

    /** Waits until a PV is attached to no node. */
    public void awaitDetached(String volume) {
        Wait.until(
                DETACH_TIMEOUT,
                () -> !lab.cluster()
                        .api()
                        .get("/apis/storage.k8s.io/v1/volumeattachments")
                        .findValuesAsText("persistentVolumeName")
                        .contains(volume),
                () -> new LabException(volume + " stays attached; held: " + held() + "\n" + lab.diagnosis()));
    }

    /** The PVs that were ever in use on a node after the kubelet had unmounted them. */
    public List<String> held() {
        return lab.cluster().kernelHosts().stream()
                .flatMap(node -> node.shell("f=" + STATE + "/held; [ ! -e $f ] || cat $f")
                        .lines())
                .distinct()
                .toList();
    }

    /**
     * Checks the file system of a PV that is detached.
     *
     * @throws LabException if it has errors, or was not unmounted cleanly
     */
    public void checkFileSystem(String volume) {
        var _ = server.run("sh", "-ec", CHECK, VolumeLab.CEPH_DATA, volume).orFail();
    }
}
