package dev.jangada.kubespray.check;

import dev.jangada.hosts.inventory.ansible.HostVariables;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that is wrong with an inventory.
 *
 * @param severity how bad it is
 * @param host the host that it is about; empty if it is about the whole cluster
 * @param text two lines: what is wrong, and what to do
 * @param variable the variable that it is about
 * @param file the file of the inventory to correct
 * @param isIgnored whether it was an error that the user chose to proceed past; its severity is then a warning
 */
public record Finding(
        Severity severity,
        Optional<String> host,
        LocalizedMessage text,
        Optional<String> variable,
        Optional<Path> file,
        boolean isIgnored) {

    /** A finding that is about no particular variable or file. */
    public Finding(Severity severity, Optional<String> host, LocalizedMessage text) {
        this(severity, host, text, Optional.empty(), Optional.empty(), false);
    }

    /** A finding about the whole cluster. */
    static Finding of(Severity severity, Message rule, Object... arguments) {
        return new Finding(severity, Optional.empty(), LocalizedMessage.of(rule, arguments));
    }

    /** A finding about a host. */
    static Finding on(String host, Severity severity, Message rule, Object... arguments) {
        return of(severity, rule, arguments).on(host);
    }

    /** The same finding about a host. */
    Finding on(String name) {
        return new Finding(severity, Optional.of(name), text, variable, file, isIgnored);
    }

    /** The same finding about a variable, with the file that sets it. */
    Finding about(String name, VariableValues values) {
        return new Finding(
                severity,
                host,
                text,
                Optional.of(name),
                values.origin(name).map(HostVariables.Origin::file),
                isIgnored);
    }

    /** The same finding in a file. */
    Finding in(Path path) {
        return new Finding(severity, host, text, variable, Optional.of(path), isIgnored);
    }

    /**
     * Applies a rule to each host, and reports each finding once: without a host if all hosts have it, or else with the first host
     * that does.
     */
    static List<Finding> onEach(List<String> hosts, Function<String, Stream<Finding>> rule) {
        Map<Finding, List<String>> found = new LinkedHashMap<>();
        for (String host : hosts) {
            rule.apply(host)
                    .distinct()
                    .forEach(finding -> found.computeIfAbsent(finding, _ -> new ArrayList<>())
                            .add(host));
        }
        return found.entrySet().stream()
                .map(entry -> entry.getValue().size() == hosts.size()
                        ? entry.getKey()
                        : entry.getKey().on(entry.getValue().getFirst()))
                .toList();
    }

    /** What a user passes to proceed past this finding: {@code changed-value:dns_domain}. */
    public String selector() {
        return id() + variable.or(() -> host).map(subject -> ":" + subject).orElse("");
    }

    /**
     * Turns an error into a warning if the user has named it.
     *
     * @param selectors each is {@code ID}, {@code ID:VARIABLE} or {@code ID:HOST}
     */
    public Finding ignoring(Collection<String> selectors) {
        boolean isNamed = selectors.contains(id())
                || Stream.of(variable, host)
                        .flatMap(Optional::stream)
                        .anyMatch(subject -> selectors.contains(id() + ":" + subject));
        return isNamed && severity == Severity.ERROR
                ? new Finding(Severity.WARNING, host, text, variable, file, true)
                : this;
    }

    /** The stable name of the rule, for scripts. */
    public String id() {
        return text.code();
    }

    /** What is wrong, in a sentence. */
    public String sentence(Locale locale) {
        return lines(locale)[0];
    }

    /** What to do about it. */
    public String fix(Locale locale) {
        return lines(locale)[1];
    }

    private String[] lines(Locale locale) {
        return text.in(locale).split("\n", 2);
    }

    /** The severity of breaking one of the assertions that Kubespray skips with {@code ignore_assert_errors}. */
    static Severity severityOfAssertion(VariableValues values) {
        return values.isTrue("ignore_assert_errors") ? Severity.WARNING : Severity.ERROR;
    }
}
