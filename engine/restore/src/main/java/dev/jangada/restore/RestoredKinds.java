package dev.jangada.restore;

import dev.jangada.kube.model.GroupKind;

/** Built-in kinds for which a restore has rules of their own. */
public final class RestoredKinds {

    public static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    public static final GroupKind NODE = new GroupKind("", "Node");

    public static final GroupKind SERVICE = new GroupKind("", "Service");

    /** PersistentVolume. */
    public static final GroupKind PV = new GroupKind("", "PersistentVolume");

    /** PersistentVolumeClaim. */
    public static final GroupKind PVC = new GroupKind("", "PersistentVolumeClaim");

    /** HorizontalPodAutoscaler. */
    public static final GroupKind HPA = new GroupKind("autoscaling", "HorizontalPodAutoscaler");

    public static final GroupKind CLUSTER_ROLE = new GroupKind("rbac.authorization.k8s.io", "ClusterRole");

    public static final GroupKind CLUSTER_ROLE_BINDING = new GroupKind(CLUSTER_ROLE.group(), "ClusterRoleBinding");

    public static final GroupKind ROLE_BINDING = new GroupKind(CLUSTER_ROLE.group(), "RoleBinding");

    /** CustomResourceDefinition. */
    public static final GroupKind CRD = new GroupKind("apiextensions.k8s.io", "CustomResourceDefinition");

    private RestoredKinds() {}
}
