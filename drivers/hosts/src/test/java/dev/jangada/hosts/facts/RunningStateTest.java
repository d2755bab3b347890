package dev.jangada.hosts.facts;

import static dev.jangada.hosts.facts.HostFactsTest.facts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import dev.jangada.hosts.facts.EtcdProcess.Difference;
import dev.jangada.hosts.facts.StaticPod.State;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What runs on a host, as opposed to what its files say. The log lines are those of etcd 3.4 to 3.6 and Kubernetes 1.34. */
@Tag("gate")
@Tag("hosts")
class RunningStateTest {

    private static final String DIRECTORY = "/etc/kubernetes/manifests/";
    private static final String PEER = "--initial-advertise-peer-urls=https://10.0.0.11:2380";

    private static String manifest(String file, String name, String... flags) {
        return """
            == manifest %s%s
            {"kind": "Pod", "metadata": {"name": "%s", "namespace": "kube-system"},
             "spec": {"containers": [{"name": "%3$s", "command": ["%3$s", "%s"]}]}}
            """.formatted(DIRECTORY, file, name, String.join("\", \"", flags));
    }

    private static String log(String pod, int restarts, String... lines) {
        return "== log %1$s /var/log/pods/kube-system_%1$s-cp1_4f/%1$s/%2$d.log\n".formatted(pod, restarts)
                + String.join(
                        "",
                        List.of(lines).stream()
                                .map(line -> "2026-01-02T03:04:05.6Z stderr F " + line + "\n")
                                .toList());
    }

    @Test
    void theLastOfSeveralManifestsCounts() {
        HostFacts facts = facts(manifest("etcd.yaml.bak", "etcd", "--name=copy")
                + manifest("etcd.yaml", "etcd", "--name=cp1")
                + manifest("kube-vip.yaml", "kube-vip", "--password=secret")
                + "== manifest " + DIRECTORY + "notes.txt\nspec: [\n");
        assertThat(facts.staticPods().duplicates())
                .extracting(StaticPod::name, StaticPod::manifests)
                .containsExactly(tuple("etcd", List.of(DIRECTORY + "etcd.yaml", DIRECTORY + "etcd.yaml.bak")));
        assertThat(facts.etcd())
                .extracting(EtcdInstallation::memberName, EtcdInstallation::startedBy)
                .containsExactly(tuple("copy", DIRECTORY + "etcd.yaml.bak"));
        assertThat(facts.staticPods().invalidManifests()).containsExactly(DIRECTORY + "notes.txt");
        assertThat(facts.staticPods().pod("kube-vip").orElseThrow().flags()).isEmpty();
    }

    @Test
    void eachPodHasItsStateAndTheReasonForItsExit() {
        HostFacts facts = facts(manifest("etcd.yaml", "etcd", PEER)
                + manifest("a.yaml", "kube-apiserver", "--secure-port=6443")
                + manifest("c.yaml", "kube-controller-manager", "--v=2")
                + manifest("s.yaml", "kube-scheduler", "--v=2")
                + "== process 70 etcd 900\netcd\n--name=of-a-workload\n"
                + "== process 71 kube-controller 900\n"
                + "== process 72 kube-apiserver 3\n"
                + log("etcd", 7, "panic: assertion failed", "goroutine 1 [running]:", "main.main()")
                + log("kube-apiserver", 4, "I0102 03:04:05.6 1 server.go:1] starting")
                + log("kube-apiserver", 3, "E0102 03:04:05.6 1 run.go:72] \"command failed\" err=\"no \u001b[2Jetcd\"")
                + log("kube-controller-manager", 1)
                + log("kube-controller-manager", 0, "Error: long ago"));
        assertThat(facts.staticPods().pods())
                .extracting(StaticPod::state, StaticPod::restarts, StaticPod::lastError)
                .containsExactly(
                        tuple(State.RUNNING, 4, Optional.of("\"command failed\" err=\"no  [2Jetcd\"")),
                        tuple(State.RUNNING, 1, Optional.empty()),
                        tuple(State.EXITED, 7, Optional.of("panic: assertion failed")),
                        tuple(State.NOT_STARTED, 0, Optional.empty()));
        assertThat(facts.lastError(facts.clusterEtcd().orElseThrow())).contains("panic: assertion failed");
    }

