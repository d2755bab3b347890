package dev.jangada.cli.common;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/** The JSON documents of commands with {@code -o json}. */
public final class JsonOutput {

    private JsonOutput() {}

    /** Prints a document, indented. */
    public static void print(Terminal terminal, JsonNode document) throws IOException {
        terminal.out().println(Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(document));
    }

    /** Starts an indented document that is too large to build in memory. Closing the generator leaves standard output open. */
    public static JsonGenerator start(Terminal terminal) throws IOException {
        JsonGenerator json = Json.mapper().createGenerator(terminal.out());
        json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        json.useDefaultPrettyPrinter();
        json.writeStartObject();
        json.writeNumberField("formatVersion", 1);
        return json;
    }

    /** Adds a value to a document from {@link #start}, for callers that cannot throw an {@link IOException}. */
    public static void write(JsonGenerator document, JsonNode value) {
        try {
            document.writeTree(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A constant as documents and the values of options have it: {@code made-by-system}. */
    public static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
