package dev.jangada.server.pages;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ClusterMetrics;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageFrame;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.http.Request;
import dev.jangada.server.http.Response;
import dev.jangada.server.jobs.Jobs;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.PageUser;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.Session;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The web UI of one cluster, with its own data, jobs and audit log. A form needs the CSRF token of its session. */
final class ClusterPages implements Site {

    private final String name;
    private final ClusterData data;
    private final PageWriter writer;
    private final ClusterRoutes routes;
    private final ClusterMetrics metrics;
    private final PageMaker maker = new PageMaker();
    private final Jobs jobs = new Jobs();

    /**
     * Pages that own their data, and close it.
     *
     * @param name the name by which roles are granted
     */
    ClusterPages(String name, ClusterData data, AuditLog log, PageWriter writer) {
        this.name = name;
        this.data = data;
        this.writer = writer;
        this.routes = new ClusterRoutes(data, jobs, log);
        this.metrics = new ClusterMetrics(data);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<String> localPath(Request request) {
        return request.path();
    }

    @Override
    public boolean admits(PageUser user) {
        return user.grants().roleIn(name).isPresent();
    }

    @Override
    public Optional<PrometheusText> metrics(Request request, PageUser user) {
        return user.grants().roleIn(name).map(_ -> {
            var out = new PrometheusText(data.name());
            metrics.add(out, List.of());
            return out;
        });
    }

    @Override
    public void handle(Request request, Response response, Session session) throws IOException {
        PageContext context = writer.context(
                        request,
                        session,
                        session.account().grants().roleIn(name).orElseThrow())
                .forCluster(data.cluster().hints());
        Role needed = ClusterRoutes.lowestRole(request);
        FormAnswer answer;
        if (!context.role().includes(needed)) {
            answer = new FormAnswer.Show(MissingRight.page(context, needed));
        } else if (request.method().equals("GET")) {
            answer = new FormAnswer.Show(page(context));
        } else {
            Form form = Form.of(request);
            answer = session.isFormKey(form.field(PageFrame.FORM_KEY))
                    ? answer(context, form)
                    : new FormAnswer.Show(StatePages.oldForm());
        }
        switch (answer) {
            case FormAnswer.GoTo(Address page) -> writer.redirect(response, page);
            case FormAnswer.Show(Page page) -> send(response, session, context, page);
            case FormAnswer.Download file -> download(response, session, context, file);
        }
    }

    private Page page(PageContext context) {
        return made(
                context,
                () -> maker.make(
                        context.formKey() + context.format().locale() + context.here(),
                        () -> routes.find(context.request())
                                .flatMap(route -> route.pages().page(context)),
                        () -> StatePages.reading(context, section(context))));
    }

    private FormAnswer answer(PageContext context, Form form) {
        var answer = new AtomicReference<Optional<FormAnswer>>(Optional.empty());
        Page otherwise = made(context, () -> {
            try {
                answer.set(routes.find(context.request())
                        .flatMap(route -> route.forms().answer(context, form)));
                return Optional.empty();
            } catch (Problem problem) {
                return Optional.of(StatePages.notDone(section(context), problem));
            }
        });
        maker.forget(context.formKey());
        return answer.get().orElseGet(() -> new FormAnswer.Show(otherwise));
    }

    /** A page, or another one that says why it cannot be shown. */
    private Page made(PageContext context, Supplier<Optional<Page>> page) {
        try {
            return page.get().orElseGet(StatePages::notFound);
        } catch (Problem problem) {
            return StatePages.failed(context, section(context), problem);
        } catch (RuntimeException bug) {
            return StatePages.broken(context, StatePages.log(context.request().loggedPath(), bug));
        }
    }

    private Optional<Section> section(PageContext context) {
        return routes.find(context.request()).map(ClusterRoutes.Route::section);
    }

    /** Damaged data gives an error page, or breaks the connection once it has begun, so that no browser keeps half a file as complete. */
    private void download(Response response, Session session, PageContext context, FormAnswer.Download file)
            throws IOException {
        var body = new DownloadStream(response, file.name());
        try {
            file.content().writeTo(body);
            body.flush();
        } catch (Problem damaged) {
            if (body.hasBegun()) {
                throw damaged;
            }
            send(response, session, context, StatePages.notDone(section(context), damaged));
        }
    }

    private void send(Response response, Session session, PageContext context, Page page) throws IOException {
        var menu = new PageFrame.Menu(
                ClusterRoutes.sections(context.role()),
                writer.isInFleet(),
                !session.account().isFromProxy());
        Html html = writer.frame(name, data.server())
                .around(context, menu, page)
                .withoutLinksTo(link -> ClusterRoutes.isClosed(context, link));
        writer.send(response, page.status(), context.format(), html);
    }

    /** Whether a restore, backup or verification is running, which closing would stop. */
    boolean hasRunningJobs() {
        return jobs.isAnyRunning();
    }

    @Override
    public void close() {
        maker.close();
        jobs.close();
        data.close();
    }
}
