package io.yike.recycling.pickups.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.recycling.api.PickupsApi;
import io.yike.contracts.recycling.model.AgreedPickupTermsJson;
import io.yike.contracts.recycling.model.CancelTermsJson;
import io.yike.contracts.recycling.model.NewPickupItemJson;
import io.yike.contracts.recycling.model.NewPickupJson;
import io.yike.contracts.recycling.model.NewPickupSlotJson;
import io.yike.contracts.recycling.model.PickupAmendmentJson;
import io.yike.contracts.recycling.model.PickupCancellationJson;
import io.yike.contracts.recycling.model.PickupConfirmationJson;
import io.yike.contracts.recycling.model.PickupItemJson;
import io.yike.contracts.recycling.model.PickupItemListJson;
import io.yike.contracts.recycling.model.PickupOutcomeReportJson;
import io.yike.contracts.recycling.model.PickupPageJson;
import io.yike.contracts.recycling.model.PickupPaymentStateJson;
import io.yike.contracts.recycling.model.PickupQuoteJson;
import io.yike.contracts.recycling.model.PickupSlotEditJson;
import io.yike.contracts.recycling.model.PickupSlotJson;
import io.yike.contracts.recycling.model.PickupSlotListJson;
import io.yike.contracts.recycling.model.PickupStateJson;
import io.yike.contracts.recycling.model.PickupWishJson;
import io.yike.contracts.recycling.model.RecyclingPickupJson;
import io.yike.contracts.recycling.model.StandingJson;
import io.yike.contracts.recycling.model.WeeklyPickupSlotsJson;
import io.yike.contracts.recycling.model.WishedItemJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.pickups.AmendPickup;
import io.yike.recycling.pickups.CancelPickup;
import io.yike.recycling.pickups.ConfirmPickup;
import io.yike.recycling.pickups.CrewReport;
import io.yike.recycling.pickups.PickupAnswer;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.QuotePickup;
import io.yike.recycling.pickups.RecordPickupOutcome;
import io.yike.recycling.pickups.ReportMissedPickup;
import io.yike.recycling.pickups.RequestPickup;
import io.yike.recycling.pickups.domain.Payment;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.Quote;
import io.yike.recycling.pickups.domain.Visit;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The API for pickups. Their released tag also has the catalogue and the slots, which it delegates.
@RestController
class PickupsController implements PickupsApi {

