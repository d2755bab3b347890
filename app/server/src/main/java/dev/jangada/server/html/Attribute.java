package dev.jangada.server.html;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** An attribute of an element. */
public final class Attribute {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z-]*");

    /** The attributes that hold an address. */
    private static final Set<String> ADDRESSES = Set.of("href", "src", "action", "formaction");

    /** What a browser would run or load, or the page's policy forbids. */
    private static final Set<String> REFUSED = Set.of("style", "srcdoc", "srcset", "data", "ping", "background");

    private final String name;

    /** The value, escaped. */
    private final String markup;

    private final Optional<Address> address;

    private Attribute(String name, String markup, Optional<Address> address) {
        this.address = address;
        this.name = name;
        this.markup = markup;
    }

    /**
     * An attribute that holds a text.
     *
     * @throws IllegalArgumentException for attributes that hold an address, a style or a script
     */
    public static Attribute attr(String name, String value) {
        if (!NAME.matcher(name).matches()
                || name.startsWith("on")
                || ADDRESSES.contains(name)
                || REFUSED.contains(name)) {
            throw new IllegalArgumentException(name);
        }
        return new Attribute(name, Html.escaped(value), Optional.empty());
    }

    /** An attribute without a value, such as {@code required}. */
    public static Attribute attr(String name) {
        return attr(name, "");
    }

    /** An attribute without a value, if a condition holds. */
    public static Optional<Attribute> attrIf(boolean condition, String name) {
        return condition ? Optional.of(attr(name)) : Optional.empty();
    }

    /**
     * An attribute that holds an address.
     *
     * @throws IllegalArgumentException for any other
     */
    public static Attribute attr(String name, Address address) {
        if (!ADDRESSES.contains(name)) {
            throw new IllegalArgumentException(name);
        }
        return new Attribute(name, address.markup(), Optional.of(address));
    }

    Optional<Address> address() {
        return address;
    }

    void addTo(StringBuilder head) {
        head.append(' ').append(name).append("=\"").append(markup).append('"');
    }
}
