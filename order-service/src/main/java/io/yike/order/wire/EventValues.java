package io.yike.order.wire;

import io.yike.contracts.event.Fault;
import io.yike.contracts.event.Point;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import org.jspecify.annotations.Nullable;

/// Amounts, places and words between events and the domain.
public final class EventValues {

    private EventValues() {}

    public static io.yike.contracts.event.Money money(Money money) {
        return new io.yike.contracts.event.Money(money.amount(), money.currency());
    }

    public static io.yike.contracts.event.@Nullable Money moneyOrNull(@Nullable Money money) {
        return money == null ? null : money(money);
    }

    public static Money money(io.yike.contracts.event.Money told) {
        return new Money(told.amount(), told.currency());
    }

    public static Point point(Coordinate coordinate) {
        return new Point(coordinate.latitude(), coordinate.longitude());
    }

    public static @Nullable Point pointOrNull(@Nullable Coordinate coordinate) {
        return coordinate == null ? null : point(coordinate);
    }

    public static Coordinate coordinate(Point told) {
        return new Coordinate(told.lat(), told.lng());
    }

    public static io.yike.contracts.event.@Nullable Window windowOrNull(@Nullable Window window) {
        return window == null ? null : new io.yike.contracts.event.Window(window.start(), window.end());
    }

    public static Fault fault(Enum<?> fault) {
        return as(Fault.class, fault);
    }

    /// The constant of the same name: events and the domain have the same words.
    public static <E extends Enum<E>> E as(Class<E> type, Enum<?> constant) {
        return Enum.valueOf(type, constant.name());
    }
}
