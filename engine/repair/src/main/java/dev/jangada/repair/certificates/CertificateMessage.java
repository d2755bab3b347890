package dev.jangada.repair.certificates;

import dev.jangada.problem.Message;

/** The texts about expired and renewed certificates. */
enum CertificateMessage implements Message {
    /** A headline: number of certificates, hosts. */
    EXPIRED,
    /** Evidence: host, the first expiration, files. */
    EXPIRED_ON_HOST,
    EXPIRED_REMEDY,
    /** A headline: number of CA files, files. */
    CA_EXPIRED,
    CA_EXPIRED_REMEDY,
    /** A headline: components, hosts. */
    NOT_LOADED,
    /** Evidence: component, host, log line. */
    NOT_LOADED_LOG,
    NOT_LOADED_REMEDY,
    UNKNOWN_HOST,
    /** Host, reason. */
    HOST_NOT_READ,
    /** An obstacle: host. */
    NODE_NOT_CHECKED,
    /** An obstacle: the headline of a cause. */
    NOT_HEALTHY,
    RENEW_TITLE,
    /** A step: hosts, files. */
    RENEW,
    /** A failure: file. */
    FILE_CHANGED,
    /** A failure: file. */
    KEY_GONE,
    /** In the report: the first expiration. */
    RENEWED,
    CLUSTER_INFO_TITLE,
    CLUSTER_INFO,
    CLUSTER_INFO_STAYS,
    KUBECONFIG_TITLE,
    KUBECONFIG,
    /** In the report: path. */
    NEW_KUBECONFIG,
    /** In the report: host. */
    KUBECONFIG_ON_HOST,
    RESTART_PODS_TITLE,
    RESTART_PODS,
    POD_NOT_BACK
}
