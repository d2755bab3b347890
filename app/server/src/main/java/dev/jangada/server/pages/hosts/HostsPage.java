package dev.jangada.server.pages.hosts;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.HostsStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusFinding.Area;
import dev.jangada.kube.model.Platform;
import dev.jangada.kubespray.run.ClusterRun;
import dev.jangada.kubespray.run.ClusterRuns;
import dev.jangada.problem.Severity;
import dev.jangada.server.data.CachedValue;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.CheckAgain;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The status of each host, as {@code jangada status} reports it, and the Kubespray runs. */
record HostsPage(ClusterData data, ClusterRuns runs) {

    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(2500);
    private static final int MAX_RUNS = 10;

    /** What concerns hosts; certificates that the API server shows are those of its hosts. */
    private static final Set<Area> OF_HOSTS = Set.of(Area.HOSTS, Area.ETCD, Area.CERTIFICATES);

    Page page(PageContext context) {
        LocaleFormat format = context.format();
        CachedValue.Known<ClusterStatus> known = data.status().since(CheckAgain.earliest(context), STATUS_TIMEOUT);
        RecoveryNote recovery = RecoveryNote.of(data, CheckAgain.earliest(context));
        Html content = content(format, known, recovery.warning());
        boolean isBeingRead = known.isBeingRead() || recovery.isAwaited();
        return Page.liveIf(isBeingRead, "hosts", HostsPageMessage.TITLE, Section.HOSTS, content);
    }

    /**
     * What the page shows.
     *
     * @param recovery warns of a recovery of etcd; what is down was stopped for it, so nothing else is to do
     */
    private Html content(LocaleFormat format, CachedValue.Known<ClusterStatus> known, Optional<Html> recovery) {
        Optional<ClusterStatus> status = known.value();
        Optional<HostsStatus> hosts = status.flatMap(ClusterStatus::hosts);
        if (hosts.isEmpty() && !known.isWhole() && known.problem().isEmpty()) {
            return Html.all(
                    head(Mark.RUN.headline(HostsPageMessage.BEING_ASKED), p(HostsPageMessage.BEING_ASKED_HINT)),
                    recovery,
                    done(format));
        }
        List<HostStatus> all = hosts.map(HostsStatus::hosts).orElse(List.of());
        Optional<Html> unusable =
                hosts.flatMap(HostsStatus::unusable).or(known::problem).map(Sentences::paragraph);
        Optional<Platform> withoutSsh =
                status.flatMap(ClusterStatus::api).flatMap(ApiStatus::platform).filter(Platform::lacksSsh);
        if (all.isEmpty() && unusable.isEmpty() && withoutSsh.isPresent()) {
            return head(
                    h1(HostsPageMessage.NO_HOSTS),
                    p(text(
                            HostsPageMessage.NO_HOSTS_ON_PLATFORM,
                            withoutSsh.get().title(),
                            withoutSsh.get().isManaged() ? 1 : 0)));
        }
        if (all.isEmpty()) {
            return Html.all(
                    head(
                            h1(unusable.isPresent() ? HostsPageMessage.NOT_USABLE : HostsPageMessage.NO_HOSTS),
                            unusable.orElseGet(() -> p(HostsPageMessage.NO_HOSTS_HINT))),
                    recovery,
                    done(format),
                    command(data.commandLine("hosts", "list")));
        }
        List<StatusFinding> findings = status.get().findings().stream()
                .filter(finding -> OF_HOSTS.contains(finding.area()))
                .toList();
        return Html.all(
                headline(format, known, all, findings),
                recovery.orElseGet(() -> findings.isEmpty()
                        ? Html.NONE
                        : section("next", HostsPageMessage.NEXT, FindingList.of(format, findings))),
                sheet("all", HostsPageMessage.TITLE, new HostTable(format, status.get(), known.isWhole()).html(all)),
                done(format),
                command(data.commandLine("status")));
    }

    private static Html headline(
            LocaleFormat format,
            CachedValue.Known<ClusterStatus> known,
            List<HostStatus> all,
            List<StatusFinding> findings) {
        ClusterStatus status = known.value().orElseThrow();
        long answering = all.stream().filter(host -> host.facts().isPresent()).count();
        boolean isAwaited = all.stream().anyMatch(HostStatus::isAwaited);
        long attention = all.stream()
                .filter(host -> host.facts().isPresent() && HostTable.worst(status, host) != Severity.NOTE)
                .count();
        Mark mark = switch (findings.stream()
                .map(StatusFinding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.NOTE)) {
            case NOTE -> answering < all.size() ? Mark.WARN : Mark.OK;
            case WARNING -> Mark.WARN;
            case ERROR -> Mark.BAD;
        };
        return head(
                isAwaited
                        ? Mark.RUN.headline(HostsPageMessage.BEING_ASKED)
                        : mark.headline(text(HostsPageMessage.HEADLINE, answering, all.size(), attention)),
                status.etcd().map(etcd -> p(etcd(etcd))),
                CheckAgain.line(
                        format,
                        Section.HOSTS.address(),
                        known.value().filter(_ -> known.isWhole()).map(ClusterStatus::at),
                        known.isBeingRead()));
    }

    private static Html etcd(EtcdStatus etcd) {
        if (etcd.isSplit()) {
            return text(HostsPageMessage.ETCD_SPLIT);
        }
        if (etcd.isUnknown()) {
            return text(HostsPageMessage.ETCD_UNKNOWN);
        }
        if (etcd.voters() == 0) {
            return text(HostsPageMessage.ETCD_SILENT);
        }
        int members = etcd.size();
        if (etcd.running() < etcd.majority()) {
            return text(HostsPageMessage.ETCD_WITHOUT_MAJORITY, etcd.running(), members);
        }
        boolean isSame =
                etcd.comparison().filter(data -> data.different().isEmpty()).isPresent();
        return text(
                isSame ? HostsPageMessage.ETCD_AGREES : HostsPageMessage.ETCD_UP,
                etcd.running(),
                members,
                etcd.mayFail());
    }

    /** Recoveries and installations. */
    private Html done(LocaleFormat format) {
        return StatePages.part(HostsPageMessage.DONE_WITH_HOSTS, () -> history(format));
    }

    private Html history(LocaleFormat format) {
        List<ClusterRun> newest =
                runs.list().reversed().stream().limit(MAX_RUNS).toList();
        return sheet(
                "runs",
                HostsPageMessage.DONE_WITH_HOSTS,
                p(link(Address.of("hosts", HostPages.RECOVERY), HostsPageMessage.SEE_RECOVERY)),
                newest.isEmpty()
                        ? p(HostsPageMessage.NO_RUNS)
                        : table(
                                columns(
                                        HostsPageMessage.HEAD_WHEN,
                                        HostsPageMessage.HEAD_WHAT,
                                        HostsPageMessage.HEAD_RESULT,
                                        column(".num.wide", HostsPageMessage.HEAD_TOOK)),
                                each(newest, run -> run(format, run))));
    }

    private static Html run(LocaleFormat format, ClusterRun run) {
        Instant begun = run.begun();
        return tr(
                rowHead(link(RunPage.address(run), format.time(begun))),
                td(code("cluster " + run.action()), " ", run.cluster()),
                td(RunPage.state(run)),
                tag("td.num.wide", RunPage.took(format, run).orElse("\u2013")));
    }
}
