package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A real API server without controllers or kubelets, in which the test writes the status of nodes, Pods and volumes. */
public final class FakeStorage implements AutoCloseable {
    public static final String PAUSE_IMAGE = "mirror.example.org/k8s/pause:3.9";

    private final ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager()
            .apiServerFlags("--disable-admission-plugins=StorageObjectInUseProtection"));

    public FakeStorage() {
        node("node1", "192.0.2.1", true);
        node("node2.example.org", "192.0.2.2", true);
        node("ip-192-0-2-3", "192.0.2.3", true);
        node("no-host", "192.0.2.4", true);
        node("down", "192.0.2.5", false);
    }

    private void node(String name, String address, boolean isReady) {
        var _ = create("""
                {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {kubernetes.io/hostname: %1$s}},
                 status: {addresses: [{type: InternalIP, address: %s}], conditions: [{type: Ready, status: '%s'}],
                          images: [{names: ['%s']}]}}""", name, address, isReady ? "True" : "False", PAUSE_IMAGE);
    }

    public ControlPlane cluster() {
        return cluster;
    }

    /** Connects as the administrator; to be closed. */
    public LiveSource open() {
        return open(cluster.kubeconfig());
    }

    static LiveSource open(Path kubeconfig) {
        return LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live"));
    }

    /** The hosts of all nodes except {@code no-host}. Nothing is ever connected to. */
    public static NodeHosts hosts(VolumeApi api) {
        return new NodeHosts(
                api,
                List.of(host("node1", "a"), host("node2", "b"), host("worker", "192.0.2.3"), host("down", "c")),
                host -> {
                    throw new AssertionError("connected to " + host);
                });
    }

    private static Host host(String name, String address) {
        return new Host(
                name,
                address,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
    }

    /** Creates an object from a YAML template, with its status. */
    @SuppressWarnings("AnnotateFormatMethod")
    public ObjectNode create(String template, Object... values) {
        var object = (ObjectNode) KubeYaml.read(template.formatted(values));
        ObjectNode created = cluster.api().post(cluster.api().resources().collection(object), object);
        return object.has("status")
                ? patch(created, "/status", Json.object().set("status", object.get("status")))
                : created;
    }

    public ObjectNode patch(ObjectNode object, String subresource, JsonNode patch) {
        return cluster.api().patch(cluster.api().resources().path(object) + subresource, patch);
    }

    /** Creates a namespace with a label, given as YAML. */
    public void namespace(String name, String label) {
        var _ = create("{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {%s}}}", name, label);
        var _ = create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: %s}}", name);
    }

    /**
     * Creates a PV and a PVC that is bound to it.
     *
     * @param metadata further fields of the PVC's metadata, as YAML
     * @param source further fields of the PV's spec, as YAML
     */
    public ObjectNode claim(String namespace, String name, String metadata, String source) {
        var _ = create("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %s-%s},
                 spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], %s}}""", namespace, name, source);
        return create("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: %s, name: %s, %s},
                 spec: {accessModes: [ReadWriteOnce], storageClassName: fast, volumeName: %1$s-%2$s, resources: {requests: {storage: 1Gi}}},
                 status: {phase: Bound}}""", namespace, name, metadata);
    }

    /** Creates a ready Pod that has the PVC as its volume {@code v}. */
    public ObjectNode pod(String namespace, String name, String node, String claim, String annotations) {
        return create("""
                {apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: %s, annotations: {%s}},
                 spec: {nodeName: %s, containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]},
                 status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}""", namespace, name, annotations, node, claim);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
