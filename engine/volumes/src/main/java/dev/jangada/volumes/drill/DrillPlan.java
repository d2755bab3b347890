package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.CheckedServer;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.mount.Pods;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a drill runs on the restored files of a workload.
 *
 * @param servers the databases that start by themselves, by the name of their container. If there are any, nothing else of the Pod runs
 * @param runsApplication whether the Pod runs as it was written
 * @param checksFirst whether SQLite is checked in init containers. An application may replace a damaged file, or never start
 */
record DrillPlan(
        StoredWorkload workload,
        List<StoredDatabase> databases,
        Map<String, StoredDatabase> servers,
        boolean runsApplication,
        boolean checksFirst) {

    /** Begins the names of the init containers in which SQLite is checked. */
    static final String CHECKER = "jangada-check-";

    /** An empty directory of each container whose command is replaced. */
    private static final String OWN_DIRECTORY = "/jangada";

    /** Ends such an init container. */
    static final List<String> END_CHECKER = List.of("sh", "-c", ": >" + OWN_DIRECTORY + "/done");

    /** The first attempt. */
    static DrillPlan of(StoredWorkload workload, List<StoredDatabase> databases) {
        if (hasSandbox(workload)) {
            return new DrillPlan(workload, databases, Map.of(), false, false);
        }
        boolean canRun = workload.whyNotRun().isEmpty();
        // The user's check expects the logins and ports of the application.
        Map<String, StoredDatabase> servers =
                canRun && !workload.userCheck().isEmpty() ? Map.of() : servers(workload, databases, canRun);
        return new DrillPlan(workload, databases, servers, canRun && servers.isEmpty(), true);
    }

    /**
     * The first attempt to run only the database server of a PVC.
     *
     * @param found the databases in all volumes of the workload
     * @throws Problem if the PVC has no such server or several, or if nothing may run
     */
    static DrillPlan forClient(StoredWorkload workload, List<StoredDatabase> found, String claim) {
        List<StoredDatabase> all = found.stream()
                .filter(each -> Database.of(each.kind()).hasOwnMethod()
                        && workload.containerOf(each).isPresent())
                .toList();
        List<StoredDatabase> own =
                all.stream().filter(each -> each.claim().equals(claim)).toList();
        if (own.isEmpty()) {
            throw all.isEmpty()
                    ? new Problem(ExitCode.USAGE, WorkloadMessage.COPY_WITHOUT_DATABASE, claim)
                    : new Problem(
                            ExitCode.USAGE,
                            WorkloadMessage.COPY_IN_OTHER_PVC,
                            claim,
                            all.getFirst().claim());
        }
        List<StoredDatabase> used = own.stream()
                .filter(each -> each.wasInUse() || own.stream().noneMatch(StoredDatabase::wasInUse))
                .toList();
        if (used.stream()
                        .map(each -> List.of(each.kind(), workload.containerOf(each)))
                        .distinct()
                        .count()
                > 1) {
            throw new Problem(ExitCode.REFUSED, WorkloadMessage.COPY_OF_SEVERAL, claim);
        }
        Optional<Problem> whyNotRun = workload.whyNotRun();
        if (hasSandbox(workload)) {
            throw whyNotRun.orElseThrow();
        }
        Map<String, StoredDatabase> servers = servers(workload, used, whyNotRun.isEmpty());
        return new DrillPlan(workload, used, servers, servers.isEmpty(), false);
    }

    /** Nothing from its images may run outside the sandbox that it asks for. */
    private static boolean hasSandbox(StoredWorkload workload) {
        return workload.pod().path("spec").has("runtimeClassName");
    }

    /** Runs the Pod as it was written, on empty volumes. */
    static DrillPlan forDump(StoredWorkload workload) {
        return new DrillPlan(workload, List.of(), Map.of(), true, false);
    }

    /**
     * A directory that the Pod no longer uses would pass every check. So unless it is certain which one a container used, its entry point
     * must choose, if it can run.
     */
    private static Map<String, StoredDatabase> servers(
            StoredWorkload workload, List<StoredDatabase> databases, boolean canRun) {
        var chosen = new TreeMap<String, StoredDatabase>();
        for (StoredDatabase database : databases.stream()
                .filter(each -> each.kind() != DatabaseKind.SQLITE && (each.wasInUse() || !canRun))
                .sorted(Comparator.comparing(each -> !each.wasInUse()))
                .toList()) {
            Optional<String> container = workload.containerOf(database)
                    .map(found -> found.path("name").asText());
            if (container.isPresent() && chosen.putIfAbsent(container.get(), database) != null && canRun) {
                return Map.of();
            }
        }
        return chosen;
    }

    /** What is left to try if a command of the drill does not run in the image, or a server needs more of its Pod. */
    Optional<DrillPlan> after(Problem problem) {
        if (problem.is(WorkloadMessage.CHECK_NOT_STARTED)) {
            return Optional.of(new DrillPlan(workload, databases, servers, runsApplication, false));
        }
        boolean needsItsPod = !servers.isEmpty()
                && problem.is(WorkloadMessage.CONTAINER_EXITED, WorkloadMessage.DATABASE_EXITED)
                && workload.whyNotRun().isEmpty();
        return Optional.of(new DrillPlan(workload, databases, Map.of(), true, checksFirst))
                .filter(_ -> needsItsPod);
    }

    /** Whether a server or the application runs. */
    boolean starts() {
        return runsApplication || !servers.isEmpty();
    }

    /** The SQLite databases by the container that has them, in a fixed order. */
    Map<JsonNode, List<StoredDatabase>> sqlite() {
        var byContainer = new LinkedHashMap<JsonNode, List<StoredDatabase>>();
        databases.stream()
                .filter(database -> database.kind() == DatabaseKind.SQLITE)
                .forEach(database -> workload.containerOf(database)
                        .ifPresent(container -> byContainer
                                .computeIfAbsent(container, _ -> new ArrayList<>())
                                .add(database)));
        return byContainer;
    }

    /** The init container that stands for a main container. */
    String checker(JsonNode container) {
        return CHECKER + workload.mainContainers().indexOf(container);
    }

    /** The Pod to run, in the form of a backed-up one. */
    ObjectNode pod() {
        ObjectNode pod = workload.pod().deepCopy();
        if (!runsApplication) {
            PodEdits.removeContainers(pod, _ -> true);
            pod.withObjectProperty("metadata").remove("ownerReferences");
        }
        Pods.containers(workload.pod())
                .filter(container -> servers.containsKey(container.path("name").asText()))
                .forEach(container -> pod.withArray("/spec/containers").add(server(pod, container)));
        if (checksFirst) {
            ArrayNode first = pod.withArray("/spec/initContainers");
            List<JsonNode> own = first.valueStream().toList();
            first.removeAll();
            sqlite().forEach((container, files) -> first.add(checker(pod, container, files.getFirst())));
            first.addAll(own);
        }
        if (!runsApplication) {
            PodIsolation.confine(pod);
        }
        PodEdits.removeUnusedVolumes(pod);
        return pod;
    }

    private ObjectNode server(ObjectNode pod, JsonNode original) {
        StoredDatabase database =
                Optional.ofNullable(servers.get(original.path("name").asText())).orElseThrow();
        var server = (CheckedServer) Database.of(database.kind());
        ObjectNode container = original.deepCopy();
        if (!server.takesOriginalSettings()) {
            container.remove(List.of("env", "envFrom"));
        }
        replaceCommand(
                pod,
                container,
                database,
                server.startCommand(workload.pathIn(original, database).orElseThrow()));
        // The kubelet expands variables in these words, as it does in the original.
        Stream.of("command", "args")
                .flatMap(field -> original.path(field).valueStream())
                .filter(word -> server.takesOriginalSettings() && word.asText().matches("\\S+"))
                .forEach(container.withArrayProperty("command")::add);
        server.clientVariables(OWN_DIRECTORY).forEach((name, value) -> setVariable(container, name, value));
        return container;
    }

    private ObjectNode checker(ObjectNode pod, JsonNode original, StoredDatabase database) {
        String name = checker(original);
        ObjectNode container = original.<ObjectNode>deepCopy().put("name", name);
        replaceCommand(
                pod,
                container,
                database,
                List.of("sh", "-c", "until [ -e %s/done ]; do sleep 1; done".formatted(OWN_DIRECTORY)));
        // Its status has the digest of the image.
        workload.status(original)
                .ifPresent(status -> pod.withArray("/status/initContainerStatuses")
                        .add(status.<ObjectNode>deepCopy().put("name", name)));
        return container;
    }

    /** Entry points that start as root change to the owner of the files. */
    private static void replaceCommand(
            ObjectNode pod, ObjectNode container, StoredDatabase database, List<String> command) {
        container.remove(List.of("args", "startupProbe", "readinessProbe", "livenessProbe", "stdin", "tty"));
        ArrayNode words = container.putArray("command");
        command.forEach(word -> words.add(word.replace("$", "$$")));
        if (database.user() != 0) {
            container
                    .withObjectProperty("securityContext")
                    .put("runAsUser", database.user())
                    .put("runAsGroup", database.group());
        }
        ArrayNode volumes = pod.withArray("/spec/volumes");
        String volume = "jangada-" + volumes.size();
        volumes.addObject().put("name", volume).putObject("emptyDir");
        container
                .withArrayProperty("volumeMounts")
                .addObject()
                .put("name", volume)
                .put("mountPath", OWN_DIRECTORY);
        Stream.of("JANGADA_SOCKETS", "TMPDIR").forEach(name -> setVariable(container, name, OWN_DIRECTORY));
    }

    /** Of two variables with one name, the last counts. */
    private static void setVariable(ObjectNode container, String name, String value) {
        container.withArrayProperty("env").addObject().put("name", name).put("value", value);
    }
}
