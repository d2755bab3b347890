package dev.jangada.lab.hosts;

import dev.jangada.lab.hosts.FirstFiles.Owner;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * etcd as a service of systemd, as Kubespray 2.31 leaves it: its environment, certificates, unit and tools. For kubeadm it is external.
 */
final class ExternalEtcd {

    static final String CERTIFICATES = "/etc/ssl/etcd/ssl/";
    static final String TRUSTED_CAS = "/usr/local/share/ca-certificates";
    private static final String TOOLS = "/usr/local/bin/";

    private final List<Node> members;
    private final Layout layout;
    private final boolean events;
    private final Authority authority = Authority.create("etcd-ca");
    /** File names without {@code .pem}. Every member has the keys of all. */
    private final Map<String, Identity> identities = new LinkedHashMap<>();

    ExternalEtcd(List<Node> members, Layout layout, boolean events) {
        this.members = members;
        this.layout = layout;
        this.events = events;
        var names = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1", "etcd.kube-system.svc.cluster.local"));
        names.addAll(List.of("etcd.kube-system.svc", "etcd.kube-system", "etcd"));
        members.forEach(member -> names.addAll(List.of(member.name(), member.address())));
        String[] hosts = names.toArray(String[]::new);
        identities.put("ca", authority.self());
        for (Node member : members) {
            for (String use : List.of("admin", "member", "node")) {
                identities.put(use + "-" + member.name(), authority.peer("etcd-" + use + "-" + member.name(), hosts));
            }
        }
    }

    Authority authority() {
        return authority;
    }

    Identity admin(Node node) {
        return Objects.requireNonNull(identities.get("admin-" + node.name()));
    }

    void write(Node node, FirstFiles files) {
        files.directory("/etc/ssl/etcd", 0700, Owner.ETCD_FILES).directory(CERTIFICATES, 0700, Owner.ETCD_FILES);
        // openssl creates the files on the first host, and Ansible copies them to the others.
        boolean first = node.equals(members.getFirst());
        Owner owner = first ? Owner.ROOT : Owner.ETCD_FILES;
        identities.forEach((name, identity) -> {
            files.file(CERTIFICATES + name + ".pem", first ? 0644 : 0640, owner, identity.certificatePem());
            files.file(CERTIFICATES + name + "-key.pem", first ? 0600 : 0640, owner, identity.keyPem());
        });
        files.file(
                TRUSTED_CAS + "/etcd-ca.crt", 0640, Owner.ROOT, authority.self().certificatePem());
        EtcdService.MAIN.writeEnvironment(node, members, files);
        if (events) {
            EtcdService.EVENTS.writeEnvironment(node, members, files);
            EtcdService.EVENTS.writeUnit(files);
        }
        files.file(TOOLS + "etcdctl.sh", 0755, Owner.ROOT, """
                #!/bin/bash
                # Ansible managed

                etcdctl \\
                  --cacert %1$sca.pem \\
                  --cert %1$sadmin-%2$s.pem \\
                  --key %1$sadmin-%2$s-key.pem "$@"
                """.formatted(CERTIFICATES, node.name()));
        if (layout == Layout.DOCKER) {
            docker(node, files);
        } else {
            EtcdService.MAIN.writeUnit(files);
        }
    }

    private static void docker(Node node, FirstFiles files) {
        files.file("/etc/systemd/system/etcd.service", 0644, Owner.ROOT, """
                [Unit]
                Description=etcd docker wrapper
                Wants=docker.socket
                After=docker.service

                [Service]
                User=root
                PermissionsStartOnly=true
                EnvironmentFile=-/etc/etcd.env
                ExecStart=/usr/local/bin/etcd
                ExecStartPre=-/usr/bin/docker rm -f %1$s
                ExecStop=/usr/bin/docker stop %1$s
                Restart=always
                RestartSec=15s
                TimeoutStartSec=30s

                [Install]
                WantedBy=multi-user.target
                """.formatted(node.member()));
        files.file(TOOLS + "etcd", 0750, Owner.ROOT, """
                #!/bin/bash
                /usr/bin/docker run \\
                  --restart=on-failure:5 \\
                  --env-file=/etc/etcd.env \\
                  --net=host \\
                  -v /etc/ssl/certs:/etc/ssl/certs:ro \\
                  -v /etc/ssl/etcd/ssl:/etc/ssl/etcd/ssl:ro \\
                  -v /var/lib/etcd:/var/lib/etcd:rw \\
                  --memory=0 \\
                  --blkio-weight=1000 \\
                  --name=%s \\
                  quay.io/coreos/etcd:%s \\
                  /usr/local/bin/etcd \\
                  "$@"
                """.formatted(node.member(), Versions.ETCD));
        files.link("/usr/bin/docker", "fake-docker");
    }

    String certificates() {
        return "/etc/ssl/etcd/ssl";
    }

    List<String> apiServerFlags(Node node) {
        String own = CERTIFICATES + "node-" + node.name();
        var flags = new ArrayList<>(List.of(
                "--etcd-cafile=" + CERTIFICATES + "ca.pem",
                "--etcd-certfile=" + own + ".pem",
                "--etcd-keyfile=" + own + "-key.pem",
                "--etcd-servers=" + servers(EtcdService.MAIN, ",")));
        if (events) {
            flags.add("--etcd-servers-overrides=/events#" + servers(EtcdService.EVENTS, ";"));
        }
        return flags;
    }

    private String servers(EtcdService service, String between) {
        return members.stream().map(service::clientUrl).collect(Collectors.joining(between));
    }

    String kubeadmConfiguration() {
        return """
                  external:
                      endpoints:
                %1$s
                      caFile: %2$sca.pem
                      certFile: %2$snode-%3$s.pem
                      keyFile: %2$snode-%3$s-key.pem
                """.stripTrailing().formatted(
                members.stream()
                        .map(member -> "      - \"" + member.clientUrl() + "\"")
                        .collect(Collectors.joining("\n")),
                CERTIFICATES,
                members.getFirst().name());
    }
}
