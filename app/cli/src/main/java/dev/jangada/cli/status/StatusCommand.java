package dev.jangada.cli.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.StatusRequest;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.fleet.FleetStatusMessage;
import dev.jangada.cli.fleet.OverviewJson;
import dev.jangada.cli.fleet.OverviewText;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetMetrics;
import dev.jangada.operations.fleet.FleetReader;
import dev.jangada.operations.fleet.Overview;
import dev.jangada.operations.restore.hosts.HostsOfPlatform;
import dev.jangada.operations.setup.SheetKeys;
import dev.jangada.operations.source.CommandOptions;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.operations.status.DiagnosedStatus;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada status}: the health of a cluster on one page; the exit code is for monitoring. */
@Command(name = "status")
public final class StatusCommand implements Callable<Integer> {

    private final Jangada jangada;
    private final Terminal terminal;

    @Mixin
    private BackupAccessOptions use = new BackupAccessOptions();

    @Mixin
    private HostAccessOptions hosts = new HostAccessOptions();

    @Option(names = "--host", paramLabel = "NAME", descriptionKey = "status.host")
    @Nullable
    private String host;

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            descriptionKey = "status.output")
    private Format format = Format.text;

    private enum Format {
        text,
        json,
        prometheus
    }

    public StatusCommand(Jangada jangada) {
        this.jangada = jangada;
        this.terminal = jangada.terminal();
    }

    @Override
    public Integer call() throws IOException {
        Optional<Fleet> fleet = jangada.globals().wholeFleet();
        if (fleet.isPresent()) {
            return fleet(fleet.get());
        }
        if (format == Format.prometheus) {
            throw new Problem(ExitCode.USAGE, FleetStatusMessage.ONLY_FOR_FLEET);
        }
        if (host != null) {
            return host(host);
        }
        Cluster cluster = hosts.applyTo(use.cluster(jangada));
        var collect = new CollectStatus(cluster, timeout.limit(), Clock.systemUTC());
        String name = collect.clusterName(context -> terminal.hint(StatusCommandMessage.NAMED_BY_CONTEXT, context));
        StatusRequest plan = collect.plan(name, BackupsReader.opening(cluster.repository()::open));
        if (format == Format.json) {
            DiagnosedStatus found = collect.run(plan, _ -> {});
            ObjectNode json = StatusJson.of(found.status(), new CommandOptions(cluster.hints()), plan.next()::line);
            DiagnosisJson.addTo(json, found.diagnosis());
            found.wal()
                    .ifPresent(wal -> json.putObject("etcdWal")
                            .put(
                                    "since",
                                    wal.since()
                                            .map(backup -> backup.time().toString())
                                            .orElse(null))
                            .put(
                                    "backup",
                                    wal.since()
                                            .map(backup -> backup.id().toString())
                                            .orElse(null)));
            JsonOutput.print(terminal, json);
            return exitCode(found.status());
        }
        var text = new StatusText(terminal, new CommandOptions(cluster.hints()));
        text.title(StatusCommandMessage.CLUSTER, name);
        DiagnosedStatus found = collect.run(plan, _ -> {});
        text.cluster(
                found,
                plan.next()::line,
                verb -> cluster.hints()
                        .command(Stream.concat(Stream.of("jangada", "recover", verb), hosts.arguments().stream())
                                .toArray(String[]::new)));
        SheetKeys.reminder(cluster, name)
                .ifPresent(reminder ->
                        terminal.hint(reminder.message(), reminder.arguments().toArray()));
        return exitCode(found.status());
    }

    /** Shows all clusters of a fleet, from their status documents. */
    private int fleet(Fleet fleet) throws IOException {
        if (host != null
                || !hosts.arguments().isEmpty()
                || !use.access().arguments().isEmpty()) {
            throw fleet.whichCluster();
        }
        Overview overview;
        try (var reader = new FleetReader(terminal.environment(), timeout.limit(), Clock.systemUTC())) {
            overview = reader.overview(fleet);
        }
        switch (format) {
            case text -> new OverviewText(jangada).print(overview);
            case json -> JsonOutput.print(terminal, OverviewJson.of(overview));
            case prometheus -> terminal.out().print(FleetMetrics.text(overview));
        }
        return overview.health().exitCode().code();
    }

    private static int exitCode(ClusterStatus status) {
        return status.verdict().exitCode().code();
    }

    /** Shows everything about a host. */
    private int host(String name) throws IOException {
        Cluster cluster = hosts.applyTo(jangada.globals().cluster());
        ClusterHosts found = HostsOfPlatform.require(cluster);
        ClusterStatus status = new CollectStatus(cluster, timeout.limit(), Clock.systemUTC()).host(found, name);
        if (format == Format.json) {
            JsonOutput.print(terminal, StatusJson.of(status, new CommandOptions(cluster.hints())));
        } else {
            var text = new StatusText(terminal, new CommandOptions(cluster.hints()));
            text.title(StatusCommandMessage.HOST, name);
            text.host(status);
        }
        return exitCode(status);
    }
}
