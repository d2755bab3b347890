package dev.jangada.cli.serve;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.server.login.Grants;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.UserFile;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code jangada serve add-user}: adds a user of the web pages, or gives one a new password and, with {@code --role}, new roles. The password is typed, or is the first
 * line of standard input: arguments can be read by all users of a machine.
 */
@Command(name = "add-user")
final class AddUserCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(paramLabel = "NAME", descriptionKey = "serve.user.name")
    private String name;

    @Option(names = "--role", paramLabel = "ROLE", descriptionKey = "serve.user.role")
    @Nullable
    private String role;

    @Mixin
    private UsersFileOption users;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    AddUserCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Path file = users.fileToChange(jangada);
        Grants previous = UserFile.userGrants(file, name);
        boolean keepsRoles = role == null && !previous.equals(Grants.NONE);
        Grants granted =
                keepsRoles ? previous : grants(jangada, role == null ? Role.MONITOR.word() : role, () -> previous);
        boolean wasKnown = UserFile.put(file, name, password(), granted);
        jangada.terminal()
                .note(
                        keepsRoles
                                ? ServeMessage.PASSWORD_CHANGED
                                : wasKnown ? ServeMessage.USER_CHANGED : ServeMessage.USER_ADDED,
                        name,
                        granted.toString(),
                        file.toString());
        return ExitCode.DONE.code();
    }

    /**
     * Parses the value of {@code --role}. If the command line selects a cluster of a fleet, a plain role applies only there, and the previous
     * roles in other clusters are kept.
     */
    static Grants grants(Jangada jangada, String role, Supplier<Grants> previous) {
        Grants grants = Grants.parse(role).orElseThrow(() -> new Problem(ExitCode.USAGE, ServeMessage.BAD_ROLE, role));
        jangada.globals()
                .wholeFleet()
                .ifPresent(fleet -> grants.all().stream()
                        .map(grant -> grant.clusters().toString())
                        .filter(name ->
                                Fleet.isValidName(name) && fleet.find(name).isEmpty())
                        .forEach(name ->
                                jangada.terminal().warn(ServeMessage.ROLE_WITHOUT_CLUSTER, fleet.directory(), name)));
        return UsersFileOption.member(jangada)
                .map(member -> previous.get().updatedWith(grants.withDefaultCluster(member.name())))
                .orElse(grants);
    }

    private String password() {
        Terminal terminal = jangada.terminal();
        if (!terminal.canAsk()) {
            return terminal.in().line();
        }
        String typed = terminal.secret(terminal.text(ServeMessage.PASSWORD_ASK, name));
        if (!typed.equals(terminal.secret(terminal.text(ServeMessage.PASSWORD_AGAIN)))) {
            throw new Problem(ExitCode.FAILED, ServeMessage.PASSWORDS_DIFFER);
        }
        return typed;
    }
}
