package dev.jangada.kube.model.sanitize;

import static dev.jangada.kube.model.sample.Yaml.object;
import static dev.jangada.kube.model.sample.Yaml.tree;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.apply;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.expect;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.kept;
import static dev.jangada.kube.model.sanitize.SanitizedYaml.sanitizer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sanitize.Sanitizer.Kept;
import dev.jangada.kube.model.sanitize.Sanitizer.LeftOut;
import dev.jangada.kube.model.sanitize.Sanitizer.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an object loses on its journey, and what it keeps. */
@Tag("gate")
@Tag("objects")
class SanitizerTest {

    private static final SanitizeOptions PORTABLE =
            new SanitizeOptions(SanitizeOptions.Level.PORTABLE, false, false, false);
    private static final SanitizeOptions WITH_FINISHED =
            new SanitizeOptions(SanitizeOptions.Level.GUIDE, false, true, false);

    @Test
    void nothingThatAWorkloadNeedsIsDropped() {
        String needed = """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: shop, annotations: {kubectl.kubernetes.io/last-applied-configuration: x}}
                spec:
                  template:
                    metadata: {annotations: {kubectl.kubernetes.io/restartedAt: x}, labels: {job-name: mine}}
                    spec:
                      restartPolicy: Always
                      dnsPolicy: ClusterFirst
                      securityContext: {runAsUser: 1}
                      terminationGracePeriodSeconds: 5
                      schedulerName: mine
                      containers: [{name: a, imagePullPolicy: Always, securityContext: {}}]
                """;
        assertThat(kept(SanitizeOptions.GUIDE, needed).tree()).isEqualTo(tree(needed));
    }

    @Test
    void whatTheServerAssignedGoes() {
        expect(SanitizeOptions.GUIDE, """
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: web
                  namespace: shop
                  uid: u
                  selfLink: /x
                  resourceVersion: "1"
                  creationTimestamp: t
                  generation: 3
                  managedFields: []
                  annotations: {deployment.kubernetes.io/revision: "3"}
                  finalizers: [foregroundDeletion, example.com/hold]
                spec: {template: {metadata: {creationTimestamp: null}, spec: {}}}
                status: {replicas: 1}
                """, """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: shop, finalizers: [example.com/hold]}
                spec: {template: {spec: {}}}
                """);
    }

    @Test
    void ownersStandInAnAnnotationWithoutUids() {
        KubeObject kept = kept(SanitizeOptions.GUIDE, """
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: c
                  namespace: shop
                  ownerReferences: [{apiVersion: example.com/v1, kind: Widget, name: w, uid: u, controller: true}]
                """);
        assertThat(kept.tree().path("metadata").has("ownerReferences")).isFalse();
        assertThat(kept.tree()
                        .path("metadata")
                        .path("annotations")
                        .path(Sanitizer.OWNER_REFERENCES)
                        .asText())
                .isEqualTo(
                        "[{\"apiVersion\":\"example.com/v1\",\"controller\":true,\"kind\":\"Widget\",\"name\":\"w\"}]");
    }

    @Test
    void anObjectWhoseControllerIsKeptIsLeftOutAlsoOnItsSecondJourney() {
        String owned = """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: c
                  namespace: shop
                  ownerReferences: [{apiVersion: example.com/v1, kind: Widget, name: w, uid: u, controller: true}]
                """;
        KubeObject travelled = kept(SanitizeOptions.GUIDE, owned);
        var sanitizer =
                new Sanitizer(SanitizeOptions.GUIDE, owner -> owner.toString().equals("Widget.example.com shop/w"));
        assertThat(sanitizer.apply(object(owned))).isEqualTo(new LeftOut(Reason.MADE_BY_CONTROLLER));
        assertThat(sanitizer.apply(travelled)).isEqualTo(new LeftOut(Reason.MADE_BY_CONTROLLER));
    }

    /** An operator's keys and authorities, and the definitions that it made, are in no other object. */
    @ParameterizedTest
    @CsvSource({
        "v1, Secret, ceph.rook.io/v1, CephCluster",
        "v1, ConfigMap, ceph.rook.io/v1, CephCluster",
        "apiextensions.k8s.io/v1, CustomResourceDefinition, templates.gatekeeper.sh/v1, ConstraintTemplate",
        "example.com/v1, Part, example.com/v1, Whole",
        "apps/v1, Deployment, example.com/v1, Widget",
        "apps/v1, ReplicaSet, argoproj.io/v1alpha1, Rollout",
        "v1, Secret, apps/v1, Deployment",
        "v1, Secret, batch/v1, Job"
    })
    void whatAnOperatorMadeTravels(String apiVersion, String kind, String ownersVersion, String owner) {
        KubeObject made = object(owned(apiVersion, kind, ownersVersion, owner));
        assertThat(new Sanitizer(SanitizeOptions.GUIDE, _ -> true).apply(made)).isInstanceOf(Kept.class);
        // A dump of the first release lacks it, so comparing with one leaves it out.
        assertThat(new Sanitizer(SanitizeOptions.GUIDE.withoutOperatorMade(), _ -> true).apply(made))
                .isEqualTo(new LeftOut(Reason.MADE_BY_CONTROLLER));
    }

