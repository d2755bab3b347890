package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.Verification;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.data.VolumeDataJson;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.operations.backup.BackupOperationMessage;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.repository.CopyRecord;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.check.CheckProgress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup verify}: reads a whole backup and compares it with its manifest. */
@Command(name = "verify")
final class BackupVerifyCommand implements Callable<Integer> {

    /** One damaged pack causes a finding for each object in it. The last line has the total, and JSON has them all. */
    private static final int MAX_LISTED_FINDINGS = 10;

    private final Jangada jangada;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ID", descriptionKey = "backup.id")
    private String id = Backups.LATEST;

    @Mixin
    private BackupAccessOptions use;

    @Option(names = "--all-clusters", descriptionKey = "backup.all-clusters")
    private boolean allClusters;

    @Option(names = "--volumes", descriptionKey = "backup.verify.volumes")
    private boolean withVolumes;

    @Option(names = "--no-evidence", descriptionKey = "backup.verify.no-evidence")
    private boolean noEvidence;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupVerifyCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        VerifyBackup.Result result;
        try (VerifyBackup verify = VerifyBackup.plan(use.cluster(jangada), id, allClusters);
                var rendering = new Rendering()) {
            var depth = withVolumes ? VerifyBackup.VolumeDepth.READ : VerifyBackup.VolumeDepth.LIST;
            result = verify.run(new VerifyBackup.Request(depth, !noEvidence), rendering);
        }
        result.warnings().forEach(jangada.terminal()::warn);
        volumes(result.volumes(), result.verification().backup());
        if (output.isJson()) {
            json(result);
        }
        if (!result.isIntact() && !noEvidence) {
            CopyRecord.damageFound(use.cluster(jangada), jangada.terminal().locale());
        }
        jangada.terminal().out().flush();
        return (result.isIntact() ? ExitCode.DONE : ExitCode.CORRUPT).code();
    }

    private void volumes(VerifyBackup.Volumes volumes, Backup backup) {
        Terminal terminal = jangada.terminal();
        if (volumes.damage().isPresent()) {
            terminal.warn(volumes.damage().get());
            return;
        }
        switch (volumes.state()) {
            case NONE -> {
                if (withVolumes) {
                    terminal.warn(
                            VolumeDataMessage.NO_VOLUMES_TO_VERIFY, backup.id().brief());
                }
            }
            case OMITTED -> terminal.hint(VolumeDataMessage.VOLUMES_NOT_VERIFIED);
            case READ -> {
                if (!output.isJson()) {
                    terminal.say(VolumeDataMessage.VOLUMES_VERIFIED, terminal.size(volumes.bytesRead()));
                }
            }
        }
    }

    private void text(Verification verification) {
        Terminal terminal = jangada.terminal();
        String id = verification.backup().id().brief();
        List<Problem> findings = verification.findings();
        findings.stream().limit(MAX_LISTED_FINDINGS).forEach(terminal::warn);
        if (verification.valid()) {
            terminal.say(
                    verification.etcd() ? BackupCommandMessage.VERIFIED_WITH_ETCD : BackupCommandMessage.VERIFIED,
                    id,
                    verification.objects(),
                    terminal.size(verification.bytes()),
                    verification.took());
            if (!verification.backup().complete()) {
                terminal.note(
                        BackupCommandMessage.VERIFIED_INCOMPLETE,
                        use.followUp(jangada, "jangada", "backup", "show", id));
            }
        } else {
            terminal.note(
                    BackupOperationMessage.NOT_SOUND,
                    id,
                    findings.size(),
                    use.access().followUp(jangada, "jangada", "repository", "check", "--read-data"));
        }
    }

    private void json(VerifyBackup.Result result) throws IOException {
        Verification verification = result.verification();
        ObjectNode json = BackupJson.document();
        json.setAll(BackupJson.of(verification.backup()));
        json.put("sound", result.isIntact())
                .put("objects", verification.objects())
                .put("bytes", verification.bytes())
                .put("hostFiles", verification.hostFiles())
                .put("etcdVerified", verification.etcd())
                .put("seconds", verification.took().toMillis() / 1000.0);
        var findings = json.putArray("findings");
        verification
                .findings()
                .forEach(finding ->
                        findings.addObject().put("code", finding.code()).put("why", finding.getMessage()));
        VerifyBackup.Volumes volumes = result.volumes();
        json.put("volumesOmitted", volumes.state() == VerifyBackup.Volumes.State.OMITTED);
        if (volumes.state() == VerifyBackup.Volumes.State.READ
                || volumes.damage().isPresent()) {
            ArrayNode affected = json.putObject("volumes")
                    .put("sound", volumes.damage().isEmpty())
                    .put("bytes", volumes.bytesRead())
                    .putArray("affected");
            volumes.affected().forEach(volume -> affected.add(VolumeDataJson.of(volume)));
        }
        JsonOutput.print(jangada.terminal(), json);
    }

    /** Shows the progress, and the verdict on the backup before its volume data is read. */
    private final class Rendering implements VerifyBackup.Listener, AutoCloseable {
        private Progress progress = Progress.start(jangada.terminal());

        @Override
        public void read(long bytes) {
            progress.step(bytes);
        }

        @Override
        public void verified(Verification verification) {
            progress.close();
            if (!output.isJson()) {
                text(verification);
            }
            jangada.terminal().out().flush();
            progress = Progress.start(jangada.terminal());
        }

        @Override
        public CheckProgress readsVolumes() {
            return CheckProgress.ofBytes(
                    progress.flow(jangada.terminal().text(VolumeDataMessage.VERIFYING_VOLUMES))::at);
        }

        @Override
        public void close() {
            progress.close();
        }
    }
}
