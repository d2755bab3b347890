package dev.jangada.lab.report;

import java.util.Locale;

/** When a test runs. */
enum Level {
    /** For every change. */
    GATE,
    /** On the commit of a release. */
    RELEASE,
    /** The long scenarios and whole matrices. */
    NIGHTLY;

    String tag() {
        return name().toLowerCase(Locale.ROOT);
    }
}
