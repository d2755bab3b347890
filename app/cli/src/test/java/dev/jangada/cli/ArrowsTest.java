package dev.jangada.cli;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeLogCopy;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.parts.BackupCreator;
import dev.jangada.backup.schedule.StepRunner;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.ProcedureRunner;
import dev.jangada.hosts.restore.HostRestore;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kubespray.playbook.PlaybookRunner;
import dev.jangada.kubespray.run.ClusterRuns;
import dev.jangada.kubespray.run.RunPlanner;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.operations.access.EtcdFinder;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.planner.RecoveryPlanner;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.repair.procedure.RepairProcedure;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Restores;
import dev.jangada.restore.apply.Applier;
import dev.jangada.volumes.maintenance.VolumeForgetter;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which module may use which, and which module may use which library. */
@Tag("gate")
@Tag("cli")
@Tag("long")
class ArrowsTest {

    /** From the bottom up: a module may use only those before it. The order is that of the root pom. */
    private static final List<String> MODULES = List.of(
            "dev.jangada.problem",
            "dev.jangada.concurrent",
            "dev.jangada.protobuf",
            "dev.jangada.files",
            "dev.jangada.kube.model",
            "dev.jangada.kube.dump",
            "dev.jangada.kube.velero",
            "dev.jangada.settings",
            "dev.jangada.tls",
            "dev.jangada.notify",
            "dev.jangada.hosts",
            "dev.jangada.kubespray",
            "dev.jangada.etcd.storage",
            "dev.jangada.etcd.client",
            "dev.jangada.kube.storage",
            "dev.jangada.kube.cluster",
            "dev.jangada.repository",
            "dev.jangada.filetree",
            "dev.jangada.restore",
            "dev.jangada.backup",
            "dev.jangada.volumes",
            "dev.jangada.recovery",
            "dev.jangada.repair",
            "dev.jangada.drill",
            "dev.jangada.operations",
            "dev.jangada.server",
            "dev.jangada.cli");

    private static final String CONSTRUCTOR = "<init>";
    private static final String ANY_MEMBER = ".*";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.jangada");

