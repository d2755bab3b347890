package dev.jangada.lab.storage;

import dev.jangada.lab.Parts;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The real kustomize-controller of Flux, as a service on {@code node1}. A Pod and a GitRepository with a fixed status are a stand-in for its
 * source-controller. Needs {@link PodNetwork}.
 */
public record Flux(VolumeLab lab) {

    /** The namespace of the Kustomization {@code apps}. */
    public static final String NAMESPACE = "flux-system";

    private static String sourceDefinition(String kind) {
        return """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$s.source.toolkit.fluxcd.io}
            spec:
              group: source.toolkit.fluxcd.io
              scope: Namespaced
              names: {kind: %1$s, plural: %2$s}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
            ---
            """.formatted(kind, kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s");
    }

    /** Starts the controller, which applies some manifests every two seconds. */
    public void start(String manifests) {
        lab.kubectl(
                "apply",
                "--server-side",
                "--filename",
                Parts.path("kustomize-controller-crds").toString());
        lab.apply(
                NAMESPACE,
                Stream.of("GitRepository", "OCIRepository", "Bucket", "ExternalArtifact")
                                .map(Flux::sourceDefinition)
                                .collect(Collectors.joining())
                        + """
                apiVersion: v1
                kind: Pod
                metadata: {name: fake-source}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: http, image: "%s", imagePullPolicy: Never, command: [httpd, -f, -h, /tmp]}]
                """.formatted(VolumeLab.SHELL_IMAGE));
        lab.awaitReady(NAMESPACE, "fake-source");
        String digest = lab.tryKubectl(
                        manifests,
                        "exec",
                        "-i",
                        "-n",
                        NAMESPACE,
                        "fake-source",
                        "--",
                        "sh",
                        "-ec",
                        "cd /tmp; cat >apps.yaml; tar -czf apps.tar.gz apps.yaml; sha256sum apps.tar.gz | cut -c1-64")
                .orFail()
                .strip();
        String address = lab.kubectl("get", "pod", "fake-source", "-n", NAMESPACE, "--output=jsonpath={.status.podIP}");
        lab.apply(NAMESPACE, """
                apiVersion: source.toolkit.fluxcd.io/v1
                kind: GitRepository
                metadata: {name: apps}
                spec: {url: "https://git.lab.test/apps", interval: 1h}
                status:
                  artifact: {path: apps.tar.gz, url: "http://%s/apps.tar.gz", revision: "main@sha256:%s", digest: "sha256:%<s", lastUpdateTime: "2026-01-01T00:00:00Z"}
                ---
                apiVersion: kustomize.toolkit.fluxcd.io/v1
                kind: Kustomization
                metadata: {name: apps}
                spec: {interval: 2s, retryInterval: 2s, prune: true, sourceRef: {kind: GitRepository, name: apps}}
                """.formatted(address, digest));
        lab.cluster()
                .host("node1")
                .write(
                        "/etc/systemd/system/kustomize-controller.service.d/kubeconfig.conf",
                        "[Service]\nEnvironment=KUBECONFIG=/etc/kubernetes/admin.conf\n");
        lab.startService("kustomize-controller", "--metrics-addr=0", "--health-addr=0");
    }

    /** Suspends or resumes the Kustomization. */
    public void suspend(boolean isSuspended) {
        lab.kubectl(
                "patch",
                "kustomization",
                "apps",
                "-n",
                NAMESPACE,
                "--type=merge",
                "--patch",
                "{\"spec\": {\"suspend\": " + isSuspended + "}}");
    }
}
