package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The pages whose {@code $} commands need hosts. A test that has caused the page's failure runs them, in both languages. They only show a plan,
 * so the test continues with the hosts as they were.
 */
public enum HostPage {
    QUORUM("quorum"),
    RECOVER("recover"),
    LOST_HOST("replace-node"),
    HOST_FILES("repairs");

    private static final String INVENTORY = "inventory/mycluster/hosts.yaml";

    final String page;

    HostPage(String page) {
        this.page = page;
    }

    /**
     * Runs the page's commands on a terminal, and compares their output.
     *
     * @param folder the test's directory, which the page shows as the reader's home
     * @param inventory the inventory to use in place of the page's
     * @param options what the reader has in {@code jangada.yaml}
     */
    public void verify(Path folder, Path inventory, String... options) throws IOException {
        for (String language : List.of("en", "pt-BR")) {
            List<ShownCommand> commands = ShownCommand.in(PageCommands.path(language, page));
            assertThat(commands).isNotEmpty();
            for (ShownCommand shown : commands) {
                String[] words = Stream.concat(
                                Stream.of(shown.command().split(" ", -1))
                                        .skip(1)
                                        .map(word -> word.replace(INVENTORY, inventory.toString())),
                                Stream.of(options))
                        .toArray(String[]::new);
                Shell.Ended ended = Screen.run(
                        Map.of(
                                "JANGADA_LANG", language,
                                "XDG_STATE_HOME", folder.resolve(".local/state").toString(),
                                "XDG_CACHE_HOME", folder.resolve(".cache").toString()),
                        "",
                        words);
                assertThat(ended.exit()).as(ended.output()).isZero();
                shown.compare(ended.output()
                                .replace(inventory.toString(), INVENTORY)
                                .replace(folder.toString(), Screen.HOME))
                        .ifPresent(difference -> {
                            throw new AssertionError(difference);
                        });
            }
        }
    }
}
