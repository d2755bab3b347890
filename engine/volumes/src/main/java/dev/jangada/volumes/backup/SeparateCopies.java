package dev.jangada.volumes.backup;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.pause.PauseWarning;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why the Pods of an application have no common instant. Thread-safe. */
final class SeparateCopies {

    private static final LocalizedMessage TOO_LARGE = LocalizedMessage.of(
            PauseMessage.GROUP_TOO_LARGE,
            PauseRules.MAX_PODS,
            GroupCopy.MAX_PAUSES_ON_NODE,
            PauseRules.GROUP_ANNOTATION);

    /** The first reason for each application. */
    private final Map<String, LocalizedMessage> reasons = new ConcurrentHashMap<>();

    void leftOut(Member member, LocalizedMessage why) {
        reasons.putIfAbsent(member.application(), about(member, why));
    }

    void tooLarge(Member member) {
        reasons.putIfAbsent(member.application(), TOO_LARGE);
    }

    private static LocalizedMessage about(Member member, LocalizedMessage why) {
        return LocalizedMessage.of(PauseMessage.GROUP_LEFT_OUT, member.name().name(), why);
    }

    /**
     * Adds one warning for each such application to the record of the run.
     *
     * @param together whether the settings allow a common instant
     */
    void report(List<Member> members, boolean together, Map<VolumeName, Stored> stored) {
        for (List<Member> application : members.stream()
                .collect(Collectors.groupingBy(Member::application))
                .values()) {
            List<Stored> written = application.stream()
                    .flatMap(member -> member.copies().stream()
                            .flatMap(copy -> Stream.ofNullable(stored.get(copy.name())))
                            .filter(volume -> !volume.summary().membership().isIdle())
                            .limit(1))
                    .sorted(Comparator.comparing(volume -> volume.summary().name()))
                    .toList();
            if (areApart(written.stream().map(Stored::summary).toList())) {
                Stored first = written.getFirst();
                VolumeName name = first.summary().name();
                var warnings = new ArrayList<>(first.warnings());
                warnings.add(Remark.of(LocalizedMessage.of(
                        PauseWarning.NO_COMMON_INSTANT,
                        name.namespace(),
                        together
                                        || application.stream()
                                                        .filter(member -> member.obstacle()
                                                                .isEmpty())
                                                        .count()
                                                < 2
                                ? reason(application)
                                : LocalizedMessage.of(PauseMessage.GROUP_OFF))));
                stored.put(name, first.withWarnings(warnings));
            }
        }
    }

    private static boolean areApart(List<VolumeSummary> volumes) {
        return volumes.stream().anyMatch(volume -> volume.consistency() != Consistency.UNCHANGED)
                && volumes.stream().skip(1).anyMatch(volume -> !volume.sharesInstantWith(volumes.getFirst()));
    }

    private LocalizedMessage reason(List<Member> application) {
        return Optional.ofNullable(reasons.get(application.getFirst().application()))
                .or(() -> Optional.of(TOO_LARGE).filter(_ -> !CopyQueue.fits(application)))
                .or(() -> application.stream()
                        .flatMap(member -> member.obstacle().map(why -> about(member, why)).stream())
                        .findFirst())
                .orElseGet(() -> LocalizedMessage.of(PauseMessage.GROUP_NOT_IN_TIME));
    }
}
