package dev.jangada.lab.kubespray;

import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.SystemdHost;
import java.nio.file.Path;

/** Boots the mirror and the hosts of a {@link KubesprayLab} from their disks. */
final class HostBooter {

    private HostBooter() {}

    static void bootAll(KubesprayLab lab, HostNetwork network, boolean detached) {
        for (String name : lab.hosts()) {
            Path folder = lab.folder().resolve(name);
            var _ = SystemdHost.start(
                    folder,
                    host -> {
                        host.connected(network, name, lab.address(name));
                        if (name.equals(KubesprayLab.MIRROR)) {
                            host.shown(lab.built("mirror"), "/srv/mirror");
                        } else {
                            host.containers().programs(lab.built("host")).kept(varLib(folder), "/var/lib");
                        }
                    },
                    detached);
        }
    }

    /** A host's {@code /var/lib}: containerd cannot keep its overlays on an overlay, and reset.yml cannot delete a mount point in it. */
    static Path varLib(Path hostFolder) {
        return hostFolder.resolve("var-lib");
    }
}
