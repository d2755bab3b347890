package dev.jangada.settings.table;

import dev.jangada.files.LocalPath;
import dev.jangada.files.UserText;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.OnOff;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.settings.messages.Mistakes;
import dev.jangada.settings.messages.SettingsMessage;
import dev.jangada.settings.yaml.YamlValue;
import java.math.BigInteger;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts YAML values to the type of their setting, or reports the mistake. */
public final class ValueParser {

    private static final String DURATIONS = "90m, 1h30m, 7d, daily";

    private static final int LAST_PORT = 65_535;

    private final PathResolver paths;
    private final Mistakes mistakes;

    /**
     * A parser for one file.
     *
     * @param paths resolves relative paths
     * @param mistakes receives the mistakes
     */
    public ValueParser(PathResolver paths, Mistakes mistakes) {
        this.paths = paths;
        this.mistakes = mistakes;
    }

    /**
     * Converts the value of a setting that is not a section.
     *
     * @return a {@code String}, {@code Path}, {@code Integer} or {@code List<String>}, {@code Duration},
     *     {@code ResticDuration} or {@code Cadence}, as the type requires; empty if there is a mistake
     */
    public Optional<Object> parse(Setting setting, YamlValue value) {
        return switch (value) {
            case YamlValue.Nothing nothing -> wrong(setting, nothing, SettingsMessage.NO_VALUE);
            case YamlValue.Alias alias -> wrong(setting, alias, SettingsMessage.ALIAS);
            case YamlValue.Items items -> list(setting, items);
            case YamlValue.Fields fields -> wrongKind(setting, fields);
            case YamlValue.Whole whole when setting.type().isNumber() -> number(setting, whole);
            case YamlValue.Whole whole
            when setting.type() == ValueType.TIME_SPAN_OR_NONE && whole.value().signum() == 0 ->
                Optional.of(Duration.ZERO);
            case YamlValue.Other other
            when setting.type().mayBeBoolean() -> text(setting, new YamlValue.Text(other.text(), other.line()));
            case YamlValue.Whole whole -> unquoted(setting, whole, whole.text());
            case YamlValue.Other other -> unquoted(setting, other, other.text());
            case YamlValue.Text text
            when setting.type().isNumber() && setting.type().matches(text.text()) ->
                // Template engines quote all values.
                number(setting, new YamlValue.Whole(new BigInteger(text.text()), text.text(), text.line()));
            case YamlValue.Text text -> {
                if (setting.type() == ValueType.COMMAND || setting.type().isNumber()) {
                    yield wrongKind(setting, text);
                }
                Optional<Object> one = text(setting, text);
                yield setting.type().isList() ? one.map(List::of) : one;
            }
        };
    }

    private Optional<Object> list(Setting setting, YamlValue.Items items) {
        boolean command = setting.type() == ValueType.COMMAND;
        if (!command && !setting.type().isList()) {
            return wrongKind(setting, items);
        }
        if (items.items().isEmpty() && !setting.type().mayBeEmptyList()) {
            return wrong(setting, items, SettingsMessage.NO_VALUE);
        }
        var texts = new ArrayList<Object>();
        for (YamlValue item : items.items()) {
            switch (item) {
                case YamlValue.Text text -> text(setting, text).ifPresent(texts::add);
                case YamlValue.Whole whole -> unquoted(setting, whole, whole.text());
                case YamlValue.Other other -> unquoted(setting, other, other.text());
                case YamlValue.Alias alias -> wrong(setting, alias, SettingsMessage.ALIAS);
                case YamlValue.Nothing _, YamlValue.Items _, YamlValue.Fields _ -> wrongKind(setting, item);
            }
        }
        if (texts.size() != items.items().size()) {
            return Optional.empty();
        }
        if (command) {
            String program = String.valueOf(texts.getFirst());
            if (program.isBlank()) {
                return wrongKind(setting, items);
            }
            // A program without a slash is found by {@code $PATH}.
            texts.set(0, program.contains("/") ? paths.resolve(program).toString() : program);
        }
        return Optional.of(List.copyOf(texts));
    }

