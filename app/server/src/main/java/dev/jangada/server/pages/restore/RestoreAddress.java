package dev.jangada.server.pages.restore;

import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;

/** The addresses of the pages and forms of one restore. */
final class RestoreAddress {

    /** A form that takes objects out of a plan. */
    static final String SELECT = "select";

    /** The page that asks, and its form. */
    static final String CONFIRM = "confirm";

    static final String RESUME = "resume";
    static final String STOP = "stop";
    static final String START = "start";
    static final String FORCE_START = "force-start";
    static final String UNDO = "undo";

    private RestoreAddress() {}

    /** Where a restore is shown, from its plan to its report. */
    static Address of(String id) {
        return Address.of("restore", id);
    }

    static Address of(String id, String action) {
        return Address.of("restore", id, action);
    }

    static Address choose() {
        return Section.RESTORE.address();
    }
}
