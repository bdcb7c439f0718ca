package io.yike.identity.user.adapter;

import io.yike.contracts.identity.api.UsersApi;
import io.yike.contracts.identity.model.NewPasswordJson;
import io.yike.contracts.identity.model.NewUserJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.contracts.identity.model.UserEditJson;
import io.yike.contracts.identity.model.UserJson;
import io.yike.contracts.identity.model.UserPageJson;
import io.yike.identity.contact.Contact;
import io.yike.identity.contact.StaffEmails;
import io.yike.identity.membership.SubjectAccess;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.secret.SecretSeed;
import io.yike.identity.user.CreateUser;
import io.yike.identity.user.EditUser;
import io.yike.identity.user.SetPassword;
import io.yike.identity.user.SignIns;
import io.yike.identity.user.Users;
import io.yike.identity.user.domain.Registration;
import io.yike.identity.user.domain.User;
import io.yike.identity.wire.Versions;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import jakarta.servlet.http.HttpServletRequest;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class UsersController implements UsersApi {

    private final Authorities authorities;
    private final StaffEmails staffEmails;
    private final CurrentCaller callers;
    private final SubjectAccess subjectAccess;
    private final Users users;
    private final CreateUser createUser;
    private final EditUser editUser;
    private final SetPassword setPassword;
    private final SignIns signIns;
    private final SecretSeed seed;
    private final Idempotency idempotency;
    private final HttpServletRequest request;

    UsersController(
            Authorities authorities,
            CurrentCaller callers,
            SubjectAccess subjectAccess,
            Users users,
            CreateUser createUser,
            EditUser editUser,
            SetPassword setPassword,
            SignIns signIns,
            SecretSeed seed,
            Idempotency idempotency,
            HttpServletRequest request,
            StaffEmails staffEmails) {
        this.authorities = authorities;
        this.callers = callers;
        this.subjectAccess = subjectAccess;
        this.users = users;
        this.createUser = createUser;
        this.editUser = editUser;
        this.setPassword = setPassword;
        this.signIns = signIns;
        this.seed = seed;
        this.idempotency = idempotency;
        this.request = request;
        this.staffEmails = staffEmails;
    }

    /// The form of the request that the idempotency check compares. It avoids storing a plain hash of the password.
    private record FingerprintedRequest(
            String username,
            String passwordFingerprint,
            @Nullable String displayName,
            @Nullable UUID organisationId) {}

    @Override
    public ResponseEntity<UserJson> createUser(String idempotencyKey, NewUserJson form) {
        Authority authority = authorities.requireOperatorOrOwner();
        FingerprintedRequest fingerprinted = new FingerprintedRequest(
                form.getUsername(),
                seed.fingerprint(form.getPassword()),
                form.getDisplayName(),
                form.getOrganisationId());
        ResponseEntity<UserJson> response = idempotency.once(
                "createUser",
                idempotencyKey,
                fingerprinted,
                UserJson.class,
                () -> toCreationResponse(createUser.create(
                        authority,
                        form.getUsername(),
                        form.getPassword(),
                        form.getDisplayName(),
                        form.getOrganisationId())));
        return ResponseEntity.status(response.getStatusCode())
                .eTag(EntityTag.of(1))
                .body(response.getBody());
    }

    @Override
    public ResponseEntity<UserPageJson> listUsers(
            @Nullable UUID organisationId,
            @Nullable String cursor,
            Integer limit,
            @Nullable String q,
            @Nullable RoleJson role) {
        Authority authority = authorities.requireOperatorOrOwner();
        // A user's roles outside an owner's organisation are not the owner's business.
        if (role != null && !(authority instanceof Authority.Operator)) {
            throw new ProblemException(Problem.forbidden());
        }
        String roleName = role == null ? null : role.getValue();
        List<UUID> visibleOrganisationIds = switch (authority) {
            case Authority.Operator() -> null;
            case Authority.Owner owner -> owner.ids();
            case Authority.None() -> List.of();
        };
        var page = Page.of(
                limit,
                pageSize ->
                        users.list(visibleOrganisationIds, organisationId, q, roleName, Page.after(cursor), pageSize),
                user -> new Cursor(user.subject().createdAt(), user.subject().pageId()));
        List<UserJson> items = page.items().stream().map(UsersController::wire).toList();
        addSummaries(authority, items);
        return ResponseEntity.ok(new UserPageJson().items(items).nextCursor(page.nextCursor()));
    }

    private void addSummaries(Authority authority, List<UserJson> bodies) {
        if (!(authority instanceof Authority.Operator)) {
            return;
        }
        Map<UUID, UserJson> byId = bodies.stream().collect(Collectors.toMap(UserJson::getId, body -> body));
        for (Users.Summary summary : users.listSummaries(List.copyOf(byId.keySet()))) {
            Contact contact = summary.contact();
            Objects.requireNonNull(byId.get(summary.id()))
                    .roles(summary.roles().stream().map(RoleJson::fromValue).toList())
                    .maskedContact(contact == null ? null : contact.masked());
        }
    }

    @Override
    public ResponseEntity<UserJson> getUser(UUID userId) {
        User user = users.find(userId)
                .filter(found -> isCaller(found) || authorities.current().mayAccess(found.organisationId()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        UserJson body = wire(user);
        addSummaries(authorities.current(), List.of(body));
        if (isCaller(user)) {
            body.phone(users.findPhone(userId).orElse(null))
                    .email(users.findEmail(userId).orElse(null))
                    .hasPassword(users.hasPassword(userId))
                    .language(users.languageOf(userId));
        }
        return ResponseEntity.ok().eTag(EntityTag.of(user.version())).body(body);
    }

    @Override
    public ResponseEntity<UserJson> editUser(String ifMatch, UUID userId, UserEditJson edit) {
        Authority authority = authorities.requireOperatorOrOwner();
        var user = users.find(userId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        subjectAccess.requireMayChange(
                authority, user.organisationId(), user.subject().id());
        Versions.requireMatch(ifMatch, user.version());
        FixedFields.requireUnchanged(toResponse(user).getBody(), "organisationId");
        try {
            return toResponse(editUser.edit(user, edit.getUsername(), edit.getDisplayName(), edit.getDisabled())
                    .orElseThrow(Versions::stale));
        } catch (DuplicateKeyException nameTaken) {
            throw new ProblemException(usernameTaken());
        }
    }

    @Override
    public ResponseEntity<Void> endSignIns(UUID userId) {
        boolean isSelf = callers.get().subject().equals(userId.toString());
        Authority authority = isSelf ? authorities.current() : authorities.requireOperatorOrOwner();
        var user = users.find(userId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        if (!isSelf) {
            subjectAccess.requireMayChange(
                    authority, user.organisationId(), user.subject().id());
        }
        signIns.end(userId);
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> endSignIn(UUID userId, UUID signInId) {
        if (!callers.get().subject().equals(userId.toString())) {
            throw new ProblemException(Problem.notFound());
        }
        signIns.end(userId, signInId);
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> setPassword(UUID userId, NewPasswordJson form) {
        boolean isSelf = callers.get().subject().equals(userId.toString());
        Authority authority = isSelf ? authorities.current() : authorities.requireOperatorOrOwner();
        var user = users.find(userId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        if (isSelf) {
            String address = request.getRemoteAddr();
            if (!setPassword.change(user, form.getCurrentPassword(), form.getPassword(), address)) {
                throw new ProblemException(Problem.unprocessable(
                        "current_password_wrong",
                        "The current password is wrong",
                        new FieldProblem("currentPassword", "wrong", null)));
            }
        } else {
            subjectAccess.requireMayChange(
                    authority, user.organisationId(), user.subject().id());
            // A new password often shuts a former employee out, whose mailbox must not be able to reset it again.
            staffEmails.remove(user.subject().id());
            setPassword.set(user, form.getPassword());
        }
        return ResponseEntity.noContent().build();
    }

    private boolean isCaller(User user) {
        return callers.get().subject().equals(user.subject().id());
    }

    private static ResponseEntity<UserJson> toCreationResponse(Registration registration) {
        return switch (registration) {
            case Registration.Registered(var user) ->
                ResponseEntity.status(HttpStatus.CREATED).body(wire(user));
            case Registration.RegistrationRefusal reason ->
                throw new ProblemException(
                        switch (reason) {
                            case ORGANISATION_NOT_OWNED -> Problem.forbidden();
                            case ORGANISATION_UNKNOWN ->
                                Problem.unprocessable(
                                        "organisation_unknown",
                                        "There is no such organisation",
                                        new FieldProblem("organisationId", "unknown", null));
                            case USERNAME_TAKEN -> usernameTaken();
                        });
        };
    }

    private static Problem usernameTaken() {
        return new Problem(
                409,
                "username_taken",
                "The username is already taken",
                null,
                List.of(new FieldProblem("username", "taken", null)),
                null);
    }

    private static ResponseEntity<UserJson> toResponse(User user) {
        return ResponseEntity.ok().eTag(EntityTag.of(user.version())).body(wire(user));
    }

    private static UserJson wire(User user) {
        return new UserJson(
                        user.id(),
                        user.username(),
                        user.disabled(),
                        user.subject().createdAt().atOffset(ZoneOffset.UTC))
                .displayName(user.displayName())
                .organisationId(user.organisationId());
    }
}
