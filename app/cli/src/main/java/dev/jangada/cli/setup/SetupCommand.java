package dev.jangada.cli.setup;

import dev.jangada.cli.access.HostKeyOption;
import dev.jangada.cli.common.CommandRunner;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.schedule.TimerSupport;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.setup.DatabaseSetup;
import dev.jangada.operations.setup.RestoredCluster;
import dev.jangada.operations.setup.SettingsRestore;
import dev.jangada.operations.setup.SetupPlan;
import dev.jangada.operations.setup.SetupPlanner;
import dev.jangada.operations.setup.SetupPrompt;
import dev.jangada.operations.setup.SetupRequest;
import dev.jangada.operations.setup.SetupRequest.Timer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada setup}: proposes all protection that a cluster allows, asks once, and sets it up. */
@Command(name = "setup")
public final class SetupCommand implements Callable<Integer> {

    private final Jangada jangada;
    private final CommandRunner runner;

    @Option(
            names = {"-r", "--repository"},
            paramLabel = "URL",
            descriptionKey = "setup.repository")
    @Nullable
    private String repository;

    @Option(names = "--cluster", paramLabel = "NAME", descriptionKey = "setup.cluster")
    @Nullable
    private String name;

    @Option(names = "--password-file", paramLabel = "FILE", descriptionKey = "config.init.password-file")
    @Nullable
    private Path passwordFile;

    @Option(names = "--repository-ca-file", paramLabel = "FILE", descriptionKey = "repository.ca-file")
    @Nullable
    private Path caFile;

    @Option(names = "--inventory", paramLabel = "FILE", descriptionKey = "setup.inventory")
    @Nullable
    private Path inventory;

    @Option(names = "--ssh-user", paramLabel = "USER", descriptionKey = "setup.ssh-user")
    @Nullable
    private String sshUser;

    @Option(names = "--ssh-key", paramLabel = "FILE", descriptionKey = "setup.ssh-key")
    @Nullable
    private Path sshKey;

    @Mixin
    private HostKeyOption hostKeys = new HostKeyOption();

    @Option(names = "--notify-url-file", paramLabel = "FILE", descriptionKey = "setup.notify-url-file")
    @Nullable
    private Path notifyUrlFile;

    @Option(names = "--no-schedule", descriptionKey = "setup.no-schedule")
    private boolean noSchedule;

    @Option(names = "--copy", paramLabel = "URL", descriptionKey = "setup.copy")
    @Nullable
    private String copy;

    @Option(names = "--image", paramLabel = "IMAGE", descriptionKey = "setup.image")
    @Nullable
    private String image;

    @Option(names = "--protect-databases", descriptionKey = "setup.protect-databases")
    private boolean protectDatabases;

    @Option(names = "--new-sheet", descriptionKey = "setup.new-sheet")
    private boolean newSheet;

    @Option(names = "--address", paramLabel = "NAME=ADDRESS", descriptionKey = "setup.address")
    private Map<String, String> addresses = new LinkedHashMap<>();

    @Option(names = "--new-cluster", descriptionKey = "setup.new-cluster")
    private boolean newCluster;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    public SetupCommand(Jangada jangada, CommandRunner runner) {
        this.jangada = jangada;
        this.runner = runner;
    }

    @Override
    public Integer call() throws InterruptedException {
        Terminal terminal = jangada.terminal();
        GlobalOptions globals = jangada.globals();
        var support = new TimerSupport(jangada);
        SetupRequest request =
                request(noSchedule ? Timer.NOT_WANTED : support.hasSystemd() ? Timer.SYSTEMD : Timer.NO_SYSTEMD);
        Cluster user = new GlobalOptions(terminal).cluster();
        var questions = new SetupQuestions(terminal, globals.yes(), dryRun.isOn());
        Cluster shell = user.withDialog(
                user.notices(),
                new SetupPrompt(user.user().prompt(), request.ssh().hostKeys(), questions));
        Optional<DatabaseSetup> databases = protectDatabases ? DatabaseSetup.plan(shell, request) : Optional.empty();
        if (databases.isPresent()) {
            protect(databases.get());
            return ExitCode.DONE.code();
        }
        var afterLoss = new SetupAfterLoss(jangada, questions);
        try (SettingsRestore restore = SettingsRestore.find(shell, request).orElse(null)) {
            if (restore != null) {
                afterLoss.restore(restore);
                if (dryRun.isOn()) {
                    return ExitCode.DONE.code();
                }
                request = request.withName(restore.name());
            }
        }
        Optional<RestoredCluster> restored = RestoredCluster.find(shell, request);
        if (restored.isEmpty() && !addresses.isEmpty()) {
            throw new Problem(ExitCode.USAGE, SetupCommandMessage.ADDRESS_WITHOUT_RESTORE);
        }
        Optional<ExitCode> early = restored.flatMap(cluster -> afterLoss.await(cluster, addresses));
        if (early.isPresent()) {
            return early.get().code();
        }
        return setUp(shell, restored.map(RestoredCluster::request).orElse(request), questions, support, restored);
    }