    private final CatalogueEndpoints catalogue;
    private final SlotEndpoints slots;
    private final Pickups pickups;
    private final QuotePickup quotePickup;
    private final RequestPickup requestPickup;
    private final ConfirmPickup confirmPickup;
    private final AmendPickup amendPickup;
    private final CancelPickup cancelPickup;
    private final ReportMissedPickup reportMissedPickup;
    private final RecordPickupOutcome recordPickupOutcome;
    private final PickupAccess access;
    private final Mandates mandates;
    private final PickupViews views;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    PickupsController(
            CatalogueEndpoints catalogue,
            SlotEndpoints slots,
            Pickups pickups,
            QuotePickup quotePickup,
            RequestPickup requestPickup,
            ConfirmPickup confirmPickup,
            AmendPickup amendPickup,
            CancelPickup cancelPickup,
            ReportMissedPickup reportMissedPickup,
            RecordPickupOutcome recordPickupOutcome,
            PickupAccess access,
            Mandates mandates,
            PickupViews views,
            RecyclingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.catalogue = catalogue;
        this.slots = slots;
        this.pickups = pickups;
        this.quotePickup = quotePickup;
        this.requestPickup = requestPickup;
        this.confirmPickup = confirmPickup;
        this.amendPickup = amendPickup;
        this.cancelPickup = cancelPickup;
        this.reportMissedPickup = reportMissedPickup;
        this.recordPickupOutcome = recordPickupOutcome;
        this.access = access;
        this.mandates = mandates;
        this.views = views;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<PickupItemJson> putPickupItem(
            String itemCode, NewPickupItemJson request, @Nullable String ifMatch) {
        return catalogue.put(itemCode, request, ifMatch);
    }

    @Override
    public ResponseEntity<PickupItemJson> getPickupItem(String itemCode) {
        return catalogue.get(itemCode);
    }

    @Override
    public ResponseEntity<PickupItemJson> retirePickupItem(String itemCode) {
        return catalogue.retire(itemCode);
    }

    @Override
    public ResponseEntity<PickupItemListJson> listPickupItems(@Nullable String q) {
        return catalogue.list(q);
    }

    @Override
    public ResponseEntity<PickupSlotJson> openPickupSlot(String idempotencyKey, NewPickupSlotJson request) {
        return slots.open(idempotencyKey, request);
    }

    @Override
    public ResponseEntity<PickupSlotListJson> listPickupSlots() {
        return slots.list();
    }

    @Override
    public ResponseEntity<PickupSlotJson> closePickupSlot(UUID slotId) {
        return slots.close(slotId);
    }

    @Override
    public ResponseEntity<PickupSlotListJson> openWeeklyPickupSlots(WeeklyPickupSlotsJson request) {
        return slots.openWeekly(request);
    }

    @Override
    public ResponseEntity<PickupSlotJson> editPickupSlot(UUID slotId, PickupSlotEditJson request) {
        return slots.edit(slotId, request);
    }

    @Override
    public ResponseEntity<PickupQuoteJson> quotePickup(PickupWishJson request) {
        return switch (quotePickup.quote(
                PickupWire.requestedItems(request.getItems()), PickupWire.itemLocation(request.getStanding()))) {
            case QuotePickup.Answer.Quoted(Quote quote) -> ResponseEntity.ok(views.json(quote, request));
            case QuotePickup.Answer.NotQuoted(PickupRefusal why, int item) -> throw PickupWire.refusal(why, item);
        };
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> requestPickup(String idempotencyKey, NewPickupJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        UUID resident = resident(caller, request.getResidentId());
        return idempotency.once("requestPickup", idempotencyKey, request, RecyclingPickupJson.class, () -> {
            var held = PickupWire.pickupOrThrow(requestPickup.request(new RequestPickup.Request(
                    resident,
                    Wire.coordinate(request.getPlace()),
                    PickupWire.addressDetails(
                            request.getAddress(), request.getContact(), request.getPhone(), request.getPhotoIds()),
                    PickupWire.itemLocation(request.getStanding()),
                    PickupWire.requestedItems(request.getItems()),
                    request.getSlotId())));
            var terms = request.getConfirm();
            return ResponseEntity.created(URI.create("/v1/pickups/" + held.id()))
                    .body(views.json(terms == null ? held : bookIfAgreed(held, terms, caller)));
        });
    }

    /// Returns the booked pickup, or the held one if it cannot be booked on these terms.
    private Pickup bookIfAgreed(Pickup held, AgreedPickupTermsJson terms, Caller caller) {
        Money maxPrice = PickupWire.amount(terms.getMaxPrice(), settings.currency(), "confirm.maxPrice");
        Money minCredit = PickupWire.amount(terms.getMinCredit(), settings.currency(), "confirm.minCredit");
        Payment payment = WireValues.constant(Payment.class, terms.getPayment().getValue());
        boolean mayPay = payment == Payment.AT_DOOR || caller.is(Role.RESIDENT, held.residentId());
        if (!mayPay || maxPrice.isLessThan(held.price()) || held.credit().isLessThan(minCredit)) {
            return held;
        }
        return confirmPickup.confirm(held.id(), payment, null, false) instanceof PickupAnswer.Granted(Pickup booked)
                ? booked
                : held;
    }

    /// Returns the named resident if the caller may act for them, or else the token's only resident.
    private UUID resident(Caller caller, @Nullable UUID requestedResidentId) {
        if (requestedResidentId != null) {
            if (!mandates.actingFor(requestedResidentId, caller).is(Role.RESIDENT, requestedResidentId)) {
                throw Wire.unprocessable(
                        "mandate_required", "The caller has no mandate from the resident", "residentId");
            }
            return requestedResidentId;
        }
        Set<UUID> ownIds = Access.ids(caller, Role.RESIDENT);
        if (ownIds.size() != 1) {
            throw Wire.unprocessable(
                    "resident_required", "The token must belong to exactly one resident", "Authorization");
        }
        return ownIds.iterator().next();
    }

    @Override
    public ResponseEntity<PickupPageJson> listPickups(
            @Nullable PickupStateJson state,
            @Nullable PickupPaymentStateJson paymentState,
            @Nullable UUID residentId,
            @Nullable String cursor,
            @Nullable Integer limit,
            @Nullable OffsetDateTime from,
            @Nullable OffsetDateTime until,
            @Nullable Boolean open) {
        Caller caller = mandates.listingFor(residentId, currentCaller.get());
        caller.require(Role.RESIDENT, Role.OPERATOR);
        Set<UUID> ownIds = caller.has(Role.OPERATOR) ? null : Access.ids(caller, Role.RESIDENT);
        Set<UUID> residents = residentId == null
                ? ownIds
                : ownIds == null || ownIds.contains(residentId) ? Set.of(residentId) : Set.of();
        var page = Page.of(
                limit,
                size -> pickups.list(
                        residents,
                        state == null ? null : state.getValue(),
                        open,
                        paymentState == null ? null : paymentState.getValue(),
                        WireValues.instantOrNull("from", from),
                        WireValues.instantOrNull("until", until),
                        Page.after(cursor),
                        size),
                pickup -> new Cursor(pickup.createdAt(), pickup.id()));
        return ResponseEntity.ok(new PickupPageJson(views.json(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> getPickup(UUID pickupId) {
        return ResponseEntity.ok(views.json(
                currentCaller.get().has(Role.SERVICE)
                        ? pickups.find(pickupId).orElseThrow(Access::notFound)
                        : access.readable(pickupId)));
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> confirmPickup(UUID pickupId, PickupConfirmationJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        Pickup ownPickup = pickups.find(pickupId)
                .filter(pickup -> access.actsForResidentOf(pickup, caller))
                .orElseThrow(Access::notFound);
        Payment payment =
                WireValues.constant(Payment.class, request.getPayment().getValue());
        if (payment != Payment.AT_DOOR && !caller.is(Role.RESIDENT, ownPickup.residentId())) {
            throw PickupWire.refusal(PickupRefusal.PAYMENT_METHOD_NOT_OFFERED, null);
        }
        PickupAnswer confirmed = confirmPickup.confirm(
                ownPickup.id(), payment, request.getToken(), Boolean.TRUE.equals(request.getCheckout()));
        // The slot was chosen in an earlier request, so this is a conflict and not an invalid field.
        if (confirmed instanceof PickupAnswer.Denied(PickupRefusal why, Integer _)
                && why == PickupRefusal.SLOT_TOO_SOON) {
            throw Wire.conflict(WireValues.wireValue(why), "The slot is no longer available");
        }
        return respond(confirmed);
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> amendPickup(UUID pickupId, PickupAmendmentJson request) {
        var before = access.readable(pickupId);
        UUID accessibleId = before.id();
        StandingJson standing = request.getStanding();
        if (standing != null && standing.getNote() == null) {
            standing.setNote(before.itemLocation().note());
        }
        List<WishedItemJson> items = request.getItems();
        GeoPointJson place = request.getPlace();
        String note = request.getNote();
        MoneyJson agreed = request.getMaxPrice();
        Money maxPrice = agreed == null ? null : PickupWire.amount(agreed, settings.currency(), "maxPrice");
        boolean isPreview = Boolean.TRUE.equals(request.getPreview());
        var amendment = new AmendPickup.Amendment(
                request.getSlotId(),
                standing == null ? null : PickupWire.itemLocation(standing),
                items == null || items.isEmpty() ? null : PickupWire.requestedItems(items),
                place == null ? null : Wire.coordinate(place),
                PickupWire.addressDetails(
                        request.getAddress(), request.getContact(), request.getPhone(), request.getPhotoIds()),
                note == null ? null : Stripped.text(note, "note"),
                isPreview ? new Money(Long.MAX_VALUE, settings.currency()) : maxPrice,
                Boolean.TRUE.equals(request.getExceedCapacity()));
        return respond(
                isPreview
                        ? amendPickup.preview(accessibleId, amendment, access.actor())
                        : amendPickup.amend(
                                accessibleId, amendment, access.actor(), PickupWire.reason(request.getReason())));
    }

    @Override
    public ResponseEntity<CancelTermsJson> getPickupCancelTerms(UUID pickupId) {
        var pickup = access.readable(pickupId);
        var terms = cancelPickup.terms(pickup, access.actor());
        var lateFee = pickup.lateFee(settings.pickups().rules());
        return ResponseEntity.ok(
                new CancelTermsJson(terms.cancellable(), Wire.money(terms.refund()), Wire.money(terms.fee()))
                        .freeUntil(WireValues.timeOrNull(terms.freeUntil()))
                        .lateFee(terms.freeUntil() == null ? null : Wire.money(lateFee)));
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> cancelPickup(UUID pickupId, PickupCancellationJson request) {
        var pickup = access.readable(pickupId);
        return respond(cancelPickup.cancel(
                pickup.id(), Wire.money(request.getRefund()), access.actor(), PickupWire.reason(request.getReason())));
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> reportMissedPickup(UUID pickupId) {
        return respond(reportMissedPickup.report(access.readable(pickupId).id()));
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> recordPickupOutcome(UUID pickupId, PickupOutcomeReportJson request) {
        UUID accessibleId = access.forOperator(pickupId).id();
        CrewReport report = PickupWire.report(request);
        Instant happenedAt = Wire.happenedAt(request.getHappenedAt(), clock.instant());
        PickupAnswer answer = recordPickupOutcome.record(
                accessibleId, report, new Visit(happenedAt, happenedAt), CreditLedger.YIKE_PARTY);
        if (answer instanceof PickupAnswer.Denied denied) {
            throw PickupWire.reportRefusal(denied);
        }
        return respond(answer);
    }

    private ResponseEntity<RecyclingPickupJson> respond(PickupAnswer answer) {
        return ResponseEntity.ok(views.json(PickupWire.pickupOrThrow(answer)));
    }
}