    @Test
    void aCrashLoopLooksTheSameAtEveryMoment() {
        String error = "Error: unknown flag: --x";
        for (String process : List.of("", "== process 72 kube-scheduler 1\n")) {
            for (String newest : List.of(log("kube-scheduler", 2), log("kube-scheduler", 2, error))) {
                HostFacts facts = facts(manifest("s.yaml", "kube-scheduler", "--x")
                        + process
                        + newest
                        + log("kube-scheduler", 1, error));
                assertThat(facts.staticPods().pods())
                        .extracting(StaticPod::state, StaticPod::lastError)
                        .containsExactly(tuple(State.EXITED, Optional.of(error)));
            }
        }
    }

    @Test
    void anEtcdPodKeepsExitingUntilAProcessOutlastsItsStart() {
        String files = manifest("etcd.yaml", "etcd", PEER)
                + log("etcd", 2, "starting")
                + log("etcd", 1, "panic: tocommit(9) is out of range");

        assertThat(keepsExiting(files + "== process 70 etcd 2\netcd\n" + PEER + "\n"))
                .isTrue();
        assertThat(keepsExiting(files + "== process 70 etcd 45\netcd\n" + PEER + "\n"))
                .isFalse();
    }

    @Test
    void aCrashNoLongerCountsOnceTheNextEtcdServesClients() {
        String files = manifest("etcd.yaml", "etcd", PEER)
                + log("etcd", 2, "{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}", "serving")
                + log("etcd", 1, "panic: assertion failed: Page expected to be: 148, but self identifies as 0");

        assertThat(keepsExiting(files + "== process 70 etcd 12\netcd\n" + PEER + "\n"))
                .isFalse();
    }

    /** The lines of systemd 252. */
    @Test
    void anEtcdServiceKeepsExitingAlsoWhileItHasAProcess() {
        String service = """
                == services
                Id=etcd.service
                LoadState=loaded
                ActiveState=activating
                SubState=start
                MainPID=70
                NRestarts=3
                == file /etc/systemd/system/etcd.service
                [Service]
                ExecStart=/usr/local/bin/etcd --name=cp1
                == journal etcd
                Starting etcd.service - etcd...
                %s
                etcd.service: Scheduled restart job, restart counter is at 3.
                Stopped etcd.service - etcd.
                Starting etcd.service - etcd...
                opening the database
                == process 70 etcd %d
                etcd
                """;
        String crash =
                "panic: invalid database\netcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT";

        assertThat(keepsExiting(service.formatted(crash, 1))).isTrue();
        assertThat(facts(service.formatted(crash, 1))
                        .service("etcd")
                        .orElseThrow()
                        .lastError())
                .contains("panic: invalid database");
        assertThat(keepsExiting(service.formatted(crash, 45))).isFalse();
        assertThat(keepsExiting(service.replace("opening the database", "ready to serve client requests")
                        .formatted(crash, 1)))
                .isFalse();
        assertThat(keepsExiting(service.formatted("ready to serve client requests\n" + crash, 1)))
                .isTrue();
        assertThat(facts(service.formatted(crash, 900))
                        .service("etcd")
                        .orElseThrow()
                        .lastError())
                .isEmpty();
        assertThat(keepsExiting(service.formatted("etcd.service: Main process exited, code=killed, status=9/KILL", 1)))
                .isFalse();
    }

    private static boolean keepsExiting(String output) {
        HostFacts facts = facts(output);
        EtcdInstallation etcd = facts.clusterEtcd().orElseThrow();
        assertThat(facts.process(etcd)).isPresent();
        return facts.keepsExiting(etcd);
    }

    @Test
    void aPodMountsWhatItsContainersUseOfTheHost() {
        HostFacts facts = facts("""
                == manifest /etc/kubernetes/manifests/kube-vip.yml
                kind: Pod
                metadata: {name: kube-vip}
                spec:
                  containers:
                  - volumeMounts: [{name: file}, {name: directory}, {name: directory, subPath: ./ca.crt}, {name: scratch}]
                  - {restartPolicy: Never, volumeMounts: [{name: all}]}
                  volumes:
                  - {name: file, hostPath: {path: /etc/kubernetes/super-admin.conf}}
                  - {name: directory, hostPath: {path: /etc/kubernetes//pki/}}
                  - {name: all, hostPath: {path: /}}
                  - {name: unused, hostPath: {path: /etc/hosts}}
                  - {name: scratch, emptyDir: {}}
                """);

        assertThat(facts.staticPods().pod("kube-vip").orElseThrow().mounts())
                .containsExactly(
                        new StaticPod.Mount("/etc/kubernetes/super-admin.conf", true),
                        new StaticPod.Mount("/etc/kubernetes/pki", true),
                        new StaticPod.Mount("/etc/kubernetes/pki/ca.crt", true),
                        new StaticPod.Mount("/", false));
    }

