package dev.jangada.cli.cluster;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.cli.backup.CreateView;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TerminalSignal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.health.ClusterHealth.Member;
import dev.jangada.kubespray.leftover.Leftover;
import dev.jangada.kubespray.run.Action;
import dev.jangada.kubespray.run.ClusterRun;
import dev.jangada.kubespray.run.Endpoints;
import dev.jangada.kubespray.run.RunPlan;
import dev.jangada.kubespray.run.RunReport;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeListener;
import dev.jangada.operations.install.HealthReport;
import dev.jangada.operations.install.Sweep;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows a change of a cluster on the terminal, and asks its questions. */
final class ChangeView implements ChangeListener, AutoCloseable {

    private final Jangada jangada;
    private final Terminal terminal;
    private final ChangeCluster change;
    private final Runnable confirmation;
    private final String sweepCommand;
    private Optional<TerminalSignal> hangup = Optional.empty();

    /**
     * Prepares the view.
     *
     * @param confirmation asks for the final confirmation
     * @param sweepCommand the command line that removes leftovers
     */
    ChangeView(Jangada jangada, ChangeCluster change, Runnable confirmation, String sweepCommand) {
        this.jangada = jangada;
        this.terminal = jangada.terminal();
        this.change = change;
        this.confirmation = confirmation;
        this.sweepCommand = sweepCommand;
    }

    @Override
    public boolean offerBackup(Optional<Backup> newest) {
        return newest.isEmpty()
                ? Confirmation.ask(jangada, ClusterMessage.OFFER_FIRST_BACKUP)
                : Confirmation.ask(
                        jangada,
                        ClusterMessage.OFFER_BACKUP,
                        TimeFormat.text(newest.get().time()));
    }

    @Override
    public ProgressView<CreateBackup.Listener> creatingBackup() {
        var view = new CreateView(terminal, _ -> {});
        return new ProgressView<>(view, view::close);
    }

    @Override
    public ProgressView<VerifyOptions.Progress> verifyingBackup() {
        Progress progress = Progress.start(terminal);
        return new ProgressView<>(progress::step, progress::close);
    }

    @Override
    public void backupReady(Backup backup, boolean isNew) {
        terminal.note(
                isNew ? ClusterMessage.BACKUP_MADE : ClusterMessage.BACKUP_USED,
                backup.id().brief(),
                TimeFormat.text(backup.time()));
    }

    @Override
    public void confirm() {
        confirmation.run();
    }

    /** If the terminal is closed, or the connection to this machine is lost, the hosts must not stay partly changed. */
    @Override
    public void changing() {
        hangup = TerminalSignal.hangup(() -> {});
    }

    @Override
    public PlaybookView playbooks(Optional<RunReport> previous, Runnable stop) {
        var view = new LiveView(jangada, previous);
        view.onSecondCtrlC(stop);
        return view;
    }

    @Override
    public void finished(ClusterRun run) {
        new RunText(terminal, change.runs()).print(run, terminal.isVerbose());
        terminal.out().flush();
    }

    @Override
    public void health(HealthReport report) {
        var facts = new KeyValueList(terminal);
        report.apiFailure()
                .ifPresent(problem ->
                        facts.add(ClusterMessage.KUBERNETES, terminal.text(ClusterMessage.NO_ANSWER, problem)));
        report.kubernetes().ifPresent(health -> {
            facts.add(ClusterMessage.NODES, readiness(health.nodes(), 1));
            // Kubespray leaves a node cordoned if an earlier run failed on it. It may also be cordoned on purpose.
            if (!health.cordoned().isEmpty()) {
                facts.add(
                        ClusterMessage.CORDONED,
                        terminal.text(ClusterMessage.UNCORDON, String.join(" ", health.cordoned())));
            }
            facts.add(ClusterMessage.SYSTEM_PODS, readiness(health.systemPods(), report.minSystemPods()));
            ClusterMessage noAnswer = health.dns().isEmpty() ? ClusterMessage.NO_DNS : ClusterMessage.DNS_SILENT;
            facts.add(
                    ClusterMessage.DNS, terminal.text(report.isDnsAnswering() ? ClusterMessage.DNS_ANSWERS : noAnswer));
            String missed = report.missedVersion()
                    .map(version -> " " + terminal.text(ClusterMessage.VERSION_WANTED, version))
                    .orElse("");
            facts.add(ClusterMessage.KUBERNETES, String.join(", ", report.versions()) + missed);
        });
        report.status()
                .etcd()
                .ifPresent(etcd -> facts.add(
                        ClusterMessage.ETCD,
                        terminal.text(ClusterMessage.READY, etcd.running(), report.etcdMembers())));
        report.firstExpiry()
                .ifPresent(first -> facts.add(
                        ClusterMessage.CERTIFICATES,
                        terminal.text(ClusterMessage.FIRST_EXPIRY, TimeFormat.text(first.ends()), first.subject())));
        terminal.line("");
        facts.print();
        report.status().findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .forEach(finding -> terminal.paragraph("* " + terminal.text(finding.sentence())));
        terminal.out().flush();
    }

