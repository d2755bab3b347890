package dev.jangada.server.pages.objects;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sign;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.compare.ChangeExcerpt;
import dev.jangada.operations.source.HistoryEntry;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.LiveObject;
import dev.jangada.server.data.NowInCluster;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.html.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The states of an object, the newest first, beginning with the cluster: what changed in each, who changed it, and the way back. */
final class HistoryTable {

    private static final int MAX_FIELDS = 20;
    private static final int VALUE_WIDTH = 160;

    /**
     * A stored state.
     *
     * @param source the backup or revision that has it; empty if it cannot be restored
     * @param heading the head of its row
     * @param summary what happened, for a state without changed fields
     */
    record State(Optional<String> source, Html heading, HistoryEntry entry, ObjectsPageMessage summary) {}

    private final PageContext context;
    private final LocaleFormat format;
    private final ObjectAddress address;
    private final List<State> states;
    private final LiveObject live;

    /**
     * Looks the object up in the cluster.
     *
     * @param states the oldest first
     */
    HistoryTable(PageContext context, ClusterData data, ObjectAddress address, List<State> states) {
        this.context = context;
        this.format = context.format();
        this.address = address;
        this.states = states;
        this.live = LiveObject.find(
                data,
                address.kind(),
                address.namespace(),
                address.name(),
                lastStored().flatMap(state -> state.entry().object()));
    }

    /** The kind of the object; empty if neither the cluster nor any state has the object. */
    Optional<String> kind() {
        return lastStored()
                .flatMap(state -> state.entry().object())
                .or(live::object)
                .map(KubeObject::kind);
    }

    private Optional<State> lastStored() {
        return states.reversed().stream()
                .filter(state -> state.entry().object().isPresent())
                .findFirst();
    }

    Html html(ObjectsPageMessage firstColumn) {
        var rows = new ArrayList<>(List.of(liveRow()));
        states.reversed().forEach(state -> rows.add(row(state)));
        return tag("div.sheet", table(".history", columns(firstColumn, ObjectsPageMessage.HEAD_WHAT), rows));
    }

    private Html liveRow() {
        String now = format.text(ObjectsPageMessage.CLUSTER_NOW);
        return tr(
                rowHead(
                        live.object().isPresent()
                                ? link(address.in(SourceName.LIVE).yaml(), now)
                                : now),
                td(live.problem().map(this::unknown).orElseGet(this::liveChanges)));
    }

    private Html unknown(Problem problem) {
        return Html.all(p(ObjectsPage.state(NowInCluster.UNKNOWN)), tag("p.quiet.small", problem));
    }

    private Html liveChanges() {
        Optional<State> newest = states.isEmpty() ? Optional.empty() : Optional.of(states.getLast());
        Optional<KubeObject> stored = newest.flatMap(state -> state.entry().object());
        if (live.object().isEmpty()) {
            return stored.isEmpty()
                    ? p(ObjectsPage.state(NowInCluster.GONE))
                    : Html.all(
                            p(Mark.NONE.with(ObjectsPageMessage.DELETED_SINCE)),
                            tag("p.quiet.small", ObjectsPageMessage.DELETER_UNKNOWN));
        }
        KubeObject object = live.object().get();
        Html terminating = object.tree().at("/metadata/deletionTimestamp").isTextual()
                ? p(Mark.WARN.with(ObjectsPageMessage.TERMINATING))
                : Html.NONE;
        if (stored.isEmpty()) {
            return Html.all(
                    terminating,
                    summary("add", ObjectsPageMessage.NOT_STORED),
                    lastWriter(HistoryEntry.Writer.last(object)));
        }
        NowInCluster state = live.comparedTo(stored.get());
        return Html.all(
                terminating,
                switch (state) {
                    case DIFFERS ->
                        Html.all(
                                p(Mark.PARTIAL.with(ObjectsPageMessage.CHANGED_SINCE)),
                                changes(HistoryEntry.between(stored.get(), object)));
                    case SAME -> p(Mark.OK.with(ObjectsPageMessage.UNCHANGED_SINCE));
                    case GONE, UNKNOWN -> p(Mark.UNKNOWN.with(ObjectsPageMessage.OTHER_VERSION));
                });
    }

    private Html row(State state) {
        HistoryEntry entry = state.entry();
        String sign = switch (entry.what()) {
            case CREATED, OLDEST, OLDEST_READABLE -> "add";
            case CHANGED -> "change";
            case DELETED, UNREADABLE -> "delete";
        };
        return tr(
                rowHead(state.heading()),
                td(
                        entry.changes().isEmpty()
                                ? Html.all(summary(sign, state.summary()), lastWriter(entry.writer()))
                                : changes(entry),
                        restoreButton(state)));
    }

    private Html restoreButton(State state) {
        HistoryEntry entry = state.entry();
        boolean isNewest = lastStored().filter(state::equals).isPresent();
        boolean isLikePrevious =
                entry.what() == HistoryEntry.What.CHANGED && entry.changes().isEmpty();
        if (entry.object().isEmpty() || state.source().isEmpty() || (isLikePrevious && !isNewest)) {
            return Html.NONE;
        }
        NowInCluster now = live.comparedTo(entry.object().get());
        return when(
                now != NowInCluster.SAME,
                tag(
                        "div.actions",
                        RestoreButton.of(context, address.in(state.source().get()), now, isNewest ? ".main" : "")));
    }

    private Html summary(String cssClass, ObjectsPageMessage text) {
        String symbol = switch (cssClass) {
            case "add" -> "+";
            case "change" -> "~";
            default -> "\u2212";
        };
        return p(sign(cssClass, symbol), " ", text);
    }

    private Html changes(HistoryEntry entry) {
        List<HistoryEntry.Change> changes = entry.changes();
        return Html.all(
                tag("ul.changes", changes.stream().limit(MAX_FIELDS).map(this::change)),
                when(
                        changes.size() > MAX_FIELDS,
                        p(text(ObjectsPageMessage.MORE_FIELDS, changes.size() - MAX_FIELDS))));
    }

    private Html change(HistoryEntry.Change change) {
        ChangeExcerpt excerpt = ChangeExcerpt.of(change.field(), VALUE_WIDTH);
        return tag(
                "li",
                ChangedValue.of(excerpt.path(), excerpt.before(), excerpt.after(), excerpt.lines()),
                when(excerpt.masked(), " ", FieldTable.maskedNote()),
                change.managers().isEmpty()
                        ? tag("p.quiet.small", ObjectsPageMessage.MANAGER_UNKNOWN)
                        : change.managers().stream()
                                .map(manager -> writer(ObjectsPageMessage.SET_BY, manager))
                                .toList());
    }

    private Html lastWriter(Optional<HistoryEntry.Writer> writer) {
        return writer.map(last -> writer(ObjectsPageMessage.LAST_WRITTEN_BY, last))
                .orElse(Html.NONE);
    }

    private Html writer(ObjectsPageMessage role, HistoryEntry.Writer writer) {
        return tag(
                "p.quiet.small",
                text(role, writer.name()),
                writer.time().map(time -> Html.all(", ", format.time(time))));
    }
}
