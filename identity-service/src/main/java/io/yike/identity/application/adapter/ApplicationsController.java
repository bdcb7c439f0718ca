package io.yike.identity.application.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.identity.api.ApplicationsApi;
import io.yike.contracts.identity.model.JoinApplicationConfirmationJson;
import io.yike.contracts.identity.model.JoinApplicationJson;
import io.yike.contracts.identity.model.JoinApplicationKindJson;
import io.yike.contracts.identity.model.JoinApplicationPageJson;
import io.yike.contracts.identity.model.JoinApplicationRefusalJson;
import io.yike.contracts.identity.model.JoinApplicationStateJson;
import io.yike.contracts.identity.model.NewJoinApplicationJson;
import io.yike.facts.CityFacts;
import io.yike.identity.application.Application;
import io.yike.identity.application.Applications;
import io.yike.identity.application.ConfirmApplication;
import io.yike.identity.contact.Contact;
import io.yike.identity.user.Users;
import io.yike.identity.wire.PhoneProblems;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ApplicationsController implements ApplicationsApi {

    private final CurrentCaller callers;
    private final Users users;
    private final Applications applications;
    private final ConfirmApplication confirmApplication;
    private final Idempotency idempotency;
    private final CityFacts city;

    ApplicationsController(
            CurrentCaller callers,
            Users users,
            Applications applications,
            ConfirmApplication confirmApplication,
            Idempotency idempotency,
            CityFacts city) {
        this.callers = callers;
        this.users = users;
        this.applications = applications;
        this.confirmApplication = confirmApplication;
        this.idempotency = idempotency;
        this.city = city;
    }

    @Override
    public ResponseEntity<JoinApplicationJson> createApplication(
            String idempotencyKey, NewJoinApplicationJson request) {
        UUID applicantId = callingUser();
        Application.Details details = details(request);
        // Only the id is stored for repeated requests, so that erasure leaves no copy of the personal data.
        UUID id = idempotency
                .once(
                        "createApplication",
                        idempotencyKey,
                        request,
                        UUID.class,
                        () -> ResponseEntity.ok(applications
                                .add(applicantId, details)
                                .orElseThrow(() -> new ProblemException(Problem.conflict(
                                        "application_exists", "An open application of this kind exists")))))
                .getBody();
        return ResponseEntity.status(HttpStatus.CREATED)
                .body(wire(applications
                        .find(Objects.requireNonNull(id))
                        .orElseThrow(ApplicationsController::alreadyDecidedProblem)));
    }

    private Application.Details details(NewJoinApplicationJson request) {
        var kind = Application.Kind.valueOf(request.getKind().name());
        String address = request.getAddress();
        if (kind == Application.Kind.STORE && address == null) {
            throw new ProblemException(Problem.malformed("address", "required", "is required for a store"));
        }
        return new Application.Details(
                kind,
                Stripped.text(request.getName(), "name"),
                Contact.parsePhone(request.getPhone(), city.phoneNumbers()).orElseThrow(PhoneProblems::invalid),
                kind == Application.Kind.STORE && address != null ? Stripped.text(address, "address") : null,
                request.getNote());
    }

    @Override
    public ResponseEntity<JoinApplicationPageJson> listApplications(
            @Nullable JoinApplicationStateJson state, @Nullable String cursor, Integer limit) {
        UUID applicantId = callers.get().has(Role.OPERATOR) ? null : callingUser();
        Application.State stateFilter = state == null ? null : Application.State.valueOf(state.name());
        var page = Page.of(
                limit,
                pageSize -> applications.list(applicantId, stateFilter, Page.after(cursor), pageSize),
                each -> new Cursor(each.createdAt(), each.id()));
        return ResponseEntity.ok(new JoinApplicationPageJson()
                .items(page.map(ApplicationsController::wire))
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<Void> withdrawApplication(UUID applicationId) {
        if (!get(applicationId).applicantId().toString().equals(callers.get().subject())) {
            throw new ProblemException(Problem.notFound());
        }
        if (!applications.withdraw(applicationId)) {
            throw alreadyDecidedProblem();
        }
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<JoinApplicationJson> confirmApplication(
            UUID applicationId, JoinApplicationConfirmationJson request) {
        callers.get().require(Role.OPERATOR);
        Application.Place place = place(get(applicationId), request.getPoint());
        return switch (confirmApplication.confirm(
                applicationId, place, callers.get().subject())) {
            case CONFIRMED -> ResponseEntity.ok(wire(get(applicationId)));
            case CLOSED -> throw alreadyDecidedProblem();
            case REGISTRATION_REFUSED ->
                throw new ProblemException(
                        Problem.unprocessable("registration_refused", "The store or courier could not be registered"));
            case TOO_MANY_PARTIES ->
                throw new ProblemException(
                        Problem.unprocessable("too_many_parties", "A client or user can act for at most 120 parties"));
        };
    }

    private static Application.@Nullable Place place(Application application, @Nullable GeoPointJson point) {
        if (application.details().kind() != Application.Kind.STORE) {
            return null;
        }
        if (point != null) {
            var datum = Objects.requireNonNullElse(point.getDatum(), GeoPointJson.DatumEnum.WGS84);
            return new Application.Place(point.getLat(), point.getLng(), datum.getValue());
        }
        if (application.state() == Application.State.PENDING) {
            throw new ProblemException(Problem.malformed("point", "required", "is required for a store"));
        }
        return application.place();
    }

    @Override
    public ResponseEntity<JoinApplicationJson> refuseApplication(
            UUID applicationId, JoinApplicationRefusalJson request) {
        callers.get().require(Role.OPERATOR);
        applications.refuse(
                applicationId,
                Stripped.text(request.getReason(), "reason"),
                callers.get().subject());
        Application application = get(applicationId);
        if (application.state() != Application.State.REFUSED) {
            throw alreadyDecidedProblem();
        }
        return ResponseEntity.ok(wire(application));
    }

    private UUID callingUser() {
        return users.findBySubject(callers.get().subject())
                .filter(user -> !user.disabled())
                .orElseThrow(() -> new ProblemException(Problem.forbidden()))
                .id();
    }

    private Application get(UUID id) {
        return applications.find(id).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private static ProblemException alreadyDecidedProblem() {
        return new ProblemException(Problem.conflict("application_closed", "The application was already decided"));
    }

    private static JoinApplicationJson wire(Application application) {
        Application.Details details = application.details();
        UUID partyId = application.partyId();
        Instant decidedAt = application.decidedAt();
        return new JoinApplicationJson(
                        application.id(),
                        application.applicantId(),
                        JoinApplicationKindJson.valueOf(details.kind().name()),
                        details.name(),
                        details.phone(),
                        JoinApplicationStateJson.valueOf(application.state().name()),
                        application.createdAt().atOffset(ZoneOffset.UTC))
                .address(details.address())
                .note(details.note())
                .reason(application.reason())
                .party(partyId == null ? null : details.kind().party(partyId).toString())
                .decidedAt(decidedAt == null ? null : decidedAt.atOffset(ZoneOffset.UTC));
    }
}
