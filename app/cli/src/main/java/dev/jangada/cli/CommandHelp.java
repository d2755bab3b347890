package dev.jangada.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The help of a command. It explains the options of this command, and only names those that many commands have: {@code jangada options}
 * explains them once. Options without an effect on the command are accepted too, so that scripts can give the same ones to every command, but
 * the help does not show them.
 */
final class CommandHelp extends Help {

    /** The command that explains the common options. */
    private static final String OPTIONS = "options";

    private static final List<String> EVERYWHERE = List.of("--config", "--lang", "--quiet", "--verbose", "--help");

    /** How backups are found and opened, for every command that can read one. */
    private static final List<String> REPOSITORY = List.of(
            "--repository",
            "--password-file",
            "--password-command",
            "--cluster",
            "--no-cache",
            "--repository-ca-file",
            "--retry-lock");

    private static final String CLUSTER = "--kubeconfig --context";
    private static final String NAMESPACE = "--namespace";
    private static final String ETCD_SOURCE = "--encryption-config --token-file --etcd-prefix --etcd-force";
    private static final String ETCD_KEYS = "--encryption-config --etcd-prefix";
    private static final String PREFIX = "--etcd-prefix";
    private static final String QUESTION = "--yes";
    private static final String FLEET = "--fleet";

    /** Its repository options have their own meaning. */
    private static final String CONFIG_INIT = "config init";

    /** The global options of each command, except those that matter to every command. */
    private static final Map<String, Set<String>> RELEVANT = Map.ofEntries(
            entry("get", CLUSTER, NAMESPACE, ETCD_SOURCE),
            entry("diff", CLUSTER, NAMESPACE, ETCD_SOURCE),
            entry("history", NAMESPACE, ETCD_SOURCE),
            entry("serve", FLEET, CLUSTER, NAMESPACE, ETCD_SOURCE),
            entry("dump", CLUSTER, NAMESPACE, ETCD_SOURCE),
            entry("restore", CLUSTER, NAMESPACE, ETCD_SOURCE, QUESTION),
            entry("move", FLEET, NAMESPACE, QUESTION),
            entry("restore plan", CLUSTER, NAMESPACE, ETCD_SOURCE),
            entry("restore resume", CLUSTER, ETCD_SOURCE, QUESTION),
            entry("restore undo", CLUSTER, QUESTION),
            entry("restore remove", QUESTION),
            entry("volumes list", NAMESPACE),
            entry("volumes ls", NAMESPACE),
            entry("volumes cat", NAMESPACE),
            entry("volumes find", NAMESPACE),
            entry("volumes diff", CLUSTER, NAMESPACE),
            entry("volumes space", NAMESPACE),
            entry("volumes restore", CLUSTER, NAMESPACE, QUESTION),
            entry("volumes rebind", CLUSTER, QUESTION),
            entry("images import", FLEET, CLUSTER, NAMESPACE, QUESTION),
            entry("backup create", CLUSTER, NAMESPACE, ETCD_KEYS),
            entry("backup record", CLUSTER, NAMESPACE, ETCD_KEYS),
            entry("hosts restore", QUESTION),
            entry("cluster install", QUESTION),
            entry("cluster scale", QUESTION),
            entry("cluster remove-node", CLUSTER, QUESTION),
            entry("cluster upgrade", CLUSTER, QUESTION),
            entry("cluster reset", CLUSTER, QUESTION),
            entry("backup forget", QUESTION),
            entry("backup prune", QUESTION),
            entry("etcd status", PREFIX),
            entry("etcd save", PREFIX),
            entry("etcd restore", PREFIX, QUESTION),
            entry("recover run", QUESTION),
            entry("recover abort", QUESTION),
            entry("recover rejoin", QUESTION),
            entry("schedule install", FLEET, CLUSTER, NAMESPACE, ETCD_KEYS),
            entry("schedule status", FLEET),
            entry("schedule remove", FLEET),
            entry("schedule run", CLUSTER, NAMESPACE, ETCD_KEYS),
            entry("status", FLEET, CLUSTER),
            entry("repository unlock", QUESTION),
            entry(CONFIG_INIT, CLUSTER));

