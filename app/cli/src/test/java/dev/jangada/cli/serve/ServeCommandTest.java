package dev.jangada.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Real clients get the same from a cluster and from its backup, and can change nothing there. */
@Tag("release")
@Tag("serve")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServeCommandTest {

    private static final String DEFINITION = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: boats.example.io}
        spec:
          group: example.io
          scope: Namespaced
          names: {kind: Boat, plural: boats, singular: boat}
          versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    description: What it is made of.
                    properties: {sails: {type: integer, description: One is usual.}}
            additionalPrinterColumns: [{name: Sails, type: integer, jsonPath: .spec.sails}]
        """;

    private static final String OBJECTS = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, labels: {app: web}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
              - {name: web, image: "nginx:1.29", ports: [{containerPort: 80}]}
              - {name: log, image: "busybox:1"}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: waiting}
        spec: {containers: [{name: web, image: "nginx:1.29"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web}
        spec: {selector: {app: web}, ports: [{port: 80}]}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: settings}
        data: {moeda: BRL}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: db}
        stringData: {password: caju}
        ---
        apiVersion: example.io/v1
        kind: Boat
        metadata: {name: jangada}
        spec: {sails: 1}
        """;

    private static final List<String> WRITING = List.of(
            "kubectl delete pod waiting",
            "kubectl delete cm --all",
            "kubectl apply -f changed.yaml",
            "kubectl apply --server-side -f changed.yaml",
            "kubectl replace -f changed.yaml",
            "kubectl create cm new",
            "kubectl patch cm settings -p {\"data\":null}",
            "kubectl scale deploy web --replicas=1",
            "kubectl label cm settings a=b",
            "kubectl set image deploy web web=nginx:1",
            "kubectl rollout restart deploy web",
            "kubectl run new --image=nginx:1",
            "kubectl exec waiting -- true",
            "kubectl logs waiting",
            "kubectl get secrets --as=ana",
            "kubectl auth can-i get secrets --as=ana");

    /** A client's name, its commands, and what is different about them. */
    private static final Pattern ROW =
            Pattern.compile("^\\| (kubectl|helm) \\| (`.+`) \\| (.+) \\|$", Pattern.MULTILINE);

    private static final Pattern COMMAND = Pattern.compile("`([^`]+)`");
    private static final String SAME = "the same";

    private static final Pattern SPAN = Pattern.compile("(?<=\\s)(\\d+[smhdy]){1,2}(?=\\s|$)", Pattern.MULTILINE);
    private static final Pattern FILES = Pattern.compile("^(diff|---|\\+\\+\\+) .*\n", Pattern.MULTILINE);
    private static final String NAMESPACE = "served";

    private static final String PYTHON = """
        from kubernetes import client, config, dynamic, watch
        config.load_kube_config()
        core = client.CoreV1Api()
        print([each.metadata.name for each in core.list_namespaced_config_map("served").items])
        kinds = dynamic.DynamicClient(client.ApiClient()).resources
        web = kinds.get(api_version="apps/v1", kind="Deployment").get(name="web", namespace="served")
        print(web.spec.template.spec.containers[0].image)
        for event in watch.Watch().stream(core.list_namespaced_secret, "served", timeout_seconds=1):
            print(event["type"], event["object"].metadata.name)
        """;

    /** Shows the Deployments, and leaves when they are there. */
    private static final String K9S = """
        mkdir -p "$HOME" && : >"$HOME/screen" &&
          (timeout 120 sh -c 'until grep -q web "$HOME/screen"; do sleep 0.2; done'; sleep 0.5; printf ':q\\r') |
          TERM=xterm timeout 150 script -qfec 'stty rows 40 cols 150; k9s -c deploy' "$HOME/screen"
        """;

    private final ExecutorService clients = Executors.newFixedThreadPool(4);

    /** For clients that mostly wait, and need no processor meanwhile. */
    private final ExecutorService waiting = Executors.newCachedThreadPool();

    private final Path folder;
    private ControlPlane cluster;
    private BackupFixture backup;
    private RunningServe served;
    private Future<CommandResult> informers;

    /** The kubeconfig of the cluster, with the namespace that the served one has. */
    private Path live;

    @SuppressWarnings("NullAway.Init") // by load()
    ServeCommandTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    void load() throws Exception {
        Path programs = Files.createDirectory(folder.resolve("bin"));
        for (String program : List.of("kubectl", "helm", "k9s", "informer")) {
            Files.createSymbolicLink(programs.resolve(program), Parts.path(program));
        }
        Files.writeString(folder.resolve("definition.yaml"), DEFINITION);
        Files.writeString(folder.resolve("objects.yaml"), OBJECTS);
        Files.writeString(
                folder.resolve("changed.yaml"),
                OBJECTS.replace("nginx:1.29", "nginx:1.30").replace("BRL", "EUR"));
        String list = "apiVersion: v1\nkind: List\nitems:\n- "
                + OBJECTS.strip().replace("\n", "\n  ").replace("\n  ---\n  ", "\n- ");
        Files.writeString(folder.resolve("list.yaml"), list.replace("BRL", "EUR"));
        Files.writeString(folder.resolve("mistyped.yaml"), list.replace("replicas", "replica"));
        Files.writeString(folder.resolve("client.py"), PYTHON);
        Path chart = Files.createDirectories(folder.resolve("chart/templates"));
        Files.writeString(chart.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.2.3}");
        Files.writeString(chart.resolveSibling("values.yaml"), "open: true");
        Files.writeString(
                chart.resolve("cm.yaml"),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {open: \"{{ .Values.open }}\"}}");

        cluster = ControlPlane.start();
        live = Files.copy(cluster.kubeconfig(), folder.resolve("live"));
        run(
                        live,
                        "kubectl create ns " + NAMESPACE + " && kubectl config set-context --current --namespace="
                                + NAMESPACE
                                + " && kubectl apply -f definition.yaml && kubectl wait --for=condition=Established"
                                + " crd/boats.example.io && kubectl apply -f objects.yaml && kubectl rollout status"
                                + " deploy/web && helm install shop ./chart && helm upgrade shop ./chart --set"
                                + " open=false")
                .orFail();
        backup = BackupFixture.onDirectory(folder.resolve("user"), cluster);
        backup.init();
        backup.must("backup", "create", "--quiet");
        served = RunningServe.start(
                folder,
                Map.of(
                        "JANGADA_REPOSITORY", backup.url(),
                        "JANGADA_PASSWORD_FILE",
                                backup.folder().resolve("passphrase").toString()),
                "--from",
                "backup:latest",
                "--cluster",
                "cais",
                "-n",
                NAMESPACE);
        informers = waiting.submit(() -> run(served.kubeconfig(), "informer 200 7s " + NAMESPACE));
    }

    @AfterAll
    void stop() {
        clients.shutdownNow();
        waiting.shutdownNow();
        served.close();
        cluster.close();
    }

    /** Runs a line of a shell where all clients read the cluster of a kubeconfig. */
    private CommandResult run(Path kubeconfig, String line) {
        String home = folder.resolve("home-" + kubeconfig.getFileName()).toString();
        return CommandResult.of(
                List.of(
                        "env",
                        "PATH=" + folder.resolve("bin") + ":" + System.getenv("PATH"),
                        "KUBECONFIG=" + kubeconfig,
                        "HOME=" + home,
                        "TMPDIR=" + folder,
                        "K9S_CONFIG_DIR=" + folder.resolve("k9s"),
                        "sh",
                        "-c",
                        "cd '" + folder + "' && " + line),
                new byte[0]);
    }

    /** What a client says of the cluster, and of its backup: output and exit code, without ages and names of temporary files. */
    private List<String> both(String line) throws Exception {
        Callable<String> ofCluster = () -> plain(run(live, line));
        Callable<String> ofBackup = () -> plain(run(served.kubeconfig(), line));
        var answers = new ArrayList<String>();
        for (Future<String> answer : clients.invokeAll(List.of(ofCluster, ofBackup))) {
            answers.add(answer.get());
        }
        return answers;
    }

    private static String plain(CommandResult result) {
        String text = FILES.matcher(result.stdout() + result.stderr()).replaceAll("");
        return SPAN.matcher(text).replaceAll("AGE").replaceAll(" +", " ").replaceAll(" ?\n", "\n") + "exit "
                + result.exit();
    }

    /** The commands of the design document, and what it says of the difference. */
    private static Map<String, String> documented() throws IOException {
        var commands = new LinkedHashMap<String, String>();
        for (MatchResult row : ROW.matcher(Files.readString(Parts.root().resolve("docs/design/server.md")))
                .results()
                .toList()) {
            COMMAND.matcher(row.group(2))
                    .results()
                    .forEach(command -> commands.put(row.group(1) + " " + command.group(1), row.group(3)));
        }
        return commands;
    }

    @Test
    void clientsGetTheSameFromTheClusterAndFromItsBackup() throws Exception {
        Map<String, String> documented = documented();
        assertThat(documented).hasSizeGreaterThan(25);
        var answers = new LinkedHashMap<String, List<Future<String>>>();
        documented.keySet().forEach(command -> {
            // A watch has no end.
            boolean isWatch = command.endsWith("-w");
            String line = isWatch ? "timeout 8 " + command : command;
            ExecutorService threads = isWatch ? waiting : clients;
            answers.put(
                    command,
                    List.of(
                            threads.submit(() -> plain(run(live, line))),
                            threads.submit(() -> plain(run(served.kubeconfig(), line)))));
        });
        for (Map.Entry<String, List<Future<String>>> answer : answers.entrySet()) {
            String ofCluster = answer.getValue().getFirst().get();
            String ofBackup = answer.getValue().getLast().get();
            if (SAME.equals(documented.get(answer.getKey()))) {
                assertThat(ofBackup).as(answer.getKey()).isEqualTo(ofCluster);
            } else {
                assertThat(ofBackup).as(answer.getKey()).isNotEqualTo(ofCluster);
            }
        }
    }

    /** But for what controllers change all the time, and for FlowSchemas, which the server has in another order. */
    @Test
    void theTablesOfAllKindsAreThoseOfTheCluster() throws Exception {
        String kinds = run(live, "kubectl api-resources --verbs=list,create,get -o name")
                .orFail()
                .lines()
                .filter(kind -> !kind.matches("(events|leases|flowschemas|endpoint).*"))
                .collect(Collectors.joining(","));
        List<String> tables = both("kubectl get " + kinds + " -A -o wide");
        String expected = tables.getFirst();
        if (Parts.kubernetesMinor() < 35) {
            // Jangada prints the columns of the newest version, in which ServiceAccounts have no SECRETS column.
            expected = expected.replace("NAME SECRETS AGE", "NAME AGE").replaceAll("( serviceaccount/\\S+) 0 ", "$1 ");
        }
        assertThat(tables.getLast()).isEqualTo(expected).contains("exit 0");
    }

    /** They list once, and not again in the 20 minutes that they think have passed. */
    @Test
    void informersAreReadyAndStayQuiet() throws Exception {
        CommandResult ended = informers.get();
        Map<String, Integer> counts = ended.orFail()
                .lines()
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(words -> words[0], words -> Integer.parseInt(words[1])));
        assertThat(counts)
                .as(ended.stderr())
                .containsEntry("configmaps", 3)
                .containsEntry("deployments", 1)
                .containsEntry("secrets", 3)
                .containsEntry("lists", 3)
                .containsEntry("errors", 0);
        assertThat(counts.get("watches")).isBetween(3, 12);
    }

    @Test
    void pythonAndK9sGetTheSame() throws Exception {
        String python = Parts.path("kubernetes-python").resolve("bin/python").toString();
        List<String> answers = both(python + " client.py");
        assertThat(answers.getLast())
                .isEqualTo(answers.getFirst())
                .contains("nginx:1.29", "ADDED db")
                .endsWith("exit 0");
        // It must not look for its newest release.
        Files.writeString(
                Files.createDirectory(folder.resolve("k9s")).resolve("config.yaml"), "k9s: {skipLatestRevCheck: true}");
        List<String> screens = both(K9S);
        assertThat(row(screens.getLast())).isEqualTo(row(screens.getFirst())).isNotEmpty();
    }

    /** The row of the Deployment on the screen of k9s. */
    private static String row(String screen) {
        String text = screen.replaceAll("\\x1b[\\[(][0-9;?]*[A-Za-z]", " ").replaceAll(" +", " ");
        return Pattern.compile("web \\d+/\\d+ \\d+ \\d+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }

    @Test
    void clientsWriteNothingAndSayHowToRestore() throws Exception {
        Map<Path, String> before = contents();
        var refusals = new LinkedHashMap<String, Future<CommandResult>>();
        WRITING.forEach(command ->
                refusals.put(command, clients.submit(() -> run(served.kubeconfig(), command + " </dev/null"))));
        for (Map.Entry<String, Future<CommandResult>> refusal : refusals.entrySet()) {
            CommandResult ended = refusal.getValue().get();
            String said = ended.stdout() + ended.stderr();
            assertThat(ended.exit()).as(refusal.getKey() + said).isNotZero();
            assertThat(said).as(refusal.getKey()).contains("backup:");
        }
        assertThat(contents()).isEqualTo(before);
    }

    /** Everything in the repository but its locks. */
    private Map<Path, String> contents() throws IOException {
        var contents = new HashMap<Path, String>();
        try (Stream<Path> files = Files.walk(Path.of(backup.url()))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.startsWith(Path.of(backup.url(), "locks"))) {
                    contents.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
                }
            }
        }
        return contents;
    }

    @Test
    void theExitCodeIsThatOfTheCommandAndNothingIsLeft() throws IOException {
        Path left = folder.resolve("kubeconfig");
        String source = "dump:" + folder.resolve("objects.yaml");
        CliResult ran = CliResult.jangada(
                "serve",
                "--from",
                source,
                "--",
                "sh",
                "-c",
                "test -n \"$JANGADA_SOURCE\" && stat -c %a \"$KUBECONFIG\" >'" + left + "' && echo \"$KUBECONFIG\" >>'"
                        + left + "'; exit 7");
        assertThat(ran.code()).as(ran.err()).isEqualTo(7);
        List<String> lines = Files.readAllLines(left);
        assertThat(lines.getFirst()).isEqualTo("600");
        assertThat(Path.of(lines.getLast())).doesNotExist();
        CliResult missing = CliResult.jangada("serve", "--from", source, "--", "no-such-program");
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).contains("no-such-program").hasLineCount(1);
    }

    /** What kubectl remembers of a server must not be taken for the next source at the same port. */
    @Test
    void kubectlDoesNotMixWhatItRemembersOfTwoSources() throws IOException {
        Path other = Files.createDirectory(folder.resolve("other"));
        String settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: default}}";
        String without = "dump:" + Files.writeString(other.resolve("settings.yaml"), settings);
        int port;
        try (RunningServe first = RunningServe.start(other, Map.of(), "--from", without)) {
            port = URI.create(first.setting("server")).getPort();
            assertThat(run(first.kubeconfig(), "kubectl get cm settings").exit())
                    .isZero();
            assertThat(run(first.kubeconfig(), "kubectl get boats").exit()).isEqualTo(1);
        }
        String boat = "{apiVersion: example.io/v1, kind: Boat, metadata: {name: jangada, namespace: default}}";
        String with = "dump:" + Files.writeString(other.resolve("boats.yaml"), DEFINITION + "---\n" + boat);
        try (RunningServe second =
                RunningServe.start(other, Map.of(), "--from", with, "--port", Integer.toString(port))) {
            assertThat(run(second.kubeconfig(), "kubectl get boats").exit()).isZero();
        }
    }
}
