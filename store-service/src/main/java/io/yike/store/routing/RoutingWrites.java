package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.kit.jdbc.DeferredWrite;
import io.yike.store.ranking.UnmetReason;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OrderNumber;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The SQL that updates routings and offers at the commit. If a transaction saves one several times, the last save
/// wins.
final class RoutingWrites {

    /// A saved routing.
    ///
    /// @param candidates as JSON; null keeps the earlier ones
    record ChangedRouting(Routing routing, @Nullable String candidates, Instant at) {

        private StateRow state() {
            return StateRow.of(routing.state());
        }
    }

    /// A saved offer.
    ///
    /// @param packed its accepted lines, as JSON
    record ChangedOffer(Offer offer, @Nullable String packed) {

        private Optional<OrderNumber> number() {
            return Optional.ofNullable(offer.number());
        }
    }

    static final DeferredWrite<ChangedRouting> ROUTINGS = DeferredWrite.<ChangedRouting>of("changed_routing")
            .column("order_id", "uuid", row -> row.routing.order().id())
            .column("state", "text", row -> row.routing.state().code())
            .column("store_id", "uuid", row -> row.state().storeId())
            .column("offer_id", "uuid", row -> row.state().offerId())
            .column("reason", "text", row -> row.state().reason())
            .column("attempts", "integer", row -> row.routing.attempts())
            .column("sequence", "bigint", row -> row.routing.sequence())
            .column("candidates", "json", ChangedRouting::candidates)
            .time("offer_at", row -> row.state().offerAt())
            .time("route_until", row -> row.state().routeUntil())
            .time("changed_at", ChangedRouting::at)
            .flushedBeforeUseOf("routing")
            .writtenBy("""
                    saved_routing AS (
                        UPDATE routing
                           SET state = latest.state, store_id = latest.store_id, offer_id = latest.offer_id,
                               offer_at = latest.offer_at, reason = latest.reason, attempts = latest.attempts,
                               sequence = latest.sequence, changed_at = latest.changed_at,
                               route_until = coalesce(
                                   (SELECT route_until FROM changed_routing
                                     WHERE order_id = latest.order_id AND route_until IS NOT NULL
                                     ORDER BY number DESC LIMIT 1), routing.route_until),
                               candidates = coalesce(
                                   (SELECT candidates FROM changed_routing
                                     WHERE order_id = latest.order_id AND candidates IS NOT NULL
                                     ORDER BY number DESC LIMIT 1), routing.candidates)
                          FROM (SELECT DISTINCT ON (order_id) * FROM changed_routing
                                 ORDER BY order_id, number DESC) AS latest
                         WHERE routing.order_id = latest.order_id)""");

    static final DeferredWrite<ChangedOffer> OFFERS = DeferredWrite.<ChangedOffer>of("changed_offer")
            .column("id", "uuid", row -> row.offer.id())
            .column("state", "text", row -> wireValue(row.offer.state()))
            .column("accepted_lines", "jsonb", ChangedOffer::packed)
            .column("reason", "text", row -> row.offer.reason())
            .column(
                    "number_day",
                    "date",
                    row -> row.number().map(OrderNumber::day).orElse(null))
            .column(
                    "order_number",
                    "integer",
                    row -> row.number().map(OrderNumber::value).orElse(null))
            .time("answered_at", row -> row.offer.answeredAt())
            .time("ready_at", row -> row.offer.readyAt())
            .time("promise_at", row -> row.offer.promiseAt())
            .flushedBeforeUseOf("offer")
            .writtenBy("""
                    saved_offer AS (
                        UPDATE offer
                           SET state = latest.state, accepted_lines = latest.accepted_lines, reason = latest.reason,
                               answered_at = latest.answered_at, ready_at = latest.ready_at,
                               promise_at = latest.promise_at, number_day = latest.number_day,
                               number = latest.order_number
                          FROM (SELECT DISTINCT ON (id) * FROM changed_offer ORDER BY id, number DESC) AS latest
                         WHERE offer.id = latest.id)""");

    private RoutingWrites() {}

    private record StateRow(
            @Nullable UUID storeId,
            @Nullable UUID offerId,
            @Nullable Instant offerAt,
            @Nullable Instant routeUntil,
            @Nullable String reason) {

        static StateRow of(RoutingState state) {
            return switch (state) {
                case RoutingState.AwaitingPayment _ -> new StateRow(null, null, null, null, null);
                case RoutingState.Seeking(Instant until) -> new StateRow(null, null, null, until, null);
                case RoutingState.Scheduled(Instant until, UUID storeId, Instant offerAt) ->
                    new StateRow(storeId, null, offerAt, until, null);
                case RoutingState.Offering(Instant until, UUID storeId, UUID offerId) ->
                    new StateRow(storeId, offerId, null, until, null);
                case RoutingState.Accepted(UUID storeId, UUID offerId) ->
                    new StateRow(storeId, offerId, null, null, null);
                case RoutingState.Ready(UUID storeId, UUID offerId) -> new StateRow(storeId, offerId, null, null, null);
                case RoutingState.Completed(UUID storeId, UUID offerId) ->
                    new StateRow(storeId, offerId, null, null, null);
                case RoutingState.Failed(UnmetReason reason) -> new StateRow(null, null, null, null, wireValue(reason));
                case RoutingState.Released(String reason) -> new StateRow(null, null, null, null, reason);
            };
        }
    }
}
