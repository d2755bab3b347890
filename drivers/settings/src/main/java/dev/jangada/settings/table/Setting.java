package dev.jangada.settings.table;

import dev.jangada.problem.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code jangada.yaml}; a section comes before its keys. The message of a constant describes the
 * setting.
 *
 * <p>To add a setting, add a constant here, its message to both bundles, and a component to the records of
 * {@code Settings}. A test then explains how to write schema and documentation again.
 */
public enum Setting implements Message {
    CLUSTER("cluster", ValueType.SECTION),
    CLUSTER_NAME("cluster.name", ValueType.WORD, "production"),
    CLUSTER_KUBECONFIG("cluster.kubeconfig", ValueType.PATH, "~/.kube/config"),
    CLUSTER_CONTEXT("cluster.context", ValueType.TEXT, "kubernetes-admin@cluster.local"),
    CLUSTER_NAMESPACE("cluster.namespace", ValueType.WORD, "shop"),
    CLUSTER_INVENTORY("cluster.inventory", ValueType.PATH, "inventory/production/hosts.yaml"),
    CLUSTER_VAULT_PASSWORD_FILE("cluster.vaultPasswordFile", ValueType.SECRET_FILE, "secrets/vault-password"),
    ETCD("cluster.etcd", ValueType.SECTION),
    ETCD_ENDPOINTS("cluster.etcd.endpoints", ValueType.ENDPOINTS, "[https://10.0.0.11:2379, https://10.0.0.12:2379]"),
    ETCD_CA_FILE("cluster.etcd.caFile", ValueType.PATH, "/etc/ssl/etcd/ssl/ca.pem"),
    ETCD_CERT_FILE("cluster.etcd.certFile", ValueType.PATH, "/etc/ssl/etcd/ssl/admin-node1.pem"),
    ETCD_KEY_FILE("cluster.etcd.keyFile", ValueType.SECRET_FILE, "/etc/ssl/etcd/ssl/admin-node1-key.pem"),
    ETCD_USER("cluster.etcd.user", ValueType.WORD, "root"),
    ETCD_PASSWORD_FILE("cluster.etcd.passwordFile", ValueType.SECRET_FILE, "secrets/etcd-password"),
    ETCD_ENCRYPTION_CONFIG_FILE(
            "cluster.etcd.encryptionConfigFile", ValueType.SECRET_FILE, "/etc/kubernetes/ssl/secrets_encryption.yaml"),
    ETCD_COMPARE_HASHES("cluster.etcd.compareHashes", ValueType.SWITCH, "false", "true"),
    ETCD_SNAPSHOT_COMMAND(
            "cluster.etcd.snapshotCommand", ValueType.COMMAND, "[talosctl, -n, 10.0.0.11, etcd, snapshot, '{file}']"),

    HOSTS("hosts", ValueType.SECTIONS),
    HOSTS_NAME("hosts.name", ValueType.WORD, "node1"),
    HOSTS_ADDRESS("hosts.address", ValueType.WORD, "10.0.0.11"),
    HOSTS_PORT("hosts.port", ValueType.PORT, "22"),
    HOSTS_USER("hosts.user", ValueType.WORD, "ubuntu"),
    HOSTS_KEY_FILE("hosts.keyFile", ValueType.SECRET_FILE, "~/.ssh/id_ed25519"),
    HOSTS_SUDO("hosts.sudo", ValueType.SWITCH, "false", "true"),
    HOSTS_ROLES("hosts.roles", ValueType.ROLES, "[control-plane, etcd]"),

    KUBESPRAY("kubespray", ValueType.SECTION),
    KUBESPRAY_RELEASE("kubespray.release", ValueType.WORD, "2.31.0"),
    KUBESPRAY_DIRECTORY("kubespray.directory", ValueType.PATH, "~/kubespray"),
    KUBESPRAY_URL(
            "kubespray.url",
            ValueType.WORD,
            "https://git.example.org/mirrors/kubespray",
            "https://github.com/kubernetes-sigs/kubespray"),
    KUBESPRAY_COMMIT("kubespray.commit", ValueType.WORD, "1c9add48975060f45396b34d8e022c30d7f80dab"),
    KUBESPRAY_PACKAGES("kubespray.packages", ValueType.PATH, "/srv/python-packages"),
    KUBESPRAY_MIRROR("kubespray.mirror", ValueType.URL, "https://mirror.example.org/files"),
    KUBESPRAY_MIRROR_REGISTRY("kubespray.mirrorRegistry", ValueType.URL, "https://registry.example.org:5000"),
    KUBESPRAY_MIRROR_CA_FILE("kubespray.mirrorCaFile", ValueType.PATH, "/etc/ssl/private-ca.pem"),
    KUBESPRAY_BACKUP_MAX_AGE("kubespray.backupMaxAge", ValueType.TIME_SPAN, "30m", "1h"),

