package dev.jangada.cli.images;

import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.Shell;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.images.BackupImages;
import dev.jangada.operations.restore.images.WaitingPods;
import dev.jangada.operations.restore.images.WaitingPods.Remedy;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.images.ImageImport;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada images import}: gives stored images to the nodes whose Pods cannot pull them. */
@Command(name = "import")
final class ImagesImportCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Option(names = "--to", paramLabel = "CLUSTER", descriptionKey = "images.import.to")
    private @Nullable String to;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private ImageSourceOptions source = new ImageSourceOptions();

    ImagesImportCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Terminal terminal = jangada.terminal();
        Cluster target =
                to == null ? source.cluster(jangada) : jangada.globals().otherCluster(to);
        try (Repository repository = source.open(jangada)) {
            BackupImages images = source.images(jangada, repository);
            WaitingPods waiting = images.waitingIn(target, jangada.globals().namespaces());
            if (waiting.containers().isEmpty()) {
                terminal.say(ImagesCommandMessage.NO_POD_WAITS);
                return ExitCode.DONE.code();
            }
            printPlan(waiting, target);
            boolean isWhole =
                    waiting.with(Remedy.IMPORT).size() == waiting.containers().size();
            if (dryRun.isOn()) {
                terminal.hint(CommandMessage.DRY_RUN);
                return ExitCode.DONE.code();
            }
            if (!waiting.imports().isEmpty()) {
                Confirmation.require(jangada, ImagesCommandMessage.ASK_IMPORT);
                ImageImport result = images.importFor(
                        waiting,
                        target,
                        (image, node) ->
                                terminal.progress(terminal.text(ImagesCommandMessage.IMPORTING, image.name(), node)));
                result.failures().forEach(terminal::warn);
                terminal.say(ImagesCommandMessage.IMPORTED, result.imported());
                isWhole &= result.failures().isEmpty();
            }
            return (isWhole ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
        }
    }

    private void printPlan(WaitingPods waiting, Cluster target) {
        Terminal terminal = jangada.terminal();
        section(ImagesCommandMessage.PODS_GET_IMAGES, waiting.with(Remedy.IMPORT));
        section(ImagesCommandMessage.PODS_WITHOUT_IMAGES, waiting.with(Remedy.NONE));
        section(ImagesCommandMessage.PODS_ALWAYS_PULL, waiting.with(Remedy.REGISTRY));
        waiting.with(Remedy.REGISTRY).stream().findFirst().ifPresent(first -> {
            String name = first.stored().orElseThrow().name();
            String pushed = "REGISTRY/" + name.substring(name.indexOf('/') + 1).replaceFirst("@.*", "");
            terminal.say(ImagesCommandMessage.PUSH_AND_MAP);
            Stream.of(
                            source.exportCommand(jangada, name),
                            Shell.line(List.of(
                                    "skopeo",
                                    "copy",
                                    "docker-archive:images.tar:" + (name.contains("@") ? "@0" : name),
                                    "docker://" + pushed)),
                            target.hints()
                                    .command(
                                            "jangada",
                                            "restore",
                                            "--from",
                                            "live",
                                            "-n",
                                            first.pod().replaceFirst("/.*", ""),
                                            "--existing",
                                            "replace",
                                            "--map",
                                            "image:" + first.image().replaceFirst("(:[^/@]*)?(@.*)?$", "") + "="
                                                    + pushed.replaceFirst(":[^/]*$", "")))
                    .forEach(line -> terminal.line("  " + Terminal.printable(line)));
        });
        terminal.flush();
    }

    private void section(ImagesCommandMessage title, List<WaitingPods.Container> containers) {
        if (!containers.isEmpty()) {
            jangada.terminal().say(title);
            containers.forEach(each -> jangada.terminal()
                    .line("  " + Terminal.printable("%s (%s): %s".formatted(each.pod(), each.node(), each.image()))));
        }
    }
}
