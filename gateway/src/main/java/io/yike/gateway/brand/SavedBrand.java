package io.yike.gateway.brand;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.gateway.GatewayProperties;
import io.yike.gateway.request.ServiceConnections;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/// Follows the branding at identity-service. The logo and the uploaded texts are downloaded only when they have
/// changed.
@Component
public class SavedBrand {

    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    /// The response of `GET /v1/language-files`.
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Uploads(List<Upload> items) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Upload(String language, Map<String, String> texts) {}

    private final WebClient http;
    private final IdentityPoll<Brand> poll;

    SavedBrand(GatewayProperties properties, WebClient.Builder builder) {
        this.http = builder.clientConnector(ServiceConnections.connector(IdentityPoll.TIMEOUT))
                .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(MAX_RESPONSE_BYTES))
                .build();
        this.poll = new IdentityPoll<>(properties, "branding", Brand.NONE, this::read);
    }

    /// Refreshes the branding and returns it. It returns the same object until the branding changes, and never fails.
    public Mono<Brand> current() {
        return poll.current();
    }

    private Mono<Brand> read(URI instance) {
        return get(instance.resolve("/v1/branding"), Brand.Details.class).flatMap(details -> {
            Brand known = poll.lastKnown();
            if (details.equals(known.details())) {
                return Mono.just(known);
            }
            return Mono.zip(logo(instance, details, known), texts(instance, details, known))
                    .map(parts -> new Brand(details, parts.getT1().orElse(null), parts.getT2()));
        });
    }

    private Mono<Optional<Brand.Logo>> logo(URI instance, Brand.Details details, Brand known) {
        if (details.logoId() == null) {
            return Mono.just(Optional.empty());
        }
        return Objects.equals(details.logoId(), known.details().logoId())
                ? Mono.just(Optional.ofNullable(known.logo()))
                : get(instance.resolve("/v1/branding/logo"), Brand.Logo.class).map(Optional::of);
    }

    private Mono<Map<String, Map<String, String>>> texts(URI instance, Brand.Details details, Brand known) {
        if (details.languagesVersion() == null) {
            return Mono.just(Map.of());
        }
        return Objects.equals(details.languagesVersion(), known.details().languagesVersion())
                ? Mono.just(known.texts())
                : get(instance.resolve("/v1/language-files"), Uploads.class)
                        .map(uploads ->
                                uploads.items().stream().collect(Collectors.toMap(Upload::language, Upload::texts)));
    }

    private <T> Mono<T> get(URI uri, Class<T> type) {
        return http.get().uri(uri).retrieve().bodyToMono(type);
    }
}
