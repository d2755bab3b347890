package dev.jangada.server.pages.fleet;

import static dev.jangada.server.frame.PageParts.details;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.operations.fleet.Health;
import dev.jangada.operations.fleet.MemberStatus;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.server.data.ServedFleet;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.ProtectionTable;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of the fleet overview. The findings of a cluster follow in a row of their own. */
record FleetTable(LocaleFormat format, ServedFleet served) {

    /** The columns after the name. */
    private static final String FACT_COLUMNS = "5";

    /** An unreadable status has its own shape, but is red too: the cluster may have had no backup for weeks. */
    static Mark mark(Health health) {
        return switch (health) {
            case DOWN -> Mark.BAD;
            case UNKNOWN -> Mark.NONE;
            case DEGRADED -> Mark.WARN;
            case OK -> Mark.OK;
        };
    }

    static Html state(Health health) {
        return mark(health)
                .with(
                        switch (health) {
                            case DOWN -> FleetPageMessage.STATE_DOWN;
                            case UNKNOWN -> FleetPageMessage.STATE_UNKNOWN;
                            case DEGRADED -> FleetPageMessage.STATE_DEGRADED;
                            case OK -> FleetPageMessage.STATE_OK;
                        });
    }

    Html html(Stream<Html> rows) {
        return table(
                ".fleet",
                columns(
                        FleetPageMessage.HEAD_CLUSTER,
                        FleetPageMessage.HEAD_STATE,
                        FleetPageMessage.HEAD_BACKUP,
                        column(".wide", FleetPageMessage.HEAD_PROTECTION),
                        column(".wide", FleetPageMessage.HEAD_CERTIFICATE),
                        column(".wide", FleetPageMessage.HEAD_VERSIONS)),
                rows);
    }

    Html row(MemberStatus cluster) {
        boolean isListed = cluster.document().flatMap(StatusDocument::backups).isPresent();
        Html none = quiet(isListed ? FleetPageMessage.NEVER : FleetPageMessage.NOT_KNOWN);
        Html unknown = quiet(FleetPageMessage.NOT_KNOWN);
        Protection protection = cluster.protection();
        boolean isReported =
                protection.layers(State.UNKNOWN).size() < protection.rows().size();
        return Html.all(
                tr(
                        name(cluster.name()),
                        td(state(cluster.health())),
                        td(cluster.lastGoodBackup().map(format::time).orElse(none)),
                        tag("td.wide", isReported ? summary(protection) : unknown),
                        tag(
                                "td.wide",
                                cluster.certificateExpiry().map(this::day).orElse(unknown)),
                        tag(
                                "td.wide",
                                cluster.kubernetesVersion().map(version -> tag("p", "Kubernetes " + version)),
                                cluster.jangadaVersion()
                                        .map(version -> tag("p.quiet", "Jangada " + version))
                                        .orElse(unknown))),
                when(
                        !cluster.findings().isEmpty() || isReported,
                        tag(
                                "tr.findings",
                                tag("td.wide"),
                                td(
                                        attr("colspan", FACT_COLUMNS),
                                        each(cluster.findings(), finding -> tag("p", finding.sentence())),
                                        when(
                                                isReported,
                                                details(
                                                        false,
                                                        FleetPageMessage.SHOW_PROTECTION,
                                                        new ProtectionTable(
                                                                        format,
                                                                        protection,
                                                                        words ->
                                                                                served.command(cluster.member(), words))
                                                                .html(false)))))));
    }

    Html pendingRow(String cluster) {
        return tr(name(cluster), td(attr("colspan", FACT_COLUMNS), Mark.WAIT.with(FleetPageMessage.STATE_PENDING)));
    }

    private static Html name(String cluster) {
        return rowHead(link(Address.of(FleetPage.CLUSTERS, cluster, ""), cluster));
    }

    /** Names what fails, and counts the rest. */
    private Html summary(Protection protection) {
        List<Layer> failing = protection.layers(State.FAILING);
        String others = Stream.of(State.ON, State.OFF, State.UNKNOWN)
                .filter(state -> !protection.layers(state).isEmpty())
                .map(state -> format.text(state.title()) + ": "
                        + protection.layers(state).size())
                .collect(Collectors.joining(" · "));
        return Html.all(
                when(
                        !failing.isEmpty(),
                        tag(
                                "p",
                                Mark.BAD.with(format.text(State.FAILING.title()) + ": "
                                        + ProtectionTable.names(format, failing)))),
                tag("p", others));
    }

    private Html day(Instant time) {
        return Html.all(format.shortDay(format.day(time)));
    }

    private static Html quiet(FleetPageMessage text) {
        return tag("span.quiet", text);
    }
}
