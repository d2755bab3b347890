package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;
import static dev.jangada.problem.Severity.NOTE;
import static dev.jangada.problem.Severity.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.variable.KnownVariable;
import dev.jangada.kubespray.variable.KubesprayVariables;
import dev.jangada.kubespray.variable.ValueType;
import dev.jangada.kubespray.variable.VariableName;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The values of variables. Values are shown only for those in the table, none of which is a secret. */
final class VariableRules {

    private VariableRules() {}

    static List<Finding> check(PlannedCluster cluster) {
        var findings = new ArrayList<>(Finding.onEach(cluster.hosts(), host -> {
            VariableValues values = cluster.values(host);
            return values.names().stream()
                    .sorted()
                    .flatMap(name ->
                            value(cluster.release(), name, values)
                                    .map(finding -> finding.about(name, values))
                                    .stream());
        }));
        KubesprayVariables.all().stream()
                .filter(variable -> variable.isForWholeCluster() && variable.existsIn(cluster.release()))
                .map(KnownVariable::name)
                .filter(name -> cluster.hosts().stream()
                        .anyMatch(host -> cluster.values(host).written(name).isPresent()))
                .forEach(name -> differences(cluster, name).ifPresent(findings::add));
        return findings;
    }

    private static Optional<Finding> value(KubesprayRelease release, String name, VariableValues values) {
        Optional<KnownVariable> known = values.known(name);
        return values.written(name)
                .flatMap(written ->
                        known.isPresent() ? value(release, known.get(), written, values) : form(release, name, written))
                .map(finding -> finding.severity() == ERROR && !values.isUsed(name)
                        ? new Finding(WARNING, finding.host(), finding.text())
                        : finding);
    }

    /**
     * A single value in a variable outside the table whose default is a list or map. It is only a warning, because some roles accept
     * both forms.
     */
    private static Optional<Finding> form(KubesprayRelease release, String name, JsonNode written) {
        return KubesprayVariables.name(name)
                .filter(known -> known.isReadBy(release))
                .flatMap(VariableName::form)
                .filter(_ -> written.isTextual() && !written.asText().isEmpty() && !isTemplate(written))
                .map(form -> Finding.of(WARNING, form == ValueType.LIST ? Rule.NOT_A_LIST : Rule.NOT_A_MAP, name));
    }

    private static Optional<Finding> differences(PlannedCluster cluster, String name) {
        Predicate<String> isKnown = host -> !cluster.values(host).isUnknown(name);
        List<String> hosts = cluster.readersOf(name).stream().filter(isKnown).toList();
        Optional<Finding> finding =
                differences(name, hosts, host -> cluster.values(host).text(name));
        // The version of Kubernetes decides that of etcd.
        return finding.isEmpty() && name.equals("kube_version")
                ? differences(
                        name,
                        cluster.hosts().stream().filter(isKnown).toList(),
                        host -> cluster.values(host).etcd())
                : finding;
    }

    private static Optional<Finding> differences(String name, List<String> hosts, Function<String, Optional<?>> value) {
        Map<Optional<?>, String> different = new LinkedHashMap<>();
        hosts.forEach(host -> different.putIfAbsent(value.apply(host), host));
        List<String> examples = List.copyOf(different.values());
        return examples.size() < 2
                ? Optional.empty()
                : Optional.of(Finding.of(WARNING, Rule.DIFFERENT_VALUES, name, examples.get(0), examples.get(1)));
    }

    private static Optional<Finding> value(
            KubesprayRelease release, KnownVariable variable, JsonNode written, VariableValues values) {
        String name = variable.name();
        ValueType type = variable.type(release);
        if (values.isUnknown(name)) {
            // Lists and maps are often built by templates, and few rules look into them.
            return type == ValueType.LIST || type == ValueType.MAP || type == ValueType.ANY
                    ? Optional.empty()
                    : Optional.of(Finding.of(NOTE, Rule.NOT_CHECKED, name));
        }
        if (type == ValueType.LIST || type == ValueType.MAP) {
            return container(release, variable, written);
        }
        Optional<String> text = values.text(name);
        if (text.isEmpty()) {
            return written.isContainerNode() && type != ValueType.ANY
                    ? wrong(Rule.NOT_A_SINGLE_VALUE, name)
                    : Optional.empty();
        }
        String value = text.get();
        return switch (type) {
            case BOOLEAN ->
                written.isBoolean() || isTemplate(written) ? Optional.empty() : notBoolean(variable, value, values);
            case NUMBER -> value.matches("-?\\d{1,19}") ? Optional.empty() : wrong(Rule.NOT_A_NUMBER, name, value);
            case CHOICE -> {
                List<String> choices = variable.choices(release);
                yield choices.contains(value)
                        ? Optional.empty()
                        : wrong(Rule.NOT_A_CHOICE, name, value, release, String.join(", ", choices));
            }
            case ADDRESS ->
                AddressRange.address(value).isPresent() ? Optional.empty() : wrong(Rule.NOT_AN_ADDRESS, name, value);
            case NETWORK -> network(name, value, 32, "10.233.64.0/18");
            case NETWORK6 -> network(name, value, 128, "fd85:ee78:d8a6:8607::1:0/112");
            case VERSION, PATH, TEXT, LIST, MAP, ANY -> Optional.empty();
        };
    }

    private static Optional<Finding> container(KubesprayRelease release, KnownVariable variable, JsonNode written) {
        boolean isList = variable.type(release) == ValueType.LIST;
        if (isTemplate(written) || (isList ? written.isArray() : written.isObject())) {
            return Optional.empty();
        }
        return variable.changesType()
                ? wrong(Rule.CHANGED_FORM, variable.name(), release, LocalizedMessage.of(new Meaning(variable)))
                : wrong(isList ? Rule.NOT_A_LIST : Rule.NOT_A_MAP, variable.name());
    }

    /** The description of a variable, as a part of a finding. */
    private record Meaning(KnownVariable variable) implements Message {
        @Override
        public String name() {
            return variable.name();
        }

        @Override
        public String in(Locale locale, @Nullable Object... arguments) {
            return variable.meaning(locale);
        }
    }

    private static boolean isTemplate(JsonNode written) {
        return written.isTextual()
                && (written.asText().contains("{{") || written.asText().contains("{%"));
    }

    private static Optional<Finding> notBoolean(KnownVariable variable, String value, VariableValues values) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "false", "no", "off", "0" -> wrong(Rule.TEXT_IS_TRUE, variable.name(), value);
            case "true", "yes", "on", "1" ->
                Optional.of(Finding.of(
                        variable.isStrict() ? Finding.severityOfAssertion(values) : WARNING,
                        Rule.TEXT_NOT_BOOLEAN,
                        variable.name(),
                        value));
            default -> wrong(Rule.NOT_BOOLEAN, variable.name(), value);
        };
    }

    private static Optional<Finding> network(String name, String value, int bits, String example) {
        Optional<AddressRange> network = AddressRange.network(value).filter(found -> found.bits() == bits);
        if (network.isEmpty()) {
            return wrong(Rule.NOT_A_NETWORK, name, value, example);
        }
        return AddressRange.isNetwork(value)
                ? Optional.empty()
                : wrong(Rule.ADDRESS_NOT_NETWORK, name, value, network.get());
    }

    private static Optional<Finding> wrong(Rule rule, Object... arguments) {
        return Optional.of(Finding.of(ERROR, rule, arguments));
    }
}
