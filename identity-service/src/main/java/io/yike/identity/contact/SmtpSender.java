package io.yike.identity.contact;

import io.yike.facts.InvalidSetting;
import io.yike.identity.IdentityProperties;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mail.MailAuthenticationException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMessageHelper;

/// Sends plain-text email through the configured SMTP server, with one connection per message.
final class SmtpSender {

    private static final int FIRST_PERMANENT_REPLY = 500;

    private final JavaMailSenderImpl server = new JavaMailSenderImpl();
    private final InternetAddress from;

    /// Validates the settings without connecting.
    ///
    /// @param senderName shown to recipients unless the `from` setting has a name
    /// @throws InvalidSetting naming the variable
    SmtpSender(IdentityProperties.Smtp settings, String senderName) {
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
        this.from = from(settings.from().isBlank() ? settings.user() : settings.from(), senderName);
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
        // Required, not opportunistic: the password and the code must never fall back to plain text.
        options.setProperty("mail.smtp.starttls.enable", Boolean.toString(security.equals("starttls")));
        options.setProperty("mail.smtp.starttls.required", Boolean.toString(security.equals("starttls")));
        options.setProperty("mail.smtp.ssl.enable", Boolean.toString(security.equals("tls")));
        options.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        // Otherwise the Message-ID contains the names of this machine and its user.
        options.setProperty("mail.from", from.getAddress());
    }

    private static InternetAddress from(String text, String senderName) {
        try {
            InternetAddress address = new InternetAddress(text, true);
            address.validate();
            address.setPersonal(Objects.requireNonNullElse(address.getPersonal(), senderName), "UTF-8");
            return address;
        } catch (AddressException | UnsupportedEncodingException invalid) {
            throw new InvalidSetting("YIKE_SMTP_FROM", "'" + text + "' is not an email address");
        }
    }

    SendResult send(String recipient, MailText text) {
        MimeMessage message = server.createMimeMessage();
        try {
            InternetAddress to = new InternetAddress(recipient, true);
            // "x<a@b>" would reach a@b while the rate limit counts another address.
            if (to.isGroup() || !recipient.equals(to.getAddress())) {
                return new SendResult.Failed("Not a plain email address", true);
            }
            MimeMessageHelper mail = new MimeMessageHelper(message, "UTF-8");
            mail.setFrom(from);
            mail.setTo(to);
            mail.setSubject(text.subject());
            mail.setText(text.body());
            message.setHeader("Auto-Submitted", "auto-generated");
        } catch (MessagingException invalid) {
            return new SendResult.Failed(describe(invalid), true);
        }
        try {
            server.send(message);
            return new SendResult.Accepted();
        } catch (MailAuthenticationException refused) {
            // Retrying a wrong password could lock the account; 454 is the server's own temporary failure.
            String error = describe(NestedExceptionUtils.getMostSpecificCause(refused));
            return new SendResult.Failed(error, !error.startsWith("4"));
        } catch (MailSendException failed) {
            Exception[] causes = failed.getMessageExceptions();
            Throwable cause = causes.length == 0 ? failed : causes[0];
            return new SendResult.Failed(describe(cause), isPermanent(cause));
        }
    }

    /// A 5xx reply is permanent. A 4xx reply, a timeout and a failed connection are temporary.
    private static boolean isPermanent(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            int reply = switch (cause) {
                case SMTPAddressFailedException refused -> refused.getReturnCode();
                case SMTPSenderFailedException refused -> refused.getReturnCode();
                case SMTPSendFailedException refused -> refused.getReturnCode();
                default -> 0;
            };
            if (reply >= FIRST_PERMANENT_REPLY) {
                return true;
            }
        }
        return false;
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
