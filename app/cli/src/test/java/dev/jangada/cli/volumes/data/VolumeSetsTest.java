package dev.jangada.cli.volumes.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which PVCs {@code volumes restore} plans to overwrite together, and what it says about the others. */
@Tag("release")
@Tag("volumes")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class VolumeSetsTest {

    private static final String NAMESPACE = """
        {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}""";
    private static final String PV = """
                {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"%s"},
                 "spec":{"accessModes":["ReadWriteOnce"],"capacity":{"storage":"1Gi"},"hostPath":{"path":"/data/%<s"}}}""";
    private static final String STORAGE_CLASS = """
            {"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"disks"},"provisioner":"disks.example.org"}""";
    private static final String PVC = """
        {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"%s","namespace":"shop"},
         "spec":{"volumeName":"%<s","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}""";
    private static final String WORKLOAD = """
        {"apiVersion":"apps/v1","kind":"%s","metadata":{"name":"%s","namespace":"shop",
          "annotations":{"meta.helm.sh/release-name":"%s","meta.helm.sh/release-namespace":"shop"}},
         "spec":{%s "replicas":0,"selector":{"matchLabels":{"a":"%2$s"}},"template":{"metadata":{"labels":{"a":"%2$s"}},
          "spec":{"containers":[{"name":"c","image":"c"}],"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"%s"}}]}}}}""";
    private static final String TEMPLATE = """
        "volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}],""";

    private ControlPlane cluster;
    private StoredVolumes stored;
    private String withOneReplica;
    private String withTheOtherReplica;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        cluster = ControlPlane.start();
        var objects = new ArrayList<>(List.of(NAMESPACE));
        for (String name : List.of("cache", "data-db-0", "data-db-1", "data-db-read-0", "pages", "uploads")) {
            objects.add(PV.formatted(name));
            objects.add(PVC.formatted(name));
        }
        objects.add(WORKLOAD.formatted("StatefulSet", "db", "store", TEMPLATE, "cache"));
        objects.add(WORKLOAD.formatted("StatefulSet", "db-read", "other", TEMPLATE, "cache"));
        objects.add(WORKLOAD.formatted("Deployment", "web", "store", "", "uploads"));
        objects.add(WORKLOAD.formatted("StatefulSet", "web", "other", "", "pages"));
        objects.add(WORKLOAD.formatted("Deployment", "waiting", "other", "", "deleted"));
        objects.forEach(object -> cluster.apply(BackupFixture.json(object)));
        stored = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        stored.fixture().init();
        withOneReplica = backUp(3, "shop/data-db-0", "shop/pages");
        withTheOtherReplica = backUp(2, "shop/data-db-1");
        var _ = backUp(
                1,
                "shop/data-db-0",
                "shop/data-db-1",
                "shop/data-db-2",
                "shop/deleted",
                "shop/data-db-read-0",
                "shop/uploads");
        cluster.kubectl("wait", "pvc", "--all", "-n", "shop", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String backUp(int hoursAgo, String... volumes) {
        return stored.backUp(
                Instant.now().minus(Duration.ofHours(hoursAgo)),
                new FakeSource("live:cais").add(NAMESPACE),
                List.of(volumes),
                List.of(),
                List.of());
    }

    private CliResult plan(String backup, String words) {
        CliResult result = stored.fixture()
                .run(("volumes restore -n shop --dry-run --from=backup:" + backup + " " + words).split(" "));
        System.out.println("$ " + words + "\n" + result.out() + result.err());
        return result;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --workload=db                   | data-db-0 data-db-1                              | because this backup lacks them: cache
        --workload=sts/db               | data-db-0 data-db-1                              | not bound or ephemeral: data-db-2.
        --workload=Deployments.apps/web | uploads                                          | are replaced
        --workload=web.statefulset      | pages                                            | are replaced
        --release=store                 | data-db-0 data-db-1 uploads                      | are replaced
        --all                           | data-db-0 data-db-1 data-db-read-0 uploads       | lacks them: cache, pages
        pvc/pages shop/uploads pages    | pages uploads                                    | may not fit together
        data-db-1 --force               | data-db-1                                         | volumes restore --workload statefulset/db -n shop
        """)
    void thePlanHasTheVolumesOfTheSet(String words, String pvcs, String text) {
        String plan = plan("latest", words).out();

        assertThat(Pattern.compile("(?m)^shop/(\\S+) .* ago")
                        .matcher(plan)
                        .results()
                        .map(row -> row.group(1)))
                .containsExactly(pvcs.split(" "));
        assertThat(plan).containsIgnoringWhitespaces(text);
        assertThat(plan.contains("other replicas")).isEqualTo(pvcs.equals("data-db-1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --no-undo          | exactly one way
        uploads --all      | exactly one way
        --all --path=media | --path works only with
        uploads wiki/pages | different namespaces (shop, wiki)
        uploads cache      | no volume backup of PVC shop/cache
        --workload=web     | statefulset/web, deployment/web
        --workload=bd      | These workloads have PVCs: statefulset/db,
        --release=stor     | no bound PVCs of stor
        """)
    void anUnclearSetIsAUsageError(String words, String text) {
        CliResult result = plan("latest", words);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).containsIgnoringWhitespaces(text);
    }

    @ParameterizedTest
    @CsvSource({"2, The PVC shop/data-db-1 keeps the data", "3, 'keep their current data (data-db-0, data-db-1)'"})
    void aRestoreOfObjectsProposesToOverwriteAllReplicas(int replicas, String text, @TempDir Path folder)
            throws IOException {
        var source = new FakeSource("live:cais")
                .add(NAMESPACE)
                .add(WORKLOAD.formatted("StatefulSet", "db", "store", TEMPLATE, "cache"));
        var volumes = new ArrayList<String>();
        for (int replica = 0; replica < replicas; replica++) {
            source.add(PVC.formatted("data-db-" + replica));
            volumes.add("shop/data-db-" + replica);
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var _ = own.backUp(Instant.now().minus(Duration.ofHours(1)), source, volumes, List.of(), List.of());

        CliResult plan = own.fixture().run("restore", "--from=backup:latest", "-n", "shop", "--dry-run");

        assertThat(plan.out())
                .containsIgnoringWhitespaces(text, "volumes restore --workload statefulset/db -n shop")
                .doesNotContain("volumes restore data-db");
    }

    /** A PVC on another volume than in the backup is what GitOps leaves after a deletion. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        uploads | false | --existing=skip                 | 3
        uploads | false | --no-volumes                    | 0
        uploads | true  | --existing=skip                 | 3
        uploads | true  | --no-volumes                    | 0
        uploads | true  | --existing=replace              | 3
        uploads | true  | --existing=replace --no-volumes | 0
        uploads | true  | --existing=replace --force      | 0
        deleted | true  | --existing=skip                 | 3
        """)
    void aRestoreThatKeepsTheCurrentDataIsIncomplete(
            String formerVolume, boolean lacksObject, String options, int code, @TempDir Path folder)
            throws IOException {
        ObjectNode pvc = (ObjectNode) BackupFixture.json(PVC.formatted("uploads"));
        pvc.withObject("/spec").put("volumeName", formerVolume);
        var source = new FakeSource("live:cais").add(NAMESPACE).add(pvc.toString());
        if (lacksObject) {
            source.add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"shop"}}""".formatted(folder.getFileName()));
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)), source, List.of("shop/uploads"), List.of(), List.of());

        CliResult result = own.fixture().run(("restore --from=backup:latest -n shop --yes " + options).split(" "));

        assertThat(result.code()).as(result.out() + result.err()).isEqualTo(code);
        assertThat(BackupFixture.json(own.fixture().must("restore", "list", "-ojson"))
                        .findValues("id"))
                .as("a restore that has written nothing leaves no plan")
                .hasSize(lacksObject ? 1 : 0);
        if (code == 3) {
            assertThat(result.out())
                    .containsIgnoringWhitespaces(
                            "jangada volumes restore uploads -n shop", "their backed-up data, because they exist: 1.")
                    .doesNotContain("Nothing to do");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sqlite, is not protected",
        "emptied, Its last good copy is from",
        "pages, shop/web.statefulset failed a drill"
    })
    void dataThatIsKnownToBeBadOverwritesNothingWithoutForce(String volume, String reason, @TempDir Path folder)
            throws IOException {
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var objects = new FakeSource("live:cais").add(NAMESPACE).add("""
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web-0","namespace":"shop",
              "ownerReferences":[{"apiVersion":"apps/v1","kind":"StatefulSet","name":"web","controller":true}]},
             "spec":{"nodeName":"node1","volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"pages"}}]},
             "status":{"phase":"Running"}}""");
        List<String> volumes = List.of("shop/" + volume, "shop/uploads");
        var _ = own.backUp(Instant.now().minus(Duration.ofHours(2)), objects, volumes, List.of(), List.of());
        String id = own.backUp(Instant.now().minus(Duration.ofHours(1)), objects, volumes, List.of(), List.of());
        if (volume.equals("pages")) {
            own.failDrill(id, "shop/web.statefulset");
        }
        String restore = "volumes restore uploads -n shop --dry-run --from=backup:" + id;

        CliResult refused = own.fixture().run((restore + " --source-pvc=" + volume).split(" "));

        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err())
                .containsIgnoringWhitespaces(
                        reason, "volumes restore uploads --source-pvc shop/" + volume + " --force");
        assertThat(own.fixture()
                        .run((restore + " --force --source-pvc=" + volume).split(" "))
                        .out())
                .containsIgnoringWhitespaces(reason, "are replaced");
        assertThat(own.fixture().run(restore.split(" ")).out())
                .as("the other volume of the namespace")
                .containsIgnoringWhitespaces("are replaced");
    }

    @Test
    void whatGivesNoWorkingDatabaseOverwritesNothingWithoutForce(@TempDir Path folder) throws IOException {
        cluster.apply(BackupFixture.json(NAMESPACE.replace("shop", "bank")));
        List<String> names = List.of("galera-0", "galera-1", "galera-last", "mongo");
        for (String name : names) {
            cluster.apply(BackupFixture.json(PV.formatted(name)));
            cluster.apply(BackupFixture.json(PVC.formatted(name).replace("shop", "bank")));
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var _ = own.backUp(Instant.now().minus(Duration.ofHours(2)), List.of("bank/mongo", "bank/db-0.pod"), List.of());
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)),
                List.of("bank/galera-0", "bank/galera-1", "bank/galera-last"),
                List.of());
        cluster.kubectl("wait", "pvc", "--all", "-n", "bank", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s");
        Function<String, CliResult> plan = words ->
                own.fixture().run(("volumes restore -n bank --dry-run --from=backup:latest " + words).split(" "));

        Map.of(
                        "galera-0 galera-1", "set safe_to_bootstrap to 1",
                        "galera-0 --path=ib_logfile0", "is a part of a MySQL/MariaDB database",
                        "mongo", "jangada volumes load bank/db-0.pod --from backup:")
                .forEach((words, reason) -> {
                    CliResult refused = plan.apply(words);
                    assertThat(refused.code()).as(refused.err()).isEqualTo(5);
                    assertThat(refused.err()).containsIgnoringWhitespaces(reason, words + " --force");
                    assertThat(plan.apply(words + " --force").out()).contains("bank/");
                });
        for (String words : List.of("galera-0", "galera-0 galera-last", "galera-0 --path=motd.txt")) {
            assertThat(plan.apply(words).out())
                    .as(words)
                    .contains("bank/galera-0")
                    .doesNotContain("bootstrap");
        }

        assertThat(heldAmong(own, 50, "galera-0", "galera-lost"))
                .as("it joins the survivor")
                .isEmpty();
        assertThat(heldAmong(own, 40, "galera-lost", "galera-gone")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"pgdata, pgwal", "mydata, mylog", "etcddata, etcdwal"})
    void theDataAndTheLogOfADatabaseAreRestoredOnlyTogether(String data, String log, @TempDir Path folder)
            throws IOException {
        cluster.apply(BackupFixture.json(NAMESPACE.replace("shop", "ledger")));
        for (String name : List.of(data, log)) {
            cluster.apply(BackupFixture.json(PV.formatted(name)));
            cluster.apply(BackupFixture.json(PVC.formatted(name).replace("shop", "ledger")));
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        String both = own.backUp(
                Instant.now().minus(Duration.ofHours(2)), List.of("ledger/" + data, "ledger/" + log), List.of());
        String onlyData = own.backUp(Instant.now().minus(Duration.ofHours(1)), List.of("ledger/" + data), List.of());
        cluster.kubectl(
                "wait", "pvc", "--all", "-n", "ledger", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s");
        Function<String, CliResult> plan =
                words -> own.fixture().run(("volumes restore -n ledger --dry-run --from=backup:" + words).split(" "));

        Map.of(
                        both + " " + data,
                        "also has files in ledger/" + log,
                        both + " " + log,
                        "also has files in ledger/" + data,
                        "latest " + data + " " + log,
                        "its log does not fit its data",
                        both + " --lost " + log,
                        "also has files in ledger/" + data)
                .forEach((words, reason) -> {
                    CliResult refused = plan.apply(words);
                    assertThat(refused.code()).as(refused.err()).isEqualTo(5);
                    assertThat(refused.err()).containsIgnoringWhitespaces(reason);
                    assertThat(plan.apply(words + " --force").out()).contains("ledger/" + data.substring(0, 2));
                });
        assertThat(plan.apply(both + " " + data + " " + log).out()).contains("ledger/" + data, "ledger/" + log);
        try (RunningPages pages = own.fixture().serve()) {
            String volume = "/volumes?name=ledger%2F" + log;
            pages.await(pages.submit(volume, volume, "from=backup:" + both), "Plan: change 2", data, log);
            String newest = "from=backup:" + onlyData;
            String other = "/volumes?name=ledger%2F" + data;
            pages.await(pages.submit(other, other, newest), "is known to be bad");
            pages.await(pages.submit(other, other, newest + "&force=1"), "Plan: change 2", "its log does not fit");
        }
    }

    @ParameterizedTest
    @CsvSource({"lost-log, pgdata, 1", "lost-data, pgwal, 1", "lost-both, '', 0"})
    void noDatabaseStartsOnABackupBesideAVolumeThatHasSurvived(
            String namespace, String survivor, int stopped, @TempDir Path folder) throws IOException {
        cluster.apply(BackupFixture.json(STORAGE_CLASS));
        cluster.apply(BackupFixture.json(NAMESPACE.replace("shop", namespace)));
        var source = new FakeSource("live:cais").add(NAMESPACE.replace("shop", namespace));
        for (String name : List.of("pgdata", "pgwal")) {
            String pvc = ofClass(name, namespace).replace("\"volumeName\":\"", "\"volumeName\":\"" + namespace + "-");
            source.add(pvc);
            if (name.equals(survivor)) {
                cluster.apply(BackupFixture.json(PV.formatted(namespace + "-" + name)));
                cluster.apply(BackupFixture.json(pvc));
            }
        }
        source.add(WORKLOAD.formatted("Deployment", "pg", "other", "", "pgdata")
                .replace("shop", namespace)
                .replace("\"replicas\":0", "\"replicas\":1")
                .replace(
                        "\"volumes\":[",
                        "\"volumes\":[{\"name\":\"w\",\"persistentVolumeClaim\":{\"claimName\":\"pgwal\"}},"));
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)),
                source,
                List.of(namespace + "/pgdata", namespace + "/pgwal"),
                List.of(),
                List.of());
        String restore = "restore --from=backup:latest --dry-run -n " + namespace;

        assertThat(heldStopped(own, restore)).hasSize(stopped);
        assertThat(heldStopped(own, restore + " --force")).isEmpty();
        if (stopped > 0) {
            assertThat(own.fixture().run(restore.split(" ")).out())
                    .containsIgnoringWhitespaces(
                            "also has files in " + survivor, "volumes restore " + survivor + " pg");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bare      | postgres:17 | {"emptyDir":{},"name":"v"}                                | ''                            | 3
        forced    | postgres:17 | {"emptyDir":{},"name":"v"}                                | --force                       | 0
        client    | web         | {"emptyDir":{},"name":"v"}                                | ''                            | 0
        on-node   | postgres:17 | {"hostPath":{"path":"/db"},"name":"v"}                    | ''                            | 0
        new       | db          | {"persistentVolumeClaim":{"claimName":"rows"},"name":"v"} | --volumes=provision           | 3
        stopped   | db          | {"persistentVolumeClaim":{"claimName":"rows"},"name":"v"} | --volumes=provision --stopped | 0
        """)
    void aDatabaseThatStartsWithoutItsDumpIsNoSuccess(
            String namespace, String image, String volume, String options, int code, @TempDir Path folder)
            throws IOException {
        cluster.apply(BackupFixture.json(STORAGE_CLASS));
        var source = new FakeSource("live:cais")
                .add(NAMESPACE.replace("shop", namespace))
                .add("""
            {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"pg","namespace":"%s"},
             "spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
              "spec":{"containers":[{"name":"db","image":"%s"}],"volumes":[%s]}}}}""".formatted(namespace, image, volume));
        if (volume.contains("rows")) {
            source.add(ofClass("rows", namespace));
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)),
                source,
                List.of(namespace + "/pg.statefulset"),
                List.of(),
                List.of());
        String[] restore = ("restore --from=backup:latest --yes -n " + namespace + " " + options).split(" ");

        CliResult first = own.fixture().run(restore);

        assertThat(first.code()).as(first.out() + first.err()).isEqualTo(code);
        assertThat(first.out()).contains("jangada volumes load " + namespace + "/pg.statefulset");
        assertThat(own.fixture().run(restore).code())
                .as("it may be loaded by now")
                .isZero();
    }

    @Test
    void aWorkloadThatGitOpsWouldStartAgainIsNotStopped(@TempDir Path folder) throws IOException {
        cluster.apply(BackupFixture.json(NAMESPACE.replace("shop", "git")));
        cluster.apply(BackupFixture.json("""
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"applications.argoproj.io"},
             "spec":{"group":"argoproj.io","scope":"Namespaced","names":{"kind":"Application","plural":"applications"},
              "versions":[{"name":"v1alpha1","served":true,"storage":true,
               "schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}"""));
        cluster.kubectl("wait", "crd/applications.argoproj.io", "--for=condition=Established");
        // https://argo-cd.readthedocs.io/en/stable/user-guide/diffing/
        Map<String, String> ignored = Map.of(
                "ignored", "'group':'apps','kind':'Deployment','jsonPointers':['/spec/replicas']",
                "by-jq", "'group':'*','kind':'*','name':'by-jq','jqPathExpressions':['.spec.replicas']",
                "other-kind", "'group':'apps','kind':'StatefulSet','jsonPointers':['/spec/replicas']",
                "other-name", "'group':'apps','kind':'Deployment','name':'web','jsonPointers':['/spec/replicas']",
                "other-field", "'group':'apps','kind':'Deployment','jsonPointers':['/metadata/labels/replicas']");
        List<String> names = Stream.concat(
                        Stream.of("fixed", "scaled", "applied", "labeled"), ignored.keySet().stream())
                .toList();
        for (String name : names) {
            cluster.apply(BackupFixture.json(PV.formatted(name)));
            cluster.apply(BackupFixture.json(PVC.formatted(name).replace("shop", "git")));
            Path manifests = Files.writeString(
                    folder.resolve(name + ".json"),
                    WORKLOAD.formatted("Deployment", name, "other", "", name)
                                    .replace("shop", "git")
                                    .replace("\"replicas\":0,", name.matches("scaled|labeled") ? "" : "\"replicas\":1,")
                                    .replace("\"annotations\":{", "\"annotations\":{\"replicas\":\"many\",")
                                    .replace(
                                            "meta.helm.sh/release-name\":\"other",
                                            "argocd.argoproj.io/tracking-id\":\"" + name + ":")
                            + """
                {"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"%s","namespace":"git"},
                 "spec":{"syncPolicy":{"automated":{"selfHeal":true}},"ignoreDifferences":[{%s}]}}""".formatted(
                                            name,
                                            ignored.getOrDefault(name, "'kind':'Secret','jsonPointers':['/data']")
                                                    .replace('\'', '"')));
            cluster.kubectl(
                    "apply",
                    "--server-side=" + !name.matches("applied|labeled"),
                    "--field-manager=argocd-controller",
                    "-f",
                    manifests.toString());
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        // A plan for Jobs asks no host.
        Files.writeString(folder.resolve("jangada.yaml"), "volumes: {transport: jobs}\n", StandardOpenOption.APPEND);
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)),
                names.stream().map("git/"::concat).toList(),
                List.of());
        cluster.kubectl("wait", "pvc", "--all", "-n", "git", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s");
        Function<String, CliResult> restore =
                words -> own.fixture().run(("volumes restore -n git --from=backup:latest " + words).split(" "));

        for (String words : List.of("fixed", "fixed --lost", "applied", "other-kind", "other-name", "other-field")) {
            assertThat(restore.apply(words + " --dry-run -ojson").out())
                    .as(words)
                    .contains("known-danger");
        }
        for (String words : List.of("fixed --force", "fixed --lost --force", "scaled", "labeled", "ignored", "by-jq")) {
            assertThat(restore.apply(words + " --dry-run -ojson").out())
                    .as(words)
                    .contains("argo-cd-")
                    .doesNotContain("known-danger");
        }
        CliResult refused = restore.apply("fixed --yes");
        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("argocd app set fixed", "--force");
    }

    @Test
    void aSetIsIncompleteOnlyWithoutAPvcThatIsNeeded() {
        assertThat(plan("latest", "--all -ojson").out())
                .contains("data-set-lacks-pvc", "deleted or not bound: deleted.", "ephemeral: data-db-2.");
        assertThat(plan("latest", "--workload=db -ojson").out()).doesNotContain("data-set-lacks-pvc");
    }

    @ParameterizedTest
    @CsvSource({
        "pgdata, pg_wal, '', true",
        "pgdata, **/base, '', true",
        "pgdata, '', base/16384, true",
        "pgdata, pg_log, **/*.tmp, false",
        "mydata, **/*.ibd, '', true",
        "mydata, '', sessions, true",
        "mydata, node_modules, logs, false"
    })
    void anEarlierBackupWithoutAPartOfItsDatabaseIsKnownToBeBad(
            String volume, String ofSettings, String annotation, boolean isBad, @TempDir Path folder)
            throws IOException {
        var own = new StoredVolumes(
                BackupFixture.onDirectory(folder, cluster),
                Selection.ALL,
                ExcludedPaths.of(ofSettings.isEmpty() ? List.of() : List.of(ofSettings)),
                annotation);
        own.fixture().init();
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)),
                new FakeSource("live:cais").add(NAMESPACE),
                List.of("shop/" + volume),
                List.of(),
                List.of(new Remark("paths-excluded", "Paths are excluded.", "Há caminhos ignorados.")));

        CliResult result = own.fixture()
                .run(("volumes restore uploads -n shop --dry-run --from=backup:latest --source-pvc=" + volume)
                        .split(" "));

        assertThat(result.err().contains("is not protected")).as(result.err()).isEqualTo(isBad);
        assertThat(result.out().contains("shop/uploads")).isNotEqualTo(isBad);
    }

    private static String ofClass(String pvc, String namespace) {
        return PVC.formatted(pvc)
                .replace("shop", namespace)
                .replace("\"spec\":{", "\"spec\":{\"storageClassName\":\"disks\",");
    }

    /** Backs up Deployments with their PVCs, and returns those that a restore would keep stopped. */
    private List<String> heldAmong(StoredVolumes own, int minutesAgo, String... pvcs) {
        cluster.apply(BackupFixture.json(STORAGE_CLASS));
        var source = new FakeSource("live:cais").add(NAMESPACE.replace("shop", "bank"));
        for (String name : pvcs) {
            source.add(ofClass(name, "bank"));
            source.add(WORKLOAD.formatted("Deployment", name, "other", "", name)
                    .replace("shop", "bank")
                    .replace("\"replicas\":0", "\"replicas\":1"));
        }
        String id = own.backUp(
                Instant.now().minus(Duration.ofMinutes(minutesAgo)),
                source,
                Stream.of(pvcs).map("bank/"::concat).toList(),
                List.of(),
                List.of());
        return heldStopped(own, "restore -n bank --dry-run --from=backup:" + id);
    }

    @Test
    void noWorkloadStartsOnANewVolumeWithBadData(@TempDir Path folder) throws IOException {
        cluster.apply(BackupFixture.json(STORAGE_CLASS));
        var source = new FakeSource("live:cais").add(NAMESPACE);
        for (String name : List.of("sqlite", "photos")) {
            source.add(PVC.formatted(name).replace("\"spec\":{", "\"spec\":{\"storageClassName\":\"disks\","));
            source.add(WORKLOAD.formatted("Deployment", name, "other", "", name)
                    .replace("\"replicas\":0", "\"replicas\":1"));
        }
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        var _ = own.backUp(
                Instant.now().minus(Duration.ofHours(1)),
                source,
                List.of("shop/sqlite", "shop/photos"),
                List.of(),
                List.of());
        String restore = "restore --from=backup:latest -n shop --dry-run";

        assertThat(own.fixture().run(restore.split(" ")).out())
                .containsIgnoringWhitespaces("is known to be bad", "shop/sqlite is not protected");
        assertThat(heldStopped(own, restore)).singleElement().asString().contains("Deployment", "sqlite");
        assertThat(heldStopped(own, restore + " --force")).isEmpty();

        CliResult rebuilt =
                own.fixture().run("volumes restore --new-cluster --from=backup:latest --dry-run".split(" "));
        assertThat(rebuilt.code()).as(rebuilt.out()).isEqualTo(5);
        assertThat(rebuilt.err()).containsIgnoringWhitespaces("shop/sqlite is known to be bad", "--force");
    }

    private static List<String> heldStopped(StoredVolumes own, String restore) {
        return BackupFixture.json(
                        own.fixture().run((restore + " -ojson").split(" ")).out())
                .findParents("action")
                .stream()
                .map(Object::toString)
                .filter(entry -> entry.contains("held-stopped"))
                .toList();
    }

    @Test
    void aMissingPackIsFoundBeforeAnythingIsChanged(@TempDir Path folder) throws IOException {
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
        own.fixture().init();
        // A plan for Jobs asks no host.
        Files.writeString(folder.resolve("jangada.yaml"), "volumes: {transport: jobs}\n", StandardOpenOption.APPEND);
        Instant last = Instant.now().minus(Duration.ofHours(1));
        for (Instant time : List.of(last.minusSeconds(3600), last)) {
            var _ = own.backUp(time, List.of("shop/uploads"), List.of());
        }
        try (Repository repository = own.open()) {
            Id motd = Id.of(StoredVolumes.motd("shop/uploads", last).getBytes(StandardCharsets.UTF_8));
            String pack = repository
                    .nested()
                    .orElseThrow()
                    .reloadIndex()
                    .find(Blob.data(motd))
                    .getFirst()
                    .pack()
                    .toString();
            Files.delete(Path.of(own.fixture().url(), "volumes", "data", pack.substring(0, 2), pack));
        }
        String[] marks = {
            "get", "deployment/web", "pvc/uploads", "-n", "shop", "--output=jsonpath={.items[*].metadata.annotations}"
        };
        String before = cluster.kubectl(marks).stdout();

        CliResult refused = own.fixture().run("volumes", "restore", "shop/uploads", "--from=backup:latest", "--yes");

        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("lacks the content of 1 file.", "--force");
        assertThat(cluster.kubectl(marks).stdout()).isEqualTo(before);
    }

    @Test
    void someReplicasAreRestoredOnlyByTheirNamesAndWithForce() {
        CliResult refused = plan(withOneReplica, "--workload=db");

        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err())
                .containsIgnoringWhitespaces("lacks data-db-1", "volumes restore data-db-0 --force -n shop");
        assertThat(plan(withTheOtherReplica, "--all").err()).containsIgnoringWhitespaces("lacks data-db-0");
        CliResult alone = plan("latest", "data-db-1");
        assertThat(alone.code()).isEqualTo(5);
        assertThat(alone.err())
                .containsIgnoringWhitespaces(
                        "volumes restore --workload statefulset/db -n shop",
                        "volumes restore data-db-1 --force -n shop");
        assertThat(plan(withOneReplica, "data-db-0").code()).isEqualTo(5);
        assertThat(plan(withOneReplica, "data-db-0 --force").out())
                .containsIgnoringWhitespaces("this backup lacks data-db-1");
    }
}