    private void protect(DatabaseSetup databases) {
        Terminal terminal = jangada.terminal();
        terminal.say(SetupCommandMessage.DATABASES_PLAN, databases.file());
        databases.notes().forEach(note -> PlanText.note(terminal, note));
        if (!dryRun.isOn()) {
            terminal.line("");
            Confirmation.require(jangada, SetupCommandMessage.ASK_DATABASES);
            databases.write();
            var words = new ArrayList<>(List.of("jangada", "backup", "create", "--volumes"));
            // followUp repeats --config and --fleet.
            if (jangada.globals().config().isEmpty()) {
                words.addAll(List.of("--config", databases.file().toString()));
            }
            terminal.say(SetupCommandMessage.DATABASES_DONE, jangada.globals().followUp(words.toArray(String[]::new)));
        }
    }

    private int setUp(
            Cluster shell,
            SetupRequest request,
            SetupQuestions questions,
            TimerSupport support,
            Optional<RestoredCluster> restored)
            throws InterruptedException {
        Terminal terminal = jangada.terminal();
        SetupPlan plan = SetupPlanner.plan(shell, request, questions, terminal.locale());
        List<String> variables =
                request.timer() == Timer.SYSTEMD ? support.missingVariables(plan.settings()) : List.of();
        var text = new PlanText(terminal, plan);
        text.print();
        if (!variables.isEmpty()) {
            text.note(LocalizedMessage.of(
                    SetupCommandMessage.VARIABLES_STORED, String.join(", ", variables), support.variablesFile()));
        }
        boolean hasGaps = !plan.summary().gaps().isEmpty();
        if (dryRun.isOn()) {
            return (hasGaps ? ExitCode.INCOMPLETE : ExitCode.DONE).code();
        }
        terminal.line("");
        Confirmation.require(jangada, SetupCommandMessage.ASK_CONFIRM);
        terminal.flush();
        SetupPlan tested = plan.tested();
        tested.write();
        support.store(variables);
        boolean isDone = new FirstRun(jangada, runner, tested, request).run(hasGaps, () -> {
            // Only a Job can look into the volumes.
            if (plan.summary().unprotectedDatabases().isEmpty()) {
                new PlanText(terminal, tested).unprotectedDatabases();
            }
            restored.ifPresent(cluster -> cluster.advice().forEach(note -> PlanText.note(terminal, note)));
        });
        return (isDone ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    private SetupRequest request(Timer timer) {
        GlobalOptions globals = jangada.globals();
        if (!globals.namespaces().isEmpty()) {
            throw new Problem(ExitCode.USAGE, SetupCommandMessage.NO_NAMESPACES);
        }
        if (inventory != null && (sshUser != null || sshKey != null)) {
            throw new Problem(ExitCode.USAGE, SetupCommandMessage.LOGIN_IN_INVENTORY);
        }
        return new SetupRequest(
                globals.config().flatMap(SetupCommand::absolute),
                Optional.ofNullable(name),
                new SetupRequest.Access(
                        globals.namedKubeconfig().flatMap(SetupCommand::absolute),
                        globals.namedContext(),
                        absolute(inventory)),
                new SetupRequest.Storage(Optional.ofNullable(repository), absolute(passwordFile), absolute(caFile)),
                new SetupRequest.Ssh(hostKeys.fingerprints(), Optional.ofNullable(sshUser), absolute(sshKey)),
                new SetupRequest.Additions(
                        absolute(notifyUrlFile),
                        Optional.ofNullable(copy),
                        Optional.ofNullable(image),
                        newCluster,
                        newSheet),
                timer);
    }

    private static Optional<Path> absolute(@Nullable Path path) {
        return Optional.ofNullable(path).map(given -> given.toAbsolutePath().normalize());
    }
}
