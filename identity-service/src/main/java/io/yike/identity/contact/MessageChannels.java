package io.yike.identity.contact;

import io.yike.facts.CityFacts;
import io.yike.identity.IdentityProperties;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/// Chooses the channel for a message: SMTP for email if it is configured, otherwise the HTTP sender.

@Component
public class MessageChannels {

    private final @Nullable SmtpSender smtp;
    private final @Nullable HttpSender http;
    private final CityFacts city;
    private final Duration codeLife;
    private final Ids ids;
    private final Clock clock;

    MessageChannels(IdentityProperties properties, CityFacts city, RestClient.Builder clients, Ids ids, Clock clock) {
        this.smtp = properties.smtp().host().isBlank()
                ? null
                : new SmtpSender(properties.smtp(), city.name().isEmpty() ? "Yike" : city.name());
        this.http = properties.codes().senderUrl().isBlank() ? null : new HttpSender(properties.codes(), clients);
        this.city = city;
        this.codeLife = properties.codes().life();
        this.ids = ids;
        this.clock = clock;
    }

    public boolean hasEmail() {
        return smtp != null || http != null;
    }

    public boolean hasSms() {
        return http != null;
    }

    public boolean hasAny() {
        return hasEmail() || hasSms();
    }

    public boolean reaches(Contact contact) {
        return contact.isPhone() ? hasSms() : hasEmail();
    }

    public String defaultLanguage() {
        return Languages.of(city).getFirst();
    }

    /// How long a code is valid, rounded up.
    public long codeMinutes() {
        return Math.ceilDiv(codeLife.toSeconds(), 60);
    }

    /// The HTTP sender has templates for codes only, so it gets the sign-up code 000000, which opens nothing.
    public SendResult sendTest(Contact to, String language) {
        var message = new Codes.Message(
                ids.next(),
                Purpose.SIGN_UP,
                to,
                "000000",
                language,
                clock.instant().plus(codeLife));
        return send(message, MailText.ofTest(language, city.name()));
    }

    SendResult send(Codes.Message message) {
        return send(
                message,
                MailText.ofCode(message.purpose(), message.language(), city.name(), message.code(), codeMinutes()));
    }

    private SendResult send(Codes.Message message, MailText text) {
        if (smtp != null && !message.to().isPhone()) {
            return smtp.send(message.to().address(), text);
        }
        return http == null
                ? new SendResult.Failed("No channel is configured for this address", true)
                : http.send(message);
    }
}
