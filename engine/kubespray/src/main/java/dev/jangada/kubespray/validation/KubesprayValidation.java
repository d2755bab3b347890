package dev.jangada.kubespray.validation;

import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.playbook.Playbook;
import dev.jangada.kubespray.playbook.PlaybookEvent;
import dev.jangada.kubespray.playbook.PlaybookListener;
import dev.jangada.kubespray.playbook.PlaybookRunner;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the checks with which each playbook of Kubespray begins, and makes findings of their failures. */
public final class KubesprayValidation implements PlaybookListener {

    /**
     * The roles after {@code kubernetes/preinstall}. The tag {@code facts} selects some of their tasks, which need a container runtime or
     * variables of tasks that it does not select.
     */
    private static final List<String> LATER_ROLES = List.of(
            "container-engine", "download", "etcd", "node", "master", "control-plane", "client", "kubeadm", "network");

    private record Failure(String task, String message) {}

    private final Map<Failure, List<String>> failures = new LinkedHashMap<>();
    private String task = "";
    private String lastLine = "";

    private KubesprayValidation() {}

    /**
     * Runs the checks.
     *
     * @param folder a private directory for files that Ansible needs
     * @param withHosts whether the hosts are checked too, over SSH
     * @return what Kubespray refuses
     */
    public static List<Finding> run(PlaybookRunner runner, KubesprayRelease release, Path folder, boolean withHosts) {
        var validation = new KubesprayValidation();
        int exit = runner.run(ofInventory(release), folder, validation);
        if (exit == 0 && withHosts) {
            exit = runner.run(ofHosts(release), folder, validation);
        }
        return validation.findings(exit);
    }

    /** Release 2.23 has no checks of the inventory alone; its playbook shows that Ansible can read the inventory. */
    static Playbook ofInventory(KubesprayRelease release) {
        return Playbook.of(release.isSince(24) ? "playbooks/boilerplate.yml" : "playbooks/legacy_groups.yml");
    }

    /** The checks of the role {@code kubernetes/preinstall}, without any task that changes a host. */
    static Playbook ofHosts(KubesprayRelease release) {
        var skipped = new ArrayList<>(LATER_ROLES);
        if (!release.isSince(24)) {
            // There, this role is tagged "always". It sets host names and installs packages.
            skipped.add("bootstrap-os");
        }
        return Playbook.of("cluster.yml")
                .withTags("facts", "asserts")
                .withoutTags(skipped.toArray(String[]::new))
                // Up to 2.27, the ping check installs a package.
                .with(release.isSince(28) ? Map.of() : Map.of("ping_access_ip", false));
    }

    @Override
    public void on(PlaybookEvent event) {
        event.type().ifPresent(type -> {
            switch (type) {
                case TASK -> task = event.text("name");
                case RESULT -> {
                    if (event.text("status").equals("failed")
                            || event.text("status").equals("unreachable")) {
                        failures.computeIfAbsent(
                                        new Failure(task, event.text("message").strip()), _ -> new ArrayList<>())
                                .add(event.text("host"));
                    }
                }
                case PLAYBOOK, PLAY, RETRY, RECAP -> {}
            }
        });
    }

    @Override
    public void printed(String line) {
        if (!line.isBlank()) {
            lastLine = line.strip();
        }
    }

    /** The finding that the checks could not run, with a text or a problem as the reason. */
    public static Finding failed(Object reason) {
        return new Finding(
                Severity.ERROR, Optional.empty(), LocalizedMessage.of(ValidationMessage.KUBESPRAY_FAILED, reason));
    }

    private List<Finding> findings(int exit) {
        if (exit != 0 && failures.isEmpty()) {
            return List.of(failed(lastLine));
        }
        return failures.entrySet().stream()
                .map(failure -> new Finding(
                        Severity.ERROR,
                        failure.getValue().size() == 1
                                ? Optional.of(failure.getValue().getFirst())
                                : Optional.empty(),
                        LocalizedMessage.of(
                                ValidationMessage.REFUSED_BY_KUBESPRAY,
                                String.join(", ", failure.getValue()),
                                oneLine(failure.getKey().message()),
                                failure.getKey().task())))
                .toList();
    }

    private static String oneLine(String message) {
        return message.replaceAll("\\s*\\R\\s*", " ").replaceFirst("\\.$", "");
    }
}
