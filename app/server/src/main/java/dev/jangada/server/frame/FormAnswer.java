package dev.jangada.server.frame;

import dev.jangada.server.html.Address;
import java.io.IOException;
import java.io.OutputStream;

/** What a person sees after a form was sent. */
public sealed interface FormAnswer {

    /** Another page, so that a reload does not send the form again. */
    record GoTo(Address page) implements FormAnswer {}

    /** A page in its place, which says why nothing was done. */
    record Show(Page page) implements FormAnswer {}

    /**
     * A file that the browser saves, and never shows.
     *
     * @param content a {@code Problem} before its first byte is shown as a page
     */
    record Download(String name, Content content) implements FormAnswer {}

    /** Writes the bytes of a download. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }
}
