package dev.jangada.hosts.procedure;

import dev.jangada.concurrent.Workers;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostFiles;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A procedure that has not ended.
 *
 * @param holder the user and workstation whose lock is on the hosts; empty if no host is locked
 */
public record UnfinishedProcedure<P extends ProcedurePlan>(P plan, Optional<String> holder) {

    /**
     * Finds the unfinished procedure of a cluster: on its hosts, or among the runs of this workstation that were planned for it.
     *
     * @param cluster the name of the cluster in the settings
     * @return empty if there is none
     * @throws Problem if there is only one of another cluster, or one that another workstation has ended, or a plan is from a newer Jangada
     */
    public static <P extends ProcedurePlan> Optional<UnfinishedProcedure<P>> find(
            ProcedureStore<P> local, HostConnections hosts, Optional<String> cluster) {
        var ownership = new PlanOwnership(hosts, cluster);
        Optional<JournalFolder> ownFolder = local.newest((folder, plan) -> ownership
                        .mismatch(plan, ProcedureJournal.hasLocked(folder))
                        .isEmpty())
                .filter(UnfinishedProcedure::isUnfinished);
        Optional<P> own = ownFolder.map(local::plan);
        // Of two procedures that started at the same time, each has locked some hosts.
        List<UnfinishedProcedure<P>> locks = locks(hosts, local.reader());
        Optional<UnfinishedProcedure<P>> active = locks.stream()
                .filter(lock -> own.filter(lock::isRunOf).isPresent())
                .findFirst()
                .or(() -> locks.stream().findFirst());
        if (active.isPresent()) {
            // This workstation's copy of the plan is trusted more than the one on a host.
            P plan = own.filter(active.get()::isRunOf).orElse(active.get().plan());
            ownership.mismatch(plan, true).ifPresent(UnfinishedProcedure::refuse);
            return Optional.of(new UnfinishedProcedure<>(plan, active.get().holder()));
        }
        if (own.isEmpty()) {
            local.newest((_, _) -> true)
                    .filter(UnfinishedProcedure::isUnfinished)
                    .flatMap(folder -> ownership.mismatch(local.plan(folder), ProcedureJournal.hasLocked(folder)))
                    .ifPresent(UnfinishedProcedure::refuse);
        }
        ownFolder.filter(folder -> !ProcedureJournal.hasUnlocked(folder)).ifPresent(folder -> {
            // The cluster may have run for weeks since. Both a resume and an abort would give it old data.
            if (hosts.reachable().values().stream()
                    .anyMatch(host -> LockStep.isReleased(new HostScripts(host.asRoot(), folder.id())))) {
                refuse(LocalizedMessage.of(ProcedureMessage.ENDED_ELSEWHERE, folder.id()));
            }
        });
        return own.map(plan -> new UnfinishedProcedure<>(plan, Optional.empty()));
    }

    /** For each reachable host that is locked, the procedure that holds the lock. */
    public static <P extends ProcedurePlan> List<UnfinishedProcedure<P>> locks(
            HostConnections hosts, ProcedurePlan.Reader<P> reader) {
        var found = new ArrayList<UnfinishedProcedure<P>>();
        Workers.<ConnectedHost, Optional<UnfinishedProcedure<P>>>inOrder(
                hosts.reachable().values(),
                Math.max(1, hosts.reachable().size()),
                host -> lock(host, reader),
                lock -> lock.ifPresent(found::add));
        return List.copyOf(found);
    }

    private static <P extends ProcedurePlan> Optional<UnfinishedProcedure<P>> lock(
            ConnectedHost host, ProcedurePlan.Reader<P> reader) {
        HostFiles files = host.asRoot().files();
        String[] holder = files.read(HostScripts.STATE_DIRECTORY + "active")
                .map(content -> new String(content, StandardCharsets.UTF_8).strip())
                .orElse("")
                .split(" ", 2);
        // The ID becomes the name of a folder on the workstation.
        if (holder.length < 2 || !holder[0].matches("\\d{8}-\\d{6}-\\d{3,9}")) {
            return Optional.empty();
        }
        String path = HostScripts.STATE_DIRECTORY + holder[0] + "/plan.json";
        String origin = host.name() + ":" + path;
        return files.read(path).map(content -> {
            try {
                return new UnfinishedProcedure<>(
                        reader.read(Json.mapper().readTree(content), origin), Optional.of(holder[1]));
            } catch (IOException notJson) {
                throw new Problem(notJson, ExitCode.FAILED, ProcedureMessage.NO_PLAN, origin);
            }
        });
    }

    private boolean isRunOf(P other) {
        return plan.id().equals(other.id());
    }

    private static boolean isUnfinished(JournalFolder folder) {
        return ProcedureState.of(folder) == ProcedureState.UNFINISHED;
    }

    private static void refuse(LocalizedMessage reason) {
        throw new Problem(
                null, reason.message() == ProcedureMessage.UNKNOWN_HOST ? ExitCode.USAGE : ExitCode.REFUSED, reason);
    }
}
