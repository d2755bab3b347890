package dev.jangada.recovery.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.jangada.etcd.client.Member;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.LockStep;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureState;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.FakeHost;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.service.EtcdService;
import dev.jangada.recovery.source.SourceFiles;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.recovery.volumes.VolumeData;
import dev.jangada.recovery.volumes.VolumeFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What steps leave on hosts when others go on, or when a disk is full. */
@Tag("gate")
@Tag("recovery")
class InterruptedStepsTest {

    private static final String DATABASE = "/var/lib/etcd/member/snap/db";
    private static final String ACTIVE = "/var/lib/jangada/recovery/active";
    private static final List<String> UNITS = List.of("etcd.service", "kubelet.service");

    private final Map<String, FakeHost> fakes = new HashMap<>();
    private final FakeVolumeData volumes = new FakeVolumeData();

    @TempDir
    private Path folder;

    @BeforeEach
    void addHosts() {
        for (String name : List.of("a", "b")) {
            var host = new FakeHost(name, folder.resolve(name));
            host.write(DATABASE, "old");
            UNITS.forEach(unit -> host.addService(unit, "[Service]\nExecStart=/usr/bin/" + unit + "\n"));
            fakes.put(name, host);
        }
    }

    private FakeHost fake(String name) {
        return fakes.getOrDefault(name, new FakeHost("none", folder));
    }

    private HostConnections hosts(String... lost) {
        List<Host> all = Stream.of("a", "b")
                .map(name -> FakeHost.inInventory(name, "127.0.0.1", HostRole.ETCD, HostRole.CONTROL_PLANE))
                .toList();
        List<Host> workers = List.of(FakeHost.inInventory("worker", "127.0.0.1", HostRole.WORKER));
        return HostConnections.connect(all, workers, host -> {
            if (!fakes.containsKey(host.name()) || List.of(lost).contains(host.name())) {
                throw new Problem(ExitCode.FAILED, PlanMessage.NO_DATA);
            }
            return fake(host.name());
        });
    }

    /** A plan for new data on some hosts. */
    private static RecoveryPlan plan(JournalFolder of, String... names) {
        return plan(of, Optional.empty(), names);
    }

    private static RecoveryPlan plan(JournalFolder of, Optional<String> source, String... names) {
        List<String> hosts = List.of(names);
        return new RecoveryPlan(
                of.id(),
                RecoveryCase.QUORUM_LOST,
                Optional.of(hosts.getFirst()),
                source,
                "token",
                0,
                List.of(),
                Map.of(),
                hosts.stream()
                        .map(host -> new PlannedMember(
                                host,
                                host,
                                new EtcdRunner.SystemdUnit("etcd.service"),
                                List.of("https://" + host + ":2380"),
                                "https://127.0.0.1:1",
                                "/var/lib/etcd",
                                "/var/lib/etcd/member/wal",
                                Optional.empty()))
                        .toList(),
                StepType.newCluster(
                        new StepHosts(hosts, hosts, hosts, false, true), Optional.of(hosts.getFirst()), List.of()),
                List.of(),
                List.of(),
                Duration.ZERO,
                List.of(),
                List.of(),
                List.of(),
                PlanTarget.UNKNOWN,
                List.of());
    }

    /** A folder with new data, as if it had been written already. */
    private JournalFolder begin(String machine) throws IOException {
        JournalFolder of = new ProcedureStore<>(folder.resolve(machine), Recovery::readPlan).create();
        Files.createDirectory(of.path().resolve("data"));
        for (String name : List.of("a", "b")) {
            Path member = of.path().resolve("new").resolve(name).resolve("member");
            Files.createDirectories(member.resolve("wal"));
            Files.createDirectory(member.resolve("snap"));
            Files.writeString(member.resolve("snap").resolve("db"), "new");
        }
        Files.writeString(of.path().resolve("new").resolve("start.json"), "{}");
        return of;
    }

    private record NoFiles(FakeVolumeData data) implements SourceFiles {
        @Override
        public Optional<VolumeData> volumes(String source, String dataOf, HostConnections hosts) {
            return Optional.of(data);
        }

        @Override
        public void copy(String source, Path to) {
            throw new IllegalStateException(source);
        }

