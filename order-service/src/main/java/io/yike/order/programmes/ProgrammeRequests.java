package io.yike.order.programmes;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderOption;
import io.yike.order.programmes.domain.AllowanceResult;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeRequest;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.wire.Wire;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reads which programme and member the request for a quote or an order names, and applies the subsidy.
@Component
public class ProgrammeRequests {

    private final Allowances allowances;

    ProgrammeRequests(Allowances allowances) {
        this.allowances = allowances;
    }

    /// The programme that a request or its round names.
    ///
    /// @param programmeId null if neither names one
    /// @param firstOnly whether the round is open only to members with priority
    public record Selection(@Nullable UUID programmeId, boolean firstOnly) {}

    /// Returns null if the request is under no programme.
    ///
    /// @throws ProblemException 422 if the request cannot be under a programme
    public @Nullable ProgrammeRequest of(
            Caller caller,
            Buyer buyer,
            RequestedBasket requested,
            Selection selection,
            @Nullable String card,
            boolean handedOver) {
        UUID programmeId = selection.programmeId();
        boolean isUnderProgramme = programmeId != null || card != null;
        boolean isAtCounter = requested.kind() == Kind.COUNTER;
        if (!isUnderProgramme) {
            return null;
        }
        if (card != null && buyer.role() != Buyer.Role.STORE) {
            throw refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.CARD_UNKNOWN, "card"));
        }
        if (buyer.role() == Buyer.Role.PLATFORM) {
            throw refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.PROGRAMME_UNKNOWN, "programmeId"));
        }
        UUID storeId = isAtCounter ? requested.storeId() : requested.stores().only();
        if (storeId == null) {
            throw Wire.refused("store_required", "An order under a programme must name its store", "onlyStoreId");
        }
        return new ProgrammeRequest(
                programmeId,
                buyer.residentId(),
                card,
                namedBy(caller, buyer, card),
                storeId,
                selection.firstOnly(),
                handedOver);
    }

    /// Returns the quote with the member's subsidy. It reserves nothing.
    ///
    /// @throws ProblemException 422 if the member may not buy the basket
    public Quote subsidised(Quote quote, ProgrammeRequest request) {
        return switch (allowances.check(request, quote.basket(), quote.createdAt())) {
            case ProgrammeRefusal refusal -> throw refused(refusal);
            case AllowanceResult.Granted granted -> quote.withSubsidy(granted.subsidy());
        };
    }

    /// Returns the option that places one order under the programme.
    public OrderOption option(ProgrammeRequest request) {
        return new UseAllowance(allowances, request);
    }

    private static ProgrammeRequest.NamedBy namedBy(Caller caller, Buyer buyer, @Nullable String card) {
        if (card != null) {
            return ProgrammeRequest.NamedBy.CARD;
        }
        return caller.is(Role.RESIDENT, buyer.id()) ? ProgrammeRequest.NamedBy.LOGIN : ProgrammeRequest.NamedBy.AGENT;
    }

    /// Returns the 422 problem whose code is the name of the broken rule.
    public static ProblemException refused(ProgrammeRefusal refusal) {
        String code = WireValues.wireValue(refusal.rule());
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
