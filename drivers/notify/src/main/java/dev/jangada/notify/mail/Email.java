package dev.jangada.notify.mail;

import dev.jangada.notify.Credentials;
import dev.jangada.notify.Failure;
import dev.jangada.notify.Failure.Kind;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Target;
import dev.jangada.notify.mail.MailServer.Encryption;
import dev.jangada.notify.mail.MailServer.Login;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * Sends notifications as plain text e-mail.
 *
 * @param from the sender's address, optionally with a name
 * @param to the addresses of the recipients
 */
public record Email(MailServer server, String from, List<String> to) implements Target {

    private static final String UTF_8 = "UTF-8";

    public Email {
        to = List.copyOf(to);
    }

    /**
     * Checks the syntax of an address.
     *
     * @throws Problem if it is invalid
     */
    public static void checkAddress(String address) {
        var _ = address(address);
    }

    @Override
    public String name() {
        return "email";
    }

    @Override
    public List<String> recipients() {
        return to;
    }

    @Override
    public Target only(List<String> recipients) {
        return new Email(server, from, recipients);
    }

    @Override
    public Optional<Failure> send(Notification notification) {
        Optional<Login> login = server.login();
        if (login.isPresent() && server.encryption() == Encryption.NONE) {
            throw new Problem(ExitCode.USAGE, MailMessage.LOGIN_WITHOUT_TLS);
        }
        Session session = Session.getInstance(properties());
        var transport = new SMTPTransport(session, null);
        try {
            MimeMessage mail = mail(session, notification);
            transport.connect(
                    server.host(),
                    server.port(),
                    login.map(Login::user).orElse(null),
                    login.map(Login::passwordFile).map(Credentials::secret).orElse(null));
            transport.sendMessage(mail, mail.getAllRecipients());
            return Optional.empty();
        } catch (AuthenticationFailedException e) {
            return Optional.of(Failure.of(Kind.PERMANENT, MailMessage.LOGIN_REFUSED, server));
        } catch (SendFailedException e) {
            return Optional.of(refusal(e));
        } catch (MessagingException e) {
            // The library has no exception type for this.
            return Optional.of(
                    String.valueOf(e.getMessage()).startsWith("STARTTLS is required")
                            ? Failure.of(Kind.PERMANENT, MailMessage.NO_STARTTLS, server)
                            : Failure.ofConnection(e));
        } finally {
            close(transport);
        }
    }

    private Properties properties() {
        var properties = new Properties();
        properties.put("mail.smtp.sendpartial", "true");
        properties.put("mail.smtp.quitwait", "false");
        if (server.encryption() != Encryption.NONE) {
            properties.put(
                    "mail.smtp.ssl.socketFactory",
                    Credentials.tls(server.caFile()).getSocketFactory());
            properties.put("mail.smtp.socketFactory.fallback", "false");
            properties.put(
                    server.encryption() == Encryption.TLS ? "mail.smtp.ssl.enable" : "mail.smtp.starttls.required",
                    "true");
        }
        return properties;
    }

    private MimeMessage mail(Session session, Notification notification) throws MessagingException {
        InternetAddress sender = address(from);
        var mail = new MimeMessage(session) {
            // The same ID in every attempt lets mailboxes drop duplicates.
            @Override
            protected void updateMessageID() throws MessagingException {
                String domain =
                        sender.getAddress().substring(sender.getAddress().lastIndexOf('@'));
                setHeader("Message-ID", "<" + notification.id() + domain + ">");
            }
        };
        mail.setFrom(sender);
        mail.setRecipients(RecipientType.TO, to.stream().map(Email::address).toArray(Address[]::new));
        mail.setSubject(notification.title(), UTF_8);
        mail.setSentDate(Date.from(notification.time()));
        // RFC 3834: no out-of-office replies.
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.setText(notification.plainText(), UTF_8);
        mail.saveChanges();
        return mail;
    }

    private static InternetAddress address(String text) {
        try {
            var address = new InternetAddress(text, true);
            if (address.isGroup() || text.chars().anyMatch(Character::isISOControl)) {
                throw new AddressException("not a single address");
            }
            // Encodes a name with accents.
            address.setPersonal(address.getPersonal(), UTF_8);
            return address;
        } catch (AddressException | UnsupportedEncodingException e) {
            throw new Problem(e, ExitCode.USAGE, MailMessage.BAD_ADDRESS, text);
        }
    }

    /** The recipients with a 4xx reply, which means "try again". Source: RFC 5321, section 4.2.1. */
    private List<String> deferred(SendFailedException failure) {
        Set<InternetAddress> addresses = new HashSet<>();
        for (Exception next = failure.getNextException();
                next instanceof MessagingException reply;
                next = reply.getNextException()) {
            if (reply instanceof SMTPAddressFailedException recipient && recipient.getReturnCode() / 100 == 4) {
                addresses.add(recipient.getAddress());
            }
        }
        return to.stream().filter(text -> addresses.contains(address(text))).toList();
    }

    private Failure refusal(SendFailedException failure) {
        List<String> deferred = deferred(failure);
        if (failure.getValidSentAddresses() != null && failure.getValidSentAddresses().length > 0) {
            List<String> refused = Stream.of(failure.getInvalidAddresses(), failure.getValidUnsentAddresses())
                    .filter(Objects::nonNull)
                    .flatMap(Arrays::stream)
                    .map(Address::toString)
                    .toList();
            MailMessage message = refused.size() == deferred.size()
                    ? MailMessage.RECIPIENTS_DEFERRED
                    : MailMessage.RECIPIENTS_REFUSED;
            return Failure.of(Kind.PARTIAL, message, server, String.join(", ", refused))
                    .withDeferred(deferred);
        }
        Exception reply = failure.getNextException() instanceof SMTPAddressFailedException first ? first : failure;
        int code = switch (reply) {
            case SMTPAddressFailedException recipient -> recipient.getReturnCode();
            case SMTPSendFailedException message -> message.getReturnCode();
            default -> 0;
        };
        String words = String.valueOf(reply.getMessage()).lines().findFirst().orElse("");
        Kind kind = code < 500 || !deferred.isEmpty() ? Kind.TEMPORARY : Kind.REJECTED;
        return Failure.of(kind, MailMessage.MAIL_REFUSED, server, words).withDeferred(deferred);
    }

    private static void close(SMTPTransport transport) {
        try {
            transport.close();
        } catch (MessagingException irrelevant) {
            // The server has accepted or refused the message already.
        }
    }
}
