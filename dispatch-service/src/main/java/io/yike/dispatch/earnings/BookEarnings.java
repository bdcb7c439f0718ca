package io.yike.dispatch.earnings;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.delivering.DeliveryFollower;
import io.yike.dispatch.delivering.domain.Carriage;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryEvent;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.earnings.Earning.Kind;
import io.yike.kit.id.Ids;
import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalDate;
import org.springframework.stereotype.Component;

/// Writes down what a courier earned, in the transaction that ends the delivery.
@Component
public class BookEarnings implements DeliveryFollower {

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
    public void follow(Delivery delivery, DeliveryEvent event, Instant now) {
        if (event instanceof DeliveryEvent.Delivered delivered) {
            bookDelivered(delivery, delivered, now);
        } else if (event instanceof DeliveryEvent.Returned returned) {
            bookReturned(delivery, returned, now);
        }
    }

    private void bookDelivered(Delivery delivery, DeliveryEvent.Delivered delivered, Instant now) {
        book(
                delivery,
                delivered.carriage(),
                Kind.DELIVERED,
                pay.earned(delivery, delivered.carriage().courierId()),
                now);
        Collection collected = delivered.collected();
        if (collected != null && collected.method() == Collection.Method.CASH) {
            book(delivery, delivered.carriage(), Kind.CASH_COLLECTED, collected.amount(), now);
        }
    }

    private void bookReturned(Delivery delivery, DeliveryEvent.Returned returned, Instant now) {
        if (returned.why().fault() != Fault.COURIER) {
            delivery.state()
                    .findCarriage()
                    .ifPresent(carriage ->
                            book(delivery, carriage, Kind.RETURNED, pay.earned(delivery, carriage.courierId()), now));
        }
    }

    private void book(Delivery delivery, Carriage carriage, Kind kind, Money amount, Instant now) {
        LocalDate day = LocalDate.ofInstant(now, settings.zone());
        earnings.add(new Earning(
                ids.next(), carriage.courierId(), carriage.fleetId(), delivery.id(), kind, amount, day, now));
    }
}
