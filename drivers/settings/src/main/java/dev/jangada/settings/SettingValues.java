package dev.jangada.settings;

import static dev.jangada.settings.table.Setting.*;
import static dev.jangada.settings.table.Setting.SERVE_GROUPS_HEADER;
import static dev.jangada.settings.table.Setting.SERVE_PUBLIC_URL;
import static dev.jangada.settings.table.Setting.SERVE_TRUSTED_PROXIES;
import static dev.jangada.settings.table.Setting.SERVE_USER_HEADER;
import static dev.jangada.settings.table.Setting.VOLUMES_EXCLUDE_IMAGES;
import static dev.jangada.settings.table.Setting.VOLUMES_IMAGES;
import static dev.jangada.settings.table.Setting.VOLUMES_INCLUDE_IMAGES;
import static dev.jangada.settings.table.Setting.VOLUMES_TRANSPORT;
import static dev.jangada.settings.table.Setting.VOLUME_JOBS_CREDENTIALS_FILE;
import static dev.jangada.settings.table.Setting.VOLUME_JOBS_IMAGE;
import static dev.jangada.settings.table.Setting.VOLUME_JOBS_MEMORY;
import static dev.jangada.settings.table.Setting.VOLUME_JOBS_NAMESPACE;
import static dev.jangada.settings.table.Setting.VOLUME_JOBS_PARALLEL;

import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.problem.ResticDuration;
import dev.jangada.settings.table.ByteRate;
import dev.jangada.settings.table.Cadence;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.TimeSpans;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The values of a settings file by their keys, and the records made of them. */
final class SettingValues {

    private final Map<Setting, SettingValue> given = new EnumMap<>(Setting.class);

    void put(Setting setting, Object value, int line) {
        given.put(setting, new SettingValue(value, line));
    }

    /** The line of a key; empty if the file does not have it. */
    Optional<Integer> line(Setting setting) {
        return Optional.ofNullable(given.get(setting)).map(SettingValue::line);
    }

    /** The values that the file has, in the order of {@link Setting}. */
    Map<Setting, SettingValue> all() {
        return given;
    }

    Settings settings() {
        return new Settings(
                cluster(),
                items(HOSTS).stream().map(SettingValues::host).toList(),
                new KubespraySettings(
                        text(KUBESPRAY_RELEASE),
                        path(KUBESPRAY_DIRECTORY),
                        text(KUBESPRAY_URL).orElse(fallback(KUBESPRAY_URL)),
                        text(KUBESPRAY_COMMIT),
                        path(KUBESPRAY_PACKAGES),
                        span(KUBESPRAY_BACKUP_MAX_AGE),
                        new MirrorSettings(
                                text(KUBESPRAY_MIRROR),
                                text(KUBESPRAY_MIRROR_REGISTRY),
                                path(KUBESPRAY_MIRROR_CA_FILE))),
                new NetworkSettings(list(NETWORKS_RESERVED), count(NETWORKS_PLANNED_NODES)),
                repository(),
                selection(),
                volumes(),
                retention(),
                items(Setting.COPIES).stream().map(this::copy).toList(),
                schedule(),
                drill(),
                path(METRICS_TEXTFILE),
                new ServeSettings(
                        text(SERVE_ADDRESS).orElse(fallback(SERVE_ADDRESS)),
                        as(SERVE_PORT, Integer.class),
                        path(SERVE_USERS_FILE),
                        path(SERVE_CERT_FILE),
                        path(SERVE_KEY_FILE),
                        text(SERVE_PUBLIC_URL),
                        list(SERVE_TRUSTED_PROXIES),
                        text(SERVE_USER_HEADER),
                        text(SERVE_GROUPS_HEADER).orElse(fallback(SERVE_GROUPS_HEADER))),
                notifications(),
                new IncidentSettings(list(INCIDENTS_EXCLUDE_NAMESPACES), list(INCIDENTS_EXCLUDE_KINDS)),
                list(ON_FAILURE));
    }

