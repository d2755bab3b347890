package dev.jangada.problem;

import java.util.Locale;

/** How serious a finding is, from least to most. */
public enum Severity {
    /** For information; no action is required. */
    NOTE,
    /** Something needs attention, or can fail later. */
    WARNING,
    /** Something does not work, or would fail or do harm. */
    ERROR;

    /** The word for scripts, unless a command documents words of its own. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
