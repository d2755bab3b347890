package dev.jangada.kube.cluster.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.ChildProcess;
import dev.jangada.files.UserEnvironment;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.tls.Pem;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the credential plugin of a kubeconfig ({@code exec}) and reads the credentials that it prints (the <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins">ExecCredential
 * protocol</a>). Its standard error, for example a login URL, is shown to the user.
 */
final class CredentialPlugin {

    /** Renew credentials this long before they expire. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final Kubeconfig kubeconfig;
    private final JsonNode exec;
    private final Environment environment;
    private @Nullable Credential last;
    /** The token that the server rejected last. */
    private @Nullable String useless;

    /**
     * Credentials printed by a plugin.
     *
     * @param token the bearer token, empty if there is none
     * @param certificate the client certificate in PEM, empty if there is none
     * @param key its private key in PEM, empty if there is none
     * @param ends when they expire
     */
    record Credential(String token, String certificate, String key, Instant ends) {
        /** Does not contain the credentials. */
        @Override
        public String toString() {
            return "Credential, good until " + ends;
        }
    }

    CredentialPlugin(Kubeconfig kubeconfig, JsonNode exec, Environment environment) {
        this.kubeconfig = kubeconfig;
        this.exec = exec;
        this.environment = environment;
    }

    /**
     * Returns valid credentials, and runs the plugin if there are none.
     *
     * @throws Problem if the plugin fails or prints no credentials
     */
    synchronized Credential credential() {
        Credential known = last;
        if (known == null || known.ends().minus(MARGIN).isBefore(Instant.now())) {
            known = run();
            last = known;
        }
        return known;
    }

    /**
     * Runs the plugin again after the server rejected its token, unless it has returned the same token twice.
     *
     * @param refused whether a token is the rejected one
     * @return whether there is a new token
     * @throws Problem if the program fails or prints none
     */
    synchronized boolean renew(Predicate<String> refused) {
        Credential known = last;
        if (known != null && refused.test(known.token())) {
            if (known.token().equals(useless)) {
                return false;
            }
            useless = known.token();
            last = run();
        }
        return !refused.test(credential().token());
    }

    private Credential run() {
        Path file = kubeconfig.user().file();
        String command = Kubeconfig.textOf(exec.path("command"), "command", file);
        var words = new ArrayList<String>();
        boolean relative = command.contains("/") && !command.startsWith("/");
        words.add(relative ? kubeconfig.user().resolve(command).normalize().toString() : command);
        PluginPolicy.of(environment).require(words.getFirst());
        exec.path("args").forEach(argument -> words.add(Kubeconfig.textOf(argument, "args", file)));
        try (var plugin = new ChildProcess(start(words))) {
            byte[] printed = plugin.output(MAX_OUTPUT_BYTES + 1);
            if (printed.length > MAX_OUTPUT_BYTES) {
                throw failed(null, "> " + (MAX_OUTPUT_BYTES >> 20) + " MiB");
            }
            int exit = plugin.await();
            if (exit != 0) {
                throw failed(null, "exit code " + exit);
            }
            return read(printed);
        } catch (IOException e) {
            String hint =
                    exec.path("installHint").asText("").lines().findFirst().orElse("");
            throw failed(e, e.getMessage() + (hint.isEmpty() ? "" : "; " + hint));
        }
    }

    private Process start(List<String> words) throws IOException {
        boolean interactive = isInteractive();
        ProcessBuilder builder = ChildProcess.command(words).redirectError(Redirect.INHERIT);
        if (interactive) {
            builder.redirectInput(Redirect.INHERIT);
        }
        var variables = builder.environment();
        variables.clear();
        variables.putAll(environment.variables());
        // The plugin does not need the repository's credentials. S3 keys stay, because plugins for Amazon's clusters
        // need them.
        UserEnvironment.removeBackupSecrets(variables);
        exec.path("env")
                .forEach(variable -> variables.put(
                        variable.path("name").asText(),
                        Kubeconfig.textOf(
                                variable.path("value"), "env", kubeconfig.user().file())));
        variables.put("KUBERNETES_EXEC_INFO", ExecInfo.of(kubeconfig.cluster(), exec, interactive));
        return builder.start();
    }

    /** Whether the plugin may ask the user; the default is {@code IfAvailable}. */
    private boolean isInteractive() {
        return switch (exec.path("interactiveMode").asText("")) {
            case "Never" -> false;
            case "Always" -> {
                if (!environment.hasTerminal()) {
                    throw failed(null, "it needs a terminal to ask on");
                }
                yield true;
            }
            default -> environment.hasTerminal();
        };
    }

    private Credential read(byte[] printed) {
        JsonNode credential;
        try {
            credential = Json.mapper().readTree(printed);
        } catch (IOException e) {
            // The exception would contain the plugin's output with the token.
            throw failed(null, "what it prints is not JSON");
        }
        JsonNode status = credential.path("status");
        String token = status.path("token").asText("").strip();
        String certificate = status.path("clientCertificateData").asText("");
        String key = status.path("clientKeyData").asText("");
        if (token.isEmpty() && certificate.isEmpty() && key.isEmpty()) {
            throw failed(null, "it prints neither a token nor a certificate");
        }
        if (certificate.isEmpty() != key.isEmpty()) {
            throw failed(null, "it prints a certificate and no key, or a key and no certificate");
        }
        Instant ends = ends(status);
        Instant certificateEnds = ends(certificate);
        return new Credential(token, certificate, key, certificateEnds.isBefore(ends) ? certificateEnds : ends);
    }

    private Instant ends(JsonNode status) {
        String ends = status.path("expirationTimestamp").asText("");
        try {
            return ends.isEmpty() ? Instant.MAX : Instant.parse(ends);
        } catch (DateTimeParseException e) {
            throw failed(null, "its expirationTimestamp is no time");
        }
    }

    /** The expiry of a certificate, for plugins that do not report it. */
    private static Instant ends(String certificate) {
        if (certificate.isEmpty()) {
            return Instant.MAX;
        }
        try {
            return Pem.certificates(certificate.getBytes(StandardCharsets.US_ASCII))
                    .getFirst()
                    .getNotAfter()
                    .toInstant();
        } catch (GeneralSecurityException e) {
            // An invalid certificate is reported when it is used.
            return Instant.MAX;
        }
    }

    private Problem failed(@Nullable Throwable cause, String why) {
        return new Problem(
                cause,
                ExitCode.FAILED,
                ClientMessage.CREDENTIAL_PLUGIN_FAILED,
                exec.path("command").asText(""),
                why);
    }
}
