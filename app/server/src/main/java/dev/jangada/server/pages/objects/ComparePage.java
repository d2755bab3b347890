package dev.jangada.server.pages.objects;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.textField;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.PageParts.sign;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.DiffListener;
import dev.jangada.kube.model.compare.DiffSummary;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.operations.source.SourceComparison;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourcePair;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.CachedValue;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.LruCache;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Html;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two sources side by side: what is only in one of them, and which fields differ.
 *
 * @param data the cluster
 * @param known what was found last
 */
public record ComparePage(ClusterData data, LruCache<List<String>, CachedValue<Compared>> known)
        implements PageHandler {

    private static final String LEFT = "left";
    private static final String RIGHT = "right";
    private static final int MAX_CACHED_COMPARISONS = 8;
    private static final int UNAVAILABLE = 503;

    /** Compares with the cluster and its backups. */
    public ComparePage(ClusterData data) {
        this(data, new LruCache<>(MAX_CACHED_COMPARISONS));
    }

    /** @param nowhere the namespaces that the user has named, and that neither side has */
    record Compared(DiffSummary summary, Differences found, List<String> nowhere) {}

    @Override
    public Optional<Page> page(PageContext context) {
        LocaleFormat format = context.format();
        var sources = new SourceChoice(format, data);
        String left = chosen(context, LEFT, sources.newest().orElse(SourceName.LIVE));
        String right = chosen(context, RIGHT, SourceName.LIVE);
        String namespace = context.request().parameter(ObjectAddress.NAMESPACE).strip();
        if (!data.has(left) || !data.has(right)) {
            return Optional.empty();
        }
        boolean isAsked = !context.request().parameter(LEFT).isEmpty();
        Html form = searchForm(format, sources, left, right, namespace);
        Html title = text(ObjectsPageMessage.COMPARE);
        if (!isAsked) {
            return Optional.of(Page.of(
                    title,
                    Section.COMPARE,
                    head(h1(title), p(ObjectsPageMessage.COMPARE_HINT)),
                    form,
                    sources.unread()));
        }
        Compared compared;
        try {
            compared = compared(left, right, namespace);
        } catch (Problem problem) {
            // With the form, to choose something else.
            return Optional.of(Page.of(title, Section.COMPARE, head(h1(title)), form, StatePages.notShown(problem))
                    .withStatus(UNAVAILABLE));
        }
        DiffSummary summary = compared.summary();
        List<Html> omissions = omissions(compared, patterns(namespace), sources.label(left), sources.label(right));
        return Optional.of(Page.of(
                title,
                Section.COMPARE,
                head(
                        headline(summary, omissions.isEmpty()),
                        p(text(ObjectsPageMessage.COMPARED, sources.label(left), sources.label(right)))),
                form,
                when(
                        !omissions.isEmpty(),
                        Note.WARN.section(
                                "gaps", ObjectsPageMessage.NOT_COMPARED, bullets(omissions, omission -> omission))),
                compared.found().html(sources),
                command(
                        patterns(namespace).isEmpty()
                                ? data.commandLine("diff", left, right)
                                : data.commandLine(
                                        "diff",
                                        left,
                                        right,
                                        "-n",
                                        patterns(namespace).stream()
                                                .map(Glob::toString)
                                                .collect(Collectors.joining(","))))));
    }

    private Compared compared(String left, String right, String namespace) {
        boolean mayHaveChanged = left.equals(SourceName.LIVE) || right.equals(SourceName.LIVE);
        return known.get(
                        List.of(left, right, namespace),
                        () -> data.ofWholeSources(() -> compare(left, right, namespace)))
                .require(mayHaveChanged ? data.clock().instant() : Instant.EPOCH);
    }

    private Compared compare(String left, String right, String namespace) {
        var found = new Differences(left, right);
        try (SourcePair both = data.sources().openBoth(SourceName.parse(left), SourceName.parse(right))) {
            Selection selection = Selection.ALL.withNamespaces(patterns(namespace), List.of());
            DiffSummary summary = SourceComparison.run(
                    both.before(),
                    both.after(),
                    SourceComparison.options(both.before(), both.after(), selection, false, Optional.empty()),
                    found);
            return new Compared(
                    summary,
                    found,
                    ObjectSource.namespacesNowhere(selection.namespaces(), List.of(both.before(), both.after())));
        }
    }

    private static String chosen(PageContext context, String parameter, String usual) {
        String wanted = context.request().parameter(parameter);
        return wanted.isEmpty() ? usual : wanted;
    }

    private static Html searchForm(
            LocaleFormat format, SourceChoice sources, String left, String right, String namespace) {
        return tag(
                "form.search.sheet",
                attr("action", Section.COMPARE.address()),
                sources.field(LEFT, ObjectsPageMessage.LEFT, left),
                sources.field(RIGHT, ObjectsPageMessage.RIGHT, right),
                textField(
                        ObjectAddress.NAMESPACE,
                        ObjectsPageMessage.NAMESPACE,
                        namespace,
                        format.text(ObjectsPageMessage.ALL)),
                p(tag("button.main", ObjectsPageMessage.COMPARE)));
    }

    /** As after {@code -n}. */
    private static List<Glob> patterns(String namespaces) {
        return Stream.of(namespaces.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(Glob::of)
                .toList();
    }

    private static Html headline(DiffSummary summary, boolean isAllCompared) {
        if (!summary.isSame()) {
            return h1(text(
                    ObjectsPageMessage.DIFFERENCES,
                    summary.changed(),
                    summary.removed(),
                    summary.added(),
                    summary.same()));
        }
        if (summary.same() == 0) {
            return Mark.WARN.headline(ObjectsPageMessage.NOTHING_COMPARED);
        }
        return h1(text(
                isAllCompared ? ObjectsPageMessage.NO_DIFFERENCE : ObjectsPageMessage.PARTLY_COMPARED, summary.same()));
    }

    /** Why objects that the user has asked for were not compared. */
    private static List<Html> omissions(Compared compared, List<Glob> namespaces, String left, String right) {
        DiffSummary summary = compared.summary();
        return Stream.of(
                        compared.nowhere().stream().map(name -> text(ObjectsPageMessage.NO_SUCH_NAMESPACE, name)),
                        omissions(summary.before(), namespaces, left),
                        omissions(summary.after(), namespaces, right),
                        Stream.of(text(ObjectsPageMessage.OTHER_VERSIONS, summary.notComparable()))
                                .filter(_ -> summary.notComparable() != 0))
                .flatMap(some -> some)
                .toList();
    }

    private static Stream<Html> omissions(DiffSummary.Side side, List<Glob> namespaces, String label) {
        Selection has = side.selection();
        boolean hasAll = namespaces.isEmpty() || !namespaces.stream().allMatch(Glob::isLiteral)
                ? has.isAll()
                : has.withNamespaces(List.of(), List.of())
                                .withClusterScoped(true)
                                .isAll()
                        && namespaces.stream().map(Glob::toString).allMatch(has::wantsNamespace);
        return Stream.concat(
                Stream.of(text(ObjectsPageMessage.HAS_SELECTION, label)).filter(_ -> !hasAll),
                side.gaps().stream().map(gap -> Html.all(gap.name(), ": ", gap.problem())));
    }

    /** Collects the differences that a page can show; of the others only the number is known. */
    static final class Differences implements DiffListener {

        private static final int MAX_CHANGED = 50;
        private static final int MAX_NAMES = 300;

        /** An object in one of the two sources. */
        private record Named(ObjectAddress address, String label) {}

        /** An object that both sides have. */
        private record Changed(Named object, FieldTable fields) {}

        private final String left;
        private final String right;
        private final List<Changed> changed = new ArrayList<>();
        private final List<Named> removed = new ArrayList<>();
        private final List<Named> added = new ArrayList<>();
        private int moreChanged;
        private int moreRemoved;
        private int moreAdded;
        private @Nullable ResourceKind kind;

        Differences(String left, String right) {
            this.left = left;
            this.right = right;
        }

        @Override
        public void onKind(ResourceKind next) {
            kind = next;
        }

        @Override
        public void onAdded(KubeObject object) {
            if (added.size() < MAX_NAMES) {
                added.add(named(right, object.key()));
            } else {
                moreAdded++;
            }
        }

        @Override
        public void onRemoved(KubeObject object) {
            if (removed.size() < MAX_NAMES) {
                removed.add(named(left, object.key()));
            } else {
                moreRemoved++;
            }
        }

        @Override
        public void onChanged(ObjectDiff diff) {
            if (changed.size() < MAX_CHANGED) {
                changed.add(new Changed(named(left, diff.key()), FieldTable.of(diff.changes())));
            } else {
                moreChanged++;
            }
        }

        private Named named(String source, ObjectKey key) {
            String resource = kind == null ? key.groupKind().kind() : kind.resourceName();
            return new Named(new ObjectAddress(source, resource, key.namespace(), key.name()), label(key));
        }

        private static String label(ObjectKey key) {
            return key.groupKind().kind() + " " + (key.namespace().isEmpty() ? "" : key.namespace() + "/") + key.name();
        }

        Html html(SourceChoice sources) {
            String first = sources.label(left);
            String second = sources.label(right);
            var parts = new ArrayList<Html>();
            for (Changed one : changed) {
                parts.add(tag(
                        "section.sheet",
                        tag(
                                "h2",
                                sign("change", "~"),
                                " ",
                                link(
                                        one.object().address().history(),
                                        one.object().label())),
                        one.fields().html(first, second)));
            }
            if (moreChanged > 0) {
                parts.add(p(text(ObjectsPageMessage.MORE_CHANGED, moreChanged)));
            }
            if (!removed.isEmpty() || !added.isEmpty()) {
                parts.add(tag(
                        "div.row",
                        side("gone", text(ObjectsPageMessage.ONLY_IN, first), removed, moreRemoved),
                        side("new", text(ObjectsPageMessage.ONLY_IN, second), added, moreAdded)));
            }
            return Html.all(parts);
        }

        private static Html side(String id, Html heading, List<Named> objects, int more) {
            if (objects.isEmpty()) {
                return Html.NONE;
            }
            return sheet(
                    id,
                    heading,
                    bullets(objects, one -> link(one.address().yaml(), one.label())),
                    when(more != 0, p(text(ObjectsPageMessage.MORE_NAMED, more))));
        }
    }
}
