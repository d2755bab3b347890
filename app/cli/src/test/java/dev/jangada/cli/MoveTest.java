package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.Shop;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Helm release with PostgreSQL moves between two kubeadm clusters with other Service ranges, classes and domains, and within each.
 * {@code -Djangada.megabytes=5000} gives it more files.
 */
@Tag("nightly")
@Tag("moves")
@Tag("lab")
@Tag("root")
@Timeout(1800)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
final class MoveTest {

    private static final String TO_NEW = " --to new --map storage-class:local-path=fast";
    private static final String CHECKSUM = "find . -type f | sort | xargs md5sum | md5sum";
    private static final Pattern STEP = Pattern.compile("(?m)^(Backing up|Copying|Writing|Stopping|Starting) ");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Random random = new Random(Long.getLong("jangada.seed", 1));
    private final List<Shop> installed = new ArrayList<>();
    private Path folder;
    private VolumeLab source;
    private VolumeLab target;
    private Workstation user;

    @BeforeAll
    void setUp(@TempDir Path temporary) throws IOException {
        folder = temporary;
        source = VolumeLab.start(1);
        target = VolumeLab.start(
                options -> options.clusterConfiguration("networking: {serviceSubnet: 10.77.0.0/16}\n"), 0);
        target.kubectl("delete", "storageclass", "local-path");
        target.apply("default", """
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
                provisioner: rancher.io/local-path
                volumeBindingMode: WaitForFirstConsumer
                """);
        Path hosts = Files.writeString(
                folder.resolve("known_hosts"),
                Files.readString(source.cluster().knownHosts())
                        + Files.readString(target.cluster().knownHosts()));
        user = new Workstation(folder.resolve("home"), source.cluster().privateKey(), hosts, "");
        Files.copy(
                target.cluster().privateKey(),
                user.home().resolve(".ssh/id_ecdsa"),
                StandardCopyOption.COPY_ATTRIBUTES);
        for (VolumeLab lab : List.of(source, target)) {
            lab.installPostgres();
            String name = lab.equals(source) ? "old" : "new";
            user.must("jangada setup --cluster %s --no-schedule --yes --kubeconfig %s -r %s"
                    .formatted(name, lab.cluster().kubeconfig(), folder.resolve(name)));
        }
    }

    /** Their databases and CronJobs would keep the machine busy. */
    @AfterEach
    void stopApplications() {
        for (Shop shop : installed) {
            Stream.of(source, target)
                    .forEach(lab -> lab.kubectl(
                            "delete", "cronjobs,deployments,statefulsets", "--all", "--namespace=" + shop.namespace()));
        }
        installed.clear();
    }

    @AfterAll
    void stop() {
        Stream.of(source, target).filter(Objects::nonNull).forEach(VolumeLab::close);
    }

