package dev.jangada.lab.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The real CloudNativePG operator, from its release manifest, and a database {@code db} of two instances with accounts that always add up
 * to the same sum.
 */
public record CloudNativePg(VolumeLab lab, boolean hasWalVolume) {

    /** With one volume for each instance. */
    public CloudNativePg(VolumeLab lab) {
        this(lab, false);
    }

    /** The namespace of the operator. */
    public static final String NAMESPACE = "cnpg-system";

    private static final String DEPLOYMENT = "deployment/cnpg-controller-manager";
    private static final String POSTGRES_IMAGE = "lab.test/postgres:15";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(8);

    /** Gives a cluster the network and the images, but no objects. */
    public void prepare() {
        PodNetwork.install(lab);
        lab.installPostgres();
        lab.importImage("cloudnative-pg-image");
        // The operator reads the major version from the tag.
        var _ = lab.cluster()
                .host("node1")
                .shell("ctr --namespace k8s.io images tag " + Postgres.IMAGE + " " + POSTGRES_IMAGE);
    }

    /** Installs the operator, and waits for it. */
    public void install() throws IOException {
        String manifests = Files.readString(Parts.path("cloudnative-pg-manifests"))
                .replaceAll("ghcr.io/cloudnative-pg/cloudnative-pg:\\S+", "lab.test/cloudnative-pg:1")
                .replace("imagePullPolicy: Always", "imagePullPolicy: Never")
                // The lab's build is not optimized, and shares its processors with everything else.
                .replaceFirst("limits:\\s+cpu: 100m\\s+memory: 200Mi", "limits: {}")
                .replace("failureThreshold: 6\n", "failureThreshold: 60\n");
        var _ = lab.tryKubectl(manifests, "apply", "--server-side", "--filename=-")
                .orFail();
        lab.kubectl("rollout", "status", DEPLOYMENT, "-n", NAMESPACE, "--timeout=" + READY_TIMEOUT.toSeconds() + "s");
    }

    /** Keeps the operator from acting while its webhooks still respond, or lets it act again. */
    public void holdBack(boolean isHeld) {
        // Only the leader reconciles, and every replica serves the webhooks. A leader that ends gives up its Lease.
        String timeout = "--timeout=" + READY_TIMEOUT.toSeconds() + "s";
        lab.kubectl("scale", DEPLOYMENT, "-n", NAMESPACE, "--replicas=0");
        lab.kubectl("wait", "pods", "--all", "--for=delete", "-n", NAMESPACE, timeout);
        String lease =
                lab.kubectl("get", "leases", "-n", NAMESPACE, "--output=name").strip();
        String holder = "{\"spec\": {\"holderIdentity\": \"%s\", \"leaseDurationSeconds\": 3600}}"
                .formatted(isHeld ? "nobody" : "");
        lab.kubectl("patch", lease, "-n", NAMESPACE, "--type=merge", "--patch", holder);
        lab.kubectl("scale", DEPLOYMENT, "-n", NAMESPACE, "--replicas=1");
        lab.kubectl("rollout", "status", DEPLOYMENT, "-n", NAMESPACE, timeout);
    }

    /** Applies the manifest of the database, as Git has it. */
    public void deploy(String namespace) {
        String manifest = """
                apiVersion: postgresql.cnpg.io/v1
                kind: Cluster
                metadata: {name: db}
                spec:
                  instances: 2
                  imageName: %s
                  postgresUID: 999
                  postgresGID: 999
                  smartShutdownTimeout: 1
                  stopDelay: 20
                  storage: {size: 1Gi}
                  postgresql: {parameters: {jit: "off"}}
                """.formatted(POSTGRES_IMAGE) + (hasWalVolume ? "  walStorage: {size: 1Gi}\n" : "");
        // The Service of the webhook gets its endpoint a moment after the Pod is ready.
        Wait.until(
                READY_TIMEOUT,
                () -> lab.tryKubectl(manifest, "apply", "-n", namespace, "--filename=-")
                                .exit()
                        == 0,
                () -> new LabException(lab.tryKubectl(manifest, "apply", "-n", namespace, "--filename=-")
                        .stderr()));
    }

    /** Creates the database, and starts transfers between its accounts. */
    public void createBank(String namespace) {
        lab.kubectl("create", "namespace", namespace);
        deploy(namespace);
        lab.exec(namespace, awaitHealthy(namespace), """
                psql -qc 'CREATE TABLE accounts AS SELECT id, 1000 AS balance FROM generate_series(1, 20000) id' \\
                  -c 'ALTER TABLE accounts ADD PRIMARY KEY (id)' -c 'CREATE TABLE ledger (id bigserial)'
                cat >/controller/transfer.sql <<'SQL'
                \\set one random(1, 10000)
                BEGIN;
                UPDATE accounts SET balance = balance - 7 WHERE id = :one;
                UPDATE accounts SET balance = balance + 7 WHERE id = :one + 10000;
                INSERT INTO ledger DEFAULT VALUES;
                COMMIT;
                SQL
                setsid pgbench --no-vacuum --rate=40 --time=86400 --file=/controller/transfer.sql </dev/null >/dev/null 2>&1 &
                """);
    }

    /** Waits until both instances are ready, and returns the Pod of the primary. */
    public String awaitHealthy(String namespace) {
        Supplier<JsonNode> status = () -> lab.cluster()
                .api()
                .get("/apis/postgresql.cnpg.io/v1/namespaces/" + namespace + "/clusters/db")
                .path("status");
        Wait.until(
                READY_TIMEOUT,
                () -> status.get().path("phase").asText().equals("Cluster in healthy state")
                        && status.get().path("readyInstances").asInt() == 2,
                () -> new LabException(
                        status.get().path("phase") + " " + status.get().path("phaseReason") + "\n" + lab.diagnosis()
                                + lab.tryKubectl("", "logs", DEPLOYMENT, "-n", NAMESPACE, "--tail=15")
                                        .stdout()
                                + lab.tryKubectl("", "logs", "-l", "cnpg.io/cluster", "-n", namespace, "--tail=15")
                                        .stdout()));
        return status.get().path("currentPrimary").asText();
    }

    /**
     * The number of transfers on an instance.
     *
     * @throws LabException if its accounts have another sum, or do not match its ledger
     */
    public long transfers(String namespace, String pod) {
        String result = lab.exec(
                        namespace,
                        pod,
                        "psql -qAt -F ' ' -c 'SELECT sum(balance), sum(1000 - balance) FILTER (WHERE id <= 10000) / 7,"
                                + " (SELECT count(*) FROM ledger) FROM accounts'")
                .strip();
        if (!result.matches("20000000 (\\d+) \\1")) {
            throw new LabException(pod + " is wrong: " + result);
        }
        return Long.parseLong(result.replaceFirst(".* ", ""));
    }
}
