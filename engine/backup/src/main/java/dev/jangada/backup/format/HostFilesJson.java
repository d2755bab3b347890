package dev.jangada.backup.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Platform;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes what the manifest says about files of hosts and encrypted values. Manifests without it are older. */
final class HostFilesJson {

    private HostFilesJson() {}

    static void write(HostFilesSummary summary, ObjectNode root) {
        if (!summary.hosts().isEmpty()) {
            ArrayNode hosts = root.putArray("hosts");
            summary.hosts().forEach(host -> write(host, hosts.addObject()));
        }
        summary.inventory()
                .ifPresent(inventory -> missing(
                        root.putObject("workstation")
                                .put("inventory", inventory.path())
                                .put("files", inventory.files())
                                .put("bytes", inventory.bytes()),
                        inventory.missing()));
        if (!summary.eventsEtcd().isEmpty()) {
            summary.eventsEtcd().forEach(root.putArray("eventsEtcd")::add);
        }
        for (BackedUpServer server : summary.servers()) {
            ObjectNode json = root.withArrayProperty("servers")
                    .addObject()
                    .put("host", server.host())
                    .put("distribution", server.installation().platform().code())
                    .put("dataDirectory", server.installation().dataDirectory())
                    .put("token", code(server.token()));
            server.installation().store().ifPresent(store -> json.put("store", code(store)));
            server.installation()
                    .optionFiles()
                    .forEach(file -> json.withArrayProperty("optionFiles").add(file));
        }
    }

    private static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> Optional<E> withCode(E[] values, JsonNode code) {
        return Stream.of(values)
                .filter(value -> code(value).equals(code.asText()))
                .findFirst();
    }

    private static BackedUpServer server(JsonNode json) {
        return new BackedUpServer(
                json.required("host").asText(),
                new RancherInstallation(
                        withCode(Platform.values(), json.path("distribution")).orElseThrow(),
                        json.required("dataDirectory").asText(),
                        withCode(RancherInstallation.Store.values(), json.path("store")),
                        json.path("optionFiles")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()),
                withCode(BackedUpServer.Token.values(), json.path("token")).orElse(BackedUpServer.Token.UNKNOWN));
    }

    private static void write(BackedUpHost host, ObjectNode json) {
        json.put("name", host.name()).put("address", host.address());
        host.roles().forEach(json.putArray("roles")::add);
        host.paths().forEach(json.putArray("paths")::add);
        missing(json.put("files", host.files()).put("bytes", host.bytes()), host.missing());
    }

    private static void missing(ObjectNode json, List<Gap> missing) {
        ArrayNode gaps = json.putArray("missing");
        missing.forEach(gap -> BackupManifestJson.problem(gaps.addObject().put("what", gap.name()), gap.problem()));
    }

    static void write(EncryptedValues values, ObjectNode root) {
        ObjectNode json =
                root.putObject("encryptedValues").put("count", values.count()).put("decrypted", values.decrypted());
        values.configuration().ifPresent(file -> json.put("configuration", file));
    }

    static HostFilesSummary read(JsonNode root) {
        JsonNode workstation = root.path("workstation");
        return new HostFilesSummary(
                root.path("hosts").valueStream().map(HostFilesJson::host).toList(),
                workstation.isObject()
                        ? Optional.of(new BackedUpInventory(
                                workstation.path("inventory").asText(),
                                workstation.path("files").asLong(),
                                workstation.path("bytes").asLong(),
                                BackupManifestJson.gaps(workstation.path("missing"))))
                        : Optional.empty(),
                BackupManifestJson.texts(root.path("eventsEtcd")),
                root.path("servers").valueStream().map(HostFilesJson::server).toList());
    }

    private static BackedUpHost host(JsonNode json) {
        return new BackedUpHost(
                json.required("name").asText(),
                json.path("address").asText(),
                BackupManifestJson.texts(json.path("roles")),
                BackupManifestJson.texts(json.path("paths")),
                json.path("files").asLong(),
                json.path("bytes").asLong(),
                BackupManifestJson.gaps(json.path("missing")));
    }

    static Optional<EncryptedValues> encryptedValues(JsonNode root) {
        JsonNode json = root.path("encryptedValues");
        return json.isObject()
                ? Optional.of(new EncryptedValues(
                        json.path("count").asLong(),
                        json.path("decrypted").asLong(),
                        BackupManifestJson.optional(json, "configuration")))
                : Optional.empty();
    }
}