    @Test
    void theCommandsOfTheManualLoseNoWrite() throws Exception {
        List<String> page = ShownCommand.withoutOutput(PageCommands.path("en", "move-cluster")).stream()
                .map(line -> line.replaceFirst("^ *(\\$ )?", ""))
                .filter(line -> line.startsWith("jangada move "))
                .map(line -> line + " --yes")
                .toList();
        Shop before = install("shop", Integer.getInteger("jangada.megabytes", 50));
        Shop after = before.in(target);
        target.apply("shop", "{apiVersion: v1, kind: Secret, metadata: {name: registry}}");
        String tenants = ofOtherTenants();

        String beforeTheMove = Json.mapper()
                .readTree(
                        user.run("jangada backup create --cluster old -o json").stdout())
                .findValue("id")
                .asText();
        user.must(page.get(0));
        String written = onTargetNode("stat -c '%i %z' " + VolumeLab.LOCAL_PATH + "/*_shop_uploads*/file-2");
        target.kubectl("label", "--namespace=shop", "service/web", "adjusted=here");
        before.install("config=second");
        before.uploads("rm file-1; echo more >>file-3; mkdir late; echo new >late/file");
        String files = before.uploads(CHECKSUM);
        long confirmed = whileWriting(before, () -> watchingBothSides("shop", () -> user.must(page.get(1))));

        assertThat(confirmed).isPositive();
        assertThat(rows(after)).isGreaterThanOrEqualTo(confirmed);
        assertThat(after.database().orders()).isGreaterThanOrEqualTo(100);
        assertThat(after.uploads(CHECKSUM)).isEqualTo(files);
        assertThat(onTargetNode("stat -c '%i %z' " + VolumeLab.LOCAL_PATH + "/*_shop_uploads*/file-2"))
                .as("not written again")
                .isEqualTo(written);
        assertThat(target.kubectl("get", "--namespace=shop", "configmaps,secrets,services,ingresses", "--show-labels"))
                .contains("configmap/second", "secret/registry", "adjusted=here", "10.77.", "shop.example.net")
                .doesNotContain("configmap/first");
        assertThat(ofOtherTenants()).isEqualTo(tenants);
        assertThat(user.must("jangada volumes ls uploads -n shop --from backup:latest --cluster new"))
                .contains("late");
        CommandResult recovery = user.run("jangada recover plan --cluster old --from backup:" + beforeTheMove);
        assertThat(recovery.exit()).isNotZero();
        assertThat(recovery.stdout() + recovery.stderr()).containsIgnoringWhitespaces("shop moved to the cluster new");
        assertThat(user.must("jangada recover plan --cluster old --from backup:latest"))
                .doesNotContain("moved to");

        source.kubectl("scale", "--namespace=shop", "deployment/web", "--replicas=1");
        assertThat(user.must(page.get(1))).contains("runs in both clusters", "has moved to new");
        assertThat(runs(source, "shop")).isFalse();
        after.install("class=fast,domain=example.net,config=second,replicas=2");

        after.uploads("echo only here >late/other");
        files = after.uploads(CHECKSUM);
        confirmed = whileWriting(
                after,
                () -> watchingBothSides("shop", () -> {
                    String back = user.colleague().must(page.get(2));
                    assertThat(back).contains("shop/uploads: 1 changed file: late/other");
                    return back;
                }));
        assertThat(before.uploads(CHECKSUM)).isEqualTo(files);
        assertThat(rows(before)).isGreaterThanOrEqualTo(confirmed);

        assertThat(user.must(page.get(1))).contains("will be overwritten");
        assertThat(after.uploads(CHECKSUM)).isEqualTo(files);
        confirmed = whileWriting(after, () -> user.must(page.get(3)));
        assertThat(rows(after)).isGreaterThanOrEqualTo(confirmed);
        assertThat(after.uploads(CHECKSUM)).isEqualTo(files);
        assertThat(target.kubectl("get", "--namespace=shop", "pvc", "--output=jsonpath={..storageClassName}"))
                .isEqualTo("local-volume local-volume");
        source.kubectl("delete", "--namespace=shop", "deployment/web");
        target.kubectl(
                "delete",
                "pv",
                target.kubectl("get", "pv", "--output=jsonpath={.items[?(@.status.phase=='Released')].metadata.name}")
                        .split(" ")[0]);
        for (String cluster : List.of("old", "new")) {
            assertThat(user.run("jangada move -n shop --back --yes --cluster " + cluster)
                            .exit())
                    .as("the source is gone")
                    .isEqualTo(ExitCode.REFUSED.code());
            assertThat(runs(target, "shop")).isTrue();
            user.must("jangada backup create --cluster " + cluster);
            assertThat(user.run("jangada status --cluster " + cluster).stdout())
                    .doesNotContain("lacks its earlier files", "interrupted");
            assertThat(user.must("jangada backup list --cluster " + cluster)).doesNotContain("in use");
        }
    }

