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
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.publishing.PartyAccess;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.TypeFilter;
import io.yike.webhook.subscribing.domain.Endpoint;
import io.yike.webhook.subscribing.domain.Endpoint.Decision;
import io.yike.webhook.subscribing.domain.Endpoint.Target;
import io.yike.webhook.subscribing.domain.EndpointRefusal;
import io.yike.webhook.subscribing.domain.EndpointUrl;
import io.yike.webhook.subscribing.domain.EndpointUrl.Parsed;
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

    /// The stored response of a secret rotation, for repeated requests. It has the secret's number, but not the secret.
    private record StoredRotation(UUID endpointId, int number, Instant formerEndAt) {}

    @Override
    public ResponseEntity<EndpointWithSecretJson> createEndpoint(String idempotencyKey, NewEndpointJson request) {
        Caller caller = currentCaller.get();
        PartyAccess.requireOwner(caller);
        Party party = PartyAccess.owner(caller, request.getParty());
        Target target = target(request.getUrl(), request.getTypes(), request.getDescription());
        ResponseEntity<EndpointJson> stored =
                idempotency.once("createEndpoint", idempotencyKey, request, EndpointJson.class, () -> {
                    Endpoint endpoint = changeEndpoint
                            .create(party, target, caller.clientId())
                            .orElseThrow(EndpointsController::tooManyEndpoints);
                    return ResponseEntity.created(URI.create("/v1/webhook-endpoints/" + endpoint.id()))
                            .eTag(EntityTag.of(endpoint.version()))
                            .body(wire(endpoint));
                });
        EndpointJson body = Objects.requireNonNull(stored.getBody());
        return ResponseEntity.status(stored.getStatusCode())
                .headers(stored.getHeaders())
                .cacheControl(CacheControl.noStore())
                .body(new EndpointWithSecretJson(body, secret(body.getEndpointId(), 1)));
    }

    @Override
    public ResponseEntity<EndpointPageJson> listEndpoints(
            @Nullable String party, @Nullable EndpointStateJson state, @Nullable String cursor, Integer limit) {
        Caller caller = currentCaller.get();
        PartyAccess.requireOwner(caller);
        Set<Party> parties = PartyAccess.listableParties(caller, party);
        Cursor after = Page.after(cursor);
        Page<Endpoint> page = Page.of(
                limit,
                pageSize -> endpoints.list(
                        parties, state == null ? null : state.getValue(), after == null ? null : after.id(), pageSize),
                endpoint -> new Cursor(endpoint.createdAt(), endpoint.id()));
        return ResponseEntity.ok(new EndpointPageJson(wire(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<EndpointJson> getEndpoint(UUID endpointId) {
        return toResponse(requireReadableEndpoint(endpointId));
    }

    @Override
    public ResponseEntity<EndpointJson> editEndpoint(String ifMatch, UUID endpointId, EndpointEditJson edit) {
        Endpoint before = requireOwnEndpoint(endpointId);
        Target target = target(edit.getUrl(), edit.getTypes(), edit.getDescription());
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw stale();
        }
        FixedFields.requireUnchanged(toResponse(before).getBody(), "party");
        return toResponse(
                changeEndpoint.edit(endpointId, before.version(), target).orElseThrow(EndpointsController::stale));
    }

    @Override
    public ResponseEntity<Void> deleteEndpoint(UUID endpointId) {
        Endpoint endpoint = requireReadableEndpoint(endpointId);
        if (!changeEndpoint.delete(endpoint.id())) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<EndpointJson> pauseEndpoint(UUID endpointId) {
        Endpoint endpoint = requireReadableEndpoint(endpointId);
        return toResponse(endpointOrThrow(changeEndpoint.pause(endpoint.id())));
    }

    @Override
    public ResponseEntity<EndpointJson> resumeEndpoint(UUID endpointId) {
        Endpoint endpoint = requireReadableEndpoint(endpointId);
        return toResponse(endpointOrThrow(changeEndpoint.resume(endpoint.id())));
    }

    @Override
    public ResponseEntity<RotatedSecretJson> rotateSecret(
            String idempotencyKey, UUID endpointId, RotationJson rotation) {
        Endpoint endpoint = requireOwnEndpoint(endpointId);
        Duration overlap = Duration.ofSeconds(Objects.requireNonNullElse(rotation.getOverlapSeconds(), 86_400));
        StoredRotation stored = Objects.requireNonNull(idempotency
                .once("rotateSecret", idempotencyKey, List.of(endpointId, rotation), StoredRotation.class, () -> {
                    Endpoint rotated = endpointOrThrow(changeEndpoint.rotate(endpoint.id(), overlap));
                    return ResponseEntity.status(HttpStatus.CREATED)
                            .body(new StoredRotation(
                                    rotated.id(),
                                    rotated.newestSecret().number(),
                                    rotated.newestSecret().createdAt().plus(overlap)));
                })
                .getBody());
        return ResponseEntity.status(HttpStatus.CREATED)
                .cacheControl(CacheControl.noStore())
                .body(new RotatedSecretJson(
                        stored.endpointId(),
                        stored.number(),
                        secret(stored.endpointId(), stored.number()),
                        WireValues.time(stored.formerEndAt())));
    }

    @Override
    public ResponseEntity<EndpointTestJson> testEndpoint(String idempotencyKey, UUID endpointId) {
        Endpoint endpoint = requireOwnEndpoint(endpointId);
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

    private static Endpoint endpointOrThrow(Optional<Decision> decision) {
        return switch (decision.orElseThrow(() -> new ProblemException(Problem.notFound()))) {
            case Decision.Changed(Endpoint endpoint) -> endpoint;
            case Decision.Ignored(Endpoint endpoint) -> endpoint;
            case Decision.Denied(EndpointRefusal refusal) -> throw refused(refusal);
        };
    }

    private static ProblemException refused(EndpointRefusal refusal) {
        return new ProblemException(Problem.conflict(
                WireValues.wireValue(refusal),
                switch (refusal) {
                    case ENDPOINT_DISABLED -> "The endpoint is disabled";
                    case TOO_MANY_SECRETS -> "The endpoint has too many valid secrets";
                }));
    }

    private Target target(String url, List<String> patterns, @Nullable String description) {
        TypeFilter types = new TypeFilter(patterns);
        types.findUnknown().ifPresent(index -> {
            throw PartyAccess.refused("unknown_event_type", "Unknown event type", "types[" + index + "]");
        });
        return new Target(
                switch (EndpointUrl.parse(url, rules)) {
                    case Parsed.Good(EndpointUrl good) -> good;
                    case Parsed.Bad(EndpointUrl.UrlFault why) ->
                        throw PartyAccess.refused(WireValues.wireValue(why), title(why), "url");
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

    private Endpoint requireReadableEndpoint(UUID endpointId) {
        Caller caller = currentCaller.get();
        PartyAccess.requireOwner(caller);
        return endpoints
                .find(endpointId)
                .filter(endpoint -> PartyAccess.mayRead(caller, endpoint.party()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Endpoint requireOwnEndpoint(UUID endpointId) {
        Caller caller = currentCaller.get();
        PartyAccess.requireOwner(caller);
        return endpoints
                .find(endpointId)
                .filter(endpoint -> PartyAccess.ownParties(caller).contains(endpoint.party()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private ResponseEntity<EndpointJson> toResponse(Endpoint endpoint) {
        return ResponseEntity.ok().eTag(EntityTag.of(endpoint.version())).body(wire(endpoint));
    }

    private EndpointJson wire(Endpoint endpoint) {
        return wire(List.of(endpoint)).getFirst();
    }

    private List<EndpointJson> wire(List<Endpoint> endpointList) {
        Map<UUID, Instant> failingSinceById =
                endpoints.failingSince(endpointList.stream().map(Endpoint::id).toList());
        Instant now = clock.instant();
        return endpointList.stream()
                .map(endpoint -> EndpointWire.endpoint(
                        endpoint, failingSinceById.get(endpoint.id()), endpoint.validSecrets(now)))
                .toList();
    }

    private String secret(UUID endpointId, int number) {
        return "whsec_" + Base64.getEncoder().encodeToString(seed.key(endpointId, number));
    }

    private static ProblemException stale() {
        return new ProblemException(Problem.stale("resource"));
    }

    private static ProblemException tooManyEndpoints() {
        return new ProblemException(
                Problem.conflict("too_many_endpoints", "The party has the maximum number of endpoints"));
    }
}
