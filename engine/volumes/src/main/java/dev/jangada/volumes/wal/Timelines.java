package dev.jangada.volumes.wal;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The timeline of a server, and those that lead to it.
 *
 * @param ends for each earlier one, the LSN at which the next has begun
 */
public record Timelines(int current, NavigableMap<Integer, Long> ends) {

    private static final Pattern HISTORY_LINE =
            Pattern.compile("^(\\d{1,9})\\s+(\\p{XDigit}{1,7})/(\\p{XDigit}{1,8})", Pattern.MULTILINE);

    /** @param history the text of the file with {@link #historyName}; the first timeline has none */
    public static Timelines of(int current, String history) {
        var ends = new TreeMap<Integer, Long>();
        HISTORY_LINE
                .matcher(history)
                .results()
                .forEach(line -> ends.put(
                        Integer.parseInt(line.group(1)),
                        Long.parseLong(line.group(2), 16) << Integer.SIZE | Long.parseLong(line.group(3), 16)));
        return new Timelines(current, ends);
    }

    public static String historyName(int timeline) {
        return "%08X.history".formatted(timeline);
    }

    /** The text of the history file. */
    public String history() {
        return ends.entrySet().stream()
                .map(end -> "%d\t%X/%X\tno recovery target specified\n"
                        .formatted(end.getKey(), end.getValue() >>> Integer.SIZE, end.getValue() & 0xFFFF_FFFFL))
                .collect(Collectors.joining());
    }

    /** The timelines of a server whose log ends at an LSN. */
    public Timelines upTo(long position) {
        return ends.entrySet().stream()
                .filter(end -> position <= end.getValue())
                .findFirst()
                .map(end -> new Timelines(end.getKey(), ends.headMap(end.getKey(), false)))
                .orElse(this);
    }

    /** The file that a server reads for an LSN. A new timeline begins with a copy of the segment in which the old one has ended. */
    public String fileName(long position, int segmentBytes) {
        long segmentEnd = (position / segmentBytes + 1) * segmentBytes;
        return "%08X".formatted(upTo(segmentEnd).current) + WalDirectory.segmentName(position, segmentBytes);
    }

    /** Its form in a tag. */
    String text() {
        return Stream.concat(
                        ends.entrySet().stream().map(end -> end.getKey() + ":" + Long.toHexString(end.getValue())),
                        Stream.of(Integer.toString(current)))
                .collect(Collectors.joining("/"));
    }

    static Timelines parse(String text) {
        List<String> parts = List.of(text.split("[:/]", -1));
        var ends = new TreeMap<Integer, Long>();
        for (int i = 1; i < parts.size(); i += 2) {
            ends.put(Integer.parseInt(parts.get(i - 1)), Long.parseLong(parts.get(i), 16));
        }
        return new Timelines(Integer.parseInt(parts.getLast()), ends);
    }
}
