package dev.jangada.recovery.installation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.facts.ComponentManifest;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A setting of a control plane node that differs from the backup.
 *
 * @param setting the component and the flag or field
 * @param before its values in the backup; none if it was not set
 * @param now those on the host
 */
record Difference(String setting, List<String> before, List<String> now) {

    private static final String API_SERVER = StaticPod.API_SERVER + " ";
    private static final String VERSION = "version";
    private static final String ENCRYPTION = "encryption-provider-config";

    private static final Pattern MINOR = Pattern.compile("v?1\\.(\\d{1,4})\\b");

    /** These name the host itself or its etcd, and the installer has chosen the right values. */
    private static final Pattern HARMLESS = Pattern.compile(
            "\\S+ --(advertise-address|bind-address|secure-port|apiserver-count|etcd-(servers(-overrides)?|(ca|cert|key)file)|leader-elect.*|v|profiling)"
                    + "|etcd (version|--(name|data-dir|initial-.*|.*-urls|.*-file))");

    /** Compares the flags and versions of all components, and what the kubelet tells its Pods about DNS. */
    static List<Difference> between(ControlPlaneSettings saved, ControlPlaneSettings installed) {
        var all = new ArrayList<Difference>();
        for (String name : StaticPod.CONTROL_PLANE) {
            ComponentManifest before = saved.component(name).orElse(null);
            ComponentManifest now = installed.component(name).orElse(null);
            if (before == null || now == null) {
                continue;
            }
            all.add(new Difference(name + " " + VERSION, List.of(before.version()), List.of(now.version())));
            Stream.concat(before.flags().keySet().stream(), now.flags().keySet().stream())
                    .distinct()
                    .sorted()
                    .map(flag -> flag.equals(ENCRYPTION)
                            // A reset leaves the file, and only one at the same path gets the old keys.
                            ? new Difference(
                                    API_SERVER + "--" + flag,
                                    saved.apiServerFile(flag).stream().toList(),
                                    installed.apiServerFile(flag).stream().toList())
                            : new Difference(
                                    name + " --" + flag,
                                    before.flags().getOrDefault(flag, List.of()),
                                    now.flags().getOrDefault(flag, List.of())))
                    .forEach(all::add);
        }
        JsonNode before = saved.kubelet();
        JsonNode now = installed.kubelet();
        if (before.isObject() && now.isObject()) {
            Stream.of("clusterDNS", "clusterDomain")
                    .forEach(field -> all.add(
                            new Difference("kubelet " + field, values(before.path(field)), values(now.path(field)))));
        }
        return all.stream().filter(found -> !found.before.equals(found.now)).toList();
    }

    private static List<String> values(JsonNode field) {
        return (field.isValueNode() ? Stream.of(field) : field.valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    /** Why the restored data cannot work with it, on any host. */
    Optional<InstallationMessage> breaksData() {
        return switch (setting) {
            case API_SERVER + "--service-cluster-ip-range" ->
                when(
                        !items(now).containsAll(items(before)) || !first(now).equals(first(before)),
                        InstallationMessage.SERVICE_RANGE);
            case API_SERVER + "--" + ENCRYPTION -> when(!before.isEmpty(), InstallationMessage.ENCRYPTION);
            case API_SERVER + "--etcd-prefix" -> when(!prefix(before).equals(prefix(now)), InstallationMessage.PREFIX);
            case API_SERVER + VERSION ->
                when(minor(now) > 0 && minor(now) < minor(before), InstallationMessage.OLDER_VERSION);
            default -> Optional.empty();
        };
    }

    /** Why the restored cluster cannot work with it on new hosts. On the old ones, someone has changed it on purpose since the backup. */
    Optional<InstallationMessage> breaksNewHosts() {
        return switch (setting) {
            case API_SERVER + "--service-account-issuer" ->
                when(!before.isEmpty() && !now.contains(before.getFirst()), InstallationMessage.TOKENS);
            case ControlPlaneSettings.CONTROLLER_MANAGER + " --cluster-cidr" ->
                when(!items(now).containsAll(items(before)), InstallationMessage.POD_RANGE);
            case "kubelet clusterDNS", "kubelet clusterDomain" -> when(!before.isEmpty(), InstallationMessage.DNS);
            default -> Optional.empty();
        };
    }

    boolean isHarmless() {
        return HARMLESS.matcher(setting).matches()
                || (setting.endsWith(VERSION) && minor(now) > 0 && minor(now) == minor(before));
    }

    private static Optional<InstallationMessage> when(boolean breaks, InstallationMessage why) {
        return Optional.of(why).filter(_ -> breaks);
    }

    private static List<String> items(List<String> values) {
        return values.stream()
                .flatMap(Pattern.compile("\\s*,\\s*")::splitAsStream)
                .toList();
    }

    private static Optional<String> first(List<String> values) {
        return items(values).stream().findFirst();
    }

    private static String prefix(List<String> values) {
        return first(values).orElse("/registry").replaceAll("^/|/$", "");
    }

    /** 0 for a tag that is no version. */
    private static int minor(List<String> version) {
        Matcher found = MINOR.matcher(version.getFirst());
        return found.lookingAt() ? Integer.parseInt(found.group(1)) : 0;
    }

    /** Both values, for a list. */
    String line() {
        return "%s: %s → %s"
                .formatted(
                        setting,
                        before.isEmpty() ? "-" : String.join(", ", before),
                        now.isEmpty() ? "-" : String.join(", ", now));
    }
}
