package dev.jangada.repair.hostfiles;

import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the hosts on which a program fails because a file was deleted or broken, and those that {@code kubeadm reset} has emptied. */
public final class BrokenFiles implements Detector {
    static final String BROKEN = "host-files-broken";
    /** The code of the cause that a host has no files of Kubernetes. */
    public static final String RESET = "host-reset";

    private static final int MAX_LISTED_FILES = 5;
    private static final int MAX_DIFF_LINES = 12;

    // The states of a file, as the choices in the messages number them.
    private static final int FILE_MISSING = 0;
    private static final int FILE_UNUSABLE = 1;
    private static final int FILE_CHANGED = 2;

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        return observation.hosts().stream()
                .flatMap(host -> detect(observation, earlier, host).stream())
                .toList();
    }

    private static Optional<Cause> detect(Observation observation, Diagnosis earlier, ObservedHost host) {
        List<Symptom> all = Symptom.of(host);
        List<Symptom> unexplained = all.stream()
                .filter(symptom -> !earlier.explains(host.name(), symptom.component()))
                .toList();
        if (unexplained.isEmpty() && all.stream().allMatch(Symptom::isDefined)) {
            return Optional.empty();
        }
        return ComparedHost.of(observation, host)
                .flatMap(Damage::of)
                .filter(damage ->
                        damage.isCertain() || damage.symptoms().stream().anyMatch(unexplained::contains))
                .map(damage -> cause(observation, damage))
                .or(() -> withoutWorkingCopy(observation, host, unexplained));
    }

    private static Cause cause(Observation observation, Damage damage) {
        ComparedHost compared = damage.compared();
        String host = damage.host();
        List<String> files = damage.files();
        Optional<LocalizedMessage> outdated = OutdatedBackup.of(observation, damage);
        Remedy remedy;
        if (outdated.isPresent()) {
            FilesMessage instead = damage.isReset() ? FilesMessage.JOIN_AGAIN : FilesMessage.FIX_BY_HAND;
            remedy = new Remedy.Manual(FilesMessage.OUTDATED.of(outdated.get(), instead.of(host)));
        } else {
            FilesMessage text = damage.isReset() ? FilesMessage.RESET_REMEDY : FilesMessage.BROKEN_REMEDY;
            remedy = new Remedy.Repair(
                    RestoreFiles.CODE, text.of(files.size(), compared.backup().time()));
        }
        if (damage.isReset()) {
            return reset(compared.host(), remedy)
                    .withEvidence(List.of(FilesMessage.MANY_MISSING.of(host, files.size())));
        }
        var evidence = new ArrayList<LocalizedMessage>();
        damage.symptoms().forEach(symptom -> evidence.add(symptom.evidence(host)));
        for (String file : files.subList(0, Math.min(files.size(), MAX_LISTED_FILES))) {
            evidence.add(FilesMessage.FILE_STATE.of(host, file, state(compared, file)));
            // Without a repair, there is no plan that shows the diff.
            compared.diff(file).stream()
                    .limit(outdated.isPresent() ? MAX_DIFF_LINES : 0)
                    .forEach(line -> evidence.add(FilesMessage.DIFF_LINE.of(line)));
        }
        String program = damage.symptoms().getFirst().program();
        LocalizedMessage headline = files.size() == 1
                ? FilesMessage.BROKEN_FILE.of(host, program, files.getFirst(), state(compared, files.getFirst()))
                : FilesMessage.BROKEN_FILES.of(host, program, files.size());
        return Cause.of(BROKEN, List.of(host), headline, remedy)
                .withEvidence(evidence)
                .stopping(stopped(compared.host(), damage.symptoms()))
                .replacing("manifest-invalid", "manifest-missing");
    }

    private static int state(ComparedHost compared, String file) {
        if (compared.isMissing(file)) {
            return FILE_MISSING;
        }
        return compared.isDefective(file) ? FILE_UNUSABLE : FILE_CHANGED;
    }

    private static Cause reset(ObservedHost host, Remedy remedy) {
        return Cause.of(RESET, List.of(host.name()), FilesMessage.RESET.of(host.name()), remedy)
                .stopping(Stream.of(Component.values())
                        .filter(component -> component != Component.ETCD || !host.isEtcdHealthy())
                        .toArray(Component[]::new))
                .replacing("host-not-a-member");
    }

    private static Component[] stopped(ObservedHost host, List<Symptom> symptoms) {
        List<Component> failing = symptoms.stream().map(Symptom::component).toList();
        return Stream.of(Component.values())
                .filter(component -> failing.contains(component)
                        || (failing.contains(Component.KUBELET)
                                && host.pod(component).filter(StaticPod::isDown).isPresent()))
                .toArray(Component[]::new);
    }

    /** Advice for a failure that is evidently about a file, if there is no backup or the last one was taken too late. */
    private static Optional<Cause> withoutWorkingCopy(
            Observation observation, ObservedHost host, List<Symptom> symptoms) {
        String name = host.name();
        int hasBackup = ComparedHost.of(observation, host).isPresent() ? 1 : 0;
        if (StaticPod.CONTROL_PLANE.stream()
                .allMatch(pod -> host.facts().staticPods().pod(pod).isEmpty())) {
            // Not every installation has static Pods, so only another node shows that they are missing.
            boolean isEmptied = host.is(HostRole.CONTROL_PLANE)
                    && host.facts()
                            .service("kubelet")
                            .filter(HostService::isEnabled)
                            .isPresent()
                    && host.facts().certificates().stream()
                            .noneMatch(one -> one.file().startsWith("/etc/kubernetes/"))
                    && observation.hosts().stream()
                            .anyMatch(other -> other.pod(Component.API_SERVER).isPresent());
            if (!isEmptied) {
                return Optional.empty();
            }
            return Optional.of(reset(
                    host,
                    new Remedy.Manual(FilesMessage.NO_COPY.of(name, hasBackup, FilesMessage.JOIN_AGAIN.of(name)))));
        }
        List<Symptom> evident = symptoms.stream()
                .filter(symptom -> !host.isRunning(symptom.component()))
                .filter(symptom -> symptom.rejectsConfiguration()
                        || (!symptom.isDefined() && symptom.component() != Component.KUBELET)
                        || symptom.error()
                                .filter(line -> line.matches(".*/etc/\\S+ no such file.*|.*PEM data.*"))
                                .isPresent())
                .toList();
        if (evident.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Cause.of(
                        BROKEN,
                        List.of(name),
                        FilesMessage.BROKEN_CONFIGURATION.of(
                                name, evident.getFirst().program()),
                        new Remedy.Manual(FilesMessage.NO_COPY.of(name, hasBackup, FilesMessage.FIX_BY_HAND.of(name))))
                .withEvidence(
                        evident.stream().map(symptom -> symptom.evidence(name)).toList())
                .withEvidence(host.facts().staticPods().invalidManifests().stream()
                        .map(file -> FilesMessage.FILE_STATE.of(name, file, FILE_UNUSABLE))
                        .toList())
                .stopping(stopped(host, evident)));
    }
}