    NETWORKS("networks", ValueType.SECTION),
    NETWORKS_RESERVED("networks.reserved", ValueType.NETWORKS, "[10.20.0.0/16, 192.168.0.0/16]"),
    NETWORKS_PLANNED_NODES("networks.plannedNodes", ValueType.COUNT, "50"),

    REPOSITORY("repository", ValueType.SECTION),
    REPOSITORY_URL("repository.url", ValueType.REPOSITORY, "s3:https://s3.example.org/backups/production"),
    REPOSITORY_PASSWORD_FILE("repository.passwordFile", ValueType.SECRET_FILE, "secrets/repository-password"),
    REPOSITORY_PASSWORD_COMMAND("repository.passwordCommand", ValueType.COMMAND, "[pass, show, jangada/production]"),
    REPOSITORY_CREDENTIALS_FILE("repository.credentialsFile", ValueType.SECRET_FILE, "secrets/storage-credentials"),
    REPOSITORY_SSH_KEY("repository.sshKey", ValueType.SECRET_FILE, "~/.ssh/id_ed25519"),
    REPOSITORY_REGION("repository.region", ValueType.WORD, "eu-central-1"),
    REPOSITORY_BUCKET_LOOKUP("repository.bucketLookup", ValueType.BUCKET_LOOKUP, "dns", "auto"),
    REPOSITORY_CA_FILE("repository.caFile", ValueType.PATH, "/etc/ssl/private-ca.pem"),
    REPOSITORY_PROTECT_FOR("repository.protectFor", ValueType.TIME_SPAN, "30d"),
    REPOSITORY_CACHE("repository.cache", ValueType.PATH_OR_NONE, "/var/cache/jangada"),

    SELECTION("selection", ValueType.SECTION),
    SELECTION_INCLUDE_NAMESPACES("selection.includeNamespaces", ValueType.TEXTS, "[shop, 'team-*']"),
    SELECTION_EXCLUDE_NAMESPACES("selection.excludeNamespaces", ValueType.TEXTS, "['tmp-*']"),
    SELECTION_INCLUDE_KINDS("selection.includeKinds", ValueType.TEXTS, "[deployments, configmaps]"),
    SELECTION_EXCLUDE_KINDS("selection.excludeKinds", ValueType.TEXTS, "[events]"),
    SELECTION_INCLUDE_NAMES("selection.includeNames", ValueType.TEXTS, "['web-*']"),
    SELECTION_EXCLUDE_NAMES("selection.excludeNames", ValueType.TEXTS, "['*-canary']"),
    SELECTION_SELECTOR("selection.selector", ValueType.LABEL_SELECTOR, "app=web,tier!=test"),
    SELECTION_FIELD_SELECTOR("selection.fieldSelector", ValueType.FIELD_SELECTOR, "metadata.namespace!=kube-system"),
    SELECTION_INCLUDE_WORKERS("selection.includeWorkers", ValueType.SWITCH, "true", "false"),

