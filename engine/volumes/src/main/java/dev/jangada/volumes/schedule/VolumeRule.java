package dev.jangada.volumes.schedule;

import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What applies to one PVC.
 *
 * @param every empty if each run of the calendar backs it up
 * @param retention empty for the rules of the cluster
 * @param reasons where both come from, and which annotations do not count
 */
public record VolumeRule(
        Optional<Duration> every, Optional<RetentionPolicy> retention, List<LocalizedMessage> reasons) {}
