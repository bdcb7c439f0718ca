package io.yike.booking.reserving.adapter;

import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.locks.LockCode;
import io.yike.booking.locks.LockCodes;
import io.yike.booking.reserving.AccessCodes;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.desk.AttendVisit;
import io.yike.booking.reserving.desk.HandOutUnits;
import io.yike.booking.reserving.desk.TakeBackUnits;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.doors.OpenDoor;
import io.yike.booking.reserving.doors.OpenDoor.CodeResult;
import io.yike.booking.reserving.doors.OpenDoor.RemoteResult;
import io.yike.booking.reserving.doors.ReadAccessCode;
import io.yike.booking.visits.domain.VisitRefusal;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.AccessApi;
import io.yike.contracts.booking.model.AccessCodeJson;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.HandOutJson;
import io.yike.contracts.booking.model.LockStateJson;
import io.yike.contracts.booking.model.OfflineCodeJson;
import io.yike.contracts.booking.model.OpeningJson;
import io.yike.contracts.booking.model.OpeningTryJson;
import io.yike.contracts.booking.model.ReturnedUnitJson;
import io.yike.contracts.booking.model.TakeBackJson;
import io.yike.contracts.booking.model.UnsentCodeJson;
import io.yike.contracts.booking.model.UnsentCodesJson;
import io.yike.kit.page.Capped;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AccessController implements AccessApi {

    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final int MAX_UNSENT_CODES = 100;

    private final ReadAccessCode readAccessCode;
    private final LockCodes lockCodes;
    private final OpenDoor openDoor;
    private final TakeBackUnits takeBackUnits;
    private final Resources resources;
    private final Facilities facilities;
    private final BookingAccess access;
    private final BookingWire wire;
    private final CurrentCaller currentCaller;
    private final Clock clock;
    private final HandOutUnits handOutUnits;
    private final AttendVisit attendVisit;

    AccessController(
            ReadAccessCode readAccessCode,
            LockCodes lockCodes,
            OpenDoor openDoor,
            TakeBackUnits takeBackUnits,
            Resources resources,
            Facilities facilities,
            BookingAccess access,
            BookingWire wire,
            CurrentCaller currentCaller,
            Clock clock,
            HandOutUnits handOutUnits,
            AttendVisit attendVisit) {
        this.readAccessCode = readAccessCode;
        this.lockCodes = lockCodes;
        this.openDoor = openDoor;
        this.takeBackUnits = takeBackUnits;
        this.resources = resources;
        this.facilities = facilities;
        this.access = access;
        this.wire = wire;
        this.currentCaller = currentCaller;
        this.clock = clock;
        this.handOutUnits = handOutUnits;
        this.attendVisit = attendVisit;
    }

    @Override
    public ResponseEntity<AccessCodeJson> getAccessCode(UUID bookingId) {
        var booking = access.forOwnerOrAgent(bookingId);
        if (booking.isVisit()
                && access.isKeeper(booking)
                && !currentCaller.get().is(Role.RESIDENT, booking.residentId())) {
            throw Refusals.notFound();
        }
        // Read the code before checking the mandate. If the mandate ends in between, the code just read is
        // revoked and so is useless.
        Optional<AccessCodes.AccessCode> read = readAccessCode.read(bookingId);
        if (!access.isOwner(booking)) {
            throw new ProblemException(
                    Problem.conflict("mandate_required", "The caller has no mandate from the resident")
                            .withDetail(
                                    "Request one with POST /v1/mandates and confirm it with the code sent to the resident"));
        }
        AccessCodes.AccessCode code =
                read.orElseThrow(() -> Refusals.conflict("no_access_code", "The booking has no valid access code"));
        List<LockCode> locks = lockCodes.currentOf(bookingId);
        Instant now = clock.instant();
        boolean isValid =
                !now.isBefore(code.valid().start()) && now.isBefore(code.valid().end());
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                .body(new AccessCodeJson(
                                code.code(),
                                WireValues.time(code.valid().start()),
                                WireValues.time(code.valid().end()))
                        .locks(
                                locks.isEmpty()
                                        ? null
                                        : locks.stream()
                                                .map(AccessController::lock)
                                                .toList())
                        .offlineCode(
                                isValid
                                        ? locks.stream()
                                                .filter(lock -> lock.state() != LockCode.State.SET)
                                                .flatMap(lock -> lockCodes.offlineCode(lock.resourceId()).stream())
                                                .findFirst()
                                                .orElse(null)
                                        : null));
    }

    private static LockStateJson lock(LockCode lock) {
        return new LockStateJson(
                lock.resourceId(),
                switch (lock.state()) {
                    case SET -> LockStateJson.StateEnum.SET;
                    case REFUSED -> LockStateJson.StateEnum.REFUSED;
                    case SETTING, REVOKING, REVOKED -> LockStateJson.StateEnum.SETTING;
                });
    }

    @Override
    public ResponseEntity<UnsentCodesJson> listUnsentCodes(UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(
                caller,
                facilities.find(facilityId).orElseThrow(Refusals::notFound).id());
        var unsent = Capped.of(MAX_UNSENT_CODES, limit -> lockCodes.unsent(facilityId, clock.instant(), limit));
        return ResponseEntity.ok(new UnsentCodesJson(unsent.map(code -> new UnsentCodeJson(
                        code.bookingId(),
                        code.resourceId(),
                        WireValues.time(code.valid().start()),
                        UnsentCodeJson.ReasonEnum.fromValue(
                                WireValues.wireValue(Objects.requireNonNull(code.problem()))))))
                .truncated(unsent.truncated()));
    }

    @Override
    public ResponseEntity<Void> setOfflineCode(UUID resourceId, OfflineCodeJson code) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Resource resource = resources.find(resourceId).orElseThrow(Refusals::notFound);
        Refusals.requireKeeper(caller, resource.facilityId());
        if (resource.profile().lockId() == null) {
            throw Refusals.unprocessable("no_lock", "No lock is configured", "resourceId");
        }
        lockCodes.setOfflineCode(resourceId, code.getCode());
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<OpeningJson> openDoor(UUID bookingId) {
        return switch (openDoor.openRemotely(access.forOwner(bookingId).id())) {
            case RemoteResult.Open(var booking) ->
                ResponseEntity.ok(new OpeningJson(
                        booking.id(), WireValues.time(booking.span().end())));
            case RemoteResult.NoCode() ->
                throw Refusals.conflict("no_access_code", "The booking has no valid access code");
            case RemoteResult.NoLock() -> throw Refusals.conflict("no_lock", "No lock is configured");
            case RemoteResult.LockRefuses() ->
                throw Refusals.conflict("lock_refuses", "The provider refused to open the lock");
            case RemoteResult.Unreachable() ->
                throw new ProblemException(new Problem(
                        503,
                        "lock_unreachable",
                        "The lock provider is unavailable; use the access code",
                        null,
                        List.of(),
                        RETRY));
        };
    }

    @Override
    public ResponseEntity<OpeningJson> openResource(UUID resourceId, OpeningTryJson opening) {
        Caller caller = currentCaller.get();
        caller.require(Role.DEVICE);
        Resource resource = resources
                .find(resourceId)
                .filter(it -> caller.is("facility", it.facilityId()))
                .orElseThrow(Refusals::notFound);
        return switch (openDoor.open(resource.id(), opening.getCode())) {
            case CodeResult.Open(var booking) ->
                ResponseEntity.ok(new OpeningJson(
                        booking.id(), WireValues.time(booking.span().end())));
            case CodeResult.Wrong() ->
                throw Refusals.unprocessable("code_wrong", "The code is not currently valid here", "code");
            case CodeResult.Locked(Instant until) -> throw Refusals.doorLocked(until, clock.instant());
        };
    }

    @Override
    public ResponseEntity<BookingJson> handOut(UUID bookingId, HandOutJson named) {
        boolean isVisit = access.forWorkerOr(access::forStaff, bookingId).isVisit();
        Caller caller = currentCaller.get();
        var request = new HandOutUnits.Request(
                Objects.requireNonNullElse(named.getUnits(), List.of()),
                Boolean.TRUE.equals(named.getOnlyNamed()),
                Boolean.TRUE.equals(named.getCashReceived()),
                caller.subject(),
                WireValues.instantOrNull("happenedAt", named.getHappenedAt()));
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                isVisit
                        ? attendVisit.arrive(bookingId, request, named.getCode(), caller.has(Role.OPERATOR))
                        : handOutUnits.handOut(bookingId, request))));
    }

    @Override
    public ResponseEntity<BookingJson> takeBack(UUID bookingId, TakeBackJson back) {
        Booking booking = access.forWorkerOr(access::forStaff, bookingId);
        boolean isWorker = !access.isStaff(booking);
        if (isWorker && !attendVisit.isAssigned(bookingId, currentCaller.get().subject())) {
            throw VisitWire.refused(new VisitRefusal.NotTheWorker());
        }
        // A worker only finishes. A damaged or lost unit would take her service off the market.
        List<Claims.Return> returns = back.getUnits().stream()
                .map(unit -> isWorker
                        ? new Claims.Return(unit.getUnitId(), Condition.GOOD, List.of(), null, false)
                        : returned(unit))
                .toList();
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(takeBackUnits.takeBack(
                bookingId,
                returns,
                currentCaller.get().subject(),
                WireValues.instantOrNull("happenedAt", back.getHappenedAt())))));
    }

    private static Claims.Return returned(ReturnedUnitJson wire) {
        boolean isLost = Boolean.TRUE.equals(wire.getLost());
        return new Claims.Return(
                wire.getUnitId(),
                isLost
                        ? Condition.DAMAGED
                        : WireValues.constant(
                                Condition.class, wire.getCondition().getValue()),
                Objects.requireNonNullElse(wire.getMissingParts(), List.of()),
                wire.getNote(),
                isLost);
    }
}