    @Test
    void onlyARunningPodThatIsStillRejectedHasARejection() {
        String[] rejected =
                Collections.nCopies(5, "failed to list *v1.Pod: Unauthorized").toArray(String[]::new);
        String logs = log("kube-scheduler", 1, rejected)
                + log("kube-controller-manager", 1, "Started controller")
                + log("kube-controller-manager", 0, rejected);

        assertThat(facts("== process 71 kube-controller 900\n== process 72 kube-scheduler 900\n" + logs)
                        .rejections())
                .containsOnlyKeys("kube-scheduler");
        assertThat(facts(logs).rejections()).isEmpty();
    }

    @Test
    void fatalLinesOfEveryLogFormat() {
        assertThat(ExitReason.fatalLine(List.of(
                        "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\"bind: no\",\"stacktrace\":\"x\"}",
                        "bye")))
                .contains("discovery failed: bind: no");
        assertThat(ExitReason.fatalLine(List.of(
                        "{\"level\":\"panic\",\"msg\":\"failed to open database\",\"error\":\"invalid database\"}",
                        "panic: failed to open database")))
                .contains("failed to open database: invalid database");
        assertThat(ExitReason.fatalLine(List.of("2026-01-02 03:04:05.6 C | etcdmain: no space", "bye")))
                .contains("etcdmain: no space");
        assertThat(ExitReason.fatalLine(ExitReason.containerLines(
                        "{\"log\":\"Error: unknown flag: --x\\n\",\"stream\":\"stderr\"}\n{\"log\":\"Usage\\n\"}")))
                .contains("Error: unknown flag: --x");
        assertThat(ExitReason.ofService(List.of(
                        "panic: of an earlier run",
                        "Starting etcd.service - etcd...",
                        "permission denied",
                        "etcd.service: Failed with result 'exit-code'.")))
                .contains("permission denied");
    }

    @Test
    void theLastLineOfAKilledProcessIsNoReason() {
        assertThat(ExitReason.ofContainer(List.of(List.of("trace[2] transaction"), List.of("trace[1] transaction"))))
                .isEmpty();
        assertThat(ExitReason.ofContainer(List.of(List.of("exec format error"), List.of("exec format error"))))
                .contains("exec format error");
        assertThat(ExitReason.ofService(List.of(
                        "trace[2] transaction", "etcd.service: Main process exited, code=killed, status=9/KILL")))
                .isEmpty();
    }

    @Test
    void aProcessWithOtherSettingsThanItsFile() {
        HostFacts facts = facts(manifest("etcd.yaml", "etcd", PEER, "--data-dir=/new", "--initial-cluster=a=b")
                + "== process 70 etcd 900\netcd\n" + PEER + "\n== variables 70\nETCD_DATA_DIR=/old\n");
        assertThat(facts.process(facts.clusterEtcd().orElseThrow())
                        .orElseThrow()
                        .differences())
                .containsExactly(new Difference("data-dir", "/old", "/new"));
        assertThat(facts.staticPods().pod("etcd").orElseThrow().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void addressesThatTheHostNoLongerHas() {
        String etcd = manifest(
                "etcd.yaml",
                "etcd",
                "--listen-peer-urls=https://10.0.0.11:2380,https://[fd00::1]:2380,https://[fd00::2]:2380",
                "--listen-client-urls=https://127.0.0.1:2379,http://0.0.0.0:1,http://localhost:2,https://10.0.0.21:2379",
                "--advertise-client-urls=https://203.0.113.1:2379");
        HostFacts facts = facts(etcd + "== addresses\n10.0.0.21\nfd000000000000000000000000000001\n");
        EtcdInstallation installation = facts.clusterEtcd().orElseThrow();
        assertThat(facts.missingAddresses(installation)).containsExactly("10.0.0.11", "fd00::2");
        assertThat(facts(etcd).missingAddresses(installation))
                .as("unknown addresses are not missing")
                .isEmpty();
    }
}
