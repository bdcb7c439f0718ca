package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// The rules that differ for an order under a programme.
public final class ProgrammeOrders {

    private ProgrammeOrders() {}

    /// Returns the subsidy for the goods that the store supplies; null if the order is under no programme.
    public static @Nullable Money subsidy(Order order) {
        Money agreed =
                order.agreement().programme() == null ? null : order.agreement().discount();
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        if (agreed == null || acceptance == null) {
            return agreed;
        }
        return acceptance.lines().stream()
                .map(Filled::discount)
                .reduce(order.nothing(), Money::plus)
                .max(order.nothing())
                .min(agreed);
    }

    /// Returns what the programme's office pays. Like the member, it pays for goods that were handed over,
    /// or that were packed and then not taken through the member's fault.
    public static Money paidSubsidy(Order order) {
        Money subsidy = Charge.of(order).inFull() ? subsidy(order) : null;
        return subsidy == null ? order.nothing() : subsidy;
    }

    /// Completes an accepted counter order whose goods the member has taken already.
    public static Decision confirmHandOver(Order order) {
        ProgrammeTerms programme = order.agreement().programme();
        if (programme != null
                && programme.handedOver()
                && order.state() instanceof OrderState.Accepted(Acceptance bag)) {
            Money collected = order.payBy().isAtTheDoor() ? order.total() : null;
            return order.completed(bag, Actor.store(bag.storeId()), collected, order.updatedAt());
        }
        return order.late();
    }
}
