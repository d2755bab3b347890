package dev.jangada.lab.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Predicate;

/** The inventory of a cluster as Kubespray has it: {@code hosts.yaml}, {@code artifacts} and, unless kubeadm installed it, {@code group_vars}. */
final class Inventory {

    private final Path folder;

    Inventory(Path cluster, List<Node> nodes, Layout layout, SshFiles ssh, String kubeconfig) {
        this.folder = cluster.resolve("inventory");
        var hosts = new StringBuilder("all:\n  vars:\n    ansible_user: root\n");
        hosts.append("    ansible_ssh_private_key_file: ")
                .append(ssh.privateKey())
                .append('\n');
        hosts.append("    ansible_ssh_common_args: -o UserKnownHostsFile=").append(ssh.knownHosts());
        hosts.append("\n  hosts:\n");
        for (Node node : nodes) {
            hosts.append("    %s:\n      ansible_host: %2$s\n      ip: %2$s\n      access_ip: %2$s\n"
                    .formatted(node.name(), node.address()));
            if (node.master() && layout != Layout.KUBEADM) {
                hosts.append("      etcd_member_name: ").append(node.member()).append('\n');
            }
        }
        hosts.append("  children:\n");
        group(hosts, "kube_control_plane", nodes, Node::master);
        group(hosts, "etcd", nodes, Node::master);
        group(
                hosts,
                "kube_node",
                nodes,
                node -> !node.master() || nodes.stream().allMatch(Node::master));
        hosts.append("    k8s_cluster:\n      children:\n        kube_control_plane:\n        kube_node:\n");
        write("hosts.yaml", hosts.toString());
        if (layout != Layout.KUBEADM) {
            writeVariables(layout);
        }
        write("artifacts/admin.conf", kubeconfig);
        try {
            Files.setPosixFilePermissions(kubeconfig(), PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeVariables(Layout layout) {
        write("group_vars/all/all.yml", "---\nbin_dir: /usr/local/bin\n");
        write(
                "group_vars/all/etcd.yml",
                "---\netcd_data_dir: /var/lib/etcd\netcd_deployment_type: " + layout.deploymentType() + "\n");
        write("group_vars/k8s_cluster/k8s-cluster.yml", """
                ---
                kube_config_dir: /etc/kubernetes
                kube_cert_dir: "{{ kube_config_dir }}/ssl"
                kube_network_plugin: calico
                kube_service_addresses: 10.233.0.0/18
                kube_pods_subnet: 10.233.64.0/18
                cluster_name: cluster.local
                dns_domain: "{{ cluster_name }}"
                credentials_dir: "{{ inventory_dir }}/credentials"
                kubeconfig_localhost: true
                """);
    }

    Path kubeconfig() {
        return folder.resolve("artifacts/admin.conf");
    }

    private static void group(StringBuilder text, String name, List<Node> nodes, Predicate<Node> wanted) {
        text.append("    ").append(name).append(":\n      hosts:\n");
        nodes.stream()
                .filter(wanted)
                .forEach(node -> text.append("        ").append(node.name()).append(":\n"));
    }

    private void write(String name, String content) {
        try {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path file() {
        return folder.resolve("hosts.yaml");
    }
}
