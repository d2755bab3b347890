package dev.jangada.dist;

import dev.jangada.lab.LabException;
import dev.jangada.lab.LabHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.VolumeLab;
import java.time.Duration;

/** A StatefulSet with one PVC, which is the directory {@code /data} or the device {@code /disk}. */
record DiskApplication(VolumeLab lab, String namespace) {
    static final String POD = "app-0";
    static final String CLAIM = "data-app-0";
    static final Duration NODE_WAIT_TIMEOUT = Duration.ofMinutes(10);

    private static final String CHECKSUMS = "sha256sum /disk /data/*.bin 2>/dev/null || :";

    /** Its Pod notes the checksums with which it starts. The argument has further fields of the container, each with its comma. */
    private static String manifest(String storageClass, String container) {
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: app}
                spec:
                  selector: {matchLabels: {app: app}}
                  template:
                    metadata: {labels: {app: app}}
                    spec:
                      terminationGracePeriodSeconds: 120
                      automountServiceAccountToken: false
                      containers:
                        - {%s name: app, image: '%s', imagePullPolicy: Never, volumeMounts: [{name: data, mountPath: /data}],
                           command: [sh, -c, 'trap exit TERM; (%s) >/tmp/new; mv /tmp/new /tmp/start; sleep 86400 & wait']}
                  volumeClaimTemplates:
                    - {metadata: {name: data}, spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 400Mi}}}}
                """.formatted(container, VolumeLab.SHELL_IMAGE, CHECKSUMS, storageClass);
    }

    DiskApplication create(String storageClass, String container) {
        lab.apply(namespace, manifest(storageClass, container));
        return this;
    }

    DiskApplication createWithDevice() {
        lab.apply(
                namespace,
                manifest("rbd-ext4", "")
                        .replace(
                                "volumeMounts: [{name: data, mountPath: /data}]",
                                "volumeDevices: [{name: data, devicePath: /disk}]")
                        .replace("accessModes:", "volumeMode: Block, accessModes:")
                        .replace("400Mi", "32Mi"));
        return this;
    }

    /** Waits for its Pod, and runs a script there. */
    String exec(String script) {
        lab.awaitReady(namespace, POD);
        return lab.exec(namespace, POD, script);
    }

    /** Writes random data to the device, or to {@code NAMESPACE.bin}, and returns the checksums. */
    String fill(int mebibytes) {
        return exec("to=/disk; [ -b $to ] || to=/data/%s.bin; dd if=/dev/urandom of=$to bs=1M count=%d conv=fsync; %s"
                .formatted(namespace, mebibytes, CHECKSUMS));
    }

    /** Keeps a file changing until the Pod ends. */
    void startWriting() {
        exec("setsid sh -c 'while sleep 0.5; do echo line >>/data/log; done' </dev/null >/dev/null 2>&1 &");
    }

    /** Makes each pause over SSH longer, on a node on which the Pod runs. */
    void prolongPauses(LabHost node, int seconds) {
        exec("echo " + seconds + " >/data/slow");
        wrap(node, "tar", "[ ! -e slow ] || ! " + isFrozen() + " || sleep $(cat slow)");
    }

    /** A command that succeeds on its node while the Pod is paused. */
    String isFrozen() {
        return "grep -sqx 'frozen 1' /sys/fs/cgroup/kubepods.slice/*/*pod%s.slice/cgroup.events"
                .formatted(podField("/metadata/uid").replace('-', '_'));
    }

    String podField(String pointer) {
        return lab.cluster()
                .api()
                .get("/api/v1/namespaces/" + namespace + "/pods/" + POD)
                .at(pointer)
                .asText();
    }

    String checksumsAtStart() {
        return exec("for try in $(seq 300); do [ -e /tmp/start ] && break; sleep 1; done; cat /tmp/start");
    }

    String scheduledPods() {
        return lab.kubectl(
                "get", "pods", "-n", namespace, "-l", "app=app", "--field-selector=spec.nodeName!=", "--output=name");
    }

    String claim() {
        return namespace + "/" + CLAIM;
    }

    /** The name of its PV. */
    String volume() {
        return lab.kubectl("get", "pvc", CLAIM, "-n", namespace, "--output=jsonpath={.spec.volumeName}");
    }

    void deleteWithItsVolume() {
        String volume = volume();
        lab.kubectl("delete", "statefulsets,pvc", "--all", "-n", namespace, "--timeout=10m");
        Wait.until(
                NODE_WAIT_TIMEOUT,
                () -> !lab.cluster().api().answers("/api/v1/persistentvolumes/" + volume),
                () -> new LabException(lab.diagnosis()));
    }

    void scale(int replicas) {
        lab.kubectl("scale", "statefulset", "app", "-n", namespace, "--replicas=" + replicas);
    }

    /** Lets a script run before a program of a node, with its arguments. */
    static void wrap(LabHost node, String program, String script) {
        node.write(
                "/usr/local/bin/" + program, "#!/bin/sh\n" + script + "\nPATH=/usr/bin; exec " + program + " \"$@\"\n");
        var _ = node.shell("chmod 755 /usr/local/bin/" + program);
    }

    /** Waits until a command succeeds on a node. */
    static void await(LabHost node, String condition) {
        Wait.until(
                NODE_WAIT_TIMEOUT,
                () -> node.run("sh", "-c", condition + " || { sleep 2; false; }")
                                .exit()
                        == 0,
                () -> new LabException(
                        "not in time: " + condition + "\n" + node.shell("ps -eo pid,stat,args | cut -c -200")));
    }

    /** Waits until none of Jangada's scripts runs on a node. */
    static void awaitNoScripts(LabHost node) {
        await(node, "! pgrep -f '(tree|pause|node|watchdog|heartbeat|thaw)[.]sh'");
    }
}