    /** What is typed in most cases, where that does not follow from what must be there. */
    private static final Map<String, String> TYPICAL = Map.of(
            "restore", "--from SOURCE [-n NAMESPACE] [KIND/NAME...]",
            "restore plan", "--from SOURCE [-n NAMESPACE] [KIND/NAME...]",
            "serve", "[--from SOURCE] [-- COMMAND...]",
            "hosts restore", "--host NAME [PATH...]");

    private static final int MAX_UNGROUPED_OPTIONS = 12;

    private static final int WIDEST_LABEL = 33;

    private final String name;
    private final List<OptionSpec> explained;
    private final List<OptionSpec> named;

    private CommandHelp(CommandSpec command, ColorScheme colours) {
        super(command, colours);
        this.name = command.qualifiedName(" ").replaceFirst("^jangada ?", "");
        boolean isRoot = name.isEmpty();
        Set<String> relevant = RELEVANT.getOrDefault(name, Set.of());
        List<OptionSpec> visible =
                command.options().stream().filter(option -> !option.hidden()).toList();
        if (name.equals(OPTIONS)) {
            this.explained = visible;
            this.named = List.of();
            return;
        }
        var common = new ArrayList<OptionSpec>();
        var own = new ArrayList<OptionSpec>();
        for (OptionSpec option : visible) {
            String longest = option.longestName();
            boolean isGlobal = option.inherited() || isRoot && !longest.equals("--version");
            boolean shown = !isGlobal || relevant.contains(longest) || EVERYWHERE.contains(longest);
            if (longest.equals(NAMESPACE)
                    || longest.equals(QUESTION)
                    || !isGlobal && (!isCommon(longest) || name.equals(CONFIG_INIT))) {
                if (shown) {
                    own.add(option);
                }
            } else if (shown) {
                common.add(option);
            }
        }
        this.explained = own;
        this.named = common;
    }

    private static boolean isCommon(String option) {
        return EVERYWHERE.contains(option) || REPOSITORY.contains(option);
    }

    /** The help of a command. Returned as a {@link Help}, so that this class is loaded only when help is asked for. */
    static Help of(CommandSpec command, ColorScheme colours) {
        return new CommandHelp(command, colours);
    }

    /** The options that the help explains. */
    List<OptionSpec> explained() {
        return explained;
    }

    /** The common options, of which the help only gives the names. */
    List<OptionSpec> named() {
        return named;
    }

    /** The options that the help explains, in the groups and order in which it shows them. */
    Map<HelpGroup, List<OptionSpec>> groups() {
        var groups = new EnumMap<HelpGroup, List<OptionSpec>>(HelpGroup.class);
        for (OptionSpec option : explained) {
            HelpGroup group = explained.size() > MAX_UNGROUPED_OPTIONS && !name.equals(OPTIONS)
                    ? HelpGroup.of(option)
                    : HelpGroup.OTHER;
            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(option);
        }
        groups.forEach((group, options) ->
                options.sort(Comparator.<OptionSpec>comparingInt(group::place).thenComparing(OptionSpec::longestName)));
        return groups;
    }

    private static Map.Entry<String, Set<String>> entry(String command, String... options) {
        return Map.entry(command, Set.of(String.join(" ", options).split(" ")));
    }

    /** The commands that have more global options than those that matter to every command. */
    static Set<String> commands() {
        return RELEVANT.keySet();
    }

    private String text(String key) {
        return commandSpec().resourceBundle().getString(key).formatted();
    }

    /** What is typed in most cases: required options, arguments, and that there are more options. */
    @Override
    public String synopsis(int headingLength) {
        String typed = commandSpec().qualifiedName(" ");
        boolean hasCommands = !subcommands().isEmpty();
        var lines = new ArrayList<String>();
        if (!hasCommands || explained.size() > 1) {
            var line = new StringJoiner(" ").add(typed);
            String typical = TYPICAL.get(name);
            if (typical == null) {
                commandSpec().positionalParameters().forEach(argument -> line.add(label(argument)));
                explained.stream().filter(ArgSpec::required).forEach(option -> line.add(label(option)));
            } else {
                line.add(typical);
            }
            if (!name.equals(OPTIONS) && explained.stream().anyMatch(option -> !option.required())) {
                line.add(text("usage.options"));
            }
            lines.add(line.toString());
        }
        if (hasCommands) {
            lines.add(typed + " " + text("usage.command"));
        }
        return String.join(System.lineSeparator() + " ".repeat(headingLength), lines) + System.lineSeparator();
    }

