package io.yike.dispatch.offering.adapter;

import io.yike.contracts.dispatch.api.CouriersApi;
import io.yike.contracts.dispatch.model.CourierJson;
import io.yike.contracts.dispatch.model.CourierPageJson;
import io.yike.contracts.dispatch.model.CourierProfileJson;
import io.yike.contracts.dispatch.model.NewCourierJson;
import io.yike.contracts.dispatch.model.NextTaskJson;
import io.yike.contracts.dispatch.model.PositionReceiptJson;
import io.yike.contracts.dispatch.model.PositionReportJson;
import io.yike.contracts.dispatch.model.VehicleKindJson;
import io.yike.dispatch.couriers.CourierAccess;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.Couriers.Filter;
import io.yike.dispatch.couriers.FreshPositions;
import io.yike.dispatch.couriers.RegisterCourier;
import io.yike.dispatch.couriers.ReportPositions;
import io.yike.dispatch.couriers.StartShift;
import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.Equipment;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.dispatch.couriers.domain.VehicleKind;
import io.yike.dispatch.couriers.wire.PositionWire;
import io.yike.dispatch.delivering.DoorGeofence;
import io.yike.dispatch.delivering.RideDistances;
import io.yike.dispatch.offering.EditCourier;
import io.yike.dispatch.offering.EndShift;
import io.yike.dispatch.offering.NextTasks;
import io.yike.dispatch.offering.WhereToWait;
import io.yike.dispatch.wire.Access;
import io.yike.dispatch.wire.Wire;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for couriers. It is in this package because ending a shift, editing a courier and finding the next task
/// involve offers.
@RestController
class CouriersController implements CouriersApi {

    private final Couriers couriers;
    private final CourierAccess access;
    private final RegisterCourier registerCourier;
    private final StartShift startShift;
    private final EndShift endShift;
    private final EditCourier editCourier;
    private final ReportPositions reportPositions;
    private final FreshPositions positions;
    private final DoorGeofence geofence;
    private final NextTasks nextTasks;
    private final WhereToWait whereToWait;
    private final Idempotency idempotency;
    private final RideDistances distances;
    private final CurrentCaller currentCaller;
    private final Clock clock;
    private final KnownFleets knownFleets;

    CouriersController(
            Couriers couriers,
            CourierAccess access,
            RegisterCourier registerCourier,
            StartShift startShift,
            EndShift endShift,
            EditCourier editCourier,
            ReportPositions reportPositions,
            FreshPositions positions,
            DoorGeofence geofence,
            NextTasks nextTasks,
            WhereToWait whereToWait,
            Idempotency idempotency,
            RideDistances distances,
            CurrentCaller currentCaller,
            Clock clock,
            KnownFleets knownFleets) {
        this.couriers = couriers;
        this.access = access;
        this.registerCourier = registerCourier;
        this.startShift = startShift;
        this.endShift = endShift;
        this.editCourier = editCourier;
        this.reportPositions = reportPositions;
        this.positions = positions;
        this.geofence = geofence;
        this.nextTasks = nextTasks;
        this.whereToWait = whereToWait;
        this.idempotency = idempotency;
        this.distances = distances;
        this.currentCaller = currentCaller;
        this.clock = clock;
        this.knownFleets = knownFleets;
    }

