package dev.jangada.kube.model.yaml;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Reads YAML exactly like kubectl and Velero (sigs.k8s.io/yaml): version 1.1, in which {@code yes} and {@code on} are
 * true and {@code 0644} is 420, with anchors, aliases and merge keys. Error messages have the line, but never values,
 * which may be secrets.
 */
public final class KubeYaml {

    private KubeYaml() {}

    /**
     * Reads one document, YAML or JSON.
     *
     * @return a {@link NullNode} if there is nothing but comments
     * @throws Problem with the line, if it is neither or has more than one document
     */
    public static JsonNode read(String text) {
        if (text.stripLeading().startsWith("{")) {
            try {
                return Json.mapper().readTree(text);
            } catch (JsonProcessingException e) {
                // It may be YAML that begins with a brace; otherwise the YAML parser reports the line.
                return yaml(text, false);
            }
        }
        return yaml(text, false);
    }

    /** Reads one document in which the last of duplicate fields wins, as kubectl reads a kubeconfig. */
    public static JsonNode readLastOfFields(String text) {
        return yaml(text, true);
    }

    /** Reads a document embedded in another. Error messages name it and count lines from its beginning. */
    public static JsonNode read(String name, String text) {
        try {
            return read(text);
        } catch (Problem problem) {
            throw new Problem(problem, problem.exitCode(), YamlMessage.AT, name, problem);
        }
    }

    /** Reads all documents that are not empty. Error messages name the text. */
    public static List<JsonNode> readAll(String name, String text) {
        var documents = new YamlToJson(new StringReader(text));
        try {
            return Stream.generate(documents::next)
                    .takeWhile(Optional::isPresent)
                    .map(Optional::orElseThrow)
                    .toList();
        } catch (Problem problem) {
            throw new Problem(problem, problem.exitCode(), YamlMessage.AT, name, problem);
        }
    }

    private static JsonNode yaml(String text, boolean repeatable) {
        var documents = new YamlToJson(new StringReader(text), repeatable);
        JsonNode first = documents.next().orElseGet(NullNode::getInstance);
        if (documents.next().isPresent()) {
            throw new Problem(ExitCode.USAGE, YamlMessage.SEVERAL_DOCUMENTS);
        }
        return first;
    }

    /**
     * Converts all documents of a text to JSON in UTF-8. Skips empty documents, which templates often leave. Values
     * keep their line numbers. Only anchored values are held in memory.
     *
     * @throws Problem with the line, if a document is not valid YAML
     * @throws IOException if reading or writing fails
     */
    public static void toJson(Reader yaml, OutputStream json) throws IOException {
        try (JsonGenerator out = Json.mapper().createGenerator(json)) {
            out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
            new YamlToJson(yaml).writeAll(out);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Parses a text into events with line numbers. The parser's exceptions contain text of the file, which may be
     * secret.
     */
    public static Parser events(String text) {
        return new YamlCharacters(new StringReader(text)).parser();
    }
}
