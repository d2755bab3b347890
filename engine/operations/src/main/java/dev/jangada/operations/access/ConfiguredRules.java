package dev.jangada.operations.access;

import dev.jangada.kube.model.Glob;
import dev.jangada.settings.ApplicationSettings;
import dev.jangada.settings.Settings;
import dev.jangada.volumes.schedule.VolumeRules;
import java.util.Optional;

/** Makes the rules for PVCs of {@code applications} and {@code applicationLimits} in {@code jangada.yaml}. */
public final class ConfiguredRules {

    private ConfiguredRules() {}

    public static VolumeRules of(Settings settings) {
        ApplicationSettings applications = settings.volumes().applications();
        return new VolumeRules(
                applications.rules().stream().map(ConfiguredRules::rule).toList(),
                applications
                        .limits()
                        .map(limits -> new VolumeRules.Limits(
                                limits.minInterval(),
                                limits.maxInterval(),
                                limits.minRetention(),
                                limits.maxRetention())),
                settings.betweenVolumeRuns());
    }

    private static VolumeRules.Rule rule(ApplicationSettings.Rule rule) {
        return new VolumeRules.Rule(
                rule.name(),
                rule.namespaces().stream().map(Glob::of).toList(),
                rule.namespaceSelector(),
                rule.claims().stream().map(Glob::of).toList(),
                rule.selector(),
                rule.every(),
                Optional.of(ConfiguredRetention.of(rule.retention())).filter(policy -> !policy.isEmpty()));
    }
}