    @Override
    public ResponseEntity<CourierJson> registerCourier(String idempotencyKey, NewCourierJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.FLEET, Role.OPERATOR, Role.SERVICE);
        UUID fleetId = request.getFleetId();
        if (fleetId != null && caller.has(Role.OPERATOR)) {
            knownFleets.require(fleetId);
        }
        return idempotency.once("registerCourier", idempotencyKey, request, CourierJson.class, () -> {
            var courier = registerCourier.register(
                    Stripped.text(request.getName(), "name"),
                    phone(request.getPhone(), null),
                    fleetFor(caller, request.getFleetId()),
                    request.getCapacity() == null ? RegisterCourier.DEFAULT_CAPACITY : request.getCapacity(),
                    equipment(Equipment.UNKNOWN, request.getVehicle(), request.getCoolBox()));
            return ResponseEntity.created(URI.create("/v1/couriers/" + courier.id()))
                    .eTag(EntityTag.of(courier.version()))
                    .body(toJson(courier));
        });
    }

    /// Returns the equipment with the request's values. An absent field keeps its value, because clients of the
    /// first release do not send it.
    private static Equipment equipment(Equipment before, @Nullable VehicleKindJson vehicle, @Nullable Boolean coolBox) {
        return before.with(
                vehicle == null ? null : WireValues.constant(VehicleKind.class, vehicle.getValue()), coolBox);
    }

    static @Nullable UUID fleetFor(Caller caller, @Nullable UUID requestedFleetId) {
        if (caller.has(Role.OPERATOR) || caller.has(Role.SERVICE)) {
            return requestedFleetId;
        }
        Set<UUID> ownFleetIds = Access.ids(caller, Role.FLEET);
        if (requestedFleetId != null && ownFleetIds.contains(requestedFleetId)) {
            return requestedFleetId;
        }
        if (requestedFleetId == null && ownFleetIds.size() == 1) {
            return ownFleetIds.iterator().next();
        }
        throw new ProblemException(Problem.unprocessable(
                "fleet_not_yours",
                "A fleet can register couriers only for itself",
                new FieldProblem("fleetId", "fleet_not_yours", null)));
    }

    @Override
    public ResponseEntity<CourierPageJson> listCouriers(
            @Nullable UUID fleetId,
            @Nullable Boolean onShift,
            @Nullable Boolean retired,
            @Nullable String cursor,
            @Nullable Integer limit) {
        Caller caller = currentCaller.get();
        caller.require(Role.COURIER, Role.FLEET, Role.OPERATOR, Role.SERVICE);
        boolean isService = caller.has(Role.SERVICE);
        Filter filter = new Filter(
                caller.has(Role.OPERATOR) || isService ? null : Access.ids(caller, Role.COURIER),
                Access.ids(caller, Role.FLEET),
                fleetId,
                onShift,
                Boolean.TRUE.equals(retired));
        Page<Courier> page = Page.of(
                limit,
                size -> couriers.list(filter, Page.after(cursor), size),
                courier -> new Cursor(courier.registeredAt(), courier.id()));
        List<UUID> ids = page.items().stream().map(Courier::id).toList();
        Map<UUID, Position> fresh = positions.of(ids);
        Map<UUID, Integer> taken = couriers.takenSlots(ids);
        return ResponseEntity.ok(new CourierPageJson(page.items().stream()
                        .map(courier -> isService
                                ? serviceView(courier, taken)
                                : toJson(courier, fresh.get(courier.id()), taken.getOrDefault(courier.id(), 0)))
                        .toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<CourierJson> getCourier(UUID courierId) {
        if (currentCaller.get().has(Role.SERVICE)) {
            return ResponseEntity.ok(couriers.find(courierId)
                    .map(courier -> serviceView(courier, couriers.takenSlots(List.of(courierId))))
                    .orElseThrow(Access::notFound));
        }
        // An operator also reads placeholders, because a delivery or an incident may name one.
        UUID id = currentCaller.get().has(Role.OPERATOR) ? courierId : access.requireAccessTo(courierId);
        Courier courier = couriers.find(id).orElseThrow(Access::notFound);
        return ResponseEntity.ok().eTag(EntityTag.of(courier.version())).body(toJson(courier));
    }

    /// The view for other services, which need only the courier's fleet: it has no phone number or position.
    private CourierJson serviceView(Courier courier, Map<UUID, Integer> takenSlots) {
        return toJson(courier, null, takenSlots.getOrDefault(courier.id(), 0)).phone(null);
    }

    @Override
    public ResponseEntity<CourierJson> editCourier(String ifMatch, UUID courierId, CourierProfileJson profile) {
        Courier before = couriers.find(access.requireAccessTo(courierId)).orElseThrow(Access::notFound);
        if (!EntityTag.matches(ifMatch, before.version())) {
            throw stale();
        }
        FixedFields.requireUnchanged(toJson(before), "fleetId");
        if (before.retired() && !Boolean.TRUE.equals(profile.getRetired())) {
            // A retired courier keeps their login, and must not undo the decision.
            currentCaller.get().require(Role.FLEET, Role.OPERATOR);
        }
        Courier edited = before.edited(
                Stripped.text(profile.getName(), "name"),
                phone(profile.getPhone(), before.phone()),
                profile.getCapacity(),
                equipment(before.equipment(), profile.getVehicle(), profile.getCoolBox()),
                Boolean.TRUE.equals(profile.getRetired()));
        return switch (editCourier.edit(edited)) {
            case EditCourier.CourierEdit.Edited(var courier) ->
                ResponseEntity.ok().eTag(EntityTag.of(courier.version())).body(toJson(courier));
            case EditCourier.CourierEdit.Stale _ -> throw stale();
            case EditCourier.CourierEdit.DeliveryUnderWay _ -> throw deliveryUnderWay();
        };
    }

    /// Returns the phone number as it is dialled, or responds with 400 if it is new and cannot exist. An unchanged
    /// number is not validated.
    private static @Nullable String phone(@Nullable String e164, @Nullable String stored) {
        if (e164 == null || e164.equals(stored)) {
            return e164;
        }
        return PhoneNumbers.callable(e164)
                .orElseThrow(() -> new ProblemException(
                        Problem.malformed("phone", "malformed", "must be a phone number that can exist")));
    }

    private static ProblemException stale() {
        return new ProblemException(Problem.stale("resource"));
    }

    private static ProblemException deliveryUnderWay() {
        return new ProblemException(Problem.conflict("delivery_under_way", "The courier has a delivery in progress"));
    }

    @Override
    public ResponseEntity<CourierJson> startShift(UUID courierId, @Nullable OffsetDateTime until) {
        Instant end = WireValues.instantOrNull("until", until);
        if (end != null && !end.isAfter(clock.instant())) {
            throw new ProblemException(Problem.malformed("until", "out_of_range", "must be in the future"));
        }
        return switch (startShift.start(access.requireAccessTo(courierId), end).orElseThrow(Access::notFound)) {
            case StartShift.ShiftStart.Started(var courier) -> ResponseEntity.ok(toJson(courier));
            case StartShift.ShiftStart.Retired _ ->
                throw new ProblemException(
                        Problem.conflict("courier_retired", "The courier or their fleet is retired"));
        };
    }

    @Override
    public ResponseEntity<CourierJson> endShift(UUID courierId) {
        UUID id = access.requireAccessTo(courierId);
        return switch (endShift.end(id)) {
            case EndShift.ShiftEnd.Ended(var courier) -> ResponseEntity.ok(toJson(courier));
            case EndShift.ShiftEnd.DeliveryUnderWay _ -> throw deliveryUnderWay();
            case EndShift.ShiftEnd.Unknown _ -> throw Access.notFound();
        };
    }

    @Override
    public ResponseEntity<PositionReceiptJson> reportPositions(UUID courierId, PositionReportJson report) {
        UUID id = access.requireAccessToCarrier(courierId);
        List<Position> positions = report.getPositions().stream()
                .map(position -> new Position(
                        Wire.coordinate(position.getPoint()), position.getAt().toInstant()))
                .toList();
        ReportPositions.Receipt receipt = reportPositions
                .report(id, positions)
                .orElseThrow(
                        () -> new ProblemException(Problem.conflict("not_on_shift", "The courier is not on shift")));
        geofence.checkPositions(id, positions);
        PositionReceiptJson json = new PositionReceiptJson(receipt.accepted(), receipt.ignored());
        return ResponseEntity.ok(
                Boolean.TRUE.equals(report.getNextTask()) ? json.nextTask(nextTask(id, Duration.ZERO)) : json);
    }

    @Override
    public ResponseEntity<NextTaskJson> getNextTask(UUID courierId, Integer waitSeconds) {
        UUID id = access.requireAccessTo(courierId);
        return ResponseEntity.ok(nextTask(id, Duration.ofSeconds(waitSeconds == null ? 0 : waitSeconds)));
    }

    private NextTaskJson nextTask(UUID id, Duration timeout) {
        return TaskWire.of(nextTasks.next(id, timeout), () -> whereToWait.find(id), distances);
    }

    private CourierJson toJson(Courier courier) {
        List<UUID> id = List.of(courier.id());
        return toJson(
                courier,
                positions.of(id).get(courier.id()),
                couriers.takenSlots(id).getOrDefault(courier.id(), 0));
    }

    private CourierJson toJson(Courier courier, @Nullable Position position, int openDeliveries) {
        VehicleKind vehicle = courier.equipment().vehicle();
        CourierJson json = new CourierJson(
                        courier.id(),
                        courier.name(),
                        courier.capacity(),
                        courier.onShift(),
                        openDeliveries,
                        WireValues.time(courier.registeredAt()))
                .phone(courier.phone())
                .fleetId(courier.fleetId())
                .retired(courier.retired())
                .vehicle(vehicle == null ? null : VehicleKindJson.fromValue(WireValues.wireValue(vehicle)))
                .coolBox(courier.equipment().coolBox())
                .shiftEndsAt(WireValues.timeOrNull(courier.shiftEndsAt()));
        Instant shiftStartedAt = courier.shiftStartedAt();
        if (shiftStartedAt != null) {
            json.shiftStartedAt(WireValues.time(shiftStartedAt));
        }
        if (position != null) {
            json.position(PositionWire.of(position, clock.instant()));
        }
        return json;
    }
}
