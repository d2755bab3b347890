package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;

import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.release.KubesprayRelease.Range;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.kubespray.variable.ComponentVersions;
import dev.jangada.kubespray.variable.KubesprayVariables;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The versions of Kubernetes and other components: their spelling, and whether the release can download them. */
final class VersionRules {

    /** Source: Kubespray 2.31, roles/kubespray_defaults/vars/main/main.yml, containerd_min_version_required. */
    private static final VersionNumber LOWEST_CONTAINERD = new VersionNumber(List.of(1, 3, 7));

    private static final String KUBERNETES = "kube_version";
    private static final String CONTAINERD = "containerd_version";
    private static final String SUFFIX = "_version";

    private VersionRules() {}

    /** A release that is newer than the tables needs a version of Kubernetes, without which no upgrade could be checked. */
    static List<Finding> checkRelease(PlannedCluster cluster) {
        if (cluster.release().isKnown()) {
            return List.of();
        }
        Finding warning = Finding.of(Severity.WARNING, Rule.NEWER_RELEASE, cluster.release());
        return cluster.values().written(KUBERNETES).isPresent()
                        || !cluster.unreadFiles().isEmpty()
                ? List.of(warning)
                : List.of(warning, Finding.of(ERROR, Rule.UNKNOWN_DEFAULT_KUBERNETES, cluster.release()));
    }

    static List<Finding> check(PlannedCluster cluster) {
        KubesprayRelease release = cluster.release();
        return Finding.onEach(cluster.hosts(), host -> {
            VariableValues values = cluster.values(host);
            return values.names().stream()
                    .filter(name -> name.endsWith(SUFFIX) && values.isUsed(name))
                    .filter(name -> KubesprayVariables.name(name)
                            .filter(known -> known.isReadBy(release))
                            .isPresent())
                    .flatMap(name -> values
                            .text(name)
                            .flatMap(text -> version(release, values, name, text))
                            .map(finding -> finding.about(name, values))
                            .stream());
        });
    }

    private static Optional<Finding> version(
            KubesprayRelease release, VariableValues values, String name, String text) {
        List<Range> supported = ComponentVersions.of(name, release);
        boolean hasPrefix = text.matches("v\\d.*");
        if (hasPrefix && (release.hasPlainVersions() || name.equals(CONTAINERD))) {
            return error(Rule.VERSION_WITH_V, name, text, release);
        }
        if (supported.isEmpty()) {
            return Optional.empty();
        }
        Optional<VersionNumber> version = VersionNumber.of(text);
        if (version.isPresent() && !hasPrefix && !release.hasPlainVersions() && !name.equals(CONTAINERD)) {
            return error(Rule.VERSION_WITHOUT_V, text, release, name);
        }
        if (name.equals(CONTAINERD)
                && version.filter(found -> !found.isAtLeast(LOWEST_CONTAINERD)).isPresent()) {
            return error(Rule.OLD_CONTAINERD, text, LOWEST_CONTAINERD);
        }
        boolean isSupported = version.filter(found -> supported.stream()
                        .anyMatch(range -> found.parts().size() == 3
                                && found.isAtLeast(range.first())
                                && range.last().isAtLeast(found)))
                .isPresent();
        if (isSupported || !release.isKnown() || hasOwnChecksum(values, name)) {
            return Optional.empty();
        }
        String list = supported.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return name.equals(KUBERNETES)
                ? error(
                        Rule.UNSUPPORTED_KUBERNETES,
                        version.map(String::valueOf).orElse(text),
                        release,
                        list)
                : error(Rule.NO_CHECKSUM, name, text, release, list);
    }

    /** An inventory can bring the checksums of other versions, such as {@code kubelet_checksums} or {@code etcd_binary_checksum}. */
    private static boolean hasOwnChecksum(VariableValues values, String name) {
        String component = name.substring(0, name.length() - SUFFIX.length());
        return values.names().stream().anyMatch(other -> other.startsWith(component) && other.contains("_checksum"));
    }

    private static Optional<Finding> error(Rule rule, Object... arguments) {
        return Optional.of(Finding.of(ERROR, rule, arguments));
    }
}
