package dev.jangada.volumes.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Durations;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.ResticDuration;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives PVCs their intervals and retention rules: those of the first rule that has any, or else what an annotation asks for.
 *
 * @param limits present if annotations count
 * @param betweenRuns the longest time between two runs of the calendar that back up volumes
 */
public record VolumeRules(List<Rule> rules, Optional<Limits> limits, Duration betweenRuns) {

    private static final String EVERY_ANNOTATION = "jangada.dev/backup-every";
    private static final String KEEP_ANNOTATION = "jangada.dev/keep-for";
    private static final ResticDuration ALL_ARE_KEPT = ResticDuration.parse("48h");
    private static final Comparator<ResticDuration> BY_LENGTH = Comparator.comparing(
            period -> period.before(Instant.EPOCH.atZone(ZoneOffset.UTC)), Comparator.reverseOrder());

    /** A rule of the settings. An empty list matches everything. */
    public record Rule(
            String name,
            List<Glob> namespaces,
            LabelSelector namespaceSelector,
            List<Glob> claims,
            LabelSelector selector,
            Optional<Duration> every,
            Optional<RetentionPolicy> retention) {

        private boolean matches(KubeObject claim, JsonNode namespace) {
            return matches(namespaces, claim.namespace())
                    && matches(claims, VolumeName.of(claim).toString())
                    && namespaceSelector.matches(namespace)
                    && selector.matches(claim.tree());
        }

        private static boolean matches(List<Glob> globs, String name) {
            return globs.isEmpty() || globs.stream().anyMatch(glob -> glob.matches(name));
        }
    }

    /** What an annotation can get. */
    public record Limits(
            Duration minInterval, Duration maxInterval, ResticDuration minRetention, ResticDuration maxRetention) {

        private Duration interval(Duration wanted) {
            return within(wanted, minInterval, maxInterval, Comparator.naturalOrder());
        }

        private ResticDuration retention(ResticDuration wanted) {
            return within(wanted, minRetention, maxRetention, BY_LENGTH);
        }

        private static <T> T within(T wanted, T min, T max, Comparator<T> order) {
            return order.compare(wanted, min) < 0 ? min : order.compare(wanted, max) > 0 ? max : wanted;
        }
    }

    /** Whether no PVC can have a rule. */
    public boolean isEmpty() {
        return rules.isEmpty() && limits.isEmpty();
    }

    /** Whether an interval needs runs of its own. */
    public boolean isFrequent(Duration every) {
        return every.compareTo(betweenRuns) < 0;
    }

    /** Whether a PVC can get an interval. */
    public boolean permits(Duration every) {
        return rules.stream().anyMatch(rule -> rule.every.equals(Optional.of(every)))
                || limits.filter(some -> some.interval(every).equals(every)).isPresent();
    }

    /** Whether a PVC can get some retention rules. */
    public boolean permits(RetentionPolicy policy) {
        ResticDuration period = policy.ages().get(RetentionPeriod.DAILY);
        return rules.stream()
                        .flatMap(rule -> rule.retention.stream())
                        .anyMatch(own -> own.word().equals(policy.word()))
                || (period != null
                        && limits.filter(some -> keepingFor(some.retention(period))
                                        .word()
                                        .equals(policy.word()))
                                .isPresent());
    }

    /**
     * The rules of some PVCs.
     *
     * @throws dev.jangada.problem.Problem if the namespaces cannot be listed
     */
    public SortedMap<VolumeName, VolumeRule> of(VolumeApi api, Collection<KubeObject> claims) {
        Map<String, JsonNode> namespaces = new ConcurrentHashMap<>();
        if (!isEmpty()) {
            api.list(VolumeApi.NAMESPACE, Selection.ALL, each -> namespaces.put(VolumeApi.name(each), each));
        }
        var found = new TreeMap<VolumeName, VolumeRule>();
        claims.forEach(claim -> found.put(
                VolumeName.of(claim),
                of(claim, namespaces.getOrDefault(claim.namespace(), MissingNode.getInstance()))));
        return found;
    }

    VolumeRule of(KubeObject claim, JsonNode namespace) {
        List<Rule> matching =
                rules.stream().filter(rule -> rule.matches(claim, namespace)).toList();
        var reasons = new ArrayList<LocalizedMessage>();
        Optional<Rule> withInterval =
                matching.stream().filter(rule -> rule.every.isPresent()).findFirst();
        withInterval.ifPresent(rule ->
                reasons.add(LocalizedMessage.of(RuleMessage.INTERVAL_OF_RULE, rule.every.orElseThrow(), rule.name)));
        Optional<Duration> every = withInterval
                .flatMap(Rule::every)
                .or(() -> annotated(EVERY_ANNOTATION, claim, namespace, Durations::parse, reasons)
                        .map(wanted -> interval(wanted, reasons)));
        Optional<Rule> withRetention =
                matching.stream().filter(rule -> rule.retention.isPresent()).findFirst();
        withRetention.ifPresent(rule -> reasons.add(LocalizedMessage.of(RuleMessage.RETENTION_OF_RULE, rule.name)));
        Optional<RetentionPolicy> retention = withRetention
                .flatMap(Rule::retention)
                .or(() -> annotated(KEEP_ANNOTATION, claim, namespace, VolumeRules::period, reasons)
                        .map(wanted -> retention(wanted, reasons)));
        return new VolumeRule(every, retention, reasons);
    }

    private <T> Optional<T> annotated(
            String key,
            KubeObject claim,
            JsonNode namespace,
            Function<String, Optional<T>> parse,
            List<LocalizedMessage> reasons) {
        Optional<String> text = Stream.of(claim.tree(), namespace)
                .map(object -> VolumeApi.annotation(object, key).strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
        Optional<T> wanted = text.filter(_ -> limits.isPresent()).flatMap(parse);
        if (text.isPresent() && wanted.isEmpty()) {
            reasons.add(LocalizedMessage.of(
                    limits.isPresent() ? RuleMessage.ANNOTATION_INVALID : RuleMessage.ANNOTATION_WITHOUT_LIMITS,
                    key,
                    CommandResult.printable(text.get())));
        }
        return wanted;
    }

    private Duration interval(Duration wanted, List<LocalizedMessage> reasons) {
        Duration given = limits.orElseThrow().interval(wanted);
        reasons.add(LocalizedMessage.of(RuleMessage.INTERVAL_OF_ANNOTATION, given, given.equals(wanted) ? 0 : 1));
        return given;
    }

    private RetentionPolicy retention(ResticDuration wanted, List<LocalizedMessage> reasons) {
        ResticDuration given = limits.orElseThrow().retention(wanted);
        reasons.add(LocalizedMessage.of(
                RuleMessage.RETENTION_OF_ANNOTATION, given.toString(), given.equals(wanted) ? 0 : 1));
        return keepingFor(given);
    }

    private static RetentionPolicy keepingFor(ResticDuration period) {
        return RetentionPolicy.NONE
                .keepWithin(RetentionPeriod.LAST, BY_LENGTH.compare(period, ALL_ARE_KEPT) < 0 ? period : ALL_ARE_KEPT)
                .keepWithin(RetentionPeriod.DAILY, period);
    }

    private static Optional<ResticDuration> period(String text) {
        try {
            return Optional.of(ResticDuration.parse(text));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }
}
