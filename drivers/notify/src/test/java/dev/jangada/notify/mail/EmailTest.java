package dev.jangada.notify.mail;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import dev.jangada.lab.pki.Authority;
import dev.jangada.notify.Failure;
import dev.jangada.notify.Failure.Kind;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Samples;
import dev.jangada.notify.Topic;
import dev.jangada.notify.mail.MailServer.Encryption;
import dev.jangada.notify.mail.MailServer.Login;
import dev.jangada.notify.outbox.Outbox;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against GreenMail, a real SMTP server. */
@Tag("gate")
@Tag("status")
@Timeout(300)
class EmailTest {

    private static final Authority AUTHORITY = Authority.create("mail");
    private static final String PASSWORD = "marked-password";
    private static final String OPS = "ops@example.org";
    private static final Notification NOTIFICATION = Notification.of(
            "produção\r\nBcc: other@example.org",
            Topic.INCIDENT,
            true,
            Samples.TIME,
            Locale.forLanguageTag("pt-BR"),
            "<b>ação</b>\n.\nQUIT");

    private final GreenMail server = new GreenMail(setup());

    @TempDir
    Path folder;

    private static ServerSetup setup() {
        var setup = new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(Duration.ofMinutes(1).toMillis());
        // The gateway offers STARTTLS, with the certificates of each test.
        setup.setStartTlsEnabled(false);
        return setup;
    }

    @BeforeEach
    void start() {
        server.start();
        server.setUser("jangada@example.org", "jangada", PASSWORD);
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private FakeMailGateway gateway(Encryption encryption, Authority signer, String name) throws IOException {
        return new FakeMailGateway(server.getSmtp().getPort(), encryption, signer.context(signer.server("s", name)));
    }

    /** Sends with a login, unless the password is empty. */
    private Optional<Failure> send(int port, Encryption encryption, String password, String... to) throws IOException {
        Path ca = Files.writeString(folder.resolve("ca.pem"), AUTHORITY.self().certificatePem());
        var login = new Login("jangada", Files.writeString(folder.resolve("password"), password + " \r\n"));
        var mailServer = new MailServer(
                "127.0.0.1",
                port,
                encryption,
                Optional.of(ca),
                Optional.of(login).filter(_ -> !password.isEmpty()));
        return Samples.SENDER.send(new Email(mailServer, "Operações <jangada@example.org>", List.of(to)), NOTIFICATION);
    }

    private static void assertFailure(Optional<Failure> failure, Kind kind, String code) {
        assertThat(failure.map(why -> why.reason().code())).contains(code);
        assertThat(failure.orElseThrow().kind()).isEqualTo(kind);
        assertThat(failure.orElseThrow().reason()).hasNoCause().hasMessageNotContaining(PASSWORD);
    }

    @Test
    void aRelayGetsPlainTextInWhichNamesAddNoHeaderOrCommand() throws Exception {
        assertThat(send(server.getSmtp().getPort(), Encryption.NONE, "", OPS)).isEmpty();

        assertThat(server.getReceivedMessages()).hasSize(1);
        MimeMessage mail = server.getReceivedMessages()[0];
        assertThat(mail.getSubject()).isEqualTo(NOTIFICATION.title());
        assertThat(mail.getAllRecipients()).containsExactly(new InternetAddress(OPS));
        assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal()).isEqualTo("Operações");
        assertThat(mail.getMessageID()).isEqualTo("<" + NOTIFICATION.id() + "@example.org>");
        assertThat(mail.getContentType()).startsWith("text/plain");
        assertThat(mail.getContent().toString().strip())
                .isEqualToNormalizingNewlines(NOTIFICATION.plainText().strip());
    }

