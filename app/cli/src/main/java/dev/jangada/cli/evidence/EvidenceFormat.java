package dev.jangada.cli.evidence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Message;
import dev.jangada.problem.PrintedTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Evidence as text in the user's language, and as JSON. */
public final class EvidenceFormat {

    private EvidenceFormat() {}

    /** The kind of event: verification, restore, drill … */
    public static String kind(Terminal terminal, Evidence.Kind kind) {
        Message word = switch (kind) {
            case VERIFY -> EvidenceCommandMessage.KIND_VERIFY;
            case RESTORE -> EvidenceCommandMessage.KIND_RESTORE;
            case REHEARSAL -> EvidenceCommandMessage.KIND_REHEARSAL;
            case CHANGES -> EvidenceCommandMessage.KIND_CHANGES;
            case VOLUMES -> EvidenceCommandMessage.KIND_VOLUMES;
            case DRILL -> EvidenceCommandMessage.KIND_DRILL;
            case COPY -> EvidenceCommandMessage.KIND_COPY;
            case DAMAGE -> EvidenceCommandMessage.KIND_DAMAGE;
            case PIN -> EvidenceCommandMessage.KIND_PIN;
            case UNPIN -> EvidenceCommandMessage.KIND_UNPIN;
            case USE -> throw new IllegalArgumentException("uses are not listed");
        };
        return terminal.text(word);
    }

    /** The result. */
    public static String verdict(Terminal terminal, EvidenceEntry entry) {
        boolean isDrill = entry.kind() == Evidence.Kind.DRILL;
        Message word = switch (entry.verdict()) {
            case OK -> isDrill ? EvidenceCommandMessage.VERDICT_PASSED : EvidenceCommandMessage.VERDICT_OK;
            case INCOMPLETE ->
                isDrill ? EvidenceCommandMessage.VERDICT_NOT_RUN : EvidenceCommandMessage.VERDICT_INCOMPLETE;
            case FAILED -> EvidenceCommandMessage.VERDICT_FAILED;
        };
        return terminal.text(word);
    }

    /** The duration. */
    public static String took(Terminal terminal, Duration took) {
        return PrintedTime.duration(terminal.locale(), took);
    }

    public static ObjectNode json(EvidenceEntry entry) {
        return Json.object()
                .put("id", entry.id().toString())
                .put("kind", entry.kind().word())
                .put("backup", entry.about().id())
                .put("begunAt", entry.begun().toString())
                .put("seconds", entry.took().toMillis() / 1000.0)
                .put("verdict", entry.verdict().word())
                .put("by", entry.by().toString())
                .put("tool", entry.tool());
    }

    /** The cells of a workload, for {@link WorkloadRecord#columns}. */
    public static List<String> cells(Terminal terminal, WorkloadRecord workload) {
        Optional<WorkloadRecord.Start> start = workload.lastStart();
        return List.of(
                Terminal.printable(workload.name()),
                terminal.text(workload.state().title()),
                start.map(known -> TimeFormat.text(known.time())).orElse("-"),
                workload.restore().map(time -> took(terminal, time)).orElse("-"),
                start.stream()
                        .flatMapToLong(known -> known.rows().stream())
                        .mapToObj(Long::toString)
                        .findFirst()
                        .orElse("-"));
    }
}
