package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Real applications with Pods on two nodes. Those reach each other only with the network of their hosts, so each has a StatefulSet and a port
 * of its own.
 */
record ReplicatedStores(VolumeLab lab, String namespace) {

    private static final String DATABASES_IMAGE = "lab.test/databases:1";
    private static final List<String> NODES = List.of("node1", "node2", "node2");

    enum Store {
        /** PostgreSQL with two standbys, and the Pod {@code web-0}, which writes a file and then a row for it. */
        SHOP(15000),
        MONGO(16000),
        ETCD(17000);

        private final int firstPort;

        Store(int firstPort) {
            this.firstPort = firstPort;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private String address(int member, int firstPort) {
        return lab.cluster().host(NODES.get(member)).address() + ":" + (firstPort + member);
    }

    private String postgres(int member) {
        return "postgresql://" + address(member, Store.SHOP.firstPort) + "/postgres";
    }

    /** @param firstClass the storage class of the member on node1 */
    void create(Store store, String firstClass) {
        for (int member = 0; member < NODES.size(); member++) {
            createPod(
                    store.label() + member,
                    store.label(),
                    NODES.get(member),
                    member == 0 ? firstClass : "local-path",
                    server(store, member));
        }
        if (store == Store.SHOP) {
            createPod("web", store.label(), "node2", "local-path", shell(Postgres.IMAGE, "exec sleep 1d"));
        }
        if (store != Store.ETCD) {
            var _ = await(store, "form");
        }
    }

    private String server(Store store, int member) {
        int port = store.firstPort + member;
        return switch (store) {
            case SHOP ->
                shell(
                        Postgres.IMAGE,
                        "export PGDATA=/data/pg; until [ -e $PGDATA/PG_VERSION ]; do %s || sleep 2; done; chmod 700 $PGDATA; exec postgres -k /tmp -h '*' -p %d -c wal_keep_size=16MB -c jit=off"
                                .formatted(
                                        member == 0
                                                ? "initdb --no-sync --no-locale --wal-segsize=1 && printf 'host %s all all trust\\\\n' all replication >>$PGDATA/pg_hba.conf"
                                                : "pg_basebackup --no-sync -R -c fast -D $PGDATA -d " + postgres(0),
                                        port));
            case MONGO ->
                shell(
                        DATABASES_IMAGE,
                        "exec mongod --dbpath /data --bind_ip_all --port " + port
                                + " --replSet set --oplogSize 20 --quiet --wiredTigerCacheSizeGB 0.25"
                                + " --wiredTigerEngineConfigString 'log=(file_max=2MB,prealloc=false)' --setParameter diagnosticDataCollectionEnabled=false");
            case ETCD ->
                ("image: '%s', command: [etcd, --name=m%d, --data-dir=/data/etcd, '--listen-client-urls=http://%s', '--advertise-client-urls=http://%3$s',"
                                + " '--listen-peer-urls=http://%s', '--initial-advertise-peer-urls=http://%4$s', '--initial-cluster=%s']")
                        .formatted(
                                lab.kubectl(
                                        "get",
                                        "pod",
                                        "etcd-node1",
                                        "-n",
                                        "kube-system",
                                        "--output=jsonpath={.spec.containers[0].image}"),
                                member,
                                address(member, store.firstPort),
                                address(member, store.firstPort + 100),
                                IntStream.range(0, NODES.size())
                                        .mapToObj(i -> "m" + i + "=http://" + address(i, store.firstPort + 100))
                                        .collect(Collectors.joining(",")));
        };
    }

    static String shell(String image, String script) {
        return "image: '%s', command: [sh, -c, \"%s\"]".formatted(image, script);
    }

    /** Creates the Pod {@code NAME-0} with the PVC {@code data-NAME-0}. */
    void createPod(String name, String group, String node, String storageClass, String container) {
        lab.apply(namespace, """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %s}
                spec:
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}, annotations: {jangada.dev/pause: 'true', jangada.dev/pause-group: '%s'}}
                    spec:
                      nodeSelector: {kubernetes.io/hostname: %s}
                      hostNetwork: true
                      terminationGracePeriodSeconds: 0
                      securityContext: {fsGroup: 999}
                      containers: [{name: main, %s, volumeMounts: [{name: data, mountPath: /data}]}]
                  volumeClaimTemplates:
                    - {metadata: {name: data}, spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """.formatted(name, group, node, container, storageClass));
    }

    /** Starts the Pod with the clients of MongoDB and etcd. */
    static void createClients(VolumeLab lab) throws IOException {
        lab.apply(
                "default",
                "---\n{apiVersion: v1, kind: Pod, metadata: {name: clients}, spec: {hostNetwork: true, containers: [{name: main, %s}]}}\n"
                        .formatted(shell(DATABASES_IMAGE, "exec sleep 1d")));
        lab.awaitReady("default", "clients");
        String script =
                Files.readString(PackageHost.ROOT.resolve("dist/src/test/resources/dev/jangada/dist/stores.py"));
        var _ = lab.tryKubectl(script, "exec", "-i", "clients", "--", "sh", "-c", "cat >/tmp/stores.py")
                .orFail();
    }

    /** The script for an action of {@code stores.py}. */
    private String script(Store store, String action) {
        if (store != Store.SHOP) {
            return "python3 /tmp/stores.py %s %s %s %s %s"
                    .formatted(
                            store.label(),
                            action,
                            address(0, store.firstPort),
                            address(1, store.firstPort),
                            address(2, store.firstPort));
        }
        String psql = "psql -qAt -v ON_ERROR_STOP=1 ";
        String upload =
                "read id </proc/sys/kernel/random/uuid; echo photo >/data/$id; echo \"INSERT INTO photos VALUES ('$id');\";";
        return switch (action) {
            case "form" -> psql + postgres(0) + " -c 'CREATE TABLE photos (id text)'";
            case "add" -> "{ " + upload + " } | " + psql + postgres(0);
            case "write" -> "while sleep 0.05; do " + upload + " done | " + psql + postgres(0);
            case "term" -> psql + postgres(0) + " -c 'SELECT pid FROM pg_stat_replication ORDER BY 1'";
            default ->
                "i=0; for url in %s %s %s; do %s $url -c 'TABLE photos ORDER BY 1' >/tmp/$i; cmp /tmp/0 /tmp/$i; i=$((i+1)); done; wc -l </tmp/0"
                        .formatted(postgres(0), postgres(1), postgres(2), psql);
        };
    }

    private CommandResult inClient(Store store, String script) {
        return lab.tryKubectl(
                "",
                "exec",
                "-n",
                store == Store.SHOP ? namespace : "default",
                store == Store.SHOP ? "web-0" : "clients",
                "--",
                "sh",
                "-ec",
                script);
    }

    /** Repeats an action until it succeeds. */
    String await(Store store, String action) {
        var results = new ArrayList<CommandResult>();
        Wait.until(
                Duration.ofMinutes(5),
                () -> results.add(inClient(store, "sleep 2; " + script(store, action)))
                        && results.getLast().exit() == 0,
                () -> new LabException(store + " " + action + ": "
                        + results.getLast().stdout() + results.getLast().stderr() + lab.diagnosis()
                        + lab.kubectl("logs", "-n", namespace, "--selector=app", "--prefix", "--ignore-errors")));
        return results.getLast().stdout().strip();
    }

    /** Waits until it accepts a write and all members have the same entries, and returns their number. */
    long awaitAgreement(Store store) {
        var _ = await(store, "add");
        return Long.parseLong(await(store, "count"));
    }

    void startWrites(Store store) {
        var _ = inClient(
                        store,
                        "exec </dev/null >/tmp/%2$s.log 2>&1; %1$s & echo $! >/tmp/%2$s.pid"
                                .formatted(script(store, "write"), store))
                .orFail();
    }

    /** Also checks that the client has seen no error. */
    void stopWrites(Store store) {
        assertThat(inClient(store, "cat /tmp/%s.log; kill $(cat /tmp/%1$s.pid)".formatted(store))
                        .orFail())
                .as("errors of " + store)
                .isEmpty();
    }

    /** The rows that a member of {@link Store#SHOP} has. */
    List<String> rows(int member) {
        return inClient(
                        Store.SHOP,
                        "for try in $(seq 60); do psql -qAt " + postgres(member)
                                + " -c 'TABLE photos' && exit; sleep 2; done; false")
                .orFail()
                .lines()
                .toList();
    }

    List<String> files() {
        return lab.exec(namespace, "web-0", "ls /data").lines().toList();
    }
}