    @ParameterizedTest
    @EnumSource(names = {"TLS", "STARTTLS"})
    void logsInOnlyWithinTls(Encryption encryption) throws IOException {
        try (var gateway = gateway(encryption, AUTHORITY, "127.0.0.1")) {
            assertFailure(send(gateway.port(), encryption, PASSWORD + "!", OPS), Kind.PERMANENT, "login-refused");
            assertThat(send(gateway.port(), encryption, PASSWORD, OPS)).isEmpty();

            assertThat(gateway.commandsInClear()).isSubsetOf("EHLO", "STARTTLS");
            assertThat(server.getReceivedMessages()).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TLS", "STARTTLS"})
    void verifiesTheCaAndTheNameOfTheServer(Encryption encryption) throws IOException {
        try (var stranger = gateway(encryption, Authority.create("stranger"), "127.0.0.1");
                var other = gateway(encryption, AUTHORITY, "other.example")) {
            assertFailure(send(stranger.port(), encryption, PASSWORD, OPS), Kind.PERMANENT, "bad-certificate");
            assertFailure(send(other.port(), encryption, PASSWORD, OPS), Kind.PERMANENT, "bad-certificate");

            assertThat(server.getReceivedMessages()).isEmpty();
        }
    }

    @Test
    void sendsNoPasswordToAServerWithoutTls() throws IOException {
        try (var gateway = gateway(Encryption.NONE, AUTHORITY, "127.0.0.1")) {
            assertFailure(send(gateway.port(), Encryption.STARTTLS, PASSWORD, OPS), Kind.PERMANENT, "no-starttls");
            assertFailure(send(gateway.port(), Encryption.NONE, PASSWORD, OPS), Kind.PERMANENT, "login-without-tls");

            assertThat(gateway.commandsInClear()).contains("EHLO").isSubsetOf("EHLO", "QUIT");
        }
    }

    @Test
    void aDeferredRecipientGetsEverythingLaterAndDelaysNobody() throws Exception {
        try (var gateway = gateway(Encryption.NONE, AUTHORITY, "127.0.0.1")) {
            String late = "late@example.org";
            var email = new Email(
                    new MailServer("127.0.0.1", gateway.port(), Encryption.NONE, Optional.empty(), Optional.empty()),
                    "jangada@example.org",
                    List.of(OPS, "Plantão <" + late + ">"));
            gateway.deferred().add(late);

            assertThat(outbox().announce(Topic.INCIDENT, "1", "first", Optional.empty()))
                    .isTrue();
            assertFailure(outbox().deliver(email, Samples.SENDER), Kind.PARTIAL, "recipients-deferred");
            assertThat(outbox().announce(Topic.INCIDENT, "2", "second", Optional.empty()))
                    .isTrue();
            assertFailure(outbox().deliver(email, Samples.SENDER), Kind.TEMPORARY, "mail-refused");
            assertThat(inbox(OPS)).containsExactly("first", "second");

            gateway.deferred().clear();
            assertThat(outbox().deliver(email, Samples.SENDER)).isEmpty();
            assertThat(outbox().deliver(email, Samples.SENDER)).isEmpty();
            assertThat(inbox(late)).containsExactly("first", "second");
            assertThat(inbox(OPS)).containsExactly("first", "second");
        }
    }

    /** A new outbox, as after a restart. */
    private Outbox outbox() {
        return new Outbox(
                folder.resolve("state.json"),
                "production",
                List.of("email"),
                Locale.ENGLISH,
                Clock.fixed(Samples.TIME, ZoneOffset.UTC),
                warning -> {
                    throw warning;
                });
    }

    /** The last line of each message of a recipient. */
    private List<String> inbox(String address) throws Exception {
        var lines = new ArrayList<String>();
        var user = server.getUserManager().getUserByEmail(address);
        for (var stored :
                server.getManagers().getImapHostManager().getInbox(user).getMessages()) {
            lines.add(stored.getMimeMessage()
                    .getContent()
                    .toString()
                    .strip()
                    .lines()
                    .toList()
                    .getLast());
        }
        return lines;
    }

    @Test
    void anUnknownRecipientDoesNotKeepTheMessageFromTheOthers() throws IOException {
        try (var gateway = gateway(Encryption.NONE, AUTHORITY, "127.0.0.1")) {
            String nobody = "nobody@example.org";

            assertFailure(send(gateway.port(), Encryption.NONE, "", nobody), Kind.REJECTED, "mail-refused");
            assertFailure(send(gateway.port(), Encryption.NONE, "", nobody, OPS), Kind.PARTIAL, "recipients-refused");

            assertThat(server.getReceivedMessages()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ops",
                "a@example.org b@example.org",
                "all: a@example.org;",
                "a@example.org\r\nBcc: b@example.org"
            })
    void refusesWhatIsNotOneAddress(String text) {
        assertThatThrownBy(() -> Email.checkAddress(text)).satisfies(hasProblem(MailMessage.BAD_ADDRESS, text));
    }

    @ParameterizedTest
    @CsvSource({",true,587,STARTTLS", "465,true,465,TLS", "25,true,25,STARTTLS", ",false,25,NONE"})
    void thePortDecidesHowTlsBegins(Integer given, boolean useTls, int port, Encryption encryption) {
        assertThat(MailServer.of("h", Optional.ofNullable(given), useTls, Optional.empty(), Optional.empty()))
                .isEqualTo(new MailServer("h", port, encryption, Optional.empty(), Optional.empty()));
    }
}
