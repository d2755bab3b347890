package dev.jangada.cli.config;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.access.AccessMessage;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.FleetSchedule;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.versions.VersionedBucket;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.Feature;
import dev.jangada.settings.ParsedSettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.TrustedWriters;
import dev.jangada.settings.messages.Mistake;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada config check}: reports every mistake in a settings file, and shows the settings. */
@Command(name = "check")
final class ConfigCheckCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private SettingsFileArgument argument;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ConfigCheckCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        ParsedSettings read = SettingsFile.read(file(), jangada.folders().home());
        var targets = new Targets(read.validPart().notifications(), terminal.environment());
        List<Mistake> mistakes = Stream.of(
                        read.mistakes(),
                        read.checkFiles(
                                Optional.ofNullable(terminal.environment().get("PATH"))),
                        read.locate(targets.mistakes()))
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(Mistake::line))
                .toList();
        List<Mistake> warnings = read.warnings(Clock.system(ZoneId.systemDefault()));
        if (output.isJson()) {
            json(read, mistakes, warnings);
        } else {
            text(read, mistakes);
            terminal.out().flush();
            warnings.forEach(warning -> terminal.warn(warning.problem()));
        }
        return (mistakes.isEmpty() ? ExitCode.DONE : ExitCode.USAGE).code();
    }

    /** The file to check. Unless the user names it, it must be one that commands would use. */
    private Path file() {
        Path file = argument.file(jangada.globals());
        TrustedWriters writers = TrustedWriters.ofThisUser(jangada.terminal().environment());
        if (argument.isNamed(jangada.globals())) {
            writers.untrusted(file).ifPresent(why -> jangada.terminal().warn(AccessMessage.SETTINGS_OF_OTHERS, why));
            return file;
        }
        return SettingsFile.find(Path.of(""), writers).orElse(file);
    }

    private void text(ParsedSettings read, List<Mistake> mistakes) {
        Terminal terminal = jangada.terminal();
        for (Mistake mistake : mistakes) {
            terminal.paragraph(mistake.problem().in(terminal.locale()));
        }
        if (!mistakes.isEmpty()) {
            terminal.out().flush();
            terminal.note(ConfigMessage.CHECK_WRONG, read.file(), mistakes.size());
            return;
        }
        terminal.say(read.given().isEmpty() ? ConfigMessage.CHECK_EMPTY : ConfigMessage.CHECK_RIGHT, read.file());
        Settings settings = read.validPart();
        terminal.say(ConfigMessage.CHECK_FEATURES);
        for (Feature feature : Feature.values()) {
            terminal.line("  " + terminal.text(feature.label()) + ": "
                    + terminal.text(feature.in(settings).text()));
        }
        lines(ConfigMessage.CHECK_UNDERSTOOD, read.given());
        Map<Setting, String> defaults = defaults(read);
        defaults.keySet().removeIf(setting -> Feature.isOff(setting, settings));
        Optional<FleetMember> selected =
                jangada.globals().memberName().flatMap(_ -> jangada.globals().plannedMember());
        selected.filter(member -> member.settingsFile().equals(read.file()))
                .ifPresent(member ->
                        defaults.replace(Setting.SCHEDULE_CALENDAR, FleetSchedule.calendar(member, jangada.folders())));
        lines(ConfigMessage.CHECK_DEFAULTS, defaults);
        Stream.concat(
                        Stream.of(settings.repository()),
                        settings.copies().stream().map(CopySettings::repository))
                .forEach(repository -> repository
                        .protectFor()
                        .ifPresent(period -> terminal.paragraph(terminal.text(
                                VersionedBucket.consequence(repository.url().orElse("repository.url"), period)))));
        if (settings.repository().url().isPresent() && settings.retention().isEmpty()) {
            terminal.say(CommandMessage.NO_RETENTION);
        }
    }

    private void lines(ConfigMessage heading, Map<Setting, String> values) {
        if (!values.isEmpty()) {
            Terminal terminal = jangada.terminal();
            terminal.say(heading);
            values.forEach((setting, value) -> terminal.line("  " + setting.key() + ": " + value));
        }
    }

    private static Map<Setting, String> defaults(ParsedSettings read) {
        var defaults = new java.util.TreeMap<Setting, String>();
        Arrays.stream(Setting.values())
                .filter(setting -> !read.given().containsKey(setting) && !setting.isInList())
                .forEach(setting -> setting.defaultValue().ifPresent(value -> defaults.put(setting, value)));
        defaults.replace(
                Setting.SCHEDULE_MAX_AGE,
                read.validPart().schedule().longestMaxAge(Instant.now()).toHours() + "h");
        return defaults;
    }

    private void json(ParsedSettings read, List<Mistake> mistakes, List<Mistake> warnings) throws IOException {
        ObjectNode json = Json.object()
                .put("formatVersion", 2)
                .put("file", read.file().toString())
                .put("right", mistakes.isEmpty());
        list(json.putArray("mistakes"), mistakes);
        list(json.putArray("warnings"), warnings);
        ObjectNode settings = json.putObject("settings");
        read.given().forEach((setting, value) -> settings.put(setting.key(), value));
        ObjectNode defaults = json.putObject("defaults");
        defaults(read).forEach((setting, value) -> defaults.put(setting.key(), value));
        ObjectNode features = json.putObject("features");
        for (Feature feature : Feature.values()) {
            features.put(feature.code(), feature.in(read.validPart()).code());
        }
        JsonOutput.print(jangada.terminal(), json);
    }

    private static void list(ArrayNode list, List<Mistake> mistakes) {
        for (Mistake mistake : mistakes) {
            list.addObject()
                    .put("line", mistake.line())
                    .put("key", mistake.key())
                    .put("code", mistake.problem().code())
                    .put("text", mistake.problem().in(Locale.ENGLISH));
        }
    }
}
