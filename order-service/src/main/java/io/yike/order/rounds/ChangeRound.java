package io.yike.order.rounds;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.domain.Meal;
import io.yike.order.rounds.domain.PostponeRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundState;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.Wire;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Opens, closes, postpones and cancels rounds, in the caller's transaction.
///
/// The transaction in which a round fails cancels no order. It sets a deadline for each, so every order is
/// cancelled in a transaction of its own, and a crash or a failure in between loses none of them.
@Component
public class ChangeRound {

    /// The deadline of a round at its closing time.
    public static final String CLOSING = "round-closing";

    /// The deadline of an order whose round closed with too few orders.
    public static final String ORDER_TOO_SMALL = "round-order-too-small";

    /// The deadline of an order whose round the store cancelled.
    public static final String ORDER_CANCELLED = "round-order-cancelled";

    /// The deadline of an order whose round was cancelled because the store has closed.
    public static final String ORDER_STORE_CLOSED = "round-order-store-closed";

    /// The deadline of an order whose round has a new window.
    public static final String ORDER_POSTPONED = "round-order-postponed";

    private final Rounds rounds;
    private final Deadlines deadlines;
    private final PickupPoints points;

    ChangeRound(Rounds rounds, Deadlines deadlines, PickupPoints points) {
        this.points = points;
        this.rounds = rounds;
        this.deadlines = deadlines;
    }

    /// Opens a round.
    ///
    /// @throws ProblemException 422 if the round's pickup point has just been retired
    public Round open(UUID id, RoundTerms terms, Instant now) {
        UUID pointId = terms.pickupPointId();
        if (pointId != null) {
            points.lockShared(pointId);
            var _ = points.getInUse(pointId, terms.storeId());
        }
        Round round = Round.opened(id, terms, now);
        publishOnce(() -> rounds.add(round));
        deadlines.set(CLOSING, id.toString(), terms.closesAt());
        return round;
    }

    /// Closes the round at its closing time. Does nothing unless the round is open.
    public void close(UUID id, Instant now) {
        Round round = rounds.lock(id);
        if (round.state() == RoundState.OPEN) {
            save(round.closed(), ORDER_TOO_SMALL, now);
        }
    }

    /// Gives the round later times. Like a failure, a new window reaches each order through a deadline.
    ///
    /// @param closesAt null to keep the closing time
    /// @return why the round is unchanged; null if it has these times now
    @Transactional
    public @Nullable PostponeRefusal postpone(UUID id, @Nullable Instant closesAt, Window window, Instant now) {
        Round round = rounds.lock(id);
        Instant nextClose = closesAt == null ? round.terms().closesAt() : closesAt;
        PostponeRefusal refusal = round.postponeRefusal(nextClose, window, now);
        if (refusal != null) {
            return refusal;
        }
        publishOnce(() -> rounds.saveTimes(round.postponed(nextClose, window)));
        if (!nextClose.equals(round.terms().closesAt())) {
            deadlines.set(CLOSING, id.toString(), nextClose);
        }
        if (!window.equals(round.terms().window())) {
            rounds.orderIds(id).forEach(orderId -> deadlines.set(ORDER_POSTPONED, orderId.toString(), now));
        }
        return null;
    }

    /// Cancels the round. Returns it unchanged if it has already failed or its window has ended.
    @Transactional
    public Round cancel(UUID id, Instant now) {
        return cancel(id, ORDER_CANCELLED, now);
    }

    /// Cancels the round likewise, but lets the bags that have left the store be delivered.
    public void cancelAtClosure(UUID id, Instant now) {
        var _ = cancel(id, ORDER_STORE_CLOSED, now);
    }

    private Round cancel(UUID id, String orderDeadline, Instant now) {
        Round round = rounds.lock(id);
        if (round.isOver(now)) {
            return round;
        }
        deadlines.clear(CLOSING, id.toString());
        return save(round.cancelled(), orderDeadline, now);
    }

    /// Changes a meal's menu and portions. The round's lock keeps an order from passing the new limits.
    ///
    /// @throws ProblemException 409 if the meal is over, or more portions are ordered; 422 for a group buy
    @Transactional
    public void editMeal(UUID id, UnaryOperator<Meal> edit, Instant now) {
        Round round = rounds.lock(id);
        Meal next = edit.apply(Optional.ofNullable(round.terms().meal()).orElseThrow(() -> notAMeal(null)));
        if (round.isOver(now)) {
            throw new ProblemException(
                    Problem.conflict("round_over", "The round was cancelled or its window has ended"));
        }
        if (next.left(round.ordered()).values().stream().anyMatch(left -> left < 0)) {
            throw new ProblemException(Problem.conflict("portions_ordered", "More portions are ordered already"));
        }
        rounds.saveMeal(id, next);
    }

    public static ProblemException notAMeal(@Nullable String field) {
        return Wire.refused("not_a_meal", "Only a meal has a menu and portions", field);
    }

    private static void publishOnce(Runnable write) {
        try {
            write.run();
        } catch (DuplicateKeyException _) {
            throw Wire.refused("meal_exists", "The store has published this meal already", "window");
        }
    }

    /// Saves a closed round. If it has failed, each of its orders gets this deadline.
    private Round save(Round round, String orderDeadline, Instant now) {
        rounds.saveClosed(round, now);
        if (round.state().hasFailed()) {
            rounds.orderIds(round.id()).forEach(orderId -> deadlines.set(orderDeadline, orderId.toString(), now));
        }
        return round;
    }
}