    NotifySettings notifications() {
        Optional<EmailSettings> email = text(EMAIL_HOST)
                .flatMap(host -> text(EMAIL_FROM)
                        .map(from -> new EmailSettings(
                                host,
                                as(EMAIL_PORT, Integer.class),
                                !Boolean.FALSE.equals(value(EMAIL_TLS)),
                                text(EMAIL_USER),
                                path(EMAIL_PASSWORD_FILE),
                                from,
                                list(EMAIL_TO))));
        return new NotifySettings(
                path(NOTIFY_PING_URL_FILE),
                path(NOTIFY_RECORDER_PING_URL_FILE),
                path(NOTIFY_SLACK_URL_FILE),
                path(NOTIFY_TEAMS_URL_FILE),
                path(NOTIFY_WEBHOOK_URL_FILE),
                path(NOTIFY_CA_FILE),
                email);
    }

    private ClusterSettings cluster() {
        return new ClusterSettings(
                text(CLUSTER_NAME),
                path(CLUSTER_KUBECONFIG),
                text(CLUSTER_CONTEXT),
                text(CLUSTER_NAMESPACE),
                path(CLUSTER_INVENTORY),
                path(CLUSTER_VAULT_PASSWORD_FILE),
                etcd());
    }

    private EtcdSettings etcd() {
        return new EtcdSettings(
                list(ETCD_ENDPOINTS),
                path(ETCD_CA_FILE),
                path(ETCD_CERT_FILE),
                path(ETCD_KEY_FILE),
                text(ETCD_USER),
                path(ETCD_PASSWORD_FILE),
                path(ETCD_ENCRYPTION_CONFIG_FILE),
                !Boolean.FALSE.equals(value(ETCD_COMPARE_HASHES)),
                list(ETCD_SNAPSHOT_COMMAND));
    }

    private HostSettings host() {
        return new HostSettings(
                text(HOSTS_NAME).orElseThrow(),
                text(HOSTS_ADDRESS),
                as(HOSTS_PORT, Integer.class),
                text(HOSTS_USER),
                path(HOSTS_KEY_FILE),
                !Boolean.FALSE.equals(value(HOSTS_SUDO)),
                list(HOSTS_ROLES));
    }

    private RepositorySettings repository() {
        Object cache = value(REPOSITORY_CACHE);
        return new RepositorySettings(
                text(REPOSITORY_URL),
                path(REPOSITORY_PASSWORD_FILE),
                list(REPOSITORY_PASSWORD_COMMAND),
                path(Setting.REPOSITORY_CREDENTIALS_FILE),
                path(Setting.REPOSITORY_SSH_KEY),
                text(REPOSITORY_REGION),
                text(REPOSITORY_BUCKET_LOOKUP).orElse(fallback(REPOSITORY_BUCKET_LOOKUP)),
                path(REPOSITORY_CA_FILE),
                as(Setting.REPOSITORY_PROTECT_FOR, Duration.class),
                cache instanceof Optional<?> path ? path.map(Path.class::cast) : Optional.empty(),
                cache instanceof Optional<?> path && path.isEmpty());
    }

    private CopySettings copy(SettingValues item) {
        SettingValues own = item.originals();
        // The cache is a matter of this machine, not of the storage.
        Optional.ofNullable(given.get(REPOSITORY_CACHE))
                .ifPresent(cache -> own.given.putIfAbsent(REPOSITORY_CACHE, cache));
        return new CopySettings(
                item.text(Setting.COPIES_NAME).orElseThrow(),
                own.repository(),
                own.retention().or(retention()),
                item.cadence(Setting.COPIES_VERIFY));
    }

    private SelectionSettings selection() {
        return new SelectionSettings(
                list(SELECTION_INCLUDE_NAMESPACES),
                list(SELECTION_EXCLUDE_NAMESPACES),
                list(SELECTION_INCLUDE_KINDS),
                list(SELECTION_EXCLUDE_KINDS),
                list(SELECTION_INCLUDE_NAMES),
                list(SELECTION_EXCLUDE_NAMES),
                as(SELECTION_SELECTOR, LabelSelector.class).orElse(LabelSelector.ALL),
                as(SELECTION_FIELD_SELECTOR, FieldSelector.class).orElse(FieldSelector.ALL),
                Boolean.TRUE.equals(value(SELECTION_INCLUDE_WORKERS)));
    }

