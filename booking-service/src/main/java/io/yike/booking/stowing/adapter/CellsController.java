package io.yike.booking.stowing.adapter;

import io.yike.booking.keeping.Facilities;
import io.yike.booking.keeping.LockOwners;
import io.yike.booking.stowing.CellHolds;
import io.yike.booking.stowing.Cells;
import io.yike.booking.stowing.ChangeCellHold;
import io.yike.booking.stowing.HoldCell;
import io.yike.booking.stowing.KeepCells;
import io.yike.booking.stowing.OpenCell;
import io.yike.booking.stowing.OpenCell.Answer;
import io.yike.booking.stowing.OpenCell.Remote;
import io.yike.booking.stowing.domain.Cell;
import io.yike.booking.stowing.domain.CellDecision;
import io.yike.booking.stowing.domain.CellHold;
import io.yike.booking.stowing.domain.CellHold.Parties;
import io.yike.booking.stowing.domain.CellHoldState;
import io.yike.booking.stowing.domain.CellSize;
import io.yike.booking.stowing.domain.CellUse;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.CellsApi;
import io.yike.contracts.booking.model.CellCodeJson;
import io.yike.contracts.booking.model.CellEditJson;
import io.yike.contracts.booking.model.CellHoldJson;
import io.yike.contracts.booking.model.CellHoldPageJson;
import io.yike.contracts.booking.model.CellHoldStateJson;
import io.yike.contracts.booking.model.CellJson;
import io.yike.contracts.booking.model.CellListJson;
import io.yike.contracts.booking.model.CellOpeningJson;
import io.yike.contracts.booking.model.CellOpeningTryJson;
import io.yike.contracts.booking.model.CellOpeningWishJson;
import io.yike.contracts.booking.model.CellSizeJson;
import io.yike.contracts.booking.model.CellUseJson;
import io.yike.contracts.booking.model.GeoPointJson;
import io.yike.contracts.booking.model.NewCellJson;
import io.yike.contracts.booking.model.NewParcelJson;
import io.yike.contracts.booking.model.OutgoingParcelJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CellsController implements CellsApi {

    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Facilities facilities;
    private final Cells cells;
    private final CellHolds holds;
    private final KeepCells keepCells;
    private final LockOwners lockOwners;
    private final HoldCell holdCell;
    private final OpenCell openCell;
    private final ChangeCellHold changeCellHold;
    private final CellSight sight;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CellsController(
            Facilities facilities,
            Cells cells,
            CellHolds holds,
            KeepCells keepCells,
            LockOwners lockOwners,
            HoldCell holdCell,
            OpenCell openCell,
            ChangeCellHold changeCellHold,
            CellSight sight,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.facilities = facilities;
        this.cells = cells;
        this.holds = holds;
        this.keepCells = keepCells;
        this.lockOwners = lockOwners;
        this.holdCell = holdCell;
        this.openCell = openCell;
        this.changeCellHold = changeCellHold;
        this.sight = sight;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<CellJson> createCell(String idempotencyKey, UUID facilityId, NewCellJson wanted) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        requireFacility(facilityId);
        Supplier<Cell> create = () -> keepCells
                .create(
                        facilityId,
                        wanted.getLabel(),
                        size(wanted.getSize()),
                        wanted.getLockId(),
                        wanted.getOfflineCode())
                .orElseThrow(() -> Refusals.conflict("cell_label_taken", "Another cell has this label", "label"));
        return idempotency.once("createCell", idempotencyKey, List.of(facilityId, wanted), CellJson.class, () -> {
            Cell cell = withLock(wanted.getLockId(), create);
            return ResponseEntity.status(HttpStatus.CREATED).body(wire(cell));
        });
    }

    private <T> T withLock(@Nullable String lockId, Supplier<T> save) {
        Caller caller = currentCaller.get();
        return lockOwners
                .saveIfAllowed(lockId, owner -> Refusals.manages(caller, owner), save)
                .orElseThrow(Refusals::lockTaken);
    }

    private void requireFacility(UUID facilityId) {
        if (facilities.find(facilityId).isEmpty()) {
            throw Refusals.notFound();
        }
    }

    @Override
    public ResponseEntity<CellListJson> listCells(UUID facilityId) {
        requireFacility(facilityId);
        return ResponseEntity.ok(new CellListJson(
                cells.list(facilityId).stream().map(CellsController::wire).toList()));
    }

    @Override
    public ResponseEntity<CellJson> editCell(UUID cellId, CellEditJson edit) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        var former = cells.find(cellId).orElseThrow(Refusals::notFound);
        Refusals.requireKeeper(caller, former.facilityId());
        Cell edited = withLock(
                edit.getLockId(),
                () -> keepCells.edit(former, edit.getLockId(), edit.getOfflineCode(), edit.getRetired()));
        return ResponseEntity.ok(wire(edited));
    }

    /// A keypad that did not hear the answer asks again with the same key: the answer is the same, also when
    /// the code is dead by then.
    @Override
    public ResponseEntity<CellOpeningJson> openCellByCode(
            String idempotencyKey, UUID facilityId, CellOpeningTryJson opening) {
        Caller caller = currentCaller.get();
        caller.require(Role.DEVICE);
        if (!caller.is("facility", facilityId)) {
            throw Refusals.notFound();
        }
        requireFacility(facilityId);
        UUID cellId = named(facilityId, opening.getCell());
        openCell.findLockedUntil(facilityId, cellId, opening.getCode()).ifPresent(until -> {
            throw Refusals.doorLocked(until, clock.instant());
        });
        return idempotency.once(
                "openCellByCode",
                idempotencyKey,
                List.of(facilityId, opening),
                CellOpeningJson.class,
                () -> switch (openCell.byCode(facilityId, cellId, opening.getCode())) {
                    case Answer.Open(var hold, var use) -> ResponseEntity.ok(opening(hold, use));
                    case Answer.Wrong() ->
                        throw Refusals.rule("code_wrong", "The code is not currently valid here", "code");
                });
    }

    private @Nullable UUID named(UUID facilityId, @Nullable String label) {
        return label == null
                ? null
                : cells.find(facilityId, label)
                        .orElseThrow(() -> Refusals.rule("cell_unknown", "No cell has this label", "cell"))
                        .id();
    }

    @Override
    public ResponseEntity<CellHoldJson> createParcel(String idempotencyKey, NewParcelJson wanted) {
        Caller caller = currentCaller.get();
        caller.require(Role.FLEET);
        UUID fleetId = fleet(caller, wanted.getFleetId());
        return idempotency.once(
                "createParcel",
                idempotencyKey,
                wanted,
                CellHoldJson.class,
                () -> held(holdCell.forParcel(
                        Parties.ofParcel(fleetId, wanted.getResidentId()),
                        wanted.getFacilityId(),
                        size(wanted.getSize()),
                        wanted.getReference())));
    }

    @Override
    public ResponseEntity<CellHoldJson> sendParcel(String idempotencyKey, OutgoingParcelJson wanted) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT);
        UUID resident = Refusals.onlyResident(caller);
        return idempotency.once(
                "sendParcel",
                idempotencyKey,
                wanted,
                CellHoldJson.class,
                () -> held(holdCell.toSend(
                        resident,
                        wanted.getFleetId(),
                        wanted.getFacilityId(),
                        size(wanted.getSize()),
                        wanted.getReference())));
    }

    private static ResponseEntity<CellHoldJson> held(HoldCell.CellAnswer answer) {
        return switch (answer) {
            case HoldCell.Granted(var hold) ->
                ResponseEntity.created(URI.create("/v1/cell-holds/" + hold.id()))
                        .body(wire(hold));
            case HoldCell.NotGranted refused -> throw refused(refused);
            case HoldCell.Known() -> throw new IllegalStateException("a parcel's hold must be new");
        };
    }

    private static UUID fleet(Caller caller, @Nullable UUID named) {
        Set<UUID> fleets = CellSight.fleets(caller);
        if (named != null) {
            if (!fleets.contains(named)) {
                throw Refusals.rule("fleet_unknown", "The caller does not act for this fleet", "fleetId");
            }
            return named;
        }
        if (fleets.size() != 1) {
            throw Refusals.rule("fleet_required", "The fleet must be specified", "fleetId");
        }
        return fleets.iterator().next();
    }

    private static ProblemException refused(HoldCell.NotGranted refused) {
        if (refused.why() == HoldCell.CellRefusal.LOCKER_UNKNOWN) {
            return Refusals.rule("locker_unknown", "The locker does not exist", "facilityId");
        }
        if (refused.why() == HoldCell.CellRefusal.TOO_MANY_PARCELS) {
            return Refusals.conflict("too_many_parcels", "At most three outgoing parcels are allowed at a time");
        }
        return new ProblemException(Problem.conflict(
                "cells_full",
                "No cell is free",
                Stream.concat(
                                Stream.of(new FieldProblem("size", "cells_full", null)),
                                refused.alternatives().stream()
                                        .map(locker -> new FieldProblem(
                                                "facilityId",
                                                "alternative",
                                                locker.facilityId().toString())))
                        .toArray(FieldProblem[]::new)));
    }

    @Override
    public ResponseEntity<CellHoldPageJson> listCellHolds(
            @Nullable String cursor,
            Integer limit,
            @Nullable CellHoldStateJson state,
            @Nullable UUID orderId,
            @Nullable UUID residentId) {
        var filter = sight.filter(state == null ? null : state.getValue(), orderId, residentId);
        var page = Page.of(
                limit,
                most -> holds.list(filter, Page.after(cursor), most),
                hold -> new Cursor(hold.createdAt(), hold.id()));
        return ResponseEntity.ok(new CellHoldPageJson(page.map(CellsController::wire)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<CellHoldJson> getCellHold(UUID holdId) {
        return ResponseEntity.ok(wire(sight.visible(holdId)));
    }

    @Override
    public ResponseEntity<CellCodeJson> getCellCode(UUID holdId) {
        var hold = sight.opened(holdId);
        Instant now = clock.instant();
        var use = hold.findUse(sight.uses(hold), now).orElseThrow(CellsController::noCode);
        Instant validUntil = (hold.opensAgain(use, now)
                        ? hold.state().findOpensAgainUntil()
                        : hold.state().findEnd())
                .orElseThrow(CellsController::noCode);
        String code = holds.readCode(holdId, use, now).orElseThrow(CellsController::noCode);
        CellCodeJson answer = new CellCodeJson(code, wire(use), hold.place().label(), WireValues.time(validUntil));
        if (holds.isLockSilent(holdId)) {
            answer.offlineCode(cells.offlineCode(hold.place().cellId()).orElse(null));
        }
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(answer);
    }

    @Override
    public ResponseEntity<CellOpeningJson> openCell(UUID holdId, CellOpeningWishJson wish) {
        var hold = sight.opened(holdId);
        var use = hold.findUse(sight.uses(hold), clock.instant()).orElseThrow(CellsController::noCode);
        return switch (openCell.fromAfar(hold, use, Boolean.TRUE.equals(wish.getByOfflineCode()))) {
            case Remote.Open(var opened) -> ResponseEntity.ok(opening(opened, use));
            case Remote.NoCode() -> throw noCode();
            case Remote.NoLock() -> throw Refusals.conflict("no_lock", "No lock is configured");
            case Remote.LockRefuses() ->
                throw Refusals.conflict("lock_refuses", "The provider refused to open the lock");
            case Remote.Unreachable() ->
                throw new ProblemException(new Problem(
                        503,
                        "lock_unreachable",
                        "The lock provider is unavailable; use the offline code",
                        null,
                        List.of(),
                        RETRY));
        };
    }

    private static ProblemException noCode() {
        return Refusals.conflict("no_cell_code", "The caller has no code in this state");
    }

    @Override
    public ResponseEntity<CellHoldJson> releaseCell(UUID holdId) {
        var seen = sight.emptied(holdId);
        boolean isBeingTakenOut = seen.state() instanceof CellHoldState.Leaving;
        if (!isBeingTakenOut && !sight.isBrought(seen)) {
            throw Refusals.conflict("cell_not_held", "The cell was not just emptied");
        }
        return switch ((isBeingTakenOut ? changeCellHold.empty(holdId) : changeCellHold.release(holdId))
                .orElseThrow(Refusals::notFound)) {
            case CellDecision.Changed(var hold, var _) -> ResponseEntity.ok(wire(hold));
            case CellDecision.Ignored(var hold) -> ResponseEntity.ok(wire(hold));
            case CellDecision.Denied() ->
                throw Refusals.conflict("cell_not_held", "The cell is not awaiting a deposit");
        };
    }

    @Override
    public ResponseEntity<CellHoldJson> nameCollector(UUID holdId, UUID residentId) {
        sight.own(holdId);
        return switch (changeCellHold.addCollector(holdId, residentId)) {
            case DONE -> ResponseEntity.ok(wire(holds.find(holdId).orElseThrow(Refusals::notFound)));
            case TOO_MANY ->
                throw Refusals.conflict("too_many_collectors", "At most ten collectors are allowed", "residentId");
            case ENDED -> throw Refusals.conflict("cell_hold_ended", "The hold has ended");
        };
    }

    @Override
    public ResponseEntity<CellHoldJson> dropCollector(UUID holdId, UUID residentId) {
        sight.own(holdId);
        changeCellHold.removeCollector(holdId, residentId);
        return ResponseEntity.ok(wire(holds.find(holdId).orElseThrow(Refusals::notFound)));
    }

    private static CellSize size(CellSizeJson size) {
        return WireValues.constant(CellSize.class, size.getValue());
    }

    private static CellUseJson wire(CellUse use) {
        return CellUseJson.fromValue(WireValues.word(use));
    }

    private static CellOpeningJson opening(CellHold hold, CellUse use) {
        return new CellOpeningJson(hold.id(), hold.place().label(), wire(use));
    }

    private static CellJson wire(Cell cell) {
        return new CellJson(
                cell.id(),
                cell.facilityId(),
                cell.label(),
                CellSizeJson.fromValue(WireValues.word(cell.size())),
                cell.free(),
                cell.retired());
    }

    private static CellHoldJson wire(CellHold hold) {
        var parties = hold.parties();
        var place = hold.place();
        CellHoldJson wire = new CellHoldJson(
                        hold.id(),
                        parties.areOfParcel() ? CellHoldJson.PurposeEnum.PARCEL : CellHoldJson.PurposeEnum.ORDER,
                        place.facilityId(),
                        place.facilityName(),
                        new GeoPointJson(place.lat(), place.lng()).datum(GeoPointJson.DatumEnum.WGS84),
                        place.label(),
                        CellSizeJson.fromValue(WireValues.word(place.size())),
                        CellHoldStateJson.fromValue(hold.state().word()),
                        hold.collectors().stream().sorted().toList(),
                        WireValues.time(hold.createdAt()))
                .orderId(parties.orderId())
                .platformId(parties.platformId())
                .residentId(parties.residentId())
                .fleetId(parties.fleetId())
                .reference(hold.reference())
                .sent(parties.sent() ? true : null)
                .opensAgainUntil(
                        WireValues.timeOrNull(hold.state().findOpensAgainUntil().orElse(null)))
                .endsAt(WireValues.timeOrNull(hold.state().findEnd().orElse(null)));
        if (hold.state() instanceof CellHoldState.Released(var outcome)) {
            wire.outcome(CellHoldJson.OutcomeEnum.fromValue(WireValues.word(outcome)));
        }
        return wire;
    }
}
