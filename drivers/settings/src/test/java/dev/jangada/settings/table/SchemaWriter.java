package dev.jangada.settings.table;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;

/** Makes a JSON Schema of the table. The result ships as a file; only a test runs this, to see that it is the same. */
public final class SchemaWriter {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private SchemaWriter() {}

    /** The schema's text, draft 7: what editors know best. */
    public static String schema() {
        ObjectNode root = JSON.objectNode()
                .put("$schema", "http://json-schema.org/draft-07/schema#")
                .put("title", "jangada.yaml");
        section(root, "");
        try {
            var printer = new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
            return new ObjectMapper().writer(printer).writeValueAsString(root) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void section(ObjectNode schema, String key) {
        schema.putArray("type").add("object").add("null");
        schema.put("additionalProperties", false);
        ObjectNode properties = schema.putObject("properties");
        for (Setting setting : Setting.in(key)) {
            ObjectNode property = properties.putObject(setting.word());
            property.put("description", setting.in(Locale.ENGLISH));
            switch (setting.type()) {
                case SECTION -> section(property, setting.key());
                case FEATURE -> {
                    section(property, setting.key());
                    property.withArrayProperty("type").add("boolean").add("string");
                    property.set("pattern", text(ValueType.SWITCH.form()).get("pattern"));
                }
                case SECTIONS -> {
                    property.putArray("type").add("array").add("null");
                    ObjectNode item = property.putObject("items");
                    section(item, setting.key());
                    item.put("type", "object");
                    setting.required()
                            .forEach(
                                    needed -> item.withArrayProperty("required").add(needed.word()));
                }
                default -> value(property, setting);
            }
        }
        switch (key) {
            case "cluster.etcd" -> {
                ObjectNode needs = schema.putObject("dependencies");
                needs.putArray("certFile").add("keyFile");
                needs.putArray("keyFile").add("certFile");
                needs.putArray("passwordFile").add("user");
            }
            case "notify.email" -> {
                ObjectNode needs = schema.putObject("dependencies");
                needs.putArray("host").add("from").add("to");
                needs.putArray("from").add("host");
                needs.putArray("to").add("host");
                needs.putArray("user").add("passwordFile");
                needs.putArray("passwordFile").add("user");
            }
            case "repository", "copies" ->
                schema.putObject("not")
                        .put("type", "object")
                        .putArray("required")
                        .add("passwordFile")
                        .add("passwordCommand");
            default -> {}
        }
    }

    private static void value(ObjectNode property, Setting setting) {
        ValueType shape = setting.type();
        switch (shape) {
            case COUNT, PORT -> {
                ObjectNode number = JSON.objectNode()
                        .put("type", "integer")
                        .put("minimum", 1)
                        .put("maximum", shape == ValueType.PORT ? 65535 : Integer.MAX_VALUE);
                property.putArray("anyOf").add(number).add(text(shape.form()));
            }
            case COMMAND -> {
                property.put("type", "array").put("minItems", 1);
                ObjectNode program = text("[\\s\\S]*\\S[\\s\\S]*");
                property.putArray("items").add(program);
                property.set("additionalItems", JSON.objectNode().put("type", "string"));
            }
            case TEXTS, PVC_NAMES, PATH_PATTERNS, ENDPOINTS, NETWORKS, ROLES -> {
                ObjectNode several = JSON.objectNode().put("type", "array");
                several.set("items", text(shape.form()));
                if (!shape.mayBeEmptyList()) {
                    several.put("minItems", 1);
                }
                property.putArray("anyOf").add(text(shape.form())).add(several);
            }
            case SWITCH, AUTO_SWITCH, SWITCH_OR_AUTO, CADENCE -> {
                property.setAll(text(shape.form()));
                property.putArray("type").add("boolean").add("string");
            }
            case TIME_SPAN_OR_NONE ->
                property.putArray("anyOf").add(text(shape.form())).addObject().put("const", 0);
            default -> property.setAll(text(shape.form()));
        }
        setting.defaultValue().ifPresent(fallback -> property.set("default", node(shape, fallback)));
        if (!shape.isNumber() && !shape.isList() && shape != ValueType.COMMAND) {
            property.putArray("examples").add(node(shape, setting.example()));
        }
    }

    private static JsonNode node(ValueType shape, String value) {
        return shape.isSwitch() ? JSON.booleanNode(Boolean.parseBoolean(value)) : JSON.textNode(value);
    }

    private static ObjectNode text(String form) {
        return JSON.objectNode().put("type", "string").put("pattern", "^(?:" + form + ")$");
    }
}
