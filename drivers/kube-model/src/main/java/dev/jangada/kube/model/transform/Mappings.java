package dev.jangada.kube.model.transform;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The values of {@code --map}.
 *
 * @param names for each type that is used, the new names by the old ones
 */
public record Mappings(Map<MappingType, Map<String, String>> names) {

    public static final Mappings NONE = new Mappings(Map.of());

    public Mappings {
        names = Map.copyOf(names);
    }

    /**
     * Parses mappings.
     *
     * @param words {@code TYPE:OLD=NEW} each
     * @throws Problem if one has another form, a name is not valid, or an old name occurs twice
     */
    public static Mappings parse(List<String> words) {
        var pairs = new EnumMap<MappingType, List<String>>(MappingType.class);
        for (String word : words) {
            String[] parts = word.split(":", 2);
            MappingType type = MappingType.of(parts[0])
                    .filter(_ -> parts.length == 2)
                    .orElseThrow(() -> new Problem(
                            ExitCode.USAGE,
                            TransformMessage.BAD_MAPPING_TYPE,
                            word,
                            Arrays.stream(MappingType.values())
                                    .map(MappingType::code)
                                    .collect(Collectors.joining(", "))));
            pairs.computeIfAbsent(type, _ -> new ArrayList<>()).add(plain(type, parts[1]));
        }
        var names = new EnumMap<MappingType, Map<String, String>>(MappingType.class);
        pairs.forEach((type, given) -> {
            var mapping = new NameMapping(NameMapping.parse(given));
            // service:shop=shop keeps the Service names that a mapping of the namespace would replace.
            mapping = type == MappingType.SERVICE
                    ? mapping.valid(type.names(), TransformMessage.BAD_MAPPED_NAME)
                    : mapping.checked(type.names(), TransformMessage.BAD_MAPPED_NAME);
            names.put(type, mapping.names());
        });
        return new Mappings(names);
    }

    /** People also write a domain as {@code *.example.org}, and a registry with a slash at its end. */
    private static String plain(MappingType type, String pair) {
        if (type == MappingType.HOST) {
            return pair.toLowerCase(Locale.ROOT).replaceAll("(^|=)\\*?\\.", "$1");
        }
        return type == MappingType.IMAGE ? pair.replaceAll("/(=|$)", "$1") : pair;
    }

    /** The new names of one type, by the old ones. */
    public Map<String, String> of(MappingType type) {
        return names.getOrDefault(type, Map.of());
    }

    /** These mappings with more of one type, for the old names that have none yet. */
    public Mappings withDefaults(MappingType type, Map<String, String> defaults) {
        if (defaults.isEmpty()) {
            return this;
        }
        var pairs = new TreeMap<>(defaults);
        pairs.putAll(of(type));
        var all = new EnumMap<>(Map.<MappingType, Map<String, String>>of(type, pairs));
        names.forEach(all::putIfAbsent);
        return new Mappings(all);
    }

    /** These mappings without those of some types. */
    public Mappings without(MappingType... types) {
        var others = new EnumMap<MappingType, Map<String, String>>(MappingType.class);
        others.putAll(names);
        Arrays.stream(types).forEach(others::remove);
        return new Mappings(others);
    }

    /** The mappings as {@link #parse} reads them. */
    public List<String> words() {
        return Arrays.stream(MappingType.values())
                .flatMap(type -> of(type).entrySet().stream().map(pair -> type.word(pair.getKey(), pair.getValue())))
                .toList();
    }
}
