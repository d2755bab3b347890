package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Changes the hosts in settings that were restored from a backup, or in the inventory that came with them.
 *
 * @param file the settings file
 */
record RestoredHosts(Cluster cluster, Path file) {

    /** Not an IPv4 address with a typing error. */
    private static final Pattern HOST_NAME = Pattern.compile("(?![\\d.]+$|(\\d+\\.){3}\\w+$)[A-Za-z0-9][\\w.-]*");

    /** Stores the SSH user and key for all hosts. An inventory of the user is not changed. */
    void storeLogin(Optional<String> user, Optional<Path> key) {
        try {
            if (inventory().isEmpty()) {
                edit(editor -> hosts(editor).forEach(host -> {
                    user.ifPresent(name -> host.put(Setting.HOSTS_USER.word(), name));
                    key.ifPresent(path -> host.put(Setting.HOSTS_KEY_FILE.word(), path.toString()));
                }));
            } else if (isRestored(inventory().get())) {
                for (Host host : cluster.hosts().require().hosts()) {
                    setVariable(host, "user", user);
                    setVariable(host, "private_key_file", key.map(Path::toString));
                }
            }
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file, e);
        }
    }

    /**
     * Stores new addresses.
     *
     * @param given by the name or address of a host, or by any other address
     * @param server the host of the API server in the kubeconfig
     * @return the former addresses with the new ones
     */
    Map<String, String> storeAddresses(Map<String, String> given, Optional<String> server) {
        if (inventory().filter(path -> !isRestored(path)).isPresent()) {
            throw new Problem(
                    ExitCode.USAGE,
                    SetupMessage.ADDRESS_IN_INVENTORY,
                    inventory().get());
        }
        List<Host> all = cluster.hosts().find().map(ClusterHosts::hosts).orElse(List.of());
        var changes = new HashMap<String, String>();
        var byHost = new HashMap<Host, String>();
        given.forEach((key, address) -> {
            if (AddressText.parse(address).isEmpty()
                    && !HOST_NAME.matcher(address).matches()) {
                throw new Problem(ExitCode.USAGE, SetupMessage.NO_ADDRESS, key + "=" + address);
            }
            Optional<Host> host = all.stream()
                    .filter(known -> key.equals(known.name()) || key.equals(known.address()))
                    .findFirst();
            if (host.isEmpty() && AddressText.parse(key).isEmpty() && !server.equals(Optional.of(key))) {
                throw new Problem(
                        ExitCode.USAGE,
                        SetupMessage.ADDRESS_OF_NOTHING,
                        key,
                        all.stream().map(Host::name).collect(Collectors.joining(", ")));
            }
            host.ifPresent(known -> byHost.put(known, address));
            changes.put(host.map(Host::address).orElse(key), address);
        });
        requireDistinct(all, byHost);
        try {
            if (inventory().isPresent()) {
                // Kubespray has addresses in many variables, such as ip and loadbalancer_apiserver.
                replaceIn(file.resolveSibling(FittedSettings.FILES).resolve("inventory"), changes);
                for (Map.Entry<Host, String> moved : byHost.entrySet()) {
                    setVariable(moved.getKey(), "host", Optional.of(moved.getValue()));
                }
            }
            edit(editor -> {
                hosts(editor)
                        .forEach(entry -> byHost.forEach((host, address) -> {
                            if (entry.path("name").asText().equals(host.name())) {
                                entry.put(Setting.HOSTS_ADDRESS.word(), address);
                            }
                        }));
                if (editor.content().at("/cluster/etcd/endpoints") instanceof ArrayNode endpoints) {
                    IntStream.range(0, endpoints.size())
                            .forEach(i -> endpoints.set(
                                    i, AddressText.replace(endpoints.get(i).asText(), changes)));
                }
            });
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file, e);
        }
        return changes;
    }

    /** Addresses are replaced as text, so two hosts that once had the same one could not be told apart again. */
    private static void requireDistinct(List<Host> all, Map<Host, String> moved) {
        moved.forEach((host, address) -> all.stream()
                .filter(other -> !other.equals(host) && other.port().equals(host.port()))
                .filter(other -> moved.getOrDefault(other, other.address()).equals(address))
                .findFirst()
                .ifPresent(other -> {
                    throw new Problem(ExitCode.USAGE, SetupMessage.SAME_ADDRESS, host.name(), other.name(), address);
                }));
    }

    private Optional<Path> inventory() {
        return cluster.settings().cluster().inventory();
    }

    private boolean isRestored(Path inventory) {
        return inventory.normalize().startsWith(file.resolveSibling(FittedSettings.FILES));
    }

    private static Stream<ObjectNode> hosts(SettingsEditor editor) {
        return editor.content().path(Setting.HOSTS.key()).valueStream().map(ObjectNode.class::cast);
    }

    private void edit(Consumer<SettingsEditor> change) throws IOException {
        var editor = new SettingsEditor(SettingsFile.text(file));
        change.accept(editor);
        AtomicFile.rewrite(file, editor.text().getBytes(StandardCharsets.UTF_8));
    }

    /** Variables such as {@code ip} take no names, so only IP addresses replace others. */
    private static void replaceIn(Path directory, Map<String, String> changes) throws IOException {
        var addresses = new HashMap<>(changes);
        addresses.values().removeIf(address -> AddressText.parse(address).isEmpty());
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                String before = Files.readString(each, StandardCharsets.ISO_8859_1);
                String after = AddressText.replace(before, addresses);
                if (!after.equals(before)) {
                    AtomicFile.rewrite(each, after.getBytes(StandardCharsets.ISO_8859_1));
                }
            }
        }
    }

    /** Ansible reads the files of a host's directory in the order of their names, and then no file beside it. */
    private void setVariable(Host host, String name, Optional<String> value) throws IOException {
        if (value.isEmpty()) {
            return;
        }
        Path inventory = inventory().orElseThrow();
        Path directory = (Files.isDirectory(inventory)
                        ? inventory.resolve("host_vars")
                        : inventory.resolveSibling("host_vars"))
                .resolve(host.name());
        if (!Files.isDirectory(directory)) {
            Optional<Path> single = Stream.of("", ".yml", ".yaml", ".json")
                    .map(suffix -> Path.of(directory + suffix))
                    .filter(Files::exists)
                    .findFirst();
            Path draft = PrivateFiles.createDirectories(Path.of(directory + ".new"));
            if (single.isPresent()) {
                Files.move(single.get(), draft.resolve("main.yml"));
            }
            Files.move(draft, directory);
        }
        TextNode quoted = TextNode.valueOf(value.get());
        AtomicFile.replace(
                directory.resolve("zz-jangada-" + name + ".yml"),
                "ansible_%s: %s\nansible_ssh_%s: %s\n"
                        .formatted(name, quoted, name, quoted)
                        .getBytes(StandardCharsets.UTF_8));
    }
}
