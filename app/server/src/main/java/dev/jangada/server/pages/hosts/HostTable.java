package dev.jangada.server.pages.hosts;

import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.EtcdStatus.EtcdMember;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.Severity;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row for each host.
 *
 * @param status what is known of the cluster
 * @param isWhole whether everything was asked; else the rest comes soon
 */
record HostTable(LocaleFormat format, ClusterStatus status, boolean isWhole) {

    private static final int IPV4 = "255.255.255.255".length();

    /** How the codes of findings about certificates of hosts begin. */
    private static final String CERTIFICATES = "host-certificates";

    private static final String NOTHING = "\u2013";

    Html html(List<HostStatus> hosts) {
        return table(
                columns(
                        HostsPageMessage.HEAD_HOST,
                        HostsPageMessage.HEAD_STATE,
                        HostsPageMessage.HEAD_ETCD,
                        column(".num.wide", HostsPageMessage.HEAD_DISK),
                        column(".num.wide", HostsPageMessage.HEAD_CLOCK),
                        column(".wide", HostsPageMessage.HEAD_CERTIFICATES)),
                each(hosts, this::row));
    }

    /** The highest severity among the findings of a host. */
    static Severity worst(ClusterStatus status, HostStatus host) {
        return findings(status, host)
                .map(StatusFinding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.NOTE);
    }

    private static Stream<StatusFinding> findings(ClusterStatus status, HostStatus host) {
        return status.findings().stream()
                .filter(finding ->
                        finding.host().filter(host.host().name()::equals).isPresent());
    }

    private Html row(HostStatus host) {
        Optional<HostFacts> facts = host.facts();
        return tr(
                rowHead(
                        host.host().name(),
                        tag("br"),
                        tag(
                                "span.quiet.small",
                                address(host.host().address()),
                                ", ",
                                host.host().roles().stream()
                                        .sorted()
                                        .map(role -> format.text(role(role)))
                                        .collect(Collectors.joining(", ")))),
                td(state(host)),
                td(etcd(host)),
                tag("td.num.wide", facts.flatMap(this::disk).orElse(NOTHING)),
                tag(
                        "td.num.wide",
                        facts.flatMap(HostFacts::clockAhead).map(this::clock).orElse(NOTHING)),
                tag(
                        "td.wide",
                        facts.flatMap(known -> known
                                        .certificatesInUse(host.host().name())
                                        .stream()
                                        .map(HostCertificate::ends)
                                        .min(Comparator.naturalOrder()))
                                .map(ends -> format.shortDay(format.day(ends)))
                                .map(day -> isExpiring(host) ? Mark.WARN.with(day) : Html.all(day))
                                .orElseGet(() -> Html.all(NOTHING))));
    }

    private boolean isExpiring(HostStatus host) {
        return findings(status, host)
                .anyMatch(finding -> finding.sentence().code().startsWith(CERTIFICATES));
    }

    /** An IPv4 address is not broken on a phone; a long name may be. */
    private static Html address(String address) {
        return address.length() > IPV4 ? Html.all(address) : tag("span.whole", address);
    }

    private Html state(HostStatus host) {
        if (host.isAwaited()) {
            return Mark.RUN.with(HostsPageMessage.ASKED);
        }
        if (host.facts().isEmpty()) {
            // A failed SSH login does not mean that the host is down.
            return Mark.UNKNOWN.with(HostsPageMessage.NOT_KNOWN);
        }
        return switch (worst(status, host)) {
            case NOTE -> Mark.OK.with(HostsPageMessage.UP);
            case WARNING -> Mark.WARN.with(HostsPageMessage.ATTENTION);
            case ERROR -> Mark.BAD.with(HostsPageMessage.DOWN);
        };
    }

    /** The etcd member on a host: its role and the size of its database. */
    private Html etcd(HostStatus host) {
        boolean hasEtcd = host.host().roles().contains(HostRole.ETCD)
                || host.facts().flatMap(HostFacts::clusterEtcd).isPresent();
        if (!hasEtcd) {
            return Html.all(NOTHING);
        }
        if (status.etcd().stream().flatMap(etcd -> etcd.outsiders().stream()).anyMatch(one -> isOn(one, host))) {
            return Mark.BAD.with(HostsPageMessage.NOT_A_MEMBER);
        }
        Optional<EtcdMember> member = status.etcd().stream()
                .map(EtcdStatus::members)
                .flatMap(List::stream)
                .filter(one -> isOn(one, host))
                .findFirst();
        if (member.isEmpty()) {
            return isWhole ? Mark.UNKNOWN.with(HostsPageMessage.NOT_KNOWN) : Mark.RUN.with(HostsPageMessage.ASKED);
        }
        if (status.etcd().filter(EtcdStatus::isUnknown).isPresent()) {
            return Mark.UNKNOWN.with(HostsPageMessage.NOT_KNOWN);
        }
        return member.get()
                .status()
                .filter(_ -> member.get().healthy())
                .map(known -> Html.all(part(known), ", ", format.size(known.dbSize())))
                .orElseGet(() -> Mark.BAD.with(HostsPageMessage.DOWN));
    }

    /** A host that does not answer has no name for its member, but the others know its address. */
    private static boolean isOn(EtcdMember member, HostStatus status) {
        Host host = status.host();
        String address = member.endpoint().host();
        return address.equals(HostConnections.address(host))
                || address.equals(host.address())
                || status.facts()
                        .flatMap(HostFacts::clusterEtcd)
                        .map(EtcdInstallation::memberName)
                        .filter(name -> member.name().filter(name::equals).isPresent())
                        .isPresent();
    }

    private static HostsPageMessage part(MemberStatus member) {
        if (member.learner()) {
            return HostsPageMessage.LEARNER;
        }
        return member.leads() ? HostsPageMessage.LEADER : HostsPageMessage.FOLLOWER;
    }

    private static HostsPageMessage role(HostRole role) {
        return switch (role) {
            case CONTROL_PLANE -> HostsPageMessage.ROLE_CONTROL_PLANE;
            case ETCD -> HostsPageMessage.ROLE_ETCD;
            case WORKER -> HostsPageMessage.ROLE_WORKER;
        };
    }

    /** The file system that is fullest. */
    private Optional<String> disk(HostFacts facts) {
        return facts.disks().stream()
                .min(Comparator.comparingInt(DiskSpace::freePercent))
                .map(disk -> format.size(disk.free()));
    }

    private String clock(Duration ahead) {
        long tenths = Math.round(ahead.toMillis() / 100.0);
        return (tenths > 0 ? "+" : tenths < 0 ? "\u2212" : "") + format.took(Duration.ofMillis(100 * Math.abs(tenths)));
    }
}
