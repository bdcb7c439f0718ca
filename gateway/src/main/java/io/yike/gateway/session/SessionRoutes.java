package io.yike.gateway.session;

import static org.springframework.web.reactive.function.server.RouterFunctions.route;

import io.yike.facts.CityFacts;
import io.yike.gateway.city.HelpPhone;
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

/// Logging in by the issuer's login page (authorization code with PKCE), who is logged in, and logging out.
@Configuration(proxyBeanMethods = false)
class SessionRoutes {

    private static final Pattern CHECKOUT = Pattern.compile("/resident/(?:shop|round)/.*");

    /// A page of ours, and nothing that a browser takes for another host.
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
        return route().GET("/session", this::whoIsThis)
                .GET("/session/start", request -> limited(request, start(request)))
                .GET("/session/return", request -> limited(request, finish(request)))
                .POST(SessionFilter.END, this::end)
                .build();
    }

    private Mono<ServerResponse> limited(ServerRequest request, Mono<ServerResponse> answer) {
        return rateLimit.admitAnonymous(request.exchange()).then(answer);
    }

    /// The cookie lives on with each page that is opened.
    private Mono<ServerResponse> whoIsThis(ServerRequest request) {
        return request.principal()
                .cast(JwtAuthenticationToken.class)
                .switchIfEmpty(Mono.error(() -> new ProblemException(Problem.unauthenticated())))
                .flatMap(person -> {
                    ServerResponse.BodyBuilder answer = ServerResponse.ok().cacheControl(CacheControl.noStore());
                    Login login = SessionFilter.login(request.exchange());
                    if (login != null) {
                        answer.cookie(cookies.of(login.key()));
                    }
                    return answer.bodyValue(about(person.getToken(), login));
                });
    }

    private Map<String, Object> about(Jwt token, @Nullable Login login) {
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

    /// A browser that knows us by another name than the issuer does begins again under that one: cookies belong to
    /// names.
    private Mono<ServerResponse> start(ServerRequest request) {
        String page = request.queryParam("to")
                .filter(to -> PAGE.matcher(to).matches())
                .orElse("/");
        if (properties.clientSecret().isBlank()) {
            return Mono.error(new ProblemException(
                    new Problem(404, "not_found", "Login is disabled: the web apps have no client secret", null)));
        }
        boolean isKnownOtherwise =
                !Objects.equals(properties.publicUrl().getHost(), request.uri().getHost());
        if (isKnownOtherwise && request.queryParam("again").isEmpty()) {
            return goTo(UriComponentsBuilder.fromUri(properties.here("/session/start"))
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
                // At checkout, a resident logs in by verification code. Other issuers ignore the parameter.
                .queryParamIfPresent("login_method", Optional.of("code").filter(_ -> isCheckout))
                .encode()
                .build(properties.here("/session/return").toString());
        return ServerResponse.status(HttpStatus.SEE_OTHER)
                .location(login)
                .cookies(all -> cookies.tooManyLogins(request.headers().header(HttpHeaders.COOKIE))
                        .forEach(old -> all.add(old.getName(), old)))
                .cookie(cookies.ofLogin(state, verifier + "." + SessionKey.text(page.getBytes(StandardCharsets.UTF_8))))
                .build();
    }

    /// Who comes back a second time, by the back button, or too late, finds the first page, and there who they are.
    private Mono<ServerResponse> finish(ServerRequest request) {
        String state = request.queryParam("state")
                .filter(given -> STATE.matcher(given).matches())
                .orElse("");
        HttpCookie begun = request.cookies().getFirst(cookies.nameOfLogin(state));
        String code = request.queryParam("code").orElse("");
        String[] login = begun == null ? new String[0] : begun.getValue().split("\\.", -1);
        if (login.length != 2 || code.isEmpty()) {
            return goTo(properties.here("/"));
        }
        return issuer.logIn(code, login[0])
                .flatMap(session -> welcome(session, state, page(login[1])))
                .switchIfEmpty(Mono.defer(() -> goTo(properties.here(page(login[1])))));
    }

    private Mono<ServerResponse> welcome(Session session, String state, String page) {
        SessionKey key = SessionKey.next();
        return sessions.save(key, session)
                .then(ServerResponse.status(HttpStatus.SEE_OTHER)
                        .location(properties.here(page))
                        .cookie(cookies.of(key))
                        .cookie(cookies.withoutLogin(state))
                        .build());
    }

    /// The browser wrote it, so it is looked at again.
    private static String page(String encoded) {
        try {
            String page = new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
            return PAGE.matcher(page).matches() ? page : "/";
        } catch (IllegalArgumentException notOurs) {
            return "/";
        }
    }

    private static Mono<ServerResponse> goTo(URI page) {
        return ServerResponse.status(HttpStatus.SEE_OTHER).location(page).build();
    }

    /// The login at the issuer ends first: else the next one would ask for no password. So whoever is told that
    /// they are logged out, is.
    private Mono<ServerResponse> end(ServerRequest request) {
        Login login = SessionFilter.login(request.exchange());
        if (login == null) {
            return ended(properties.tokenUri() == null ? "/logout" : "/");
        }
        Session session = login.session();
        boolean everywhere = request.queryParam("everywhere").isPresent();
        return signIns.end(session, everywhere)
                .flatMap(hasEnded -> (everywhere
                                ? sessions.endAllOf(session.subject())
                                : sessions.end(login.key(), session))
                        .then(ended(hasEnded ? "/" : byTheBrowser(session))));
    }

    /// Where it ends its login at an issuer that we cannot ask to.
    private String byTheBrowser(Session session) {
        String idToken = session.idToken();
        return idToken == null
                ? "/"
                : UriComponentsBuilder.fromUri(properties.atIssuer("/connect/logout"))
                        .queryParam("id_token_hint", idToken)
                        .queryParam("post_logout_redirect_uri", "{page}")
                        .encode()
                        .buildAndExpand(properties.here("/"))
                        .toUriString();
    }

    private Mono<ServerResponse> ended(String next) {
        return ServerResponse.ok().cookie(cookies.none()).bodyValue(Map.of("next", next));
    }
}
