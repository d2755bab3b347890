package dev.jangada.cli.setup;

import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.recover.installation.Installation;
import dev.jangada.operations.setup.RestoredCluster;
import dev.jangada.operations.setup.RestoredCluster.Unusable;
import dev.jangada.operations.setup.SettingsRestore;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of a setup that restores settings from a repository, and leads to the recovery of their cluster. */
record SetupAfterLoss(Jangada jangada, SetupQuestions questions) {

    private static final int MAX_LISTED = 5;

    /** Shows what would be restored, and restores it if the user confirms and this is no dry run. */
    void restore(SettingsRestore restore) {
        Terminal terminal = jangada.terminal();
        terminal.say(
                SetupCommandMessage.FOUND_BACKUPS,
                restore.repository(),
                restore.latest().cluster(),
                restore.latest().time());
        List<String> suspect = restore.suspectLines();
        if (!suspect.isEmpty()) {
            lines(SetupCommandMessage.SUSPECT_LINES, suspect);
            if (questions.trustsSettings()) {
                restore.trust();
            } else {
                terminal.say(SetupCommandMessage.SUSPECT_OFF);
            }
        }
        lines(SetupCommandMessage.INVENTORY_PROGRAMS, restore.inventoryPrograms());
        Settings settings = restore.settings();
        terminal.line("");
        var facts = new KeyValueList(terminal);
        facts.add(SetupCommandMessage.SETTINGS, restore.file().toString());
        facts.add(SetupCommandMessage.REPOSITORY, restore.repository());
        restore.server().ifPresent(server -> facts.add(SetupCommandMessage.SERVER, server));
        settings.cluster().inventory().ifPresent(path -> facts.add(SetupCommandMessage.INVENTORY, path.toString()));
        if (!settings.hosts().isEmpty()) {
            facts.add(
                    SetupCommandMessage.HOSTS,
                    settings.hosts().stream()
                            .map(host -> host.name()
                                    + host.address()
                                            .map(address -> " (" + address + ")")
                                            .orElse(""))
                            .collect(Collectors.joining(", ")));
        }
        facts.print();
        restore.notes().forEach(note -> PlanText.note(terminal, note));
        if (!questions.isDryRun()) {
            terminal.line("");
            Confirmation.require(jangada, SetupCommandMessage.ASK_RESTORE);
            restore.write();
            terminal.say(SetupCommandMessage.RESTORED);
        }
    }

    private void lines(SetupCommandMessage title, List<String> lines) {
        if (!lines.isEmpty()) {
            jangada.terminal().line("");
            jangada.terminal().say(title);
            lines.forEach(line -> jangada.terminal().line("    " + Terminal.printable(line)));
        }
    }

    /**
     * Returns the exit code of the setup; empty if the cluster is back, and the setup goes on.
     *
     * @param addresses the values of {@code --address}
     */
    Optional<ExitCode> await(RestoredCluster cluster, Map<String, String> addresses) {
        Terminal terminal = jangada.terminal();
        if (!questions.isDryRun()) {
            cluster.storeLogin();
            cluster.storeAddresses(addresses);
        }
        return switch (cluster.look(!questions.isDryRun())) {
            case BACK -> Optional.empty();
            case RECOVERING -> {
                terminal.say(SetupCommandMessage.STILL_RECOVERING, cluster.command(List.of("recover", "resume")));
                yield Optional.of(ExitCode.INCOMPLETE);
            }
            case RECOVERED -> {
                terminal.say(
                        SetupCommandMessage.RECOVERED_BUT_UNREACHABLE,
                        cluster.command(List.of("recover", "plan")),
                        cluster.command(List.of("setup", "--kubeconfig", "FILE")));
                yield Optional.of(ExitCode.INCOMPLETE);
            }
            case AWAY -> Optional.of(leadToRecovery(cluster));
        };
    }

    private ExitCode leadToRecovery(RestoredCluster cluster) {
        Terminal terminal = jangada.terminal();
        List<Unusable> unusable = cluster.hasHosts() ? testHosts(cluster) : List.of();
        unusable.stream()
                .limit(MAX_LISTED)
                .forEach(host -> PlanText.note(terminal, host.why().localized()));
        if (!unusable.isEmpty()) {
            PlanText.note(terminal, LocalizedMessage.of(SetupCommandMessage.HOSTS_UNUSABLE, unusable.size()));
        }
        terminal.line("");
        terminal.say(SetupCommandMessage.NOT_BACK, cluster.command(List.of("setup")));
        String source = cluster.awaited().source();
        if (cluster.hasHosts() && cluster.awaited().isRecoverable()) {
            printInstallation(cluster);
            terminal.line("");
            terminal.say(
                    SetupCommandMessage.RECOVER_NEXT, cluster.command(List.of("recover", "run", "--from", source)));
        } else {
            terminal.line("");
            terminal.say(
                    SetupCommandMessage.RESTORE_NEXT,
                    ShellWords.of(List.of(
                            "jangada",
                            "restore",
                            "--from",
                            source,
                            "--kubeconfig",
                            "FILE",
                            "--context",
                            "NAME",
                            "--config",
                            cluster.file().toString())),
                    cluster.command(List.of("setup", "--new-cluster", "--kubeconfig", "FILE")));
        }
        return unusable.isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE;
    }

    /** Asks where the hosts are that cannot be used, and tests them again. */
    private List<Unusable> testHosts(RestoredCluster cluster) {
        List<Unusable> unusable = cluster.testHosts(questions);
        Map<String, String> addresses = questions.addresses(
                unusable.stream().flatMap(found -> found.host().stream()).toList());
        if (addresses.isEmpty()) {
            return unusable;
        }
        cluster.storeAddresses(addresses);
        cluster.loadBalancer()
                .ifPresent(old ->
                        questions.loadBalancer(old).ifPresent(address -> cluster.storeAddresses(Map.of(old, address))));
        return cluster.testHosts(questions);
    }

    private void printInstallation(RestoredCluster cluster) {
        if (questions.isDryRun()) {
            return;
        }
        Terminal terminal = jangada.terminal();
        Installation installation;
        try {
            installation = cluster.installation(terminal.locale());
        } catch (Problem problem) {
            // Other distributions have their own procedure, which the recovery prints.
            if (!Installation.isUnknown(problem)) {
                PlanText.note(terminal, problem.localized());
            }
            return;
        }
        installation
                .notes(Optional.of(endpoint -> cluster.command(List.of("setup", "--address", endpoint + "=ADDRESS"))))
                .forEach(note -> PlanText.note(terminal, note));
        terminal.line("");
        terminal.paragraph(terminal.text(installation.instruction()));
    }
}
