package dev.jangada.kubespray.preflight;

import dev.jangada.kubespray.check.Finding;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Severity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects findings about hosts. What applies to several hosts in the same way becomes one finding. */
public final class HostFindings {

    private static final int MOST_NAMES = 8;

    private final Set<String> about;
    private final Map<Key, Set<String>> hosts = new LinkedHashMap<>();

    private record Key(Severity severity, Message rule, List<Object> arguments) {}

    /**
     * No findings yet.
     *
     * @param about the hosts that are checked; the others are only there to be compared with
     */
    public HostFindings(Collection<String> about) {
        this.about = Set.copyOf(about);
    }

    /** Whether a host is checked. */
    boolean isAbout(String host) {
        return about.contains(host);
    }

    /**
     * Adds a finding, unless neither the host nor an argument is a host that is checked.
     *
     * @param arguments those of the message behind the names of the hosts; numbers as texts, if they are printed without separators
     */
    public void add(Severity severity, Message rule, String host, Object... arguments) {
        if (about.contains(host) || Arrays.stream(arguments).anyMatch(about::contains)) {
            hosts.computeIfAbsent(new Key(severity, rule, Arrays.asList(arguments)), _ -> new LinkedHashSet<>())
                    .add(host);
        }
    }

    /** All findings, errors first. */
    public List<Finding> all() {
        var findings = new ArrayList<Finding>();
        hosts.forEach((key, unique) -> {
            List<String> names = List.copyOf(unique);
            var arguments = new ArrayList<Object>();
            arguments.add(NameList.of(names, MOST_NAMES));
            arguments.addAll(key.arguments());
            findings.add(new Finding(
                    key.severity(),
                    names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty(),
                    LocalizedMessage.of(key.rule(), arguments.toArray())));
        });
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        return findings;
    }
}
