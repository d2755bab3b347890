package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The archive, the Debian package and the image each back up a cluster and restore a deleted namespace, on a host without Java. */
@Tag("nightly")
@Tag("packages")
@Tag("lab")
@Tag("root")
@Timeout(1200)
final class EachPackageTest {
    @Test
    void eachPackageBacksUpAndRestores() throws IOException {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(1).kubernetes().disk(2_048))) {
            var node1 = new PackageHost(cluster.host("node1"));
            node1.must(
                    "install -Dm600 /etc/kubernetes/admin.conf /srv/kubeconfig; (umask 077; echo 'a senha do farol' >/srv/passphrase)");

            node1.take(".tar.gz", "tar", "-xz", "-C", "/opt");
            backUpAndRestore(node1, "archive", "/opt/jangada-*/bin/jangada");
            node1.must("rm -r /opt/jangada-*");

            node1.installPackage();
            assertThat(node1.must("dpkg-query --show --showformat='${Version}' jangada"))
                    .isEqualTo(PackageHost.VERSION.replace('-', '~'));
            backUpAndRestore(node1, "deb", "jangada");
            node1.must("dpkg --purge jangada");

            node1.take(".oci.tar", "ctr", "--namespace", "k8s.io", "images", "import", "-");
            node1.must("chown -R 65532 /srv");
            backUpAndRestore(
                    node1,
                    "image",
                    "ctr --namespace k8s.io run --rm --net-host --mount type=bind,src=/srv,dst=/srv,options=rbind:rw"
                            + " localhost/jangada:" + PackageHost.VERSION + " jangada-$RANDOM jangada");
        }
    }

    private static void backUpAndRestore(PackageHost node1, String name, String jangada) {
        String repository = " -r /srv/" + name + " --password-file /srv/passphrase";
        String cluster = " --kubeconfig /srv/kubeconfig";
        assertThat(node1.must(jangada + " --version")).startsWith("jangada " + PackageHost.VERSION + " (commit ");
        node1.must(
                "kubectl create namespace %1$s && kubectl create secret generic login -n %1$s --from-literal=user=%1$s"
                        .formatted(name));

        node1.must(jangada + " repository init" + repository);
        System.out.println(
                node1.must(jangada + " backup create --cluster production" + repository + cluster + " 2>&1"));
        node1.must("kubectl delete namespace " + name);
        System.out.println(node1.must(
                jangada + " restore --from backup:latest --yes -n " + name + repository + cluster + " 2>&1"));

        assertThat(node1.must("kubectl get secret login -n " + name + " -o 'jsonpath={.data.user}' | base64 -d"))
                .isEqualTo(name);
    }
}
