package dev.jangada.server.pages;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.repository.lock.ProcessIdentity;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageFrame;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.http.Request;
import dev.jangada.server.http.Response;
import dev.jangada.server.http.ReverseProxy;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Grants;
import dev.jangada.server.login.OneTimeKey;
import dev.jangada.server.login.PageUser;
import dev.jangada.server.login.PasswordSignIn;
import dev.jangada.server.login.Session;
import dev.jangada.server.login.Sessions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Signs browsers in and out: by a link that works once, with a name and a password, or by a trusted proxy. Browsers that are not signed in get only its page,
 * which says nothing about the cluster.
 */
final class SignIn {

    /** Where the link leads that signs a browser in, and where the form with the password is sent. */
    static final String PATH = "sign-in";

    /** The parameter of the link. Only the path of a request is ever logged. */
    static final String KEY = "key";

    /** The parameter with the page to which a person wants to go. */
    private static final String TO = "to";

    private static final String USER = "user";
    private static final String PASSWORD = "password";

    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int TOO_MANY = 429;
    private static final int UNAVAILABLE = 503;
    private static final int SECONDS_PER_MINUTE = 60;
    private static final String TEXT = "text/plain; charset=utf-8";

    private final PageAccess access;
    private final Sessions sessions;
    private final Optional<OneTimeKey> key;
    private final PageUser local = PageUser.local(ProcessIdentity.self().user());
    private final Optional<PasswordSignIn> passwords;
    private final AuditLog log;
    private final PageWriter writer;
    private final AtomicLong refused = new AtomicLong();

    /**
     * Begins without sessions.
     *
     * @param key the key of the link for the person who started the server, if only this machine reaches it
     */
    SignIn(PageAccess access, Optional<OneTimeKey> key, AuditLog log, PageWriter writer) {
        this.access = access;
        this.key = key;
        this.log = log;
        this.writer = writer;
        this.passwords = access.users().map(users -> new PasswordSignIn(users, writer.clock()));
        this.sessions = new Sessions(
                writer.clock(),
                key.isPresent() ? Sessions.Lifetime.LOCAL : Sessions.Lifetime.REMOTE,
                access.certificate().isPresent() || access.proxy().isPresent(),
                access.prefix(),
                session -> isCurrent(access, session.account()));
    }

    /** A session ends when its user is removed, gets another password or role, or cannot be looked up. Users of a proxy are checked with each request. */
    private static boolean isCurrent(PageAccess access, PageUser account) {
        return account.isLocal()
                || account.isFromProxy()
                || access.users()
                        .flatMap(users -> users.find(account.name()))
                        .filter(account::equals)
                        .isPresent();
    }

    private boolean areUsersUnusable() {
        return access.users().filter(users -> !users.isUsable()).isPresent();
    }

    /** A local user comes first, so that an emergency account works through the proxy too. */
    Optional<Session> session(Request request) {
        return sessions.of(request)
                .or(() -> proxyUser(request)
                        .filter(user -> !user.grants().equals(Grants.NONE))
                        .map(user -> sessions.ofProxyUser(user, () -> recordProxyUser(user, request))));
    }

    /** Roles come only from groups: a local user of the same name is someone else. */
    private Optional<PageUser> proxyUser(Request request) {
        return access.proxy()
                .flatMap(ReverseProxy::identity)
                .flatMap(headers -> headers.of(request))
                .map(identity -> PageUser.fromProxy(
                        identity.user(), access.users().orElseThrow().grantsOf(identity.groups())));
    }

    private void recordProxyUser(PageUser user, Request request) {
        log.addIfPossible(
                user.name(),
                "signed-in",
                Map.of(
                        "from",
                        request.client(),
                        "via",
                        "proxy",
                        "roles",
                        user.grants().toString()));
    }

    /** How many browsers are signed in. */
    int sessions() {
        return sessions.count();
    }

    /** How often a name and password were wrong, or not checked because of too many that were. */
    long refused() {
        return refused.get();
    }

