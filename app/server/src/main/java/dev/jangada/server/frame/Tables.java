package dev.jangada.server.frame;

import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.server.html.Html;
import java.util.stream.Stream;

/** The elements of tables. Parameters of type {@code Object} take any content of {@link Html#tag}. */
public final class Tables {

    private Tables() {}

    /** A table with a header from {@link #columns}. */
    public static Html table(Html columns, Object... rows) {
        return table("", columns, rows);
    }

    /** A table with classes, such as {@code .counts}. */
    public static Html table(String classes, Html columns, Object... rows) {
        return tag("table" + classes, columns, tag("tbody", rows));
    }

    /** The header of a table. A column is a message, or the result of {@link #column}. */
    public static Html columns(Object... columns) {
        return tag(
                "thead",
                tr(Stream.of(columns)
                        .map(column -> column instanceof Message || column instanceof LocalizedMessage
                                ? column("", column)
                                : column)));
    }

    /**
     * The header of a column.
     *
     * @param classes {@code .num} for numbers, {@code .wide} for a column that phones hide, or empty
     */
    public static Html column(String classes, Object name) {
        return tag("th" + classes, attr("scope", "col"), name);
    }

    /** A row. */
    public static Html tr(Object... cells) {
        return tag("tr", cells);
    }

    public static Html rowHead(Object... content) {
        return tag("th", attr("scope", "row"), content);
    }

    /** A cell. */
    public static Html td(Object... content) {
        return tag("td", content);
    }
}
