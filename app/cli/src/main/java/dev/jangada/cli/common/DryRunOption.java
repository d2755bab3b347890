package dev.jangada.cli.common;

import dev.jangada.problem.OnOff;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * {@code --dry-run}, for {@code @Mixin} in every command that has a plan. A command can replace the help text with the key
 * {@code jangada.COMMAND.dry-run}.
 */
public final class DryRunOption {

    public static final String NAME = "--dry-run";

    @Option(names = NAME, converter = Strategy.class, descriptionKey = "dry-run")
    private boolean dryRun;

    /** Whether the command must only show what it would do. */
    public boolean isOn() {
        return dryRun;
    }

    /** Reads the value in {@code --dry-run=VALUE}, which can also be one of kubectl's. */
    static final class Strategy implements ITypeConverter<Boolean> {
        @Override
        public Boolean convert(String value) {
            String word = value.toLowerCase(Locale.ROOT);
            return switch (word) {
                case "client", "server" -> true;
                case "none" -> false;
                default -> OnOff.parse(word).orElseThrow(() -> new TypeConversionException(value));
            };
        }
    }
}
