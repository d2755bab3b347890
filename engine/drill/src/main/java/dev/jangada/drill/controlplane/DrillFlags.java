package dev.jangada.drill.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.drill.sandbox.Sandbox;
import dev.jangada.hosts.HostPath;
import dev.jangada.kube.model.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags and files of a drill's API server: those in the backup, with only the changes that isolation and exact reads need. The reasons
 * are in {@code docs/design/drill.md}.
 */
final class DrillFlags {

    /** Where the files of the backup are, below the paths that the API server knew. */
    private static final String HOST_FILES = Sandbox.FILES + "/host";

    /** Real credentials, addresses that the sandbox does not have, and what would change the log or the health checks. */
    private static final Pattern OMITTED = Pattern.compile(String.join(
            "|",
            "(proxy-client|kubelet-client|peer|ssh|log)-.*",
            "cloud-config|etcd-servers-overrides|service-account-signing-endpoint|kubelet-certificate-authority",
            "tls-sni-cert-key|cert-dir|debug-socket-path|insecure-bind-address|address",
            "logtostderr|logging-format|livez-grace-period|shutdown-delay-duration"));

    /** Features that call other servers or write logs. The API server can load them, but could not serve a drill with them. */
    private static final Pattern ONLY_LOADED = Pattern.compile(
            "(audit|oidc|authentication-token-webhook|authorization-webhook)-.*|(egress-selector|tracing)-config-file");

    private static final List<String> WEBHOOK_PLUGINS =
            List.of("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook", "ImagePolicyWebhook");

    private final BackedUpNode node;
    private final List<Flag> flags = new ArrayList<>();
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Set<String> changedFlags = new TreeSet<>();
    private final boolean isOnlyLoaded;

    /** The flags with which the API server serves a drill. */
    DrillFlags(BackedUpNode node) {
        this(node, false);
    }

    /** The flags with which the API server only shows that it accepts its configuration: no feature that it can load offline is off. */
    static DrillFlags toLoad(BackedUpNode node) {
        return new DrillFlags(node, true);
    }

    private DrillFlags(BackedUpNode node, boolean isOnlyLoaded) {
        this.node = node;
        this.isOnlyLoaded = isOnlyLoaded;
        Map<String, String> own = ownValues();
        for (Flag flag : node.flags()) {
            if (OMITTED.matcher(flag.name()).matches()
                    || isInTreeCloudProvider(flag)
                    || (!isOnlyLoaded && ONLY_LOADED.matcher(flag.name()).matches())) {
                omit(flag, "");
            } else if (!own.containsKey(flag.name())) {
                keep(flag);
            }
        }
        own.forEach((name, value) -> {
            flags.add(new Flag(name, value));
            if (!node.values(name).equals(List.of(value))) {
                changes.add("set " + flags.getLast());
                if (!node.values(name).isEmpty()) {
                    changedFlags.add("--" + name);
                }
            }
        });
        flags.add(new Flag("service-account-key-file", DrillCredentials.TOKEN_CERTIFICATE));
        changes.add("added " + flags.getLast());
        if (flags.stream().noneMatch(flag -> flag.name().equals("encryption-provider-config"))) {
            flags.removeIf(flag -> flag.name().equals("encryption-provider-config-automatic-reload"));
        }
    }

    List<String> flags() {
        return flags.stream().map(Flag::toString).toList();
    }

    /** The files by their paths in the sandbox. */
    Map<String, byte[]> files() {
        return files;
    }

    /** The differences from the backup, for {@code -v}. They never show a value from the backup's files. */
    List<String> changes() {
        return changes;
    }

    /** The flags of the backup that are omitted, or have another value or file. */
    Set<String> changedFlags() {
        return changedFlags;
    }

    /** Whether a start with other flags would load the same configuration. */
    boolean isSameAs(DrillFlags other) {
        return flags.equals(other.flags)
                && files.keySet().equals(other.files.keySet())
                && files.keySet().stream().allMatch(path -> Arrays.equals(files.get(path), other.files.get(path)));
    }

    private void omit(Flag flag, String reason) {
        changes.add("omitted --" + flag.name() + reason);
        changedFlags.add("--" + flag.name());
    }

