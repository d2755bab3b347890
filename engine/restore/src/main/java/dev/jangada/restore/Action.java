package dev.jangada.restore;

/** What a plan does with one object. */
public enum Action implements Coded {
    CREATE("create"),
    /** Changes the existing object. */
    CHANGE("change"),
    /** Nothing, because the target has the same object. */
    SAME("same"),
    /** Nothing, because the options say so. */
    SKIP("skip"),
    /** Nothing, because the object cannot be restored. */
    CANNOT("cannot"),
    DELETE("delete");

    private final String code;

    Action(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }

    /** Whether the target is changed. */
    public boolean writes() {
        return this == CREATE || this == CHANGE || this == DELETE;
    }
}
