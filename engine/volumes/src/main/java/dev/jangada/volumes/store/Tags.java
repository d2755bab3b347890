package dev.jangada.volumes.store;

import java.util.List;
import java.util.Optional;

/** The tags of a snapshot, most of them {@code KEY=VALUE}. */
public record Tags(List<String> all) {

    public static String tag(String key, Object value) {
        return key + "=" + value;
    }

    public Optional<String> find(String key) {
        return all.stream()
                .filter(tag -> tag.startsWith(key + "="))
                .map(tag -> tag.substring(key.length() + 1))
                .findFirst();
    }

    /** Throws {@link IllegalArgumentException} if the tag is missing. */
    public String text(String key) {
        return find(key).orElseThrow(() -> new IllegalArgumentException("no tag " + key));
    }

    public long number(String key) {
        return Long.parseLong(text(key));
    }
}
