package dev.jangada.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.plan.Answers;
import dev.jangada.kubespray.plan.ClusterDirectory;
import dev.jangada.kubespray.plan.NewCluster;
import dev.jangada.kubespray.plan.NewHost;
import dev.jangada.kubespray.plan.Topology;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.NetworkSettings;
import dev.jangada.settings.table.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada cluster init}: writes the inventory and the settings of a new cluster. */
@Command(name = "init")
final class ClusterInitCommand implements Runnable {

    private final Jangada jangada;

    @Parameters(paramLabel = "DIR", descriptionKey = "cluster.init.dir")
    private Path directory;

    @Option(
            names = "--hosts",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "HOST",
            descriptionKey = "cluster.hosts")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--topology", paramLabel = "single|ha|external-etcd", descriptionKey = "cluster.topology")
    @Nullable
    private String topology;

    @Option(names = "--user", paramLabel = "USER", descriptionKey = "cluster.user")
    @Nullable
    private String user;

    @Option(names = "--release", paramLabel = "VERSION", descriptionKey = "cluster.init.release")
    @Nullable
    private String release;

    @Option(
            names = "--reserved",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "NETWORK",
            descriptionKey = "cluster.reserved")
    private List<String> reserved = new ArrayList<>();

    @Option(names = "--planned-nodes", paramLabel = "N", descriptionKey = "cluster.planned-nodes")
    @Nullable
    private Integer plannedNodes;

    @Option(names = "--set", paramLabel = "NAME=VALUE", descriptionKey = "cluster.set")
    private List<String> variables = new ArrayList<>();

    @Option(names = "--answers", paramLabel = "FILE", descriptionKey = "cluster.answers")
    @Nullable
    private Path answersFile;

    @Mixin
    private FindingOptions ignored;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ClusterInitCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public void run() {
        Answers answers = given();
        if (answers.hosts().isEmpty()) {
            answers = answers.or(asked());
        }
        answers.name().ifPresent(ClusterInitCommand::word);
        answers.user().ifPresent(ClusterInitCommand::word);
        NewCluster cluster = cluster(answers);
        Locale locale = jangada.terminal().locale();
        var settings = new EnumMap<Setting, String>(Setting.class);
        answers.name().or(this::name).ifPresent(name -> settings.put(Setting.CLUSTER_NAME, name));
        settings.put(Setting.KUBESPRAY_RELEASE, cluster.release().toString());
        if (!cluster.networks().reserved().isEmpty()) {
            settings.put(
                    Setting.NETWORKS_RESERVED,
                    String.join(", ", cluster.networks().reserved()));
        }
        answers.plannedNodes().ifPresent(count -> settings.put(Setting.NETWORKS_PLANNED_NODES, String.valueOf(count)));
        cluster.kubeconfig().ifPresent(path -> settings.put(Setting.CLUSTER_KUBECONFIG, path));
        FindingsText.refuseToWrite(jangada.terminal(), ignored.apply(cluster.check()));
        ClusterDirectory.create(directory, locale, settings, cluster.files(locale));
        if (!jangada.terminal().isQuiet()) {
            jangada.terminal()
                    .note(
                            ClusterMessage.INIT_DONE,
                            directory,
                            cluster.hosts().size(),
                            cluster.topology().word());
            jangada.terminal().note(ClusterMessage.NEXT, NextCommand.check(directory));
        }
    }

    private static String word(String text) {
        if (!text.matches("(?!-)[^\\s\\p{Cntrl}/]+")) {
            throw new Problem(ExitCode.USAGE, ClusterMessage.NO_WORD, text);
        }
        return text;
    }

    /** The name of the directory, if a cluster can be called so. */
    private Optional<String> name() {
        return Optional.ofNullable(directory.toAbsolutePath().normalize().getFileName())
                .map(Path::toString)
                .filter(name -> name.matches("[A-Za-z0-9][A-Za-z0-9._-]*"));
    }

