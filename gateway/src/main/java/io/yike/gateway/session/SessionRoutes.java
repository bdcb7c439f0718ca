package io.yike.gateway.session;

import static org.springframework.web.reactive.function.server.RouterFunctions.route;

import io.yike.facts.CityFacts;
import io.yike.gateway.brand.HelpPhone;
import io.yike.gateway.problem.Problem;
import io.yike.gateway.problem.ProblemException;
import io.yike.gateway.routing.RateLimit;
import io.yike.gateway.session.SessionFilter.Login;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Mono;

/// The routes under `/session`: login at the issuer (authorization code with PKCE), the current user, and logout.
@Configuration(proxyBeanMethods = false)
class SessionRoutes {

    private static final Pattern CHECKOUT = Pattern.compile("/resident/(?:shop|round|festival|borrow|away)/.*");

    /// Matches a local path, and nothing that a browser could read as another host.
    private static final Pattern PAGE = Pattern.compile("/(?!/)(?:[A-Za-z0-9/_.?=&~+:,-]|%[0-9A-Fa-f]{2}){0,500}");

    private static final Pattern STATE = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final SessionProperties properties;
    private final SessionCookies cookies;
    private final Sessions sessions;
    private final Issuer issuer;
    private final SignIns signIns;
    private final RateLimit rateLimit;
    private final CityFacts city;
    private final HelpPhone helpPhone;

    SessionRoutes(
            SessionProperties properties,
            SessionCookies cookies,
            Sessions sessions,
            Issuer issuer,
            SignIns signIns,
            RateLimit rateLimit,
            CityFacts city,
            HelpPhone helpPhone) {
        this.properties = properties;
        this.cookies = cookies;
        this.sessions = sessions;
        this.issuer = issuer;
        this.signIns = signIns;
        this.rateLimit = rateLimit;
        this.city = city;
        this.helpPhone = helpPhone;
    }

    @Bean
    RouterFunction<ServerResponse> sessionRoute() {
        return route().GET("/session", this::currentUser)
                .GET("/session/start", request -> rateLimited(request, start(request)))
                .GET("/session/return", request -> rateLimited(request, finish(request)))
                .POST(SessionFilter.END, this::end)
                .build();
    }

    private Mono<ServerResponse> rateLimited(ServerRequest request, Mono<ServerResponse> response) {
        return rateLimit.admitAnonymous(request.exchange()).then(response);
    }

    /// Describes the current user, and renews the cookie. Each page calls this when it opens.
    private Mono<ServerResponse> currentUser(ServerRequest request) {
        return request.principal()
                .cast(JwtAuthenticationToken.class)
                .switchIfEmpty(Mono.error(() -> new ProblemException(Problem.unauthenticated())))
                .flatMap(person -> {
                    ServerResponse.BodyBuilder response = ServerResponse.ok().cacheControl(CacheControl.noStore());
                    Login login = SessionFilter.login(request.exchange());
                    if (login != null) {
                        response.cookie(cookies.of(login.key()));
                    }
                    return response.bodyValue(describe(person.getToken(), login));
                });
    }

    private Map<String, Object> describe(Jwt token, @Nullable Login login) {
        Map<String, Object> person = new LinkedHashMap<>();
        person.put("subject", String.valueOf(token.getSubject()));
        if (login != null && login.session().name() != null) {
            person.put("name", login.session().name());
        }
        person.put("roles", claim(token, "roles"));
        person.put("parties", claim(token, "parties"));
        person.put("timeZone", city.zone().getId());
        if (!properties.cardToken().isEmpty()) {
            person.put("cardToken", properties.cardToken());
        }
        person.put("ways", properties.checkoutWays());
        person.put("ownWays", properties.ownWays());
        helpPhone.lastKnown().ifPresent(phone -> person.put("helpPhone", phone));
        return person;
    }

    private static List<String> claim(Jwt token, String name) {
        List<String> values = token.getClaimAsStringList(name);
        return values == null ? List.of() : values;
    }