    @Test
    void everyArrowPointsDown() {
        for (int i = 0; i < MODULES.size(); i++) {
            String[] above = MODULES.subList(i + 1, MODULES.size()).stream()
                    .map(module -> module + "..")
                    .toArray(String[]::new);
            assertThat(CLASSES.containPackage(MODULES.get(i))).isTrue();
            if (above.length > 0) {
                noClasses()
                        .that()
                        .resideInAPackage(MODULES.get(i) + "..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(above)
                        .check(CLASSES);
            }
        }
    }

    @Test
    void packagesOfCliHaveNoCycle() {
        slices().matching("dev.jangada.(cli..)")
                .should()
                .beFreeOfCycles()
                .check(CLASSES.that(resideInAPackage("dev.jangada.cli..")));
    }

    @Test
    void packagesOfOperationsHaveNoCycle() {
        slices().matching("dev.jangada.(operations..)")
                .should()
                .beFreeOfCycles()
                .check(CLASSES.that(resideInAPackage("dev.jangada.operations..")));
    }

    /** A rule that lives in one of the two is missing in the other, so they only parse, confirm and render. */
    @ParameterizedTest
    @MethodSource("workOfOperations")
    void cliAndServerLeaveTheWorkToOperations(Class<?> type, String members) {
        noClasses()
                .that()
                .resideInAnyPackage("dev.jangada.cli..", "dev.jangada.server..")
                .should()
                .accessTargetWhere(target(owner(assignableTo(type))).and(target(nameMatching(members))))
                .check(CLASSES);
    }

    static Stream<Arguments> workOfOperations() {
        return Stream.of(
                arguments(ClusterAccess.class, CONSTRUCTOR),
                arguments(EtcdFinder.class, CONSTRUCTOR),
                arguments(HostFinder.class, CONSTRUCTOR),
                arguments(BackupFinder.class, CONSTRUCTOR),
                arguments(RepositoryOpener.class, CONSTRUCTOR),
                arguments(SourceOpener.class, CONSTRUCTOR),
                arguments(Restores.class, CONSTRUCTOR),
                arguments(ClusterRuns.class, CONSTRUCTOR),
                arguments(BackupCreator.class, ANY_MEMBER),
                arguments(Backups.class, ANY_MEMBER),
                arguments(EvidenceStore.class, ANY_MEMBER),
                arguments(VolumeRuns.class, ANY_MEMBER),
                arguments(VolumeStore.class, "<init>|catalog|runs|write|writers"),
                arguments(ChangeLog.class, "open|clusters"),
                arguments(
                        Repository.class,
                        "nested|createNested|createNestedLike|nestedAccess|nestedKeyMigration|snapshots|copyTo|forget|write"),
                arguments(BackupForgetter.class, ANY_MEMBER),
                arguments(VolumeForgetter.class, ANY_MEMBER),
                arguments(ChangeLogCopy.class, ANY_MEMBER),
                arguments(StepRunner.class, ANY_MEMBER),
                arguments(ClusterStatus.class, "of"),
                arguments(Applier.class, ANY_MEMBER),
                arguments(SshConnector.class, ANY_MEMBER),
                arguments(HostFinder.class, "connector"),
                arguments(HostConnections.class, "connect"),
                arguments(ProcedureRunner.class, ANY_MEMBER),
                arguments(RecoveryPlanner.class, ANY_MEMBER),
                arguments(Recovery.class, CONSTRUCTOR),
                arguments(RepairProcedure.class, ANY_MEMBER),
                arguments(HostRestore.class, ANY_MEMBER),
                arguments(PlaybookRunner.class, ANY_MEMBER),
                arguments(RunPlanner.class, ANY_MEMBER));
    }

    /**
     * Many messages share a code, so decisions use {@code Problem.is} or its nature. Findings are the exception: their codes are unique, and
     * repair plans store them.
     */
    @Test
    void nothingComparesTheCodeOfAProblem() {
        // A switch over strings calls hashCode.
        Set<String> comparisons = Set.of("equals", "contains", "containsKey", "startsWith", "endsWith", "hashCode");
        assertThat(CLASSES.get(Problem.class).getMethod("code").getCallsOfSelf())
                .filteredOn(code -> code.getOrigin().getMethodCallsFromSelf().stream()
                        .anyMatch(call ->
                                call.getLineNumber() == code.getLineNumber() && comparisons.contains(call.getName())))
                .extracting(code -> code.getOriginOwner().getSimpleName())
                .containsOnly("Observation", "HostTable");
    }

    @Test
    void packagesOfARestoreHaveNoCycle() {
        slices().matching("dev.jangada.(restore..)")
                .should()
                .beFreeOfCycles()
                .check(CLASSES.that(resideInAPackage("dev.jangada.restore..")));
    }

    /** What commands share lies below them, so that a package with commands can be added and taken away again. */
    @Test
    void whatCommandsShareKnowsNoCommand() {
        List<String> shared =
                List.of("dev.jangada.cli.terminal..", "dev.jangada.cli.common..", "dev.jangada.cli.access");
        for (int i = 0; i < shared.size(); i++) {
            assertThat(CLASSES.that(resideInAPackage(shared.get(i)))).isNotEmpty();
            noClasses()
                    .that()
                    .resideInAPackage(shared.get(i))
                    .should()
                    .dependOnClassesThat(resideInAPackage("dev.jangada.cli..")
                            .and(resideOutsideOfPackages(
                                    shared.subList(0, i + 1).toArray(String[]::new))))
                    .check(CLASSES);
        }
    }

    /** So that {@code terminal} can be read without the rest. */
    @Test
    void aTerminalKnowsNoKubernetesAndNoOptions() {
        noClasses()
                .that()
                .resideInAPackage("dev.jangada.cli.terminal..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.jangada.kube..", "dev.jangada.etcd..", "picocli..")
                .check(CLASSES);
    }

    /** A server runs operations without a command line and without a user at a terminal. */
    @Test
    void operationsAndServerKnowNeitherPicocliNorATerminal() {
        noClasses()
                .that()
                .resideInAnyPackage("dev.jangada.operations..", "dev.jangada.server..")
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("picocli..", "dev.jangada.cli..").or(assignableTo(Console.class)))
                .orShould()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .orShould()
                .accessField(System.class, "in")
                .check(CLASSES);
    }

    /** They are read at every start, and checking a text must not load what speaks S3 or gRPC. */
    @Test
    void settingsKnowNoRepositoryNoEtcdAndNoAws() {
        noClasses()
                .that()
                .resideInAPackage("dev.jangada.settings..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.jangada.repository..", "dev.jangada.etcd..", "dev.jangada.tls..", "software.amazon..")
                .check(CLASSES);
    }

