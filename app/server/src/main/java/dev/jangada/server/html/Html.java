package dev.jangada.server.html;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a page. It is built from elements, attributes and texts, never from a string of markup: whatever a string holds is shown as
 * text, so there is no escaping to forget. Messages are translated when the {@link #document} is written.
 *
 * {@snippet :
 * tag("p.quiet", "Namespace ", tag("b", name), " of ", link(Address.of("backups", id), "this backup"))
 * }
 */
public final class Html {

    /** Nothing. */
    public static final Html NONE = new Html(List.of());

    /** The element, then {@code #id}, then {@code .class} any number of times. */
    private static final Pattern SELECTOR = Pattern.compile("([a-z][a-z0-9]*)(?:#([\\w-]+))?((?:\\.[\\w-]+)*)");

    private static final Set<String> WITHOUT_END = Set.of("br", "input", "link", "meta");

    /** Controls, and characters that turn the direction of the text after them. */
    private static final Pattern UNSEEN = Pattern.compile(
            "[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069]");

    /** Marks where {@link #document} inserts the path prefix. No text can contain it, because it is one of {@link #UNSEEN}. */
    static final String PATH_PREFIX = "\0";

    /** As {@link #PATH_PREFIX}, for {@link Address#ROOT}. */
    static final String ROOT_PREFIX = "\1";

    private static final ScopedValue<Predicate<Address>> IS_CLOSED = ScopedValue.newInstance();

    /** Each part appends its markup in a language. */
    private final List<BiConsumer<StringBuilder, Locale>> parts;

    private Html(List<BiConsumer<StringBuilder, Locale>> parts) {
        this.parts = parts;
    }

    /**
     * An element.
     *
     * @param selector the name of the element with its id and classes, as in CSS: {@code section#next.sheet}
     * @param content attributes and what is in it, in order: {@link Attribute}, {@link Html}, strings, a {@link Message} without
     *     arguments, a {@link LocalizedMessage}, a {@link Problem}, and optionals, arrays, collections or streams of these
     */
    public static Html tag(String selector, Object... content) {
        Matcher parts = SELECTOR.matcher(selector);
        if (!parts.matches()) {
            throw new IllegalArgumentException(selector);
        }
        String name = parts.group(1);
        var head = new StringBuilder("<").append(name);
        if (parts.group(2) != null) {
            head.append(" id=\"").append(parts.group(2)).append('"');
        }
        if (!parts.group(3).isEmpty()) {
            head.append(" class=\"")
                    .append(parts.group(3).substring(1).replace('.', ' '))
                    .append('"');
        }
        var inside = new ArrayList<BiConsumer<StringBuilder, Locale>>();
        add(head, inside, content);
        var within = new Html(List.copyOf(inside));
        inside.addFirst((out, _) -> out.append(head).append('>'));
        if (!WITHOUT_END.contains(name)) {
            inside.add((out, _) -> out.append("</").append(name).append('>'));
        }
        var element = new Html(inside);
        return name.equals("a") ? element.unlessClosed(content, selector.contains(".button") ? NONE : within) : element;
    }

    private Html unlessClosed(Object[] content, Html otherwise) {
        Optional<Address> target = Stream.of(content)
                .flatMap(each -> each instanceof Attribute attribute ? attribute.address().stream() : Stream.empty())
                .findFirst();
        return localized(
                _ -> IS_CLOSED.isBound() && target.filter(IS_CLOSED.get()).isPresent() ? otherwise : this);
    }

    /** This piece without links to some addresses: they become text, or disappear if they look like buttons. */
    public Html withoutLinksTo(Predicate<Address> isClosed) {
        return new Html(
                List.of((out, locale) -> ScopedValue.where(IS_CLOSED, isClosed).run(() -> appendTo(out, locale))));
    }

    /** Several pieces, one after the other. */
    public static Html all(Object... content) {
        var inside = new ArrayList<BiConsumer<StringBuilder, Locale>>();
        add(new StringBuilder(), inside, content);
        return new Html(inside);
    }

    /** A piece for each item. */
    public static <T> Html each(Collection<T> items, Function<? super T, ?> piece) {
        return all(items.stream().map(piece));
    }

    /** The content if a condition holds, else nothing. The content is evaluated in both cases. */
    public static Html when(boolean condition, Object... content) {
        return condition ? all(content) : NONE;
    }

    /** A message with its arguments, as text. */
    public static Html text(Message message, @Nullable Object... arguments) {
        return localized(locale -> all(LocalizedMessage.of(message, arguments).in(locale)));
    }

    /** A piece that depends on the language of the document. */
    public static Html localized(Function<Locale, Html> piece) {
        return new Html(List.of((out, locale) -> piece.apply(locale).appendTo(out, locale)));
    }

    private static void add(StringBuilder head, List<BiConsumer<StringBuilder, Locale>> inside, Object... content) {
        for (Object each : content) {
            switch (each) {
                case Attribute attribute -> attribute.addTo(head);
                case Html html -> inside.add(html::appendTo);
                case String text -> inside.add((out, _) -> out.append(escaped(text)));
                case Message message -> inside.add((out, locale) -> out.append(escaped(message.in(locale))));
                case Problem problem -> inside.add((out, locale) -> out.append(escaped(problem.in(locale))));
                case LocalizedMessage message -> inside.add((out, locale) -> out.append(escaped(message.in(locale))));
                case Object[] several -> add(head, inside, several);
                case Optional<?> some -> some.ifPresent(one -> add(head, inside, one));
                case Iterable<?> several -> several.forEach(one -> add(head, inside, one));
                case Stream<?> several -> several.forEachOrdered(one -> add(head, inside, one));
                // Numbers and times have to be written for a language first.
                default -> throw new IllegalArgumentException(each.getClass().getName());
            }
        }
    }

    private void appendTo(StringBuilder out, Locale locale) {
        parts.forEach(part -> part.accept(out, locale));
    }

    public static Html link(Address to, Object... content) {
        return tag("a", Attribute.attr("href", to), all(content));
    }

    /** Makes text of any string, also within a quoted attribute. */
    static String escaped(String text) {
        var escaped = new StringBuilder(text.length() + 16);
        String seen = UNSEEN.matcher(text).replaceAll("\ufffd");
        for (int i = 0; i < seen.length(); i++) {
            char c = seen.charAt(i);
            switch (c) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\'' -> escaped.append("&#39;");
                default -> escaped.append(c);
            }
        }
        return escaped.toString();
    }

    /**
     * The whole document, as it is sent.
     *
     * @param rootPrefix the path below which a reverse proxy serves the pages, such as {@code /jangada}; empty for none
     * @param clusterPrefix the path of a cluster below that, in a fleet; otherwise empty
     */
    public String document(String rootPrefix, String clusterPrefix, Locale locale) {
        return "<!doctype html>\n" + markup(rootPrefix, clusterPrefix, locale);
    }

    private String markup(String rootPrefix, String clusterPrefix, Locale locale) {
        var out = new StringBuilder();
        appendTo(out, locale);
        return out.toString()
                .replace(PATH_PREFIX, escaped(rootPrefix + clusterPrefix))
                .replace(ROOT_PREFIX, escaped(rootPrefix));
    }

    /** The markup in English, for tests. */
    @Override
    public String toString() {
        return markup("", "", Locale.ENGLISH);
    }
}
