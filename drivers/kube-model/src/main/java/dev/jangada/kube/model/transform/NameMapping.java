package dev.jangada.kube.model.transform;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Maps old names to new ones. All names are replaced at once, so two names can be swapped; other names stay. */
final class NameMapping {

    private static final String LABEL = "[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?";
    /** A valid name of a namespace: an RFC 1123 label. */
    static final Pattern DNS_LABEL = Pattern.compile(LABEL);
    /** A valid name of a node: an RFC 1123 subdomain. */
    static final Pattern DNS_SUBDOMAIN = Pattern.compile("(?=.{1,253}$)" + LABEL + "(?:\\." + LABEL + ")*");

    private final Map<String, String> names;
    private final Set<String> used = ConcurrentHashMap.newKeySet();

    /**
     * Creates a mapping.
     *
     * @param names the new name of each old one
     */
    NameMapping(Map<String, String> names) {
        this.names = Collections.unmodifiableMap(new LinkedHashMap<>(names));
    }

    Map<String, String> names() {
        return names;
    }

    /**
     * Parses a list of {@code OLD=NEW}.
     *
     * @throws Problem if an entry has another form, or an old name occurs twice
     */
    static Map<String, String> parse(List<String> words) {
        var names = new LinkedHashMap<String, String>();
        for (String word : words) {
            String[] parts = word.split("=", -1);
            if (parts.length != 2) {
                throw new Problem(ExitCode.USAGE, TransformMessage.BAD_MAPPING, word);
            }
            if (names.put(parts[0], parts[1]) != null) {
                throw new Problem(ExitCode.USAGE, TransformMessage.MAPPED_TWICE, parts[0]);
            }
        }
        return names;
    }

    /**
     * Checks that all names are valid and none is mapped to itself.
     *
     * @throws Problem if a name is not valid, or is mapped to itself
     */
    NameMapping checked(Pattern form, Message badName) {
        valid(form, badName).names.forEach((from, to) -> {
            if (from.equals(to)) {
                throw new Problem(ExitCode.USAGE, TransformMessage.MAPPED_TO_ITSELF, from);
            }
        });
        return this;
    }

    /** Checks only that all names are valid. */
    NameMapping valid(Pattern form, Message badName) {
        names.forEach((from, to) -> {
            for (String name : List.of(from, to)) {
                if (!form.matcher(name).matches() || (name.isEmpty() && to.isEmpty())) {
                    throw new Problem(ExitCode.USAGE, badName, name);
                }
            }
        });
        return this;
    }

    String map(String name) {
        String other = names.get(name);
        if (other == null) {
            return name;
        }
        used.add(name);
        return other;
    }

    /** The old names that did not occur. */
    List<String> unusedNames() {
        return names.keySet().stream().filter(name -> !used.contains(name)).toList();
    }

    /** Warnings about {@link #unusedNames}. */
    List<Problem> unused(Message message) {
        String left = String.join(", ", unusedNames());
        return left.isEmpty() ? List.of() : List.of(new Problem(ExitCode.USAGE, message, left));
    }
}