        @Override
        public ClusterPki pki(String source) {
            return ClusterPki.NONE;
        }
    }

    private Recovery recovery(RecoveryPlan plan, JournalFolder of, StepType end) {
        return new Recovery(plan, of, hosts(), new NoFiles(volumes), List::of, new ProcedureListener() {
            @Override
            public void begins(PlannedStep step) {
                if (step.type() == end) {
                    throw new IllegalStateException("killed");
                }
            }
        });
    }

    private void runUntil(StepType end, RecoveryPlan plan, JournalFolder of) {
        assertThatThrownBy(() -> recovery(plan, of, end).run()).hasMessage("killed");
    }

    private void expectAsBefore(String name) throws IOException {
        FakeHost host = fake(name);
        assertThat(host.path(DATABASE)).hasContent("old");
        for (String unit : UNITS) {
            assertThat(host.path("/units/" + unit)).as(unit).hasContent("active");
        }
        assertThat(host.path("/etc/systemd/system")).isDirectoryNotContaining(Files::isDirectory);
        assertThat(host.path(ACTIVE)).doesNotExist();
    }

    /** The journal of a machine does not tell what another one has done. */
    @Test
    void anAbortTakesBackWhatAnotherMachineHasDone() throws IOException {
        JournalFolder first = begin("one");
        RecoveryPlan plan = plan(first, "a", "b");
        runUntil(StepType.START_ETCD, plan, first);
        assertThat(fake("a").path(DATABASE)).hasContent("new");
        assertThat(fake("a").path("/units/kubelet.service")).hasContent("inactive");
        runUntil(StepType.COMPARE_DATA, plan, first);
        JournalFolder second = new ProcedureStore<>(folder.resolve("other"), Recovery::readPlan).adopt(plan);
        runUntil(StepType.COMPARE_DATA, plan, second);
        Map<String, List<String>> kept =
                recovery(plan, second, StepType.UNLOCK).abort().kept();
        expectAsBefore("a");
        expectAsBefore("b");
        assertThat(kept).containsOnlyKeys("a", "b");
        assertThat(kept.get("a")).singleElement().asString().endsWith("/member.aborted-" + plan.id());
        assertThat(ProcedureState.of(second)).isEqualTo(ProcedureState.ABORTED);
        // The same again, because the answer of a host may have been lost.
        assertThat(recovery(plan, first, StepType.UNLOCK).abort().kept()).isEqualTo(kept);
        expectAsBefore("a");
    }

    /** A plan that restores two volumes on a worker: "shop/db" has lost its directory, and that of "shop/web.v2" is empty. */
    private RecoveryPlan planWithVolumes(JournalFolder of) throws IOException {
        var worker = new FakeHost("worker", folder.resolve("worker"));
        worker.addService("kubelet.service", "[Service]\nExecStart=/usr/bin/kubelet\n");
        fakes.put("worker", worker);
        Files.createDirectory(of.path().resolve("source"));
        volumes.directories.put("shop/db", folder.resolve("disk/with space/db"));
        volumes.directories.put(
                "shop/web.v2",
                Files.createDirectories(folder.resolve("disk/web/lost+found")).getParent());
        RecoveryPlan plan = plan(of, Optional.of("backup:1"), "a");
        List<PlannedVolume> lost = Stream.of("shop/db", "shop/web.v2")
                .map(pvc -> new PlannedVolume(pvc, "worker", VolumeAction.RESTORE))
                .toList();
        RecoveryPlan extended = plan.withVolumes(
                new VolumeFindings(lost, 0, List.of(), List.of()),
                StepType.withVolumes(plan.steps(), List.of("worker")));
        return Recovery.readPlan(extended.toJson(), "plan");
    }

    private Path volume(String pvc) {
        return Objects.requireNonNull(volumes.directories.get(pvc));
    }

    private void failToWriteTheDatabase(RecoveryPlan plan, JournalFolder of) {
        volumes.failing.add("shop/db");
        assertThatThrownBy(() -> recovery(plan, of, StepType.START_ETCD).run())
                .hasMessageContainingAll("shop/db", "worker", "--no-volumes");
        volumes.failing.clear();
    }

