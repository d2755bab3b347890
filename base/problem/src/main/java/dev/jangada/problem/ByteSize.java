package dev.jangada.problem;

import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;

/** Writes numbers of bytes for people. */
public final class ByteSize {

    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");
    private static final int STEP = 1000;

    private ByteSize() {}

    /** An argument of a message that is printed as a size, in the language of the message. */
    public record Argument(long bytes) {}

    /** A number with up to three digits and a unit: {@code 21.3 MB}. */
    public static String in(Locale locale, long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= STEP - 0.5 && unit < UNITS.size() - 1) {
            value /= STEP;
            unit++;
        }
        NumberFormat format = NumberFormat.getNumberInstance(locale);
        format.setMaximumFractionDigits(unit == 0 || value >= 100 ? 0 : 1);
        return format.format(value) + " " + UNITS.get(unit);
    }
}
