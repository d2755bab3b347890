package dev.jangada.kube.cluster.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.UserText;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.SpellingSuggestion;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A context of the user's kubeconfig files, or the in-cluster configuration of a Pod. It selects the same cluster and
 * user as kubectl, and rejects ambiguous files like kubectl.
 *
 * @param cluster the cluster of the context
 * @param user the user of the context; without fields if there is none
 */
public record Kubeconfig(String contextName, Entry context, Entry cluster, Entry user) {

    /** The maximum size of a kubeconfig, enough for tens of thousands of clusters. */
    private static final int MOST_BYTES = 64 << 20;

    /** The maximum number of contexts in a message. */
    private static final int CONTEXTS_TOLD = 20;

    /** The placeholders that {@code kubectl config view} prints instead of credentials. */
    private static final Set<String> LEFT_OUT = Set.of("DATA+OMITTED", "REDACTED");

    /** The credential fields of a user. If one is set, kubectl does not run the credential plugin. */
    private static final List<String> CREDENTIALS =
            List.of("token", "tokenFile", "username", "client-certificate", "client-certificate-data");

    /**
     * A named entry of a kubeconfig.
     *
     * @param value its fields
     * @param file the file that contains it; relative paths start from there
     */
    public record Entry(JsonNode value, Path file) {

        /**
         * The text of a field, empty if it is missing.
         *
         * @throws Problem if the field is not a string: an unquoted token of digits is a number and may have lost
         *     leading zeros
         */
        String text(String field) {
            return textOf(value.path(field), field, file);
        }

        /** The file that a field names. */
        public Path resolve(String path) {
            return file.toAbsolutePath().resolveSibling(path);
        }
    }

    private record Document(Path file, JsonNode tree) {}

    /**
     * Finds the context like kubectl: in the file of the flag, in the files of {@code KUBECONFIG} (missing files are
     * ignored), or in {@code ~/.kube/config}. If several files define a value, the first one wins. In a Pod without a
     * kubeconfig, the ServiceAccount is used.
     *
     * @throws Problem if there is no kubeconfig, a file is not valid, or the context does not exist
     */
    public static Kubeconfig load(Optional<Path> flag, Optional<String> context, Environment environment) {
        List<Path> paths = paths(flag, environment);
        List<Document> files =
                paths.stream().filter(Files::exists).map(Kubeconfig::parse).toList();
        Optional<String> chosen = context.or(() -> files.stream()
                .map(file -> textOf(file.tree().path("current-context"), "current-context", file.file()))
                .filter(name -> !name.isEmpty())
                .findFirst());
        Optional<Kubeconfig> ofPod = ofPod(environment);
        if (chosen.isEmpty() && flag.isEmpty() && ofPod.isPresent()) {
            return ofPod.get();
        }
        if (files.isEmpty()) {
            throw failed(ClientMessage.NO_KUBECONFIG, joined(paths));
        }
        Kubeconfig found = find(files, chosen);
        // In a Pod, kubectl uses the Pod's namespace if the context has none.
        return found.context().text("namespace").isEmpty() && ofPod.isPresent()
                ? found.in(ofPod.get().namespace())
                : found;
    }

    private static Kubeconfig find(List<Document> files, Optional<String> chosen) {
        String where = joined(files.stream().map(Document::file).toList());
        if (files.stream().allMatch(file -> file.tree().isEmpty())) {
            throw failed(ClientMessage.EMPTY_KUBECONFIG, where);
        }
        Map<String, Entry> contexts = named(files, "contexts", "context");
        if (contexts.isEmpty()) {
            throw failed(ClientMessage.NO_CONTEXTS, where);
        }
        Map<String, Entry> clusters = named(files, "clusters", "cluster");
        Map<String, Entry> users = named(files, "users", "user");
        String wanted =
                chosen.orElseThrow(() -> failed(ClientMessage.NO_CURRENT_CONTEXT, where, some(contexts.keySet(), "")));
        Entry context = contexts.get(wanted);
        if (context == null) {
            throw failed(ClientMessage.UNKNOWN_CONTEXT, wanted, where, some(contexts.keySet(), wanted));
        }
        Entry cluster = clusters.get(context.text("cluster"));
        if (cluster == null || cluster.text("server").isEmpty()) {
            throw failed(ClientMessage.UNKNOWN_CLUSTER, wanted, context.text("cluster"), where);
        }
        Entry user = users.get(context.text("user"));
        if (user == null && !context.text("user").isEmpty()) {
            throw failed(ClientMessage.UNKNOWN_USER, wanted, context.text("user"), where);
        }
        var found = new Kubeconfig(
                wanted, context, cluster, user == null ? new Entry(Json.object(), context.file()) : user);
        found.requireCredentials();
        return found;
    }

