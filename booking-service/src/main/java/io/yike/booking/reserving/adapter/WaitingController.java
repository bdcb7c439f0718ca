package io.yike.booking.reserving.adapter;

import io.yike.booking.keeping.Facilities;
import io.yike.booking.keeping.Resources;
import io.yike.booking.keeping.domain.Resource;
import io.yike.booking.reserving.WaitInLine;
import io.yike.booking.reserving.WaitInLine.Joining;
import io.yike.booking.reserving.WaitingLists;
import io.yike.booking.reserving.domain.Waiting;
import io.yike.booking.reserving.domain.WaitingState;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.WaitingApi;
import io.yike.contracts.booking.model.NewWaitingJson;
import io.yike.contracts.booking.model.WaitingJson;
import io.yike.contracts.booking.model.WaitingPageJson;
import io.yike.contracts.booking.model.WaitingStateJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class WaitingController implements WaitingApi {

    private final WaitInLine waitInLine;
    private final WaitingLists lists;
    private final Facilities facilities;
    private final Resources resources;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    WaitingController(
            WaitInLine waitInLine,
            WaitingLists lists,
            Facilities facilities,
            Resources resources,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.waitInLine = waitInLine;
        this.lists = lists;
        this.facilities = facilities;
        this.resources = resources;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<WaitingJson> joinWaitingList(String idempotencyKey, NewWaitingJson wanted) {
        UUID resident = resident(wanted.getResidentId());
        return idempotency.once("joinWaitingList", idempotencyKey, wanted, WaitingJson.class, () -> {
            Resource resource = resources
                    .find(wanted.getResourceId())
                    .orElseThrow(
                            () -> Refusals.rule("resource_unknown", "The resource does not exist here", "resourceId"));
            Span span = Span.find(
                            WireValues.instant("start", wanted.getStart()), WireValues.instant("end", wanted.getEnd()))
                    .orElseThrow(
                            () -> Refusals.rule("end_before_start", "The time range ends before it starts", "end"));
            return switch (waitInLine.join(
                    facilities.find(resource.facilityId()).orElseThrow(),
                    resource,
                    resident,
                    span,
                    Objects.requireNonNullElse(wanted.getQuantity(), 1),
                    wanted.getSign())) {
                case Joining.Waits(var waiting) ->
                    ResponseEntity.created(URI.create("/v1/waiting-list/" + waiting.id()))
                            .body(wire(waiting, lists.positions(List.of(waiting))));
                case Joining.Already() ->
                    throw Refusals.conflict(
                            "waiting_already", "The resident is already on the waiting list", "resourceId");
                case Joining.Never(var why) -> throw BookingProblems.refused(why, "");
                case Joining.BadTime(var why) -> throw BookingProblems.refused(why);
            };
        });
    }

    @Override
    public ResponseEntity<WaitingPageJson> listWaiting(
            @Nullable UUID residentId, @Nullable String cursor, Integer limit) {
        UUID resident = resident(residentId);
        var page = Page.of(
                limit,
                most -> lists.list(resident, Page.after(cursor), most),
                waiting -> new Cursor(waiting.createdAt(), waiting.id()));
        Map<UUID, Integer> positions = lists.positions(page.items());
        return ResponseEntity.ok(
                new WaitingPageJson(page.map(waiting -> wire(waiting, positions))).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<WaitingJson> leaveWaitingList(UUID waitingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        var waiting = lists.find(waitingId)
                .filter(it -> mandates.actingFor(it.residentId(), caller).is(Role.RESIDENT, it.residentId()))
                .orElseThrow(Refusals::notFound);
        return ResponseEntity.ok(wire(
                waitInLine
                        .leave(waiting.id())
                        .orElseThrow(() -> Refusals.conflict("not_waiting", "The entry is no longer waiting")),
                Map.of()));
    }

    private UUID resident(@Nullable UUID named) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        return named == null
                ? Refusals.onlyResident(caller)
                : Refusals.resident(mandates.actingFor(named, caller), named);
    }

    private static WaitingJson wire(Waiting waiting, Map<UUID, Integer> positions) {
        return new WaitingJson(
                        waiting.id(),
                        waiting.resourceId(),
                        waiting.residentId(),
                        WireValues.time(waiting.span().start()),
                        WireValues.time(waiting.span().end()),
                        waiting.quantity(),
                        WaitingStateJson.fromValue(waiting.state().word()),
                        WireValues.time(waiting.createdAt()))
                .position(positions.get(waiting.id()))
                .sign(waiting.sign())
                .bookingId(bookingId(waiting.state()));
    }

    private static @Nullable UUID bookingId(WaitingState state) {
        return switch (state) {
            case WaitingState.Offered(UUID bookingId) -> bookingId;
            case WaitingState.Taken(UUID bookingId) -> bookingId;
            case WaitingState.Lapsed(UUID bookingId) -> bookingId;
            case WaitingState.InLine _, WaitingState.Left _, WaitingState.Passed _ -> null;
        };
    }
}
