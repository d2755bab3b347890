package dev.jangada.volumes.maintenance;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.repository.format.Id;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What is needed to apply the retention rules that some volumes have of their own.
 *
 * @param isPermitted whether the settings can give a volume some rules
 * @param binding the backups that keep all their volume data whatever its rules say: the pinned and the held ones
 * @param savedAt when the storage received each snapshot
 */
public record OwnRules(Predicate<RetentionPolicy> isPermitted, List<Backup> binding, Map<Id, Instant> savedAt) {}
