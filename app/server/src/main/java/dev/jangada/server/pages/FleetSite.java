package dev.jangada.server.pages;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetMetrics;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.FleetData;
import dev.jangada.server.data.ServedCluster;
import dev.jangada.server.data.ServedFleet;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageFrame;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Request;
import dev.jangada.server.http.Response;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.PageUser;
import dev.jangada.server.login.Session;
import dev.jangada.server.pages.fleet.FleetPage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * The overview of a fleet, and the web UI of each cluster below {@code /clusters/NAME}. The role is checked here, before a cluster is
 * opened. A cluster without a role gets the same response as one that does not exist.
 */
final class FleetSite implements Site {

    /** Prometheus gives up after ten seconds. */
    private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(5);

    private static final int PREFIX_SEGMENTS = 2;

    private final ServedFleet served;
    private final PageWriter writer;
    private final FleetData data;
    private final OpenClusters open;
    private final Semaphore readings = ClusterData.readingLimit();

    FleetSite(ServedFleet served, PageWriter writer) {
        this.served = served;
        this.writer = writer;
        this.data = new FleetData(served, writer.clock());
        this.open = new OpenClusters(this::open, writer.clock());
    }

    private ClusterPages open(FleetMember member) {
        ServedCluster cluster = served.served(member);
        Fleet.requireCredentials(member, cluster.cluster().settings());
        return new ClusterPages(
                member.name(),
                ClusterData.inFleet(cluster, writer.clock(), readings),
                AuditLog.in(cluster.cluster().stateFolder(), writer.clock()).forCluster(member.name()),
                writer.below(prefix(member)));
    }

    private static Address prefix(FleetMember member) {
        return Address.of(FleetPage.CLUSTERS, member.name());
    }

    private static Optional<String> clusterName(Request request) {
        List<String> path = request.path();
        return path.size() >= PREFIX_SEGMENTS && path.getFirst().equals(FleetPage.CLUSTERS)
                ? Optional.of(path.get(1))
                : Optional.empty();
    }

    private Optional<FleetMember> member(Request request, PageUser user) {
        return clusterName(request).filter(visibleTo(user)).flatMap(served.fleet()::find);
    }

    private static Predicate<String> visibleTo(PageUser user) {
        return name -> user.grants().roleIn(name).isPresent();
    }

    @Override
    public String name() {
        return "";
    }

    @Override
    public List<String> localPath(Request request) {
        return request.below(clusterName(request).isPresent() ? PREFIX_SEGMENTS : 0)
                .path();
    }

    @Override
    public boolean admits(PageUser user) {
        return true;
    }

    @Override
    public void handle(Request request, Response response, Session session) throws IOException {
        PageUser user = session.account();
        PageContext context = writer.context(request, session, user.role());
        try {
            FleetMember member = member(request, user).orElse(null);
            if (member != null) {
                Request inside = request.withoutPrefix(prefix(member).toString());
                open.visit(member, pages -> pages.handle(inside, response, session));
            } else if (request.path().isEmpty() && request.method().equals("GET")) {
                send(
                        response,
                        session,
                        context,
                        FleetPage.of(
                                context,
                                served,
                                data,
                                visibleTo(user),
                                user.grants().coversAllClusters()));
            } else {
                send(response, session, context, StatePages.notFound());
            }
        } catch (Problem problem) {
            if (response.isSent()) {
                // A download has begun: only a broken connection tells the browser that it is incomplete.
                throw problem;
            }
            response.reset();
            PageRequests.protect(response);
            send(response, session, context, StatePages.failed(context, Optional.empty(), problem));
        }
    }

    private void send(Response response, Session session, PageContext context, Page page) throws IOException {
        var menu = new PageFrame.Menu(
                List.of(),
                !context.request().path().isEmpty(),
                !session.account().isFromProxy());
        Html html = writer.frame("", Optional.empty()).around(context, menu, page);
        writer.send(response, page.status(), context.format(), html);
    }

    /** From the status documents, also for one cluster: a scrape must not open repositories. */
    @Override
    public Optional<PrometheusText> metrics(Request request, PageUser user) {
        Optional<Predicate<String>> selected = clusterName(request).isEmpty()
                ? Optional.of(visibleTo(user))
                : member(request, user).map(member -> member.name()::equals);
        return selected.map(isVisible -> {
            var out = new PrometheusText("");
            FleetData.View view = data.view(isVisible, METRICS_TIMEOUT, Instant.MIN);
            FleetMetrics.add(view.overview(), out);
            FleetMetrics.addPending(view.pending(), out);
            return out;
        });
    }

    OpenClusters openClusters() {
        return open;
    }

    @Override
    public void close() {
        open.close();
        data.close();
    }
}