    /** The steps of a switch that follows a copy are: back up, copy, stop, back up, copy, start. */
    @Test
    void killedAtAnyStepItContinuesOrGoesBack() throws Exception {
        Shop before = install("killed", 20);
        String move = "jangada move -n killed --cluster old --yes";
        killAt(2, move + TO_NEW);
        user.must(move);

        // A kill during the write of a volume leaves this mark. The random ones below seldom hit that time.
        target.kubectl("annotate", "--namespace=killed", "pvc/uploads", "jangada.dev/incomplete-data=killed");
        source.kubectl("label", "--namespace=killed", "pvc/uploads", "changed=later");
        user.must(move);
        assertThat(target.kubectl("get", "--namespace=killed", "pvc/uploads", "--output=jsonpath={.metadata}"))
                .contains("\"changed\":\"later\"")
                .doesNotContain("incomplete-data");
        for (int step = 2; step <= 6; step++) {
            before.uploads("echo >step-" + step);
            String files = before.uploads(CHECKSUM);
            int at = step;
            long confirmed = whileWriting(
                    before,
                    () -> watchingBothSides("killed", () -> {
                        killAt(at, move + " --switch");
                        Workstation colleague = colleague("killed");
                        if (at == 4) {
                            assertThat(colleague
                                            .run("jangada status --cluster old")
                                            .stdout())
                                    .contains("A move was interrupted");
                        }
                        return colleague.must(move + (at % 2 == 0 ? " --back" : " --switch"));
                    }));
            Shop running = at % 2 == 0 ? before : before.in(target);
            assertThat(running.uploads(CHECKSUM)).isEqualTo(files);
            assertThat(rows(running)).isGreaterThanOrEqualTo(confirmed);
            if (at % 2 == 1) {
                running.uploads("echo >newer-" + step);
                String newer = running.uploads(CHECKSUM);
                watchingBothSides("killed", () -> {
                    killAt(2, move + " --back");
                    return colleague("killed").must(move + " --back" + (at == 3 ? "" : " --discard-changes"));
                });
                assertThat(before.uploads(CHECKSUM)).isEqualTo(at == 3 ? newer : files);
            }
        }
        before.install("replicas=2");
    }

    @Test
    void aKilledRestoreIsFinishedOrUndoneByTheAdviceOfAnotherMachine() throws Exception {
        Shop shop = install("taken", 40);
        String backedUp = shop.uploads(CHECKSUM);
        user.must("jangada backup create --cluster old");
        for (String way : List.of("resume", "undo")) {
            shop.uploads("for file in file-*; do echo " + way + " >>$file; done");
            String current = shop.uploads(CHECKSUM);
            try (ChildJvm process =
                    user.start("jangada volumes restore uploads -n taken --from backup:latest --cluster old --yes")) {
                process.await(
                        () -> source.kubectl("get", "--namespace=taken", "pvc/uploads", "--output=yaml")
                                .contains("incomplete-data"),
                        TIMEOUT);
                process.kill();
            }

            Workstation colleague = colleague("taken");
            String advice = colleague
                    .run("jangada status --cluster old")
                    .stdout()
                    .replaceFirst("(?s).*(jangada restore resume [^\n]+).*", "$1");
            (way.equals("undo") ? user.colleague() : colleague)
                    .must(advice.replace("resume", way) + " --yes --wait-for-pods 5m");

            assertThat(shop.uploads(CHECKSUM)).isEqualTo(way.equals("undo") ? current : backedUp);
            for (Workstation each : List.of(user, colleague)) {
                assertThat(each.run("jangada status --cluster old").stdout()).doesNotContain("restore was interrupted");
            }
        }
        assertThat(user.must("jangada backup list --cluster old")).doesNotContainPattern("restore \\d{8}-");
        shop.install("replicas=2");
    }

    /** Another machine, for which the Leases of a killed command have expired without a wait of two minutes. */
    private Workstation colleague(String namespace) {
        String path = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        for (VolumeLab lab : List.of(source, target)) {
            for (JsonNode lease : lab.cluster().api().get(path).path("items")) {
                // The server would ignore a change of the time alone.
                lease.at("/metadata/managedFields")
                        .forEach(entry -> ((ObjectNode) entry)
                                .put("time", "2020-01-01T00:00:00Z")
                                .put("manager", "earlier-" + UUID.randomUUID()));
                lab.cluster().api().put(path + "/" + lease.at("/metadata/name").asText(), lease);
            }
        }
        return user.colleague();
    }

