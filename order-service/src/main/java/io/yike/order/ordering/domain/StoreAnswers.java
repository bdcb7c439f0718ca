package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Kind;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Applies a store's acceptance, and its later changes to the bag, to an order.
final class StoreAnswers {

    private StoreAnswers() {}

    /// Handles the acceptance.
    ///
    /// @param offered null for a counter order
    static Decision accept(Order order, StoreAnswer answer, OrderState.@Nullable Offered offered) {
        Instant at = answer.acceptedAt();
        return switch (check(order, answer)) {
            case PartialAccept.Verdict.Forbidden _ ->
                order.placement().kind() == Kind.COUNTER
                        ? order.cancelled("item_sold_out", Fault.STORE, order.zero(), Actor.SYSTEM, at)
                        : order.unfulfilled("partial_not_permitted", at);
            case PartialAccept.Verdict.TooExpensive _ -> order.unfulfilled("price_higher", at);
            case PartialAccept.Verdict.Permitted(List<FilledLine> filled) -> {
                Acceptance acceptance = Postponements.forCurrentWindow(
                        order,
                        acceptance(
                                answer,
                                filled,
                                offered == null ? null : offered.offer().promiseAt(),
                                agreedAt(order, offered),
                                null));
                var event = new OrderEvent.Accepted(at, Actor.store(answer.storeId()), acceptance);
                yield PickupPlaces.accepted(
                        order.transition(new OrderState.Accepted(acceptance), at, event), acceptance);
            }
        };
    }

    /// Returns the time that the buyer agreed to: the end of the window, or else the quote's time, or else
    /// the earliest time that an offer showed.
    private static @Nullable Instant agreedAt(Order order, OrderState.@Nullable Offered offered) {
        if (order.window() != null) {
            return order.window().end();
        }
        Instant quoted = order.agreement().quotedTerms().promiseAt();
        return quoted != null || offered == null ? quoted : offered.earliestShown();
    }

    /// Handles a shortage or a weight that the store finds while packing.
    static Decision repacked(
            Order order, Acceptance before, StoreAnswer answer, Function<Acceptance, OrderState> toState) {
        Acceptance after = repack(order, before, answer).orElse(null);
        Instant at = answer.changedAt();
        return after == null || at == null
                ? order.ignored()
                : order.transition(
                        toState.apply(after), at, new OrderEvent.Repacked(at, Actor.store(answer.storeId()), after));
    }

    /// Returns the acceptance after the store's later report, or empty if the report is outdated or not permitted.
    /// Only a corrected weight can raise the price again, and never above the ordered price.
    static Optional<Acceptance> repack(Order order, Acceptance before, StoreAnswer answer) {
        Instant changedAt = answer.changedAt();
        Instant previousChangeAt = before.changedAt();
        if (changedAt == null
                || (previousChangeAt != null && !changedAt.isAfter(previousChangeAt))
                || !answer.storeId().equals(before.storeId())
                || !(check(order, answer) instanceof PartialAccept.Verdict.Permitted(List<FilledLine> filled))) {
            return Optional.empty();
        }
        return totalOfPieceLines(order, filled) > totalOfPieceLines(order, before.lines())
                ? Optional.empty()
                : Optional.of(Postponements.forCurrentWindow(
                        order,
                        acceptance(
                                answer, filled, before.shownPromiseAt(), before.agreedAt(), before.dispensingUntil())));
    }

    /// Returns the total of the lines that were ordered by the piece, in minor units. A subsidy is left out, because it
    /// moves between the lines when the bag changes.
    private static long totalOfPieceLines(Order order, List<FilledLine> filled) {
        return filled.stream()
                .filter(line -> order.item(line.line()).weightGrams() == null)
                .mapToLong(line -> (ProgrammeOrders.isSubsidised(order) ? line.fullPrice() : line.total()).amount())
                .sum();
    }

    private static PartialAccept.Verdict check(Order order, StoreAnswer answer) {
        if (ProgrammeOrders.isSubsidised(order)) {
            return ProgrammeOrders.check(order, answer.lines());
        }
        if (order.agreement().reduction().coupon() != null) {
            return CouponPrices.check(order, answer.lines());
        }
        PartialAccept.Prices prices = switch (order.buyer().pricedBy()) {
            case PLATFORM -> PartialAccept.Prices.PLATFORMS;
            case STORE ->
                order.placement().kind() == Kind.COUNTER ? PartialAccept.Prices.COUNTERS : PartialAccept.Prices.STORES;
        };
        return PartialAccept.check(
                order.lines(), answer.lines(), prices, order.agreement().quotedTerms());
    }

    private static Acceptance acceptance(
            StoreAnswer answer,
            List<FilledLine> filled,
            @Nullable Instant shownPromiseAt,
            @Nullable Instant agreedAt,
            @Nullable Instant dispensingUntil) {
        return new Acceptance(
                answer.storeId(),
                answer.storeName(),
                answer.storeSecondName(),
                answer.storePoint(),
                filled,
                filled.stream().map(FilledLine::total).reduce(Money::plus).orElseThrow(),
                answer.storeTotal(),
                answer.readyAt(),
                answer.promiseAt(),
                shownPromiseAt,
                answer.acceptedAt(),
                answer.load(),
                answer.changedAt(),
                agreedAt,
                answer.number(),
                answer.ageRestricted() ? Boolean.TRUE : null,
                answer.unattended() ? Boolean.TRUE : null,
                dispensingUntil,
                answer.ownDelivery(),
                answer.automatic() ? Boolean.TRUE : null);
    }
}
