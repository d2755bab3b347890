package dev.jangada.settings;

import dev.jangada.files.UserText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.OnOff;
import dev.jangada.problem.Problem;
import dev.jangada.settings.messages.Mistakes;
import dev.jangada.settings.messages.SettingsMessage;
import dev.jangada.settings.table.PathResolver;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.ValueParser;
import dev.jangada.settings.table.ValueType;
import dev.jangada.settings.yaml.MalformedYamlException;
import dev.jangada.settings.yaml.YamlReader;
import dev.jangada.settings.yaml.YamlValue;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds and reads a settings file, and reports all its mistakes at once. */
public final class SettingsFile {

    /** The file that is read from the working directory if the user names none. */
    public static final Path DEFAULT_NAME = Path.of("jangada.yaml");

    /** Names that people and Notepad give the file by mistake. */
    private static final List<String> MISNAMED = List.of(
            "jangada.yml", "Jangada.yaml", "Jangada.yml", "jangada.yaml.txt", "jangada.yml.txt", "jangada.json");

    /** A longer file is not a settings file. */
    private static final int MOST_BYTES = 1 << 20;

    private final Mistakes mistakes;
    private final ValueParser parser;
    private final SettingValues values = new SettingValues();

    private SettingsFile(Path file, Path home) {
        Path folder = Optional.ofNullable(file.getParent()).orElse(Path.of(""));
        this.mistakes = new Mistakes(file);
        this.parser = new ValueParser(new PathResolver(folder, home), mistakes);
    }

    /**
     * Finds the settings file of a directory.
     *
     * @param folder the working directory
     * @param writers the users who may write it
     * @return empty if there is none
     * @throws Problem if another user may have written it ({@link ExitCode#REFUSED})
     */
    public static Optional<Path> find(Path folder, TrustedWriters writers) {
        Path file = folder.resolve(DEFAULT_NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        writers.untrusted(file).ifPresent(why -> {
            throw new Problem(ExitCode.REFUSED, SettingsMessage.NOT_USED, file, why);
        });
        return Optional.of(file);
    }

    /** Files in a directory that are most likely meant as settings, and are not read because of their names. */
    public static List<Path> misnamed(Path folder) {
        return MISNAMED.stream().map(folder::resolve).filter(Files::exists).toList();
    }

    /**
     * Whether a regular file is empty, as a full disk or a failed program can leave it. {@code /dev/null} is a way to
     * have no settings.
     */
    public static boolean isEmpty(Path file) {
        return Files.isRegularFile(file) && file.toFile().length() == 0;
    }

    /**
     * Reads a settings file.
     *
     * @param home the user's home directory, for paths that begin with {@code ~/}
     * @throws Problem if the file cannot be read; mistakes in its content are in the result
     */
    public static ParsedSettings read(Path file, Path home) {
        return parse(file, text(file), home);
    }

    /** As {@link #read}, for the text that a file will have. */
    public static ParsedSettings parse(Path file, String text, Path home) {
        var reading = new SettingsFile(file, home);
        reading.whole(text);
        return new ParsedSettings(file, reading.values, reading.mistakes.inOrder());
    }

    /**
     * The text of a settings file.
     *
     * @throws Problem if it cannot be read
     */
    public static String text(Path file) {
        try {
            return UserText.read(file, MOST_BYTES, ExitCode.USAGE);
        } catch (NoSuchFileException e) {
            throw new Problem(e, ExitCode.USAGE, SettingsMessage.MISSING, file);
        } catch (AccessDeniedException e) {
            throw new Problem(e, ExitCode.USAGE, SettingsMessage.DENIED, file);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.USAGE, SettingsMessage.UNREADABLE, file, FileFailure.reason(e));
        }
    }

    private void whole(String text) {
        try {
            YamlReader.read(text).ifPresent(value -> {
                switch (value) {
                    case YamlValue.Fields fields -> section("", fields, values);
                    case YamlValue.Nothing _ -> {}
                    default -> mistakes.add(value.line(), "", SettingsMessage.NO_MAP);
                }
            });
        } catch (MalformedYamlException e) {
            if (e.isSecondDocument()) {
                mistakes.add(e.line(), "", SettingsMessage.SECOND_DOCUMENT);
            } else {
                mistakes.add(e.line(), "", SettingsMessage.NOT_YAML, String.valueOf(e.getMessage()));
            }
            return;
        }
        together();
    }

    private void section(String section, YamlValue.Fields fields, SettingValues into) {
        var lines = new HashMap<String, Integer>();
        for (YamlValue.Field field : fields.fields()) {
            String key = section.isEmpty() ? field.name() : section + "." + field.name();
            Integer before = lines.putIfAbsent(field.name(), field.line());
            Optional<Setting> setting =
                    Setting.of(key).filter(known -> known.section().equals(section));
            if (before != null) {
                mistakes.add(field.line(), key, SettingsMessage.TWICE, before);
            } else if (setting.isEmpty()) {
                KeySuggestions.tell(mistakes, field.line(), section, field.name());
            } else if (setting.get().type() == ValueType.SECTION) {
                subsection(key, field.value(), into);
            } else if (setting.get().type() == ValueType.FEATURE) {
                feature(setting.get(), field);
            } else if (setting.get().type() == ValueType.SECTIONS) {
                items(setting.get(), field);
            } else {
                parser.parse(setting.get(), field.value())
                        .ifPresent(value -> into.put(setting.get(), value, field.line()));
            }
        }
    }

