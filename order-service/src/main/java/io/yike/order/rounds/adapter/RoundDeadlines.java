package io.yike.order.rounds.adapter;

import io.yike.kit.deadline.DeadlineHandler;
import io.yike.order.ordering.CancelOrder;
import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Postponements;
import io.yike.order.rounds.ChangeRound;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.RoundTerms;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Closes rounds, cancels the orders of those that failed, and moves those of a postponed one.
/// An order that has ended stays as it is.
@Configuration(proxyBeanMethods = false)
class RoundDeadlines {

    record Handler(String kind, BiConsumer<UUID, Instant> action) implements DeadlineHandler {

        @Override
        public void on(String id, Instant now) {
            action.accept(UUID.fromString(id), now);
        }
    }

    @Bean
    DeadlineHandler roundCloses(ChangeRound changeRound) {
        return new Handler(ChangeRound.CLOSING, changeRound::close);
    }

    @Bean
    DeadlineHandler roundIsPostponed(ChangeOrder changeOrder, Rounds rounds) {
        return new Handler(
                ChangeRound.ORDER_POSTPONED,
                (id, now) -> changeOrder.change(id, order -> {
                    RoundTerms terms = rounds.find(
                                    Objects.requireNonNull(order.agreement().roundId()))
                            .orElseThrow()
                            .terms();
                    return Postponements.apply(order, terms.window(), Actor.store(terms.storeId()), now);
                }));
    }

    @Bean
    DeadlineHandler roundIsTooSmall(CancelOrder cancelOrder) {
        return new Handler(
                ChangeRound.ORDER_TOO_SMALL,
                (id, _) -> cancelOrder.cancel(id, CancelReason.ROUND_TOO_SMALL, Fault.NOBODY, Actor.SYSTEM, 0));
    }

    @Bean
    DeadlineHandler roundIsCancelled(CancelOrder cancelOrder) {
        return new Handler(
                ChangeRound.ORDER_CANCELLED,
                (id, _) -> cancelOrder.cancel(id, CancelReason.ROUND_CANCELLED, Fault.STORE, Actor.SYSTEM, 0));
    }

    @Bean
    DeadlineHandler roundsStoreHasClosed(CancelOrder cancelOrder) {
        return new Handler(
                ChangeRound.ORDER_STORE_CLOSED,
                (id, now) -> cancelOrder.cancelUnlessLeft(id, CancelReason.ROUND_CANCELLED, now));
    }
}
