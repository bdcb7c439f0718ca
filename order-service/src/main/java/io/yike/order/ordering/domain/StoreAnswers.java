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
        return switch (judge(order, answer)) {
            case PartialAccept.Verdict.Forbidden _ ->
                order.kind() == Kind.COUNTER
                        ? order.cancelled("item_sold_out", Fault.STORE, order.nothing(), Actor.SYSTEM, at)
                        : order.unfulfilled("partial_not_permitted", at);
            case PartialAccept.Verdict.TooDear _ -> order.unfulfilled("price_higher", at);
            case PartialAccept.Verdict.Permitted(List<Filled> filled) -> {
                Acceptance acceptance = acceptance(
                        answer,
                        filled,
                        offered == null ? null : offered.offer().promiseAt(),
                        agreedAt(order, offered),
                        null);
                yield order.changed(
                        new OrderState.Accepted(acceptance),
                        at,
                        new OrderEvent.Accepted(at, Actor.store(answer.storeId()), acceptance));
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
    static Decision repacked(Order order, Acceptance before, StoreAnswer answer, Function<Acceptance, OrderState> in) {
        Acceptance after = repack(order, before, answer).orElse(null);
        Instant at = answer.changedAt();
        return after == null || at == null
                ? order.late()
                : order.changed(in.apply(after), at, new OrderEvent.Repacked(at, Actor.store(answer.storeId()), after));
    }

    /// The store's latest report applies. Only a corrected weight can raise the price again, and never above
    /// the ordered one.
    static Optional<Acceptance> repack(Order order, Acceptance before, StoreAnswer answer) {
        Instant changedAt = answer.changedAt();
        Instant known = before.changedAt();
        if (changedAt == null
                || (known != null && !changedAt.isAfter(known))
                || !answer.storeId().equals(before.storeId())
                || !(judge(order, answer) instanceof PartialAccept.Verdict.Permitted(List<Filled> filled))) {
            return Optional.empty();
        }
        return ofPieces(order, filled) > ofPieces(order, before.lines())
                ? Optional.empty()
                : Optional.of(acceptance(
                        answer, filled, before.shownPromiseAt(), before.agreedAt(), before.dispensingUntil()));
    }

    /// Returns the total of the lines that were ordered by the piece, in minor units.
    private static long ofPieces(Order order, List<Filled> filled) {
        return filled.stream()
                .filter(line -> order.item(line.line()).weightGrams() == null)
                .mapToLong(line -> line.total().amount())
                .sum();
    }

    private static PartialAccept.Verdict judge(Order order, StoreAnswer answer) {
        PartialAccept.Prices prices = switch (order.buyer().pricedBy()) {
            case PLATFORM -> PartialAccept.Prices.PLATFORMS;
            case STORE -> order.kind() == Kind.COUNTER ? PartialAccept.Prices.COUNTERS : PartialAccept.Prices.STORES;
        };
        return PartialAccept.judge(
                order.lines(),
                answer.lines(),
                prices,
                order.agreement().quotedTerms().storePriceLimit());
    }

    private static Acceptance acceptance(
            StoreAnswer answer,
            List<Filled> filled,
            @Nullable Instant shownPromiseAt,
            @Nullable Instant agreedAt,
            @Nullable Instant dispensingUntil) {
        return new Acceptance(
                answer.storeId(),
                answer.storeName(),
                answer.storePoint(),
                filled,
                filled.stream().map(Filled::total).reduce(Money::plus).orElseThrow(),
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
                dispensingUntil);
    }
}
