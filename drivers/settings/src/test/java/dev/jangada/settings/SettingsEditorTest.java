package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.settings.table.Setting;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("setup")
final class SettingsEditorTest {

    private static final String TEXT = """
            # Production
            cluster:
              name: prod # for ever
            hosts:
            - name: a
              keyFile: /old/key
              roles: [etcd]
            metrics:
              textfile: /var/x.prom
            onFailure:
            - /bin/page
            - me
            later: 1
            """;

    private static SettingsEditor edited(String text) {
        var editor = new SettingsEditor(text);
        assertThat(editor.removeUnknown()).containsExactly("later");
        for (SettingsEditor.Value value : editor.values()) {
            switch (value.name()) {
                case "hosts.a.keyFile" -> {
                    value.set("/new key");
                    value.section().put("user", "ana");
                }
                case "metrics.textfile", "onFailure" -> value.remove();
                default -> {}
            }
        }
        editor.section(Setting.REPOSITORY).put("url", "/mnt/b");
        return editor;
    }

    @Test
    void commentsStayAndRemovedKeysBecomeComments() {
        assertThat(edited(TEXT).text()).isEqualTo("""
                # Production
                cluster:
                  name: prod # for ever
                hosts:
                - name: a
                  keyFile: '/new key'
                  roles: [etcd]
                  user: ana
                metrics:
                  # textfile: /var/x.prom
                # onFailure:
                # - /bin/page
                # - me
                # later: 1

                repository:
                  url: /mnt/b
                """);
        assertThat(new SettingsEditor(TEXT).text()).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        volumes: true            | volumes: {pause: true, parallel: 2}
        volumes:/  hooks: true   | volumes:/  hooks: true/  pause: true/  parallel: 2
        volumes:/  pause: false  | volumes:/  pause: true/  parallel: 2
        volumes:/  pause:        | volumes:/  pause: true/  parallel: 2
        """)
    void commentsAlsoStayIfABooleanOrNumberIsSet(String before, String after) {
        String file = "# Production\n%s\n# Two weeks\nretention: {keepDaily: 14}\n";
        var editor = new SettingsEditor(file.formatted(before.replace('/', '\n')));

        editor.section(Setting.VOLUMES).put("pause", true).put("parallel", 2);

        assertThat(editor.text()).isEqualTo(file.formatted(after.replace('/', '\n')));
    }

    @Test
    void everyStyleGivesTheSameSettings() {
        String json = new SettingsEditor(TEXT).content().toString();
        String keyFirst = TEXT.replace("metrics:\n  textfile: /var/x.prom", "metrics: {textfile: /var/x.prom}");
        String folded = TEXT.replace("- me", "- |\n  me\n  too");
        for (String text : List.of(json, keyFirst, folded, TEXT.replace("\n", "\r\n"), TEXT.replace("\n", "\r"))) {
            assertThat(parsed(edited(text).text()))
                    .as(text)
                    .isEqualTo(parsed(edited(TEXT).text()));
        }
    }

    private static Settings parsed(String text) {
        return SettingsFile.parse(Path.of("/jangada.yaml"), text, Path.of("/home"))
                .settings();
    }
}
