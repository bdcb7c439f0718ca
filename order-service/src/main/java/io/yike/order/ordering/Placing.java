package io.yike.order.ordering;

import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.LockerDrop;
import io.yike.order.ordering.domain.Order;
import io.yike.order.paying.domain.Payment;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.renewing.TakeBack;
import io.yike.order.rounds.domain.JoinRefusal;
import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// What came of wanting to order.
public sealed interface Placing
        permits Placing.Placed, Placing.CostsMore, Placing.NotJoined, Placing.NotAllowed, PlacingRefusal {

    /// More than the buyer agreed to.
    record CostsMore(Money total) implements Placing {}

    /// The round that the order names is closed or full.
    record NotJoined(JoinRefusal refusal) implements Placing {}

    /// The programme that the order names refuses it.
    record NotAllowed(ProgrammeRefusal refusal) implements Placing {}

    /// It is written down, with all that stands beside it.
    ///
    /// @param payment null where nothing is to be paid
    record Placed(
            Order order,
            Contacts contacts,
            @Nullable Payment payment,
            @Nullable LockerDrop locker,
            @Nullable TakeBack takeBack)
            implements Placing {}
}
