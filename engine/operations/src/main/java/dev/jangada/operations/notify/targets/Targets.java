package dev.jangada.operations.notify.targets;

import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.notify.Credentials;
import dev.jangada.notify.Target;
import dev.jangada.notify.http.Endpoint;
import dev.jangada.notify.http.PingUrl;
import dev.jangada.notify.http.Webhook;
import dev.jangada.notify.mail.Email;
import dev.jangada.notify.mail.MailServer;
import dev.jangada.notify.outbox.Outbox;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.settings.EmailSettings;
import dev.jangada.settings.NotifySettings;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The notification targets that the settings describe. No file is read until it is needed. */
public final class Targets {

    private final NotifySettings settings;
    private final Map<String, String> environment;

    /**
     * The targets of some settings.
     *
     * @param environment the variables that name a proxy
     */
    public Targets(NotifySettings settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = environment;
    }

    /** Checks the addresses and the content of the files without connecting. Unreadable files are left to the check of the settings. */
    public Map<Setting, Problem> mistakes() {
        Map<Setting, Problem> found = new EnumMap<>(Setting.class);
        urlFiles()
                .forEach((setting, file) -> check(
                        found, setting, readable(file), url -> endpoint(url).check()));
        check(found, Setting.NOTIFY_CA_FILE, readable(settings.caFile()), Credentials::authorities);
        settings.email().ifPresent(email -> {
            check(found, Setting.EMAIL_FROM, List.of(email.from()), Email::checkAddress);
            check(found, Setting.EMAIL_TO, email.to(), Email::checkAddress);
            check(found, Setting.EMAIL_PASSWORD_FILE, readable(email.passwordFile()), Credentials::secret);
        });
        return found;
    }

    /** The settings that name a file with a URL, and their values. */
    public Map<Setting, Optional<Path>> urlFiles() {
        return Map.of(
                Setting.NOTIFY_PING_URL_FILE, settings.pingUrlFile(),
                Setting.NOTIFY_RECORDER_PING_URL_FILE, settings.recorderPingUrlFile(),
                Setting.NOTIFY_SLACK_URL_FILE, settings.slackUrlFile(),
                Setting.NOTIFY_TEAMS_URL_FILE, settings.teamsUrlFile(),
                Setting.NOTIFY_WEBHOOK_URL_FILE, settings.webhookUrlFile());
    }

    private static List<Path> readable(Optional<Path> file) {
        return file.filter(Files::isRegularFile).filter(Files::isReadable).stream()
                .toList();
    }

    private static <T> void check(Map<Setting, Problem> found, Setting setting, List<T> values, Consumer<T> check) {
        try {
            values.forEach(check);
        } catch (Problem mistake) {
            found.put(setting, mistake);
        }
    }

    /** The monitor of scheduled runs. */
    public Optional<Target> runPing() {
        return settings.pingUrlFile().map(file -> new PingUrl("ping", endpoint(file)));
    }

    /** The monitor of the recorder. */
    public Optional<Target> recorderPing() {
        return settings.recorderPingUrlFile().map(file -> new PingUrl("recorder-ping", endpoint(file)));
    }

    /** The targets that get a message when a state changes. */
    public List<Target> forMessages() {
        return Stream.of(
                        settings.slackUrlFile().map(this::endpoint).map(Webhook::slack),
                        settings.teamsUrlFile().map(this::endpoint).map(Webhook::teams),
                        settings.webhookUrlFile().map(this::endpoint).map(Webhook::generic),
                        settings.email().map(this::email))
                .<Target>flatMap(Optional::stream)
                .toList();
    }

    public List<Target> all() {
        return Stream.of(runPing().stream(), recorderPing().stream(), forMessages().stream())
                .flatMap(targets -> targets)
                .toList();
    }

    /** The outbox of a cluster; empty if no target gets messages. */
    public Optional<Outbox> outbox(Cluster cluster, String name, Locale locale, Clock clock) {
        List<String> names = forMessages().stream().map(Target::name).toList();
        Path file = folder(cluster).resolve(UnitFiles.name(name) + ".json");
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outbox(file, name, names, locale, clock, cluster.notices()::warn));
    }

    /** The files of the outboxes of all clusters of this user; none if they cannot be listed, which an outbox reports itself. */
    public static List<Path> outboxFiles(Cluster cluster) {
        try (Stream<Path> files = Files.list(folder(cluster))) {
            return files.filter(file -> file.toString().endsWith(".json")).toList();
        } catch (IOException noOutboxYet) {
            return List.of();
        }
    }

    private static Path folder(Cluster cluster) {
        return cluster.stateFolder().resolve("notifications");
    }

    private Endpoint endpoint(Path urlFile) {
        return new Endpoint(urlFile, settings.caFile(), environment);
    }

    private Email email(EmailSettings email) {
        Optional<MailServer.Login> login =
                email.user().flatMap(user -> email.passwordFile().map(file -> new MailServer.Login(user, file)));
        return new Email(
                MailServer.of(email.host(), email.port(), email.useTls(), settings.caFile(), login),
                email.from(),
                email.to());
    }
}