    private Map<String, String> ownValues() {
        var own = new LinkedHashMap<String, String>();
        own.put("bind-address", "127.0.0.1");
        own.put("advertise-address", "127.0.0.1");
        own.put("secure-port", Integer.toString(DrillControlPlane.API_PORT));
        own.put("endpoint-reconciler-type", "none");
        own.put("tls-cert-file", DrillCredentials.CERTIFICATE);
        own.put("tls-private-key-file", DrillCredentials.KEY);
        own.put("client-ca-file", DrillCredentials.CA);
        own.put("anonymous-auth", "false");
        own.put("etcd-servers", DrillControlPlane.ETCD_URL);
        own.put("etcd-cafile", DrillCredentials.CA);
        own.put("etcd-certfile", DrillCredentials.CERTIFICATE);
        own.put("etcd-keyfile", DrillCredentials.KEY);
        own.put("etcd-compaction-interval", "0");
        own.put("watch-cache", "false");
        own.put("service-account-signing-key-file", DrillCredentials.TOKEN_KEY);
        if (node.values("service-account-issuer").isEmpty()) {
            own.put("service-account-issuer", "https://kubernetes.default.svc");
        }
        if (isOnlyLoaded) {
            node.value("audit-log-path").ifPresent(_ -> own.put("audit-log-path", Sandbox.DATA + "/audit.log"));
            // In a blocking mode, the server would not respond.
            node.value("audit-webhook-mode")
                    .filter(mode -> mode.startsWith("blocking"))
                    .ifPresent(_ -> own.put("audit-webhook-mode", "batch"));
        }
        if (!node.values("authorization-mode").isEmpty()) {
            String modes = join(items("authorization-mode").filter(mode -> isOnlyLoaded || !mode.equals("Webhook")));
            own.put("authorization-mode", modes.isEmpty() ? "RBAC" : modes);
        }
        if (isOnlyLoaded && !node.values("admission-control-config-file").isEmpty()) {
            return own;
        }
        // The old flag lists all plugins, and cannot be combined with the two newer ones.
        String enabling = node.values("admission-control").isEmpty() ? "enable-admission-plugins" : "admission-control";
        if (items(enabling).anyMatch(WEBHOOK_PLUGINS::contains)) {
            own.put(enabling, join(items(enabling).filter(plugin -> !WEBHOOK_PLUGINS.contains(plugin))));
        }
        if (!enabling.equals("admission-control")) {
            own.put(
                    "disable-admission-plugins",
                    join(Stream.concat(items("disable-admission-plugins"), WEBHOOK_PLUGINS.stream())));
        }
        return own;
    }

    private Stream<String> items(String name) {
        return node.flags().stream().filter(flag -> flag.name().equals(name)).flatMap(flag -> flag.items().stream());
    }

    private static String join(Stream<String> items) {
        return items.distinct().collect(Collectors.joining(","));
    }

    private static boolean isInTreeCloudProvider(Flag flag) {
        return flag.name().equals("cloud-provider") && !flag.value().matches("external|");
    }

    private void keep(Flag flag) {
        // Some installers specify the private key here. The drill adds a key of its own, so it does not need this one.
        if (flag.name().equals("service-account-key-file")
                && node.read(node.hostPath(flag.value()))
                        .map(BackedUpNode::text)
                        .orElse("")
                        .contains("PRIVATE KEY")) {
            omit(flag, ": its file contains a private key");
            return;
        }
        if (RequiredFiles.paths(flag).isEmpty()) {
            flags.add(flag);
            return;
        }
        // A missing file is already a finding. The drill continues without it, to find the other faults too.
        String path = BackedUpNode.absolute(flag.value());
        if (!copy(path)) {
            omit(flag, ": its file is not in the backup");
            return;
        }
        flags.add(new Flag(flag.name(), HOST_FILES + path));
        int before = changes.size();
        if (isOnlyLoaded) {
            adaptToLoad(flag, path);
        } else {
            adaptToServe(flag, path);
        }
        if (changes.size() > before) {
            changedFlags.add("--" + flag.name());
        }
    }

