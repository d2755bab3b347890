package dev.jangada.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.messages.SettingsMessage;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.ValueType;
import dev.jangada.settings.yaml.MalformedYamlException;
import dev.jangada.settings.yaml.YamlInsertions;
import dev.jangada.settings.yaml.YamlSpan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A settings file with the values added that it lacks. Everything that the user wrote stays: values, comments, order, indentation and
 * line endings. Nothing is added to a feature that is {@code false}, to a host or copy that is listed already, or beside a key that excludes it.
 *
 * @param text the whole new file
 * @param added the new keys, such as {@code cluster.etcd.caFile}; an item of a list is {@code hosts[NAME]} or {@code copies[NAME]}
 */
public record SettingsAdditions(String text, List<String> added) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final List<List<Setting>> EXCLUSIVE = List.of(
            List.of(Setting.CLUSTER_INVENTORY, Setting.HOSTS),
            List.of(Setting.REPOSITORY_PASSWORD_FILE, Setting.REPOSITORY_PASSWORD_COMMAND),
            List.of(Setting.DRILL_HOST, Setting.DRILL_LOCAL));

    public SettingsAdditions {
        added = List.copyOf(added);
    }

    /**
     * Adds values to the text of a file, which need not exist. The file is not changed.
     *
     * @throws Problem if it cannot be read, or as {@link #of}
     */
    public static SettingsAdditions to(Path file, ObjectNode wanted, Locale locale) {
        return of(Files.exists(file) ? Optional.of(SettingsFile.text(file)) : Optional.empty(), wanted, locale);
    }

    /**
     * Adds values to a text.
     *
     * @param existing empty for a new file
     * @param wanted the values, in the order in which they are written
     * @param locale the language of new comments
     * @throws Problem if the text is not valid YAML, or the result would not be the old values and the additions
     */
    public static SettingsAdditions of(Optional<String> existing, ObjectNode wanted, Locale locale) {
        String old = existing.filter(text -> !text.isEmpty()).orElseGet(() -> header(locale));
        try {
            Optional<YamlSpan> root = YamlSpan.read(old);
            JsonNode before = content(root);
            if (!before.isObject()) {
                throw new Problem(ExitCode.USAGE, SettingsMessage.NOT_EXTENSIBLE, 1);
            }
            var merge = new Merge(before, new YamlInsertions(old, root), new ArrayList<>());
            ObjectNode expected = before.deepCopy();
            ObjectNode sections = merge.missing("", root, wanted, expected);
            if (!sections.isEmpty()) {
                merge.insertions().append(sections, key -> comment(summary(setting("", key), locale)));
            }
            String text = merge.insertions().text();
            if (!hasContent(text, expected)) {
                throw new Problem(ExitCode.FAILED, SettingsMessage.NOT_EXTENDED, String.join(", ", merge.added()));
            }
            return new SettingsAdditions(text, merge.added());
        } catch (MalformedYamlException e) {
            throw new Problem(e, ExitCode.USAGE, SettingsMessage.NOT_EXTENSIBLE, e.line());
        }
    }

    /**
     * The tree for some values, in the order of {@link Setting}. The items of a list are separated by commas. Keys below
     * {@code copies} describe one copy.
     */
    public static ObjectNode tree(Map<Setting, String> values) {
        ObjectNode tree = NODES.objectNode();
        new TreeMap<>(values).forEach((setting, value) -> {
            if (setting.isInList()) {
                ArrayNode items = tree.withArrayProperty(
                        setting.key().substring(0, setting.key().indexOf('.')));
                if (items.isEmpty()) {
                    items.addObject();
                }
            }
            String pointer = ("/" + setting.section().replace('.', '/'))
                    .replaceFirst("^/\\w+", setting.isInList() ? "$0/0" : "$0");
            ObjectNode section = setting.section().isEmpty() ? tree : tree.withObject(pointer);
            if (setting.type() == ValueType.ENDPOINTS || setting.type() == ValueType.NETWORKS) {
                ArrayNode list = section.putArray(setting.word());
                Arrays.stream(value.split(",", -1)).map(String::strip).forEach(list::add);
            } else if (setting.type() == ValueType.COUNT && value.matches("\\d{1,9}")) {
                section.put(setting.word(), Integer.parseInt(value));
            } else if (setting.type() == ValueType.FEATURE) {
                section.put(setting.word(), Boolean.parseBoolean(value));
            } else {
                section.put(setting.word(), value);
            }
        });
        return tree;
    }

    private static JsonNode content(Optional<YamlSpan> root) {
        return root.map(YamlSpan::value).filter(value -> !value.isNull()).orElseGet(NODES::objectNode);
    }

    private static boolean hasContent(String text, JsonNode expected) {
        try {
            return content(YamlSpan.read(text)).equals(asStrings(expected));
        } catch (MalformedYamlException e) {
            return false;
        }
    }

    private static JsonNode asStrings(JsonNode value) {
        if (value.isObject()) {
            ObjectNode map = NODES.objectNode();
            value.forEachEntry((key, inner) -> map.set(key, asStrings(inner)));
            return map;
        }
        if (value.isArray()) {
            return NODES.arrayNode()
                    .addAll(value.valueStream()
                            .map(SettingsAdditions::asStrings)
                            .toList());
        }
        return value.isNull() ? value : NODES.textNode(value.asText());
    }

    private static Setting setting(String section, String word) {
        String key = section.isEmpty() ? word : section + "." + word;
        return Setting.of(key).orElseThrow(() -> new IllegalArgumentException("no such setting: " + key));
    }

    private static String header(Locale locale) {
        return "# yaml-language-server: $schema=./" + SettingsSchema.FILE + "\n"
                + comment(SettingsMessage.FILE_HEADER.in(locale));
    }

    /** The first clause of the description. */
    private static String summary(Setting setting, Locale locale) {
        return setting.in(locale).replaceFirst("([.:] | \\().*", ".");
    }

    private static String comment(String text) {
        return text.replaceAll("(?m)^", "# ") + "\n";
    }

    /** One comparison of the wanted values with those of a file. */
    private record Merge(JsonNode before, YamlInsertions insertions, List<String> added) {
        /**
         * Extends the sections and lists of a section, and returns the keys that it lacks itself.
         *
         * @param result the content of the section, which receives all additions
         */
        ObjectNode missing(String section, Optional<YamlSpan> place, JsonNode wanted, ObjectNode result) {
            ObjectNode missing = NODES.objectNode();
            wanted.forEachEntry((word, value) -> {
                Setting setting = setting(section, word);
                if (isExcluded(setting)) {
                    return;
                }
                Optional<YamlSpan> own = place.flatMap(map -> map.field(word));
                JsonNode old = result.path(word);
                boolean isFeature = setting.type() == ValueType.FEATURE;
                boolean isEmpty = own.isEmpty()
                        || old.isNull()
                        || (isFeature && old.asText().equalsIgnoreCase("true"));
                JsonNode whole = value;
                JsonNode more = NODES.missingNode();
                if (value.isObject() && (isEmpty || old.isObject())) {
                    ObjectNode keys = isEmpty ? NODES.objectNode() : (ObjectNode) old;
                    more = missing(setting.key(), own, value, keys);
                    whole = keys;
                } else if (setting.type() == ValueType.SECTIONS && (isEmpty || old.isArray())) {
                    ArrayNode items = isEmpty ? NODES.arrayNode() : (ArrayNode) old;
                    more = missingItems(setting, value, items);
                    whole = items;
                }
                if (!more.isEmpty()) {
                    result.set(word, whole);
                    if (own.isPresent()) {
                        insertions.add(place.orElseThrow(), own.get(), more);
                    } else {
                        missing.set(word, more);
                    }
                } else if (own.isEmpty() && (more.isMissingNode() || isFeature)) {
                    JsonNode leaf = value.isObject() ? NODES.booleanNode(true) : value;
                    result.set(word, leaf);
                    missing.set(word, leaf);
                    added.add(setting.key());
                }
            });
            return missing;
        }

        private ArrayNode missingItems(Setting list, JsonNode wanted, ArrayNode result) {
            ArrayNode missing = NODES.arrayNode();
            for (JsonNode item : wanted) {
                String name = name(item);
                if (result.valueStream().map(Merge::name).noneMatch(name::equals)) {
                    result.add(item);
                    missing.add(item);
                    added.add(list.key() + "[" + name + "]");
                }
            }
            return missing;
        }

        private static String name(JsonNode item) {
            return item.path("name").asText();
        }

        private boolean isExcluded(Setting setting) {
            return EXCLUSIVE.stream()
                    .filter(pair -> pair.contains(setting))
                    .flatMap(List::stream)
                    .filter(other -> other != setting)
                    .map(other -> before.at("/" + other.key().replace('.', '/')))
                    .anyMatch(value -> !value.isMissingNode() && !value.isNull());
        }
    }
}