    /** The callers of {@code NewControllerRef} in {@code pkg/controller} of Kubernetes 1.36; and Pods of any controller. */
    @ParameterizedTest
    @CsvSource({
        "apps/v1, ReplicaSet, apps/v1, Deployment",
        "apps/v1, ReplicaSet, extensions/v1beta1, Deployment",
        "apps/v1, ControllerRevision, apps/v1, DaemonSet",
        "apps/v1, ControllerRevision, apps/v1, StatefulSet",
        "resource.k8s.io/v1, ResourceClaim, v1, Pod",
        "v1, Pod, apps/v1, ReplicaSet",
        "v1, Pod, core.strimzi.io/v1, StrimziPodSet"
    })
    void whatKubernetesMakesAgainIsLeftOut(String apiVersion, String kind, String ownersVersion, String owner) {
        assertThat(new Sanitizer(SanitizeOptions.GUIDE, _ -> true)
                        .apply(object(owned(apiVersion, kind, ownersVersion, owner))))
                .isEqualTo(new LeftOut(Reason.MADE_BY_CONTROLLER));
    }

    private static String owned(String apiVersion, String kind, String ownersVersion, String owner) {
        return """
                apiVersion: %s
                kind: %s
                metadata:
                  name: made
                  namespace: shop
                  ownerReferences: [{apiVersion: %s, kind: %s, name: o, uid: u, controller: true}]
                """.formatted(apiVersion, kind, ownersVersion, owner);
    }

    /** {@code pkg/controller/statefulset/stateful_set_utils.go}, updateClaimOwnerRefForSetAndPod: controller is true. */
    @ParameterizedTest
    @CsvSource({"apps/v1, StatefulSet", "postgresql.cnpg.io/v1, Cluster"})
    void aClaimTravelsWithItsVolumeWhoeverControlsIt(String apiVersion, String kind) {
        KubeObject claim = object(ownedClaim(apiVersion, kind));
        var sanitizer = new Sanitizer(SanitizeOptions.GUIDE, owner -> true);
        assertThat(sanitizer.apply(claim)).isInstanceOf(Kept.class);
        assertThat(sanitizer.derivedReason(claim)).isEmpty();
    }

    @Test
    void theClaimOfAPodsEphemeralVolumeIsMadeAgain() {
        assertThat(new Sanitizer(SanitizeOptions.GUIDE, owner -> true).apply(object(ownedClaim("v1", "Pod"))))
                .isEqualTo(new LeftOut(Reason.MADE_BY_CONTROLLER));
    }

    private static String ownedClaim(String apiVersion, String kind) {
        return """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata:
                  name: data-db-0
                  namespace: shop
                  ownerReferences: [{apiVersion: %s, kind: %s, name: db, uid: u, controller: true}]
                spec: {volumeName: pv}
                """.formatted(apiVersion, kind);
    }

    @Test
    void servicesLoseAssignedAddressesAndPortablyAlsoPorts() {
        String service = """
                apiVersion: v1
                kind: Service
                metadata: {name: s, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.0.1}}
                spec:
                  type: LoadBalancer
                  clusterIP: 10.233.0.5
                  clusterIPs: [10.233.0.5]
                  loadBalancerIP: 10.0.0.1
                  healthCheckNodePort: 30001
                  externalIPs: [1.2.3.4]
                  ports: [{port: 80, nodePort: 30080}]
                """;
        expect(SanitizeOptions.GUIDE, service, """
                apiVersion: v1
                kind: Service
                metadata: {name: s, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.0.1}}
                spec:
                  type: LoadBalancer
                  loadBalancerIP: 10.0.0.1
                  healthCheckNodePort: 30001
                  externalIPs: [1.2.3.4]
                  ports: [{port: 80, nodePort: 30080}]
                """);
        expect(PORTABLE, service, """
                apiVersion: v1
                kind: Service
                metadata: {name: s, namespace: shop}
                spec: {type: LoadBalancer, externalIPs: [1.2.3.4], ports: [{port: 80}]}
                """);
    }