    private String readiness(List<Member> all, int expected) {
        List<String> notReady = all.stream()
                .filter(member -> !member.isWell())
                .map(Member::name)
                .toList();
        String ready =
                terminal.text(ClusterMessage.READY, all.size() - notReady.size(), Math.max(expected, all.size()));

        return notReady.isEmpty()
                ? ready
                : ready + " " + terminal.text(ClusterMessage.NOT_READY, NameList.of(notReady));
    }

    @Override
    public void outdatedEndpoints(List<LocalizedMessage> findings) {
        findings.forEach(finding -> terminal.paragraph("* " + terminal.text(finding)));
        terminal.out().flush();
    }

    @Override
    public void leftovers(Sweep.Stage stage, Map<Leftover, List<String>> items) {
        switch (stage) {
            case LISTED -> {
                print(ClusterMessage.LEFT, items);
                terminal.say(ClusterMessage.SWEEP_WITH, sweepCommand);
            }
            case FOUND -> print(ClusterMessage.LEFT, items);
            case NONE_FOUND -> terminal.note(ClusterMessage.NOTHING_LEFT);
            case REMOVED -> terminal.say(ClusterMessage.SWEPT);
            case NOT_REMOVED -> print(ClusterMessage.STILL_LEFT, items);
            case KEPT -> print(ClusterMessage.DATA_KEPT, items);
        }
        terminal.out().flush();
    }

    private void print(ClusterMessage title, Map<Leftover, List<String>> items) {
        terminal.line("");
        terminal.say(title);
        items.forEach((leftover, hosts) -> terminal.paragraph("  " + terminal.text(leftover.sort()) + ": "
                + leftover.item() + " (" + String.join(", ", hosts) + ")"));
    }

    /** Prints what the administrator must do after a successful run, and how to use the kubeconfig. */
    void printNextSteps() {
        RunPlan plan = change.plan();
        for (LocalizedMessage step : plan.afterwards()) {
            terminal.line("");
            terminal.paragraph(terminal.text(step));
        }
        terminal.out().flush();
        // Source: Kubespray 2.31, roles/kubernetes/client. Without a load balancer, the file names the first control
        // plane node.
        Path inventory = change.inventory().path().toAbsolutePath().normalize();
        Path kubeconfig = (Files.isDirectory(inventory) ? inventory : inventory.resolveSibling(""))
                .resolve("artifacts/admin.conf");
        if (!Files.exists(kubeconfig)) {
            return;
        }
        PlannedCluster cluster = change.inventory().planned();
        List<String> controlPlane = cluster.hosts(HostRole.CONTROL_PLANE);
        if (plan.action() == Action.RESET) {
            terminal.hint(ClusterMessage.KUBECONFIG_KEPT, kubeconfig);
        } else if (plan.action() == Action.INSTALL
                || plan.action() == Action.SCALE && plan.hosts().stream().anyMatch(controlPlane::contains)) {
            terminal.hint(ClusterMessage.USE_KUBECTL, ShellWords.of(List.of(kubeconfig.toString())));
            new Endpoints(cluster, change.installed())
                    .secondApiServer()
                    .ifPresent(url -> terminal.hint(ClusterMessage.OTHER_API_SERVER, controlPlane.getFirst(), url));
        }
    }

    @Override
    public void close() {
        hangup.ifPresent(TerminalSignal::close);
    }
}
