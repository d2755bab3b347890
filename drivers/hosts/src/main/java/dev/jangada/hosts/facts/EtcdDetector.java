package dev.jangada.hosts.facts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.HostLocation;
import dev.jangada.hosts.facts.UnitFiles.Setting;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out how etcd is installed, from the files of a host. */
final class EtcdDetector {

    /** An installation, with the parameters that a process of it would have. */
    record Detected(EtcdInstallation installation, EtcdParameters parameters) {

        private Detected(EtcdParameters parameters, EtcdRunner runner) {
            this(parameters.installation(runner), parameters);
        }

        /**
         * Its process among those of the host, where workloads can run an etcd too.
         *
         * @param mainPid the main process of its service; 0 if there is none
         */
        Optional<EtcdProcess> process(List<HostProcess> processes, long mainPid) {
            return processes.stream()
                    .filter(process -> process.runs(StaticPod.ETCD))
                    .filter(process -> process.pid() == mainPid || parameters.isSameMember(parametersOf(process)))
                    .findFirst()
                    .map(process -> new EtcdProcess(
                            installation.startedBy(),
                            process.pid(),
                            Duration.ofSeconds(process.ageSeconds()),
                            parameters.differences(parametersOf(process))));
        }

        private static EtcdParameters parametersOf(HostProcess process) {
            var running = new EtcdParameters();
            running.variables(process.variables(), "");
            running.flags(process.command(), "");
            return running;
        }
    }

    private final Map<String, String> files;

    private EtcdDetector(Map<String, String> files) {
        this.files = files;
    }

    /**
     * The etcd installations of a host, static Pods before services.
     *
     * @param files units, wrappers and environment files by their paths
     */
    static List<Detected> detect(Map<String, String> files, Manifests manifests) {
        var detector = new EtcdDetector(files);
        return Stream.concat(
                        manifests.pods().stream().map(EtcdDetector::staticPod),
                        Distribution.all(HostLocation.ETCD_UNITS).stream().map(detector::service))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Detected> service(String name) {
        var unit = new UnitFiles(name, files);
        List<Setting> commands = unit.all("ExecStart");
        if (commands.isEmpty()) {
            return Optional.empty();
        }
        Setting start = commands.getLast();
        List<String> command = UnitFiles.words(start.value().replaceFirst("^[-@:+!]*", ""));
        String program = command.isEmpty() ? "" : command.getFirst();
        String wrapper = files.getOrDefault(program, "");
        if (wrapper.contains(" run ")) {
            List<String> run = UnitFiles.words(wrapper).stream()
                    .filter(word -> !word.equals("$@"))
                    .toList();
            return Optional.of(container(name, run, command, program));
        }
        if (command.contains("run")) {
            return Optional.of(container(name, command, List.of(), start.file()));
        }
        var parameters = new EtcdParameters();
        unit.all("Environment").forEach(setting -> {
            var variables = new HashMap<String, String>();
            UnitFiles.words(setting.value()).forEach(word -> variables.putAll(EnvironmentFile.parse(word)));
            parameters.variables(variables, setting.file());
        });
        unit.all("EnvironmentFile")
                .forEach(setting -> environment(parameters, setting.value().replaceFirst("^-", "")));
        parameters.flags(command, start.file());
        parameters.startedIn(
                unit.all("WorkingDirectory").stream()
                        .map(setting -> setting.value().replaceFirst("^-", ""))
                        .filter(directory -> directory.startsWith("/"))
                        .reduce("/", (_, last) -> last),
                start.file());
        return Optional.of(new Detected(parameters, new EtcdRunner.SystemdUnit(name)));
    }

    /**
     * An etcd that {@code docker run} starts. It gets no variables of the service, only those that the command names.
     *
     * @param run the words of the command, or of the script that has it
     * @param more what the service adds to the script's arguments
     */
    private Detected container(String name, List<String> run, List<String> more, String file) {
        var parameters = new EtcdParameters();
        var mounts = new HashMap<String, String>();
        int at = run.indexOf("run") + 1;
        while (at < run.size() && !isProgram(run.get(at - 1), run.get(at))) {
            option(run.get(at), at + 1 < run.size() ? run.get(at + 1) : "", parameters, mounts, file);
            at++;
        }
        parameters.flags(run.subList(Math.min(at + 1, run.size()), run.size()), file);
        parameters.flags(more, name);
        parameters.mounts(mounts);
        return new Detected(parameters, new EtcdRunner.Container(name, parameters.fileOf("initial-cluster")));
    }

    /** Whether a word is the program in the container, and not a name or path that belongs to an option. */
    private static boolean isProgram(String before, String word) {
        boolean isValue = before.startsWith("-") && !before.contains("=");
        return !isValue
                && (word.equals("etcd") || word.endsWith("/etcd"))
                && !word.startsWith("-")
                && !word.contains(":");
    }

    private void option(String word, String next, EtcdParameters parameters, Map<String, String> mounts, String file) {
        String value = word.contains("=") ? word.substring(word.indexOf('=') + 1) : next;
        if (word.startsWith("--env-file")) {
            environment(parameters, value);
        } else if (word.equals("-e") || word.startsWith("--env")) {
            parameters.variables(EnvironmentFile.parse(value), file);
        } else if (word.equals("-v") || word.startsWith("--volume")) {
            String[] mount = value.split(":", -1);
            if (mount.length > 1) {
                mounts.put(mount[1], mount[0]);
            }
        }
    }

    private void environment(EtcdParameters parameters, String path) {
        parameters.variables(EnvironmentFile.parse(files.getOrDefault(path, "")), path);
    }

    private static Optional<Detected> staticPod(Manifests.Pod definition) {
        JsonNode pod = definition.spec();
        String manifest = definition.files().getLast();
        for (JsonNode container : pod.path("containers")) {
            if (!container.path("name").asText().equals("etcd")) {
                continue;
            }
            var parameters = new EtcdParameters();
            container
                    .path("env")
                    .forEach(variable -> parameters.variables(
                            Map.of(
                                    variable.path("name").asText(),
                                    variable.path("value").asText()),
                            manifest));
            parameters.flags(Manifests.command(container), manifest);
            parameters.mounts(mounts(pod, container));
            return Optional.of(new Detected(parameters, new EtcdRunner.StaticPod(manifest)));
        }
        return Optional.empty();
    }

    private static Map<String, String> mounts(JsonNode pod, JsonNode container) {
        var volumes = new HashMap<String, String>();
        pod.path("volumes")
                .forEach(volume -> volumes.put(
                        volume.path("name").asText(),
                        volume.path("hostPath").path("path").asText()));
        var mounts = new HashMap<String, String>();
        container.path("volumeMounts").forEach(mount -> {
            String directory = volumes.getOrDefault(mount.path("name").asText(), "");
            if (!directory.isEmpty()) {
                mounts.put(mount.path("mountPath").asText(), directory);
            }
        });
        return mounts;
    }
}
