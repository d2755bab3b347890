package dev.jangada.cli.hosts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.restore.hosts.HostAccess;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada hosts list}: the hosts of the cluster, and how they are reached. */
@Command(name = "list")
final class HostsListCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Option(names = "--connect", descriptionKey = "hosts.list.connect")
    private boolean connect;

    @Mixin
    private HostAccessOptions access;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    HostsListCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        List<HostAccess> rows = HostAccess.list(access.applyTo(jangada.globals().cluster()), connect);
        if (output.isJson()) {
            printJson(rows);
        } else {
            printTable(rows);
        }
        return (rows.stream().allMatch(row -> row.problems().isEmpty()) ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    private static HostsCommandMessage connection(HostAccess row) {
        if (!row.isConnected()) {
            return HostsCommandMessage.CONNECTION_FAILED;
        }
        return row.problems().isEmpty()
                ? HostsCommandMessage.CONNECTION_WORKS
                : HostsCommandMessage.CONNECTION_NOT_READY;
    }

    private void printTable(List<HostAccess> rows) {
        Terminal terminal = jangada.terminal();
        var table = new TextTable(6);
        var head = new ArrayList<>(List.of(
                terminal.text(HostsCommandMessage.HEAD_NAME),
                terminal.text(HostsCommandMessage.HEAD_ADDRESS),
                terminal.text(HostsCommandMessage.HEAD_USER),
                terminal.text(HostsCommandMessage.HEAD_ROLES),
                terminal.text(HostsCommandMessage.HEAD_KEY)));
        if (connect) {
            head.add(terminal.text(HostsCommandMessage.HEAD_CONNECTION));
        }
        table.row(head);
        for (HostAccess row : rows) {
            var cells = new ArrayList<>(List.of(
                    row.host().name(),
                    row.login().address(),
                    row.login().user(),
                    roles(row.host()).stream().collect(Collectors.joining(", ")),
                    terminal.text(row.isKeyKnown() ? HostsCommandMessage.KEY_KNOWN : HostsCommandMessage.KEY_UNKNOWN)));
            if (connect) {
                cells.add(terminal.text(connection(row)));
            }
            table.row(cells);
        }
        terminal.print(table);
        terminal.out().flush();
        rows.stream()
                .flatMap(row -> row.problems().stream())
                .forEach(problem -> jangada.globals().user().notices().warn(problem));
    }

    private void printJson(List<HostAccess> rows) throws IOException {
        ObjectNode json = Json.object().put("formatVersion", 1);
        ArrayNode hosts = json.putArray("hosts");
        for (HostAccess row : rows) {
            ObjectNode host = hosts.addObject()
                    .put("name", row.host().name())
                    .put("address", row.login().address())
                    .put("user", row.login().user());
            roles(row.host()).forEach(host.putArray("roles")::add);
            host.put("hostKeyKnown", row.isKeyKnown());
            if (connect) {
                List<Problem> problems = row.problems();
                host.put("connected", row.isConnected()).put("ready", problems.isEmpty());
                problems.stream().findFirst().ifPresent(problem -> put(host, problem));
                ArrayNode all = host.putArray("problems");
                problems.forEach(problem -> put(all.addObject(), problem));
            }
        }
        JsonOutput.print(jangada.terminal(), json);
    }

    private static void put(ObjectNode json, Problem problem) {
        json.put("code", problem.code()).put("why", problem.getMessage());
    }

    private static List<String> roles(Host host) {
        return host.roles().stream().sorted().map(HostRole::word).toList();
    }
}
