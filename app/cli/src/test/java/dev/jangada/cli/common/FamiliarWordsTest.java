package dev.jangada.cli.common;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command lines that users know from other tools. */
@Tag("gate")
@Tag("cli")
final class FamiliarWordsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restore latest -n shop|--from backup:latest",
                "restore 4f8ff7c6 --target /tmp|--from backup:4f8ff7c6",
                "restore dump:monday|--from dump:monday",
                "restore create --from-backup monday|jangada restore --from backup:ID",
                "restore --from-backup=monday|--from backup:ID",
                "backup create --include-namespaces shop|--namespace",
                "dump monday --include-namespaces shop|--namespace",
                "backup create --endpoints https://127.0.0.1:2379|--etcd-endpoints",
                "backup list --json|--output json",
                "-r /srv/backups snapshots|jangada backup list",
                "--endpoints https://127.0.0.1:2379 snapshot save a.db|jangada etcd save FILE",
                "snapshot restore a.db --data-dir d|jangada etcd restore FILE",
                "restore --from backup:latest --print|--dry-run",
                "restore --from backup:latest --scale-to-zero|--stopped",
                "hosts restore --to /tmp/a|--to-dir",
                "drill --local|jangada backup drill",
                "bakcup list|backup"
            })
    void suggestsWhatIsMeant(String typed, String meant) {
        CliResult ran = jangada(typed.split(" "));
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("Did you mean \"" + meant + "\"?");
    }

    @Test
    void anOptionBeforeItsCommandIsToldWhereItBelongs() {
        assertThat(jangada("-r", "/srv/backups", "backup", "list").err()).contains("\"-r\"", "after the command");
    }

    @Test
    void everyEntryIsUnknownAndSuggestsACommandThatExists() {
        FamiliarWords.COMMANDS.forEach((typed, meant) -> {
            assertThat(jangada(typed.split(" ")).err()).as(typed).contains("\"jangada " + meant + "\"");
            if (!meant.startsWith("-")) {
                String command = meant.replaceFirst(" [-A-Z].*", "");
                assertThat(jangada((command + " --help").split(" ")).out())
                        .as(meant)
                        .contains("Usage: jangada " + command);
            }
        });
    }
}
