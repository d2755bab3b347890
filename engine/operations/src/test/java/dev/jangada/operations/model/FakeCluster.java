package dev.jangada.operations.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostsMessage;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A tiny cluster: objects in etcd, two hosts with keys, and volumes. It changes only between operations. */
final class FakeCluster {
    static final List<String> HOSTS = List.of("node1", "node2");

    /** The volumes whose data matters. */
    static final List<String> DATA_VOLUMES = List.of("shop/orders", "shop/photos");

    static final String CACHE_VOLUME = "shop/cache";

    static final int CONFIG_MAPS = 6;

    /** With so many, the PVCs are less than a tenth of the objects in namespaces, but not together with {@link #CONFIG_MAPS}. */
    static final int MANY_CONFIG_MAPS = 40;

    private static final int FILES = 6;

    final Set<String> unreachableHosts = ConcurrentHashMap.newKeySet();
    volatile boolean isEtcdRefusing;
    volatile FakeImages images = new FakeImages();

    /** When a PVC last got the name of an earlier one. */
    Instant lastReplacement = Instant.EPOCH;

    private final Random random;
    private final FakeTime time;
    private final Map<String, FakeDirectory> hostKeys = new ConcurrentHashMap<>();
    private final Map<String, FakeVolume> volumes = new ConcurrentSkipListMap<>();
    private final Set<String> usedNames = new HashSet<>();
    private volatile FakeKeys keys = new FakeKeys(0);
    private SortedMap<String, JsonNode> objects = new TreeMap<>();
    private long objectsRevision;

    FakeCluster(Random random, FakeTime time) {
        this.random = random;
        this.time = time;
        install();
    }

    /** Installs the cluster, or another one with the same names. */
    synchronized void install() {
        keys = new FakeKeys(random.nextLong(1, Long.MAX_VALUE));
        objectsRevision = 0;
        volumes.clear();
        images = new FakeImages();
        put("namespaces", "Namespace", "", "kube-system", "");
        put("namespaces", "Namespace", "", "shop", "");
        for (String host : HOSTS) {
            put("minions", "Node", "", host, ",'status':{'conditions':[{'type':'Ready','status':'True'}]}");
            hostKeys.put(host, new FakeDirectory());
            hostKeys(host).write("ca.key", text(64), time.now());
        }
        scaleShop(CONFIG_MAPS);
        for (int i = 0; i < DATA_VOLUMES.size(); i++) {
            fill(createVolume(DATA_VOLUMES.get(i), HOSTS.get(i)), "file");
        }
        fill(createVolume(CACHE_VOLUME, HOSTS.getFirst()), "entry");
    }

    void scaleShop(int configMaps) {
        keys.delete(key -> key.startsWith("/registry/configmaps/shop/"));
        for (int i = 0; i < configMaps; i++) {
            putConfigMap("shop", "setting-" + i);
        }
    }

    void putConfigMap(String namespace, String name) {
        put("configmaps", "ConfigMap", namespace, name, ",'data':{'value':'" + text(12) + "'}");
    }

    private void put(String resource, String kind, String namespace, String name, String fields) {
        put(resource, kind, namespace, name, "'uid':'" + text(12) + "'", fields);
    }

    private void put(String resource, String kind, String namespace, String name, String metadata, String fields) {
        String json = "{'apiVersion':'v1','kind':'%s','metadata':{'name':'%s',%s%s}%s}"
                .formatted(kind, name, namespace.isEmpty() ? "" : "'namespace':'" + namespace + "',", metadata, fields);
        keys.put(
                "/registry/" + resource + "/" + (namespace.isEmpty() ? "" : namespace + "/") + name,
                json.replace('\'', '"'));
    }

    /** Creates an empty PVC, in place of any with that name. */
    FakeVolume createVolume(String name, String node) {
        return createVolume(name, node, "");
    }

    /** The same with annotations of its PersistentVolume. */
    FakeVolume createVolume(String name, String node, String annotations) {
        var volume = new FakeVolume(name, node, text(12));
        String[] parts = name.split("/", -1);
        String persistent = name.replace('/', '-');
        put(
                "persistentvolumes",
                "PersistentVolume",
                "",
                persistent,
                "'uid':'%s','annotations':{%s}".formatted(text(12), annotations),
                ",'spec':{'hostPath':{'path':'%s'},'claimRef':{'namespace':'%s','name':'%s','uid':'%s'}}"
                        .formatted(volume.path(), parts[0], parts[1], volume.uid));
        put(
                "persistentvolumeclaims",
                "PersistentVolumeClaim",
                parts[0],
                parts[1],
                "'uid':'%s','creationTimestamp':'%s','annotations':{'volume.kubernetes.io/selected-node':'%s'}"
                        .formatted(volume.uid, time.now().truncatedTo(ChronoUnit.SECONDS), node),
                ",'spec':{'volumeName':'%s'},'status':{'phase':'Bound'}".formatted(persistent));
        volumes.put(name, volume);
        if (!usedNames.add(name)) {
            lastReplacement = time.now();
        }
        return volume;
    }

