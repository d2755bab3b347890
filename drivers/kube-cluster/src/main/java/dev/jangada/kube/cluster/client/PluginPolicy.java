package dev.jangada.kube.cluster.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.UserText;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which credential plugins may run, by the policy in kubectl's preferences, {@code ~/.kube/kuberc}. Source:
 * Kubernetes, kubectl/pkg/kuberc, and client-go's plugin/pkg/client/auth/exec.
 */
final class PluginPolicy {

    private static final int MOST_BYTES = 1 << 20;
    private static final String GROUP = "kubectl.config.k8s.io/";

    private final Path file;
    private final String policy;
    private final List<String> allowed;
    private final String searchPath;

    private PluginPolicy(Path file, JsonNode preference, String searchPath) {
        this.file = file;
        this.policy = preference.path("credentialPluginPolicy").asText("");
        this.allowed = preference
                .path("credentialPluginAllowlist")
                .valueStream()
                .map(entry -> entry.path("command").asText(entry.path("name").asText("")))
                .toList();
        this.searchPath = searchPath;
    }

    /**
     * Reads the user's policy.
     *
     * @throws Problem if the file in {@code KUBERC} cannot be read; the default file may be missing or invalid, as in
     *     kubectl
     */
    static PluginPolicy of(Environment environment) {
        Optional<String> named = environment.first("KUBERC");
        Path file = named.map(Path::of).orElseGet(() -> environment.home().resolve(".kube/kuberc"));
        String searchPath = environment.first("PATH").orElse("");
        if (named.filter("off"::equals).isPresent()) {
            return new PluginPolicy(file, Json.object(), searchPath);
        }
        String text = null;
        try {
            text = UserText.read(file, MOST_BYTES, ExitCode.FAILED);
            return new PluginPolicy(file, preference(text), searchPath);
        } catch (IOException | Problem e) {
            // A file that is too large or in another encoding may still forbid the plugin.
            boolean isRefused = text == null && e instanceof Problem;
            if (named.isPresent() || isRefused) {
                Problem why = e instanceof Problem problem ? problem : FileFailure.reason((IOException) e);
                throw new Problem(e, ExitCode.FAILED, ClientMessage.BAD_KUBERC, file, why);
            }
            return new PluginPolicy(file, Json.object(), searchPath);
        }
    }

    private static JsonNode preference(String text) throws IOException {
        var json = new ByteArrayOutputStream();
        KubeYaml.toJson(new StringReader(text), json);
        try (var documents = Json.mapper().readerFor(JsonNode.class).<JsonNode>readValues(json.toByteArray())) {
            while (documents.hasNext()) {
                JsonNode document = documents.next();
                if (document.path("kind").asText().equals("Preference")
                        && document.path("apiVersion").asText().startsWith(GROUP)) {
                    return document;
                }
            }
        }
        return Json.object();
    }

    /**
     * Checks that a plugin may run.
     *
     * @param command its path, or its name in {@code PATH}
     * @throws Problem if it may not
     */
    void require(String command) {
        boolean may = switch (policy) {
            case "", "AllowAll" -> allowed.isEmpty();
            case "Allowlist" -> allowed.stream().anyMatch(entry -> isSame(entry, command));
            default -> false;
        };
        if (!may) {
            throw new Problem(ExitCode.FAILED, ClientMessage.PLUGIN_NOT_ALLOWED, command, file);
        }
    }

    private boolean isSame(String entry, String command) {
        return entry.equals(command)
                || found(entry)
                        .filter(path -> found(command).equals(Optional.of(path)))
                        .isPresent();
    }

    /** Finds a program in {@code PATH}. */
    private Optional<Path> found(String command) {
        Stream<Path> places = command.contains("/")
                ? Stream.of(Path.of(command))
                : Pattern.compile(File.pathSeparator, Pattern.LITERAL)
                        .splitAsStream(searchPath)
                        .map(folder -> Path.of(folder, command));
        return places.filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
                .findFirst();
    }
}