    /** An argument as the synopsis shows it. */
    static String label(PositionalParamSpec argument) {
        String label = argument.paramLabel() + (argument.arity().max() > 1 ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    /** The longest name of an option, with its value. */
    private static String label(OptionSpec option) {
        String longest = option.negatable() ? "--[no-]" + option.longestName().substring(2) : option.longestName();
        if (option.arity().max() == 0) {
            return longest;
        }
        return longest + " " + option.paramLabel() + (option.splitRegex().isEmpty() ? "" : ",...");
    }

    /** All names of an option, with its value. */
    static String labels(OptionSpec option) {
        String shortest = option.shortestName();
        return (shortest.equals(option.longestName()) ? "      " : "  " + shortest + ", ") + label(option);
    }

    @Override
    public String descriptionHeading(Object... parameters) {
        return description().isEmpty() ? "" : super.descriptionHeading(parameters);
    }

    @Override
    public String parameterList() {
        var rows = new StringBuilder();
        commandSpec().positionalParameters().forEach(argument -> row("  " + label(argument), argument, rows));
        return rows.toString();
    }

    @Override
    public String optionListHeading(Object... parameters) {
        return "";
    }

    @Override
    public String optionList() {
        var list = new StringBuilder();
        groups().forEach((group, options) -> {
            list.append(System.lineSeparator())
                    .append(text(group.heading()))
                    .append(':')
                    .append(System.lineSeparator());
            options.forEach(option -> row(labels(option), option, list));
        });
        if (!named.isEmpty()) {
            list.append(System.lineSeparator());
            wrap(text("usage.commonOptions") + " " + namesOfCommon(), 0, 2, list);
        }
        return list.toString();
    }

    /** The names of the common options, separated by commas. */
    String namesOfCommon() {
        var names = new LinkedHashSet<String>();
        Map<String, OptionSpec> known = named.stream().collect(Collectors.toMap(OptionSpec::longestName, each -> each));
        Stream.of(REPOSITORY, EVERYWHERE)
                .flatMap(List::stream)
                .filter(known::containsKey)
                .forEach(names::add);
        var others = new ArrayList<>(known.keySet());
        others.removeAll(names);
        others.sort(Comparator.naturalOrder());
        others.addAll(names);
        return String.join(", ", others);
    }

    private void row(String label, ArgSpec argument, StringBuilder to) {
        int column = column();
        to.append(colorScheme().optionText(label));
        if (label.length() + 2 > column) {
            to.append(System.lineSeparator()).append(" ".repeat(column));
        } else {
            to.append(" ".repeat(column - label.length()));
        }
        wrap(String.join(" ", argument.description()), column, column, to);
    }

    /** Where the explanations begin. */
    private int column() {
        int widest = Stream.concat(
                        explained.stream().map(CommandHelp::labels),
                        commandSpec().positionalParameters().stream().map(argument -> "  " + label(argument)))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return Math.min(widest, WIDEST_LABEL) + 2;
    }

    /** Appends a text that begins at a column, and whose other lines are indented. */
    private void wrap(String text, int begin, int indent, StringBuilder to) {
        int width = commandSpec().usageMessage().width();
        int at = begin;
        boolean isFirst = true;
        for (String word : text.split(" ")) {
            if (!isFirst && at + 1 + word.length() > width) {
                to.append(System.lineSeparator()).append(" ".repeat(indent));
                at = indent;
            } else if (!isFirst) {
                to.append(' ');
                at++;
            }
            to.append(word);
            at += word.length();
            isFirst = false;
        }
        to.append(System.lineSeparator());
    }
}
