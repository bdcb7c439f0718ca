package io.yike.order.tracking;

import io.yike.contracts.order.api.TrackingApi;
import io.yike.contracts.order.model.RoutingJson;
import io.yike.contracts.order.model.TimelineEntryJson;
import io.yike.contracts.order.model.TimelineJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.tracking.OrderSight.Sight;
import io.yike.order.wire.Buyers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class TrackingController implements TrackingApi {

    private static final Problem TOO_MANY_STREAMS = new Problem(
            429, "too_many_streams", "Too many event streams are open", null, List.of(), Duration.ofSeconds(10));

    private final Timeline timeline;
    private final StoreSearch storeSearch;
    private final TimelineStreams streams;
    private final OrderSight orderSight;
    private final CurrentCaller currentCaller;

    TrackingController(
            Timeline timeline,
            StoreSearch storeSearch,
            TimelineStreams streams,
            OrderSight orderSight,
            CurrentCaller currentCaller) {
        this.timeline = timeline;
        this.storeSearch = storeSearch;
        this.streams = streams;
        this.orderSight = orderSight;
        this.currentCaller = currentCaller;
    }

    /// The stored timeline. The contract's one operation has two media types; the stream has a method of its own.
    @Override
    @GetMapping(value = PATH_LIST_ORDER_EVENTS, produces = MediaType.APPLICATION_JSON_VALUE)
    public ResponseEntity<TimelineJson> listOrderEvents(
            UUID orderId, @Nullable String cursor, Integer limit, @Nullable Long lastEventID) {
        Caller caller = currentCaller.get();
        Sight sight = sight(orderId, caller);
        List<TimelineEntryJson> items =
                timeline.list(orderId, stores(sight, caller), cursor == null ? 0 : position(cursor), limit).stream()
                        .map(entry -> entry.view(sight))
                        .toList();
        TimelineJson answer = new TimelineJson(items);
        if (!items.isEmpty()) {
            answer.nextCursor(Long.toString(items.getLast().getSequence()));
        }
        return ResponseEntity.ok(answer);
    }

    /// The sequence of the last entry of the page before. Entries are given their sequence under the order's lock, so
    /// none appears before one that was already read.
    private static long position(String cursor) {
        if (!cursor.matches("[0-9]{1,18}")) {
            throw new ProblemException(Problem.invalidCursor());
        }
        return Long.parseLong(cursor);
    }

    @GetMapping(value = PATH_LIST_ORDER_EVENTS, produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    SseEmitter streamOrderEvents(
            @PathVariable("orderId") UUID orderId,
            @RequestHeader(value = "Last-Event-ID", required = false) @Nullable Long lastEventId) {
        Caller caller = currentCaller.get();
        Sight sight = sight(orderId, caller);
        if (lastEventId != null && lastEventId < 0) {
            throw new ProblemException(Problem.malformed("Last-Event-ID", "out_of_range", "must be at least 0"));
        }
        return streams.open(
                        caller.subject(),
                        orderId,
                        stores(sight, caller),
                        () -> orderSight.of(orderId, caller),
                        currentCaller.expiresAt(),
                        lastEventId == null ? 0 : lastEventId)
                .orElseThrow(() -> new ProblemException(TOO_MANY_STREAMS));
    }

    @Override
    public ResponseEntity<RoutingJson> getOrderRouting(UUID orderId) {
        if (sight(orderId, currentCaller.get()) != Sight.EVERYTHING) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.ok(storeSearch.of(orderId));
    }

    private Sight sight(UUID orderId, Caller caller) {
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT, Role.OPERATOR);
        Sight sight = orderSight.of(orderId, caller);
        if (sight == Sight.NOTHING) {
            throw new ProblemException(Problem.notFound());
        }
        return sight;
    }

    private static @Nullable Set<UUID> stores(Sight sight, Caller caller) {
        return sight == Sight.EVERYTHING ? null : Buyers.ids(caller, Role.STORE);
    }
}
