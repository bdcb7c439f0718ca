package io.yike.order.quoting;

import io.yike.order.OrderSettings;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.DeliveryFee;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalTime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Computes the delivery fee of a basket from the platform's or the city's tariff, in the city's time zone.
@Component
public class PriceDelivery {

    private final OrderSettings settings;
    private final BuyerTerms terms;

    PriceDelivery(OrderSettings settings, BuyerTerms terms) {
        this.terms = terms;
        this.settings = settings;
    }

    /// Returns the fee that the buyer pays.
    ///
    /// @param platformId the platform whose tariff applies; null for the city's
    public Money price(Basket basket, @Nullable UUID platformId, long metres, Instant now) {
        OrderSettings.Fee fee = terms.currentFee(platformId);
        return price(basket, fee, fee.freeAbove(), metres, now);
    }

    /// The fee as if no delivery were free. This is what the carrier is owed.
    public Money tariff(Basket basket, @Nullable UUID platformId, long metres, Instant now) {
        return price(basket, terms.currentFee(platformId), Long.MAX_VALUE, metres, now);
    }

    /// The city's fee for a delivery now that is not free.
    public Money estimate(long metres, Instant now) {
        return deliveryFee(terms.currentFee(null), Long.MAX_VALUE)
                .of(
                        Fulfilment.DELIVERY,
                        Money.zero(settings.currency()),
                        metres,
                        now.atZone(settings.zone()).toLocalTime());
    }

    private static DeliveryFee deliveryFee(OrderSettings.Fee fee, long freeAbove) {
        return new DeliveryFee(
                fee.base(),
                fee.baseMetres(),
                fee.perKilometre(),
                fee.nightFrom(),
                fee.nightUntil(),
                fee.nightPercent(),
                freeAbove);
    }

    private Money price(Basket basket, OrderSettings.Fee fee, long freeAbove, long metres, Instant now) {
        Window window = basket.window();
        LocalTime when =
                (window == null ? now : window.start()).atZone(settings.zone()).toLocalTime();
        return deliveryFee(fee, freeAbove).of(basket.fulfilment(), basket.listedGoodsTotal(), metres, when);
    }
}
