package dev.jangada.operations.access;

import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.client.EtcdClientMessage;
import dev.jangada.files.UserText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.settings.EtcdSettings;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds the endpoints and credentials of a user's running etcd: what the caller passes, then etcdctl's environment variables (which the
 * file {@code /etc/etcd.env} of a Kubespray host has), then {@code cluster.etcd} of {@code jangada.yaml}; each value by itself.
 *
 * @param overrides what the caller passes
 */
public record EtcdFinder(UserSetup user, EtcdOverrides overrides) {

    private static final String USER = "ETCDCTL_USER";
    private static final String PASSWORD = "ETCDCTL_PASSWORD";

    private static final int MOST_BYTES_OF_PASSWORD = 1 << 16;

    /**
     * Endpoints and credentials.
     *
     * @return empty if no endpoint is configured
     * @throws Problem if values contradict each other, or a password is missing
     */
    public Optional<EtcdAccess> find() {
        return endpoints().map(this::access);
    }

    /**
     * Endpoints and credentials, with an endpoint to use where none is configured.
     *
     * @throws Problem as {@link #find}
     */
    public EtcdAccess findOr(String endpoint) {
        return find().orElseGet(() -> access(parsed(List.of(endpoint))));
    }

    private EtcdAccess access(List<Endpoint> members) {
        EtcdAccess plain = EtcdAccess.to(members);
        var access = new EtcdAccess(
                plain.endpoints(),
                caFile(),
                certFile(),
                overrides.keyFile().or(() -> user.fileVariable("ETCDCTL_KEY")).or(settings()::keyFile),
                Optional.empty(),
                plain.connectTimeout(),
                plain.answerTimeout(),
                settings().compareHashes(),
                Optional.empty());
        Optional<EtcdAccess.Login> login = login();
        if (login.isEmpty()) {
            warnOfPlain(members, AccessMessage.ETCD_IN_CLEAR);
            return access;
        }
        List<Endpoint> guarded = guarded(members);
        warnOfPlain(guarded, AccessMessage.ETCD_PASSWORD_IN_CLEAR);
        return access.withEndpoints(guarded)
                .withLogin(login.get().user(), login.get().password());
    }

    private Optional<EtcdAccess.Login> login() {
        Optional<String> variable = overrides.user().isPresent() ? Optional.empty() : user.variable(USER);
        Optional<String> password = user.variable(PASSWORD);
        if (variable.isPresent()
                && overrides.passwordFile().isEmpty()
                && (password.isPresent() || variable.get().contains(":"))) {
            // As etcdctl takes it: NAME:PASSWORD, unless the password is given by itself.
            String[] both = password.isPresent()
                    ? new String[] {variable.get(), password.get()}
                    : variable.get().split(":", 2);
            return Optional.of(new EtcdAccess.Login(both[0], both[1]));
        }
        Optional<String> name = overrides.user().or(() -> variable).or(settings()::user);
        if (name.isEmpty() && overrides.passwordFile().isPresent()) {
            throw new Problem(ExitCode.USAGE, AccessMessage.ETCD_PASSWORD_WHOSE);
        }
        return name.map(known -> new EtcdAccess.Login(known, password(known)));
    }

    /**
     * The members that get a password. An address without a scheme is tried with TLS first, because no fixed default works: HTTP would
     * expose the password to the network, and HTTPS would break ETCDCTL_ENDPOINTS values that etcdctl accepts.
     */
    private static List<Endpoint> guarded(List<Endpoint> members) {
        return members.stream()
                .map(member -> member.schemeGuessed() && !member.tls() && !member.isLocal() && speaksTls(member)
                        ? member.withTls()
                        : member)
                .toList();
    }

    /** Without TLS, a password and every Secret can be read on the way to another machine. */
    private void warnOfPlain(List<Endpoint> members, AccessMessage warning) {
        members.stream()
                .filter(member -> !member.tls() && !member.isLocal())
                .findFirst()
                .ifPresent(plain -> user.notices().warn(warning, plain));
    }

    private static boolean speaksTls(Endpoint member) {
        Endpoint tls = member.withTls();
        try (EtcdClient client = EtcdClient.open(EtcdAccess.to(List.of(tls)))) {
            var _ = client.status(tls);
            return true;
        } catch (Problem problem) {
            return !problem.is(EtcdClientMessage.NO_TLS);
        }
    }

    private Optional<List<Endpoint>> endpoints() {
        return Optional.of(overrides.endpoints())
                .filter(texts -> !texts.isEmpty())
                .or(() -> user.variable("ETCDCTL_ENDPOINTS").map(text -> List.of(text.split(",", -1))))
                .or(() -> Optional.of(settings().endpoints()).filter(texts -> !texts.isEmpty()))
                .map(this::parsed);
    }

    /** A certificate, wherever it is named, means that an address without a scheme speaks TLS. */
    private List<Endpoint> parsed(List<String> texts) {
        boolean tls = caFile().isPresent() || certFile().isPresent();
        return texts.stream().map(text -> Endpoint.of(text, tls)).toList();
    }

    private Optional<Path> caFile() {
        return overrides.caFile().or(() -> user.fileVariable("ETCDCTL_CACERT")).or(settings()::caFile);
    }

    private Optional<Path> certFile() {
        return overrides.certFile().or(() -> user.fileVariable("ETCDCTL_CERT")).or(settings()::certFile);
    }

    private String password(String name) {
        if (name.contains(":")) {
            throw new Problem(
                    ExitCode.USAGE, AccessMessage.ETCD_PASSWORD_IN_ARGUMENT, name.substring(0, name.indexOf(':')));
        }
        Optional<Path> passed = overrides.passwordFile();
        Optional<String> variable = passed.isPresent() ? Optional.empty() : user.variable(PASSWORD);
        if (variable.isPresent()) {
            return variable.get();
        }
        Optional<Path> file = passed.or(settings()::passwordFile);
        if (file.isPresent()) {
            return passwordIn(file.get());
        }
        if (!user.prompt().isAvailable()) {
            throw new Problem(ExitCode.USAGE, AccessMessage.ETCD_PASSWORD_MISSING, name);
        }
        return user.prompt().askSecret(AccessMessage.ETCD_PASSWORD_ASK, name);
    }

    private static String passwordIn(Path file) {
        try {
            String password =
                    UserText.read(file, MOST_BYTES_OF_PASSWORD, ExitCode.FAILED).stripTrailing();
            if (password.isEmpty()) {
                throw new Problem(ExitCode.FAILED, AccessMessage.ETCD_PASSWORD_FILE_EMPTY, file);
            }
            return password;
        } catch (NoSuchFileException e) {
            throw new Problem(e, ExitCode.FAILED, AccessMessage.ETCD_PASSWORD_FILE_MISSING, file);
        } catch (AccessDeniedException e) {
            throw new Problem(e, ExitCode.FAILED, AccessMessage.ETCD_PASSWORD_FILE_DENIED, file);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, AccessMessage.ETCD_PASSWORD_UNREADABLE, file, FileFailure.reason(e));
        }
    }

    private EtcdSettings settings() {
        return user.settings().get().cluster().etcd();
    }
}
