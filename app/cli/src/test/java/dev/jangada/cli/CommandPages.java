package dev.jangada.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The pages of the manual about all commands in one language, made of the texts of their help. */
final class CommandPages {

    /** A part of the index, with its commands. */
    private record Part(String english, String portuguese, List<String> commands) {}

    private static final List<Part> PARTS = List.of(
            new Part(
                    "Objects",
                    "Objetos",
                    List.of("get", "diff", "history", "dump", "restore", "move", "volumes", "images")),
            new Part("Backups", "Backups", List.of("setup", "backup", "schedule", "notify", "repository")),
            new Part("etcd and hosts", "etcd e hosts", List.of("etcd", "recover", "certificates", "hosts")),
            new Part("Clusters", "Clusters", List.of("status", "serve", "cluster")),
            new Part("Settings and help", "Configurações e ajuda", List.of("config", "options", "completion", "demo")));

    private static final String ENGLISH_INDEX = """
        # Commands

        Every command, and what it is for. `jangada COMMAND --help` says the same as its page. The options that many commands accept are \
        explained [once](commands/options.md), and so are the [exit codes](scripting.md#exit-codes).
        """;

    private static final String PORTUGUESE_INDEX = """
        # Comandos

        Todos os comandos, e para que servem. `jangada COMANDO --help` mostra o mesmo que a página de cada um. As opções que muitos comandos \
        aceitam são explicadas [uma só vez](commands/options.md), assim como os [códigos de saída](scripting.md#códigos-de-saída).
        """;

    private final boolean isEnglish;
    private final CommandLine root;
    private final ResourceBundle texts;

    private CommandPages(Locale language) {
        this.isEnglish = language.equals(Locale.ENGLISH);
        this.root = ManPages.commands(language);
        this.texts = root.getResourceBundle();
    }

    /** Each page by its file: the index {@code commands.md}, and one below {@code commands} for every command with those below it. */
    static Map<String, String> in(Locale language) {
        var pages = new CommandPages(language);
        var files = new LinkedHashMap<String, String>();
        files.put("commands.md", pages.index());
        ManPages.shown(pages.root)
                .forEach(command -> files.put("commands/" + command.getCommandName() + ".md", pages.page(command)));
        return files;
    }

    private String index() {
        var page = new StringBuilder(isEnglish ? ENGLISH_INDEX : PORTUGUESE_INDEX);
        for (Part part : PARTS) {
            page.append("\n## ")
                    .append(isEnglish ? part.english : part.portuguese)
                    .append("\n\n| | |\n|---|---|\n");
            for (String name : part.commands) {
                withThoseBelow(Objects.requireNonNull(root.getSubcommands().get(name), name))
                        .forEach(command -> {
                            String words = command.qualifiedName(" ");
                            String place = words.replace(' ', '-');
                            // Once all commands were on this page, each below a heading, and links may still lead
                            // there.
                            page.append("| <a id=\"%s\"></a>[`%s`](commands/%s.md%s) | %s |\n"
                                    .formatted(
                                            place,
                                            words.substring("jangada ".length()),
                                            name,
                                            words.equals("jangada " + name) ? "" : "#" + place,
                                            said(command.usageMessage().header())));
                        });
            }
        }
        return page.toString();
    }

    private static Stream<CommandSpec> withThoseBelow(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                ManPages.shown(command).stream().flatMap(CommandPages::withThoseBelow));
    }

    private String page(CommandLine command) {
        String top = command.getCommandSpec().qualifiedName(" ");
        return withThoseBelow(command)
                .map(each -> {
                    String name = each.qualifiedName(" ");
                    return (name.equals(top) ? "# " : "## ") + name + "\n\n" + text(each);
                })
                .collect(Collectors.joining("\n"));
    }

    private String text(CommandSpec command) {
        var help = (CommandHelp) CommandHelp.of(command, Help.defaultColorScheme(Help.Ansi.OFF));
        var text = new StringBuilder(said(command.usageMessage().header())).append('\n');
        help.synopsis(0).lines().forEach(line -> text.append("\n`").append(line).append("`\n"));
        String description = said(command.usageMessage().description());
        if (!description.isEmpty()) {
            text.append('\n').append(description).append('\n');
        }
        List<CommandLine> below = ManPages.shown(command.commandLine());
        if (!below.isEmpty()) {
            table(text, isEnglish ? "Commands" : "Comandos");
        }
        for (CommandLine each : below) {
            CommandSpec spec = each.getCommandSpec();
            text.append("| [`%s`](#%s) | %s |\n"
                    .formatted(
                            spec.name(),
                            spec.qualifiedName("-"),
                            said(spec.usageMessage().header())));
        }
        if (!command.positionalParameters().isEmpty()) {
            table(text, isEnglish ? "Arguments" : "Argumentos");
            command.positionalParameters().forEach(each -> row(text, CommandHelp.label(each), each));
        }
        help.groups().forEach((group, options) -> {
            table(text, texts.getString(group.heading()));
            options.forEach(option -> row(text, CommandHelp.labels(option).strip(), option));
        });
        if (!help.named().isEmpty()) {
            text.append('\n')
                    .append(texts.getString("usage.commonOptions")
                            .replace("\"jangada options\"", "[`jangada options`](options.md)"))
                    .append(" `")
                    .append(help.namesOfCommon().replace(", ", "`, `"))
                    .append("`\n");
        }
        text.append("\n```sh\n");
        Stream.of(command.usageMessage().footer())
                .forEach(line -> text.append(line.replace("%%", "%").strip()).append('\n'));
        return text.append("```\n").toString();
    }

    private void table(StringBuilder text, String heading) {
        text.append("\n| ")
                .append(heading)
                .append(isEnglish ? " | meaning" : " | significado")
                .append(" |\n|---|---|\n");
    }

    private static void row(StringBuilder text, String label, ArgSpec argument) {
        text.append("| `%s` | %s |\n".formatted(label.replace("|", "\\|"), said(argument.description())));
    }

    /** A text of the help, with no character that has a meaning in Markdown. */
    private static String said(String... lines) {
        return ManPages.said(lines).replace("|", "\\|").replace("*", "\\*").replace("<", "&lt;");
    }
}
