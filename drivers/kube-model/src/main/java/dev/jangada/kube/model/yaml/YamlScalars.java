package dev.jangada.kube.model.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts unquoted YAML words to JSON values like sigs.k8s.io/yaml 1.6. Unlike YAML 1.1, dates and times are strings;
 * unlike in most parsers, {@code y} and {@code n} are booleans.
 */
final class YamlScalars {

    private static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("true", "True", "TRUE", "yes", "Yes", "YES", "y", "Y", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("false", "False", "FALSE", "no", "No", "NO", "n", "N", "off", "Off", "OFF");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(?:0|[1-9][0-9_]*)");
    private static final Pattern OTHER_BASE =
            Pattern.compile("(?<sign>[-+]?)0(?:[xX](?<hex>[0-9a-fA-F_]+)|[bB](?<two>[01_]+)|[oO]?(?<eight>[0-7_]+))");
    private static final Pattern FLOAT = Pattern.compile("[-+]?(?:\\.[0-9]+|[0-9]+(?:\\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?");
    /** The largest accepted exponent. */
    private static final int LARGEST_EXPONENT = 400;

    /** A longer integer is a string for kubectl too, and converting it would take quadratic time. */
    private static final int MAX_NUMBER_CHARACTERS = 1000;

    /** The prefix of YAML's standard tags. */
    private static final String CORE = "tag:yaml.org,2002:";

    private YamlScalars() {}

    /** The value of a word without quotes and without a tag. */
    static JsonNode plain(String text) {
        if (NOTHING.contains(text)) {
            return NullNode.getInstance();
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return BooleanNode.valueOf(TRUE.contains(text));
        }
        @Nullable JsonNode number = number(text);
        return number == null ? TextNode.valueOf(text) : number;
    }

    /** The value of a word with a tag; empty if they do not match. */
    static Optional<JsonNode> tagged(String tag, String text) {
        JsonNode plain = plain(text);
        return switch (tag.startsWith(CORE) ? tag.substring(CORE.length()) : "") {
            case "int", "float" -> Optional.of(plain).filter(JsonNode::isNumber);
            case "bool" -> Optional.of(plain).filter(JsonNode::isBoolean);
            case "null" -> Optional.of(plain).filter(JsonNode::isNull);
            case "binary" -> binary(text);
            default -> Optional.of(TextNode.valueOf(text));
        };
    }

    private static Optional<JsonNode> binary(String base64) {
        try {
            byte[] bytes = Base64.getMimeDecoder().decode(base64);
            return Optional.of(TextNode.valueOf(new String(bytes, StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The word as a number; null if it is not a number. */
    static @Nullable JsonNode number(String text) {
        if (text.length() > MAX_NUMBER_CHARACTERS) {
            return null;
        }
        if (DECIMAL.matcher(text).matches()) {
            return whole(new BigInteger(digits(text)));
        }
        var other = OTHER_BASE.matcher(text);
        if (other.matches()) {
            int base = other.group("hex") != null ? 16 : other.group("two") != null ? 2 : 8;
            String digits = digits(text.substring(other.start(base == 16 ? "hex" : base == 2 ? "two" : "eight")));
            return digits.isEmpty() ? null : whole(new BigInteger(other.group("sign") + digits, base));
        }
        if (!FLOAT.matcher(text).matches()) {
            return null;
        }
        var number = new BigDecimal(text).stripTrailingZeros();
        if (Math.abs((long) number.scale()) > LARGEST_EXPONENT) {
            return null;
        }
        return number.scale() <= 0 ? whole(number.toBigInteger()) : DecimalNode.valueOf(number);
    }

    private static String digits(String text) {
        return text.replace("_", "");
    }

    private static JsonNode whole(BigInteger number) {
        if (number.bitLength() < Integer.SIZE) {
            return IntNode.valueOf(number.intValue());
        }
        return number.bitLength() < Long.SIZE ? LongNode.valueOf(number.longValue()) : BigIntegerNode.valueOf(number);
    }
}
