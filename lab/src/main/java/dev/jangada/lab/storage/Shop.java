package dev.jangada.lab.storage;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An application that the real Helm installs: {@link Postgres}, and a Deployment {@code web} with the PVC {@code uploads}, a Service, an
 * Ingress and a ClusterRole. As in common charts, there are also an {@code emptyDir}, an autoscaler, a disruption budget, and a CronJob
 * that mounts the uploads every minute.
 *
 * @param folder gets the chart and Helm's own files
 */
public record Shop(VolumeLab lab, String namespace, Path folder) {

    private static final String WEB = """
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: uploads}
            spec: {accessModes: [ReadWriteOnce], storageClassName: {{ .Values.class }}, resources: {requests: {storage: 10Gi}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: {{ .Values.replicas }}
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 2
                  containers: [{name: main, image: "%s", volumeMounts: [{name: data, mountPath: /data}, {name: cache, mountPath: /cache}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}, {name: cache, emptyDir: {}}]
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: web}
            spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: web}
            spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
            ---
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: report}
            spec:
              schedule: "* * * * *"
              jobTemplate:
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      terminationGracePeriodSeconds: 2
                      containers: [{name: main, image: "%<s", command: [sleep, "3"], volumeMounts: [{name: data, mountPath: /data}]}]
                      volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: 80}]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: web}
            spec:
              rules:
                - host: {{ .Release.Namespace }}.{{ .Values.domain }}
                  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: {{ .Values.config }}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: {{ .Release.Namespace }}}
            rules: [{apiGroups: [""], resources: [nodes], verbs: [list]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: {{ .Release.Namespace }}}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Namespace }}}
            subjects: [{kind: ServiceAccount, name: default, namespace: {{ .Release.Namespace }}}]
            """.formatted(VolumeLab.SHELL_IMAGE);

    /** The same application in another cluster. */
    public Shop in(VolumeLab other) {
        return new Shop(other, namespace, folder);
    }

    /**
     * Installs or upgrades the release, and waits for it.
     *
     * @param values for {@code --set}: {@code class}, {@code domain}, {@code replicas} and {@code config}, the name of a ConfigMap
     */
    public void install(String values) throws IOException {
        Path chart = folder.resolve("chart");
        Path templates = Files.createDirectories(chart.resolve("templates"));
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(
                chart.resolve("values.yaml"), "{class: local-path, domain: example.org, replicas: 1, config: first}");
        Files.writeString(templates.resolve("all.yaml"), Postgres.manifest("{{ .Values.class }}") + WEB);
        var _ = CommandResult.of(
                        List.of(
                                "env",
                                "HOME=" + folder,
                                Parts.path("helm").toString(),
                                "--kubeconfig=" + lab.cluster().kubeconfig(),
                                "upgrade",
                                "--install",
                                "--create-namespace",
                                "--wait",
                                "--namespace=" + namespace,
                                "--set=" + values,
                                "shop",
                                chart.toString()),
                        new byte[0])
                .orFail();
    }

    public Postgres database() {
        return new Postgres(lab, namespace);
    }

    /** Runs a script among the uploads. */
    public String uploads(String script) {
        return lab.exec(namespace, "deployment/web", "cd /data; " + script);
    }

    /** A script for the Pod {@code web} that writes random files of 1 MB: {@code file-1} and so on. */
    public static String uploading(int megabytes) {
        return "for i in `seq %d`; do head -c 1000000 /dev/urandom >/data/file-$i; done".formatted(megabytes);
    }

    public void upload(int megabytes) {
        uploads(uploading(megabytes));
    }
}
