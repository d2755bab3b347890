package dev.jangada.backup.incident;

import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.DrillNamespaces;
import dev.jangada.kube.model.sanitize.Sanitizer;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognizes, by their names alone, the objects that a healthy cluster deletes all the time. */
final class RoutineObjects {

    private static final Set<String> TRANSIENT = BuiltinKinds.all().stream()
            .filter(kind -> Sanitizer.isTransient(kind.groupKind()))
            .map(ResourceKind::resourceName)
            .collect(Collectors.toUnmodifiableSet());

    /** They come and go with rollouts, drains and Jobs. A restore never creates a Node. */
    private static final Set<String> RESOURCES = Set.of(
            "pods",
            "nodes",
            "endpoints",
            "replicasets.apps",
            "controllerrevisions.apps",
            "jobs.batch",
            "endpointslices.discovery.k8s.io",
            "resourceclaims.resource.k8s.io",
            // Network plugins keep these for each Pod or node, and not all of them have an owner.
            "ipamhandles.crd.projectcalico.org",
            "ipamblocks.crd.projectcalico.org",
            "blockaffinities.crd.projectcalico.org",
            "ciliumendpoints.cilium.io",
            "ciliumendpointslices.cilium.io",
            "ciliumidentities.cilium.io",
            "ips.kubeovn.io",
            "overlappingrangeipreservations.whereabouts.cni.cncf.io");

    /** API groups whose objects are reports about other objects. */
    private static final Set<String> REPORT_GROUPS =
            Set.of("wgpolicyk8s.io", "openreports.io", "reports.kyverno.io", "aquasecurity.github.io");

    /** Helm's release history, and what Kustomize generates under a new name for each change. */
    private static final Pattern VERSIONED_NAME =
            Pattern.compile("sh\\.helm\\.release\\.v1\\..+|.+-[2456789bcdfghkmt]{10}");

    private RoutineObjects() {}

    /** Whether it is an Event, a Lease or the like, or belongs to a drill, so that no restore creates it. */
    static boolean isTransient(ObjectName object) {
        return TRANSIENT.contains(object.resource())
                || DrillNamespaces.includes(object.isNamespace() ? object.name() : object.namespace());
    }

    /** Whether the control plane creates it in every namespace. */
    static boolean isInEveryNamespace(ObjectName object) {
        return (object.resource().equals("serviceaccounts") && object.name().equals("default"))
                || (object.resource().equals("configmaps") && object.name().equals("kube-root-ca.crt"));
    }

    /** Whether controllers create and delete such objects, so that a restore normally omits them. */
    static boolean isManaged(ObjectName object) {
        String resource = object.resource();
        return RESOURCES.contains(resource) || REPORT_GROUPS.contains(resource.substring(resource.indexOf('.') + 1));
    }

    /** Whether its deletion matters only together with that of its namespace or CRD. */
    static boolean isRoutine(ObjectName object) {
        String resource = object.resource();
        return isManaged(object)
                || ((resource.equals("secrets") || resource.equals("configmaps"))
                        && VERSIONED_NAME.matcher(object.name()).matches());
    }
}
