package dev.jangada.volumes.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.ResticDuration;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.schedule.Timetable.Turn;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
class VolumeRulesTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final RetentionPolicy WEEK = RetentionPolicy.NONE.keep(RetentionPeriod.DAILY, 7);
    private static final Optional<VolumeRules.Limits> LIMITS = Optional.of(
            new VolumeRules.Limits(HOUR, DAY.multipliedBy(7), ResticDuration.parse("7d"), ResticDuration.parse("1y")));

    private static KubeObject claim(String name, String... annotations) {
        ObjectNode claim = annotated(annotations).put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.withObject("/metadata")
                .put("namespace", "shop")
                .put("name", name)
                .putObject("labels")
                .put("app", name);
        return KubeObject.of(claim);
    }

    private static ObjectNode annotated(String... annotations) {
        ObjectNode object = Json.object();
        for (int i = 0; i < annotations.length; i += 2) {
            object.withObject("/metadata/annotations").put("jangada.dev/" + annotations[i], annotations[i + 1]);
        }
        return object;
    }

    private static VolumeRules.Rule rule(
            String selector, Optional<Duration> every, Optional<RetentionPolicy> retention) {
        return new VolumeRules.Rule(
                "item",
                List.of(Glob.of("sh*")),
                LabelSelector.ALL,
                List.of(),
                LabelSelector.of(selector),
                every,
                retention);
    }

    @Test
    void theFirstRuleThatHasAnIntervalOrRetentionGivesItWhateverAnAnnotationSays() {
        var rules = new VolumeRules(
                List.of(
                        rule("app=db", Optional.of(HOUR), Optional.empty()),
                        rule("app", Optional.of(DAY), Optional.of(WEEK))),
                LIMITS,
                DAY);

        VolumeRule database = rules.of(claim("db", "backup-every", "5d", "keep-for", "1y"), annotated());

        assertThat(database.every()).contains(HOUR);
        assertThat(database.retention()).contains(WEEK);
        assertThat(rules.of(claim("media"), annotated()).every()).contains(DAY);
    }

    @ParameterizedTest
    @CsvSource({"2h, 30d, PT2H, 30d", "1m, 1d, PT1H, 7d", "30d, 10y, PT168H, 1y"})
    void anAnnotationGetsWhatItAsksForWithinTheLimits(String every, String keep, Duration interval, String kept) {
        var rules = new VolumeRules(List.of(), LIMITS, DAY);

        VolumeRule rule =
                rules.of(claim("db", "backup-every", every), annotated("backup-every", "3h", "keep-for", keep));

        assertThat(rule.every()).contains(interval);
        RetentionPolicy policy = rule.retention().orElseThrow();
        assertThat(policy.word()).isEqualTo("within-last:48h+within-daily:" + kept);
        assertThat(rules.permits(RetentionPolicy.ofWord(policy.word()))).isTrue();
        assertThat(rules.permits(RetentionPolicy.ofWord("within-last:48h+within-daily:3d")))
                .isFalse();
    }

    @Test
    void anAnnotationThatDoesNotCountSaysWhy() {
        KubeObject claim = claim("db", "backup-every", "hourly-ish", "keep-for", "-1");

        VolumeRule invalid = new VolumeRules(List.of(), LIMITS, DAY).of(claim, annotated());
        VolumeRule unasked =
                new VolumeRules(List.of(), Optional.empty(), DAY).of(claim("db", "keep-for", "1d"), annotated());

        assertThat(invalid.every()).isEmpty();
        assertThat(invalid.reasons())
                .extracting(LocalizedMessage::message)
                .containsOnly(RuleMessage.ANNOTATION_INVALID)
                .hasSize(2);
        assertThat(unasked.retention()).isEmpty();
        assertThat(unasked.reasons())
                .extracting(LocalizedMessage::message)
                .containsExactly(RuleMessage.ANNOTATION_WITHOUT_LIMITS);
    }

    /** @param owner that of the Pod which mounts it */
    private static Copy copy(KubeObject claim, String pod, String owner) {
        ObjectNode user = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        user.withObject("/metadata")
                .put("namespace", "shop")
                .put("name", pod)
                .put("uid", pod)
                .putArray("ownerReferences")
                .addObject()
                .put("uid", owner);
        user.withArray("/spec/volumes")
                .addObject()
                .put("name", "data")
                .putObject("persistentVolumeClaim")
                .put("claimName", claim.name());
        user.withArray("/spec/containers")
                .addObject()
                .putArray("volumeMounts")
                .addObject()
                .put("name", "data");
        user.withObject("/spec").put("nodeName", "node1");
        user.putObject("status").put("phase", "Running");
        return new Copy(
                claim,
                claim,
                List.of(KubeObject.of(user)),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    @Test
    void thePvcsOfAPodOfReplicasAndOfAPauseGroupAreTakenTogether() {
        var rules =
                new VolumeRules(List.of(rule("app=db", Optional.of(HOUR), Optional.empty())), Optional.empty(), DAY);
        List<Copy> copies = List.of(
                copy(claim("db"), "db-0", "set"),
                copy(claim("wal"), "db-0", "set"),
                copy(claim("replica", "pause-group", "books"), "db-1", "set"),
                copy(claim("invoices", "pause-group", "books"), "web", "web"),
                copy(claim("media"), "gallery", "gallery"));
        Map<VolumeName, VolumeRule> own =
                copies.stream().collect(Collectors.toMap(Copy::name, copy -> rules.of(copy.claim(), annotated())));
        var timetable = new Timetable(rules, own, copies);
        var plan = new VolumePlan(copies, List.of(), List.of(), List.of());

        assertThat(Stream.of(Turn.FREQUENT, Turn.CALENDAR)
                        .map(turn -> timetable.select(plan, turn, Map.of(), Instant.EPOCH).copies().stream()
                                .map(copy -> copy.name().name())
                                .toList()))
                .containsExactly(List.of("db", "wal", "replica", "invoices"), List.of("media"));
    }

    @ParameterizedTest
    @CsvSource({"PT30M, PT1H", "PT1H, PT4H", "PT6H, PT12H", "PT6H, P1D", "P1D, P7D", "P7D, P14D"})
    void aLongIntervalIsKeptWhateverTheCalendar(Duration betweenRuns, Duration every) {
        var rules = new VolumeRules(
                List.of(rule("app", Optional.of(every), Optional.empty())), Optional.empty(), betweenRuns);
        Copy media = copy(claim("media"), "web", "web");
        var timetable =
                new Timetable(rules, Map.of(media.name(), rules.of(media.claim(), annotated())), List.of(media));
        var plan = new VolumePlan(List.of(media), List.of(), List.of(), List.of());
        Instant last = Instant.EPOCH.plusSeconds(40);
        var newest =
                new VolumeSummary(media.name(), VolumeMethod.FILES, Consistency.UNCHANGED, false, last, last, 1, 1);

        assertThat(Stream.iterate(Instant.EPOCH.plus(betweenRuns), run -> run.plus(betweenRuns))
                        .filter(run -> !timetable
                                .select(plan, Turn.CALENDAR, Map.of(media.name(), newest), run)
                                .copies()
                                .isEmpty())
                        .findFirst())
                .contains(Instant.EPOCH.plus(every));
    }
}
