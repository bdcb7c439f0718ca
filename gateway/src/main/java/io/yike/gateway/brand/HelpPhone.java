package io.yike.gateway.brand;

import io.yike.gateway.GatewayProperties;
import io.yike.gateway.request.ServiceConnections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/// The number that residents call for help. The one that an operator saved at identity-service wins over the
/// configured one.
@Component
public class HelpPhone {

    record Contact(@Nullable String phone) {}

    private final String configured;
    private final IdentityPoll<Contact> saved;

    HelpPhone(
            GatewayProperties properties,
            WebClient.Builder builder,
            @Value("${yike.gateway.session.help-phone:}") String configured) {
        this.configured = configured;
        WebClient http = builder.clientConnector(ServiceConnections.connector(IdentityPoll.TIMEOUT))
                .build();
        this.saved = new IdentityPoll<>(
                properties,
                "help phone",
                new Contact(null),
                instance -> http.get()
                        .uri(instance.resolve("/v1/help-contact"))
                        .retrieve()
                        .bodyToMono(Contact.class));
    }

    /// Refreshes the number and returns it. Never fails.
    public Mono<Optional<String>> current() {
        return saved.current().map(this::phoneOf);
    }

    public Optional<String> lastKnown() {
        return phoneOf(saved.lastKnown());
    }

    private Optional<String> phoneOf(Contact contact) {
        return Optional.of(Objects.requireNonNullElse(contact.phone(), configured))
                .filter(number -> !number.isEmpty());
    }
}