    @Test
    void theAddressFamiliesOfAClusterDoNotTravelPortably() {
        String service = """
                apiVersion: v1
                kind: Service
                metadata: {name: s, namespace: shop}
                spec: {%s}
                """;
        for (String assigned : new String[] {"ipFamilies: [IPv4]", "ipFamilyPolicy: SingleStack, ipFamilies: [IPv4]"}) {
            expect(SanitizeOptions.GUIDE, service.formatted(assigned), service.formatted(assigned));
            expect(
                    PORTABLE,
                    service.formatted(assigned),
                    service.formatted(assigned.replace("ipFamilies: [IPv4]", "").replace("k, ", "k")));
        }
        expect(
                PORTABLE,
                service.formatted("ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4, IPv6]"),
                service.formatted("ipFamilyPolicy: PreferDualStack"));
        String chosen = service.formatted("ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6, IPv4]");
        expect(PORTABLE, chosen, chosen);
    }

    /** {@code plugin/pkg/admission/serviceaccount/admission.go} of Kubernetes 1.20, mountServiceAccountToken. */
    @Test
    void aBarePodLosesTheTokenThatAdmissionMounted() {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: shop}
                spec: {%s, containers: [{name: c, volumeMounts: [%s{name: data, mountPath: /data}]}], volumes: [%s{name: data, emptyDir: {}}]}
                """;
        for (String account : new String[] {"robot", "default"}) {
            String named = account.equals("default") ? "priorityClassName: x" : "serviceAccountName: robot";
            expect(
                    SanitizeOptions.GUIDE,
                    pod.formatted(
                            named,
                            "{name: mine, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}, ",
                            "{name: mine, secret: {secretName: " + account + "-token-x7k2p}}, "),
                    pod.formatted(named, "", ""));
        }
        String own = pod.formatted(
                "serviceAccountName: robot",
                "{name: mine, mountPath: /tokens}, ",
                "{name: mine, secret: {secretName: other-token-x7k2p}}, ");
        expect(SanitizeOptions.GUIDE, own, own);
    }

    @Test
    void aHeadlessServiceStaysHeadless() {
        String headless = """
                apiVersion: v1
                kind: Service
                metadata: {name: s, namespace: shop}
                spec: {clusterIP: None, clusterIPs: [None]}
                """;
        expect(PORTABLE, headless, headless);
    }

    @Test
    void volumesAndClaimsStillFindEachOther() {
        expect(SanitizeOptions.GUIDE, """
                apiVersion: v1
                kind: PersistentVolume
                metadata:
                  name: pv
                  annotations: {pv.kubernetes.io/bound-by-controller: "yes", pv.kubernetes.io/provisioned-by: nfs}
                  finalizers:
                  - kubernetes.io/pv-protection
                  - kubernetes.io/pv-controller
                  - external-provisioner.volume.kubernetes.io/finalizer
                  - external-attacher/disk-example-com
                  - example.com/mine
                spec:
                  nfs: {server: s, path: /}
                  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: shop, name: c, uid: u, resourceVersion: "1"}
                """, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pv, annotations: {pv.kubernetes.io/provisioned-by: nfs}, finalizers: [example.com/mine]}
                spec: {nfs: {server: s, path: /}, claimRef: {namespace: shop, name: c}}
                """);
        expect(SanitizeOptions.GUIDE, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata:
                  name: c
                  namespace: shop
                  annotations:
                    pv.kubernetes.io/bind-completed: "yes"
                    pv.kubernetes.io/bound-by-controller: "yes"
                    volume.kubernetes.io/storage-provisioner: nfs
                  finalizers: [kubernetes.io/pvc-protection]
                spec: {volumeName: pv}
                """, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: c, namespace: shop}
                spec: {volumeName: pv}
                """);
    }

    @Test
    void aJobGetsANewSelectorUnlessAPersonWroteIt() {
        String job = """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: j, namespace: shop, labels: {app: x, job-name: j}}
                spec:
                  %s
                  selector: {matchLabels: {batch.kubernetes.io/controller-uid: u}}
                  template:
                    metadata: {labels: {batch.kubernetes.io/controller-uid: u, controller-uid: u, job-name: j}}
                    spec: {restartPolicy: Never}
                """;
        expect(SanitizeOptions.GUIDE, job.formatted("parallelism: 1"), """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: j, namespace: shop, labels: {app: x}}
                spec: {parallelism: 1, template: {spec: {restartPolicy: Never}}}
                """);
        expect(SanitizeOptions.GUIDE, job.formatted("manualSelector: true"), job.formatted("manualSelector: true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Complete", "Failed"})
    void aFinishedJobIsLeftOutOrMarked(String how) {
        String job = """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: j, namespace: shop}
                spec: {}
                status: {conditions: [{type: %s, status: "True"}]}
                """.formatted(how);
        assertThat(apply(SanitizeOptions.GUIDE, job)).isEqualTo(new LeftOut(Reason.FINISHED_JOB));
        KubeObject marked = kept(WITH_FINISHED, job);
        assertThat(marked.tree()
                        .path("metadata")
                        .path("annotations")
                        .path(Sanitizer.FINISHED)
                        .asText())
                .isEqualTo(how);
        assertThat(sanitizer(SanitizeOptions.GUIDE).apply(marked)).isEqualTo(new LeftOut(Reason.FINISHED_JOB));
    }

    @Test
    void aJobOfACronJobIsLeftOutUnlessFinishedJobsAreWanted() {
        String job = """
                apiVersion: batch/v1
                kind: Job
                metadata:
                  name: j
                  namespace: shop
                  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: nightly, uid: u, controller: true}]
                spec: {}
                """;
        assertThat(apply(SanitizeOptions.GUIDE, job)).isEqualTo(new LeftOut(Reason.FINISHED_JOB));
        assertThat(new Sanitizer(WITH_FINISHED, owner -> true).apply(object(job)))
                .isInstanceOf(Kept.class);
    }

    @Test
    void aTimeZoneInFrontOfAScheduleGoesToItsField() {
        String cronJob = """
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: nightly, namespace: shop}
                spec: {%s}
                """;
        expect(
                SanitizeOptions.GUIDE,
                cronJob.formatted("schedule: TZ=America/Fortaleza 0 3 * * *"),
                cronJob.formatted("schedule: 0 3 * * *, timeZone: America/Fortaleza"));
        for (String stays : new String[] {"schedule: TZ=Local 0 3 * * *", "schedule: '@daily'", "schedule: TZ=UTC"}) {
            expect(SanitizeOptions.GUIDE, cronJob.formatted(stays), cronJob.formatted(stays));
        }
    }

    /** As they are, they would order a new snapshot of today's data under the old name. */
    @Test
    void aVolumeSnapshotNamesTheSnapshotThatItWas() {
        expect(SanitizeOptions.GUIDE, """
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshot
                metadata:
                  name: before-upgrade
                  namespace: shop
                  finalizers: [snapshot.storage.kubernetes.io/volumesnapshot-bound-protection]
                spec: {source: {persistentVolumeClaimName: data}, volumeSnapshotClassName: fast}
                status: {boundVolumeSnapshotContentName: snapcontent-1, readyToUse: true}
                """, """
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshot
                metadata: {name: before-upgrade, namespace: shop}
                spec: {source: {volumeSnapshotContentName: snapcontent-1}, volumeSnapshotClassName: fast}
                """);
        expect(SanitizeOptions.GUIDE, """
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshotContent
                metadata: {name: snapcontent-1, uid: c}
                spec:
                  deletionPolicy: Delete
                  driver: disk.example.org
                  source: {volumeHandle: vol-1}
                  volumeSnapshotRef: {name: before-upgrade, namespace: shop, uid: s, resourceVersion: "8"}
                status: {readyToUse: true, snapshotHandle: snap-1}
                """, """
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshotContent
                metadata: {name: snapcontent-1}
                spec:
                  deletionPolicy: Delete
                  driver: disk.example.org
                  source: {snapshotHandle: snap-1}
                  volumeSnapshotRef: {name: before-upgrade, namespace: shop}
                """);
        expect(SanitizeOptions.GUIDE, """
                apiVersion: storage.example.org/v1
                kind: Disk
                metadata: {name: a, namespace: shop}
                spec: {claimRef: {name: data, uid: old, resourceVersion: "8"}}
                """, """
                apiVersion: storage.example.org/v1
                kind: Disk
                metadata: {name: a, namespace: shop}
                spec: {claimRef: {name: data}}
                """);
    }

    @Test
    void aTokenThatSomebodyAskedForIsAskedForAgain() {
        expect(SanitizeOptions.GUIDE, """
                apiVersion: v1
                kind: Secret
                type: kubernetes.io/service-account-token
                metadata:
                  name: robot
                  namespace: shop
                  labels: {kubernetes.io/legacy-token-last-used: "2026-01-01"}
                  annotations: {kubernetes.io/service-account.name: bot, kubernetes.io/service-account.uid: u}
                data: {token: c2VjcmV0, ca.crt: eA==, namespace: c2hvcA==}
                """, """
                apiVersion: v1
                kind: Secret
                type: kubernetes.io/service-account-token
                metadata:
                  name: robot
                  namespace: shop
                  annotations: {kubernetes.io/service-account.name: bot}
                """);
    }

    /** Also where the namespaces of the system travel: whoever has one joins the cluster. */
    @Test
    void aBootstrapTokenStays() {
        var scrub = new SanitizeOptions(SanitizeOptions.Level.GUIDE, true, false, false);
        assertThat(apply(
                        scrub,
                        "{apiVersion: v1, kind: Secret, type: bootstrap.kubernetes.io/token,"
                                + " metadata: {name: bootstrap-token-abcdef, namespace: kube-system}}"))
                .isEqualTo(new LeftOut(Reason.TRANSIENT));
    }
}