    VOLUMES("volumes", ValueType.FEATURE),
    VOLUMES_SELECT("volumes.select", ValueType.ALL_OR_ANNOTATED, "annotated", "all"),
    VOLUMES_INCLUDE_NAMESPACES("volumes.includeNamespaces", ValueType.TEXTS, "[shop, 'team-*']"),
    VOLUMES_EXCLUDE_NAMESPACES("volumes.excludeNamespaces", ValueType.TEXTS, "[monitoring]"),
    VOLUMES_EXCLUDE_CLAIMS("volumes.excludeClaims", ValueType.PVC_NAMES, "['shop/cache-*']"),
    VOLUMES_EXCLUDE_STORAGE_CLASSES("volumes.excludeStorageClasses", ValueType.TEXTS, "[scratch]"),
    VOLUMES_EXCLUDE_PATHS("volumes.excludePaths", ValueType.PATH_PATTERNS, "[lost+found, '**/*.tmp']"),
    VOLUMES_SELECTOR("volumes.selector", ValueType.LABEL_SELECTOR, "tier!=cache"),
    VOLUMES_PAUSE("volumes.pause", ValueType.SWITCH, "false", "true"),
    VOLUMES_PAUSE_TOGETHER("volumes.pauseTogether", ValueType.SWITCH, "false", "true"),
    VOLUMES_MAX_PAUSE("volumes.maxPause", ValueType.TIME_SPAN, "2s", "5s"),
    VOLUMES_DATABASE_COMMANDS("volumes.databaseCommands", ValueType.SWITCH, "false", "true"),
    VOLUMES_FOLLOW_WAL("volumes.followWal", ValueType.SWITCH, "true", "false"),
    VOLUMES_HOOKS("volumes.hooks", ValueType.SWITCH, "true", "false"),
    VOLUMES_SNAPSHOTS("volumes.snapshots", ValueType.AUTO_SWITCH, "false", "true"),
    VOLUMES_IMAGES("volumes.images", ValueType.SWITCH_OR_AUTO, "true", "auto"),
    VOLUMES_INCLUDE_IMAGES("volumes.includeImages", ValueType.TEXTS, "['registry.example.org/*']"),
    VOLUMES_EXCLUDE_IMAGES("volumes.excludeImages", ValueType.TEXTS, "['nvcr.io/*']"),
    VOLUMES_BANDWIDTH("volumes.bandwidth", ValueType.RATE, "50MB"),
    VOLUMES_ALLOW_HOST_PATHS("volumes.allowHostPaths", ValueType.TEXTS, "[/var/log/shop]"),
    VOLUMES_EVERY("volumes.every", ValueType.CADENCE, "1d", "always"),
    VOLUMES_TIMEOUT("volumes.timeout", ValueType.TIME_SPAN, "4h", "12h"),
    VOLUMES_TRANSPORT("volumes.transport", ValueType.SSH_OR_JOBS, "jobs", "ssh"),
    VOLUME_JOBS("volumes.jobs", ValueType.SECTION),
    VOLUME_JOBS_IMAGE("volumes.jobs.image", ValueType.WORD, "registry.example.org/jangada:2.0.0"),
    VOLUME_JOBS_NAMESPACE("volumes.jobs.namespace", ValueType.WORD, "jangada", "kube-system"),
    VOLUME_JOBS_CREDENTIALS_FILE("volumes.jobs.credentialsFile", ValueType.SECRET_FILE, "secrets/volume-credentials"),
    VOLUME_JOBS_PARALLEL("volumes.jobs.parallel", ValueType.COUNT, "20", "10"),
    VOLUME_JOBS_MEMORY("volumes.jobs.memory", ValueType.MEMORY, "2Gi", "768Mi"),

    RETENTION("retention", ValueType.SECTION),
    RETENTION_KEEP_LAST("retention.keepLast", ValueType.COUNT, "3"),
    RETENTION_KEEP_HOURLY("retention.keepHourly", ValueType.COUNT, "24"),
    RETENTION_KEEP_DAILY("retention.keepDaily", ValueType.COUNT, "14"),
    RETENTION_KEEP_WEEKLY("retention.keepWeekly", ValueType.COUNT, "8"),
    RETENTION_KEEP_MONTHLY("retention.keepMonthly", ValueType.COUNT, "12"),
    RETENTION_KEEP_YEARLY("retention.keepYearly", ValueType.COUNT, "3"),
    RETENTION_KEEP_WITHIN("retention.keepWithin", ValueType.PERIOD, "14d"),
    RETENTION_KEEP_TAGS("retention.keepTags", ValueType.TEXTS, "[before-upgrade]"),
    RETENTION_KEEP_CHANGES("retention.keepChanges", ValueType.PERIOD, "30d", "14d"),

