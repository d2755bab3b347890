package dev.jangada.kubespray.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.inventory.ansible.HostVariables;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.kubespray.variable.KnownVariable;
import dev.jangada.kubespray.variable.KubesprayVariables;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The values of Kubespray's variables on one host: from the inventory, or else the default of the release. A value that
 * only Ansible can know is empty here, and {@link #isUnknown unknown}.
 */
public final class VariableValues {

    private final HostVariables variables;
    private final KubesprayRelease release;

    VariableValues(HostVariables variables, KubesprayRelease release) {
        this.variables = variables;
        this.release = release;
    }

    /** The names of the variables that the inventory has, also those that are not Kubespray's. */
    public Set<String> names() {
        return variables.names();
    }

    /** The value as the inventory has it; empty if it has none. */
    public Optional<JsonNode> written(String name) {
        return variables.value(name).filter(value -> !value.isNull());
    }

    /** The value as a text. */
    public Optional<String> text(String name) {
        if (written(name).isPresent()) {
            try {
                return variables.text(name);
            } catch (Problem onlyAnsibleKnows) {
                return Optional.empty();
            }
        }
        if (!variables.unreadFiles().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> followed = KubesprayVariables.of(name).flatMap(KnownVariable::follows);
        if (followed.filter(other -> isUnknown(other) || text(other).isPresent())
                .isPresent()) {
            return followed.flatMap(this::text);
        }
        if (name.equals("kube_version")) {
            return Optional.of((release.hasPlainVersions() ? "" : "v") + release.kubernetes());
        }
        return KubesprayVariables.of(name)
                .flatMap(variable -> variable.defaultValue(release))
                .filter(JsonNode::isValueNode)
                .map(JsonNode::asText);
    }

    /**
     * Whether only Ansible can know the value: it is a template or encrypted, or it may be set in an encrypted file that was not
     * read. Such a value must not be taken for the default.
     */
    public boolean isUnknown(String name) {
        Optional<JsonNode> written = written(name);
        if (written.isEmpty()) {
            return !variables.unreadFiles().isEmpty()
                    || KubesprayVariables.of(name)
                            .flatMap(KnownVariable::follows)
                            .filter(this::isUnknown)
                            .isPresent();
        }
        return written.get().isTextual()
                ? unreadable(name).isPresent()
                : written.get().has("__ansible_vault") && text(name).isEmpty();
    }

    /** Where the inventory sets a variable. */
    public Optional<HostVariables.Origin> origin(String name) {
        return variables.origin(name);
    }

    /** The encrypted variable files of the host that were not read. */
    public List<Path> unreadFiles() {
        return variables.unreadFiles();
    }

    /** The texts at a JSON pointer in a list or map: one for a single value, or the items of a list. Unknown ones are left out. */
    public List<String> texts(String name, String pointer) {
        JsonNode part = written(name)
                .or(() -> KubesprayVariables.of(name)
                        .filter(_ -> !isUnknown(name))
                        .flatMap(known -> known.defaultValue(release)))
                .orElseGet(Json::object)
                .at(pointer);
        return (part.isArray() ? part.valueStream() : Stream.of(part))
                .flatMap(item -> variables.textOfPart(name, item).stream())
                .toList();
    }

    /** Whether Kubespray uses a variable with the other values of this host, or may use it. */
    public boolean isUsed(String name) {
        return KubesprayVariables.of(name)
                .map(known -> Conditions.hold(known.usedWith(), this, true))
                .orElse(true);
    }

    /** Why a value that the inventory has cannot be known here, as a sentence; empty if it can, or if it is a list or map. */
    public Optional<Problem> unreadable(String name) {
        if (written(name).filter(JsonNode::isTextual).isEmpty()) {
            return Optional.empty();
        }
        try {
            var _ = variables.text(name);
            return Optional.empty();
        } catch (Problem problem) {
            return Optional.of(problem);
        }
    }

    /** Whether the value is true; Ansible also takes any text as true that is not empty. */
    public boolean isTrue(String name) {
        return text(name).filter(text -> !text.equalsIgnoreCase("false")).isPresent();
    }

    /** The value as a number; also empty if it does not fit into an {@code int}. */
    public Optional<Integer> number(String name) {
        return text(name)
                .filter(text -> text.matches("-?\\d{1,18}"))
                .map(Long::parseLong)
                .filter(number -> number == number.intValue())
                .map(Long::intValue);
    }

    /** The value as a network. */
    public Optional<AddressRange> network(String name) {
        return text(name).flatMap(AddressRange::network);
    }

    public Optional<VersionNumber> kubernetes() {
        return text("kube_version").flatMap(VersionNumber::of);
    }

    public Optional<VersionNumber> etcd() {
        return written("etcd_version").isPresent() || isUnknown("etcd_version")
                ? text("etcd_version").flatMap(VersionNumber::of)
                : kubernetes().filter(_ -> release.isKnown()).flatMap(release::etcdFor);
    }

    /** A variable of the table, if this release has it. */
    public Optional<KnownVariable> known(String name) {
        return KubesprayVariables.of(name).filter(variable -> variable.existsIn(release));
    }
}