    /** Adds a Pod that mounts a volume of the shop. */
    void startMysql(FakeVolume volume) {
        put(
                "pods",
                "Pod",
                "shop",
                "mysql",
                (",'spec':{'nodeName':'%s','volumes':[{'name':'data','persistentVolumeClaim':{'claimName':'%s'}}],"
                                + "'containers':[{'name':'db','image':'mysql','volumeMounts':[{'name':'data','mountPath':'/data'}]}]},'status':{'phase':'Running'}")
                        .formatted(volume.node, volume.name.substring("shop/".length())));
    }

    /** Starts a new version of a Pod, on nodes that report containerd from now on. */
    void releaseImage() {
        HOSTS.forEach(
                host -> put(
                        "minions",
                        "Node",
                        "",
                        host,
                        ",'status':{'conditions':[{'type':'Ready','status':'True'}],'nodeInfo':{'containerRuntimeVersion':'containerd://2'}}"));
        put(
                "pods",
                "Pod",
                "kube-system",
                "web",
                ",'spec':{'containers':[{'image':'%s'}]}".formatted(images.release(text(12))));
    }

    void fill(FakeVolume volume, String prefix) {
        for (int i = 0; i < FILES; i++) {
            volume.disk.write(prefix + i, text(random.nextInt(600, 900)), time.now());
        }
    }

    /** Creates a namespace as a CI job does, with a PVC. */
    void createNamespace(String name, int configMaps) {
        put("namespaces", "Namespace", "", name, "");
        for (int i = 0; i < configMaps; i++) {
            putConfigMap(name, "job-" + i);
        }
        fill(createVolume(name + "/work", HOSTS.getFirst()), "build");
    }

    void deleteNamespace(String name) {
        keys.delete(key ->
                key.contains("/" + name + "/") || key.endsWith("/" + name) || key.endsWith("/" + name + "-work"));
        volumes.remove(name + "/work");
    }

    /** The work of a day: some objects and files change, and the cache is replaced or emptied. */
    void work() {
        if (keys.live().containsKey("/registry/configmaps/shop/setting-0")) {
            putConfigMap("shop", "setting-" + random.nextInt(CONFIG_MAPS));
        }
        keys.put("compact_rev_key", Long.toString(keys.revision()));
        FakeVolume volume = volume(DATA_VOLUMES.get(random.nextInt(DATA_VOLUMES.size())));
        List<String> files = List.copyOf(volume.visible().files().keySet());
        if (files.size() >= FILES && random.nextInt(3) > 0) {
            volume.disk.write(files.get(random.nextInt(files.size())), text(random.nextInt(600, 900)), time.now());
        }
        if (random.nextInt(4) == 0) {
            volume(CACHE_VOLUME).disk.delete(_ -> true);
            if (random.nextBoolean()) {
                fill(volume(CACHE_VOLUME), text(6));
            }
        }
        if (random.nextInt(8) == 0) {
            hostKeys(HOSTS.get(random.nextInt(HOSTS.size()))).write("apiserver.key", text(64), time.now());
        }
    }

    private String text(int length) {
        var text = new StringBuilder();
        random.ints(length, 'a', 'z' + 1).forEach(text::appendCodePoint);
        return text.toString();
    }

    FakeKeys keys() {
        return keys;
    }

    /** The objects by {@link FakeKeys#name}; the caller must not change them. */
    synchronized SortedMap<String, JsonNode> objects() {
        if (objectsRevision != keys.revision()) {
            objects = FakeKeys.objects(keys.live());
            objectsRevision = keys.revision();
        }
        return objects;
    }

    FakeDirectory hostKeys(String host) {
        return Objects.requireNonNull(hostKeys.get(host));
    }

    List<FakeVolume> volumes() {
        return List.copyOf(volumes.values());
    }

    FakeVolume volume(String name) {
        return Objects.requireNonNull(volumes.get(name));
    }

    FakeVolume volumeAt(String path) {
        return volumes().stream()
                .filter(volume -> volume.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    ConnectedHost connect(Host host) {
        if (unreachableHosts.contains(host.name())) {
            throw new Problem(
                    ExitCode.FAILED,
                    HostsMessage.COMMAND_FAILED,
                    host.name(),
                    "ssh",
                    255,
                    "Permission denied (publickey)");
        }
        return new FakeHost(host.name(), this, time);
    }
}