    private Optional<Object> number(Setting setting, YamlValue.Whole whole) {
        int bits = setting.type() == ValueType.PORT ? Short.SIZE : Integer.SIZE - 1;
        boolean fits = whole.value().signum() > 0 && whole.value().bitLength() <= bits;
        if (fits) {
            return Optional.of(whole.value().intValueExact());
        }
        return wrongKind(setting, whole);
    }

    private Optional<Object> text(Setting setting, YamlValue.Text value) {
        String text = value.text();
        ValueType shape = setting.type();
        if (shape == ValueType.WORD && text.codePoints().anyMatch(ValueParser::isSpace)) {
            return wrong(setting, value, SettingsMessage.NO_WORD, setting.example());
        }
        if (!shape.matches(text)) {
            return wrongForm(setting, value);
        }
        try {
            return Optional.of(
                    switch (shape) {
                        case PATH, SECRET_FILE, URL_FILE -> paths.resolve(text);
                        case PATH_OR_NONE -> text.equals("none") ? Optional.empty() : Optional.of(paths.resolve(text));
                        case REPOSITORY -> repository(text);
                        case PERIOD -> ResticDuration.parse(text);
                        case TIME_SPAN, TIME_SPAN_OR_NONE -> TimeSpans.parse(text);
                        case CADENCE -> Cadence.parse(text);
                        case ENDPOINTS, URL -> endpoint(text);
                        case LABEL_SELECTOR -> LabelSelector.of(text);
                        case FIELD_SELECTOR -> FieldSelector.of(text);
                        case SWITCH -> OnOff.parse(text).orElseThrow();
                        case SWITCH_OR_AUTO ->
                            text.equals("auto") ? text : OnOff.parse(text).orElseThrow();
                        case AUTO_SWITCH -> OnOff.parse(text).orElse(true);
                        case TEXTS, PVC_NAMES, PATH_PATTERNS -> UserText.trimmed(text);
                        case RATE -> ByteRate.parse(text);
                        case TEXT,
                                ALL_OR_ANNOTATED,
                                SSH_OR_JOBS,
                                MEMORY,
                                BUCKET_LOOKUP,
                                WORD,
                                NAME,
                                HOST,
                                COMMAND,
                                CALENDAR,
                                ROLES,
                                NETWORKS -> text;
                        case SECTION, FEATURE, SECTIONS, COUNT, PORT ->
                            throw new IllegalArgumentException(setting.key());
                    });
        } catch (Problem refused) {
            return wrong(setting, value, SettingsMessage.REFUSED_VALUE, refused);
        } catch (InvalidPathException e) {
            return wrongForm(setting, value);
        }
    }