    private Answers given() {
        var values = new LinkedHashMap<String, JsonNode>();
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            if (parts.length < 2 || !parts[0].matches("[A-Za-z_]\\w*")) {
                throw new Problem(ExitCode.USAGE, ClusterMessage.NO_VALUE, parts[0]);
            }
            JsonNode value = KubeYaml.read(parts[1]);
            // As a number, the version 1.30 would become 1.3.
            values.put(parts[0], value.isFloatingPointNumber() ? TextNode.valueOf(parts[1].strip()) : value);
        }
        var options = new Answers(
                Optional.empty(),
                Optional.ofNullable(topology),
                hosts,
                Optional.ofNullable(user),
                Optional.ofNullable(release),
                reserved,
                Optional.ofNullable(plannedNodes),
                values);
        return answersFile == null ? options : options.or(Answers.read(answersFile));
    }

    /** Asks the person at the terminal for what was not given. */
    private Answers asked() {
        Terminal terminal = jangada.terminal();
        if (!terminal.canAsk()) {
            throw new Problem(ExitCode.USAGE, ClusterMessage.NO_HOSTS);
        }
        // Users who answer questions have seen these already.
        ClusterDirectory.requireFree(directory, List.of(ClusterDirectory.INVENTORY));
        Optional.ofNullable(topology).ifPresent(ClusterInitCommand::topology);
        Optional.ofNullable(release).ifPresent(KubesprayReleases::of);
        networks(reserved);
        List<String> all = ask(
                        answer -> {
                            List<String> items = list(answer);
                            checkTopology(NewHost.of(items));
                            return items;
                        },
                        ClusterMessage.ASK_HOSTS)
                .orElseThrow(() -> new Problem(ExitCode.USAGE, ClusterMessage.NO_HOSTS));
        List<NewHost> read = NewHost.of(all);
        String usual = Topology.forHosts(read.size()).word();
        return new Answers(
                Optional.empty(),
                topology == null
                        ? ask(
                                answer -> {
                                    var _ = topology(answer).roles(names(read));
                                    return answer;
                                },
                                ClusterMessage.ASK_TOPOLOGY,
                                Topology.words() + " [" + usual + "]")
                        : Optional.empty(),
                all,
                user == null ? ask(ClusterInitCommand::word, ClusterMessage.ASK_USER) : Optional.empty(),
                Optional.empty(),
                reserved.isEmpty()
                        ? ask(answer -> networks(list(answer)), ClusterMessage.ASK_RESERVED)
                                .orElse(List.of())
                        : List.of(),
                Optional.empty(),
                Map.of());
    }

    /** Asks until the answer can be read; an empty one takes the default. */
    private <T> Optional<T> ask(Function<String, T> reader, ClusterMessage question, Object... arguments) {
        Terminal terminal = jangada.terminal();
        while (true) {
            terminal.prompt(terminal.text(question, arguments));
            String answer = terminal.in().line().strip();
            if (answer.isEmpty()) {
                return Optional.empty();
            }
            try {
                return Optional.of(reader.apply(answer));
            } catch (Problem wrong) {
                terminal.err().println(Terminal.printable(wrong.in(terminal.locale())));
            }
        }
    }

    private static List<String> list(String answer) {
        return Arrays.stream(answer.split("[,\\s]+", -1))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static List<String> names(List<NewHost> hosts) {
        return hosts.stream().map(NewHost::name).toList();
    }

    private void checkTopology(List<NewHost> all) {
        if (topology != null) {
            var _ = topology(topology).roles(names(all));
        }
    }

    private static Topology topology(String word) {
        return Topology.of(word)
                .orElseThrow(
                        () -> new Problem(ExitCode.USAGE, ClusterMessage.UNKNOWN_TOPOLOGY, word, Topology.words()));
    }

    private static List<String> networks(List<String> texts) {
        for (String network : texts) {
            if (AddressRange.network(network).isEmpty()) {
                throw new Problem(ExitCode.USAGE, ClusterMessage.NO_NETWORK, network);
            }
        }
        return texts;
    }

    private static NewCluster cluster(Answers answers) {
        List<NewHost> all = NewHost.of(answers.hosts());
        Topology chosen =
                answers.topology().map(ClusterInitCommand::topology).orElseGet(() -> Topology.forHosts(all.size()));
        KubesprayRelease used = answers.release().map(KubesprayReleases::of).orElseGet(KubesprayReleases::newest);
        var variables = new LinkedHashMap<>(answers.variables());
        if (!used.isKnown()) {
            variables.putIfAbsent(
                    "kube_version", TextNode.valueOf((used.hasPlainVersions() ? "" : "v") + used.kubernetes()));
        }
        return new NewCluster(
                chosen,
                all,
                answers.user(),
                used,
                new NetworkSettings(
                        networks(answers.reserved()), answers.plannedNodes().orElse(0)),
                variables);
    }
}
