package io.yike.webhook.subscribing;

import io.yike.contracts.webhook.api.EndpointsApi;
import io.yike.contracts.webhook.model.EndpointEditJson;
import io.yike.contracts.webhook.model.EndpointJson;
import io.yike.contracts.webhook.model.EndpointPageJson;
import io.yike.contracts.webhook.model.EndpointStateJson;
import io.yike.contracts.webhook.model.EndpointTestJson;
import io.yike.contracts.webhook.model.EndpointWithSecretJson;
import io.yike.contracts.webhook.model.NewEndpointJson;
import io.yike.contracts.webhook.model.RotatedSecretJson;
import io.yike.contracts.webhook.model.RotationJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.Types;
import io.yike.webhook.subscribing.domain.Endpoint;
import io.yike.webhook.subscribing.domain.Endpoint.Decision;
import io.yike.webhook.subscribing.domain.Endpoint.Target;
import io.yike.webhook.subscribing.domain.EndpointRefusal;
import io.yike.webhook.subscribing.domain.EndpointUrl;
import io.yike.webhook.subscribing.domain.EndpointUrl.Parsed;
import io.yike.webhook.wire.Parties;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class EndpointsController implements EndpointsApi {

    private final Endpoints endpoints;
    private final ChangeEndpoint changeEndpoint;
    private final TestEndpoint testEndpoint;
    private final SecretSeed seed;
    private final EndpointUrl.Rules rules;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    EndpointsController(
            Endpoints endpoints,
            ChangeEndpoint changeEndpoint,
            TestEndpoint testEndpoint,
            SecretSeed seed,
            EndpointUrl.Rules rules,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.endpoints = endpoints;
        this.changeEndpoint = changeEndpoint;
        this.testEndpoint = testEndpoint;
        this.seed = seed;
        this.rules = rules;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    /// What is kept of a new endpoint, for a repetition: which it is, not its secret.
    private record Kept(UUID endpointId, int number, Instant formerEndAt) {}

    @Override
    public ResponseEntity<EndpointWithSecretJson> createEndpoint(String idempotencyKey, NewEndpointJson wanted) {
        Caller caller = currentCaller.get();
        Parties.requireOwner(caller);
        Party party = Parties.owner(caller, wanted.getParty());
        Target target = target(wanted.getUrl(), wanted.getTypes(), wanted.getDescription());
        ResponseEntity<EndpointJson> kept =
                idempotency.once("createEndpoint", idempotencyKey, wanted, EndpointJson.class, () -> {
                    Endpoint endpoint = changeEndpoint
                            .create(party, target, caller.clientId())
                            .orElseThrow(EndpointsController::tooManyEndpoints);
                    return ResponseEntity.created(URI.create("/v1/webhook-endpoints/" + endpoint.id()))
                            .eTag(EntityTag.of(endpoint.version()))
                            .body(wire(endpoint));
                });
        EndpointJson body = Objects.requireNonNull(kept.getBody());
        return ResponseEntity.status(kept.getStatusCode())
                .headers(kept.getHeaders())
                .cacheControl(CacheControl.noStore())
                .body(new EndpointWithSecretJson(body, secret(body.getEndpointId(), 1)));
    }

    @Override
    public ResponseEntity<EndpointPageJson> listEndpoints(
            @Nullable String party, @Nullable EndpointStateJson state, @Nullable String cursor, Integer limit) {
        Caller caller = currentCaller.get();
        Parties.requireOwner(caller);
        Set<Party> parties = Parties.listed(caller, party);
        Cursor after = Page.after(cursor);
        Page<Endpoint> page = Page.of(
                limit,
                most -> endpoints.list(
                        parties, state == null ? null : state.getValue(), after == null ? null : after.id(), most),
                endpoint -> new Cursor(endpoint.createdAt(), endpoint.id()));
        return ResponseEntity.ok(new EndpointPageJson(wire(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<EndpointJson> getEndpoint(UUID endpointId) {
        return answer(visible(endpointId));
    }

    @Override
    public ResponseEntity<EndpointJson> editEndpoint(String ifMatch, UUID endpointId, EndpointEditJson edit) {
        Endpoint before = own(endpointId);
        Target target = target(edit.getUrl(), edit.getTypes(), edit.getDescription());
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw stale();
        }
        return answer(
                changeEndpoint.edit(endpointId, before.version(), target).orElseThrow(EndpointsController::stale));
    }

    @Override
    public ResponseEntity<Void> deleteEndpoint(UUID endpointId) {
        Endpoint endpoint = visible(endpointId);
        if (!changeEndpoint.delete(endpoint.id())) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<EndpointJson> pauseEndpoint(UUID endpointId) {
        Endpoint endpoint = visible(endpointId);
        return answer(changed(changeEndpoint.pause(endpoint.id())));
    }

    @Override
    public ResponseEntity<EndpointJson> resumeEndpoint(UUID endpointId) {
        Endpoint endpoint = visible(endpointId);
        return answer(changed(changeEndpoint.resume(endpoint.id())));
    }

    @Override
    public ResponseEntity<RotatedSecretJson> rotateSecret(
            String idempotencyKey, UUID endpointId, RotationJson rotation) {
        Endpoint endpoint = own(endpointId);
        Duration overlap = Duration.ofSeconds(Objects.requireNonNullElse(rotation.getOverlapSeconds(), 86_400));
        Kept kept = Objects.requireNonNull(idempotency
                .once("rotateSecret", idempotencyKey, List.of(endpointId, rotation), Kept.class, () -> {
                    Endpoint rotated = changed(changeEndpoint.rotate(endpoint.id(), overlap));
                    return ResponseEntity.status(HttpStatus.CREATED)
                            .body(new Kept(
                                    rotated.id(),
                                    rotated.newest().number(),
                                    rotated.newest().createdAt().plus(overlap)));
                })
                .getBody());
        return ResponseEntity.status(HttpStatus.CREATED)
                .cacheControl(CacheControl.noStore())
                .body(new RotatedSecretJson(
                        kept.endpointId(),
                        kept.number(),
                        secret(kept.endpointId(), kept.number()),
                        WireValues.time(kept.formerEndAt())));
    }

    @Override
    public ResponseEntity<EndpointTestJson> testEndpoint(String idempotencyKey, UUID endpointId) {
        Endpoint endpoint = own(endpointId);
        return idempotency.once(
                "testEndpoint",
                idempotencyKey,
                endpointId,
                EndpointTestJson.class,
                () -> testEndpoint
                        .test(endpoint.id())
                        .map(eventId -> ResponseEntity.accepted().body(new EndpointTestJson(endpointId, eventId)))
                        .orElseThrow(() -> refused(EndpointRefusal.ENDPOINT_DISABLED)));
    }

    private static Endpoint changed(Optional<Decision> decision) {
        return switch (decision.orElseThrow(() -> new ProblemException(Problem.notFound()))) {
            case Decision.Changed(Endpoint endpoint) -> endpoint;
            case Decision.Ignored(Endpoint endpoint) -> endpoint;
            case Decision.Denied(EndpointRefusal refusal) -> throw refused(refusal);
        };
    }

    private static ProblemException refused(EndpointRefusal refusal) {
        return new ProblemException(Problem.conflict(
                WireValues.word(refusal),
                switch (refusal) {
                    case ENDPOINT_DISABLED -> "The endpoint is disabled";
                    case TOO_MANY_SECRETS -> "The endpoint has too many valid secrets";
                }));
    }

    private Target target(String url, List<String> patterns, @Nullable String description) {
        Types types = new Types(patterns);
        types.findUnknown().ifPresent(place -> {
            throw Parties.refused("unknown_event_type", "Unknown event type", "types[" + place + "]");
        });
        return new Target(
                switch (EndpointUrl.parse(url, rules)) {
                    case Parsed.Good(EndpointUrl good) -> good;
                    case Parsed.Bad(EndpointUrl.UrlFault why) ->
                        throw Parties.refused(WireValues.word(why), title(why), "url");
                },
                types,
                description);
    }

    private static String title(EndpointUrl.UrlFault why) {
        return switch (why) {
            case URL_MALFORMED -> "The URL is malformed";
            case URL_SCHEME_NOT_ALLOWED -> "The URL must use https";
            case URL_USER_INFO_NOT_ALLOWED -> "The URL must not contain a user name or password";
            case URL_FRAGMENT_NOT_ALLOWED -> "The URL must not contain a fragment";
            case URL_PORT_NOT_ALLOWED -> "The URL's port is not valid";
            case URL_HOST_NOT_ALLOWED -> "The URL's host is not allowed";
            case URL_ADDRESS_NOT_ALLOWED -> "The URL's address is not public";
        };
    }

    private Endpoint visible(UUID endpointId) {
        Caller caller = currentCaller.get();
        Parties.requireOwner(caller);
        return endpoints
                .find(endpointId)
                .filter(endpoint -> Parties.mayRead(caller, endpoint.party()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Endpoint own(UUID endpointId) {
        Caller caller = currentCaller.get();
        Parties.requireOwner(caller);
        return endpoints
                .find(endpointId)
                .filter(endpoint -> Parties.own(caller).contains(endpoint.party()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private ResponseEntity<EndpointJson> answer(Endpoint endpoint) {
        return ResponseEntity.ok().eTag(EntityTag.of(endpoint.version())).body(wire(endpoint));
    }

    private EndpointJson wire(Endpoint endpoint) {
        return wire(List.of(endpoint)).getFirst();
    }

    private List<EndpointJson> wire(List<Endpoint> many) {
        Map<UUID, Instant> failing =
                endpoints.failingSince(many.stream().map(Endpoint::id).toList());
        Instant now = clock.instant();
        return many.stream()
                .map(endpoint -> EndpointWire.endpoint(endpoint, failing.get(endpoint.id()), endpoint.signing(now)))
                .toList();
    }

    private String secret(UUID endpointId, int number) {
        return "whsec_" + Base64.getEncoder().encodeToString(seed.key(endpointId, number));
    }

    private static ProblemException stale() {
        return new ProblemException(
                new Problem(412, "stale", "The resource has changed since it was read", null, List.of(), null));
    }

    private static ProblemException tooManyEndpoints() {
        return new ProblemException(
                Problem.conflict("too_many_endpoints", "The party has the maximum number of endpoints"));
    }
}
