package dev.jangada.lab.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A real database with accounts that always add up to the same sum, in the Pod {@code NAME-0} with the PVC {@code data-NAME-0}. PostgreSQL
 * has its log in {@code log-postgres-0}. Pods have no network, so the clients share a directory with sockets; all run on {@code node1}.
 */
public enum Bank {
    POSTGRES,
    MARIADB,
    MONGODB,
    VALKEY,
    SQLITE;

    /** The password of PostgreSQL, MariaDB and MongoDB. */
    public static final String PASSWORD = "a-senha-do-banco";

    private static final long TOTAL_BALANCE = 20_000_000;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** The name of its StatefulSet. */
    public String workload() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String pod() {
        return workload() + "-0";
    }

    /** Creates the server, after {@link VolumeLab#installDatabases}. */
    public void create(VolumeLab lab, String namespace) {
        create(lab, namespace, UnaryOperator.identity());
    }

    /** The same with changes to its manifests. */
    public void create(VolumeLab lab, String namespace, UnaryOperator<String> change) {
        lab.cluster().onEachNode(node -> node.shell("install -d -m 777 /run/bank"));
        lab.apply(namespace, change.apply(manifest("bank.yaml")));
    }

    /** Starts the Pod {@code two}, with one MariaDB on each of the PVCs {@code a} and {@code b}. */
    public static void createTwoServers(VolumeLab lab, String namespace) {
        lab.apply(namespace, MARIADB.manifest("two-banks.yaml"));
        lab.awaitReady(namespace, "two");
        // That was only its first container.
        lab.kubectl("wait", "pod/two", "-n", namespace, "--for=condition=Ready", "--timeout=5m");
    }

    /** Starts transfers, which end at the first error, and waits for one. SQLite has no server, so they run in its own Pod. */
    public void startTransfers(VolumeLab lab, String namespace) {
        startTransfers(lab, namespace, UnaryOperator.identity());
    }

    /** The same with changes to the manifests of the client. */
    public void startTransfers(VolumeLab lab, String namespace, UnaryOperator<String> change) {
        lab.awaitReady(namespace, pod());
        if (this == SQLITE) {
            lab.exec(namespace, pod(), "setsid sh -c 'bank transfer; touch /tmp/failed' </dev/null >/tmp/log 2>&1 &");
        } else {
            lab.apply(
                    namespace + "-clients",
                    change.apply(manifest("bank-client.yaml")).replace("${namespace}", namespace));
        }
        Wait.until(
                START_TIMEOUT,
                () -> inClient(lab, namespace, this == POSTGRES ? "pidof pgbench" : "test -e /tmp/transferring"),
                () -> new LabException(
                        workload() + " has no transfers:\n" + clientLog(lab, namespace) + lab.diagnosis()));
    }

    /** Ends the transfers of a server. */
    public void stopTransfers(VolumeLab lab, String namespace) {
        lab.kubectl("delete", "pod", workload(), "-n", namespace + "-clients");
    }

    /**
     * Checks that the client has seen no error.
     *
     * @throws LabException if it has
     */
    public void requireTransfers(VolumeLab lab, String namespace) {
        if (!inClient(lab, namespace, "test ! -e /tmp/failed")) {
            throw new LabException("the client of " + workload() + " has failed:\n" + clientLog(lab, namespace));
        }
    }

    private boolean inClient(VolumeLab lab, String namespace, String script) {
        return lab.tryKubectl(
                                "",
                                "exec",
                                "-n",
                                this == SQLITE ? namespace : namespace + "-clients",
                                this == SQLITE ? pod() : workload(),
                                "--",
                                "sh",
                                "-c",
                                script)
                        .exit()
                == 0;
    }

    private String clientLog(VolumeLab lab, String namespace) {
        return this == SQLITE
                ? lab.exec(namespace, pod(), "cat /tmp/log")
                : lab.tryKubectl("", "logs", "-n", namespace + "-clients", workload())
                        .stdout();
    }

    /**
     * Waits for a server without clients, runs the database's own check, and returns how many transfers it has.
     *
     * @throws LabException if it does not start, is damaged, has another sum, or its ledger does not match the accounts
     */
    public long check(VolumeLab lab, String namespace) {
        String path = "/api/v1/namespaces/" + namespace + "/pods/" + pod();
        Supplier<JsonNode> status = () -> lab.cluster().api().get(path).at("/status/containerStatuses/0");
        Wait.until(
                START_TIMEOUT,
                () -> lab.cluster().api().answers(path)
                        && (status.get().path("ready").asBoolean()
                                || status.get().path("restartCount").asInt() > 0),
                () -> new LabException(workload() + " does not start:\n" + lab.diagnosis()));
        CommandResult result = lab.tryKubectl("", "exec", "-n", namespace, pod(), "--", "bank", "check");
        if (status.get().path("restartCount").asInt() > 0
                || result.exit() != 0
                || !result.stdout().strip().matches(TOTAL_BALANCE + " (\\d+) \\1")) {
            throw new LabException(workload() + " is wrong: " + result.stdout() + result.stderr()
                    + lab.tryKubectl("", "logs", "-n", namespace, pod(), "--tail=5")
                            .stdout());
        }
        return Long.parseLong(result.stdout().strip().replaceFirst(".* ", ""));
    }

    private String manifest(String file) {
        return VolumeLab.resource(file)
                .replaceAll("(?m)^.*# PostgreSQL only\n", this == POSTGRES ? "$0" : "")
                .replace("${name}", workload())
                .replace("${password}", PASSWORD)
                .replace("${image}", this == POSTGRES ? Postgres.IMAGE : "lab.test/databases:1");
    }
}
