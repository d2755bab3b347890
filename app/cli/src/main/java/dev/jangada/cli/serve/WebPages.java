package dev.jangada.cli.serve;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.Version;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ServedCluster;
import dev.jangada.server.data.ServedFleet;
import dev.jangada.server.http.ReverseProxy;
import dev.jangada.server.login.UserFile;
import dev.jangada.server.pages.PageAccess;
import dev.jangada.server.pages.PageServer;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The web pages about a cluster or a fleet.
 *
 * @param jangada where links are printed
 * @param backups leads to the repository and the cluster's backups
 * @param hosts leads to the hosts
 */
record WebPages(Jangada jangada, BackupAccessOptions backups, HostAccessOptions hosts) {

    /**
     * Shows the pages until the user ends the command.
     *
     * @param options say where the pages are
     * @param port the port; 0 for any that is free
     * @param allowChanges whether they may restore, verify and remove
     */
    int serve(PageOptions options, int port, boolean allowChanges) {
        var cluster = new ServedCluster(
                hosts.applyTo(backups.cluster(jangada)).withAbsoluteHints(), allowChanges, options.timeout());
        var isFirst = new AtomicBoolean(true);
        PageAccess access = reportingReloads(options.access(jangada, port));
        try (PageServer server = PageServer.start(access, cluster, (name, link) -> print(isFirst, name, link));
                Notifier notifier = Notifier.start(
                        cluster.cluster(), server.cluster(), jangada.terminal().locale(), Clock.systemUTC())) {
            notifier.watch(server::status);
            tellUsers(server, server.cluster(), access, options);
            return ServeCommand.untilEnded();
        }
    }

    /** As {@link #serve}, for all clusters of a fleet. */
    int serveFleet(Fleet fleet, PageOptions options, int port, boolean allowChanges) {
        GlobalOptions globals = jangada.globals();
        var served = new ServedFleet(
                fleet,
                globals::clusterOf,
                globals.absoluteFollowUp("jangada", "status"),
                jangada.terminal().environment(),
                jangada.stateFolder(),
                Version.text(),
                allowChanges,
                options.timeout());
        String name = fleet.directory().toString();
        var isFirst = new AtomicBoolean(true);
        PageAccess access = reportingReloads(options.access(jangada, port));
        try (PageServer server = PageServer.start(access, served, link -> print(isFirst, name, link))) {
            tellUsers(server, name, access, options);
            return ServeCommand.untilEnded();
        }
    }

    private PageAccess reportingReloads(PageAccess access) {
        Terminal terminal = jangada.terminal();
        access.users()
                .ifPresent(users -> users.failures()
                        .reportTo(problem -> warn(ServeMessage.USERS_REFUSED, problem), () -> {
                            terminal.note(ServeMessage.RELOADED, users.path().toString());
                            terminal.flush();
                        }));
        access.certificate()
                .ifPresent(files -> files.failures()
                        .reportTo(problem -> warn(ServeMessage.CERTIFICATE_NOT_RELOADED, problem), () -> {
                            terminal.note(ServeMessage.CERTIFICATE_RELOADED);
                            terminal.flush();
                        }));
        return access;
    }

    private void warn(ServeMessage consequence, Problem reason) {
        jangada.terminal().warn(consequence, reason);
        jangada.terminal().flush();
    }

    /** If other machines reach the pages, nobody gets in by a link, which would stand in the log of a service. */
    private void tellUsers(PageServer server, String name, PageAccess access, PageOptions options) {
        if (access.address().isLoopbackAddress() && access.proxy().isEmpty()) {
            return;
        }
        Terminal terminal = jangada.terminal();
        if (!terminal.isQuiet()) {
            String file = access.users().map(UserFile::path).orElseThrow().toString();
            terminal.note(ServeMessage.SHOWING_TO_USERS, name, file);
        }
        terminal.out().println(access.proxy().map(ReverseProxy::url).orElse(server.address()));
        terminal.flush();
        if (access.proxy().isPresent()) {
            terminal.note(ServeMessage.BEHIND_PROXY, server.address());
            if (options.trustedProxies(PageOptions.settings(jangada)).isEmpty()) {
                terminal.note(ServeMessage.NO_TRUSTED_PROXY);
            }
            UserFile users = access.users().orElseThrow();
            if (access.proxy().get().identity().isPresent() && !users.hasGroups()) {
                terminal.warn(ServeMessage.NO_GROUPS);
            }
            if (!users.hasUsers()) {
                terminal.warn(ServeMessage.NO_LOCAL_USERS);
            }
        } else if (options.isCertificateMade(jangada)) {
            terminal.note(ServeMessage.FINGERPRINT);
            terminal.err().println(access.certificate().orElseThrow().current().fingerprint());
        }
    }

    /** Only the person at the terminal gets the link: it is neither opened by a program nor written to a log. */
    private void print(AtomicBoolean isFirst, String cluster, String link) {
        Terminal terminal = jangada.terminal();
        terminal.hint(isFirst.getAndSet(false) ? ServeMessage.SHOWING : ServeMessage.NEXT_LINK, cluster);
        terminal.out().println(link);
        terminal.flush();
    }
}
