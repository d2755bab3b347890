package dev.jangada.recovery.proof;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;

/**
 * The result of checking one thing that users of the cluster depend on.
 *
 * @param subject what was checked
 * @param status the result
 * @param text the result as a sentence
 */
public record Check(Subject subject, Status status, LocalizedMessage text) {

    /** What is checked. */
    public enum Subject {
        /** All etcd members are healthy and have the same data. */
        ETCD("etcd"),
        /** Controllers and nodes renew their leases. */
        LEASES("leases"),
        /** etcd has no alarm, which would refuse writes. */
        ALARMS("alarms"),
        /** {@code /livez} of one API server. */
        API_SERVER("api-server"),
        /** The API servers serve the chosen data. */
        DATA("data"),
        /** The API servers can decrypt the Secrets. */
        SECRETS("secrets"),
        /** A Pod can use the API through its Service. */
        POD_ACCESS("pod-access"),
        /** The cluster's own objects have the new addresses of its hosts. */
        ADDRESSES("addresses"),
        /** The Pods in {@code kube-system}. */
        SYSTEM_PODS("system-pods"),
        DNS("dns"),
        /** The Pods that ran in the restored data. */
        WORKLOADS("workloads"),
        /** The volumes that were lost with their hosts. */
        VOLUMES("volumes"),
        /** The container images that were lost with their hosts. */
        IMAGES("images"),
        /** A kubeconfig on the workstation. */
        KUBECONFIG("kubeconfig");

        private final String code;

        Subject(String code) {
            this.code = code;
        }

        /** The stable code for JSON. */
        public String code() {
            return code;
        }
    }

    /** The result of a check. */
    public enum Status {
        /** It works. */
        OK("ok"),
        /** It does not work. */
        FAILED("failed"),
        /** The check could not run. */
        UNKNOWN("unknown");

        private final String code;

        Status(String code) {
            this.code = code;
        }

        /** The stable code for JSON. */
        public String code() {
            return code;
        }
    }

    public static Check ok(Subject subject, ProofMessage text, Object... arguments) {
        return new Check(subject, Status.OK, LocalizedMessage.of(text, arguments));
    }

    public static Check failed(Subject subject, ProofMessage text, Object... arguments) {
        return new Check(subject, Status.FAILED, LocalizedMessage.of(text, arguments));
    }

    public static Check unknown(Subject subject, ProofMessage text, Object... arguments) {
        return new Check(subject, Status.UNKNOWN, LocalizedMessage.of(text, arguments));
    }

    /** The entry in a report. */
    public ObjectNode toJson() {
        return Json.object()
                .put("check", subject.code())
                .put("status", status.code())
                .put("message", text.toString());
    }

    /** Whether it works. */
    public boolean isOk() {
        return status == Status.OK;
    }
}
