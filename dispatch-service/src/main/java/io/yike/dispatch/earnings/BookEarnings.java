package io.yike.dispatch.earnings;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.delivering.EarningsBook;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryEvent;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.earnings.Earning.Kind;
import io.yike.kit.id.Ids;
import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Records a courier's earnings, in the transaction that ends the delivery.
@Component
public class BookEarnings implements EarningsBook {

    private final Earnings earnings;
    private final CourierPay pay;
    private final Ids ids;
    private final DispatchSettings settings;

    BookEarnings(Earnings earnings, CourierPay pay, Ids ids, DispatchSettings settings) {
        this.earnings = earnings;
        this.pay = pay;
        this.ids = ids;
        this.settings = settings;
    }

    @Override
    public @Nullable Money book(Delivery delivery, DeliveryEvent event, Instant now) {
        if (delivery.isHandledByStore()) {
            // order-service books the delivery tariff and the cash to the store's account.
            return null;
        }
        if (event instanceof DeliveryEvent.Delivered delivered) {
            Money earned = earn(delivery, delivered.assignment(), Kind.DELIVERED, now);
            Collection collected = delivered.collected();
            if (collected != null && collected.method() == Collection.Method.CASH) {
                add(delivery, delivered.assignment(), Kind.CASH_COLLECTED, collected.amount(), now);
            }
            return earned;
        }
        if (event instanceof DeliveryEvent.Corrected && delivery.state() instanceof DeliveryState.Delivered delivered) {
            Collection collected = Objects.requireNonNull(delivered.collected());
            if (collected.method() == Collection.Method.CASH) {
                add(delivery, delivered.assignment(), Kind.CASH_COLLECTED, collected.amount(), delivered.at());
            } else {
                earnings.removeCash(delivery.id());
            }
        }
        if (event instanceof DeliveryEvent.Returned returned
                && returned.failure().fault() != Fault.COURIER) {
            return delivery.state()
                    .findAssignment()
                    .map(assignment -> earn(delivery, assignment, Kind.RETURNED, now))
                    .orElse(null);
        }
        return null;
    }

    private Money earn(Delivery delivery, CourierAssignment assignment, Kind kind, Instant now) {
        Money earned = pay.earned(delivery, assignment);
        add(delivery, assignment, kind, earned, now);
        return earned;
    }

    private void add(Delivery delivery, CourierAssignment assignment, Kind kind, Money amount, Instant now) {
        LocalDate day = LocalDate.ofInstant(now, settings.zone());
        earnings.add(new Earning(
                ids.next(), assignment.courierId(), assignment.fleetId(), delivery.id(), kind, amount, day, now));
    }
}
