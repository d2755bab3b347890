package dev.jangada.restore;

/** What was done for an entry of a plan. */
public enum Outcome implements Coded {
    CREATED("created"),
    /** The existing object was changed. */
    CHANGED("changed"),
    DELETED("deleted"),
    /** Someone else had created or changed the object as planned. */
    SAME("same"),
    /** The object was not written, or not completely. */
    FAILED("failed");

    private final String code;

    Outcome(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