    private VolumeSettings volumes() {
        boolean pauses = !Boolean.FALSE.equals(value(VOLUMES_PAUSE));
        return new VolumeSettings(
                Boolean.TRUE.equals(value(VOLUMES)),
                value(VOLUMES) == null,
                "annotated".equals(value(VOLUMES_SELECT)),
                list(VOLUMES_INCLUDE_NAMESPACES),
                list(VOLUMES_EXCLUDE_NAMESPACES),
                list(VOLUMES_EXCLUDE_CLAIMS),
                list(VOLUMES_EXCLUDE_STORAGE_CLASSES),
                list(VOLUMES_EXCLUDE_PATHS),
                as(VOLUMES_SELECTOR, LabelSelector.class).orElse(LabelSelector.ALL),
                Optional.of(span(VOLUMES_MAX_PAUSE)).filter(_ -> pauses),
                pauses && !Boolean.FALSE.equals(value(VOLUMES_PAUSE_TOGETHER)),
                !Boolean.FALSE.equals(value(VOLUMES_DATABASE_COMMANDS)),
                as(VOLUMES_FOLLOW_WAL, Boolean.class),
                Boolean.TRUE.equals(value(VOLUMES_HOOKS)),
                !Boolean.FALSE.equals(value(VOLUMES_SNAPSHOTS)),
                as(VOLUMES_BANDWIDTH, ByteRate.class).stream()
                        .mapToLong(ByteRate::bytesPerSecond)
                        .findFirst(),
                list(VOLUMES_ALLOW_HOST_PATHS),
                cadence(VOLUMES_EVERY),
                span(VOLUMES_TIMEOUT),
                "jobs".equals(value(VOLUMES_TRANSPORT)) ? Optional.of(volumeJobs()) : Optional.empty(),
                Optional.of(new VolumeSettings.Images(
                                !Boolean.TRUE.equals(value(VOLUMES_IMAGES)),
                                list(VOLUMES_INCLUDE_IMAGES),
                                list(VOLUMES_EXCLUDE_IMAGES)))
                        .filter(_ -> !Boolean.FALSE.equals(value(VOLUMES_IMAGES))),
                applications());
    }

    private ApplicationSettings applications() {
        var limits = new ApplicationSettings.Limits(
                span(Setting.LIMITS_MIN_INTERVAL),
                span(Setting.LIMITS_MAX_INTERVAL),
                period(Setting.LIMITS_MIN_RETENTION),
                period(Setting.LIMITS_MAX_RETENTION));
        return new ApplicationSettings(
                items(Setting.APPLICATIONS).stream()
                        .map(SettingValues::application)
                        .toList(),
                Optional.of(limits).filter(_ -> Boolean.TRUE.equals(value(Setting.APPLICATION_LIMITS))));
    }

    private ApplicationSettings.Rule application() {
        return new ApplicationSettings.Rule(
                text(Setting.APPLICATIONS_NAME).orElseThrow(),
                list(Setting.APPLICATIONS_NAMESPACES),
                as(Setting.APPLICATIONS_NAMESPACE_SELECTOR, LabelSelector.class).orElse(LabelSelector.ALL),
                list(Setting.APPLICATIONS_PVCS),
                as(Setting.APPLICATIONS_SELECTOR, LabelSelector.class).orElse(LabelSelector.ALL),
                as(Setting.APPLICATIONS_EVERY, Duration.class),
                originals().retention());
    }

    /** The values of an item, under the keys that it repeats. */
    private SettingValues originals() {
        var own = new SettingValues();
        given.forEach((setting, value) -> setting.original().ifPresent(original -> own.given.put(original, value)));
        return own;
    }

    private ResticDuration period(Setting setting) {
        return as(setting, ResticDuration.class).orElseGet(() -> ResticDuration.parse(fallback(setting)));
    }

