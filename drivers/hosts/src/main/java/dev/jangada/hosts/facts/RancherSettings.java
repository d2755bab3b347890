package dev.jangada.hosts.facts;

import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.facts.RancherInstallation.Store;
import dev.jangada.hosts.facts.UnitFiles.Setting;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options with which k3s or RKE2 starts, from the files that {@code rancher.sh} has printed. Source: k3s, pkg/configfilearg: the settings
 * are put before the flags of the command line, so the flags win over them, and both over the environment.
 */
final class RancherSettings {

    private static final Pattern OPENRC_ARGUMENTS = Pattern.compile("(?s)\\bcommand_args=\"(.*?)(?<!\\\\)\"");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");

    private final FactsReport report;
    private final String name;
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> flags;
    private final Map<String, String> settings = new HashMap<>();

    RancherSettings(FactsReport report) {
        this.report = report;
        this.name = printed("NAME");
        String path = printed("UNIT");
        Map<String, String> units = report.parts("rancher-unit ");
        var unit = new UnitFiles(path.substring(path.lastIndexOf('/') + 1), units);
        unit.all("Environment")
                .forEach(setting -> UnitFiles.words(setting.value())
                        .forEach(word -> environment.putAll(EnvironmentFile.parse(word))));
        report.parts("rancher-environment ")
                .values()
                .forEach(text -> environment.putAll(EnvironmentFile.parse(text.replaceAll("(?m)^export ", ""))));
        Matcher openRc = OPENRC_ARGUMENTS.matcher(units.getOrDefault(path, ""));
        String command = openRc.find()
                ? openRc.group(1)
                : unit.all("ExecStart").stream().map(Setting::value).reduce("", (_, last) -> last);
        this.flags = Flags.parse(UnitFiles.words(VARIABLE.matcher(command)
                .replaceAll(found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), "")))));
        report.parts("rancher-settings ").forEach(this::readSettings);
    }

    private void readSettings(String path, String text) {
        if (!path.equals(printed("CONFIG")) && !path.matches("(?i).*\\.ya?ml")) {
            return;
        }
        try {
            KubeYaml.readLastOfFields(text).properties().stream()
                    .filter(field -> field.getValue().isValueNode())
                    .forEach(field ->
                            settings.put(field.getKey(), field.getValue().asText("")));
        } catch (Problem _) {
            // The message could quote the token. If the file has moved the data, the backup says where it has looked.
        }
    }

    private String printed(String field) {
        return FactsReport.value(report.lines("rancher"), field);
    }

    private Optional<String> variable(String suffix) {
        return Optional.ofNullable(environment.get(name.toUpperCase(Locale.ROOT) + "_" + suffix))
                .filter(value -> !value.isEmpty());
    }

    private Optional<String> option(String... names) {
        return Stream.of(flags, settings)
                .flatMap(source -> Stream.of(names).filter(source::containsKey).map(source::get))
                .findFirst()
                .or(() -> variable(names[0].toUpperCase(Locale.ROOT).replace('-', '_')))
                .filter(value -> !value.isEmpty());
    }

    private static String path(Optional<String> value, String standard) {
        return value.map(path -> path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", ""))
                .filter(path -> path.startsWith("/") && HostPath.isSafe(path))
                .orElse(standard);
    }

    private String configurationFile() {
        return path(
                variable("CONFIG_FILE").or(() -> Optional.ofNullable(flags.getOrDefault("config", flags.get("c")))),
                "/etc/rancher/" + name + "/config.yaml");
    }

    String dataDirectory() {
        return path(option("data-dir", "d"), "/var/lib/rancher/" + name);
    }

    /** The further arguments with which the script must run again, if it has looked in the wrong places. */
    Optional<List<String>> otherPlaces() {
        return Optional.of(List.of(configurationFile(), dataDirectory()))
                .filter(places -> !name.isEmpty() && !places.equals(List.of(printed("CONFIG"), printed("DATA"))));
    }

    /** The files that have options, except for the units of packages. */
    List<String> files() {
        return Stream.of("rancher-unit ", "rancher-environment ", "rancher-settings ")
                .flatMap(type -> report.parts(type).keySet().stream())
                .filter(path -> HostPath.isSafe(path) && !path.matches("/usr/.*\\.service"))
                .toList();
    }

    /** Where the host keeps the cluster's data; empty if its data directory has no server. */
    Optional<Store> store() {
        List<String> found = report.lines("rancher");
        Optional<String> endpoint = option("datastore-endpoint");
        if (found.contains("HAS=db/etcd/config")) {
            return Optional.of(Store.ETCD);
        }
        if (endpoint.isPresent()) {
            return Optional.of(endpoint.get().startsWith("http") ? Store.NONE : Store.EXTERNAL);
        }
        return found.contains("HAS=db/state.db")
                ? Optional.of(Store.SQLITE)
                : Optional.of(Store.NONE).filter(_ -> found.contains("HAS=tls"));
    }
}
