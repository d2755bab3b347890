package dev.jangada.cli.status;

import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.HostsStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.problem.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The hosts of a cluster as text: a table of all, or everything about one. */
final class HostText {

    private static final String NONE = "–";
    /** So that a table with long words fits into 80 columns. */
    private static final int GAP = 2;

    private static final int TEXTS = 10;

    private final Terminal terminal;

    HostText(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * A table with a line for each host.
     *
     * @param findings what is wrong with them
     */
    List<String> table(HostsStatus hosts, List<StatusFinding> findings) {
        if (hosts.hosts().isEmpty()) {
            return List.of();
        }
        Set<String> unwell = findings.stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .flatMap(finding -> finding.host().stream())
                .collect(Collectors.toSet());
        var table = new TextTable(TEXTS, GAP);
        table.row(columns(StatusCommandMessage.HOST_COLUMNS));
        hosts.hosts()
                .forEach(host -> table.row(row(host, unwell.contains(host.host().name()))));
        return table.lines();
    }

    private List<String> columns(StatusCommandMessage names) {
        return List.of(terminal.text(names).split("\\|", -1));
    }

    private List<String> row(HostStatus host, boolean isUnwell) {
        String name = host.host().name();
        if (host.facts().isEmpty()) {
            return List.of(name, terminal.text(StatusCommandMessage.UNKNOWN));
        }
        HostFacts facts = host.facts().get();
        return List.of(
                name,
                terminal.text(isUnwell ? StatusCommandMessage.VERDICT_DEGRADED : StatusCommandMessage.VERDICT_OK),
                facts.disks().stream().mapToInt(DiskSpace::freePercent).min().stream()
                        .mapToObj(HostText::percent)
                        .findFirst()
                        .orElse(NONE),
                facts.memory().total() == 0
                        ? NONE
                        : percent((int) (100
                                * facts.memory().available()
                                / facts.memory().total())),
                facts.clockAhead().map(this::clock).orElse(NONE),
                facts.service("kubelet").map(this::service).orElse(NONE),
                Terminal.printable(system(facts.operatingSystem())));
    }

    private static String percent(int number) {
        return number + " %";
    }

    /** A difference with its sign, in the unit that fits. */
    private String clock(Duration ahead) {
        long seconds = ahead.toSeconds();
        if (Math.abs(ahead.toMillis()) < 50) {
            return "0 s";
        }
        if (Math.abs(seconds) < 100) {
            return String.format(terminal.locale(), "%+.1f s", ahead.toMillis() / 1000.0);
        }
        return Math.abs(seconds) < 6_000
                ? String.format(Locale.ROOT, "%+d min", ahead.toMinutes())
                : String.format(Locale.ROOT, "%+d h", ahead.toHours());
    }

    private String service(HostService service) {
        if (service.isRunning()) {
            return Terminal.printable(
                    service.version().orElseGet(() -> terminal.text(StatusCommandMessage.VERDICT_OK)));
        }
        return terminal.text(service.isDown() ? StatusCommandMessage.VERDICT_DOWN : StatusCommandMessage.OFF);
    }

    /** The name of a system without what nobody needs to tell hosts apart. */
    private static String system(String name) {
        return name.replaceAll(" GNU/Linux| \\(.*\\)| LTS", "");
    }

    /** Everything about a host, in paragraphs. */
    List<List<String>> page(HostFacts facts) {
        var paragraphs = new ArrayList<List<String>>();
        var general = new TextTable(2);
        general.row(List.of(terminal.text(StatusCommandMessage.SYSTEM), facts.operatingSystem()));
        general.row(List.of(terminal.text(StatusCommandMessage.KERNEL), facts.kernel()));
        general.row(List.of(terminal.text(StatusCommandMessage.BOOTED), TimeFormat.ago(terminal, facts.uptime())));
        facts.clockAhead()
                .ifPresent(ahead -> general.row(List.of(terminal.text(StatusCommandMessage.CLOCK), clock(ahead))));
        general.row(List.of(
                terminal.text(StatusCommandMessage.MEMORY),
                terminal.text(
                        StatusCommandMessage.FREE_OF,
                        bytes(facts.memory().available()),
                        bytes(facts.memory().total()))));
        facts.services()
                .forEach(service -> general.row(List.of(
                        service.name(),
                        service.state() + ", " + service.detail()
                                + service.version()
                                        .map(version -> ", " + version)
                                        .orElse(""))));
        paragraphs.add(general.lines());
        paragraphs.add(disks(facts));
        paragraphs.add(staticPods(facts));
        facts.etcd().forEach(etcd -> paragraphs.add(etcd(etcd)));
        paragraphs.add(certificates(facts));
        return paragraphs.stream()
                .filter(lines -> lines.size() > 1)
                .map(lines -> lines.stream().map(Terminal::printable).toList())
                .toList();
    }

    private String bytes(long number) {
        return terminal.size(number);
    }

    private List<String> disks(HostFacts facts) {
        var table = new TextTable(TEXTS, GAP);
        table.row(columns(StatusCommandMessage.DISK_COLUMNS));
        facts.disks()
                .forEach(disk -> table.row(List.of(
                        disk.mountPoint(),
                        percent(disk.freePercent()),
                        terminal.text(StatusCommandMessage.OF, bytes(disk.free()), bytes(disk.size())),
                        String.join(" ", disk.directories()))));
        return table.lines();
    }

    private List<String> staticPods(HostFacts facts) {
        var table = new TextTable(TEXTS, GAP);
        table.row(columns(StatusCommandMessage.POD_COLUMNS));
        for (StaticPod pod : facts.staticPods().pods()) {
            table.row(List.of(
                    pod.name(),
                    switch (pod.state()) {
                        case RUNNING -> terminal.text(StatusCommandMessage.POD_RUNNING);
                        case EXITED -> terminal.text(StatusCommandMessage.POD_EXITED);
                        case NOT_STARTED -> terminal.text(StatusCommandMessage.POD_NOT_STARTED);
                        case UNKNOWN -> NONE;
                    },
                    pod.state() == StaticPod.State.UNKNOWN ? NONE : Integer.toString(pod.restarts()),
                    pod.manifest()));
        }
        return table.lines();
    }

    private List<String> etcd(EtcdInstallation etcd) {
        var lines = new ArrayList<String>();
        lines.add(terminal.text(
                switch (etcd.runner()) {
                    case EtcdRunner.SystemdUnit _ -> StatusCommandMessage.LAYOUT_SERVICE;
                    case EtcdRunner.Container _ -> StatusCommandMessage.LAYOUT_DOCKER;
                    case EtcdRunner.StaticPod _ -> StatusCommandMessage.LAYOUT_KUBEADM;
                },
                etcd.memberName(),
                etcd.startedBy(),
                etcd.dataDirectory()));
        etcd.parameters().stream()
                .collect(Collectors.groupingBy(EtcdParameter::file, LinkedHashMap::new, Collectors.toList()))
                .forEach((file, parameters) -> {
                    lines.add(terminal.text(StatusCommandMessage.PARAMETERS_FROM, file));
                    var table = new TextTable(TEXTS, GAP);
                    parameters.stream()
                            .sorted(Comparator.comparing(EtcdParameter::name))
                            .forEach(parameter -> table.row(List.of("  " + parameter.name(), parameter.value())));
                    lines.addAll(table.lines());
                });
        return lines;
    }

    private List<String> certificates(HostFacts facts) {
        var table = new TextTable(TEXTS, GAP);
        table.row(columns(StatusCommandMessage.CERTIFICATE_COLUMNS));
        facts.certificates()
                .forEach(certificate -> table.row(List.of(
                        TimeFormat.text(certificate.ends()).substring(0, "2026-01-01".length()),
                        certificate.purpose().word(),
                        certificate.subject(),
                        certificate.file())));
        return table.lines();
    }
}
