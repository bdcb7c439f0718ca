package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.trace.RequestIds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimValidator;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/// Tests that [AccessWalk] finds each kind of access-control bug. A fake identity-service has one bug at a time.
@Tag("extended")
class AccessWalkTest {

    private static final String MINE = UUID.randomUUID().toString();
    private static final String OTHERS = UUID.randomUUID().toString();

    private final Caller owner = Tokens.caller(Role.PLATFORM, "platform:" + MINE);
    private HttpServer server;
    private AccessBug bug = AccessBug.NONE;
    private int rows = 1;

    private enum AccessBug {
        NONE,
        TAKES_ANY_AUDIENCE,
        TAKES_EXPIRED_TOKENS,
        REQUIRES_NO_TOKEN,
        REQUIRES_NO_ROLE,
        TAKES_A_PARTY_FOR_A_ROLE,
        SHOWS_FOREIGN_RESOURCE,
        REVEALS_EXISTENCE,
        REFUSES_THE_OWNER,
        LISTS_FOREIGN_RESOURCES,
        LETS_A_FILTER_WIDEN,
        READS_EACH_ROW
    }

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void passesACorrectService() {
        assertThat(faultsOf("getOrganisation")).isEmpty();
        assertThat(faultsOf("listClients")).isEmpty();
    }

    @Test
    void findsMissingTokenValidation() {
        assertThat(faultsWith(AccessBug.REQUIRES_NO_TOKEN, "getOrganisation")).contains("anonymous");
        assertThat(faultsWith(AccessBug.TAKES_ANY_AUDIENCE, "getOrganisation"))
                .contains("wrong audience")
                .doesNotContain("expired", "forged");
        assertThat(faultsWith(AccessBug.TAKES_EXPIRED_TOKENS, "getOrganisation"))
                .contains("expired")
                .doesNotContain("forged");
    }

    @Test
    void findsAMissingRoleCheck() {
        assertThat(faultsWith(AccessBug.REQUIRES_NO_ROLE, "getOrganisation"))
                .contains("courier with the owner's parties: 200", "no role, with the owner's parties: 200");
        assertThat(faultsWith(AccessBug.TAKES_A_PARTY_FOR_A_ROLE, "getOrganisation"))
                .contains("fleet with the owner's parties: 200");
    }

    @Test
    void findsAccessToAnotherPartysResource() {
        assertThat(faultsWith(AccessBug.SHOWS_FOREIGN_RESOURCE, "getOrganisation"))
                .contains("another PLATFORM: 200");
        assertThat(faultsWith(AccessBug.REVEALS_EXISTENCE, "getOrganisation"))
                .contains("another's thing is answered 403 forbidden, one that does not exist 404 not_found");
    }

    @Test
    void findsThatTheOwnerIsRefused() {
        assertThat(faultsWith(AccessBug.REFUSES_THE_OWNER, "getOrganisation")).contains("the owner's own call: 404");
    }

    @Test
    void findsAListThatShowsTooMuch() {
        assertThat(faultsWith(AccessBug.LISTS_FOREIGN_RESOURCES, "listClients")).contains("another PLATFORM: 200");
        assertThat(faultsWith(AccessBug.LETS_A_FILTER_WIDEN, "listClients")).contains("another's organisationId");
    }

    @Test
    void requiresACallForEveryPermittedRoleAndId() {
        List<DynamicNode> tests = new AccessWalk(api())
                .on("getOrganisation")
                .as(Role.PLATFORM, () -> OwnersCall.by(owner).get("/v1/organisations/" + MINE))
                .tests();

        assertThatThrownBy(() -> test(tests, "getOrganisation", "everybody in its row calls")
                        .getExecutable()
                        .execute())
                .hasMessageContaining("OPERATOR");
        assertThatThrownBy(() -> test(tests, "createUser", "every id in it is tried with another's")
                        .getExecutable()
                        .execute())
                .hasMessageContaining("organisationId");
    }

    @Test
    void findsAStatementForEachRowOfAList() {
        rows = 3;
        assertThat(listFaults()).isEmpty();

        bug = AccessBug.READS_EACH_ROW;
        assertThat(listFaults()).contains("repeats for 3 rows", "select a client");
    }

    @Test
    void requiresAListWithSeveralRows() {
        assertThat(listFaults()).contains("the most rows of listClients");
    }

    private String listFaults() {
        return faultsOf("no list's statements grow with its rows", "listClients");
    }

    private String faultsWith(AccessBug planted, String operationId) {
        bug = planted;
        return faultsOf(operationId);
    }

    /// Runs the access test of one operation, and returns its failure message or an empty string.
    private String faultsOf(String operationId) {
        return faultsOf(operationId, "PLATFORM");
    }

    private String faultsOf(String container, String name) {
        List<DynamicNode> tests = new AccessWalk(api())
                .on("getOrganisation")
                .as(Role.PLATFORM, () -> OwnersCall.by(owner).get("/v1/organisations/" + MINE))
                .on("listClients")
                .as(
                        Role.PLATFORM,
                        () -> OwnersCall.by(owner)
                                .get("/v1/clients?organisationId=" + MINE)
                                .shows("client-of-mine")
                                .naming("organisationId", OTHERS, "client-of-others"))
                .tests();
        try {
            test(tests, container, name).getExecutable().execute();
            return "";
        } catch (Throwable found) {
            return String.valueOf(found.getMessage());
        }
    }

