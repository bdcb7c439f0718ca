package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Kind;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The parts of an [Order] that never change once it is placed.
///
/// @param takenAt the store of a counter order, otherwise null
/// @param goodsTotal the total of the lines as ordered
/// @param destination the delivery point, or the resident's location for a pickup; null only for counter
///     pickups
/// @param toLocker whether delivery to a locker cell was requested
/// @param hasTakeBack whether the order includes a take-back of old appliances
public record Placement(
        Kind kind,
        Buyer buyer,
        @Nullable UUID takenAt,
        List<Line> lines,
        Money goodsTotal,
        @Nullable Coordinate destination,
        IfUnreachable unreachable,
        @Nullable UUID quoteId,
        @Nullable String reference,
        boolean toLocker,
        boolean hasTakeBack,
        Instant placedAt) {

    public Placement {
        lines = List.copyOf(lines);
    }
}
