package dev.jangada.kube.model.compare;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The changed lines of a text, similar to {@code diff -u}. Each block begins with {@code @@ -199 +199 @@}, the number of its first line on
 * both sides. Removed lines begin with {@code -}, added lines with {@code +}, and unchanged lines with a space. A line that is only
 * {@code …} marks omitted changes.
 */
public final class LineDiff {

    private static final String ELLIPSIS = "…";
    private static final int CONTEXT_LINES = 2;
    private static final int CONTEXT_CHARACTERS = 30;
    private static final int MAX_LINES_PER_SIDE = 12;
    private static final int MAX_LINES = 40;

    /** Comparing takes quadratic time, so only this many lines are compared at once. */
    private static final int WINDOW_LINES = 500;

    private final List<String> before;
    private final List<String> after;
    private final int width;
    private final List<String> result = new ArrayList<>();
    private int beforeIndex;
    private int afterIndex;

    private LineDiff(String before, String after, int width) {
        // The last line end only counts as an empty line if one side lacks it.
        int end = before.endsWith("\n") && after.endsWith("\n") ? 1 : 0;
        this.before = Arrays.asList(before.substring(0, before.length() - end).split("\n", -1));
        this.after = Arrays.asList(after.substring(0, after.length() - end).split("\n", -1));
        this.width = width;
    }

    /** The changed lines of two texts, each shortened to {@code width} characters. */
    public static List<String> of(String before, String after, int width) {
        return new LineDiff(before, after, width).lines();
    }

    private List<String> lines() {
        while (true) {
            int start = beforeIndex;
            while (beforeIndex < before.size()
                    && afterIndex < after.size()
                    && before.get(beforeIndex).equals(after.get(afterIndex))) {
                beforeIndex++;
                afterIndex++;
            }
            boolean isEnd = beforeIndex == before.size() && afterIndex == after.size();
            int trailing = result.isEmpty() ? 0 : Math.min(CONTEXT_LINES, beforeIndex - start);
            addUnchanged(start, start + trailing);
            if (isEnd) {
                return result;
            }
            if (result.size() >= MAX_LINES) {
                result.add(ELLIPSIS);
                return result;
            }
            int leading = Math.min(CONTEXT_LINES, beforeIndex - start - trailing);
            if (result.isEmpty() || start + trailing + leading < beforeIndex) {
                result.add("@@ -" + (beforeIndex - leading + 1) + " +" + (afterIndex - leading + 1) + " @@");
            }
            addUnchanged(beforeIndex - leading, beforeIndex);
            addChange();
        }
    }

    private void addUnchanged(int from, int to) {
        before.subList(from, to).forEach(line -> add(' ', line, ""));
    }

    /** Adds the change at the current lines, which differ. */
    private void addChange() {
        AbstractDelta<String> delta = DiffUtils.diff(window(before, beforeIndex), window(after, afterIndex))
                .getDeltas()
                .getFirst();
        List<String> removed = delta.getSource().getLines();
        List<String> added = delta.getTarget().getLines();
        addSide('-', removed, added);
        addSide('+', added, removed);
        beforeIndex += removed.size();
        afterIndex += added.size();
    }

    private static List<String> window(List<String> lines, int start) {
        return lines.subList(start, Math.min(lines.size(), start + WINDOW_LINES));
    }

    private void addSide(char sign, List<String> lines, List<String> otherSide) {
        for (int i = 0; i < Math.min(lines.size(), MAX_LINES_PER_SIDE); i++) {
            add(sign, lines.get(i), i < otherSide.size() ? otherSide.get(i) : "");
        }
        if (lines.size() > MAX_LINES_PER_SIDE) {
            result.add(ELLIPSIS);
        }
    }

    private void add(char sign, String line, String otherLine) {
        // A changed line ending would be invisible.
        result.add(sign + shortened(line, otherLine, width).replace("\r", "\\r"));
    }

    /** Shortens a text to {@code width} characters, beginning shortly before its first difference from another text. */
    static String shortened(String text, String other, int width) {
        if (Math.max(text.length(), other.length()) <= width) {
            return text;
        }
        int difference = Arrays.mismatch(text.toCharArray(), other.toCharArray());
        int context = Math.min(CONTEXT_CHARACTERS, width / 2);
        int start = difference <= width / 2 ? 0 : codePointStart(text, difference - context);
        int end = codePointStart(text, Math.min(text.length(), start + width));
        return (start > 0 ? ELLIPSIS : "") + text.substring(start, end) + (end < text.length() ? ELLIPSIS : "");
    }

    private static int codePointStart(String text, int index) {
        return index > 0 && index < text.length() && Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }
}