    private static DynamicTest test(List<DynamicNode> tests, String operationId, String name) {
        return tests.stream()
                .filter(node -> node.getDisplayName().equals(operationId))
                .flatMap(node -> ((DynamicContainer) node).getChildren())
                .filter(node -> node.getDisplayName().equals(name))
                .map(DynamicTest.class::cast)
                .findFirst()
                .orElseThrow();
    }

    private ApiClient api() {
        return ApiClient.of(
                "identity-service",
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = String.valueOf(exchange.getRequestURI().getPath());
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        Optional<Jwt> token = token(exchange);
        if (token.isEmpty() && bug != AccessBug.REQUIRES_NO_TOKEN) {
            problem(exchange, 401, "unauthenticated");
            return;
        }
        List<String> roles = token.map(jwt -> jwt.getClaimAsStringList("roles")).orElse(List.of("platform"));
        List<String> parties =
                token.map(jwt -> jwt.getClaimAsStringList("parties")).orElse(List.of("platform:" + MINE));
        boolean hasRole = Stream.of("platform", "chain", "fleet", "operator").anyMatch(roles::contains);
        if (!hasRole && bug != AccessBug.REQUIRES_NO_ROLE) {
            problem(exchange, 403, "forbidden");
            return;
        }
        boolean isOwner = parties.contains("platform:" + MINE)
                && (roles.contains("platform")
                        || bug == AccessBug.TAKES_A_PARTY_FOR_A_ROLE
                        || bug == AccessBug.REQUIRES_NO_ROLE);
        if (path.endsWith("/clients")) {
            boolean widened = bug == AccessBug.LETS_A_FILTER_WIDEN && query.contains(OTHERS);
            boolean shown = isOwner || bug == AccessBug.LISTS_FOREIGN_RESOURCES;
            try (var _ = MDC.putCloseable(
                    RequestIds.MDC_KEY, exchange.getRequestHeaders().getFirst(RequestIds.HEADER))) {
                var jdbc = new RequestStatements(JdbcClient.create(new SimpleDriverDataSource()));
                for (int i = 0; i < (bug == AccessBug.READS_EACH_ROW ? rows : 1); i++) {
                    var _ = jdbc.sql("select a client");
                }
            }
            json(exchange, 200, clients(widened ? "client-of-others" : shown ? "client-of-mine" : null));
            return;
        }
        boolean exists = path.endsWith(MINE) && bug != AccessBug.REFUSES_THE_OWNER;
        if (exists && (isOwner || bug == AccessBug.SHOWS_FOREIGN_RESOURCE)) {
            json(exchange, 200, organisation());
        } else if (exists && bug == AccessBug.REVEALS_EXISTENCE) {
            problem(exchange, 403, "forbidden");
        } else {
            problem(exchange, 404, "not_found");
        }
    }

    private Optional<Jwt> token(HttpExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        if (header == null) {
            return Optional.empty();
        }
        NimbusJwtDecoder decoder = NimbusJwtDecoder.withJwkSetUri(Tokens.get().issuer() + "/oauth2/jwks")
                .build();
        JwtClaimValidator<List<String>> audience =
                new JwtClaimValidator<>("aud", aud -> bug == AccessBug.TAKES_ANY_AUDIENCE || aud.contains("yike"));
        List<OAuth2TokenValidator<Jwt>> validators = new ArrayList<>(
                List.of(audience, new JwtIssuerValidator(Tokens.get().issuer())));
        if (bug != AccessBug.TAKES_EXPIRED_TOKENS) {
            validators.add(new JwtTimestampValidator());
        }
        decoder.setJwtValidator(new DelegatingOAuth2TokenValidator<>(validators));
        try {
            return Optional.of(decoder.decode(header.substring("Bearer ".length())));
        } catch (JwtException invalid) {
            return Optional.empty();
        }
    }

    private static String organisation() {
        return """
                {"id": "%1$s", "kind": "platform", "name": "Nearby Market", "party": "platform:%1$s", "parties": [],
                 "createdAt": "2026-11-23T08:00:00Z"}""".formatted(MINE);
    }

    private String clients(@Nullable String clientId) {
        String client = """
                {"clientId": "%s", "name": "Orders", "public": false, "disabled": false, "roles": [],
                 "parties": [], "redirectUris": [], "createdAt": "2026-11-23T08:00:00Z"}""".formatted(clientId);
        return "{\"items\": " + Collections.nCopies(clientId == null ? 0 : rows, client) + "}";
    }

    private static void problem(HttpExchange exchange, int status, String code) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
        send(exchange, status, """
                {"type": "urn:yike:problem:%s", "title": "No", "status": %s, "code": "%s"}""".formatted(code, status, code));
    }

    private static void json(HttpExchange exchange, int status, String body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        send(exchange, status, body);
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        try (exchange) {
            exchange.getResponseBody().write(bytes);
        }
    }
}
