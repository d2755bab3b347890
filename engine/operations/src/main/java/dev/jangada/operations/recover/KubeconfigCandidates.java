package dev.jangada.operations.recover;

import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.recovery.proof.WorkingKubeconfig;
import dev.jangada.settings.TrustedWriters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the kubeconfig files that may reach a recovered cluster. */
public final class KubeconfigCandidates {

    private KubeconfigCandidates() {}

    /** The kubeconfig that kubectl and Jangada would use, and the one that Kubespray has left beside the inventory. */
    public static List<KubeconfigContext> of(ClusterAccess access, Optional<Path> inventory) {
        var found = new ArrayList<KubeconfigContext>();
        Optional<String> variable = access.user().variable("KUBECONFIG");
        Optional<Path> own = access.kubeconfig();
        if (own.isEmpty() && variable.isEmpty()) {
            own = access.user()
                    .variable("HOME")
                    .map(home -> Path.of(home, ".kube", "config"))
                    .filter(Files::exists);
        }
        if (own.isPresent() || variable.isPresent()) {
            String name = own.map(Path::toString).orElseGet(variable::orElseThrow);
            found.add(new KubeconfigContext(
                    own, access.kubeAccess(name, Optional.empty()).context(), name));
        }
        if (inventory.isPresent()) {
            Path admin = adminKubeconfig(inventory.get());
            boolean isOwn =
                    own.isPresent() && own.get().toAbsolutePath().normalize().equals(admin);
            // A kubeconfig can name programs to run.
            if (Files.exists(admin)
                    && !isOwn
                    && TrustedWriters.ofThisUser(access.user().environment())
                            .untrusted(admin)
                            .isEmpty()) {
                found.add(WorkingKubeconfig.context(admin));
            }
        }
        return found;
    }

    private static Path adminKubeconfig(Path inventory) {
        Path artifacts =
                Files.isDirectory(inventory) ? inventory.resolve("artifacts") : inventory.resolveSibling("artifacts");
        return artifacts.resolve("admin.conf").toAbsolutePath().normalize();
    }
}
