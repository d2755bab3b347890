package dev.jangada.repair.procedure;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Content;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.proof.ApiServer;
import dev.jangada.recovery.proof.Waiting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A step on one of its hosts, with all that its action can use. Methods throw a {@link Problem} if a host fails.
 *
 * @param host the host that the action runs for; empty for a step of the workstation without one
 * @param folder the private folder of this run on the workstation
 * @param waiting repeats a question, and tells the user what is waited for
 */
public record StepContext(
        RepairPlan plan, RepairStep step, String host, RepairAccess access, Path folder, Waiting waiting) {

    private static final Duration ETCD_TIMEOUT = Duration.ofSeconds(5);

    /** The parameters that were given to {@link RepairDraft#add}. */
    public <T> T parameters(Class<T> type) {
        try {
            return Json.mapper().treeToValue(step.parameters(), type);
        } catch (JsonProcessingException e) {
            throw new Problem(e, ExitCode.FAILED, ProcedureMessage.NO_PLAN, plan.id());
        }
    }

    /** The same step on another host, to read from it. An abort restores only the files of the step's own hosts. */
    public StepContext on(String other) {
        return new StepContext(plan, step, other, access, folder, waiting);
    }

    /** Whether the host runs neither the control plane nor etcd. */
    public boolean isOnWorker() {
        return access.hosts().workers().stream()
                .anyMatch(worker -> worker.name().equals(host));
    }

    /** The host, with root permissions. */
    public ConnectedHost root() {
        return access.hosts().get(host).asRoot();
    }

    /** Runs scripts on the host, and records them in its journal. */
    public HostScripts scripts() {
        return new HostScripts(root(), plan.id());
    }

    /** Changes files of the host, and keeps the old ones. */
    public KeptFiles files() {
        return new KeptFiles(root(), state());
    }

    /** Reads the facts of the host again: earlier steps may have changed them. */
    public HostFacts facts() {
        return HostFacts.read(root(), Command.USUAL_LIMIT);
    }

    /** Connects to the etcd member of the host as its files describe it now; the caller closes the connection. */
    public MemberConnection etcd() {
        return etcd(
                facts().clusterEtcd().orElseThrow(() -> new Problem(ExitCode.FAILED, RepairMessage.NO_ETCD, host)),
                ETCD_TIMEOUT);
    }

    /**
     * Connects to an etcd of the host; the caller closes the connection.
     *
     * @param limit how long etcd may take to respond
     */
    public MemberConnection etcd(EtcdInstallation installation, Duration limit) {
        return MemberConnection.open(root(), installation.clientUrl(), installation.clientFiles(), limit);
    }

    /** The API server of the host. */
    public ApiServer apiServer() {
        return ApiServer.of(root());
    }

    /**
     * Stores a text on the host that only root can read, for a later attempt, an abort or the report. A step without a host stores it on all
     * locked hosts.
     *
     * @param name a file name, shared by all steps of the plan
     */
    public void save(String name, String text) {
        for (StepContext keeper : keepers()) {
            keeper.root().files().write(path(name), 0600, Content.of(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** The text that {@link #save} has stored; empty if there is none. */
    public Optional<String> load(String name) {
        return keepers().stream()
                .flatMap(keeper -> keeper.root().files().read(path(name)).stream())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .findFirst();
    }

    /** Where {@link #save} stores a text. It stays there after the repair. */
    public String path(String name) {
        return HostScripts.directory(plan.id()) + "/" + name;
    }

    /** This step on the hosts that keep its state. */
    List<StepContext> keepers() {
        return host.isEmpty()
                ? plan.steps().getFirst().hosts().stream().map(this::on).toList()
                : List.of(this);
    }

    /** The script that keeps the state of this step on the host. */
    HostScripts.Script state() {
        return new HostScripts(root(), plan.id(), step.code() + "-").script(StepContext.class, "step.sh", step.code());
    }
}