    @Test
    void volumesMoveToAnotherNodeAndBack() throws Exception {
        Shop shop = install("local", 20);
        String files = shop.uploads(CHECKSUM);
        String volumes = volumesOf("local");
        String from = source.awaitReady("local", Postgres.POD);
        String to = from.equals("node1") ? "node2" : "node1";
        String move = "jangada move -n local --cluster old --yes";
        String map = " --map node:" + from + "=" + to;

        user.must(move + map);
        assertThat(volumesOf("local")).contains("-jangada-");
        user.must(move + " --back");
        assertThat(volumesOf("local")).isEqualTo(volumes);

        killAt(2, move + map);
        user.must(move);
        for (String next : List.of(" --back", " --switch")) {
            long confirmed = whileWriting(shop, () -> {
                killAt(next.equals(" --back") ? 5 : 7, move + map + " --switch");
                return colleague("local").must(move + next);
            });
            assertThat(source.awaitReady("local", Postgres.POD)).isEqualTo(next.equals(" --back") ? from : to);
            assertThat(rows(shop)).isGreaterThanOrEqualTo(confirmed);
            assertThat(shop.uploads(CHECKSUM)).isEqualTo(files);
        }

        user.must("jangada backup create --cluster old");
        assertThat(user.must(move + " --back")).containsPattern("local/data-db-0: \\d+ changed files");
        assertThat(user.must("jangada backup create --cluster old")).doesNotContain("lacks its earlier files");
        assertThat(volumesOf("local")).isEqualTo(volumes);
        assertThat(shop.database().orders()).isGreaterThanOrEqualTo(100);
        shop.install("replicas=2");
    }

    @Test
    void theChartUpgradesAfterAMoveToAnotherClassAndBack() throws Exception {
        Shop shop = install("class", 2);
        source.apply("class", """
                apiVersion: v1
                kind: Pod
                metadata: {name: boards}
                spec:
                  containers: [{name: main, image: "%s", volumeMounts: [{name: storage, mountPath: /boards}]}]
                  volumes: [{name: storage, emptyDir: {}}]
                """.formatted(VolumeLab.SHELL_IMAGE));
        source.awaitReady("class", "boards");
        source.exec("class", "boards", "echo kept >/boards/db");
        String move = "jangada move -n class --cluster old --yes";

        long confirmed =
                whileWriting(shop, () -> user.must(move + " --map storage-class:local-path=local-volume --switch"));

        shop.install("class=local-volume,replicas=2");
        assertThat(rows(shop)).isGreaterThanOrEqualTo(confirmed);
        shop.uploads("echo >newer");
        String files = shop.uploads(CHECKSUM);
        confirmed = whileWriting(shop, () -> user.must(move + " --back"));
        shop.install("class=local-path,replicas=1");
        assertThat(rows(shop)).isGreaterThanOrEqualTo(confirmed);
        assertThat(shop.uploads(CHECKSUM)).isEqualTo(files);
        assertThat(source.exec("class", "boards", "cat /boards/db")).isEqualTo("kept\n");
    }

