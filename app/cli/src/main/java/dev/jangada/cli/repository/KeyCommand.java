package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.CommandGroup;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.ManageKeys;
import dev.jangada.repository.KeyInfo;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada repository key}: commands for the passphrases that open a repository. */
@Command(name = "key")
final class KeyCommand extends CommandGroup {

    private KeyCommand() {}

    static CommandLine line(Jangada jangada, CommandTree commands) {
        return commands.group(new KeyCommand())
                .put("add", () -> new AddCommand(jangada))
                .put("list", () -> new ListCommand(jangada))
                .put("remove", () -> new RemoveCommand(jangada))
                .put("passwd", () -> new PasswdCommand(jangada))
                .line();
    }

    /** On a terminal, the passphrase has a label and is set apart. A file or a printer gets nothing but the passphrase. */
    private static void printPassphrase(Terminal terminal, char[] passphrase) {
        if (terminal.outIsTerminal()) {
            terminal.out().print("\n    " + terminal.text(RepositoryCommandMessage.KEY_PASSPHRASE) + " ");
        }
        terminal.out().println(passphrase);
        if (terminal.outIsTerminal()) {
            terminal.line("");
        }
    }

    /** Says what happened to the key of the repository, and to that of each copy. */
    private static void note(
            Terminal terminal, RepositoryCommandMessage message, String location, ManageKeys.Result result) {
        terminal.note(message, result.key().brief(), location);
        result.copies().forEach(copy -> terminal.note(message, copy.key().brief(), copy.location()));
    }

    /** Prints what is left to do, and returns the exit code. */
    private static int finish(Terminal terminal, ManageKeys.Result result) {
        result.warnings().forEach(terminal::warn);
        return result.exitCode().code();
    }

    /** {@code jangada repository key add}: adds a passphrase. */
    @Command(name = "add")
    private static final class AddCommand implements Callable<Integer> {

        private final Jangada jangada;

        @Mixin
        private NewKeyOptions key;

        @SuppressWarnings("NullAway.Init") // picocli fills the field in
        private AddCommand(Jangada jangada) {
            this.jangada = jangada;
        }

        @Override
        public Integer call() throws IOException {
            Terminal terminal = jangada.terminal();
            return key.create(jangada, (keys, location, passphrase) -> {
                ManageKeys.Result result = keys.add(passphrase);
                if (!key.isJson()) {
                    note(terminal, RepositoryCommandMessage.KEY_ADDED, location, result);
                }
                print(jangada, key.isJson(), result, key.isGenerated() ? passphrase : new char[0]);
                return result;
            });
        }

        /** Prints the ids of the new keys as JSON, and a generated passphrase. */
        private static void print(Jangada jangada, boolean json, ManageKeys.Result result, char[] generated)
                throws IOException {
            Terminal terminal = jangada.terminal();
            if (json) {
                ObjectNode tree = Json.object()
                        .put("formatVersion", 1)
                        .put("key", result.key().toString());
                ArrayNode copies = tree.putArray("copies");
                result.copies()
                        .forEach(copy -> copies.addObject()
                                .put("name", copy.name())
                                .put("location", copy.location())
                                .put("key", copy.key().toString()));
                if (generated.length > 0) {
                    tree.put("passphrase", new String(generated));
                }
                JsonOutput.print(terminal, tree);
            } else if (generated.length > 0) {
                printPassphrase(terminal, generated);
            }
            terminal.out().flush();
            if (generated.length > 0) {
                terminal.hint(RepositoryCommandMessage.KEY_PRINTED);
            }
        }
    }

    /** {@code jangada repository key passwd}: replaces the passphrase that opened the repository. */
    @Command(name = "passwd")
    private static final class PasswdCommand implements Callable<Integer> {

        private final Jangada jangada;

        @Mixin
        private NewKeyOptions key;

        @SuppressWarnings("NullAway.Init") // picocli fills the field in
        private PasswdCommand(Jangada jangada) {
            this.jangada = jangada;
        }

        @Override
        public Integer call() throws IOException {
            Terminal terminal = jangada.terminal();
            return key.create(jangada, (keys, location, passphrase) -> {
                if (key.isGenerated()) {
                    show(terminal, passphrase);
                }
                ManageKeys.Result result = keys.change(passphrase);
                if (!key.isGenerated()) {
                    AddCommand.print(jangada, key.isJson(), result, new char[0]);
                }
                if (!key.isJson()) {
                    note(terminal, RepositoryCommandMessage.KEY_CHANGED, location, result);
                }
                terminal.hint(RepositoryCommandMessage.KEY_CHANGED_NOTE);
                return result;
            });
        }

        /** Shows the passphrase before it replaces the old one, because later output could be lost. So JSON cannot name the new key. */
        private void show(Terminal terminal, char[] passphrase) throws IOException {
            if (key.isJson()) {
                JsonOutput.print(
                        terminal, Json.object().put("formatVersion", 1).put("passphrase", new String(passphrase)));
            } else {
                printPassphrase(terminal, passphrase);
            }
            terminal.out().flush();
            if (terminal.out().checkError()) {
                throw new IOException("the new passphrase could not be shown");
            }
            terminal.hint(RepositoryCommandMessage.KEY_PRINTED);
        }
    }

    /** {@code jangada repository key list}: lists the keys, and marks the one in use. */
    @Command(name = "list")
    private static final class ListCommand implements Callable<Integer> {

        private final Jangada jangada;