    APPLICATIONS("applications", ValueType.SECTIONS),
    APPLICATIONS_NAME("applications.name", ValueType.NAME, "databases"),
    APPLICATIONS_NAMESPACES("applications.namespaces", ValueType.TEXTS, "[shop, 'team-*']"),
    APPLICATIONS_NAMESPACE_SELECTOR("applications.namespaceSelector", ValueType.LABEL_SELECTOR, "stage=production"),
    APPLICATIONS_PVCS("applications.pvcs", ValueType.PVC_NAMES, "['shop/data-db-*']"),
    APPLICATIONS_SELECTOR("applications.selector", ValueType.LABEL_SELECTOR, "app.kubernetes.io/name=postgresql"),
    APPLICATIONS_EVERY("applications.every", ValueType.TIME_SPAN, "1h"),
    APPLICATIONS_RETENTION("applications.retention", ValueType.SECTION),
    APPLICATIONS_KEEP_LAST("applications.retention.keepLast", RETENTION_KEEP_LAST),
    APPLICATIONS_KEEP_HOURLY("applications.retention.keepHourly", RETENTION_KEEP_HOURLY),
    APPLICATIONS_KEEP_DAILY("applications.retention.keepDaily", RETENTION_KEEP_DAILY),
    APPLICATIONS_KEEP_WEEKLY("applications.retention.keepWeekly", RETENTION_KEEP_WEEKLY),
    APPLICATIONS_KEEP_MONTHLY("applications.retention.keepMonthly", RETENTION_KEEP_MONTHLY),
    APPLICATIONS_KEEP_YEARLY("applications.retention.keepYearly", RETENTION_KEEP_YEARLY),
    APPLICATIONS_KEEP_WITHIN("applications.retention.keepWithin", RETENTION_KEEP_WITHIN),

    APPLICATION_LIMITS("applicationLimits", ValueType.FEATURE),
    LIMITS_MIN_INTERVAL("applicationLimits.minInterval", ValueType.TIME_SPAN, "15m", "1h"),
    LIMITS_MAX_INTERVAL("applicationLimits.maxInterval", ValueType.TIME_SPAN, "7d", "1d"),
    LIMITS_MIN_RETENTION("applicationLimits.minRetention", ValueType.PERIOD, "7d", "30d"),
    LIMITS_MAX_RETENTION("applicationLimits.maxRetention", ValueType.PERIOD, "5y", "1y"),

    COPIES("copies", ValueType.SECTIONS),
    COPIES_NAME("copies.name", ValueType.NAME, "offsite"),
    COPIES_URL("copies.url", REPOSITORY_URL),
    COPIES_PASSWORD_FILE("copies.passwordFile", REPOSITORY_PASSWORD_FILE),
    COPIES_PASSWORD_COMMAND("copies.passwordCommand", REPOSITORY_PASSWORD_COMMAND),
    COPIES_CREDENTIALS_FILE("copies.credentialsFile", REPOSITORY_CREDENTIALS_FILE),
    COPIES_SSH_KEY("copies.sshKey", REPOSITORY_SSH_KEY),
    COPIES_REGION("copies.region", REPOSITORY_REGION),
    COPIES_BUCKET_LOOKUP("copies.bucketLookup", REPOSITORY_BUCKET_LOOKUP),
    COPIES_CA_FILE("copies.caFile", REPOSITORY_CA_FILE),
    COPIES_PROTECT_FOR("copies.protectFor", REPOSITORY_PROTECT_FOR),
    COPIES_CACHE("copies.cache", REPOSITORY_CACHE),
    COPIES_VERIFY("copies.verify", ValueType.CADENCE, "never", "1d"),
    COPIES_RETENTION("copies.retention", ValueType.SECTION),
    COPIES_KEEP_LAST("copies.retention.keepLast", RETENTION_KEEP_LAST),
    COPIES_KEEP_HOURLY("copies.retention.keepHourly", RETENTION_KEEP_HOURLY),
    COPIES_KEEP_DAILY("copies.retention.keepDaily", RETENTION_KEEP_DAILY),
    COPIES_KEEP_WEEKLY("copies.retention.keepWeekly", RETENTION_KEEP_WEEKLY),
    COPIES_KEEP_MONTHLY("copies.retention.keepMonthly", RETENTION_KEEP_MONTHLY),
    COPIES_KEEP_YEARLY("copies.retention.keepYearly", RETENTION_KEEP_YEARLY),
    COPIES_KEEP_WITHIN("copies.retention.keepWithin", RETENTION_KEEP_WITHIN),
    COPIES_KEEP_TAGS("copies.retention.keepTags", RETENTION_KEEP_TAGS),
    COPIES_KEEP_CHANGES("copies.retention.keepChanges", RETENTION_KEEP_CHANGES),
    SCHEDULE("schedule", ValueType.SECTION),
    SCHEDULE_CALENDAR("schedule.calendar", ValueType.CALENDAR, "Mon..Fri 04:30", "04:30"),
    SCHEDULE_RANDOM_DELAY("schedule.randomDelay", ValueType.TIME_SPAN_OR_NONE, "10m", "5m"),
    SCHEDULE_MAX_AGE("schedule.maxAge", ValueType.TIME_SPAN, "2d", "26h"),
    SCHEDULE_VERIFY("schedule.verify", ValueType.CADENCE, "7d", "always"),
    SCHEDULE_FORGET("schedule.forget", ValueType.CADENCE, "1d", "always"),
    SCHEDULE_PRUNE("schedule.prune", ValueType.CADENCE, "30d", "7d"),
    SCHEDULE_RETRY_LOCK("schedule.retryLock", ValueType.TIME_SPAN_OR_NONE, "2h", "1h"),
    SCHEDULE_RETRY_UNREACHABLE("schedule.retryUnreachable", ValueType.TIME_SPAN_OR_NONE, "30m"),
    SCHEDULE_TIMEOUT("schedule.timeout", ValueType.TIME_SPAN, "6h", "20h"),
    SCHEDULE_EXPECT_RECORDER("schedule.expectRecorder", ValueType.SWITCH, "true"),

