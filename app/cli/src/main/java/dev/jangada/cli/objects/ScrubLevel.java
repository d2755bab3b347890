package dev.jangada.cli.objects;

import dev.jangada.kube.model.SanitizeOptions.Level;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The values of {@code --scrub}: none, default and portable. */
final class ScrubLevel implements ITypeConverter<Level>, Iterable<String> {

    private static final String DEFAULT = "default";

    static String name(Level level) {
        return switch (level) {
            case NONE, PORTABLE -> level.name().toLowerCase(Locale.ROOT);
            case GUIDE -> DEFAULT;
        };
    }

    @Override
    public Level convert(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "none" -> Level.NONE;
            case DEFAULT -> Level.GUIDE;
            case "portable" -> Level.PORTABLE;
            default -> throw new TypeConversionException(value);
        };
    }

    /** The names, for completion and error messages. */
    @Override
    public Iterator<String> iterator() {
        return Stream.of(Level.values()).map(ScrubLevel::name).iterator();
    }
}
