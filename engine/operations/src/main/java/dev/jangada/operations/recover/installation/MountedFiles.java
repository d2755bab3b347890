package dev.jangada.operations.recover.installation;

import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.facts.ComponentManifest;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.restore.SavedFiles;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The files without which the control plane of a backup does not start: what its flags name, what it mounts, and the other static Pods of
 * its node. The CAs are not among them, so that surviving nodes do not join an empty cluster; the recovery brings them back.
 *
 * @param files by their paths on the host
 * @param missing the paths that flags name, and that the backup lacks
 */
record MountedFiles(SortedMap<String, HostFile> files, SortedSet<String> missing) {

    private static final Pattern MADE_BY_KUBEADM = Pattern.compile(
            "/etc/kubernetes/((super-)?admin|(bootstrap-)?kubelet|controller-manager|scheduler)\\.conf|/etc/kubernetes/manifests/(etcd|kube-(apiserver|controller-manager|scheduler))\\.yaml"
                    + "|/etc/kubernetes/(pki|ssl)/((ca|sa|apiserver(-(etcd|kubelet)-client)?|front-proxy-[a-z]+)|etcd/[a-z-]+)\\.(crt|key|pub)");

    /** A mount of one of these has much more than its Pod needs. */
    private static final Pattern TOO_WIDE =
            Pattern.compile("/[^/]*|/etc/kubernetes(/(pki|ssl|manifests))?|/var/lib(/kubelet)?");

    private static final Pattern READ_BY_FLAG = Pattern.compile("(?!log-file).*(file|config)");

    static boolean isMadeByKubeadm(String path) {
        return MADE_BY_KUBEADM.matcher(path).matches();
    }

    static MountedFiles of(ControlPlaneSettings settings, SavedFiles saved) {
        var found = new MountedFiles(new TreeMap<>(), new TreeSet<>());
        for (String name : StaticPod.CONTROL_PLANE) {
            settings.component(name).ifPresent(manifest -> {
                found.addMounts(manifest, saved);
                manifest.flags()
                        .forEach((flag, values) -> values.stream()
                                .filter(_ -> READ_BY_FLAG.matcher(flag).matches())
                                .flatMap(value -> manifest.onHost(value).stream())
                                .filter(path -> !isMadeByKubeadm(path))
                                .forEach(path -> {
                                    found.add(saved, path);
                                    if (!found.files.containsKey(path)) {
                                        found.missing.add(path);
                                    }
                                }));
            });
        }
        for (HostFile file : saved.tree(ControlPlaneSettings.MANIFESTS.replaceFirst("/$", ""))) {
            // A forgotten copy of a manifest would replace the new one.
            saved.read(file.path())
                    .flatMap(ComponentManifest::parse)
                    .filter(manifest -> StaticPod.CONTROL_PLANE.stream()
                            .noneMatch(name -> manifest.image().matches("(.*/)?" + name + "[:@].*")))
                    .filter(_ -> !isMadeByKubeadm(file.path()))
                    .ifPresent(manifest -> {
                        found.add(saved, file.path());
                        found.addMounts(manifest, saved);
                    });
        }
        return found;
    }

    private void addMounts(ComponentManifest manifest, SavedFiles saved) {
        KubeadmConfiguration.extraMounts(manifest)
                .map(ComponentManifest.Mount::hostPath)
                .filter(path ->
                        HostPath.isSafe(path) && !TOO_WIDE.matcher(path).matches() && !path.equals("/etc/hosts"))
                .forEach(path -> add(saved, path));
    }

    private void add(SavedFiles saved, String path) {
        saved.tree(path).stream()
                .filter(file ->
                        file.type() == FileType.FILE && HostPath.isSafe(file.path()) && !isMadeByKubeadm(file.path()))
                .forEach(file -> files.put(file.path(), file));
    }
}