    /** A section may be empty, because all its keys can be commented out. */
    private void subsection(String key, YamlValue value, SettingValues into) {
        switch (value) {
            case YamlValue.Fields fields -> section(key, fields, into);
            case YamlValue.Nothing _ -> {}
            case YamlValue.Alias alias -> mistakes.add(alias.line(), key, SettingsMessage.ALIAS);
            default -> mistakes.add(value.line(), key, SettingsMessage.NO_SECTION);
        }
    }

    private void feature(Setting setting, YamlValue.Field field) {
        Optional<Boolean> isOn = switch (field.value()) {
            case YamlValue.Other other -> OnOff.parse(other.text());
            case YamlValue.Text text -> OnOff.parse(text.text());
            default -> Optional.empty();
        };
        if (isOn.isPresent()) {
            values.put(setting, isOn.get(), field.line());
        } else {
            values.put(setting, true, field.line());
            subsection(setting.key(), field.value(), values);
        }
    }

    /** Reads a list of maps. One without a valid name, and a copy without a location, is left out. */
    private void items(Setting setting, YamlValue.Field field) {
        switch (field.value()) {
            case YamlValue.Items items -> {
                var read = new ArrayList<SettingValues>();
                items.items().forEach(item -> item(setting, item).ifPresent(read::add));
                values.put(setting, List.copyOf(read), field.line());
                unique(setting.required().getFirst(), read);
            }
            case YamlValue.Nothing _ -> {}
            case YamlValue.Alias alias -> mistakes.add(alias.line(), setting.key(), SettingsMessage.ALIAS);
            default -> noItems(setting, field.value());
        }
    }

    private void noItems(Setting setting, YamlValue value) {
        mistakes.add(
                value.line(),
                setting.key(),
                SettingsMessage.NO_ITEMS,
                setting.required().getFirst().example());
    }

    private Optional<SettingValues> item(Setting setting, YamlValue value) {
        if (!(value instanceof YamlValue.Fields fields)) {
            noItems(setting, value);
            return Optional.empty();
        }
        var item = new SettingValues();
        section(setting.key(), fields, item);
        List<String> written =
                fields.fields().stream().map(YamlValue.Field::name).toList();
        for (Setting needed : setting.required()) {
            if (!written.contains(needed.word())) {
                mistakes.add(value.line(), needed.key(), SettingsMessage.INCOMPLETE_ITEM);
            }
        }
        return item.line(setting.required().getFirst())
                .filter(_ -> setting != Setting.COPIES
                        || item.line(Setting.COPIES_URL).isPresent())
                .map(_ -> item);
    }

    private void unique(Setting name, List<SettingValues> items) {
        var lines = new HashMap<String, Integer>();
        for (SettingValues item : items) {
            int line = item.line(name).orElseThrow();
            Integer before = lines.putIfAbsent(item.toString(), line);
            if (before != null) {
                mistakes.add(line, name.key(), SettingsMessage.SAME_NAME, item, before);
            }
        }
    }

    private void onePassphrase(SettingValues section, Setting file, Setting command) {
        section.line(command)
                .ifPresent(one -> section.line(file)
                        .ifPresent(other -> mistakes.add(
                                Math.max(one, other),
                                command.key(),
                                SettingsMessage.ONE_OF_BOTH,
                                file.key(),
                                Math.min(one, other))));
    }

    /** Two retention policies in one repository would remove each other's backups. */
    private void copies() {
        if (values.settings().schedule().copyOnly()) {
            needs(Setting.SCHEDULE_COPY_ONLY, Setting.COPIES);
        }
        var places = new HashMap<String, Integer>();
        Optional.ofNullable(values.all().get(Setting.REPOSITORY_URL))
                .ifPresent(url -> places.put(place(url), url.line()));
        for (SettingValues copy : values.items(Setting.COPIES)) {
            onePassphrase(copy, Setting.COPIES_PASSWORD_FILE, Setting.COPIES_PASSWORD_COMMAND);
            SettingValue url = Objects.requireNonNull(copy.all().get(Setting.COPIES_URL));
            Integer before = places.putIfAbsent(place(url), url.line());
            if (before != null) {
                mistakes.add(url.line(), Setting.COPIES_URL.key(), SettingsMessage.SAME_LOCATION, before);
            }
        }
    }

