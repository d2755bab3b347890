package dev.jangada.cli.restore;

import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.files.UserText;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.VeleroMappings;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that change objects on their way to the target, for {@code @Mixin}. */
final class ChangeOptions {

    private static final String VELERO_FILE = "velero:";

    /** As much as etcd takes for the ConfigMap that Velero wants them in, and more. */
    private static final int MOST_BYTES_OF_RULES = 8 << 20;

    @Option(
            names = "--map",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "TYPE:OLD=NEW",
            descriptionKey = "restore.map")
    private List<String> mappings = new ArrayList<>();

    @Option(names = "--resource-modifiers", paramLabel = "FILE", descriptionKey = "restore.resource-modifiers")
    @Nullable
    private Path modifiers;

    Mappings mappings() {
        return Mappings.parse(mappings.stream()
                .flatMap(word -> {
                    if (!word.startsWith(VELERO_FILE)) {
                        return Stream.of(word);
                    }
                    String file = word.substring(VELERO_FILE.length());
                    return VeleroMappings.read(file, read(Path.of(file))).stream();
                })
                .toList());
    }

    /** The content of the file with resource modifiers; empty for none. */
    String rules() {
        Path file = modifiers;
        if (file == null) {
            return "";
        }
        String text = read(file);
        if (text.isBlank()) {
            // In a plan an empty text means that there are no rules.
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_MODIFIERS_EMPTY, file);
        }
        return text;
    }

    private static String read(Path file) {
        try {
            return UserText.read(file, MOST_BYTES_OF_RULES, ExitCode.USAGE);
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    RestoreCommandMessage.RESTORE_MODIFIERS_UNREADABLE,
                    file,
                    FileFailure.reason(e));
        }
    }
}