    /// Starts a login. A browser that used another host name is first redirected to the public URL, because cookies are
    /// bound to host names.
    private Mono<ServerResponse> start(ServerRequest request) {
        String page = request.queryParam("to")
                .filter(to -> PAGE.matcher(to).matches())
                .orElse("/");
        if (properties.clientSecret().isBlank()) {
            return Mono.error(new ProblemException(
                    new Problem(404, "not_found", "Login is disabled: the web apps have no client secret", null)));
        }
        boolean isOtherHost =
                !Objects.equals(properties.publicUrl().getHost(), request.uri().getHost());
        if (isOtherHost && request.queryParam("again").isEmpty()) {
            return redirect(UriComponentsBuilder.fromUri(properties.atGateway("/session/start"))
                    .queryParam("again", "1")
                    .queryParam("to", "{page}")
                    .encode()
                    .build(page));
        }
        String state = SessionKey.randomText();
        String verifier = SessionKey.randomText();
        boolean isCheckout = CHECKOUT.matcher(page).matches();
        URI login = UriComponentsBuilder.fromUri(properties.atIssuer("/oauth2/authorize"))
                .queryParam("response_type", "code")
                .queryParam("client_id", properties.clientId())
                .queryParam("scope", "openid profile")
                .queryParam("redirect_uri", "{return}")
                .queryParam("state", state)
                .queryParam("code_challenge_method", "S256")
                .queryParam("code_challenge", SessionKey.text(SessionKey.digest(verifier)))
                // At checkout, ask identity-service for a login by verification code. External issuers
                // ignore this parameter.
                .queryParamIfPresent("login_method", Optional.of("code").filter(_ -> isCheckout))
                .encode()
                .build(properties.atGateway("/session/return").toString());
        return ServerResponse.status(HttpStatus.SEE_OTHER)
                .location(login)
                .cookies(all -> cookies.expireOldestLogins(request.headers().header(HttpHeaders.COOKIE))
                        .forEach(old -> all.add(old.getName(), old)))
                .cookie(cookies.ofLogin(state, verifier + "." + SessionKey.text(page.getBytes(StandardCharsets.UTF_8))))
                .build();
    }

    /// Completes a login. A repeated or late return, such as by the back button, is redirected to the home page, which
    /// shows whether the user is logged in.
    private Mono<ServerResponse> finish(ServerRequest request) {
        String state = request.queryParam("state")
                .filter(given -> STATE.matcher(given).matches())
                .orElse("");
        HttpCookie loginCookie = request.cookies().getFirst(cookies.nameOfLogin(state));
        String code = request.queryParam("code").orElse("");
        String[] login =
                loginCookie == null ? new String[0] : loginCookie.getValue().split("\\.", -1);
        if (login.length != 2 || code.isEmpty()) {
            return redirect(properties.atGateway("/"));
        }
        return issuer.logIn(code, login[0])
                .flatMap(session -> startSession(session, state, page(login[1])))
                .switchIfEmpty(Mono.defer(() -> redirect(properties.atGateway(page(login[1])))));
    }

    private Mono<ServerResponse> startSession(Session session, String state, String page) {
        SessionKey key = SessionKey.next();
        return sessions.save(key, session)
                .then(ServerResponse.status(HttpStatus.SEE_OTHER)
                        .location(properties.atGateway(page))
                        .cookie(cookies.of(key))
                        .cookie(cookies.withoutLogin(state))
                        .build());
    }

    /// Decodes the path to open after the login. It is validated again, because it comes from a cookie.
    private static String page(String encoded) {
        try {
            String page = new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
            return PAGE.matcher(page).matches() ? page : "/";
        } catch (IllegalArgumentException notBase64) {
            return "/";
        }
    }

    private static Mono<ServerResponse> redirect(URI page) {
        return ServerResponse.status(HttpStatus.SEE_OTHER).location(page).build();
    }

    /// Logs out. The sign-in at the issuer ends first, because otherwise the next login would need no password. A
    /// successful response therefore means a complete logout.
    private Mono<ServerResponse> end(ServerRequest request) {
        Login login = SessionFilter.login(request.exchange());
        if (login == null) {
            return logoutResponse(properties.tokenUri() == null ? "/logout" : "/");
        }
        Session session = login.session();
        boolean everywhere = request.queryParam("everywhere").isPresent();
        return signIns.end(session, everywhere)
                .flatMap(hasEnded -> (everywhere
                                ? sessions.endAllOf(session.subject())
                                : sessions.end(login.key(), session))
                        .then(logoutResponse(hasEnded ? "/" : issuerLogoutUrl(session))));
    }

    /// Returns the URL at which the browser ends its login, for an issuer at which the gateway cannot end it.
    private String issuerLogoutUrl(Session session) {
        String idToken = session.idToken();
        return idToken == null
                ? "/"
                : UriComponentsBuilder.fromUri(properties.atIssuer("/connect/logout"))
                        .queryParam("id_token_hint", idToken)
                        .queryParam("post_logout_redirect_uri", "{page}")
                        .encode()
                        .buildAndExpand(properties.atGateway("/"))
                        .toUriString();
    }

    private Mono<ServerResponse> logoutResponse(String next) {
        return ServerResponse.ok().cookie(cookies.expired()).bodyValue(Map.of("next", next));
    }
}
