package dev.jangada.filetree.remote;

import dev.jangada.filetree.entry.Entry;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Who runs a command on a host, by number.
 *
 * @param groups supplementary groups
 */
public record User(int uid, int gid, List<Integer> groups) {

    public static final User ROOT = new User(0, 0, List.of());

    /** NFS sends 16 groups, and the primary one is among them. */
    private static final int MAX_GROUPS = 15;

    public User {
        groups = groups.stream()
                .filter(group -> group != gid)
                .distinct()
                .limit(MAX_GROUPS)
                .toList();
    }

    /** Returns the owner and group of an entry. */
    public static User owning(Entry entry) {
        return new User(
                entry.node().attributes().uid(), entry.node().attributes().gid(), List.of());
    }

    /** Returns a copy with other supplementary groups. */
    public User in(Collection<Integer> others) {
        return new User(uid, gid, List.copyOf(others));
    }

    /** Returns {@code UID:GID,GROUP,GROUP}. */
    @Override
    public String toString() {
        return Integer.toUnsignedString(uid) + ":" + Integer.toUnsignedString(gid)
                + groups.stream()
                        .map(group -> "," + Integer.toUnsignedString(group))
                        .collect(Collectors.joining());
    }
}
