package io.yike.messages;

import io.yike.facts.InvalidSetting;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mail.MailAuthenticationException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMessageHelper;

/// Sends email through the configured SMTP server, with one connection per message.
public final class SmtpSender implements Sender<Mail> {

    private static final int FIRST_TEMPORARY_REPLY = 400;
    private static final int FIRST_PERMANENT_REPLY = 500;

    /// Gmail and QQ Mail report an exhausted quota with 550, although it is renewed within a day.
    private static final Pattern SENDING_LIMIT =
            Pattern.compile("(?i)\\b5\\d\\d[ -]5\\.4\\.5\\b|frequency limited|sending quota exceeded");

    private final JavaMailSenderImpl server = new JavaMailSenderImpl();
    private final InternetAddress from;
    private final String senderName;

    /// Validates the settings without connecting.
    ///
    /// @param senderName shown to recipients unless the `from` setting or an email's letterhead has a name
    /// @throws InvalidSetting naming the variable
    public SmtpSender(SmtpSettings settings, String senderName) {
        String security = settings.security().isBlank()
                ? "starttls"
                : settings.security().strip().toLowerCase(Locale.ROOT);
        int usualPort = switch (security) {
            case "starttls" -> 587;
            case "tls" -> 465;
            case "none" -> 25;
            default ->
                throw new InvalidSetting("YIKE_SMTP_SECURITY", "'" + security + "' is not one of starttls, tls, none");
        };
        this.from = from(settings.from().isBlank() ? settings.user() : settings.from());
        this.senderName = senderName;
        server.setHost(settings.host().strip());
        server.setPort(Objects.requireNonNullElse(settings.port(), usualPort));
        server.setDefaultEncoding("UTF-8");
        Properties options = server.getJavaMailProperties();
        if (!settings.user().isBlank()) {
            server.setUsername(settings.user());
            server.setPassword(settings.password());
            options.setProperty("mail.smtp.auth", "true");
        }
        for (String timeout : List.of("connectiontimeout", "timeout", "writetimeout")) {
            options.setProperty(
                    "mail.smtp." + timeout, Long.toString(settings.timeout().toMillis()));
        }
        // STARTTLS is required, not optional, so that the password and verification codes are never sent in
        // plain text.
        options.setProperty("mail.smtp.starttls.enable", Boolean.toString(security.equals("starttls")));
        options.setProperty("mail.smtp.starttls.required", Boolean.toString(security.equals("starttls")));
        options.setProperty("mail.smtp.ssl.enable", Boolean.toString(security.equals("tls")));
        options.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        // Set the sender for the Message-ID, which would otherwise reveal this machine's host name and user
        // name.
        options.setProperty("mail.from", from.getAddress());
    }

    private static InternetAddress from(String text) {
        try {
            InternetAddress address = new InternetAddress(text, true);
            address.validate();
            if (!isAscii(address.getAddress())) {
                throw new InvalidSetting(
                        "YIKE_SMTP_FROM", "'" + text + "' has an address with characters outside ASCII");
            }
            return address;
        } catch (AddressException invalid) {
            throw new InvalidSetting("YIKE_SMTP_FROM", "'" + text + "' is not an email address");
        }
    }

    /// The mail library sends only the low byte of each character, so any other address would name another mailbox.
    private static boolean isAscii(String address) {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(address);
    }

    @Override
    public SendResult send(Mail text) {
        String recipient = text.to();
        if (!isAscii(recipient)) {
            return new SendResult.Never("The email address has characters outside ASCII");
        }
        MimeMessage message = server.createMimeMessage();
        try {
            InternetAddress to = new InternetAddress(recipient, true);
            // Accept only a bare address. One with a display name would reach the same mailbox but escape
            // its rate limit.
            if (to.isGroup() || !recipient.equals(to.getAddress())) {
                return new SendResult.Never("Not a plain email address");
            }
            String name = Objects.requireNonNullElse(text.letterhead().name(), senderName);
            String plain = text.letterhead().plain(text.body());
            Optional<String> html = text.letterhead().html(text.body(), name);
            MimeMessageHelper mail = new MimeMessageHelper(message, html.isPresent(), "UTF-8");
            mail.setFrom(from.getAddress(), Objects.requireNonNullElse(from.getPersonal(), name));
            mail.setTo(to);
            mail.setSubject(text.subject());
            if (html.isPresent()) {
                mail.setText(plain, html.get());
            } else {
                mail.setText(plain);
            }
            message.setHeader("Auto-Submitted", "auto-generated");
            if (text.unsubscribeUrl() != null) {
                message.setHeader("List-Unsubscribe", "<" + text.unsubscribeUrl() + ">");
                message.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
            }
        } catch (MessagingException | UnsupportedEncodingException invalid) {
            return new SendResult.Never(describe(invalid));
        }
        try {
            server.send(message);
            return new SendResult.Sent();
        } catch (MailAuthenticationException refused) {
            // Retrying a wrong password could lock the account; 454 is the server's own temporary failure.
            String error = describe(NestedExceptionUtils.getMostSpecificCause(refused));
            return error.startsWith("4") ? new SendResult.Later(error) : new SendResult.Never(error);
        } catch (MailSendException failed) {
            return resultOf(failed);
        }
    }

    /// Classifies a failed send. A 5xx reply is permanent, unless it reports a sending limit. A 4xx reply and a failure
    /// to connect are temporary.
    private static SendResult resultOf(MailSendException failed) {
        Exception[] causes = failed.getMessageExceptions();
        if (causes.length == 0) {
            // The server accepted the message, and only closing the connection failed.
            return new SendResult.Sent();
        }
        String error = describe(causes[0]);
        int reply = highestReply(causes[0]);
        if (reply >= FIRST_PERMANENT_REPLY && !SENDING_LIMIT.matcher(error).find()) {
            return new SendResult.Never(error);
        }
        // Spring's exception has a cause only if connecting failed.
        return reply >= FIRST_TEMPORARY_REPLY || failed.getCause() != null
                ? new SendResult.Later(error)
                : new SendResult.Unknown(error);
    }

    private static int highestReply(Throwable failure) {
        int highest = 0;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            int reply = switch (cause) {
                case SMTPAddressFailedException refused -> refused.getReturnCode();
                case SMTPSenderFailedException refused -> refused.getReturnCode();
                case SMTPSendFailedException refused -> refused.getReturnCode();
                default -> 0;
            };
            highest = Math.max(highest, reply);
        }
        return highest;
    }

    private static String describe(Throwable failure) {
        return Stream.of(failure, NestedExceptionUtils.getMostSpecificCause(failure))
                .map(each -> Objects.requireNonNullElse(
                                each.getMessage(), each.getClass().getSimpleName())
                        .strip())
                .distinct()
                .reduce((outer, inner) -> outer + ": " + inner)
                .orElseThrow();
    }
}