    SCHEDULE_COPY_ONLY("schedule.copyOnly", ValueType.SWITCH, "true"),
    DRILL("drill", ValueType.FEATURE),
    DRILL_EVERY("drill.every", ValueType.CADENCE, "1d", "7d"),
    DRILL_HOST("drill.host", ValueType.WORD, "spare1"),
    DRILL_LOCAL("drill.local", ValueType.SWITCH, "false", "false"),
    DRILL_ETCD_BINARY("drill.etcdBinary", ValueType.PATH, "/opt/kubernetes/etcd"),
    DRILL_API_SERVER_BINARY("drill.apiServerBinary", ValueType.PATH, "/opt/kubernetes/kube-apiserver"),
    DRILL_CHECK("drill.check", ValueType.COMMAND, "[kubectl, get, secret, database, -n, shop]"),
    DRILL_WORKLOADS("drill.workloads", ValueType.SWITCH, "true", "false"),
    DRILL_TIMEOUT("drill.timeout", ValueType.TIME_SPAN, "1h", "30m"),

    METRICS("metrics", ValueType.SECTION),
    METRICS_TEXTFILE("metrics.textfile", ValueType.PATH, "/var/lib/node_exporter/textfile_collector/jangada.prom"),

    SERVE("serve", ValueType.SECTION),
    SERVE_ADDRESS("serve.address", ValueType.WORD, "0.0.0.0", "127.0.0.1"),
    SERVE_PORT("serve.port", ValueType.PORT, "8443"),
    SERVE_USERS_FILE("serve.usersFile", ValueType.SECRET_FILE, "secrets/users"),
    SERVE_CERT_FILE("serve.certFile", ValueType.PATH, "/etc/ssl/jangada.pem"),
    SERVE_KEY_FILE("serve.keyFile", ValueType.SECRET_FILE, "/etc/ssl/private/jangada-key.pem"),

    SERVE_PUBLIC_URL("serve.publicUrl", ValueType.URL, "https://backup.example.org/jangada"),
    SERVE_TRUSTED_PROXIES("serve.trustedProxies", ValueType.NETWORKS, "[127.0.0.1/32]"),
    SERVE_USER_HEADER("serve.userHeader", ValueType.WORD, "X-Forwarded-Email"),
    SERVE_GROUPS_HEADER("serve.groupsHeader", ValueType.WORD, "Remote-Groups", "X-Forwarded-Groups"),