    private void applications() {
        if (values.line(Setting.VOLUMES).isEmpty()
                && !values.settings().schedule().copyOnly()) {
            needs(Setting.APPLICATIONS, Setting.VOLUMES);
        }
        values.items(Setting.APPLICATIONS).forEach(item -> interval(item, Setting.APPLICATIONS_EVERY));
        interval(values, Setting.LIMITS_MIN_INTERVAL);
        values.settings().volumes().applications().limits().ifPresent(limits -> {
            ZonedDateTime any = Instant.EPOCH.atZone(ZoneOffset.UTC);
            if (limits.minInterval().compareTo(limits.maxInterval()) > 0
                    || limits.minRetention()
                            .before(any)
                            .isBefore(limits.maxRetention().before(any))) {
                add(Setting.APPLICATION_LIMITS, SettingsMessage.LIMITS_REVERSED);
            }
        });
    }

    private void interval(SettingValues section, Setting setting) {
        SettingValue given = section.all().get(setting);
        if (given != null
                && given.value() instanceof Duration every
                && every.compareTo(ApplicationSettings.MIN_INTERVAL) < 0) {
            mistakes.add(given.line(), setting.key(), SettingsMessage.INTERVAL_TOO_SHORT);
        }
    }

    private static String place(SettingValue url) {
        return url.text().replaceFirst("/+$", "");
    }

    /** Nobody can undo a lock, so a typing error must not last for a decade. */
    private void objectLock(SettingValues section, Setting protectFor, Setting url) {
        SettingValue given = section.all().get(protectFor);
        if (given != null && given.value() instanceof Duration period) {
            SettingValue location = section.all().get(url);
            if (period.compareTo(Duration.ofDays(1)) < 0 || period.compareTo(Duration.ofDays(365)) > 0) {
                mistakes.add(given.line(), protectFor.key(), SettingsMessage.LOCK_PERIOD);
            } else if (location != null && !location.text().startsWith("s3:")) {
                mistakes.add(given.line(), protectFor.key(), SettingsMessage.LOCK_WITHOUT_BUCKET);
            }
        }
    }

    /** Checks keys that exclude or need each other. */
    private void together() {
        onePassphrase(values, Setting.REPOSITORY_PASSWORD_FILE, Setting.REPOSITORY_PASSWORD_COMMAND);
        objectLock(values, Setting.REPOSITORY_PROTECT_FOR, Setting.REPOSITORY_URL);
        values.items(Setting.COPIES).forEach(copy -> objectLock(copy, Setting.COPIES_PROTECT_FOR, Setting.COPIES_URL));
        copies();
        applications();
        values.line(Setting.CLUSTER_INVENTORY)
                .ifPresent(inventory -> values.line(Setting.HOSTS)
                        .ifPresent(hosts -> mistakes.add(
                                Math.max(inventory, hosts),
                                Setting.CLUSTER_INVENTORY.key(),
                                SettingsMessage.ONE_OF_BOTH,
                                Setting.HOSTS.key(),
                                Math.min(inventory, hosts))));
        values.line(Setting.DRILL_HOST)
                .filter(_ -> values.settings().drill().local())
                .ifPresent(line -> mistakes.add(
                        line,
                        Setting.DRILL_HOST.key(),
                        SettingsMessage.ONE_OF_BOTH,
                        Setting.DRILL_LOCAL.key(),
                        values.line(Setting.DRILL_LOCAL).orElseThrow()));
        needs(Setting.ETCD_CERT_FILE, Setting.ETCD_KEY_FILE);
        needs(Setting.ETCD_KEY_FILE, Setting.ETCD_CERT_FILE);
        needs(Setting.ETCD_PASSWORD_FILE, Setting.ETCD_USER);
        needs(Setting.SERVE_CERT_FILE, Setting.SERVE_KEY_FILE);
        needs(Setting.SERVE_KEY_FILE, Setting.SERVE_CERT_FILE);
        email();
    }

    private void email() {
        Setting.in(Setting.EMAIL.key()).forEach(setting -> needs(setting, Setting.EMAIL_HOST));
        needs(Setting.EMAIL_HOST, Setting.EMAIL_FROM);
        needs(Setting.EMAIL_HOST, Setting.EMAIL_TO);
        needs(Setting.EMAIL_USER, Setting.EMAIL_PASSWORD_FILE);
        needs(Setting.EMAIL_PASSWORD_FILE, Setting.EMAIL_USER);
        values.notifications().email().ifPresent(email -> {
            if (!email.useTls() && email.user().isPresent()) {
                add(Setting.EMAIL_TLS, SettingsMessage.PASSWORD_WITHOUT_TLS);
            }
            if (email.to().isEmpty()) {
                add(Setting.EMAIL_TO, SettingsMessage.NO_VALUE);
            }
        });
    }

    private void add(Setting setting, SettingsMessage message) {
        values.line(setting).ifPresent(line -> mistakes.add(line, setting.key(), message));
    }

    /** A key with an invalid value has been reported already, and does not count as missing. */
    private void needs(Setting setting, Setting other) {
        values.line(setting)
                .filter(_ -> values.line(other).isEmpty())
                .filter(_ -> mistakes.inOrder().stream()
                        .noneMatch(mistake -> mistake.key().equals(other.key())))
                .ifPresent(line -> mistakes.add(line, setting.key(), SettingsMessage.NEEDS, other.key()));
    }
}
