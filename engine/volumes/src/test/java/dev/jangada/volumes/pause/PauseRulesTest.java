package dev.jangada.volumes.pause;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.remote.Pause;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("databases")
class PauseRulesTest {

    private static final PauseRules RULES = new PauseRules(Optional.of(Duration.ofSeconds(5)), false);
    private static final String ID = "0123456789abcdef";

    private final ObjectNode claim = json("{'metadata': {'name': 'data', 'namespace': 'shop'}}");

    private static ObjectNode json(String text) {
        try {
            return (ObjectNode) Json.mapper().readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A running Pod that writes to the PVC, with more fields at a place. */
    private static ObjectNode pod(String pointer, String fields) {
        ObjectNode pod = json("""
            {'metadata': {'name': 'db-0', 'namespace': 'shop', 'uid': 'ab-12'},
             'spec': {'nodeName': 'node1', 'volumes': [{'name': 'v', 'persistentVolumeClaim': {'claimName': 'data'}}],
                      'containers': [{'name': 'db', 'image': 'postgres:17', 'volumeMounts': [{'name': 'v'}]}]},
             'status': {'phase': 'Running', 'containerStatuses': [{'containerID': 'containerd://%s', 'started': true, 'state': {'running': {}}}]}}""".formatted(ID));
        pod.withObject(pointer).setAll(json("{" + fields + "}"));
        return pod;
    }

    private Optional<Message> obstacle(ObjectNode... users) {
        return RULES.obstacle(claim, List.of(users), false).map(LocalizedMessage::message);
    }

    @Test
    void theGroupsHaveTheNamesOfBothDrivers() {
        PauseRules.Target target = RULES.target(claim, List.of(pod("/spec", "")), false);

        assertThat(target.groups().members()).containsExactly(ID);
        // Source: kubelet, pkg/kubelet/cm, CgroupName.ToCgroupfs and ToSystemd.
        assertThat(List.of(
                        "podab-12",
                        "kubepods-podab_12.slice",
                        "kubepods-besteffort-podab_12.slice",
                        "kubelet-kubepods-burstable-podab_12.slice"))
                .allMatch(name -> name.matches(target.groups().parent()));
        assertThat("podab-123").doesNotMatch(target.groups().parent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'livenessProbe': {'httpGet': {}}                                                           | 5000
        'livenessProbe': {'httpGet': {}, 'periodSeconds': 2}                                       | 2500
        'readinessProbe': {'tcpSocket': {}, 'failureThreshold': 1, 'timeoutSeconds': 3}            | 1500
        'livenessProbe': {'exec': {}, 'periodSeconds': 1, 'timeoutSeconds': 30}                    | 1000
        'startupProbe': {'exec': {}, 'failureThreshold': 1}                                        | 5000
        """)
    void probesShortenTheBudget(String probe, long millis) {
        assertThat(RULES.target(claim, List.of(pod("/spec/containers/0", probe)), false)
                        .budget()
                        .time())
                .hasMillis(millis);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        /spec              | 'terminationGracePeriodSeconds': 30                   | 5000 | PAUSE_LIMIT_OF_SETTING
        /spec              | 'terminationGracePeriodSeconds': 10                   | 5000 | PAUSE_LIMIT_OF_SETTING
        /spec              | 'terminationGracePeriodSeconds': 3                    | 1500 | LIMIT_OF_GRACE_PERIOD
        /spec              | 'terminationGracePeriodSeconds': 0                    | 5000 | PAUSE_LIMIT_OF_SETTING
        /spec/containers/0 | 'livenessProbe': {'httpGet': {}, 'periodSeconds': 2}  | 2500 | LIMIT_OF_PROBE
            /spec/containers/0 | 'image': 'redis:6.2.6-alpine'                        | 2500 | LIMIT_OF_SENTINEL
            /spec/containers/0 | 'image': 'docker.io/bitnami/valkey:8'                | 2500 | LIMIT_OF_SENTINEL
        """)
    void theAdviceNamesTheLimitThatCounts(String pointer, String fields, long millis, String advice) {
        Pause.Budget budget =
                RULES.target(claim, List.of(pod(pointer, fields)), false).budget();

        assertThat(budget.time()).hasMillis(millis);
        assertThat(budget.advice().message()).hasToString(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        /metadata                   | 'namespace': 'kube-system'                                            | PAUSE_SYSTEM_POD
        /metadata                   | 'namespace': 'rook-ceph'                                              | PAUSE_SYSTEM_POD
        /metadata                   | 'annotations': {'kubernetes.io/config.mirror': 'x'}                   | PAUSE_SYSTEM_POD
        /metadata                   | 'labels': {'app.kubernetes.io/name': 'jangada'}                       | PAUSE_SYSTEM_POD
        /metadata                   | 'ownerReferences': [{'kind': 'DaemonSet'}]                            | PAUSE_NEEDS_CONSENT
        /spec                       | 'priorityClassName': 'system-node-critical'                           | PAUSE_SYSTEM_POD
        /spec/containers/0          | 'volumeMounts': [{'name': 'v', 'mountPropagation': 'Bidirectional'}]  | PAUSE_SYSTEM_POD
        /spec                       | 'hostNetwork': true                                                   | PAUSE_NEEDS_CONSENT
        /spec/containers/0          | 'securityContext': {'privileged': true}                               | PAUSE_NEEDS_CONSENT
        /spec/containers/0          | 'image': 'example.org:5000/coreos/etcd:v3.5@sha256:00'                | PAUSE_ETCD_NEEDS_CONSENT
        /spec/containers/0          | 'image': 'registry.k8s.io/sig-storage/nfs-provisioner:v4'             | PAUSE_SYSTEM_POD
        /metadata                   | 'annotations': {'jangada.dev/pause': ' False '}                       | PAUSE_OPTED_OUT
        /metadata                   | 'annotations': {'jangada.dev/pause': 'flase'}                         | PAUSE_OPTED_OUT
        /metadata                   | 'deletionTimestamp': '2026-01-01T00:00:00Z'                           | PAUSE_POD_STARTING
        /status/containerStatuses/0 | 'started': false                                                      | PAUSE_POD_STARTING
        /status/containerStatuses/0 | 'containerID': 'containerd://.*'                                      | PAUSE_POD_STARTING
        /spec/containers/0          | 'livenessProbe': {'exec': {}, 'failureThreshold': 1}                  | PAUSE_STRICT_PROBE
        /spec/containers/0          | 'volumeMounts': [{'name': 'v', 'readOnly': true}]                     | PAUSE_WITHOUT_WRITER
        """)
    void somePodsArePausedOnlyWithConsentOrNever(String pointer, String fields, PauseMessage why) {
        assertThat(obstacle(pod(pointer, fields))).contains(why);

        claim.withObject("/metadata/annotations").put("jangada.dev/pause", "True");
        assertThat(obstacle(pod(pointer, fields)))
                .isEqualTo(Optional.of(why)
                        .filter(_ -> why != PauseMessage.PAUSE_NEEDS_CONSENT
                                && why != PauseMessage.PAUSE_ETCD_NEEDS_CONSENT));
    }

    @Test
    void onlyAPodThatStartsEndsOrBelongsToAJobIsWaitedFor() {
        ObjectNode server = pod("/spec", "");
        String waiting = "'state': {'waiting': {'reason': '%s'}}";
        Predicate<List<ObjectNode>> passes =
                users -> PauseRules.passes(RULES.obstacle(claim, users, false).orElseThrow(), claim, users);

        assertThat(List.of(
                        List.of(pod("/status/containerStatuses/0", waiting.formatted("ContainerCreating"))),
                        List.of(server, pod("/metadata", "'deletionTimestamp': '2026-01-01T00:00:00Z'")),
                        List.of(server, pod("/metadata", "'ownerReferences': [{'kind': 'Job'}]"))))
                .allMatch(passes);
        assertThat(List.of(
                        List.of(pod("/status/containerStatuses/0", waiting.formatted("CrashLoopBackOff"))),
                        List.of(server, pod("/metadata", "'name': 'db-1'")),
                        List.of(pod("/spec", "'hostPID': true"))))
                .noneMatch(passes);
    }

    @Test
    void anInitContainerThatHasEndedMayHaveBeenPrivileged() {
        assertThat(obstacle(pod("/spec", "'initContainers': [{'securityContext': {'privileged': true}}]")))
                .isEmpty();
        assertThat(obstacle(pod(
                        "/spec",
                        "'initContainers': [{'restartPolicy': 'Always', 'securityContext': {'privileged': true}}]")))
                .contains(PauseMessage.PAUSE_NEEDS_CONSENT);
    }

    @Test
    void aSecondWriterPreventsThePauseAndAReaderDoesNot() {
        assertThat(obstacle(pod("/spec", ""), pod("/metadata", "'name': 'db-1'")))
                .contains(PauseMessage.PAUSE_SEVERAL_WRITERS);
        assertThat(obstacle(pod("/spec", ""), pod("/spec/volumes/0/persistentVolumeClaim", "'readOnly': true")))
                .isEmpty();
    }

    @Test
    void theWritersOnOneNodeArePausedTogetherAndEachKeepsItsRules() {
        var together = new PauseRules(RULES.maxPause(), true);
        ObjectNode second = pod("/status/containerStatuses/0", "'containerID': 'cri-o://fedcba9876543210'");
        second.withObject("/metadata").put("uid", "cd-34");
        second.withObject("/spec").put("terminationGracePeriodSeconds", 2);
        List<ObjectNode> writers = List.of(pod("/spec", ""), second);

        PauseRules.Target target = together.target(claim, writers, false);
        assertThat(target.groups().members()).containsExactly(ID, "fedcba9876543210");
        assertThat(List.of("podab-12", "podcd-34"))
                .allMatch(name -> name.matches(target.groups().parent()));
        assertThat(target.budget().time()).hasSeconds(1);

        second.withObject("/metadata/annotations").put("jangada.dev/pause", "false");
        assertThat(together.obstacle(claim, writers, false))
                .map(LocalizedMessage::message)
                .contains(PauseMessage.PAUSE_OPTED_OUT);
        second.withObject("/spec").put("nodeName", "node2");
        assertThat(together.obstacle(claim, writers, false))
                .map(LocalizedMessage::message)
                .contains(PauseMessage.PAUSE_SEVERAL_NODES);
    }

    @Test
    void theSettingsTheHooksAndThePvcDecideToo() {
        List<ObjectNode> users = List.of(pod("/spec", ""));

        assertThat(new PauseRules(Optional.empty(), false).obstacle(claim, users, false))
                .map(LocalizedMessage::message)
                .contains(PauseMessage.PAUSE_OFF);
        assertThat(RULES.obstacle(claim, users, true))
                .map(LocalizedMessage::message)
                .contains(PauseMessage.PAUSE_HAS_HOOKS);
        claim.withObject("/metadata/annotations").put("jangada.dev/pause", "no");
        assertThat(obstacle(users.getFirst())).contains(PauseMessage.PAUSE_OPTED_OUT);
    }
}