    /** Answers a link or a form that signs in. */
    void begin(Request request, Response response) throws IOException {
        LocaleFormat format = writer.format(request);
        if (request.method().equals("POST")) {
            begin(request, response, Form.of(request), format);
        } else if (key.isPresent() && key.get().use(request.parameter(KEY))) {
            welcome(local, Address.of(), request, response, format);
        } else {
            Optional<String> note = request.parameter(KEY).isEmpty()
                    ? Optional.empty()
                    : Optional.of(format.text(PagesMessage.LINK_USED));
            show(request, response, UNAUTHORIZED, Request.forPage(request.parameter(TO)), note);
        }
    }

    private void begin(Request request, Response response, Form form, LocaleFormat format) throws IOException {
        Request wanted = Request.forPage(request.parameter(TO));
        // Without a usable file, a right password must not count as a wrong one.
        if (passwords.isEmpty() || areUsersUnusable()) {
            show(request, response, UNAUTHORIZED, wanted, Optional.empty());
            return;
        }
        PasswordSignIn.Attempt attempt =
                passwords.get().check(form.field(USER), form.field(PASSWORD), request.client());
        if (attempt.user().isPresent()) {
            welcome(attempt.user().get(), PageContext.address(wanted), request, response, format);
            return;
        }
        refuse(attempt, request);
        if (attempt.pause().isPresent()) {
            Duration wait = attempt.pause().get();
            response.header("Retry-After", Long.toString(wait.toSeconds() + 1));
            long minutes = wait.toMinutes() + 1;
            show(
                    request,
                    response,
                    TOO_MANY,
                    wanted,
                    Optional.of(format.text(PagesMessage.TOO_MANY_ATTEMPTS, minutes)));
        } else {
            show(request, response, UNAUTHORIZED, wanted, Optional.of(format.text(PagesMessage.WRONG_PASSWORD)));
        }
    }

    /** Counts what was refused, and records a wrong password. */
    private void refuse(PasswordSignIn.Attempt attempt, Request request) {
        refused.incrementAndGet();
        attempt.wrong().ifPresent(name -> record(name, "sign-in-refused", request));
    }

    private void welcome(PageUser user, Address page, Request request, Response response, LocaleFormat format)
            throws IOException {
        sessions.remember(sessions.begin(user), request, response);
        record(user.name(), "signed-in", request);
        // No redirect: after a click in a mail or a chat, a browser would leave the new cookie out.
        writer.send(
                response,
                OK,
                format,
                tag(
                        "html",
                        attr("lang", format.locale().toLanguageTag()),
                        tag(
                                "head",
                                tag("meta", attr("charset", "utf-8")),
                                tag(
                                        "meta",
                                        attr("http-equiv", "refresh"),
                                        attr("content", "0; url=" + writer.external(page))),
                                tag("link", attr("rel", "icon"), attr("href", Address.of(PageFrame.ICON))),
                                tag("title", "Jangada")),
                        tag("body", tag("main", h1(link(page, "Jangada"))))));
    }

    /** Answers a browser that is not signed in. After that, it gets what it wanted. */
    void refuse(Request request, Response response) throws IOException {
        LocaleFormat format = writer.format(request);
        Optional<PageUser> withoutGroup = proxyUser(request);
        if (withoutGroup.isPresent()) {
            String why = format.text(PagesMessage.NO_GROUP, withoutGroup.get().name());
            show(request, response, FORBIDDEN, wanted(request), Optional.of(why));
            return;
        }
        Optional<String> note =
                sessions.isKnown(request) ? Optional.of(format.text(PagesMessage.SESSION_ENDED)) : Optional.empty();
        show(request, response, UNAUTHORIZED, wanted(request), note);
    }

    /** Answers a user who is signed in, but has no role for the cluster. */
    void deny(Session session, Request request, Response response) throws IOException {
        String why = writer.format(request).text(PagesMessage.NO_ROLE, session.user());
        show(request, response, FORBIDDEN, wanted(request), Optional.of(why));
    }

    /** The page to show after signing in. */
    private static Request wanted(Request request) {
        // A form is not sent again: the person looks at the page first.
        Request page = request.method().equals("GET") ? request : request.sender();
        // There is no page to come back to: signing out is only a form.
        boolean isSignOut = !page.path().isEmpty() && page.path().getLast().equals(PageFrame.SIGN_OUT);
        return isSignOut ? Request.forPage("/") : page;
    }