    @Test
    void nothingThatShipsKnowsTheLab() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.jangada.lab..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.jangada.lab..")
                .check(CLASSES);
    }

    @Test
    void theModelDoesNoInputOrOutput() {
        noClasses()
                .that()
                .resideInAPackage("dev.jangada.kube.model..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..")
                .check(CLASSES);
    }

    /** Names of unfinished files, modes and what to do where there are none are thought of in one place. */
    @Test
    void filesAreMadePrivateInOnePlace() {
        noClasses()
                .that()
                .resideOutsideOfPackages("dev.jangada.files..", "dev.jangada.lab..", "dev.jangada.bench..")
                .should()
                .callMethodWhere(target(owner(assignableTo(PosixFilePermissions.class)))
                        .or(target(nameMatching("createTempFile|createTempDirectory|setPosixFilePermissions"))))
                .check(CLASSES);
    }

    /** Some shares ignore modes, and the files have every Secret in them. */
    @Test
    void whoSavesWhatAClusterHoldsLooksWhetherOthersCanOpenIt() {
        classes()
                .that()
                .haveNameMatching(".*\\.(EtcdSave|EtcdRestore|Dump|BackupExport|HostsRestore)Command")
                .should()
                .callMethodWhere(target(nameMatching("warnIfOpenToOthers")))
                .check(CLASSES);
    }

    /** The methods of {@code Terminal} escape text from clusters and follow {@code --quiet}; its writers do neither. */
    @Test
    void commandsPrintLinesThroughTheTerminal() {
        String exactData = "JsonOutput|KeyCommand|ServeCommand|WebPages|ScheduleInstallCommand|RestoreReportCommand";
        String partlyColoured =
                "TextDiffReport|HistoryCommand|DifferenceText|restore.PlanText|RestoreText|FindingsText";
        String interactive = "Progress|LiveView|ClusterInitCommand";
        noClasses()
                .that()
                .resideInAPackage("dev.jangada.cli..")
                .and()
                .resideOutsideOfPackage("dev.jangada.cli.terminal")
                .and()
                .haveNameNotMatching(".*\\.(%s|%s|%s)(\\$.*)?".formatted(exactData, partlyColoured, interactive))
                .should()
                .accessTargetWhere(JavaAccess.Predicates.target(nameMatching("println|printf")))
                .check(CLASSES);
    }

    @Test
    void etcdIsKnownWithoutKubernetes() {
        noClasses()
                .that()
                .resideInAPackage("dev.jangada.etcd..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.jangada.kube..")
                .check(CLASSES);
    }

    @ParameterizedTest
    @CsvSource({
        "org.apache.hc..,dev.jangada.tls..|dev.jangada.kube.cluster.client..|dev.jangada.etcd.client.grpc..|dev.jangada.server.http..|dev.jangada.notify.http..|dev.jangada.repository.backend.rest..",
        "jakarta.mail..,dev.jangada.notify.mail..",
        "org.sqlite..,dev.jangada.etcd.storage",
        "org.eclipse.angus..,dev.jangada.notify.mail..",
        "dev.jangada.etcd.client.grpc..,dev.jangada.etcd.client..",
        "org.bouncycastle..,dev.jangada.tls|dev.jangada.kube.storage.encryption..|dev.jangada.repository.crypto..|dev.jangada.server.http..|dev.jangada.server.login..|dev.jangada.hosts.pki..",
        "org.apache.sshd..,dev.jangada.hosts.ssh..|dev.jangada.repository.backend.sftp..",
        "org.apache.commons.compress..,dev.jangada.kube.velero..|dev.jangada.etcd.storage",
        "com.google.re2j..,dev.jangada.kube.model.transform..",
        "software.amazon..,dev.jangada.repository.backend.s3..",
        // A restore decides itself which writes it repeats.
        // A drill quotes the raw responses of its own API server, without the retries that a real cluster needs.
        "dev.jangada.kube.cluster.client..,dev.jangada.kube.cluster..|dev.jangada.restore..|dev.jangada.drill..",
        "picocli..,dev.jangada.cli..",
    })
    void aLibraryIsUsedOnlyIn(String library, String modules) {
        noClasses()
                .that()
                .resideOutsideOfPackages((modules + "|dev.jangada.lab..").split("\\|"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(CLASSES);
    }

    @Test
    void everyPackageSaysWhatItIsFor() throws IOException {
        Path root = Path.of(System.getProperty("jangada.root"));
        try (Stream<Path> files = Files.walk(root)) {
            List<Path> folders = files.filter(file -> file.toString().matches(".*/src/(main|test)/java/.*\\.java"))
                    .map(Path::getParent)
                    .distinct()
                    .toList();
            assertThat(folders)
                    .isNotEmpty()
                    .allSatisfy(folder ->
                            assertThat(folder.resolve("package-info.java")).exists());
        }
    }
}
