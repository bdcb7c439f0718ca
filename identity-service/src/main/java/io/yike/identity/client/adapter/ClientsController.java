package io.yike.identity.client.adapter;

import io.yike.contracts.identity.api.ClientsApi;
import io.yike.contracts.identity.model.ClientEditJson;
import io.yike.contracts.identity.model.ClientJson;
import io.yike.contracts.identity.model.ClientPageJson;
import io.yike.contracts.identity.model.ClientSecretJson;
import io.yike.contracts.identity.model.ClientWithSecretJson;
import io.yike.contracts.identity.model.NewClientJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.identity.client.Clients;
import io.yike.identity.client.CreateClient;
import io.yike.identity.client.CreateClient.NewClient;
import io.yike.identity.client.EditClient;
import io.yike.identity.client.RotateSecret;
import io.yike.identity.client.domain.Client;
import io.yike.identity.client.domain.CreateClientResult;
import io.yike.identity.client.domain.EditClientResult;
import io.yike.identity.client.domain.RotateSecretResult;
import io.yike.identity.membership.SubjectAccess;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.organisation.RegisteredParties;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import io.yike.identity.secret.SecretSeed;
import io.yike.identity.wire.Versions;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ClientsController implements ClientsApi {

    private final Authorities authorities;
    private final RegisteredParties registeredParties;
    private final SubjectAccess subjectAccess;
    private final Clients clients;
    private final CreateClient createClient;
    private final EditClient editClient;
    private final RotateSecret rotateSecret;
    private final SecretSeed seed;
    private final Idempotency idempotency;

    ClientsController(
            Authorities authorities,
            RegisteredParties registeredParties,
            SubjectAccess subjectAccess,
            Clients clients,
            CreateClient createClient,
            EditClient editClient,
            RotateSecret rotateSecret,
            SecretSeed seed,
            Idempotency idempotency) {
        this.authorities = authorities;
        this.registeredParties = registeredParties;
        this.subjectAccess = subjectAccess;
        this.clients = clients;
        this.createClient = createClient;
        this.editClient = editClient;
        this.rotateSecret = rotateSecret;
        this.seed = seed;
        this.idempotency = idempotency;
    }

    @Override
    public ResponseEntity<ClientWithSecretJson> createClient(String idempotencyKey, NewClientJson request) {
        Authority authority = registeredParties.extend(
                authorities.requireOperatorOrOwner(),
                requireList("parties", request.getParties()).stream()
                        .map(Party::parse)
                        .toList());
        // The stored response has no secret. The secret is derived again for each repeated request.
        ResponseEntity<ClientWithSecretJson> response = idempotency.once(
                "createClient",
                idempotencyKey,
                request,
                ClientWithSecretJson.class,
                () -> toCreationResponse(createClient.create(authority, toNewClient(request))));
        ClientWithSecretJson body = Objects.requireNonNull(response.getBody());
        return ResponseEntity.status(response.getStatusCode())
                .eTag(EntityTag.of(1))
                .cacheControl(CacheControl.noStore())
                .body(body.getPublic() ? body : body.clientSecret(seed.clientSecret(body.getClientId(), 1)));
    }

    @Override
    public ResponseEntity<ClientPageJson> listClients(
            @Nullable UUID organisationId, @Nullable String cursor, Integer limit) {
        List<UUID> visibleOrganisationIds = switch (authorities.requireOperatorOrOwner()) {
            case Authority.Operator() -> null;
            case Authority.Owner owner -> owner.ids();
            case Authority.None() -> List.of();
        };
        var page = Page.of(
                limit,
                pageSize -> clients.list(visibleOrganisationIds, organisationId, Page.after(cursor), pageSize),
                client -> new Cursor(
                        client.subject().createdAt(), client.subject().pageId()));
        return ResponseEntity.ok(new ClientPageJson()
                .items(page.items().stream().map(ClientsController::wire).toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<ClientJson> getClient(String clientId) {
        Authority authority = authorities.requireOperatorOrOwner();
        return toResponse(clients.find(clientId)
                .filter(client -> authority.mayAccess(client.organisationId()))
                .orElseThrow(() -> new ProblemException(Problem.notFound())));
    }

    @Override
    public ResponseEntity<ClientJson> editClient(String ifMatch, String clientId, ClientEditJson edit) {
        var client = getEditable(clientId);
        Versions.requireMatch(ifMatch, client.version());
        FixedFields.requireUnchanged(toResponse(client).getBody(), "public", "organisationId", "parties", "roles");
        return switch (editClient.edit(
                client,
                edit.getName(),
                edit.getDisabled(),
                requireList("redirectUris", edit.getRedirectUris()),
                requireList("postLogoutRedirectUris", edit.getPostLogoutRedirectUris()))) {
            case EditClientResult.Edited(var edited) -> toResponse(edited);
            case EditClientResult.EditRefusal(EditClientResult.EditFault fault, String field) ->
                throw switch (fault) {
                    case STALE -> Versions.stale();
                    case CONFIGURED -> new ProblemException(configuredClientProblem());
                    case REDIRECT_URIS_FIXED ->
                        unprocessable(
                                "redirect_uris_fixed",
                                "Whether a client logs users in cannot be changed after creation",
                                field,
                                "not_allowed");
                    case LOGOUT_WITHOUT_LOGIN -> logoutWithoutLogin(field);
                    case REDIRECT_URI_REFUSED -> redirectUriRefused(field);
                };
        };
    }

    /// The stored response of a secret rotation. It has the secret's number, but not the secret.
    private record StoredRotation(String clientId, int secretNumber) {}

    @Override
    public ResponseEntity<ClientSecretJson> rotateClientSecret(String idempotencyKey, String clientId) {
        var client = getEditable(clientId);
        StoredRotation stored = Objects.requireNonNull(idempotency
                .once(
                        "rotateClientSecret",
                        idempotencyKey,
                        clientId,
                        StoredRotation.class,
                        () -> toRotationResponse(clientId, rotateSecret.rotate(client)))
                .getBody());
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                .body(new ClientSecretJson(clientId, seed.clientSecret(stored.clientId(), stored.secretNumber())));
    }

    private Client getEditable(String clientId) {
        Authority authority = authorities.requireOperatorOrOwner();
        var client = clients.find(clientId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        subjectAccess.requireMayChange(authority, client.organisationId(), clientId);
        return client;
    }

    private static NewClient toNewClient(NewClientJson request) {
        return new NewClient(
                request.getName(),
                request.getOrganisationId(),
                requireList("roles", request.getRoles()).stream()
                        .map(role -> Role.valueOf(role.name()))
                        .toList(),
                requireList("parties", request.getParties()).stream()
                        .map(Party::parse)
                        .toList(),
                Boolean.TRUE.equals(request.getPublic()),
                requireList("redirectUris", request.getRedirectUris()),
                requireList("postLogoutRedirectUris", request.getPostLogoutRedirectUris()));
    }

    /// Rejects an explicit null for an optional list. An omitted list is already empty.
    private static <T> List<T> requireList(String field, @Nullable List<T> list) {
        if (list == null) {
            throw new ProblemException(Problem.malformed(field, "null", "must be a list"));
        }
        return list;
    }

    private static ResponseEntity<ClientWithSecretJson> toCreationResponse(CreateClientResult creation) {
        return switch (creation) {
            case CreateClientResult.Created(var client) ->
                ResponseEntity.status(HttpStatus.CREATED).body(wireForCreator(client));
            case CreateClientResult.CreationRefusal(CreateClientResult.CreationFault fault, String field) ->
                throw switch (fault) {
                    case NOT_ALLOWED_TO_GRANT -> new ProblemException(Problem.forbidden());
                    case ORGANISATION_UNKNOWN ->
                        unprocessable("organisation_unknown", "There is no such organisation", field, "unknown");
                    case ROLES_WITH_REDIRECT ->
                        unprocessable(
                                "roles_with_redirect",
                                "A client that logs users in has no roles of its own",
                                field,
                                "not_allowed");
                    case PUBLIC_WITHOUT_REDIRECT ->
                        unprocessable(
                                "public_without_redirect", "A public client needs a redirect URI", field, "required");
                    case LOGOUT_WITHOUT_LOGIN -> logoutWithoutLogin(field);
                    case REDIRECT_URI_REFUSED -> redirectUriRefused(field);
                };
        };
    }

    private static ResponseEntity<StoredRotation> toRotationResponse(String clientId, RotateSecretResult rotation) {
        return switch (rotation) {
            case RotateSecretResult.Rotated(int number) -> ResponseEntity.ok(new StoredRotation(clientId, number));
            case RotateSecretResult.RotationRefusal reason ->
                throw new ProblemException(
                        switch (reason) {
                            case CONFIGURED -> configuredClientProblem();
                            case PUBLIC -> Problem.conflict("client_is_public", "A public client has no secret");
                        });
        };
    }

    private static Problem configuredClientProblem() {
        return Problem.conflict("client_is_configured", "The client comes from the configuration");
    }

    private static ProblemException redirectUriRefused(String field) {
        return unprocessable("redirect_uri_refused", "The redirect URI is not allowed", field, "not_allowed");
    }

    private static ProblemException logoutWithoutLogin(String field) {
        return unprocessable(
                "logout_without_login", "A client without redirect URIs cannot log users in", field, "not_allowed");
    }

    private static ProblemException unprocessable(String code, String title, String field, String fault) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, fault, null)));
    }

    private static ResponseEntity<ClientJson> toResponse(Client client) {
        return ResponseEntity.ok().eTag(EntityTag.of(client.version())).body(wire(client));
    }

    private static ClientJson wire(Client client) {
        return new ClientJson(
                        client.id(),
                        client.name(),
                        client.isPublic(),
                        client.disabled(),
                        roles(client),
                        parties(client),
                        client.redirectUris(),
                        client.subject().createdAt().atOffset(ZoneOffset.UTC))
                .organisationId(client.organisationId())
                .postLogoutRedirectUris(client.postLogoutRedirectUris());
    }

    private static ClientWithSecretJson wireForCreator(Client client) {
        return new ClientWithSecretJson(
                        client.id(),
                        client.name(),
                        client.isPublic(),
                        client.disabled(),
                        roles(client),
                        parties(client),
                        client.redirectUris(),
                        client.subject().createdAt().atOffset(ZoneOffset.UTC))
                .organisationId(client.organisationId())
                .postLogoutRedirectUris(client.postLogoutRedirectUris());
    }

    private static List<RoleJson> roles(Client client) {
        return client.roles().stream()
                .map(role -> RoleJson.valueOf(role.name()))
                .toList();
    }

    private static List<String> parties(Client client) {
        return client.parties().stream().map(Party::toString).toList();
    }
}
