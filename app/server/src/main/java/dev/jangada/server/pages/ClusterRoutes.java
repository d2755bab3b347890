package dev.jangada.server.pages;

import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.FormHandler;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.http.Request;
import dev.jangada.server.jobs.BackupJobs;
import dev.jangada.server.jobs.DrillJobs;
import dev.jangada.server.jobs.Jobs;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.jobs.Verifications;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Role;
import dev.jangada.server.pages.backups.BackupPages;
import dev.jangada.server.pages.backups.DrillsPage;
import dev.jangada.server.pages.changes.ChangesPage;
import dev.jangada.server.pages.hosts.HostPages;
import dev.jangada.server.pages.objects.ComparePage;
import dev.jangada.server.pages.objects.HistoryPage;
import dev.jangada.server.pages.objects.ObjectPage;
import dev.jangada.server.pages.objects.ObjectsPage;
import dev.jangada.server.pages.overview.NamespacesPage;
import dev.jangada.server.pages.overview.OverviewPage;
import dev.jangada.server.pages.restore.RestorePages;
import dev.jangada.server.pages.volumes.VolumePages;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The addresses of a cluster's pages and forms, and the lowest role that may request each. */
final class ClusterRoutes {

    /**
     * The only pages for {@link Role#MONITOR}. They show no object contents, files or program output. A new page
     * is closed to that role until it is listed here.
     */
    private static final Pattern WITHOUT_CONTENTS = Pattern.compile(
            "|namespaces|backups|backups/[0-9a-f]+|volumes|drills|changes|objects|hosts|hosts/recovery");

    /**
     * The handlers of all paths with the same first segment.
     *
     * @param hasPagesBelow whether paths can have more segments
     */
    record Route(String segment, Section section, boolean hasPagesBelow, PageHandler pages, FormHandler forms) {

        /** A single page without forms. */
        static Route of(String segment, Section section, PageHandler page) {
            return new Route(segment, section, false, page, (_, _) -> Optional.empty());
        }

        Route withPagesBelow() {
            return new Route(segment, section, true, pages, forms);
        }

        Route withForms(FormHandler handler) {
            return new Route(segment, section, hasPagesBelow, pages, handler);
        }
    }

    private final List<Route> all;

    ClusterRoutes(ClusterData data, Jobs jobs, AuditLog log) {
        var object = new ObjectPage(data, log);
        var restores = new RestoreJobs(data, jobs, log);
        var restore = new RestorePages(data, restores);
        var volumes = new VolumePages(data, restores, log);
        var drills = new DrillsPage(data, new DrillJobs(data, jobs, log));
        var backups = new BackupPages(data, new Verifications(data, jobs, log), new BackupJobs(data, jobs, log), log);
        this.all = List.of(
                Route.of("", Section.OVERVIEW, new OverviewPage(data)),
                Route.of("namespaces", Section.OVERVIEW, new NamespacesPage(data))
                        .withPagesBelow(),
                Route.of("backups", Section.BACKUPS, backups).withPagesBelow().withForms(backups),
                Route.of("volumes", Section.VOLUMES, volumes).withPagesBelow().withForms(volumes),
                Route.of("drills", Section.DRILLS, drills).withForms(drills),
                Route.of("changes", Section.CHANGES, new ChangesPage(data)),
                Route.of("objects", Section.OBJECTS, new ObjectsPage(data)),
                Route.of("object", Section.OBJECTS, object)
                        .withForms((context, _) -> object.answer(context).map(FormAnswer.Show::new)),
                Route.of("history", Section.OBJECTS, new HistoryPage(data)),
                Route.of("compare", Section.COMPARE, new ComparePage(data)),
                Route.of("restore", Section.RESTORE, restore).withPagesBelow().withForms(restore),
                Route.of("hosts", Section.HOSTS, new HostPages(data)).withPagesBelow());
    }

    List<Route> all() {
        return all;
    }

    Optional<Route> find(Request request) {
        List<String> path = request.path();
        return all.stream()
                .filter(route -> route.segment().equals(path.isEmpty() ? "" : path.getFirst()))
                .filter(route -> route.hasPagesBelow() || path.size() <= 1)
                .findFirst();
    }

    /** The lowest role that may send a request. Handlers require higher roles for changes and downloads. */
    static Role lowestRole(Request request) {
        boolean isOpen = request.method().equals("GET")
                && WITHOUT_CONTENTS.matcher(String.join("/", request.path())).matches();
        return isOpen ? Role.MONITOR : Role.VIEW;
    }

    /** Whether a link leads to another page, and the user's role may not open that. */
    static boolean isClosed(PageContext context, Address link) {
        if (context.role().includes(Role.VIEW) || !link.toString().startsWith("/")) {
            return false;
        }
        Request request = Request.forPage(link.toString().replaceFirst("[?#].*", ""));
        return !request.path().equals(context.request().path())
                && !context.role().includes(lowestRole(request));
    }

    /** The sections that a role may open. */
    static List<Section> sections(Role role) {
        return Stream.of(Section.values())
                .filter(section -> role.includes(
                        lowestRole(Request.forPage(section.address().toString()))))
                .toList();
    }
}