    NOTIFY("notify", ValueType.SECTION),
    NOTIFY_PING_URL_FILE("notify.pingUrlFile", ValueType.URL_FILE, "secrets/ping-url"),
    NOTIFY_RECORDER_PING_URL_FILE("notify.recorderPingUrlFile", ValueType.URL_FILE, "secrets/recorder-ping-url"),
    NOTIFY_SLACK_URL_FILE("notify.slackUrlFile", ValueType.URL_FILE, "secrets/slack-url"),
    NOTIFY_TEAMS_URL_FILE("notify.teamsUrlFile", ValueType.URL_FILE, "secrets/teams-url"),
    NOTIFY_WEBHOOK_URL_FILE("notify.webhookUrlFile", ValueType.URL_FILE, "secrets/webhook-url"),
    NOTIFY_CA_FILE("notify.caFile", ValueType.PATH, "/etc/ssl/private-ca.pem"),
    EMAIL("notify.email", ValueType.SECTION),
    EMAIL_HOST("notify.email.host", ValueType.HOST, "smtp.example.org"),
    EMAIL_PORT("notify.email.port", ValueType.PORT, "465"),
    EMAIL_TLS("notify.email.tls", ValueType.SWITCH, "true"),
    EMAIL_USER("notify.email.user", ValueType.WORD, "jangada@example.org"),
    EMAIL_PASSWORD_FILE("notify.email.passwordFile", ValueType.SECRET_FILE, "secrets/smtp-password"),
    EMAIL_FROM("notify.email.from", ValueType.TEXT, "jangada@example.org"),
    EMAIL_TO("notify.email.to", ValueType.TEXTS, "[ops@example.org]"),

    INCIDENTS("incidents", ValueType.SECTION),
    INCIDENTS_EXCLUDE_NAMESPACES("incidents.excludeNamespaces", ValueType.TEXTS, "['ci-*']"),
    INCIDENTS_EXCLUDE_KINDS("incidents.excludeKinds", ValueType.TEXTS, "[workflows.argoproj.io]"),

    ON_FAILURE("onFailure", ValueType.COMMAND, "[/usr/local/bin/notify, 'the backup of production failed']");

    private static final Map<String, Setting> BY_KEY =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Setting::key, Function.identity()));

    private final String key;
    private final ValueType type;
    private final String example;
    private final @Nullable String defaultValue;
    private final @Nullable Setting original;

    Setting(String key, ValueType shape) {
        this(key, shape, "", null);
    }

    Setting(String key, ValueType shape, String example) {
        this(key, shape, example, null);
    }

    Setting(String key, ValueType shape, String example, @Nullable String fallback) {
        this(key, shape, example, fallback, null);
    }

    Setting(String key, Setting original) {
        this(key, original.type, original.example, null, original);
    }

    Setting(String key, ValueType shape, String example, @Nullable String fallback, @Nullable Setting original) {
        this.original = original;
        this.key = key;
        this.type = shape;
        this.example = example;
        this.defaultValue = fallback;
    }

    /** The key with its sections, as in {@code repository.url}. */
    public String key() {
        return key;
    }

    /** The type of the value. */
    public ValueType type() {
        return type;
    }

    /** An example value in YAML; empty for a section. */
    public String example() {
        return example;
    }

    /** The value if the file has none; empty if that depends on the machine. */
    public Optional<String> defaultValue() {
        return Optional.ofNullable(defaultValue);
    }

    /** The key of the section that has this setting; empty for the top level. */
    public String section() {
        int dot = key.lastIndexOf('.');
        return dot < 0 ? "" : key.substring(0, dot);
    }

    /** The last part of the key. */
    public String word() {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    /** Whether it belongs to each item of a list, so that it can have several values. */
    public boolean isInList() {
        return of(section())
                .filter(above -> above.type() == ValueType.SECTIONS || above.isInList())
                .isPresent();
    }

    /** The setting that this one repeats for a copy or an application. */
    public Optional<Setting> original() {
        return Optional.ofNullable(original);
    }

    /** The keys that each item of this list must have; the first is its name. */
    public List<Setting> required() {
        return switch (this) {
            case HOSTS -> List.of(HOSTS_NAME, HOSTS_ROLES);
            case APPLICATIONS -> List.of(APPLICATIONS_NAME);
            case COPIES -> List.of(COPIES_NAME, COPIES_URL);
            default -> List.of();
        };
    }

    /** The setting that has a key. */
    public static Optional<Setting> of(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    /** The settings of a section, in order; the empty key is the top level. */
    public static List<Setting> in(String section) {
        return Arrays.stream(values())
                .filter(setting -> setting.section().equals(section))
                .toList();
    }
}
