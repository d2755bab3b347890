package dev.jangada.repair.hostfiles;

import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.restore.ShownConfiguration;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.hostfiles.StrayManifests.Stray;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStepType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Plans to restore damaged files, to move stray manifests away, and to restart what reads them. */
public final class RestoreFiles implements Repair {
    public static final String CODE = "host-files";

    /**
     * The file that sets etcd's data directory, as it is after the repair.
     *
     * @param logDirectory where etcd then looks for its write-ahead log
     */
    private record Settings(String file, String logDirectory) {
        static Stream<Settings> of(String file, String text) {
            return EtcdSettings.logDirectory(text).map(log -> new Settings(file, log)).stream();
        }
    }

    @Override
    public String code() {
        return CODE;
    }

    @Override
    public List<RepairStepType> steps() {
        return List.of(FileSteps.JOIN_ONLY, FileSteps.MOVE, FileSteps.RESTORE);
    }

    @Override
    public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
        var restarts = new LinkedHashMap<ObservedHost, Set<String>>();
        for (ObservedHost host : observation.hosts()) {
            List<String> codes = causes.stream()
                    .filter(cause -> cause.hosts().contains(host.name()))
                    .map(Cause::code)
                    .toList();
            if (codes.isEmpty()) {
                continue;
            }
            List<Stray> strays = Stray.of(observation, host).stream()
                    .filter(stray -> !stray.isAmbiguous())
                    .toList();
            Optional<Damage> damage = codes.stream().allMatch(StrayManifests.CODE::equals)
                    ? Optional.empty()
                    : ComparedHost.of(observation, host).flatMap(Damage::of);
            Optional<String> joinOnly = settingsWithoutData(observation, host, strays, damage);
            joinOnly.ifPresent(file -> {
                draft.warning(FilesWarning.NO_DATA, host.name(), file);
                if (damage.stream().noneMatch(found -> found.files().contains(file))) {
                    draft.add(FileSteps.JOIN_ONLY, List.of(host.name()), new FileSteps.Paths(List.of(file)), file);
                }
            });
            // The files come first: the original that replaces a stray copy may be among them.
            damage.ifPresent(found -> restore(found, joinOnly, observation, draft));
            strays.forEach(stray -> move(stray, draft));
            if (joinOnly.isEmpty()) {
                restarts.put(host, programs(host, strays, damage));
            }
        }
        restart(restarts, draft);
    }

    /** Adds a step for each of these hosts whose etcd has no data, so that starting it cannot create a new, empty cluster. */
    public static void preventNewClusters(Observation observation, Collection<String> hosts, RepairDraft draft) {
        for (ObservedHost host : observation.hosts()) {
            if (hosts.contains(host.name()) && !host.isRunning(Component.ETCD)) {
                settingsWithoutData(observation, host, List.of(), Optional.empty())
                        .ifPresent(file -> draft.add(
                                FileSteps.JOIN_ONLY, List.of(host.name()), new FileSteps.Paths(List.of(file)), file));
            }
        }
    }

    /** The settings of an etcd member that has no data, or whose data cannot be checked. */
    private static Optional<String> settingsWithoutData(
            Observation observation, ObservedHost host, List<Stray> strays, Optional<Damage> damage) {
        if (!host.is(HostRole.ETCD) || host.isEtcdHealthy()) {
            return Optional.empty();
        }
        Stream<Settings> restored = damage.stream()
                .flatMap(found -> found.files().stream()
                        .flatMap(file -> Settings.of(file, found.compared().savedText(file))));
        Stream<Settings> originals =
                strays.stream().flatMap(stray -> Settings.of(stray.original(), stray.originalText()));
        return Stream.of(restored, originals, host.etcd().stream().map(RestoreFiles::installed))
                .flatMap(some -> some)
                .findFirst()
                .filter(settings -> !observation
                        .get(new EtcdSettings.HasLog(host.name(), settings.logDirectory()))
                        .orElse(false))
                .map(Settings::file);
    }

    private static Settings installed(EtcdInstallation etcd) {
        return new Settings(
                etcd.parameters().stream()
                        .filter(parameter -> parameter.name().equals("data-dir"))
                        .map(EtcdParameter::file)
                        .findFirst()
                        .orElseGet(etcd::startedBy),
                etcd.logDirectory());
    }

    private static void restore(Damage damage, Optional<String> joinOnly, Observation observation, RepairDraft draft) {
        ComparedHost compared = damage.compared();
        String host = damage.host();
        for (String file : damage.files()) {
            draft.show(List.of((compared.isMissing(file) ? "+ " : "~ ") + host + ":" + file));
            draft.show(compared.diff(file).stream().map(line -> "    " + line).toList());
            Optional<Instant> ends = FileText.certificate(compared.savedText(file))
                    .map(certificate -> certificate.getNotAfter().toInstant());
            boolean wasRenewed = compared.isChanged(file)
                    && FileText.certificate(compared.presentText(file)).isPresent();
            ends.filter(end -> wasRenewed || end.isBefore(observation.now()))
                    .ifPresent(end -> draft.warning(FilesWarning.OLDER_CERTIFICATE, host, file, end));
        }
        if (OutdatedBackup.restoresEncryptionKeys(damage)) {
            draft.warning(FilesWarning.OLDER_KEYS, host);
        }
        draft.add(
                FileSteps.RESTORE,
                List.of(host),
                new FileSteps.Restore(
                        compared.backup().name(),
                        damage.writes(),
                        joinOnly.stream().toList()));
    }

    private static void move(Stray stray, RepairDraft draft) {
        String host = stray.host().name();
        stray.copies().forEach(copy -> draft.show(List.of("- " + host + ":" + copy)));
        draft.show(ShownConfiguration.difference(stray.original(), stray.runningText(), stray.originalText()).stream()
                .map(line -> "    " + line)
                .toList());
        draft.add(
                FileSteps.MOVE, List.of(host), new FileSteps.Paths(stray.copies()), String.join(", ", stray.copies()));
    }

    private static Set<String> programs(ObservedHost host, List<Stray> strays, Optional<Damage> damage) {
        var programs = new LinkedHashSet<String>();
        damage.ifPresent(found -> {
            found.symptoms().forEach(symptom -> programs.add(symptom.program()));
            host.facts().staticPods().pods().stream()
                    .filter(StaticPod::isDown)
                    .forEach(pod -> programs.add(pod.name()));
        });
        // The kubelet stops a Pod when any file that defines it disappears.
        strays.forEach(stray -> programs.add(stray.pod().name()));
        return programs;
    }

    /** etcd members that are down start together, because they may need each other for a quorum. The rest goes one host at a time. */
    private static void restart(Map<ObservedHost, Set<String>> programs, RepairDraft draft) {
        var together = new ArrayList<String>();
        programs.forEach((host, names) -> {
            List<String> services = names.stream()
                    .filter(name -> !StaticPod.CONTROL_PLANE.contains(name))
                    .toList();
            draft.restart(List.of(host.name()), services);
            names.removeAll(services);
            if (!host.isRunning(Component.ETCD) && names.remove(StaticPod.ETCD)) {
                together.add(host.name());
            }
        });
        draft.restart(together, List.of(StaticPod.ETCD));
        programs.forEach((host, names) -> draft.restart(List.of(host.name()), List.copyOf(names)));
    }
}
