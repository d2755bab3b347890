package dev.jangada.cli.volumes;

import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Installs the Pods of {@code usual-workloads.yaml} in one namespace, gives them data, and damages it. */
record UsualWorkloads(VolumeLab lab) {

    static final String NAMESPACE = "apps";
    static final String PASSWORD = "a-senha-dos-charts";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String SQLITE_TABLE = "CREATE TABLE IF NOT EXISTS items AS WITH RECURSIVE numbers(n) AS"
            + " (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 5000) SELECT n FROM numbers";
    private static final String MYSQL_LOGIN = "MYSQL_PWD=" + PASSWORD + " %s -u root -S /tmp/mysql.sock -Ne '%s'";
    private static final String MONGO_LOGIN =
            "import pymongo; client = pymongo.MongoClient('mongodb-0.mongodb', username='root', password='%s'); "
                    .formatted(PASSWORD);

    void install() throws IOException {
        lab.installApplications();
        var _ = lab.cluster().host("node1").shell("""
                for pair in postgres=postgresql postgres=spilo-15 databases=mariadb databases=mongodb applications=mysql applications=redis applications=rabbitmq; do
                  ctr --namespace k8s.io images tag "lab.test/${pair%=*}:1" "lab.test/${pair#*=}:1"
                done""");
        create(_ -> true);
        // The Pod keeps the container, as if a webhook had added it.
        lab.kubectl(
                "patch",
                "statefulset/vaultwarden",
                "-n",
                NAMESPACE,
                "--patch={\"spec\": {\"template\": {\"spec\": {\"initContainers\": null}}}}");
        fill();
    }

    /** Only {@code postgresql} and its standby {@code postgresql-read}, without data. The cluster has a Pod network and PostgreSQL's image. */
    void installPostgres() throws IOException {
        var _ = lab.cluster()
                .host("node1")
                .shell("ctr --namespace k8s.io images tag " + Postgres.IMAGE + " lab.test/postgresql:1");
        create(part -> part.startsWith("StatefulSet postgresql"));
    }

