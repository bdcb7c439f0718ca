package io.yike.order.wire;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.quoting.domain.BasketRules.Wish;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.JoinRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
import java.time.Clock;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Applies the terms of a round to the request for a quote or an order that names it.
@Component
public class RoundWishes {

    private final Rounds rounds;
    private final Clock clock;

    RoundWishes(Rounds rounds, Clock clock) {
        this.rounds = rounds;
        this.clock = clock;
    }

    /// Returns the wish with the round's store and window, or unchanged without a round.
    ///
    /// @throws ProblemException 409 if the round is closed or full; 422 if the wish does not fit it
    public Wish of(Wish wish, @Nullable UUID roundId) {
        if (roundId == null) {
            return wish;
        }
        Round round = rounds.find(roundId).orElseThrow(() -> Wire.refused("round_unknown", "No such round", "roundId"));
        JoinRefusal refusal = round.joinRefusal(clock.instant());
        if (refusal != null) {
            throw refused(refusal);
        }
        RoundTerms terms = round.terms();
        String field = mismatch(wish, terms);
        if (field != null) {
            throw Wire.refused("round_mismatch", "The request does not match the round", field);
        }
        for (int i = 0; i < wish.lines().size(); i++) {
            if (terms.findItem(wish.lines().get(i).sku()).isEmpty()) {
                throw Wire.refused("item_not_in_round", "The round does not offer the item", "lines[" + i + "].sku");
            }
        }
        return new Wish(
                wish.pricedBy(),
                wish.kind(),
                wish.fulfilment(),
                wish.storeId(),
                wish.lines(),
                wish.discount(),
                wish.destination() == null && wish.fulfilment() == Fulfilment.PICKUP
                        ? terms.point()
                        : wish.destination(),
                terms.window().start(),
                terms.window().end(),
                new StoreChoice(terms.storeId(), wish.stores().except(), roundId));
    }

    private static @Nullable String mismatch(Wish wish, RoundTerms terms) {
        Window window = terms.window();
        UUID named = wish.stores().only();
        if (wish.kind() != Kind.ROUTED) {
            return "kind";
        }
        if (named != null && !named.equals(terms.storeId())) {
            return "onlyStoreId";
        }
        boolean sameWindow =
                window.start().equals(wish.windowStart()) && window.end().equals(wish.windowEnd());
        return wish.windowStart() == null || sameWindow ? null : "window";
    }

    /// 409 with the refusal's code.
    public static ProblemException refused(JoinRefusal refusal) {
        String code = WireValues.word(refusal);
        String title = switch (refusal) {
            case ROUND_CLOSED -> "The round takes no more orders";
            case ROUND_FULL -> "The round is full";
        };
        return new ProblemException(Problem.conflict(code, title, new FieldProblem("roundId", code, null)));
    }
}
