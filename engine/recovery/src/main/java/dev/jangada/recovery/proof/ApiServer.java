package dev.jangada.recovery.proof;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.facts.ComponentManifest;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The API server of one control plane node, asked with kubectl and {@code admin.conf} on that node. Its own address is used, because the one in
 * {@code admin.conf} may be a load balancer or a node that is gone.
 *
 * @param root the node, with root's rights
 * @param address the advertised address
 * @param port the secure port
 */
public record ApiServer(ConnectedHost root, String address, String port) {

    private static final String KUBECTL = "PATH=$PATH:/usr/local/bin:/opt/bin; exec kubectl \"$@\"";
    private static final String AS_CLIENT = """
            file=$(mktemp -p /run) && trap 'rm -f "$file"' EXIT HUP && cat >"$file" || exit
            PATH=$PATH:/usr/local/bin:/opt/bin kubectl --kubeconfig="$file" "$@"
            """;
    private static final int COMMAND_NOT_FOUND = 127;
    private static final int LONGEST_ERROR = 300;
    private static final int PAGE_SIZE = 250;

    /** Errors of kubectl that are about its own credentials, and say nothing about the API server. */
    private static final Pattern CREDENTIAL_ERROR =
            Pattern.compile("x509|must be logged in|error loading config|admin\\.conf");

    /**
     * Reads the address from the static pod manifest.
     *
     * @throws Problem if the node has no such manifest
     */
    public static ApiServer of(ConnectedHost root) {
        ComponentManifest manifest = ControlPlaneSettings.on(root)
                .component(StaticPod.API_SERVER)
                .orElseThrow(() -> new Problem(
                        ExitCode.FAILED, ProofMessage.NO_FILE, Distribution.API_SERVER_MANIFEST, root.name()));
        return new ApiServer(
                root,
                manifest.flag("advertise-address").orElse("127.0.0.1"),
                manifest.flag("secure-port").orElse("6443"));
    }

    String url() {
        return url(address);
    }

    /** Its URL under another address of the node. */
    String url(String host) {
        return "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * Runs {@code kubectl get}.
     *
     * @throws Problem with {@link ProofMessage#KUBECTL_UNUSABLE} if kubectl cannot ask, or another message if the request fails
     */
    public String get(String... arguments) {
        return kubectl(
                new byte[0],
                Stream.concat(Stream.of("get"), Stream.of(arguments)).toArray(String[]::new));
    }

    /**
     * Runs kubectl, and fails as {@link #get} does.
     *
     * @param input its standard input, which may contain secrets, unlike the arguments
     */
    public String kubectl(byte[] input, String... arguments) {
        var words = new ArrayList<>(List.of(
                "sh",
                "-c",
                KUBECTL,
                "kubectl",
                "--kubeconfig=" + Distribution.ADMIN_KUBECONFIG,
                "--server=" + url(),
                "--request-timeout=10s"));
        words.addAll(List.of(arguments));
        return output(root.run(Command.of(words.toArray(String[]::new)).withInput(input)));
    }

    /**
     * Requests a path with other credentials, and fails as {@link #get} does.
     *
     * @param kubeconfig is in a private file in memory meanwhile
     */
    void getAs(PortableKubeconfig kubeconfig, String path, Duration timeout) {
        var _ = output(root.run(Command.of(
                        "sh",
                        "-c",
                        AS_CLIENT,
                        "kubectl",
                        "--request-timeout=" + timeout.toSeconds() + "s",
                        "get",
                        "--raw=" + path)
                .withInput(kubeconfig.bytes())));
    }

    /** Reads what kubectl has printed; a missing node for no output. */
    public JsonNode parse(String json) {
        try {
            return Json.mapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new Problem(e, ExitCode.FAILED, ProofMessage.KUBECTL_FAILED, root.name(), "JSON");
        }
    }

    private String output(CommandResult result) {
        if (result.exit() == 0) {
            return result.text().strip();
        }
        // /livez lists all of its checks, and marks those that pass with [+].
        String error = result.lastError().replaceAll("\\[\\+]\\S+ ok(\\\\n)?", "");
        boolean isUnusable = result.exit() == COMMAND_NOT_FOUND
                || CREDENTIAL_ERROR.matcher(error).find();
        throw new Problem(
                ExitCode.FAILED,
                isUnusable ? ProofMessage.KUBECTL_UNUSABLE : ProofMessage.KUBECTL_FAILED,
                root.name(),
                error.substring(0, Math.min(error.length(), LONGEST_ERROR)));
    }

    /**
     * Lists objects page by page, and fails as {@link #get} does.
     *
     * @param path ends with {@code ?} or {@code &}
     * @param firstQuery more parameters, each after an {@code &}, that only the first request may have
     */
    void forEachPage(String path, String firstQuery, Consumer<JsonNode> pages) {
        String query = firstQuery;
        while (true) {
            JsonNode page = parse(get("--raw=" + path + "limit=" + PAGE_SIZE + query));
            pages.accept(page);
            String next = page.at("/metadata/continue").asText();
            if (next.isEmpty()) {
                return;
            }
            query = "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
        }
    }

    /** Lists objects as rows of fields; a field that an object does not have is empty. */
    List<List<String>> list(String resource, String namespace, String... fields) {
        String row = Stream.of(fields).map(field -> "{" + field + "}").collect(Collectors.joining("|"));
        return get(resource, "--namespace=" + namespace, "--output=jsonpath={range .items[*]}" + row + "{\"\\n\"}{end}")
                .lines()
                .map(line -> List.of(line.split("\\|", -1)))
                .filter(values -> values.size() == fields.length)
                .toList();
    }
}