    private void create(Predicate<String> isWanted) throws IOException {
        lab.apply(
                NAMESPACE,
                "{apiVersion: v1, kind: Secret, metadata: {name: passwords}, stringData: {password: %s}}"
                        .formatted(PASSWORD));
        String etcd = lab.kubectl(
                "get", "pod", "etcd-node1", "-n", "kube-system", "--output=jsonpath={.spec.containers[0].image}");
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("usual-workloads.yaml"))) {
            Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("${etcd}", etcd)
                            .replaceAll("(?m)^    image: .*", "$0\n    imagePullPolicy: Never")
                            .replace("${table}", SQLITE_TABLE)
                            .replace(
                                    "${restricted}",
                                    "{readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}")
                            .split("---\n# ", -1))
                    .skip(1)
                    .filter(isWanted)
                    .forEach(this::createOne);
        }
        awaitReady();
    }

    private void createOne(String part) {
        String[] head = part.lines().findFirst().orElseThrow().split(" ", -1);
        String claim = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
        boolean isSet = head[0].equals("StatefulSet");
        String ofKind = isSet ? """
                  serviceName: NAME
                  podManagementPolicy: Parallel
                  updateStrategy: {type: OnDelete}
                  volumeClaimTemplates: [{metadata: {name: data}, %s}]
                """ : """
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: NAME}, %s}
                """;
        String start = """
                apiVersion: v1
                kind: Service
                metadata: {name: NAME}
                spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: NAME}}
                ---
                apiVersion: apps/v1
                kind: %s
                metadata: {name: NAME}
                spec:
                  replicas: %s
                  selector: {matchLabels: {app: NAME}}
                  template:
                    metadata: {labels: {app: NAME}}
                    spec:
                      terminationGracePeriodSeconds: 10
                      volumes: [{name: scratch, emptyDir: {}}, {name: secrets, secret: {secretName: passwords}}%s]
                """.formatted(
                        head[0], head[2], isSet ? "" : ", {name: data, persistentVolumeClaim: {claimName: NAME}}");
        lab.apply(
                NAMESPACE,
                start.replace("NAME", head[1])
                        + part.substring(part.indexOf('\n') + 1).indent(6)
                        + ofKind.formatted(claim).replace("NAME", head[1]));
    }

    /** Waits until each workload has all its Pods, and they are ready. */
    void awaitReady() {
        Wait.until(
                TIMEOUT,
                () -> Stream.of("statefulsets", "deployments")
                        .flatMap(kind -> lab.cluster()
                                .api()
                                .get("/apis/apps/v1/namespaces/" + NAMESPACE + "/" + kind)
                                .path("items")
                                .valueStream())
                        .allMatch(each -> each.at("/status/readyReplicas").equals(each.at("/spec/replicas"))),
                () -> new LabException(lab.diagnosis()
                        + lab.tryKubectl(
                                        "",
                                        "logs",
                                        "-n",
                                        NAMESPACE,
                                        "--selector=app",
                                        "--prefix",
                                        "--tail=5",
                                        "--ignore-errors")
                                .stdout()));
    }

    private String exec(String pod, String script) {
        return lab.exec(NAMESPACE, pod, script).strip();
    }

    private String etcdctl(String... arguments) {
        return lab.kubectl(
                Stream.concat(Stream.of("exec", "-n", NAMESPACE, "etcd-0", "--", "etcdctl"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private void fill() {
        // Spilo has no probe. A standby cannot read an unlogged table.
        Stream.of("postgresql-0", "spilo-0")
                .forEach(pod -> exec(
                        pod,
                        "until pg_isready; do sleep 1; done; psql -U postgres -c 'CREATE TABLE orders AS"
                                + " SELECT generate_series(1, 5000) AS id; CREATE UNLOGGED TABLE cache (key text)'"));
        // Only an argument of the server allows this.
        exec("spilo-0", "psql -U postgres -c \"BEGIN; PREPARE TRANSACTION 'open'\"");
        // The second table pushes the first out of the redo log, from which a damaged page would be rebuilt.
        String tables =
                "CREATE DATABASE shop; USE shop; CREATE TABLE digits AS SELECT 0 AS n UNION SELECT 1 UNION SELECT 2 UNION SELECT 3"
                        + " UNION SELECT 4; CREATE TABLE orders AS SELECT a.n FROM digits a, digits b, digits c, digits d, digits e;"
                        + " CREATE TABLE filler AS SELECT repeat(\"x\", 500) AS text FROM orders, digits a, digits b";
        exec("mariadb-0", MYSQL_LOGIN.formatted("mariadb", tables));
        exec("mysql-0", MYSQL_LOGIN.formatted("mysql", tables));
        exec("mongodb-0", """
                python3 <<'END'
                import pymongo, time
                admin = pymongo.MongoClient(directConnection=True).admin
                members = [{"_id": n, "host": f"mongodb-{n}.mongodb.apps.svc.cluster.local", "priority": 1 - n} for n in (0, 1)]
                admin.command("replSetInitiate", {"_id": "rs0", "members": members})
                while not admin.command("hello")["isWritablePrimary"]: time.sleep(1)
                admin.command("createUser", "root", pwd="%s", roles=["root"])
                %s client.shop.orders.insert_many({"n": n} for n in range(5000))
                END""".formatted(PASSWORD, MONGO_LOGIN));
        exec("redis-master-0", "seq 500 | sed 's/.*/SET order-& paid/' | REDISCLI_AUTH=" + PASSWORD + " redis-cli");
        etcdctl("put", "order/1", "paid");
        exec("rabbitmq-0", "rabbitmqctl add_vhost orders");
        exec("deployment/wordpress", "echo photo >/bitnami/wordpress/wp-content/uploads/photo");
    }

    /** What each application answers about the data of {@link #fill}. */
    List<String> data() {
        String count = "SELECT count(*) FROM orders";
        return List.of(
                exec("postgresql-0", "psql -Atc '" + count + "'"),
                exec("postgresql-read-0", "psql -Atc '" + count + "'"),
                exec("spilo-0", "until pg_isready -q; do sleep 1; done; psql -U postgres -Atc '" + count + "'"),
                exec("mariadb-0", MYSQL_LOGIN.formatted("mariadb shop", count)),
                exec("mysql-0", MYSQL_LOGIN.formatted("mysql shop", count)),
                exec("mongodb-0", "python3 -c \"" + MONGO_LOGIN + "print(client.shop.orders.count_documents({}))\""),
                exec(
                        "redis-replicas-0",
                        "until redis-cli info replication | grep -q link_status:up; do sleep 1; done; redis-cli dbsize"),
                etcdctl("get", "order/1", "--print-value-only").strip(),
                exec("rabbitmq-0", "rabbitmqctl list_vhosts | grep orders"),
                exec("deployment/wordpress", "cat /bitnami/wordpress/wp-content/uploads/photo"));
    }

    /** Overwrites a part of a file of each database, beneath its running server. */
    void damage() {
        for (String pod : List.of("postgresql-0", "spilo-0")) {
            String file = exec(pod, "psql -U postgres -qAtc CHECKPOINT -c \"SELECT pg_relation_filepath('orders')\"");
            overwrite("data-" + pod, (pod.equals("spilo-0") ? "pgroot/data/" : "data/") + file, 32);
        }
        overwrite("data-mariadb-0", "shop/orders.ibd", 130);
        overwrite("data-mysql-0", "data/shop/orders.ibd", 130);
        String table = exec(
                "mongodb-0",
                "python3 -c \"" + MONGO_LOGIN
                        + "client.admin.command('fsync'); print(client.shop.command('collStats', 'orders')['wiredTiger']['uri'])\"");
        // WiredTiger never updates in place, so any single block may be unused.
        var _ = lab.cluster().host("node1").shell("""
                        file=$(ls %s/data/db/%s.wt) && for sector in $(seq 10 8 $(($(stat -c %%s $file) / 512))); do
                          yes | dd of=$file bs=512 seek=$sector count=2 conv=notrunc iflag=fullblock
                        done""".formatted(
                        directory("data-mongodb-0"), table.replaceFirst(".*:", "")));
        overwrite("data-redis-master-0", "appendonlydir/*.incr.aof", 4);
        var _ = lab.cluster()
                .host("node1")
                .shell("sed -i s/paid/lost/ " + directory("data-etcd-0") + "/data/member/wal/*.wal");
        overwrite("nextcloud", "data/nextcloud.db", 16);
        overwrite("grafana", "grafana.db", 16);
        overwrite("data-vaultwarden-0", "db.sqlite3", 16);
        overwrite("data-home-assistant-0", "home-assistant_v2.db", 16);
    }

    private String directory(String claim) {
        return VolumeLab.LOCAL_PATH + "/"
                + lab.kubectl("get", "pvc", claim, "-n", NAMESPACE, "--output=jsonpath={.spec.volumeName}") + "_*";
    }

    private void overwrite(String claim, String file, int sector) {
        var _ = lab.cluster()
                .host("node1")
                .shell("file=$(ls %s/%s) && yes | dd of=$file bs=512 seek=%s count=2 conv=notrunc iflag=fullblock"
                        .formatted(directory(claim), file, sector));
    }
}