    @Test
    void whatWouldRunTwiceOrStayBehindIsRefused() throws Exception {
        Shop shop = install("refused", 1);
        String move = "jangada move -n refused --cluster old --yes";
        source.kubectl("run", "--namespace=refused", "bare", "--image=" + VolumeLab.SHELL_IMAGE);
        source.kubectl("label", "--namespace=refused", "pvc/uploads", "velero.io/exclude-from-backup=true");
        target.apply(
                "refused", Postgres.manifest("fast").replace("spec:\n  selector", "spec:\n  replicas: 0\n  selector"));

        CommandResult refused = user.run(move + TO_NEW + " -o json");
        assertThat(refused.exit()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(Json.mapper().readTree(refused.stdout()).path("obstacles").findValuesAsText("code"))
                .containsExactly("move-bare-pod", "move-is-partial", "move-target-in-use");
        source.kubectl("delete", "--namespace=refused", "pod/bare", "--grace-period=1");
        source.kubectl("label", "--namespace=refused", "pvc/uploads", "velero.io/exclude-from-backup-");
        target.kubectl("delete", "--namespace=refused", "statefulset/db");

        // Without the mapping, nothing provisions a volume.
        assertThat(user.run(move + " --to new --map storage-class:local-path=absent --wait-for-volumes 5s")
                        .exit())
                .isEqualTo(ExitCode.FAILED.code());
        user.must(move + TO_NEW);

        try (ChildJvm process = user.start(move + " --switch")) {
            process.await(() -> steps(process) >= 4, TIMEOUT);
            source.kubectl("scale", "--namespace=refused", "deployment/web", "--replicas=1");
            CommandResult result = process.awaitEnd(TIMEOUT);
            assertThat(result.exit()).isEqualTo(ExitCode.FAILED.code());
            assertThat(result.stderr())
                    .contains("Deployment.apps refused/web must be stopped in old", "started again in old");
        }
        assertThat(shop.database().orders()).isGreaterThanOrEqualTo(100);
        assertThat(runs(target, "refused")).isFalse();
    }

    @Test
    void aTargetThatAnswersIsStoppedAndItsOwnJobsContinue() {
        source.apply("cron", """
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: report}
                spec:
                  schedule: "@yearly"
                  jobTemplate: {spec: {template: {metadata: {labels: {app: report}}, spec: {restartPolicy: Never,
                    terminationGracePeriodSeconds: 1, containers: [{name: main, image: %s, command: [sleep, "3600"]}]}}}}
                """.formatted(VolumeLab.SHELL_IMAGE));
        String move = "jangada move -n cron --cluster old --yes";
        String[] suspended = {
            "get", "--namespace=cron", "cronjob/report", "job/own", "-o=jsonpath={.items[*].spec.suspend}"
        };
        user.must(move + " --to new --switch");
        target.kubectl("create", "--namespace=cron", "job", "own", "--from=cronjob/report");

        user.must(move + " --back --target-is-down");
        assertThat(target.kubectl(suspended)).isEqualTo("true true");

        target.kubectl("wait", "--for=delete", "pods", "--all", "--namespace=cron", "--timeout=1m");
        user.must(move + " --switch");
        assertThat(target.kubectl(suspended)).doesNotContain("true");

        target.kubectl(
                "delete",
                "--namespace=cron",
                "cronjob/report",
                "job/own",
                "--cascade=foreground",
                "--ignore-not-found");
        source.kubectl("patch", "--namespace=cron", "cronjob/report", "--patch={\"spec\":{\"suspend\":false}}");
        CommandResult repeated = user.run(move + " --switch");
        assertThat(repeated.exit()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(repeated.stdout() + repeated.stderr())
                .contains("runs only in old")
                .doesNotContain("stays stopped");
    }

    @Test
    void aPvcWithoutAVolumeIsNamed() {
        source.apply("unbound", """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: later}
                spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """);

        CommandResult plan =
                user.run("jangada move -n unbound --cluster old --map storage-class:local-path=fast --dry-run");

        assertThat((plan.stdout() + plan.stderr()).replaceAll("\\s+", " "))
                .contains("unbound/later has no volume yet, so it keeps the class local-path");
    }

    @Test
    void aCopyIsRefreshedWithItsData() throws Exception {
        Shop original = install("origin", 2);
        var copy = new Shop(source, "staging", folder);
        installed.add(copy);
        String restore =
                "jangada restore --from backup:latest -n origin --volumes provision --map namespace:origin=staging,host:origin.example.org=staging.example.org --cluster old --yes --wait-for-pods 5m";
        user.must("jangada backup create --cluster old");
        user.must(restore);
        assertThat(source.kubectl("get", "--namespace=staging", "ingresses")).contains("staging.example.org");
        copy.uploads("echo >only-in-the-copy");
        String before = copy.uploads(CHECKSUM);
        original.uploads("echo >later");
        long orders = original.database().orders();
        String files = original.uploads(CHECKSUM);
        source.kubectl("create", "--namespace=origin", "configmap", "later");
        user.must("jangada backup create --cluster old");

        String refreshed = user.must(restore + " --existing replace");

        assertThat(copy.uploads(CHECKSUM)).isEqualTo(files).isEqualTo(original.uploads(CHECKSUM));
        assertThat(copy.database().orders()).isGreaterThanOrEqualTo(orders);
        assertThat(source.kubectl("get", "--namespace=staging", "configmaps")).contains("later");
        user.must(refreshed.replaceFirst("(?s).*(jangada restore undo [^\n]+).*", "$1")
                + " --yes --confirm 1 --wait-for-pods 5m");
        assertThat(copy.uploads(CHECKSUM)).isEqualTo(before);
        copy.install("replicas=2");
    }

    private Shop install(String namespace, int megabytes) throws IOException {
        var shop = new Shop(source, namespace, folder);
        installed.add(shop);
        shop.install("config=first");
        shop.upload(megabytes);
        shop.database().query("CREATE TABLE confirmed (id serial)");
        shop.database().startLoad();
        return shop;
    }

    private static long rows(Shop shop) {
        return Long.parseLong(shop.database().query("SELECT coalesce(max(id), 0) FROM confirmed"));
    }

    /** Inserts rows during some work, and returns the highest one that the server has confirmed. */
    private static long whileWriting(Shop shop, Callable<String> work) throws Exception {
        var confirmed = new AtomicLong();
        var _ = repeating(work, () -> {
            CommandResult insert = shop.lab()
                    .tryKubectl(
                            "INSERT INTO confirmed DEFAULT VALUES RETURNING id",
                            "exec",
                            "-i",
                            "-n",
                            shop.namespace(),
                            Postgres.POD,
                            "--",
                            "psql",
                            "-qAt");
            if (insert.stdout().strip().matches("\\d+")) {
                confirmed.accumulateAndGet(Long.parseLong(insert.stdout().strip()), Math::max);
            }
        });
        return confirmed.get();
    }

    private String watchingBothSides(String namespace, Callable<String> work) throws Exception {
        var haveBothRun = new AtomicBoolean();
        // The source is read before and after the target, so that a switch between two reads does not count.
        String output = repeating(
                work,
                () -> haveBothRun.compareAndSet(
                        false, runs(source, namespace) && runs(target, namespace) && runs(source, namespace)));
        assertThat(haveBothRun).isFalse();
        return output;
    }

    private static String repeating(Callable<String> work, Runnable beside) throws Exception {
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> task = timer.scheduleWithFixedDelay(beside, 0, 200, TimeUnit.MILLISECONDS);
            String output = work.call();
            assertThat(task).isNotDone();
            return output;
        }
    }

    private static boolean runs(VolumeLab lab, String namespace) {
        return !lab.cluster()
                .api()
                .get("/api/v1/namespaces/" + namespace
                        + "/pods?labelSelector=app&fieldSelector=status.phase!=Succeeded,status.phase!=Failed")
                .path("items")
                .isEmpty();
    }

    /** Kills a command at a random time in the first seconds of its step with some number, or as soon as the next one begins. */
    private void killAt(int step, String command) {
        try (ChildJvm process = user.start(command)) {
            process.await(() -> steps(process) >= step, TIMEOUT);
            Instant end = Instant.now().plusMillis(random.nextInt(command.endsWith("--back") ? 3_000 : 6_000));
            process.await(
                    () -> steps(process) > step || Instant.now().isAfter(end) || (step == 6 && runs(target, "killed")),
                    TIMEOUT);
            process.kill();
            System.out.println(process.err() + "\n# killed\n");
        }
    }

    private static long steps(ChildJvm process) {
        return STEP.matcher(process.err()).results().count();
    }

    private String volumesOf(String namespace) {
        return source.kubectl(
                "get", "--namespace=" + namespace, "pvc", "--output=jsonpath={..metadata.name} {..spec.volumeName}");
    }

    private String onTargetNode(String script) {
        return target.cluster().host("node1").shell(script);
    }

    private String ofOtherTenants() {
        return target.kubectl("get", "storageclasses,ingressclasses,priorityclasses", "--output=yaml");
    }
}
