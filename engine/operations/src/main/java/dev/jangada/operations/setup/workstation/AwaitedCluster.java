package dev.jangada.operations.setup.workstation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Provenance;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.recover.procedure.ProcedureFinder;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The note beside settings that were restored from a backup, until a setup has seen their cluster again. Meanwhile, the hosts may run a
 * new, empty cluster, whose backup would become the latest.
 *
 * @param uid the UID of {@code kube-system} in the backup; empty if it is not known
 * @param source the backup to recover from, as a user names it
 * @param isRecoverable whether that backup has an etcd snapshot
 * @param formerRepository where the backups went, if the settings were restored from another place
 * @param copies the locations of the copies that are switched off
 * @param keys the other keys that are switched off
 * @param addresses the addresses in the backup that the user has changed, with the new ones
 */
public record AwaitedCluster(
        Optional<String> uid,
        String source,
        boolean isRecoverable,
        Optional<String> formerRepository,
        List<String> copies,
        List<String> keys,
        Map<String, String> addresses) {

    private static final String NAME = "awaited-cluster.json";

    /** The file of the note. */
    public static Path fileBeside(Path settings) {
        return settings.resolveSibling(NAME);
    }

    /**
     * Reads the note beside a settings file.
     *
     * @throws Problem if there is one that cannot be read
     */
    public static Optional<AwaitedCluster> beside(Path settings) {
        Path file = fileBeside(settings);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode json = Json.mapper().readTree(Files.readAllBytes(file));
            return Optional.of(new AwaitedCluster(
                    Optional.ofNullable(json.path("uid").textValue()),
                    json.path("source").asText(),
                    json.path("recoverable").asBoolean(),
                    Optional.ofNullable(json.path("formerRepository").textValue()),
                    json.path("copies").valueStream().map(JsonNode::asText).toList(),
                    json.path("keys").valueStream().map(JsonNode::asText).toList(),
                    json.path("addresses")
                            .propertyStream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    address -> address.getValue().asText()))));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, WorkstationMessage.CANNOT_READ, file, FileFailure.reason(e));
        }
    }

    /**
     * Reads the note of a cluster.
     *
     * @throws Problem if there is one that cannot be read
     */
    public static Optional<AwaitedCluster> of(Cluster cluster) {
        return cluster.user().settings().path().flatMap(AwaitedCluster::beside);
    }

    /** Whether the settings of a cluster have the note. */
    public static boolean isAwaited(Cluster cluster) {
        return cluster.user()
                .settings()
                .path()
                .map(AwaitedCluster::fileBeside)
                .filter(Files::exists)
                .isPresent();
    }

    /** The file with the time at which settings were restored. Unlike the note, it stays. */
    public static Path timeBeside(Path settings) {
        return settings.resolveSibling("restored-at");
    }

    /** When the settings of a cluster were restored from a backup. What ran before that, ran on a machine that is lost. */
    public static Optional<Instant> restoredAt(Cluster cluster) {
        return cluster.user().settings().path().map(AwaitedCluster::timeBeside).flatMap(file -> {
            try {
                return Optional.of(Instant.parse(Files.readString(file).strip()));
            } catch (IOException | DateTimeException notRestored) {
                return Optional.empty();
            }
        });
    }

    /** The source from which a cluster with restored settings is still to be recovered. */
    public static Optional<String> sourceToRecover(Cluster cluster) {
        return of(cluster)
                .filter(awaited -> awaited.isRecoverable() && !isRecovered(cluster))
                .map(AwaitedCluster::source);
    }

    /** Whether a recovery from this machine has succeeded since the settings were restored. */
    public static boolean isRecovered(Cluster cluster) {
        return new ProcedureFinder(cluster)
                .newestLocal()
                .filter(last -> last.plan() instanceof RecoveryPlan && last.phase() == ProcedureProgress.Phase.DONE)
                .filter(last -> isSinceRestore(cluster, last))
                .isPresent();
    }

    /** Whether a procedure has run since the settings were restored. */
    public static boolean isSinceRestore(Cluster cluster, ProcedureProgress<?> procedure) {
        return procedure
                .lastActivity()
                .filter(restoredAt(cluster).orElse(Instant.EPOCH)::isBefore)
                .isPresent();
    }

    /** This note after more addresses have changed. */
    public AwaitedCluster withAddresses(Map<String, String> changes) {
        var all = new HashMap<>(changes);
        // Only the addresses of the backup are keys, not those that the user has corrected since.
        all.keySet().removeAll(addresses.values());
        addresses.forEach((first, last) -> all.put(first, changes.getOrDefault(last, last)));
        return new AwaitedCluster(uid, source, isRecoverable, formerRepository, copies, keys, all);
    }

    /**
     * Checks that a backup may be made.
     *
     * @param found what the API server says about its cluster; empty if it does not respond
     * @throws Problem if the cluster is awaited, and that is not it
     */
    public static void requireBack(Cluster cluster, Optional<Provenance> found) {
        AwaitedCluster awaited = of(cluster).orElse(null);
        if (awaited != null && (found.isEmpty() || !awaited.is(found.get()))) {
            throw new Problem(
                    ExitCode.REFUSED,
                    WorkstationMessage.NOT_BACK,
                    cluster.hints().command("jangada", "recover", "run", "--from", awaited.source()),
                    cluster.hints().command("jangada", "setup", "--new-cluster"));
        }
    }

    /** Whether a running cluster is the awaited one. */
    public boolean is(Provenance running) {
        return uid.isEmpty() || running.clusterUid().equals(uid);
    }

    /** The content of the file. */
    public byte[] bytes() {
        ObjectNode json = Json.object().put("source", source).put("recoverable", isRecoverable);
        uid.ifPresent(known -> json.put("uid", known));
        formerRepository.ifPresent(url -> json.put("formerRepository", url));
        copies.forEach(json.putArray("copies")::add);
        keys.forEach(json.putArray("keys")::add);
        addresses.forEach(json.putObject("addresses")::put);
        return Json.bytes(json);
    }
}
