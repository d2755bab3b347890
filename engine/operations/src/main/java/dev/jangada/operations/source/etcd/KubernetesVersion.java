package dev.jangada.operations.source.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.kube.storage.KeyLayout;
import dev.jangada.kube.storage.StoredKeys;
import dev.jangada.kube.storage.StoredValue;
import dev.jangada.kube.storage.ValueDecoder;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The version of the Kubernetes that uses an etcd. The API server does not store its version, so it is taken from the first kind of object that
 * exists. Memory is needed for one object and the keys of one kind, or for all keys once if Kubernetes uses an unusual prefix.
 *
 * @param version for example {@code v1.36.1}; several, with commas between, in the middle of an upgrade
 * @param origin what says it
 */
public record KubernetesVersion(String version, Origin origin) {

    private static final Pattern IMAGE = Pattern.compile(":(v\\d+\\.\\d+\\.[^@:/]+)(@.*)?$");
    private static final Pattern KUBEADM = Pattern.compile("(?m)^kubernetesVersion:\\s*\"?(v?\\d[^\\s\"]*)");

    /** The objects that name a version, the most reliable first. */
    public enum Origin {
        /** The images of the API server's pods, if it runs in pods. */
        API_SERVER("kube-apiserver", "/pods/kube-system/kube-apiserver-"),
        /** The configuration of kubeadm. */
        KUBEADM("kubeadm-config", "/configmaps/kube-system/kubeadm-config"),
        /** The kubelets, which may be up to three minor versions behind the API server, but never ahead. */
        KUBELETS("kubelets", "/minions/");

        private final String word;
        private final String keys;

        Origin(String word, String keys) {
            this.word = word;
            this.keys = keys;
        }

        /** The name in JSON output. */
        public String word() {
            return word;
        }
    }

    /**
     * Finds the version in the newest revision of an etcd.
     *
     * @param prefix the API server's {@code --etcd-prefix}; if empty it is found out
     * @return nothing where none says it, or what would say it is encrypted
     */
    public static Optional<KubernetesVersion> of(EtcdFileData data, Optional<String> prefix) {
        List<String> roots;
        try {
            roots = EtcdContents.layout(data, prefix).map(KeyLayout::prefixes).orElse(List.of());
        } catch (Problem nothingThere) {
            return Optional.empty();
        }
        return Stream.of(Origin.values())
                .flatMap(origin -> roots.stream().flatMap(root -> asked(data, root, origin).stream()))
                .findFirst();
    }

    private static Optional<KubernetesVersion> asked(EtcdFileData data, String root, Origin origin) {
        try {
            StoredKeys keys = data.at(data.currentRevision(), root + origin.keys);
            if (keys.size() == 0) {
                return Optional.empty();
            }
            KeyLayout layout = KeyLayout.of(keys, data.name(), Optional.of(root));
            var decoder = new ValueDecoder(data.name(), EncryptionConfiguration.NONE);
            var versions = new TreeSet<String>();
            for (int i = 0; i < keys.size(); i++) {
                StoredValue value = keys.get(i);
                layout.locate(value.keyText())
                        .map(place -> decoder.object(value, place.resource(), "")
                                .object()
                                .tree())
                        .ifPresent(object -> said(origin, object).forEach(versions::add));
            }
            return versions.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new KubernetesVersion(String.join(", ", versions), origin));
        } catch (Problem unreadable) {
            return Optional.empty();
        }
    }

    private static Stream<String> said(Origin origin, JsonNode object) {
        return switch (origin) {
            case API_SERVER -> images(object);
            case KUBEADM -> configured(object);
            case KUBELETS -> kubelet(object);
        };
    }

    private static Stream<String> images(JsonNode pod) {
        return StreamSupport.stream(pod.at("/spec/containers").spliterator(), false)
                .filter(container -> container.path("name").asText().equals("kube-apiserver"))
                .map(container -> IMAGE.matcher(container.path("image").asText()))
                .filter(Matcher::find)
                .map(image -> image.group(1));
    }

    private static Stream<String> configured(JsonNode map) {
        Matcher matcher = KUBEADM.matcher(map.at("/data/ClusterConfiguration").asText());
        return matcher.find() ? Stream.of(matcher.group(1)) : Stream.empty();
    }

    private static Stream<String> kubelet(JsonNode node) {
        return Stream.of(node.at("/status/nodeInfo/kubeletVersion").asText()).filter(version -> !version.isEmpty());
    }
}