    private void adaptToLoad(Flag flag, String path) {
        switch (flag.name()) {
            case "authentication-config" ->
                edit(path, "without anonymous access", config -> config.remove("anonymous"));
            case "egress-selector-config-file" ->
                edit(path, "without proxies for etcd or with keys", DrillFlags::connectDirectly);
            case "admission-control-config-file",
                    "authorization-config",
                    "audit-webhook-config-file",
                    "authentication-token-webhook-config-file",
                    "authorization-webhook-config-file" -> adaptReferences(path);
            default -> {}
        }
    }

    /** Copies the files that a configuration or kubeconfig names, but not the credentials of its users. */
    private void adaptReferences(String path) {
        edit(path, "without credentials, with new paths", config -> {
            config.path("users").forEach(user -> {
                if (user.path("user") instanceof ObjectNode credentials) {
                    credentials.removeAll();
                }
            });
            for (String field : List.of("path", "kubeConfigFile", "certificate-authority")) {
                for (JsonNode parent : config.findParents(field)) {
                    String named = parent.path(field).asText("");
                    if (parent instanceof ObjectNode entry && !named.isEmpty()) {
                        String reference = HostPath.resolved(path, named);
                        entry.put(field, HOST_FILES + reference);
                        if (!files.containsKey(HOST_FILES + reference) && copy(reference)) {
                            adaptReferences(reference);
                        }
                    }
                }
            }
        });
    }

    private static void connectDirectly(ObjectNode config) {
        for (JsonNode selection : config.path("egressSelections")) {
            if (selection instanceof ObjectNode entry
                    && (entry.path("name").asText().equals("etcd") || entry.findValue("clientKey") != null)) {
                entry.putObject("connection").put("proxyProtocol", "Direct");
            }
        }
    }

    private void adaptToServe(Flag flag, String path) {
        switch (flag.name()) {
            case "encryption-provider-config" -> edit(path, "without KMS providers", DrillFlags::removeKms);
            case "authentication-config" ->
                edit(
                        path,
                        "without JWT issuers and anonymous access",
                        config -> config.remove(List.of("jwt", "anonymous")));
            case "authorization-config" -> edit(path, "without webhooks", DrillFlags::removeAuthorizationWebhooks);
            case "admission-control-config-file" ->
                edit(path, "without webhooks, with new paths", config -> adaptPlugins(path, config));
            default -> {}
        }
    }

    private boolean copy(String path) {
        Optional<byte[]> content = node.read(node.hostPath(path));
        content.ifPresent(bytes -> files.put(HOST_FILES + path, bytes));
        return content.isPresent();
    }

    /** A file that needs no change, or is not valid, reaches the API server exactly as it is in the backup. */
    private void edit(String path, String description, Consumer<ObjectNode> change) {
        if (BackedUpNode.yaml(BackedUpNode.text(Objects.requireNonNull(files.get(HOST_FILES + path))))
                instanceof ObjectNode before) {
            ObjectNode after = before.deepCopy();
            change.accept(after);
            if (!after.equals(before)) {
                files.put(HOST_FILES + path, Json.bytes(after));
                changes.add("changed " + path + ": " + description);
            }
        }
    }

    private static void removeKms(ObjectNode config) {
        for (JsonNode entry : config.path("resources")) {
            if (entry.path("providers") instanceof ArrayNode providers
                    && !providers.isEmpty()
                    && providers.removeIf(provider -> provider.has("kms")).isEmpty()) {
                providers.addObject().putObject("identity");
            }
        }
    }

    private static void removeAuthorizationWebhooks(ObjectNode config) {
        if (config.path("authorizers") instanceof ArrayNode authorizers
                && !authorizers.isEmpty()
                && authorizers
                        .removeIf(each -> each.path("type").asText().equals("Webhook"))
                        .isEmpty()) {
            authorizers.addObject().put("type", "RBAC").put("name", "rbac");
        }
    }

    private void adaptPlugins(String configuration, ObjectNode config) {
        if (config.path("plugins") instanceof ArrayNode plugins) {
            plugins.removeIf(
                    plugin -> WEBHOOK_PLUGINS.contains(plugin.path("name").asText()));
            for (JsonNode plugin : plugins) {
                String named = plugin.path("path").asText("");
                if (plugin instanceof ObjectNode entry && !named.isEmpty()) {
                    String path = HostPath.resolved(configuration, named);
                    entry.put("path", copy(path) ? HOST_FILES + path : "");
                }
            }
        }
    }
}
