package dev.jangada.lab.hosts;

import dev.jangada.lab.hosts.FirstFiles.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A service of systemd with members of etcd on the masters: its environment, and the unit for {@code etcd_deployment_type: host}. */
enum EtcdService {
    /** What Kubernetes stores. */
    MAIN("etcd", "", 2379, 2380, "k8s_etcd"),
    /** Its events alone, if they are kept apart: {@code etcd_events_cluster_enabled}. */
    EVENTS("etcd-events", "-events", 2383, 2382, "k8s_events_etcd");

    /** Starts etcd again without its check of the other members' data; until the next boot, or until {@link #START_AS_USUAL}. */
    static final String START_AT_ONCE = """
            mkdir -p /run/systemd/system/etcd.service.d
            echo ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=false >/run/start-at-once.env
            printf '[Service]\\nEnvironmentFile=/run/start-at-once.env\\n' >/run/systemd/system/etcd.service.d/lab.conf
            systemctl daemon-reload
            systemctl restart --no-block etcd
            """;

    /** Lets the next start be as the files of the host say. */
    static final String START_AS_USUAL = """
            rm -r /run/systemd/system/etcd.service.d /run/start-at-once.env
            systemctl daemon-reload
            """;

    private final String service;
    private final String suffix;
    private final int clientPort;
    private final int peerPort;
    private final String token;

    EtcdService(String service, String suffix, int clientPort, int peerPort, String token) {
        this.service = service;
        this.suffix = suffix;
        this.clientPort = clientPort;
        this.peerPort = peerPort;
        this.token = token;
    }

    String clientUrl(Node node) {
        return "https://" + node.address() + ":" + clientPort;
    }

    private String peerUrl(Node node) {
        return "https://" + node.address() + ":" + peerPort;
    }

    /** Writes its environment, {@code /etc/etcd.env} or {@code /etc/etcd-events.env}, and makes its data directory. */
    void writeEnvironment(Node node, List<Node> members, FirstFiles files) {
        files.file("/etc/" + service + ".env", 0640, Owner.ROOT, environment(node, members));
        files.directory("/var/lib/" + service, 0700, Owner.ROOT);
    }

    String unitFile() {
        return "/etc/systemd/system/" + service + ".service";
    }

    void writeUnit(FirstFiles files) {
        files.file(unitFile(), 0644, Owner.ROOT, """
                [Unit]
                Description=etcd
                After=network.target

                [Service]
                Type=notify
                User=root
                EnvironmentFile=/etc/%s.env
                ExecStart=/usr/local/bin/etcd
                NotifyAccess=all
                Restart=always
                RestartSec=10s
                LimitNOFILE=40000

                [Install]
                WantedBy=multi-user.target
                """.formatted(service));
    }

    private String environment(Node node, List<Node> members) {
        String member = ExternalEtcd.CERTIFICATES + "member-" + node.name();
        String admin = ExternalEtcd.CERTIFICATES + "admin-" + node.name();
        String local = "https://127.0.0.1:" + clientPort;
        var lines = new ArrayList<>(List.of("# Environment file for etcd " + Versions.ETCD.substring(1)));
        lines.add("ETCD_DATA_DIR=/var/lib/" + service);
        lines.add("ETCD_ADVERTISE_CLIENT_URLS=" + clientUrl(node));
        lines.add("ETCD_INITIAL_ADVERTISE_PEER_URLS=" + peerUrl(node));
        lines.add("ETCD_INITIAL_CLUSTER_STATE=new");
        lines.add("");
        lines.add("ETCD_METRICS=basic");
        lines.add("ETCD_LISTEN_CLIENT_URLS=" + clientUrl(node) + "," + local);
        lines.addAll(List.of("ETCD_ELECTION_TIMEOUT=5000", "ETCD_HEARTBEAT_INTERVAL=250"));
        lines.add("ETCD_INITIAL_CLUSTER_TOKEN=" + token);
        lines.add("ETCD_LISTEN_PEER_URLS=" + peerUrl(node));
        lines.add("ETCD_NAME=" + node.member() + suffix);
        lines.add("ETCD_PROXY=off");
        lines.add("ETCD_INITIAL_CLUSTER="
                + members.stream()
                        .map(each -> each.member() + suffix + "=" + peerUrl(each))
                        .collect(Collectors.joining(",")));
        lines.addAll(List.of("ETCD_AUTO_COMPACTION_RETENTION=8", "ETCD_SNAPSHOT_COUNT=100000"));
        lines.addAll(List.of("ETCD_QUOTA_BACKEND_BYTES=2147483648", "ETCD_MAX_REQUEST_BYTES=1572864"));
        lines.addAll(List.of("ETCD_LOG_LEVEL=info", "ETCD_MAX_SNAPSHOTS=5", "ETCD_MAX_WALS=5"));
        lines.addAll(List.of("", "# TLS settings"));
        for (String side : List.of("ETCD_", "ETCD_PEER_")) {
            lines.add(side + "TRUSTED_CA_FILE=" + ExternalEtcd.CERTIFICATES + "ca.pem");
            lines.add(side + "CERT_FILE=" + member + ".pem");
            lines.add(side + "KEY_FILE=" + member + "-key.pem");
            lines.add(side + "CLIENT_CERT_AUTH=" + (side.equals("ETCD_") ? "true" : "True"));
            lines.add("");
        }
        lines.addAll(List.of("# CLI settings", "ETCDCTL_ENDPOINTS=" + local));
        lines.add("ETCDCTL_CACERT=" + ExternalEtcd.CERTIFICATES + "ca.pem");
        lines.add("ETCDCTL_KEY=" + admin + "-key.pem");
        lines.add("ETCDCTL_CERT=" + admin + ".pem");
        lines.addAll(List.of("", "ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=True"));
        lines.addAll(List.of("", "ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL=5s"));
        return String.join("\n", lines) + "\n";
    }
}