    /**
     * The user of a program, which sends a name and a password with each request, or of a browser that is signed in. If there is none, the
     * response says what to do.
     */
    Optional<PageUser> program(Request request, Response response) throws IOException {
        Optional<PageUser> signedIn = session(request).map(Session::account);
        if (signedIn.isPresent()) {
            return signedIn;
        }
        LocaleFormat format = writer.format(request);
        if (areUsersUnusable()) {
            String why = format.text(PagesMessage.USERS_UNUSABLE);
            response.send(UNAVAILABLE, TEXT, (why + "\n").getBytes(StandardCharsets.UTF_8));
            return Optional.empty();
        }
        String header = request.header("Authorization");
        if (passwords.isPresent() && !header.isEmpty()) {
            PasswordSignIn.Attempt attempt = passwords.get().checkBasic(header, request.client());
            if (attempt.user().isPresent()) {
                return attempt.user();
            }
            refuse(attempt, request);
            if (attempt.pause().isPresent()) {
                long seconds = attempt.pause().get().toSeconds() + 1;
                response.header("Retry-After", Long.toString(seconds));
                String why = format.text(PagesMessage.TOO_MANY_ATTEMPTS, seconds / SECONDS_PER_MINUTE + 1);
                response.send(TOO_MANY, TEXT, (why + "\n").getBytes(StandardCharsets.UTF_8));
                return Optional.empty();
            }
        }
        response.header("WWW-Authenticate", "Basic realm=\"Jangada\"");
        String why = format.text(PagesMessage.PROGRAM_NEEDS_USER);
        response.send(UNAUTHORIZED, TEXT, (why + "\n").getBytes(StandardCharsets.UTF_8));
        return Optional.empty();
    }

    /** Ends the session, and shows the sign-in page. */
    void end(Session session, Request request, Response response) throws IOException {
        sessions.end(session);
        sessions.forget(request, response);
        record(session.user(), "signed-out", request);
        show(request, response, UNAUTHORIZED, Request.forPage("/"), Optional.empty());
    }

    private void record(String user, String action, Request request) {
        log.addIfPossible(user, action, Map.of("from", request.client()));
    }

    private void show(Request request, Response response, int status, Request wanted, Optional<String> note)
            throws IOException {
        LocaleFormat format = writer.format(request);
        Address here = Address.of(PATH).with(TO, PageContext.address(wanted).toString());
        Address other = here.with(PageContext.LANGUAGE, format.otherLanguage().toLanguageTag());
        Address form = here.with(PageContext.LANGUAGE, request.parameter(PageContext.LANGUAGE));
        // Anyone can open this page, so only the terminal names the file and its fault.
        boolean isUnusable = areUsersUnusable();
        Html content = content(form, isUnusable ? Optional.of(format.text(PagesMessage.USERS_UNUSABLE)) : note);
        writer.send(
                response,
                isUnusable ? UNAVAILABLE : status,
                format,
                writer.frame("", Optional.empty()).alone(format, other, content));
    }

    private Html content(Address form, Optional<String> note) {
        Html head = Html.all(h1("Jangada"), p(PagesMessage.ABOUT), note.map(text -> Note.WARN.alert(text)));
        if (passwords.isEmpty()) {
            return Html.all(head, p(PagesMessage.LINK_HINT));
        }
        return tag(
                "form",
                attr("method", "post"),
                attr("action", form),
                head,
                field(PagesMessage.USER, USER, "text", "username"),
                field(PagesMessage.PASSWORD, PASSWORD, "password", "current-password"),
                tag("div.actions", tag("button.main", PagesMessage.SIGN_IN)),
                tag("p.small.quiet", key.isPresent() ? PagesMessage.NO_ACCOUNT_HERE : PagesMessage.NO_ACCOUNT));
    }

    private static Html field(PagesMessage label, String name, String type, String completion) {
        return tag(
                "p.field",
                labelFor(name, label),
                tag(
                        "input",
                        attr("type", type),
                        attr("id", name),
                        attr("name", name),
                        attr("autocomplete", completion),
                        attr("autocapitalize", "none"),
                        attr("spellcheck", "false"),
                        attr("required")));
    }
}
