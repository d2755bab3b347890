package dev.jangada.lab;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Options for a {@link ControlPlane}. */
public final class Options {

    final List<String> etcdFlags = new ArrayList<>();
    final List<String> apiServerFlags = new ArrayList<>();
    final List<String> controllerManagerFlags = new ArrayList<>();
    boolean controllerManager = true;
    boolean autoscalerAndEviction;
    int fakeNodes;
    boolean kine;

    /** The minor version of an old Kubernetes; empty for the lab's current one. */
    OptionalInt oldMinor = OptionalInt.empty();

    /** The snapshot that etcd starts from; empty for a new cluster. */
    Optional<Path> snapshot = Optional.empty();

    Options() {}

    /** Starts with the objects of {@link Etcd#save}, but with new certificates and keys. */
    public Options restoredFrom(Path file) {
        snapshot = Optional.of(file);
        return this;
    }

    /** Runs an old Kubernetes that {@code lab/parts} has: 17, 21, 24, 25, 29 or 33. */
    public Options kubernetesMinor(int minor) {
        oldMinor = OptionalInt.of(minor);
        return this;
    }

    /** Whether the control plane runs a Kubernetes before this minor version. */
    boolean isBefore(int minor) {
        return oldMinor.orElse(minor) < minor;
    }

    /** The part that has a program in the chosen version. */
    String part(String program) {
        return oldMinor.isPresent() ? program + "-1." + oldMinor.getAsInt() : program;
    }

    /** Runs kine on SQLite in place of etcd, as k3s does. Only for nightly tests; of {@link Etcd}, only the endpoint works. */
    public Options onKine() {
        kine = true;
        return this;
    }

    /** More flags for etcd; of two that contradict each other, the last one counts. */
    public Options etcdFlags(String... flags) {
        Collections.addAll(etcdFlags, flags);
        return this;
    }

    /** More flags for kube-apiserver, for example {@code --feature-gates=ListFromCacheSnapshot=false}. */
    public Options apiServerFlags(String... flags) {
        Collections.addAll(apiServerFlags, flags);
        return this;
    }

    /** More flags for kube-controller-manager. */
    public Options controllerManagerFlags(String... flags) {
        Collections.addAll(controllerManagerFlags, flags);
        return this;
    }

    /** No kube-controller-manager: objects stay as they were created, and namespaces have no ServiceAccount. */
    public Options withoutControllerManager() {
        controllerManager = false;
        // Else no Pod could be created: the ServiceAccounts that they would use by default are a controller's.
        return apiServerFlags("--disable-admission-plugins=ServiceAccount");
    }

    /** Also runs the controllers that enforce the range of autoscalers and evict Pods from tainted nodes. */
    public Options withAutoscalerAndEviction() {
        autoscalerAndEviction = true;
        return this;
    }

    /** A scheduler, and so many nodes on which pods seem to run and Jobs are done at once. */
    public Options fakeNodes(int count) {
        fakeNodes = count;
        return this;
    }

    /**
     * Later pages of a list are read from etcd and not from a snapshot in the server's memory: after {@link Etcd#compact}
     * they are answered 410 Gone with a token to go on inconsistently, as on servers before 1.34.
     */
    public Options pagesFromEtcd() {
        return apiServerFlags("--feature-gates=ListFromCacheSnapshot=false");
    }
}
