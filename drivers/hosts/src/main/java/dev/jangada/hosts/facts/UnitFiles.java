package dev.jangada.hosts.facts;

import dev.jangada.hosts.inventory.ansible.ShellWords;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The settings of a systemd service: its unit file, and the drop-ins that change it. */
final class UnitFiles {

    /**
     * A line of a unit.
     *
     * @param file where it comes from
     */
    record Setting(String name, String value, String file) {}

    private final List<Setting> settings = new ArrayList<>();

    /**
     * Finds a unit.
     *
     * @param unit its name, for example {@code etcd.service}
     * @param files all known files by their path; drop-ins in the order in which systemd reads them
     */
    UnitFiles(String unit, Map<String, String> files) {
        files.forEach((path, text) -> {
            if (path.endsWith("/" + unit)) {
                read(path, text);
            }
        });
        files.forEach((path, text) -> {
            if (path.contains("/" + unit + ".d/")) {
                read(path, text);
            }
        });
    }

    private void read(String path, String text) {
        for (String line : text.replaceAll("\\\\\\r?\\n\\s*", " ")
                .lines()
                .map(String::strip)
                .toList()) {
            int equals = line.indexOf('=');
            if (equals <= 0 || line.charAt(0) == '#' || line.charAt(0) == ';') {
                continue;
            }
            String name = line.substring(0, equals).strip();
            String value = line.substring(equals + 1).strip();
            if (value.isEmpty()) {
                // Source: systemd.syntax(7): an empty value resets a list.
                settings.removeIf(setting -> setting.name().equals(name));
            } else {
                settings.add(new Setting(name, value, path));
            }
        }
    }

    /** All values of a setting, in their order. */
    List<Setting> all(String name) {
        return settings.stream().filter(setting -> setting.name().equals(name)).toList();
    }

    /** The words of a command. A script may have more quotation marks than a command, so what is not closed is taken as it is. */
    static List<String> words(String text) {
        String command = text.replace("\\\n", " ");
        try {
            return ShellWords.of(command);
        } catch (Problem notClosed) {
            return List.of(command.strip().split("\\s+"));
        }
    }
}
