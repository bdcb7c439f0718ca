package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.api.DeliveriesApi;
import io.yike.contracts.dispatch.model.ArrivalJson;
import io.yike.contracts.dispatch.model.BagReturnJson;
import io.yike.contracts.dispatch.model.CellOpeningWishJson;
import io.yike.contracts.dispatch.model.DeliveryCellJson;
import io.yike.contracts.dispatch.model.DeliveryChangeJson;
import io.yike.contracts.dispatch.model.DeliveryHistoryJson;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.DeliveryPageJson;
import io.yike.contracts.dispatch.model.DeliveryRecipientJson;
import io.yike.contracts.dispatch.model.DeliveryStateJson;
import io.yike.contracts.dispatch.model.FailureJson;
import io.yike.contracts.dispatch.model.HandOverJson;
import io.yike.contracts.dispatch.model.PickUpJson;
import io.yike.contracts.dispatch.model.RecipientDetailsJson;
import io.yike.contracts.dispatch.model.WithdrawalJson;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.delivering.ActOnDelivery;
import io.yike.dispatch.delivering.Codes;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.Deliveries.Filter;
import io.yike.dispatch.delivering.DeliveryAccess;
import io.yike.dispatch.delivering.DeliveryIncidents;
import io.yike.dispatch.delivering.DeliveryPhotos;
import io.yike.dispatch.delivering.DoorGeofence;
import io.yike.dispatch.delivering.StoreDeliveries;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryFailure;
import io.yike.dispatch.delivering.domain.DeliveryRefusal;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.DeliveryState.Bringing;
import io.yike.dispatch.delivering.domain.DeliveryStatus;
import io.yike.dispatch.delivering.domain.Evidence;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.delivering.domain.HandOver;
import io.yike.dispatch.delivering.domain.IncidentReason;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.dispatch.delivering.domain.Proof;
import io.yike.dispatch.delivering.domain.ReturnReason;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.ReportedTime;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DeliveriesController implements DeliveriesApi {

    private static final Duration RETRY = Duration.ofSeconds(10);

    private final ActOnDelivery actOnDelivery;
    private final StoreDeliveries storeDeliveries;
    private final Deliveries deliveries;
    private final DeliveryAccess access;
    private final DeliveryViews views;
    private final DeliveryPhotos photos;
    private final Codes codes;
    private final Recipients recipients;
    private final LockerCells lockerCells;
    private final DoorGeofence geofence;
    private final DeliveryIncidents incidents;
    private final DispatchSettings settings;
    private final Clock clock;

    DeliveriesController(
            ActOnDelivery actOnDelivery,
            StoreDeliveries storeDeliveries,
            Deliveries deliveries,
            DeliveryAccess access,
            DeliveryViews views,
            DeliveryPhotos photos,
            Codes codes,
            Recipients recipients,
            LockerCells lockerCells,
            DoorGeofence geofence,
            DeliveryIncidents incidents,
            DispatchSettings settings,
            Clock clock) {
        this.actOnDelivery = actOnDelivery;
        this.storeDeliveries = storeDeliveries;
        this.deliveries = deliveries;
        this.access = access;
        this.views = views;
        this.photos = photos;
        this.codes = codes;
        this.recipients = recipients;
        this.lockerCells = lockerCells;
        this.geofence = geofence;
        this.incidents = incidents;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<DeliveryPageJson> listDeliveries(
            @Nullable UUID orderId,
            @Nullable UUID courierId,
            @Nullable UUID storeId,
            @Nullable DeliveryStateJson state,
            @Nullable String cursor,
            @Nullable Integer limit) {
        DeliveryStatus status = state == null ? null : WireValues.constant(DeliveryStatus.class, state.getValue());
        Filter filter = new Filter(access.owners(), orderId, courierId, storeId, status);
        Page<Delivery> page = Page.of(
                limit,
                size -> deliveries.list(filter, Page.after(cursor), size),
                delivery -> new Cursor(delivery.createdAt(), delivery.id()));
        return ResponseEntity.ok(new DeliveryPageJson(views.of(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<DeliveryJson> getDelivery(UUID deliveryId) {
        return ResponseEntity.ok(views.of(access.visible(deliveryId)));
    }

    @Override
    public ResponseEntity<DeliveryHistoryJson> getDeliveryHistory(UUID deliveryId) {
        UUID id = access.visible(deliveryId).id();
        return ResponseEntity.ok(new DeliveryHistoryJson(
                id,
                deliveries.history(id).stream()
                        .map(change -> new DeliveryChangeJson(
                                        change.sequence(),
                                        DeliveryStateJson.fromValue(WireValues.wireValue(change.state())),
                                        WireValues.time(change.at()),
                                        change.actor())
                                .reason(change.reason())
                                .note(access.isOperator() ? change.note() : null))
                        .toList()));
    }

    @Override
    public ResponseEntity<DeliveryRecipientJson> getDeliveryRecipient(UUID deliveryId) {
        var delivery = access.requireCourierAccess(deliveryId);
        if (delivery.state().findActiveAssignment().isEmpty()) {
            throw Refusals.problem(DeliveryRefusal.DELIVERY_STATE, "deliveryId");
        }
        DeliveryRecipientJson json =
                new DeliveryRecipientJson(Wire.point(delivery.order().dropoff()));
        recipients
                .find(delivery.order().orderId())
                .ifPresent(recipient ->
                        json.details(new RecipientDetailsJson(recipient.name(), recipient.phone(), recipient.address())
                                .note(recipient.note())));
        return ResponseEntity.ok(json);
    }

    @Override
    public ResponseEntity<DeliveryCellJson> getDeliveryCell(UUID deliveryId) {
        var delivery = access.requireCourierAccess(deliveryId);
        LockerCell cell = cellOf(delivery);
        requireBag(delivery);
        DeliveryCellJson json = DeliveryWire.cell(cell, delivery.order());
        lockerCells
                .codes(cell.holdId())
                .ifPresent(codes -> json.code(codes.code()).offlineCode(codes.offlineCode()));
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(json);
    }

    /// Opens the delivery's locker cell. A repeated request opens it again, because the door may have fallen shut
    /// before the bag was inside.
    @Override
    public ResponseEntity<DeliveryCellJson> openDeliveryCell(UUID deliveryId, CellOpeningWishJson wish) {
        var delivery = access.requireCourierAccess(deliveryId);
        LockerCell cell = cellOf(delivery);
        if (!(delivery.state() instanceof DeliveryState.Delivered delivered
                && delivered.proof() == Proof.LOCKER_CELL)) {
            requireBag(delivery);
        }
        return switch (lockerCells.open(cell.holdId(), Boolean.TRUE.equals(wish.getByOfflineCode()))) {
            case OPEN -> ResponseEntity.ok(recordCellOpened(delivery, cell));
            case NOT_ALLOWED -> throw noCell();
            case DOES_NOT_OPEN ->
                throw new ProblemException(
                        Problem.conflict("cell_does_not_open", "The cell cannot be opened remotely"));
            case UNAVAILABLE -> throw new ProblemException(Problem.unavailable(RETRY));
        };
    }

    /// Records that the locker cell was opened, and returns it. The courier can then report the hand-over without
    /// waiting for booking-service's event.
    private DeliveryCellJson recordCellOpened(Delivery unlockedDelivery, LockerCell cell) {
        Instant now = clock.instant();
        actOnDelivery.recordCellOpened(unlockedDelivery, cell, now);
        Instant before = cell.openedAt();
        return DeliveryWire.cell(cell, unlockedDelivery.order())
                .openedAt(WireValues.time(before == null ? now : before));
    }

    private static LockerCell cellOf(Delivery delivery) {
        LockerCell cell = delivery.order().cell();
        if (cell == null) {
            throw noCell();
        }
        return cell;
    }

    private static ProblemException noCell() {
        return new ProblemException(Problem.conflict("no_cell", "The delivery does not go to a locker cell"));
    }

    private static void requireBag(Delivery delivery) {
        if (!(delivery.state() instanceof Bringing)) {
            throw Refusals.problem(DeliveryRefusal.DELIVERY_STATE, "deliveryId");
        }
    }

    @Override
    public ResponseEntity<DeliveryJson> withdrawFromDelivery(UUID deliveryId, WithdrawalJson withdrawal) {
        return step(
                deliveryId,
                "reason",
                null,
                (delivery, reportedTime) -> delivery.withdraw(access.courierOf(delivery), reportedTime.at()));
    }

    @Override
    public ResponseEntity<DeliveryJson> arriveAtPickup(UUID deliveryId, @Nullable ArrivalJson arrival) {
        return step(
                deliveryId,
                "deliveryId",
                arrival == null ? null : arrival.getHappenedAt(),
                (delivery, reportedTime) -> delivery.arriveAtPickup(reportedTime.at()));
    }

    @Override
    public ResponseEntity<DeliveryJson> pickUp(UUID deliveryId, PickUpJson pickUp) {
        return step(
                deliveryId,
                "bagCode",
                pickUp.getHappenedAt(),
                (delivery, reportedTime) -> storeDeliveries
                        .leaving(delivery, reportedTime.at())
                        .pickUp(pickUp.getBagCode(), reportedTime.at()));
    }

    @Override
    public ResponseEntity<DeliveryJson> arriveAtDropoff(UUID deliveryId, @Nullable ArrivalJson arrival) {
        return step(
                deliveryId,
                "deliveryId",
                arrival == null ? null : arrival.getHappenedAt(),
                (delivery, reportedTime) -> delivery.atTheDoor()
                        .arrive(
                                geofence.findUnreachableFrom(delivery, reportedTime)
                                        .orElse(null),
                                reportedTime.at()));
    }

    @Override
    public ResponseEntity<DeliveryJson> handOver(UUID deliveryId, HandOverJson request) {
        var handOver = new HandOver(
                WireValues.constant(Proof.class, request.getProof().getValue()),
                request.getRecipientCode(),
                request.getPhotoId(),
                DeliveryWire.collection(request.getCollected()),
                Boolean.TRUE.equals(request.getAgeChecked()));
        return step(deliveryId, "recipientCode", request.getHappenedAt(), (delivery, reportedTime) -> {
            // Without a photo, as in a hand-over by code, the courier's position is not checked.
            Evidence evidence = handOver.photoId() == null
                    ? new Evidence(false, null)
                    : evidence(delivery, handOver.photoId(), reportedTime);
            return isUnknown(handOver.photoId(), evidence)
                    ? new Decision.NotPossible(delivery, DeliveryRefusal.PHOTO_UNKNOWN)
                    : withIncidentIfNotSeen(
                            delivery,
                            delivery.atTheDoor().handOver(handOver, evidence.isThere(), reportedTime.at()),
                            reportedTime.reportedAt());
        });
    }

    @Override
    public ResponseEntity<DeliveryJson> failDelivery(UUID deliveryId, FailureJson failure) {
        ReturnReason reason =
                WireValues.constant(ReturnReason.class, failure.getReason().getValue());
        DeliveryFailure details = new DeliveryFailure(
                reason,
                Boolean.TRUE.equals(failure.getOwnFault()) ? Fault.COURIER : reason.fault(),
                failure.getPhotoId(),
                failure.getCalledAt() == null ? null : failure.getCalledAt().toInstant());
        return step(deliveryId, "reason", failure.getHappenedAt(), (delivery, reportedTime) -> {
            Evidence evidence = evidence(delivery, details.photoId(), reportedTime);
            if (isUnknown(details.photoId(), evidence)) {
                return new Decision.NotPossible(delivery, DeliveryRefusal.PHOTO_UNKNOWN);
            }
            return access.isOperator()
                    ? delivery.returnTrip().fail(details, codes.next(), reportedTime.at())
                    : withIncidentIfNotSeen(
                            delivery,
                            delivery.atTheDoor()
                                    .giveUp(
                                            details,
                                            evidence,
                                            settings.unreachableAfter(),
                                            codes.next(),
                                            reportedTime.at()),
                            reportedTime.reportedAt());
        });
    }

    /// Returns whether the courier was at the door and when the photo was uploaded. An operator needs no position.
    /// For an action that is reported late, the photo counts as taken at the time of the action.
    private Evidence evidence(Delivery delivery, @Nullable UUID photoId, ReportedTime reportedTime) {
        Instant uploadedAt = photoId == null
                ? null
                : photos.findUploadTime(delivery.id(), photoId).orElse(null);
        return new Evidence(
                access.isOperator() || geofence.wasAtDoor(delivery, reportedTime),
                uploadedAt != null && reportedTime.isReportedLate() && uploadedAt.isAfter(reportedTime.at())
                        ? reportedTime.at()
                        : uploadedAt);
    }

    private static boolean isUnknown(@Nullable UUID photoId, Evidence evidence) {
        return photoId != null && evidence.photographedAt() == null;
    }

    /// Raises an incident if the action was refused because no position shows the courier at the door. An operator then
    /// decides.
    private Decision withIncidentIfNotSeen(Delivery delivery, Decision decision, Instant now) {
        return decision instanceof Decision.NotPossible refused
                        && refused.refusal() == DeliveryRefusal.NOT_SEEN_AT_DOOR
                        && incidents.raise(delivery, IncidentReason.NOT_SEEN_AT_DOOR, now)
                                instanceof Decision.Changed raised
                ? new Decision.NotPossible(delivery, refused.refusal(), raised.events(), null)
                : decision;
    }

    @Override
    public ResponseEntity<DeliveryJson> returnDelivery(UUID deliveryId, BagReturnJson request) {
        return step(
                () -> access.lockWithReturnAccess(deliveryId),
                "bagCode",
                request.getHappenedAt(),
                (delivery, reportedTime) -> delivery.returnTrip()
                        .returned(request.getBagCode(), !access.isStoreOrOperator(delivery), reportedTime.at()));
    }

    private ResponseEntity<DeliveryJson> step(
            UUID deliveryId,
            String codeField,
            @Nullable OffsetDateTime happenedAt,
            BiFunction<Delivery, ReportedTime, Decision> command) {
        return step(() -> access.lockWithCourierAccess(deliveryId), codeField, happenedAt, command);
    }

    private ResponseEntity<DeliveryJson> step(
            Supplier<Delivery> lock,
            String codeField,
            @Nullable OffsetDateTime happenedAt,
            BiFunction<Delivery, ReportedTime, Decision> command) {
        Instant now = clock.instant();
        ActOnDelivery.Step step = actOnDelivery.takeStep(
                lock,
                () -> ReportedTime.of(WireValues.instantOrNull("happenedAt", happenedAt), now)
                        .orElseThrow(() -> Refusals.problem(DeliveryRefusal.HAPPENED_AT_INVALID, codeField)),
                command,
                now);
        return switch (step.decision()) {
            case Decision.Changed changed -> ResponseEntity.ok(views.of(changed.delivery()));
            case Decision.Ignored _ -> ResponseEntity.ok(views.of(step.before()));
            case Decision.NotPossible refused -> {
                Instant from = refused.possibleFrom();
                throw from == null ? Refusals.problem(refused.refusal(), codeField) : Refusals.tooEarly(from, now);
            }
        };
    }
}
