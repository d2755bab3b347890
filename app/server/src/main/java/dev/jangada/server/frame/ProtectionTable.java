package dev.jangada.server.frame;

import static dev.jangada.server.html.Html.all;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;

import dev.jangada.backup.protection.CopyRow;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What protects a cluster, what would be lost now, and the next steps.
 *
 * @param command writes words as a command line for the cluster
 */
public record ProtectionTable(LocaleFormat format, Protection protection, Function<String[], String> command) {

    /** The ID of the section on the overview. */
    public static final String ID = "protection";

    /** A layer that is off is gray: it is the user's choice, but never looks good. */
    public static Mark mark(State state) {
        return switch (state) {
            case ON -> Mark.OK;
            case OFF -> Mark.GONE;
            case FAILING -> Mark.BAD;
            case UNKNOWN -> Mark.UNKNOWN;
        };
    }

    /** @param hasLinks whether the layers lead to their pages, which only the pages of a cluster can do */
    public Html html(boolean hasLinks) {
        return Tables.table(
                ".stacked.protection",
                Tables.columns(Protection.columns().stream()
                        .map(title -> Tables.column("", title))
                        .toArray()),
                protection.rows().stream()
                        .flatMap(row -> Stream.concat(
                                Stream.of(row(row, hasLinks)),
                                protection.copies().stream()
                                        .filter(_ -> row.layer() == Layer.SECOND_COPY)
                                        .map(this::row))));
    }

    private Html row(CopyRow copy) {
        return Tables.tr(
                Tables.rowHead(tag("span.small", "– ", copy.name())),
                Tables.td(mark(copy.state()).with(copy.state().title())),
                Tables.td(tag("span.narrow", Protection.columns().get(2), ": "), copy.loss(format.now())),
                Tables.td());
    }

    private Html row(Protection.Row row, boolean hasLinks) {
        // The name etcd is never capitalized.
        String title = row.layer() == Layer.ETCD
                ? format.text(row.layer().title())
                : format.beginning(row.layer().title().message());
        boolean isPartial = row.state() == State.ON
                && row.count().filter(count -> count.covered() < count.total()).isPresent();
        return Tables.tr(
                Tables.rowHead(page(row.layer())
                        .filter(_ -> hasLinks)
                        .map(section -> link(section.address(), title))
                        .orElseGet(() -> all(title))),
                Tables.td(
                        (isPartial ? Mark.PARTIAL : mark(row.state()))
                                .with(row.state().title()),
                        row.detail().map(detail -> tag("span.small", " (", detail, ")"))),
                Tables.td(tag("span.narrow", Protection.columns().get(2), ": "), row.loss(format.now())),
                Tables.td(row.next(command)
                        .map(step -> Sentences.paragraph(format.capitalized(step.in(format.locale()))))));
    }

    private static Optional<Section> page(Layer layer) {
        return switch (layer) {
            case OBJECTS -> Optional.of(Section.OBJECTS);
            case ETCD, VERIFICATION -> Optional.of(Section.BACKUPS);
            case HOST_FILES -> Optional.of(Section.HOSTS);
            case VOLUMES -> Optional.of(Section.VOLUMES);
            case CONTINUOUS_BACKUP -> Optional.of(Section.CHANGES);
            case DRILL -> Optional.of(Section.DRILLS);
            case IMAGES, SCHEDULE, SECOND_COPY, OBJECT_LOCK, NOTIFICATIONS -> Optional.empty();
        };
    }

    /** The names of some layers in a line. */
    public static String names(LocaleFormat format, List<Layer> layers) {
        return layers.stream().map(layer -> format.text(layer.title())).collect(Collectors.joining(", "));
    }
}
