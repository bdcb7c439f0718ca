package io.yike.gateway.session;

import com.nimbusds.jwt.JWTParser;
import io.yike.gateway.GatewayProperties;
import io.yike.gateway.problem.Problem;
import io.yike.gateway.problem.ProblemException;
import io.yike.gateway.request.Failover;
import io.yike.gateway.request.IntendedService;
import io.yike.gateway.request.ServiceConnections;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/// Ends sign-ins at identity-service. They last a month, so a logout from a web app must end them too.
@Component
class SignIns {

    private static final Logger log = LoggerFactory.getLogger(SignIns.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Failover instances;
    private final Duration retryAfter;
    private final WebClient http;

    SignIns(GatewayProperties gateway, SessionProperties properties) {
        this.instances = new Failover(
                properties.tokenUri() == null
                        ? gateway.services().getOrDefault("identity-service", List.of())
                        : List.of());
        this.retryAfter = gateway.retryAfter();
        this.http = WebClient.builder()
                .clientConnector(ServiceConnections.connector(TIMEOUT))
                .defaultHeader(IntendedService.HEADER, "identity-service")
                .build();
    }

    /// Ends the sign-in from which the session came.
    ///
    /// @param everywhere true for all browsers, false for the session's browser only
    /// @return false with an external issuer, or if identity-service does not know the user or the sign-in
    Mono<Boolean> end(Session session, boolean everywhere) {
        String signIn = everywhere ? "" : signIn(session);
        if (signIn == null) {
            return Mono.just(false);
        }
        String path = "/v1/users/" + session.subject() + "/sign-ins" + signIn;
        return instances
                .sendAtMostOnce(instance -> delete(instance.resolve(path), session))
                .defaultIfEmpty(false)
                .onErrorMap(failure -> {
                    log.warn("Ending a sign-in failed: {}", failure.toString());
                    return new ProblemException(Problem.unavailable(retryAfter));
                });
    }

    private Mono<Boolean> delete(URI url, Session session) {
        return http.delete()
                .uri(url)
                .headers(headers -> headers.setBearerAuth(session.accessToken()))
                .exchangeToMono(response -> response.releaseBody().then(hasEnded(response.statusCode())));
    }

    private static Mono<Boolean> hasEnded(HttpStatusCode status) {
        return status.is2xxSuccessful() || status.value() == HttpStatus.NOT_FOUND.value()
                ? Mono.just(status.is2xxSuccessful())
                : Mono.error(new IllegalStateException("identity-service returned " + status));
    }

    /// Returns the path segment for the token's `sid` claim; null if it has none.
    private static @Nullable String signIn(Session session) {
        try {
            String name =
                    JWTParser.parse(session.accessToken()).getJWTClaimsSet().getStringClaim("sid");
            return name == null ? null : "/" + name;
        } catch (ParseException unreadable) {
            log.debug("Cannot read the sign-in id from the token", unreadable);
            return null;
        }
    }
}