        @Mixin
        private RepositoryAccessOptions access;

        @Mixin
        private OutputOption output;

        @SuppressWarnings("NullAway.Init") // picocli fills the fields in
        private ListCommand(Jangada jangada) {
            this.jangada = jangada;
        }

        @Override
        public Integer call() throws IOException {
            Terminal terminal = jangada.terminal();
            try (Repository repository = access.open(jangada);
                    var keys = new ManageKeys(access.cluster(jangada), repository)) {
                ManageKeys.Listing listing = keys.list();
                if (output.isJson()) {
                    json(listing);
                } else {
                    table(listing.keys());
                }
                warnOfUnreadable(listing.unreadable());
                for (ManageKeys.CopyKeys copy : listing.copies()) {
                    if (!output.isJson()) {
                        terminal.line("");
                        terminal.say(RepositoryCommandMessage.KEYS_OF_COPY, copy.name(), copy.location());
                        table(copy.keys());
                    }
                    warnOfUnreadable(copy.unreadable());
                }
                listing.warnings().forEach(terminal::warn);
            }
            return 0;
        }

        private void warnOfUnreadable(List<Id> unreadable) {
            jangada.terminal().out().flush();
            if (!unreadable.isEmpty()) {
                jangada.terminal()
                        .warn(
                                RepositoryCommandMessage.KEYS_UNREADABLE,
                                unreadable.size(),
                                unreadable.stream().map(Id::brief).collect(Collectors.joining(", ")));
            }
        }

        private void table(List<KeyInfo> keys) {
            Terminal terminal = jangada.terminal();
            var table = new TextTable(4);
            table.row(List.of(
                    terminal.text(RepositoryCommandMessage.KEY_COLUMN_ID),
                    terminal.text(RepositoryCommandMessage.KEY_COLUMN_CREATED),
                    terminal.text(RepositoryCommandMessage.KEY_COLUMN_BY),
                    terminal.text(RepositoryCommandMessage.KEY_COLUMN_CURRENT)));
            for (KeyInfo key : keys) {
                table.row(List.of(
                        key.id().brief(),
                        TimeFormat.text(key.created().toInstant()),
                        Terminal.printable(key.user() + "@" + key.host()),
                        key.current() ? terminal.text(RepositoryCommandMessage.KEY_CURRENT) : ""));
            }
            terminal.print(table);
        }

        private void json(ManageKeys.Listing listing) throws IOException {
            var json = Json.object().put("formatVersion", 1);
            put(json, listing.keys());
            ArrayNode copies = json.putArray("copies");
            listing.copies()
                    .forEach(copy -> put(
                            copies.addObject().put("name", copy.name()).put("location", copy.location()), copy.keys()));
            JsonOutput.print(jangada.terminal(), json);
        }

        private static void put(ObjectNode json, List<KeyInfo> keys) {
            var list = json.putArray("keys");
            for (KeyInfo key : keys) {
                list.addObject()
                        .put("id", key.id().toString())
                        .put("created", key.created().toString())
                        .put("user", key.user())
                        .put("host", key.host())
                        .put("current", key.current());
            }
        }
    }

    /** {@code jangada repository key remove}: removes a passphrase, but never the one in use. */
    @Command(name = "remove")
    private static final class RemoveCommand implements Callable<Integer> {

        private final Jangada jangada;

        @Mixin
        private RepositoryAccessOptions access;

        @Parameters(paramLabel = "ID", descriptionKey = "repository.key.id")
        private String id;

        @SuppressWarnings("NullAway.Init") // picocli fills the fields in
        private RemoveCommand(Jangada jangada) {
            this.jangada = jangada;
        }

        @Override
        public Integer call() {
            try (Repository repository = access.open(jangada);
                    var keys = new ManageKeys(access.cluster(jangada), repository)) {
                ManageKeys.Result result = keys.remove(id);
                note(jangada.terminal(), RepositoryCommandMessage.KEY_REMOVED, repository.location(), result);
                return finish(jangada.terminal(), result);
            }
        }
    }

    /** The options of a command that creates a key: repository, new passphrase, output. */
    private static final class NewKeyOptions {

        @Mixin
        private RepositoryAccessOptions access;

        @Mixin
        private NewPassphrase newPassphrase;

        @Mixin
        private OutputOption output;

        @SuppressWarnings("NullAway.Init") // picocli fills the fields in
        private NewKeyOptions() {}

        /** Uses a new passphrase. */
        @FunctionalInterface
        interface KeyAction {
            /**
             * Uses it.
             *
             * @param passphrase is wiped afterwards
             */
            ManageKeys.Result run(ManageKeys keys, String location, char[] passphrase) throws IOException;
        }

        /** Opens the repositories and reads the new passphrase for an action, then closes and wipes them. Returns the exit code. */
        int create(Jangada jangada, KeyAction action) throws IOException {
            try (Repository repository = access.open(jangada);
                    var keys = new ManageKeys(access.cluster(jangada), repository)) {
                char[] passphrase = newPassphrase.read(jangada, repository.location());
                try {
                    return finish(jangada.terminal(), action.run(keys, repository.location(), passphrase));
                } finally {
                    Arrays.fill(passphrase, '\0');
                }
            }
        }

        /** Whether the passphrase is generated, and must be shown. */
        boolean isGenerated() {
            return newPassphrase.isGenerated();
        }

        /** Whether the result is printed as JSON. */
        boolean isJson() {
            return output.isJson();
        }
    }
}
