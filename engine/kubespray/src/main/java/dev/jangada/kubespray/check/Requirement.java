package dev.jangada.kubespray.check;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.Tables;
import dev.jangada.kubespray.cluster.Conditions;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.problem.Message;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A rule between variables: an entry of {@code requirements.yaml}, which has its texts too. */
final class Requirement implements Message {

    private final String id;
    private final JsonNode entry;

    private Requirement(String id, JsonNode entry) {
        this.id = id;
        this.entry = entry;
    }

    /** All rules of the table. */
    static List<Requirement> all() {
        return Tables.read(Requirement.class, "requirements.yaml").properties().stream()
                .map(row -> new Requirement(row.getKey(), row.getValue()))
                .toList();
    }

    static List<Finding> check(PlannedCluster cluster) {
        return all().stream()
                .filter(rule -> rule.isFor(cluster.release()))
                .flatMap(rule -> rule.findings(cluster).stream())
                .toList();
    }

    private List<Finding> findings(PlannedCluster cluster) {
        List<String> hosts = switch (entry.path("hosts").asText()) {
            case "controlPlane" -> cluster.hosts(HostRole.CONTROL_PLANE);
            case "etcd" -> cluster.hosts(HostRole.ETCD);
            default -> cluster.nodes();
        };
        return Finding.onEach(
                hosts,
                host -> Stream.of(cluster.values(host)).filter(this::isBroken).map(this::finding));
    }

    /** The finding, with the file of the most specific condition that the inventory sets: the last one. */
    private Finding finding(VariableValues values) {
        Finding finding = Finding.of(
                entry.path("assertion").asBoolean() ? Finding.severityOfAssertion(values) : severity(), this);
        return entry.path("when")
                .propertyStream()
                .flatMap(condition -> values.origin(condition.getKey()).stream())
                .reduce((_, last) -> last)
                .map(origin -> finding.in(origin.file()))
                .orElse(finding);
    }

    @Override
    public String name() {
        return id;
    }

    @Override
    public String in(Locale locale, @Nullable Object... arguments) {
        JsonNode lines = entry.get(locale.getLanguage().equals("pt") ? "pt" : "en");
        return lines.get(0).asText() + "\n" + lines.get(1).asText();
    }

    Severity severity() {
        return Severity.valueOf(entry.get("severity").asText().toUpperCase(Locale.ROOT));
    }

    private boolean isFor(KubesprayRelease release) {
        VersionNumber minor = release.version().minor();
        return limit("from").filter(from -> !minor.isAtLeast(from)).isEmpty()
                && limit("until").filter(until -> !until.isAtLeast(minor)).isEmpty();
    }

    private Optional<VersionNumber> limit(String field) {
        return VersionNumber.of(entry.path(field).asText());
    }

    private boolean isBroken(VariableValues values) {
        return Conditions.hold(entry.path("when"), values, false)
                && (!entry.has("require") || !Conditions.hold(entry.path("require"), values, true));
    }
}
