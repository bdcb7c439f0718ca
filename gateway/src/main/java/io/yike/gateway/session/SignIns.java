package io.yike.gateway.session;

import com.nimbusds.jwt.JWTParser;
import io.yike.gateway.GatewayProperties;
import io.yike.gateway.problem.Problem;
import io.yike.gateway.problem.ProblemException;
import java.net.ConnectException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/// Logins at identity-service. They live for a month, and whoever logs out of a page means them too.
@Component
class SignIns {

    private static final Logger log = LoggerFactory.getLogger(SignIns.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final List<URI> instances;
    private final Duration retryAfter;
    private final WebClient http;

    SignIns(GatewayProperties gateway, SessionProperties properties) {
        this.instances = properties.tokenUri() == null
                ? gateway.services().getOrDefault("identity-service", List.of())
                : List.of();
        this.retryAfter = gateway.retryAfter();
        this.http = WebClient.builder()
                .clientConnector(
                        new ReactorClientHttpConnector(HttpClient.create().responseTimeout(PATIENCE)))
                .build();
    }

    /// Ends the login that the session came from.
    ///
    /// @param everywhere in all browsers; else in the one that the session came from
    /// @return false where people log in elsewhere, or an earlier release answers that cannot end one alone
    Mono<Boolean> end(Session session, boolean everywhere) {
        String signIn = everywhere ? "" : signIn(session);
        if (instances.isEmpty() || signIn == null) {
            return Mono.just(false);
        }
        return ask("/v1/users/" + session.subject() + "/sign-ins" + signIn, session, 0)
                .onErrorMap(failure -> {
                    log.warn("Ending a sign-in failed: {}", failure.toString());
                    return new ProblemException(Problem.unavailable(retryAfter));
                });
    }

    private Mono<Boolean> ask(String path, Session session, int instance) {
        return http.delete()
                .uri(instances.get(instance).resolve(path))
                .headers(headers -> headers.setBearerAuth(session.accessToken()))
                .exchangeToMono(answer -> answer.releaseBody().then(hasEnded(answer.statusCode())))
                .onErrorResume(
                        WebClientRequestException.class,
                        failure -> failure.getCause() instanceof ConnectException && instance + 1 < instances.size()
                                ? ask(path, session, instance + 1)
                                : Mono.error(failure));
    }

    private static Mono<Boolean> hasEnded(HttpStatusCode status) {
        return status.is2xxSuccessful() || status.value() == HttpStatus.NOT_FOUND.value()
                ? Mono.just(status.is2xxSuccessful())
                : Mono.error(new IllegalStateException("identity-service returned " + status));
    }

    /// As its token says; null for one that an earlier release gave.
    private static @Nullable String signIn(Session session) {
        try {
            String name =
                    JWTParser.parse(session.accessToken()).getJWTClaimsSet().getStringClaim("sid");
            return name == null ? null : "/" + name;
        } catch (ParseException notOurs) {
            log.debug("Cannot read the sign-in id from the token", notOurs);
            return null;
        }
    }
}