    private static boolean isSpace(int character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    /** A regular expression does not know every host name that a URL can have. */
    private static String endpoint(String text) {
        uri(text, text);
        return text;
    }

    private String repository(String text) {
        String[] parts = text.split(":", 2);
        switch (parts.length == 2 ? parts[0] : "") {
            case "sftp", "rclone" -> {}
            case "s3", "rest" -> {
                URI server = uri(parts[1], text);
                if (server.getHost() == null || server.getPort() > LAST_PORT) {
                    throw new Problem(ExitCode.USAGE, SettingsMessage.BAD_ADDRESS, text);
                }
            }
            default -> {
                return paths.resolve(LocalPath.of(text, paths.folder())).toString();
            }
        }
        return text;
    }

    private static URI uri(String address, String text) {
        try {
            return new URI(address.contains("://") ? address : "https://" + address);
        } catch (URISyntaxException e) {
            throw new Problem(e, ExitCode.USAGE, SettingsMessage.BAD_ADDRESS, text);
        }
    }

    private Optional<Object> wrongForm(Setting setting, YamlValue.Text value) {
        ValueType shape = setting.type();
        if (shape == ValueType.URL_FILE && value.text().contains("://")) {
            return wrong(setting, value, SettingsMessage.URL_HERE);
        }
        if (shape == ValueType.PVC_NAMES && !value.text().contains(",")) {
            return wrong(setting, value, SettingsMessage.PVC_WITHOUT_NAMESPACE, value.text());
        }
        if (shape == ValueType.PATH_PATTERNS && !value.text().contains(",")) {
            return wrong(setting, value, SettingsMessage.BAD_PATH_PATTERN, value.text());
        }
        boolean isPath = shape == ValueType.REPOSITORY || shape.word().startsWith("path");
        if (isPath && value.text().startsWith("~")) {
            return wrong(setting, value, SettingsMessage.OTHER_HOME, value.text());
        }
        if (shape == ValueType.REPOSITORY && value.text().matches("https?://.*")) {
            return wrong(setting, value, SettingsMessage.S3_MISSING);
        }
        if (shape == ValueType.REPOSITORY && value.text().matches("rest:https?://[^/]*@.*")) {
            return wrong(setting, value, SettingsMessage.REST_LOGIN_HERE);
        }
        if (shape == ValueType.REPOSITORY && value.text().matches("(?s)(azure|b2|gs|swift|rclone):.*")) {
            // The parameters of a connection string may be passwords.
            return wrong(setting, value, SettingsMessage.RCLONE_FORM);
        }
        // A password in an address must not be shown.
        String told = value.text().replaceAll("[^/\\s]*@", "***@");
        boolean isSpan = shape == ValueType.TIME_SPAN || shape == ValueType.TIME_SPAN_OR_NONE;
        return invalid(setting, value, told, isSpan ? DURATIONS : setting.example());
    }

    /** Lists the valid values if they are a few words, and shows an example otherwise. */
    private Optional<Object> invalid(Setting setting, YamlValue value, String text, String example) {
        String form = setting.type().isSwitch() ? "true|false" : setting.type().form();
        boolean isChoice = form.matches("[a-z|]+");
        return wrong(
                setting,
                value,
                SettingsMessage.WRONG_FORM,
                text,
                isChoice ? form.replace("|", ", ") : example,
                isChoice ? 1 : 0);
    }

    private Optional<Object> wrongKind(Setting setting, YamlValue value) {
        SettingsMessage message = switch (setting.type()) {
            case COMMAND -> SettingsMessage.NO_COMMAND;
            case TEXTS, PVC_NAMES, PATH_PATTERNS, ENDPOINTS, NETWORKS, ROLES -> SettingsMessage.NO_LIST;
            case COUNT -> SettingsMessage.NO_COUNT;
            case PORT -> SettingsMessage.NO_PORT;
            default -> SettingsMessage.NO_TEXT;
        };
        return wrong(setting, value, message, setting.example());
    }

    private Optional<Object> unquoted(Setting setting, YamlValue value, String text) {
        if (setting.type().isNumber()) {
            return wrongKind(setting, value);
        }
        // Quotes would not make it a choice, or give it a unit.
        return EnumSet.of(
                                ValueType.SWITCH,
                                ValueType.AUTO_SWITCH,
                                ValueType.SWITCH_OR_AUTO,
                                ValueType.ALL_OR_ANNOTATED,
                                ValueType.SSH_OR_JOBS,
                                ValueType.MEMORY,
                                ValueType.RATE,
                                ValueType.PERIOD,
                                ValueType.TIME_SPAN,
                                ValueType.TIME_SPAN_OR_NONE,
                                ValueType.CADENCE)
                        .contains(setting.type())
                ? invalid(setting, value, text, setting.example())
                : wrong(setting, value, SettingsMessage.UNQUOTED, text);
    }

    private Optional<Object> wrong(
            Setting setting, YamlValue value, SettingsMessage message, @Nullable Object... arguments) {
        mistakes.add(value.line(), setting.key(), message, arguments);
        return Optional.empty();
    }
}
