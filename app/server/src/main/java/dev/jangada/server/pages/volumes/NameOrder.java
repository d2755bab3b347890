package dev.jangada.server.pages.volumes;

import dev.jangada.filetree.StoredTree;
import dev.jangada.repository.format.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sorts names as people count: 1, 2, 10. */
final class NameOrder {
    /** The names of a larger directory would take too much memory, so it keeps the stored order. */
    private static final int MAX_SORTED = 100_000;

    private static final Pattern NUMBER = Pattern.compile("0*(\\d+)");

    private NameOrder() {}

    /** Some entries of a directory, after skipping the first ones. */
    static List<Node> page(StoredTree files, String path, long count, long skip, int limit) {
        var nodes = new ArrayList<Node>();
        if (count > MAX_SORTED) {
            var seen = new AtomicLong();
            files.list(path, node -> {
                if (seen.getAndIncrement() >= skip && nodes.size() < limit) {
                    nodes.add(node);
                }
            });
            return nodes;
        }
        // Only names are kept, because a node lists all blobs of its file.
        var all = new TreeSet<String>();
        files.list(path, node -> all.add(key(node)));
        Set<String> wanted = all.stream().skip(skip).limit(limit).collect(Collectors.toSet());
        files.list(path, node -> {
            if (wanted.contains(key(node))) {
                nodes.add(node);
            }
        });
        nodes.sort(Comparator.comparing(NameOrder::key));
        return nodes;
    }

    /** Each number gets its length in front. The name itself tells 1 from 01. */
    private static String key(Node node) {
        return NUMBER.matcher(node.name())
                        .replaceAll(number -> (1000 + number.group(1).length()) + number.group(1)) + "\0" + node.name();
    }
}
