package dev.jangada.server.pages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.kube.model.Json;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.step.StepType;
import dev.jangada.repair.Repairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What commands leave in the folder of a user: a recovery that sends new data to two hosts, and an installation that has failed on one. */
final class SampleWork {

    private static final List<String> HOSTS = List.of("node1", "node2", "node3");

    private SampleWork() {}

    /** Leaves a recovery whose fifth step goes on. */
    static void recover(Path state) {
        var recoveries = new ProcedureStore<>(state.resolve("recoveries"), Recovery::readPlan);
        JournalFolder folder = recoveries.create();
        recoveries.save(
                new RecoveryPlan(
                        folder.id(),
                        RecoveryCase.QUORUM_LOST,
                        Optional.of("node1"),
                        Optional.empty(),
                        "token",
                        0,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(
                                new PlannedStep(StepType.LOCK, HOSTS),
                                new PlannedStep(StepType.STOP_CONTROL_PLANE, HOSTS),
                                new PlannedStep(StepType.STOP_ETCD, HOSTS),
                                new PlannedStep(StepType.WRITE_DATA, List.of()),
                                new PlannedStep(StepType.SEND_DATA, HOSTS),
                                new PlannedStep(StepType.START_ETCD, HOSTS)),
                        List.of(),
                        List.of(),
                        Duration.ofSeconds(30),
                        List.of(),
                        List.of(),
                        List.of(),
                        PlanTarget.UNKNOWN,
                        List.of()),
                folder);
        try (Journal journal = Journal.open(folder.journal())) {
            for (StepType type : List.of(StepType.LOCK, StepType.STOP_CONTROL_PLANE, StepType.STOP_ETCD)) {
                HOSTS.forEach(host -> journal.append(event(type, "end").put("host", host)));
            }
            journal.append(event(StepType.WRITE_DATA, "end"));
            journal.append(event(StepType.SEND_DATA, "end").put("host", "node1"));
            journal.append(event(StepType.SEND_DATA, "begin").put("host", "node2"));
            journal.append(event(StepType.SEND_DATA, "begin").put("host", "node3"));
        }
    }

    /** Leaves a repair of expired certificates that was killed while it restarted etcd. */
    static void repair(Path state, String addressOfNode1) throws IOException {
        var store = new ProcedureStore<>(state.resolve("recoveries"), Repairs::readPlan);
        JournalFolder folder = store.create();
        String plan = """
            {"formatVersion": 1, "procedure": "repair", "id": "%s", "token": "token", "executable": true, "steps": [
              {"step": "lock", "type": "lock", "hosts": ALL},
              {"step": "renew-certificates", "type": "renew-certificates", "hosts": ALL, "arguments": ["apiserver.crt, etcd/peer.crt"]},
              {"step": "restart", "type": "restart", "hosts": ALL, "arguments": ["etcd"]},
              {"step": "restart-2", "type": "restart", "hosts": ["node1", "node2"], "arguments": ["kube-apiserver, kube-scheduler"]},
              {"step": "check-cluster", "type": "check-cluster"},
              {"step": "unlock", "type": "unlock", "hosts": ALL}]}
            """.formatted(folder.id()).replace("ALL", Json.mapper().writeValueAsString(HOSTS));
        var target = new PlanTarget(Optional.empty(), Map.of("node1", new PlanTarget.Machine(addressOfNode1, "id")));
        store.save(Repairs.readPlan(Json.mapper().readTree(plan), "sample").withTarget(target), folder);
        try (Journal journal = Journal.open(folder.journal())) {
            for (String step : List.of("lock", "renew-certificates")) {
                HOSTS.forEach(host -> journal.append(event(step, "end").put("host", host)));
            }
            journal.append(event("restart", "end").put("host", "node1"));
            journal.append(event("restart", "failed").put("host", "node2"));
            journal.append(event("restart", "begin").put("host", "node3"));
        }
    }

    private static ObjectNode event(StepType type, String event) {
        return event(type.code(), event);
    }

    private static ObjectNode event(String step, String event) {
        return Json.object().put("step", step).put("event", event);
    }

    /** Leaves an installation, and returns its name. */
    static String install(Path state) throws IOException {
        JournalFolder folder = new JournalFolders(state.resolve("cluster-runs")).create();
        Files.writeString(folder.path().resolve("run.json"), """
            {"formatVersion":1,"action":"install","cluster":"production","kubespray":"v2.31.0","begun":"2026-11-03T08:02:00Z",
             "command":"jangada cluster install"}
            """);
        Files.writeString(
                folder.path().resolve("ansible.log"),
                "TASK [etcd : Start] ***\nfatal: [node3]: FAILED! => " + SampleCluster.MARKUP + "\n");
        try (Journal journal = Journal.open(folder.journal())) {
            journal.append(Json.object()
                    .put("event", "playbook")
                    .put("name", "cluster.yml")
                    .put("time", 1));
            journal.append(
                    Json.object().put("event", "play").put("name", "etcd").put("time", 2));
            journal.append(Json.object()
                    .put("event", "task")
                    .put("name", "etcd : Start")
                    .put("time", 3));
            journal.append(Json.object()
                    .put("event", "result")
                    .put("host", "node3")
                    .put("status", "failed")
                    .put("message", SampleCluster.MARKUP)
                    .put("time", 4));
            journal.append(Json.object().put("event", "end").put("exit", 2).put("seconds", 754));
        }
        return folder.id();
    }
}
