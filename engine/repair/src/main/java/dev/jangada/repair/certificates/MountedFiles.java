package dev.jangada.repair.certificates;

import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.problem.NameList;
import dev.jangada.repair.procedure.RepairDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the static Pods that mount renewed files, apart from the control plane components that are restarted for them anyway. One that mounts
 * a single file cannot see the new one, and is restarted. One that mounts a directory may not use the file at all, and is named.
 */
final class MountedFiles {

    private final RepairDraft draft;
    private final Map<Mounter, List<String>> hostsOfNamed = new LinkedHashMap<>();

    /** A static Pod with renewed files that it mounts. */
    private record Mounter(String pod, List<String> files) {}

    MountedFiles(RepairDraft draft) {
        this.draft = draft;
    }

    /**
     * Adds the steps for some nodes.
     *
     * @param renewed the paths of the renewed files of a host
     * @param restarted the components that an earlier step restarts on a host
     */
    void restart(
            List<NodeCertificates> nodes,
            Function<String, List<String>> renewed,
            Function<String, List<String>> restarted) {
        var hosts = new LinkedHashMap<RestartMounters.Parameters, List<String>>();
        for (NodeCertificates node : nodes) {
            List<StaticPod> pods = node.facts().staticPods().pods().stream()
                    .filter(pod -> !restarted.apply(node.name()).contains(pod.name()))
                    .toList();
            List<Mounter> mounters = mounters(node.name(), pods, renewed.apply(node.name()));
            if (!mounters.isEmpty()) {
                var parameters = new RestartMounters.Parameters(
                        mounters.stream().map(Mounter::pod).collect(Collectors.joining(", ")),
                        mounters.stream()
                                .flatMap(one -> one.files().stream())
                                .distinct()
                                .toList());
                hosts.computeIfAbsent(parameters, _ -> new ArrayList<>()).add(node.name());
            }
        }
        hosts.forEach((parameters, names) -> draft.add(
                CertificateRepair.RESTART_PODS,
                names,
                parameters,
                parameters.pods(),
                Names.ofFiles(parameters.files())));
    }

    /** Returns the Pods of a host that are restarted, and notes the others. */
    private List<Mounter> mounters(String host, List<StaticPod> pods, List<String> renewed) {
        // The step finds containers by their files, so all that mount one must come back.
        List<String> restartable = renewed.stream()
                .filter(file -> pods.stream()
                        .flatMap(pod -> pod.mounts().stream())
                        .allMatch(mount -> mount.isRestarted() || !isFile(mount, file)))
                .toList();
        var mounters = new ArrayList<Mounter>();
        for (StaticPod pod : pods) {
            List<String> single = mounted(pod, restartable, MountedFiles::isFile);
            // The flags of a control plane component say which files of its directories it uses.
            boolean isComponent = StaticPod.CONTROL_PLANE.contains(pod.name());
            List<String> all = mounted(
                    pod, renewed, (mount, file) -> isFile(mount, file) || (!isComponent && isAbove(mount, file)));
            if (!single.isEmpty()) {
                mounters.add(new Mounter(pod.name(), single));
            } else if (!all.isEmpty()) {
                hostsOfNamed
                        .computeIfAbsent(new Mounter(pod.name(), all), _ -> new ArrayList<>())
                        .add(host);
            }
        }
        return mounters;
    }

    /** Adds a warning for each Pod that is not restarted. */
    void nameOthers() {
        hostsOfNamed.forEach((mounter, hosts) -> draft.warning(
                CertificateWarning.POD_NOT_RESTARTED,
                mounter.pod(),
                NameList.of(hosts),
                Names.ofFiles(mounter.files())));
    }

    private static List<String> mounted(
            StaticPod pod, List<String> files, BiPredicate<StaticPod.Mount, String> reaches) {
        return files.stream()
                .filter(file -> pod.mounts().stream().anyMatch(mount -> reaches.test(mount, file)))
                .toList();
    }

    private static boolean isFile(StaticPod.Mount mount, String file) {
        return withoutLink(mount.path()).equals(withoutLink(file));
    }

    private static boolean isAbove(StaticPod.Mount mount, String file) {
        return mount.path().equals("/") || withoutLink(file).startsWith(withoutLink(mount.path()) + "/");
    }

    /** Kubespray's {@code pki} is a link to {@code ssl}. */
    private static String withoutLink(String path) {
        return path.replaceFirst("^/etc/kubernetes/pki(?=/|$)", "/etc/kubernetes/ssl");
    }
}
