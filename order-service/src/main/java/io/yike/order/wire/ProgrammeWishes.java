package io.yike.order.wire;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeWish;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.Wanted;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.RoundTerms;
import java.time.Clock;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reads which programme and member the request for a quote or an order names.
@Component
public class ProgrammeWishes {

    private final Rounds rounds;
    private final Clock clock;

    ProgrammeWishes(Rounds rounds, Clock clock) {
        this.rounds = rounds;
        this.clock = clock;
    }

    /// Returns null if the request is under no programme. A round's programme applies without being named.
    ///
    /// @throws ProblemException 422 if the request cannot be under a programme
    public @Nullable ProgrammeWish of(
            Caller caller,
            Buyer buyer,
            Wanted wanted,
            @Nullable UUID named,
            @Nullable String card,
            boolean handedOver) {
        UUID roundId = wanted.stores().roundId();
        RoundTerms round =
                roundId == null ? null : rounds.find(roundId).orElseThrow().terms();
        UUID programmeId = round == null || round.programmeId() == null ? named : round.programmeId();
        if (named != null && !named.equals(programmeId)) {
            throw Wire.refused("round_mismatch", "The request does not match the round", "programmeId");
        }
        boolean isUnderProgramme = programmeId != null || card != null;
        boolean isAtCounter = wanted.kind() == Kind.COUNTER;
        if (handedOver && !(isUnderProgramme && isAtCounter && wanted.fulfilment() == Fulfilment.PICKUP)) {
            throw Wire.refused(
                    "hand_over_not_possible",
                    "Only a counter pickup under a programme can be handed over at once",
                    "handedOver");
        }
        if (!isUnderProgramme) {
            return null;
        }
        if (card != null && !isAtCounter) {
            throw refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.CARD_UNKNOWN, "card"));
        }
        if (buyer.role() == Buyer.Role.PLATFORM) {
            throw refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.PROGRAMME_UNKNOWN, "programmeId"));
        }
        UUID storeId = isAtCounter ? wanted.storeId() : wanted.stores().only();
        if (storeId == null) {
            throw Wire.refused("store_required", "An order under a programme must name its store", "onlyStoreId");
        }
        boolean firstOnly = round != null && !round.isOpenToAll(clock.instant());
        return new ProgrammeWish(
                programmeId, buyer.residentId(), card, namedBy(caller, buyer, card), storeId, firstOnly, handedOver);
    }

    private static ProgrammeWish.NamedBy namedBy(Caller caller, Buyer buyer, @Nullable String card) {
        if (card != null) {
            return ProgrammeWish.NamedBy.CARD;
        }
        return caller.is(Role.RESIDENT, buyer.id()) ? ProgrammeWish.NamedBy.LOGIN : ProgrammeWish.NamedBy.AGENT;
    }

    /// 422 with the rule's code.
    public static ProblemException refused(ProgrammeRefusal refusal) {
        String code = WireValues.word(refusal.rule());
        String title = switch (refusal.rule()) {
            case PROGRAMME_UNKNOWN -> "No such programme, or the buyer is not its member";
            case CARD_UNKNOWN -> "No such card";
            case PROGRAMME_NOT_RUNNING -> "The programme does not run on that day";
            case STORE_NOT_IN_PROGRAMME -> "The store is not in the programme";
            case ITEM_NOT_IN_PROGRAMME -> "The item is not in the programme";
            case PRICE_ABOVE_CEILING -> "The store's price is above the programme's ceiling";
            case ALLOWANCE_USED -> "The household's allowance is used up";
            case FIRST_MEMBERS_ONLY -> "The round is not yet open to all members";
        };
        Problem problem = Problem.unprocessable(code, title, new FieldProblem(refusal.field(), code, null));
        String detail = refusal.detail();
        return new ProblemException(detail == null ? problem : problem.withDetail(detail));
    }
}
