package io.yike.order.adapter;

import io.yike.contracts.order.model.StandingOrderRefusalJson;
import io.yike.contracts.order.model.StandingOrdersPlacedJson;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.PlacingResult;
import io.yike.order.programmes.Members;
import io.yike.order.programmes.domain.Member;
import io.yike.order.regulars.Regulars;
import io.yike.order.regulars.StandingOrders;
import io.yike.order.regulars.wire.StandingOrderForms;
import io.yike.order.rounds.domain.Round;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Places the orders of a canteen's regulars in the same way as any entered order, each in its own transaction.
@Component
class PlaceStandingOrders {

    private final StandingOrders standingOrders;
    private final Regulars regulars;
    private final Members members;
    private final PrepareOrder prepareOrder;
    private final TransactionTemplate transaction;

    PlaceStandingOrders(
            StandingOrders standingOrders,
            Regulars regulars,
            Members members,
            PrepareOrder prepareOrder,
            TransactionTemplate transaction) {
        this.standingOrders = standingOrders;
        this.regulars = regulars;
        this.members = members;
        this.prepareOrder = prepareOrder;
        this.transaction = transaction;
    }

    /// Places those of one meal.
    ///
    /// @param resume a standing order whose skipped day this meal is
    StandingOrdersPlacedJson place(Caller caller, UUID storeId, UUID roundId, @Nullable UUID resume) {
        if (resume != null) {
            regulars.resume(resume, roundId);
        }
        List<Round> meals = regulars.mealsOf(storeId);
        int placed = 0;
        List<StandingOrderRefusalJson> refusals = new ArrayList<>();
        // The longest-standing regulars come first if the portions run out.
        for (Regulars.Booking booking : regulars.bookings(
                standingOrders.list(storeId, null, Integer.MAX_VALUE).reversed(), meals)) {
            if (booking.orderId() == null && booking.meal().id().equals(roundId)) {
                try {
                    placed += place(caller, booking, meals) ? 1 : 0;
                } catch (ProblemException refusal) {
                    if (refusal.problem().status() == HttpStatus.SERVICE_UNAVAILABLE.value()) {
                        throw refusal;
                    }
                    refusals.add(new StandingOrderRefusalJson(
                            booking.standing().id(),
                            booking.standing().terms().name(),
                            refusal.problem().code()));
                }
            }
        }
        return new StandingOrdersPlacedJson(placed, refusals);
    }

    /// Returns false if another request was first.
    private boolean place(Caller caller, Regulars.Booking booking, List<Round> meals) {
        UUID memberId = booking.standing().memberId();
        Member member =
                memberId == null ? null : members.findAll(List.of(memberId)).get(memberId);
        if (memberId != null && (member == null || !member.isCurrent())) {
            throw Wire.refused("member_removed", "The office has removed the member", null);
        }
        // With each new meal, the erasure would wait for ever.
        if (standingOrders.delaysErasure(booking.standing().id())) {
            throw Wire.refused("erasure_requested", "The regular has asked for their data to be erased", null);
        }
        Supplier<PlacingResult> placing = prepareOrder.prepare(
                caller,
                StandingOrderForms.order(
                        booking.standing().terms(), booking.meal().id(), member == null ? null : member.card()),
                List.of(regulars.option(
                        booking, meals, member != null && member.details().subsidy() > 0)));
        try {
            transaction.executeWithoutResult(_ -> {
                switch (placing.get()) {
                    case PlacingResult.Placed _ -> {}
                    case PlacingResult.CostsMore(Money total) -> throw OrderForms.totalTooHigh(total);
                    case PlacingRefusal refusal -> throw refusal.problem();
                }
            });
            return true;
        } catch (Regulars.Outdated _) {
            return false;
        }
    }
}
