package dev.jangada.restore;

/** What a restore does with objects that exist in the target and differ ({@code --existing}). */
public enum ExistingPolicy implements Coded {
    /** Leaves them as they are, and lists them. */
    SKIP("skip"),
    /** Sets the fields that the source has, and keeps the others (server-side apply). */
    MERGE("merge"),
    /** Replaces them by what the source has. */
    REPLACE("replace"),
    /** Replaces them; if the server refuses because a field is immutable, deletes and creates them. */
    RECREATE("recreate");

    private final String code;

    ExistingPolicy(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
