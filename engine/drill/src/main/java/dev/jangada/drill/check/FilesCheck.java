package dev.jangada.drill.check;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.drill.controlplane.BackedUpNode;
import dev.jangada.drill.controlplane.RequiredFiles;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import java.util.ArrayList;
import java.util.List;

/** Checks that a backup has the files that the API server of each control plane node needs. */
public final class FilesCheck {

    private FilesCheck() {}

    /** The statements for a report. */
    public static List<CheckResult> run(List<BackedUpNode> nodes, HostFilesSummary summary) {
        var results = new ArrayList<CheckResult>();
        long count = 0;
        for (BackedUpNode node : nodes) {
            if (!node.hasFlags()) {
                results.add(CheckResult.notChecked(
                        Check.FILES, CheckMessage.FLAGS_UNKNOWN, node.name(), node.definitionPath()));
            }
            for (RequiredFiles.RequiredFile file : RequiredFiles.of(node)) {
                count++;
                if (!file.isInBackup()) {
                    results.add(CheckResult.failed(
                            Check.FILES, CheckMessage.FILE_MISSING, file.hostPath(), node.name(), file.flag()));
                }
            }
        }
        if (results.stream().noneMatch(result -> result.state() == DrillRecord.State.FAILED)) {
            results.add(CheckResult.passed(Check.FILES, CheckMessage.FILES_PRESENT, count));
        }
        List<String> unread = summary.hosts().stream()
                .filter(host -> !host.isRead())
                .map(BackedUpHost::name)
                .toList();
        if (!unread.isEmpty()) {
            results.add(CheckResult.notChecked(Check.FILES, CheckMessage.HOSTS_NOT_READ, String.join(", ", unread)));
        }
        return results;
    }
}