    @Test
    void aVolumeThatFailsKeepsItsKubeletStoppedAndIsContinued() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = planWithVolumes(of);
        failToWriteTheDatabase(plan, of);
        assertThat(volume("shop/db").resolve("sub/file")).hasContent("part");
        assertThat(volume("shop/web.v2").resolve("sub/file")).hasContent("whole");
        assertThat(fake("worker").path("/units/kubelet.service")).hasContent("inactive");
        assertThat(fake("a").path(DATABASE)).hasContent("old");

        runUntil(
                StepType.START_ETCD,
                plan,
                new ProcedureStore<>(folder.resolve("other"), Recovery::readPlan).adopt(plan));

        assertThat(volume("shop/db").resolve("sub/file")).hasContent("whole");
        assertThat(volumes.written).containsExactly("shop/db", "shop/web.v2", "shop/db");
    }

    @Test
    void noPodGetsAPartOfAVolumeThatIsGivenUp() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = planWithVolumes(of);
        failToWriteTheDatabase(plan, of);

        runUntil(StepType.START_ETCD, plan.withoutVolumes(), of);

        assertThat(volume("shop/db"))
                .as("the kubelet does not create the directory of a local volume")
                .isEmptyDirectory();
        assertThat(volume("shop/web.v2").resolve("sub/file")).hasContent("whole");
    }

    @Test
    void anAbortEmptiesTheVolumesThatNoPodHasUsed() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = planWithVolumes(of);
        failToWriteTheDatabase(plan, of);

        assertThat(recovery(plan, of, StepType.UNLOCK).abort().kept()).isEmpty();

        assertThat(volume("shop/db")).doesNotExist();
        assertThat(volume("shop/web.v2").toFile().list()).containsExactly("lost+found");
        assertThat(fake("worker").path("/units/kubelet.service")).hasContent("active");
    }

    @Test
    void anAbortKeepsTheVolumesOnceEtcdHasStarted() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = planWithVolumes(of);
        runUntil(StepType.COMPARE_DATA, plan, of);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(recovery(plan, of, StepType.UNLOCK).abort().kept().get("worker"))
                    .hasSize(2);
            assertThat(volume("shop/db").resolve("sub/file")).hasContent("whole");
        }
    }

    @Test
    void filesThatAppearInAVolumeAreNeitherOverwrittenNorDeleted() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = planWithVolumes(of);
        Path afterThePlan = Files.writeString(volume("shop/web.v2").resolve("found"), "only copy");
        failToWriteTheDatabase(plan, of);
        // As when a disk is mounted there, another directory takes the place of the one that was being written.
        Files.move(volume("shop/db"), folder.resolve("hidden"));
        Path onDisk = Files.writeString(Files.createDirectory(volume("shop/db")).resolve("found"), "only copy");

        assertThatThrownBy(() -> recovery(plan, of, StepType.START_ETCD).run()).hasMessageContaining("not overwritten");
        var _ = recovery(plan, of, StepType.UNLOCK).abort();

        assertThat(volumes.written).containsExactly("shop/db");
        assertThat(afterThePlan).hasContent("only copy");
        assertThat(onDisk).hasContent("only copy");
    }

    @Test
    void dataThatWasOnlySentIsDeletedByAnAbort() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = plan(of, "a");
        runUntil(StepType.REPLACE_DATA, plan, of);
        assertThat(fake("a").path("/var/lib/etcd/member.ready-" + plan.id())).isDirectory();
        assertThat(of.journal())
                .as("the journal names the host of each step")
                .content()
                .contains("\"step\":\"copy-data\",\"event\":\"is-done\",\"host\":\"a\"");
        assertThat(recovery(plan, of, StepType.UNLOCK).abort().kept()).isEmpty();
        expectAsBefore("a");
        assertThat(fake("a").path("/var/lib/etcd")).isDirectoryNotContaining(path -> !path.endsWith("member"));
    }

    @Test
    void ofTwoRecoveriesThatBeginTogetherEachCanBeUndone() throws IOException {
        JournalFolder one = begin("one");
        RecoveryPlan other = plan(new ProcedureStore<>(folder.resolve("other"), Recovery::readPlan).create(), "b");
        RecoveryPlan renamed = new RecoveryPlan(
                "20260101-000000-001",
                other.type(),
                other.survivor(),
                other.source(),
                other.token(),
                0,
                List.of(),
                Map.of(),
                other.members(),
                other.steps(),
                List.of(),
                List.of(),
                Duration.ZERO,
                List.of(),
                List.of(),
                List.of(),
                PlanTarget.UNKNOWN,
                List.of());
        runUntil(
                StepType.STOP_CONTROL_PLANE,
                renamed,
                new ProcedureStore<>(folder.resolve("other"), Recovery::readPlan).adopt(renamed));
        RecoveryPlan plan = plan(one, "a", "b");
        assertThatThrownBy(() -> recovery(plan, one, StepType.UNLOCK).run())
                .hasMessageContaining("another procedure has locked this host: " + renamed.id());
        recovery(plan, one, StepType.UNLOCK).abort();
        expectAsBefore("a");
        assertThat(fake("b").path(ACTIVE)).content().startsWith(renamed.id());
    }

    @ParameterizedTest
    @CsvSource({"quorum-lost,2", "wrong-data,2", "member-lost,1", "repair,1"})
    void aRejoinBreaksOnlyTheLockOfANewCluster(String lockedBy, String holder) {
        FakeHost host = fake("a");
        host.write(ACTIVE, "1 ana@ops1\n");
        String field = lockedBy.equals("repair") ? "procedure" : "case";
        host.write("/var/lib/jangada/recovery/1/plan.json", "{\"" + field + "\":\"" + lockedBy + "\"}\n");
        var lock = new LockStep(
                new HostScripts(host, "2"),
                plan(new JournalFolder(folder), "a"),
                Optional.of(StepContext.NEW_CLUSTER_PLAN));

        assertThat(catchThrowable(lock::run) == null).isEqualTo(holder.equals("2"));
        assertThat(host.path(ACTIVE)).content().startsWith(holder + " ");
    }

    @Test
    void everyStepHasItsTexts() {
        assertThat(StepType.values()).allSatisfy(type -> {
            assertThat(type.title().code()).isEqualTo(type.code() + "-title");
            assertThat(type.description().code()).isEqualTo(type.code() + "-description");
        });
    }

    /** Often that is why etcd is lost. */
    @Test
    void aFullDiskIsNamedAndNothingIsHalfDone() throws IOException {
        JournalFolder of = begin("one");
        RecoveryPlan plan = plan(of, "a");
        runUntil(StepType.STOP_CONTROL_PLANE, plan, of);
        fake("a").write("/full", "");
        Files.delete(fake("a").path("/var/lib/jangada/recovery/" + plan.id() + "/journal.jsonl"));
        Files.createDirectory(fake("a").path("/var/lib/jangada/recovery/" + plan.id() + "/journal.jsonl"));
        assertThatThrownBy(() -> recovery(plan, of, StepType.STOP_ETCD).run())
                .hasMessageContaining("stop-control-plane")
                .hasMessageContaining("No space left on device");
        assertThat(fake("a").path("/units/kubelet.service")).hasContent("active");
        recovery(plan, of, StepType.UNLOCK).abort();
        expectAsBefore("a");
    }

    @Test
    void damagedDataIsNamedByItsHostAndCanBeAborted() throws IOException {
        JournalFolder of = new ProcedureStore<>(folder.resolve("one"), Recovery::readPlan).create();
        RecoveryPlan plan = plan(of, "a", "b");
        fake("a").write("/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal", "log");
        assertThatThrownBy(() -> recovery(plan, of, StepType.UNLOCK).run())
                .hasMessageStartingWith("The etcd data copied from a is damaged")
                .matches(failure -> Recovery.needsOtherData((Problem) failure));
        recovery(plan, of, StepType.UNLOCK).abort();
        expectAsBefore("a");
    }

    @Test
    void anAbortKeepsTheCopyOfAHostThatIsGone() throws IOException {
        JournalFolder of = begin("one");
        Path copy = Files.createDirectory(of.path().resolve("data/member"));
        RecoveryPlan plan = plan(of, "a", "b");
        runUntil(StepType.REPLACE_DATA, plan, of);
        assertThat(recovery(plan.without(List.of("a")), of, StepType.UNLOCK)
                        .abort()
                        .localCopy())
                .hasValue(of.path().resolve("data"));
        assertThat(copy).exists();
        assertThat(of.path().resolve("new")).doesNotExist();
    }

    /** A new disk has no directory for the data. */
    @Test
    void theDataBelongsToTheUserOfTheService() throws IOException {
        JournalFolder of = begin("one");
        FakeHost host = fake("a");
        Files.move(host.path("/var/lib/etcd"), host.path("/lost"));
        runUntil(StepType.START_ETCD, plan(of, "a"), of);
        assertThat(host.path(DATABASE)).hasContent("new");
        assertThat(host.path("/chown.log")).content().contains("etcd " + host.path("/var/lib/etcd") + "\n");
    }

    /** etcd refuses a flag together with its variable, so the command itself has to change for the first start. */
    @Test
    void aServiceWithFlagsIsToldOfTheOtherMembers() {
        FakeHost host = fake("a");
        host.addService("etcd.service", """
            [Service]
            ExecStart=/usr/bin/etcd --name a \\
              --initial-cluster a=https://a:2380 --initial-cluster-token=x \\
              --initial-cluster-state=new $MORE
            """);
        new EtcdService(
                        new HostScripts(host, "1"),
                        plan(new JournalFolder(folder), "a").members().getFirst())
                .join("a=https://a:2380,b=https://b:2380");
        assertThat(host.path("/etc/systemd/system/etcd.service.d/zz-jangada-recovery.conf"))
                .content()
                .containsSubsequence(
                        "ExecStart=\n",
                        "ExecStart=/usr/bin/etcd --name a ",
                        " --initial-cluster a=https://a:2380,b=https://b:2380 --initial-cluster-token=x ",
                        " --initial-cluster-state=existing $MORE\n");
        assertThat(host.path("/etc/systemd/system/etcd.service.d/zz-jangada-recovery.env"))
                .content()
                .isBlank();
    }

    /** Only a restart lets kubelet of a worker read them. */
    @Test
    void certificatesCountWhenTheyAreUsed() {
        var scripts = new HostScripts(fake("a"), "1");
        assertThat(certificates(scripts, "is-used")).isEqualTo("yes");
        certificates(scripts, "note", "/etc/kubernetes/ssl/ca.crt");
        assertThat(certificates(scripts, "is-used")).isEqualTo("no");
        certificates(scripts, "use");
        assertThat(certificates(scripts, "is-used")).isEqualTo("yes");
    }

    private static String certificates(HostScripts scripts, String verb, String... paths) {
        String[] arguments =
                Stream.concat(Stream.of("20261224-000000"), Stream.of(paths)).toArray(String[]::new);
        return scripts.script(RestoreCertificates.class, "certificates.sh").output(verb, arguments);
    }

    /** Removed, it could never come back: it has data with the ID of the removed entry. */
    @Test
    void aMemberThatHasJustJoinedIsNotRemoved() {
        var voter = new Member(1, "a", List.of("https://a:2380"), List.of(), false);
        assertThat(JoinMember.isOwn(voter, false)).isFalse();
        assertThat(JoinMember.isOwn(voter, true)).isTrue();
        assertThat(JoinMember.isOwn(new Member(1, "", List.of(), List.of(), true), false))
                .isTrue();
    }

    @Test
    void hostsThatAreLostMeanwhileAreLeftOut() throws IOException {
        RecoveryPlan plan = plan(begin("one"), "a", "b");
        assertThat(LostHosts.leaveOut(plan, hosts("b"), List.of("b", "worker")).hosts())
                .containsExactly("a");
        assertThatThrownBy(() -> LostHosts.leaveOut(plan, hosts(), List.of("b")))
                .hasMessageContaining("b responds, so it is not gone");
        fake("a").setReaching(true);
        assertThatThrownBy(() -> LostHosts.leaveOut(plan, hosts("b"), List.of("b")))
                .hasMessageContaining("b is running: a reaches");
        assertThatThrownBy(() -> new Recovery(
                                plan, begin("two"), hosts("b"), new NoFiles(volumes), List::of, ProcedureListener.NONE)
                        .run())
                .hasMessageContaining("add --gone b");
    }
}