    /** This context with another namespace. */
    private Kubeconfig in(String namespace) {
        ObjectNode fields = context.value().deepCopy();
        return new Kubeconfig(
                contextName, new Entry(fields.put("namespace", namespace), context.file()), cluster, user);
    }

    private static List<Path> paths(Optional<Path> flag, Environment environment) {
        return flag.map(List::of)
                .orElseGet(() -> environment
                        .first("KUBECONFIG")
                        .map(list -> Arrays.stream(list.split(File.pathSeparator, -1))
                                .filter(path -> !path.isBlank())
                                .map(Path::of)
                                .toList())
                        .orElseGet(() ->
                                List.of(environment.home().resolve(".kube").resolve("config"))));
    }

    /**
     * The in-cluster configuration: the API server's address in two variables, and a directory with the
     * ServiceAccount's token, the CA and the namespace.
     */
    private static Optional<Kubeconfig> ofPod(Environment environment) {
        Optional<String> host = environment.first("KUBERNETES_SERVICE_HOST");
        Optional<String> port = environment.first("KUBERNETES_SERVICE_PORT");
        Path token = environment.serviceAccount().resolve("token");
        if (host.isEmpty() || port.isEmpty() || !Files.isRegularFile(token)) {
            return Optional.empty();
        }
        String name = host.get().contains(":") ? "[" + host.get() + "]" : host.get();
        ObjectNode cluster = Json.object().put("server", "https://" + name + ":" + port.get());
        if (Files.exists(token.resolveSibling("ca.crt"))) {
            cluster.put("certificate-authority", "ca.crt");
        }
        ObjectNode context = Json.object();
        environment
                .first("POD_NAMESPACE")
                .or(() -> firstLine(token.resolveSibling("namespace")))
                .ifPresent(namespace -> context.put("namespace", namespace));
        return Optional.of(new Kubeconfig(
                "in-cluster",
                new Entry(context, token),
                new Entry(cluster, token),
                new Entry(Json.object().put("tokenFile", "token"), token)));
    }