    private VolumeJobSettings volumeJobs() {
        String memory = text(VOLUME_JOBS_MEMORY).orElse(fallback(VOLUME_JOBS_MEMORY));
        return new VolumeJobSettings(
                text(VOLUME_JOBS_IMAGE),
                text(VOLUME_JOBS_NAMESPACE).orElse(fallback(VOLUME_JOBS_NAMESPACE)),
                path(VOLUME_JOBS_CREDENTIALS_FILE),
                as(VOLUME_JOBS_PARALLEL, Integer.class).orElse(Integer.valueOf(fallback(VOLUME_JOBS_PARALLEL))),
                Long.parseLong(memory.replaceAll("\\D", "")) << (memory.endsWith("Gi") ? 10 : 0));
    }

    private RetentionSettings retention() {
        return new RetentionSettings(
                count(RETENTION_KEEP_LAST),
                count(RETENTION_KEEP_HOURLY),
                count(RETENTION_KEEP_DAILY),
                count(RETENTION_KEEP_WEEKLY),
                count(RETENTION_KEEP_MONTHLY),
                count(RETENTION_KEEP_YEARLY),
                as(RETENTION_KEEP_WITHIN, ResticDuration.class),
                list(RETENTION_KEEP_TAGS),
                as(RETENTION_KEEP_CHANGES, ResticDuration.class));
    }

    private ScheduleSettings schedule() {
        return new ScheduleSettings(
                text(SCHEDULE_CALENDAR).orElse(fallback(SCHEDULE_CALENDAR)),
                span(SCHEDULE_RANDOM_DELAY),
                as(SCHEDULE_MAX_AGE, Duration.class),
                cadence(SCHEDULE_VERIFY),
                cadence(SCHEDULE_FORGET),
                cadence(SCHEDULE_PRUNE),
                span(SCHEDULE_RETRY_LOCK),
                as(SCHEDULE_RETRY_UNREACHABLE, Duration.class),
                span(SCHEDULE_TIMEOUT),
                as(Setting.SCHEDULE_EXPECT_RECORDER, Boolean.class),
                Boolean.TRUE.equals(value(Setting.SCHEDULE_COPY_ONLY)));
    }

    private DrillSettings drill() {
        return new DrillSettings(
                Boolean.TRUE.equals(value(DRILL)),
                cadence(DRILL_EVERY),
                text(DRILL_HOST),
                Boolean.TRUE.equals(value(DRILL_LOCAL)),
                path(DRILL_ETCD_BINARY),
                path(DRILL_API_SERVER_BINARY),
                list(DRILL_CHECK),
                Boolean.TRUE.equals(value(DRILL_WORKLOADS)),
                span(DRILL_TIMEOUT));
    }

    private Duration span(Setting setting) {
        return as(setting, Duration.class).orElseGet(() -> TimeSpans.parse(fallback(setting)));
    }

    private Cadence cadence(Setting setting) {
        return as(setting, Cadence.class).orElseGet(() -> Cadence.parse(fallback(setting)));
    }

    static String fallback(Setting setting) {
        return setting.defaultValue().orElseThrow();
    }

    private int count(Setting setting) {
        return as(setting, Integer.class).orElse(0);
    }

    private Optional<String> text(Setting setting) {
        return as(setting, String.class);
    }

    private Optional<Path> path(Setting setting) {
        return as(setting, Path.class);
    }

    private List<String> list(Setting setting) {
        return value(setting) instanceof List<?> list
                ? list.stream().map(String.class::cast).toList()
                : List.of();
    }

    /** The items of a list of maps. */
    List<SettingValues> items(Setting setting) {
        return value(setting) instanceof List<?> list
                ? list.stream().map(SettingValues.class::cast).toList()
                : List.of();
    }

    /** The name of an item in a list of maps: the value of its first key. */
    @Override
    public String toString() {
        return given.values().stream().findFirst().map(SettingValue::text).orElse("");
    }

    private <T> Optional<T> as(Setting setting, Class<T> type) {
        return Optional.ofNullable(value(setting)).map(type::cast);
    }

    private @Nullable Object value(Setting setting) {
        SettingValue found = given.get(setting);
        return found == null ? null : found.value();
    }
}
