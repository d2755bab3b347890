package dev.jangada.server.pages.fleet;

import static dev.jangada.server.frame.Forms.hidden;
import static dev.jangada.server.frame.Forms.textField;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.operations.fleet.Health;
import dev.jangada.operations.fleet.MemberStatus;
import dev.jangada.operations.fleet.Overview;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.server.data.FleetData;
import dev.jangada.server.data.ServedFleet;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clusters that a user may see, worst first, with filters by name and state. */
public final class FleetPage {

    /** The first segment of the addresses of all clusters. */
    public static final String CLUSTERS = "clusters";

    private static final String NAME = "name";
    private static final String STATE = "state";
    private static final String PAGE = "page";
    private static final int ROWS_PER_PAGE = 100;
    private static final int OK = 200;

    /** Clusters that take longer appear when the page updates itself. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    /** An older row is not shown while it is read again: nobody may have looked for hours. */
    private static final Duration MAX_ROW_AGE = FleetData.STATUS_TTL.multipliedBy(2);

    private final PageContext context;
    private final LocaleFormat format;
    private final Overview overview;
    private final List<String> pending;
    private final String name;
    private final String state;

    private FleetPage(PageContext context, FleetData.View view) {
        this.context = context;
        this.format = context.format();
        this.overview = view.overview();
        this.pending = view.pending();
        this.name = context.request().parameter(NAME).strip();
        this.state = context.request().parameter(STATE);
    }

    /**
     * Creates the page.
     *
     * @param isVisible whether the user has a role in the cluster with a name
     * @param seesAll whether the user has a role in all clusters, and so may see the names of skipped files
     * @throws dev.jangada.problem.Problem if the fleet directory cannot be read
     */
    public static Page of(
            PageContext context, ServedFleet served, FleetData data, Predicate<String> isVisible, boolean seesAll) {
        FleetData.View view =
                data.view(isVisible, READ_TIMEOUT, context.format().now().minus(MAX_ROW_AGE));
        boolean isLive = !view.pending().isEmpty();
        Html content = new FleetPage(context, view)
                .content(served, seesAll ? served.fleet().skipped() : List.of());
        return new Page(
                OK,
                text(FleetPageMessage.TITLE),
                Optional.empty(),
                isLive ? tag("div#fleet.parts", attr("data-live"), content) : content,
                isLive);
    }

    private Html content(ServedFleet served, List<LocalizedMessage> skipped) {
        Html warnings = when(
                !skipped.isEmpty(),
                Note.WARN.section("skipped", FleetPageMessage.SKIPPED, Html.each(skipped, warning -> p(warning))));
        int total = overview.clusters().size() + pending.size();
        if (total == 0) {
            return Html.all(head(h1(FleetPageMessage.NO_CLUSTERS), p(FleetPageMessage.NO_CLUSTERS_HINT)), warnings);
        }
        int unauthenticated = overview.unauthenticated().size();
        return Html.all(
                head(headline(total), checked()),
                warnings,
                when(total > 1, filters(total)),
                clusters(served),
                when(
                        unauthenticated > 0,
                        Note.PLAIN.paragraph(text(FleetPageMessage.NOT_AUTHENTICATED, unauthenticated))),
                command(served.statusCommand()));
    }

    private Html headline(int total) {
        Health worst = overview.health();
        if (worst == Health.OK) {
            return pending.isEmpty()
                    ? Mark.OK.headline(text(FleetPageMessage.ALL_HEALTHY, total))
                    : Mark.RUN.headline(text(FleetPageMessage.READING, pending.size()));
        }
        long affected = overview.clusters().size() - overview.count(Health.OK);
        return FleetTable.mark(worst).headline(text(FleetPageMessage.WITH_PROBLEMS, affected, total));
    }

    private Html checked() {
        Optional<Instant> oldest =
                overview.clusters().stream().map(MemberStatus::at).min(Comparator.naturalOrder());
        return tag(
                "p.quiet",
                oldest.map(at -> text(FleetPageMessage.CHECKED, format.moment(at), FleetData.STATUS_TTL.toMinutes())));
    }

    private Html filters(int total) {
        return Html.all(
                tag(
                        "nav",
                        attr("aria-label", format.text(FleetPageMessage.HEAD_STATE)),
                        tag(
                                "ul.filters",
                                filter("", text(FleetPageMessage.ALL), total),
                                Stream.of(Health.values())
                                        .filter(health -> overview.count(health) > 0)
                                        .map(health -> filter(
                                                health.code(), FleetTable.state(health), overview.count(health))))),
                tag(
                        "form.search.short",
                        attr("role", "search"),
                        attr("action", Address.of()),
                        when(!state.isEmpty(), hidden(STATE, state)),
                        textField(NAME, FleetPageMessage.NAME, name, "prod"),
                        p(tag("button", FleetPageMessage.FILTER))));
    }

    private Html filter(String code, Html label, long count) {
        return tag(
                "li",
                tag(
                        "a",
                        attr("href", Address.of().with(STATE, code)),
                        Optional.of(attr("aria-current", "true")).filter(_ -> code.equals(state)),
                        label,
                        " ",
                        tag("b", format.number(count))));
    }

    private boolean hasName(String cluster) {
        return cluster.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT));
    }

    /** Clusters that are still being read come last, so that they can be entered already. */
    private Html clusters(ServedFleet served) {
        List<MemberStatus> known = overview.clusters().stream()
                .filter(row -> hasName(row.name())
                        && (state.isEmpty() || row.health().code().equals(state)))
                .toList();
        List<String> unread = pending.stream()
                .filter(cluster -> state.isEmpty() && hasName(cluster))
                .toList();
        int count = known.size() + unread.size();
        if (count == 0) {
            return Note.PLAIN.paragraph(
                    Html.all(FleetPageMessage.NO_MATCH, " ", link(Address.of(), FleetPageMessage.SHOW_ALL)));
        }
        String asked = context.request().parameter(PAGE);
        int pages = Math.ceilDiv(count, ROWS_PER_PAGE);
        int page = Math.clamp(asked.matches("\\d{1,9}") ? Long.parseLong(asked) : 1, 1, pages);
        int from = (page - 1) * ROWS_PER_PAGE;
        int to = Math.min(count, from + ROWS_PER_PAGE);
        var table = new FleetTable(format, served);
        return tag(
                "section.sheet",
                attr("aria-label", format.text(FleetPageMessage.TITLE)),
                table.html(IntStream.range(from, to)
                        .mapToObj(i -> i < known.size()
                                ? table.row(known.get(i))
                                : table.pendingRow(unread.get(i - known.size())))),
                when(
                        pages > 1,
                        tag(
                                "p.actions",
                                tag("span.quiet", text(FleetPageMessage.ROWS, from + 1, to, count)),
                                when(page > 1, button(page(page - 1), FleetPageMessage.PREVIOUS)),
                                when(page < pages, button(page(page + 1), FleetPageMessage.NEXT)))));
    }

    private Address page(int number) {
        return Address.of().with(STATE, state).with(NAME, name).with(PAGE, Integer.toString(number));
    }
}