    private static Optional<String> firstLine(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.map(String::strip).filter(line -> !line.isEmpty()).findFirst();
        } catch (IOException | UncheckedIOException notThere) {
            return Optional.empty();
        }
    }

    private static Document parse(Path file) {
        String text;
        try {
            text = UserText.read(file, MOST_BYTES, ExitCode.FAILED);
        } catch (IOException e) {
            var reason = new Problem(ExitCode.FAILED, ClientMessage.NAME_ANOTHER, FileFailure.reason(e));
            throw new Problem(e, ExitCode.FAILED, ClientMessage.BAD_KUBECONFIG, file, reason);
        }
        JsonNode tree;
        try {
            tree = KubeYaml.readLastOfFields(text);
        } catch (Problem e) {
            throw new Problem(e, ExitCode.FAILED, ClientMessage.BAD_KUBECONFIG, file, e);
        }
        if (!tree.isObject() && !tree.isNull()) {
            throw failed(ClientMessage.NOT_A_KUBECONFIG, file);
        }
        return new Document(file, tree);
    }

    /** The entries of all files by name; if a name occurs in several files, the first one wins. */
    private static Map<String, Entry> named(List<Document> files, String list, String field) {
        var found = new LinkedHashMap<String, Entry>();
        for (Document file : files) {
            var inFile = new HashSet<String>();
            for (JsonNode named : file.tree().path(list)) {
                String name = textOf(named.path("name"), "name", file.file());
                if (!inFile.add(name)) {
                    throw failed(ClientMessage.DUPLICATE_NAME, file.file(), list, name);
                }
                if (named.path(field).isObject()) {
                    found.putIfAbsent(name, new Entry(named.path(field), file.file()));
                }
            }
        }
        return found;
    }

    /** The text of a field, empty if it is missing; other types are rejected like in kubectl. */
    static String textOf(JsonNode value, String field, Path file) {
        if (value.isMissingNode() || value.isNull()) {
            return "";
        }
        if (!value.isTextual()) {
            throw failed(ClientMessage.NOT_A_TEXT, file, field);
        }
        return value.asText();
    }

    /** The names for a message, with the most similar one first, and only some if there are many. */
    private static String some(Set<String> names, String wanted) {
        return NameList.of(
                Stream.concat(SpellingSuggestion.of(wanted, names.stream()).stream(), names.stream())
                        .distinct()
                        .toList(),
                CONTEXTS_TOLD);
    }

    /** Checks that the credentials are not placeholders of {@code kubectl config view}. */
    private void requireCredentials() {
        Stream.of(cluster, user)
                .filter(entry -> entry.value().valueStream().anyMatch(value -> LEFT_OUT.contains(value.asText())))
                .findFirst()
                .ifPresent(entry -> {
                    throw failed(ClientMessage.CREDENTIALS_LEFT_OUT, entry.file());
                });
    }

    /** Whether the user has credentials, so that no plugin is needed. */
    boolean hasCredentials() {
        return CREDENTIALS.stream().anyMatch(field -> !user.text(field).isEmpty());
    }

    /** Whether the user has a client certificate, not counting one from a credential plugin. */
    public boolean hasClientCertificate() {
        return !user.text("client-certificate").isEmpty()
                || !user.text("client-certificate-data").isEmpty();
    }

    Kubeconfig withoutCredentials() {
        return new Kubeconfig(contextName, context, cluster, new Entry(Json.object(), user.file()));
    }

    /**
     * The same context with another server.
     *
     * @param serverName the name to expect in its certificate; empty for the host of its address
     */
    public Kubeconfig at(URI server, String serverName) {
        ObjectNode fields = cluster.value().deepCopy();
        fields.put("server", server.toString()).put("tls-server-name", serverName);
        return new Kubeconfig(contextName, context, new Entry(fields, cluster.file()), user);
    }

    /** Whether servers are verified with a CA that the kubeconfig names, so that only servers of its cluster are accepted. */
    public boolean verifiesWithOwnCa() {
        return !insecure()
                && !(cluster.text("certificate-authority") + cluster.text("certificate-authority-data")).isEmpty();
    }

    /**
     * The CA certificates of the cluster in PEM; empty if it names none.
     *
     * @throws Problem if they cannot be read
     */
    public String authority() {
        String data = cluster.text("certificate-authority-data");
        String file = cluster.text("certificate-authority");
        try {
            byte[] pem = data.isEmpty() && !file.isEmpty()
                    ? Files.readAllBytes(cluster.resolve(file))
                    : Base64.getMimeDecoder().decode(data);
            return new String(pem, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw unusable(e, reason(e));
        } catch (IllegalArgumentException e) {
            throw unusable(e, "certificate-authority-data is not base64");
        }
    }

    /** Whether the user's credentials come from a credential plugin. */
    public boolean hasCredentialPlugin() {
        return user.value().path("exec").isObject() && !hasCredentials();
    }

    public String namespace() {
        String namespace = context.text("namespace");
        return namespace.isEmpty() ? "default" : namespace;
    }

    /** Whether {@code insecure-skip-tls-verify} is set. */
    public boolean insecure() {
        return cluster.value().path("insecure-skip-tls-verify").asBoolean();
    }

    /**
     * The error for credentials that cannot be used.
     *
     * @param cause the underlying exception; must not contain secrets
     * @param why the reason in words
     */
    Problem unusable(@Nullable Exception cause, String why) {
        return new Problem(cause, ExitCode.FAILED, ClientMessage.BAD_CREDENTIALS, contextName, why);
    }

    /** Why a file cannot be read. */
    static String reason(IOException failure) {
        return failure instanceof NoSuchFileException
                ? "no such file: " + failure.getMessage()
                : String.valueOf(failure.getMessage());
    }

    private static Problem failed(ClientMessage message, Object... arguments) {
        return new Problem(ExitCode.FAILED, message, arguments);
    }

    private static String joined(List<Path> paths) {
        return String.join(", ", paths.stream().map(Path::toString).toList());
    }
}
