package io.yike.order.rounds.adapter;

import static io.yike.order.rounds.adapter.RoundsController.actsFor;

import io.yike.contracts.order.api.PickupPointsApi;
import io.yike.contracts.order.model.NewPickupPointJson;
import io.yike.contracts.order.model.OrganiserAcceptanceJson;
import io.yike.contracts.order.model.OrganiserInvitationJson;
import io.yike.contracts.order.model.OrganiserTokenJson;
import io.yike.contracts.order.model.PickupPointJson;
import io.yike.contracts.order.model.PickupPointPageJson;
import io.yike.contracts.order.model.PickupPointReportJson;
import io.yike.contracts.order.model.PickupPointTermsJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.parties.StoreHandovers;
import io.yike.order.rounds.ChangePickupPoint;
import io.yike.order.rounds.OrganiserAccounts;
import io.yike.order.rounds.PickupPoints;
import io.yike.order.rounds.domain.PickupPoint;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.payments.paidfirst.CheckoutSettings;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupPointsController implements PickupPointsApi {

    /// How long a former organiser's list keeps a point, so that they find its report.
    private static final Duration LISTED_AFTER_LEAVING = Duration.ofDays(366);
    private static final int LONGEST_REPORT_DAYS = 366;

    private final PickupPoints points;
    private final ChangePickupPoint changePoint;
    private final OrganiserAccounts accounts;
    private final RoundForms forms;
    private final StoreHandovers handovers;
    private final ChainStores chainStores;
    private final CurrentCaller currentCaller;
    private final Idempotency idempotency;
    private final Clock clock;
    private final String currency;
    private final String invitationPage;

    PickupPointsController(
            PickupPoints points,
            ChangePickupPoint changePoint,
            OrganiserAccounts accounts,
            RoundForms forms,
            StoreHandovers handovers,
            ChainStores chainStores,
            CurrentCaller currentCaller,
            Idempotency idempotency,
            Clock clock,
            OrderSettings settings,
            CheckoutSettings checkouts) {
        this.points = points;
        this.changePoint = changePoint;
        this.accounts = accounts;
        this.forms = forms;
        this.handovers = handovers;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
        this.idempotency = idempotency;
        this.clock = clock;
        this.currency = settings.currency();
        this.invitationPage =
                checkouts.publicUrl().toString().replaceAll("/+$", "") + "/resident/organiser/#/invitation/";
    }

    @Override
    public ResponseEntity<PickupPointJson> createPickupPoint(String idempotencyKey, NewPickupPointJson request) {
        if (!actsFor(request.getStoreId(), caller(Role.STORE, Role.CHAIN, Role.OPERATOR))) {
            throw RoundForms.storeUnknown();
        }
        UUID storeId = forms.seller(request.getStoreId()).getStoreId();
        PickupPoint.Terms terms = PickupPointForms.terms(request);
        // Only the id is stored for a retry, because the directions must be erasable.
        UUID id = Objects.requireNonNull(idempotency
                .once(
                        "createPickupPoint",
                        idempotencyKey,
                        request,
                        UUID.class,
                        () -> ResponseEntity.ok(changePoint.create(storeId, terms)))
                .getBody());
        return ResponseEntity.created(URI.create("/v1/pickup-points/" + id))
                .body(view(points.find(id).orElseThrow(), anyReader()));
    }

    @Override
    public ResponseEntity<PickupPointPageJson> listPickupPoints(
            @Nullable UUID storeId, @Nullable String cursor, Integer limit) {
        Caller caller = anyReader();
        if (storeId != null && !actsFor(storeId, caller)) {
            return ResponseEntity.ok(new PickupPointPageJson(List.of()));
        }
        if (storeId == null && !caller.has(Role.RESIDENT)) {
            throw new ProblemException(Problem.forbidden());
        }
        Page<PickupPoint> page = Page.of(
                limit,
                size -> points.list(
                        storeId,
                        residents(caller),
                        clock.instant().minus(LISTED_AFTER_LEAVING),
                        Page.after(cursor),
                        size),
                point -> new Cursor(point.createdAt(), point.id()));
        return ResponseEntity.ok(new PickupPointPageJson(
                        page.map(point -> storeId == null ? residentsView(point, caller) : view(point, caller)))
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<PickupPointJson> getPickupPoint(UUID pickupPointId) {
        Caller caller = anyReader();
        PickupPoint point = readable(pickupPointId, caller);
        return ResponseEntity.ok().eTag(EntityTag.of(point.version())).body(view(point, caller));
    }

    @Override
    public ResponseEntity<PickupPointJson> editPickupPoint(
            String ifMatch, UUID pickupPointId, PickupPointTermsJson request) {
        Caller caller = anyReader();
        PickupPoint point = readable(pickupPointId, caller);
        PickupPoint.Terms terms = PickupPointForms.terms(request);
        boolean isStore = actsFor(point.storeId(), caller);
        if (!isStore && !terms.equals(point.terms().withDirections(terms.directions()))) {
            throw new ProblemException(Problem.forbidden());
        }
        // An organiser's edit was checked against this version only.
        changePoint.edit(
                pickupPointId,
                terms,
                version -> EntityTag.matches(ifMatch, version) && (isStore || version == point.version()));
        return getPickupPoint(pickupPointId);
    }

    @Override
    public ResponseEntity<Void> retirePickupPoint(UUID pickupPointId) {
        changePoint.retire(managed(pickupPointId));
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<OrganiserInvitationJson> inviteOrganiser(UUID pickupPointId) {
        ChangePickupPoint.Invitation invitation = changePoint.invite(managed(pickupPointId));
        return ResponseEntity.ok(new OrganiserInvitationJson(
                invitation.token(),
                invitationPage + pickupPointId + "/" + invitation.token(),
                WireValues.time(invitation.expiresAt())));
    }

    @Override
    public ResponseEntity<PickupPointJson> findOrganiserInvitation(UUID pickupPointId, OrganiserTokenJson request) {
        PickupPoint point = changePoint.invitedTo(pickupPointId, request.getToken(), resident());
        return ResponseEntity.ok(PickupPointForms.publicView(point)
                .shareBasisPoints(point.terms().shareBasisPoints()));
    }

    @Override
    public ResponseEntity<PickupPointJson> acceptOrganiserInvitation(
            UUID pickupPointId, OrganiserAcceptanceJson request) {
        changePoint.accept(
                pickupPointId,
                request.getToken(),
                resident(),
                Stripped.text(request.getName(), "name"),
                Stripped.optional(request.getDirections()));
        return ResponseEntity.ok(residentsView(points.find(pickupPointId).orElseThrow(), currentCaller.get()));
    }

    @Override
    public ResponseEntity<Void> removeOrganiser(UUID pickupPointId) {
        Caller caller = anyReader();
        if (actsFor(onceReadable(pickupPointId, caller).storeId(), caller)) {
            changePoint.removeOrganiser(pickupPointId);
        } else {
            changePoint.leave(pickupPointId, residents(caller));
        }
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<PickupPointReportJson> getPickupPointReport(
            LocalDate from, LocalDate to, UUID pickupPointId) {
        Caller caller = anyReader();
        UUID storeId = onceReadable(pickupPointId, caller).storeId();
        if (to.isBefore(from) || ChronoUnit.DAYS.between(from, to) >= LONGEST_REPORT_DAYS) {
            throw Wire.refused("range_not_possible", "The range must have 1 to 366 days", "to");
        }
        boolean isStore = actsFor(storeId, caller);
        Instant visibleFrom =
                isStore ? handovers.findVisibleFrom(storeId, caller).orElse(null) : null;
        return ResponseEntity.ok(new PickupPointReportJson(points.organisers(pickupPointId).stream()
                .filter(organiser -> isStore || organiser.isAnyOf(residents(caller)))
                .map(organiser -> PickupPointForms.account(
                        organiser, accounts.days(organiser.id(), from, to, visibleFrom), currency))
                .filter(account -> account.getOrganiser().getUntil() == null
                        || !account.getDays().isEmpty())
                .toList()));
    }

    private PickupPointJson view(PickupPoint point, Caller caller) {
        Instant until = point.invitedUntil();
        return actsFor(point.storeId(), caller)
                ? PickupPointForms.view(point)
                        .invitedUntil(until != null && clock.instant().isBefore(until) ? WireValues.time(until) : null)
                : residentsView(point, caller);
    }

    private static PickupPointJson residentsView(PickupPoint point, Caller caller) {
        return point.isOrganisedByAnyOf(residents(caller))
                ? PickupPointForms.view(point)
                : PickupPointForms.publicView(point);
    }

    /// Returns the id if the caller manages the point's store.
    private UUID managed(UUID id) {
        Caller caller = caller(Role.STORE, Role.CHAIN, Role.OPERATOR);
        return get(id, caller, _ -> false).id();
    }

    private PickupPoint readable(UUID id, Caller caller) {
        return get(id, caller, point -> point.isOrganisedByAnyOf(residents(caller)));
    }

    /// Like [#readable], but also for a former organiser.
    private PickupPoint onceReadable(UUID id, Caller caller) {
        return get(
                id,
                caller,
                _ -> points.organisers(id).stream().anyMatch(organiser -> organiser.isAnyOf(residents(caller))));
    }

    private PickupPoint get(UUID id, Caller caller, Predicate<PickupPoint> isOpenToResident) {
        return points.find(id)
                .filter(point -> actsFor(point.storeId(), caller) || isOpenToResident.test(point))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Caller anyReader() {
        return caller(Role.STORE, Role.CHAIN, Role.RESIDENT, Role.OPERATOR);
    }

    private Caller caller(Role... anyOf) {
        currentCaller.get().require(anyOf);
        return chainStores.expand(currentCaller.get());
    }

    private UUID resident() {
        return residents(currentCaller.get()).stream()
                .findFirst()
                .orElseThrow(() -> new ProblemException(Problem.forbidden()));
    }

    private static Set<UUID> residents(Caller caller) {
        return Wire.partyIds(caller, Role.RESIDENT);
    }
}
