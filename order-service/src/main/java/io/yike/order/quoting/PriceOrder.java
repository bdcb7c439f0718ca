package io.yike.order.quoting;

import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.quoting.domain.Article;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.quoting.domain.SlotLimit;
import io.yike.payments.Money;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Computes an order's maximum price and, without a quote, its delivery fee. It uses the distance and the prices of the
/// store that would get the first offer.
///
/// If store-service is unavailable, the buyer's own prices and the base fee apply, so only an order without prices
/// fails. Do not call it in a transaction.
@Component
public class PriceOrder {

    private final Serviceability serviceability;
    private final PriceDelivery priceDelivery;
    private final BuyerTerms terms;
    private final CheckBasket checkBasket;
    private final Quotes quotes;
    private final OrderSettings settings;
    private final Clock clock;

    PriceOrder(
            Serviceability serviceability,
            PriceDelivery priceDelivery,
            BuyerTerms terms,
            CheckBasket checkBasket,
            Quotes quotes,
            OrderSettings settings,
            Clock clock) {
        this.serviceability = serviceability;
        this.priceDelivery = priceDelivery;
        this.terms = terms;
        this.checkBasket = checkBasket;
        this.quotes = quotes;
        this.settings = settings;
        this.clock = clock;
    }

    public sealed interface Price {

        /// The order's price is known.
        ///
        /// @param basket the basket at the highest prices that the buyer pays
        /// @param deliveryFee the fee that applies if the order has no quote
        /// @param metres the distance that this fee is based on
        /// @param storeId the store that is held to these prices, if no quote names one; null for none
        /// @param pricedAtStoreId the store that gave the prices, if no quote names one; null for none
        /// @param slot the limit of the time slot, if no quote has it; null for none
        record Known(
                Basket basket,
                Money deliveryFee,
                long metres,
                @Nullable UUID storeId,
                @Nullable UUID pricedAtStoreId,
                boolean ageRestricted,
                @Nullable SlotLimit slot)
                implements Price {

            Known(Basket basket, Money deliveryFee, long metres) {
                this(basket, deliveryFee, metres, null, null, false, null);
            }

            public Known withFeeAtMost(Money fee) {
                return new Known(basket, deliveryFee.min(fee), metres, storeId, pricedAtStoreId, ageRestricted, slot);
            }
        }

        record Forbidden(BasketRefusal refusal) implements Price {}

        /// The buyer gave no prices, and store-service is unavailable.
        record Unavailable() implements Price {}
    }

    /// Prices an order.
    ///
    /// @param test whether it is a test order
    public Price price(RequestedBasket requested, Buyer buyer, @Nullable UUID quoteId, boolean test) {
        return quoteId == null ? withoutQuote(requested, buyer, test) : fromQuote(requested, buyer, quoteId);
    }

    /// Returns why no courier can take a basket to a locker, or null. A quote does not show this, because the store may
    /// deliver to the door itself.
    public @Nullable BasketRefusal lockerRefusal(RequestedBasket requested, Buyer buyer, @Nullable UUID quoteId) {
        RequestedBasket asQuoted = Optional.ofNullable(quoteId)
                .flatMap(quotes::find)
                .filter(quote -> quote.askedBy().equals(buyer.party()))
                .flatMap(Quote::findChainId)
                .map(requested::withinChain)
                .orElse(requested);
        return carrierRefusal(serviceability.checkForLocker(asQuoted, buyer));
    }

    private static @Nullable BasketRefusal carrierRefusal(Serviceability.Answer answer) {
        return answer instanceof Serviceability.Answer.NotReachable refusal && refusal.lacksCarrier()
                ? new BasketRefusal(WireValues.constant(BasketRefusal.Rule.class, refusal.reason()), "fulfilment")
                : null;
    }

    /// Checks the minimum order if the prices are known. Without them, no store can serve the basket anyway.
    private @Nullable BasketRefusal minimumRefusal(
            RequestedBasket requested, Buyer buyer, Serviceability.Answer answer) {
        return requested
                .atCurrentPrices(answer instanceof Serviceability.Answer.Reachable store ? store.prices() : Map.of())
                .map(goods -> terms.belowMinimum(requested, goods, buyer.platformId()))
                .map(_ -> new BasketRefusal(BasketRefusal.Rule.BELOW_MINIMUM_ORDER, "lines"))
                .orElse(null);
    }

    /// Takes the prices from the quote. Whether the quote is valid for the order is checked when the order is placed.
    private Price fromQuote(RequestedBasket requested, Buyer buyer, UUID quoteId) {
        Optional<Basket> quotedBasket = quotes.find(quoteId)
                .filter(quote -> quote.askedBy().equals(buyer.party()))
                .map(Quote::basket);
        Money zero = Money.zero(settings.currency());
        return requested
                .atMaximumPrices(quotedBasket.map(Basket::prices).orElse(Map.of()))
                .map(basket -> basket.with(quotedBasket.map(Basket::listings).orElse(Map.of())))
                .map(maxPricedBasket -> withinLimits(maxPricedBasket, zero, 0, requested.pricedBy()))
                .orElseGet(() -> new Price.Known(requested.unpriced(settings.currency()), zero, 0));
    }

    private Price withoutQuote(RequestedBasket requested, Buyer buyer, boolean test) {
        Serviceability.Answer answer = serviceability.check(requested, buyer, test);
        BasketRefusal refusal = !test && answer instanceof Serviceability.Answer.NotReachable none && none.slotFull()
                ? new BasketRefusal(BasketRefusal.Rule.SLOT_FULL, "window")
                : carrierRefusal(answer);
        if (refusal == null) {
            refusal = minimumRefusal(requested, buyer, answer);
        }
        if (refusal != null) {
            return new Price.Forbidden(refusal);
        }
        return switch (answer) {
            case Serviceability.Answer.Reachable store ->
                priced(
                                requested,
                                buyer,
                                store.feeMetres(),
                                store.prices(),
                                requested.without(store.missing()).forFreeDelivery(store.prices(), settings.currency()))
                        .map(price -> price instanceof Price.Known known
                                ? new Price.Known(
                                        known.basket().with(store.listings()),
                                        known.deliveryFee(),
                                        known.metres(),
                                        store.boundStoreId(),
                                        store.storeId(),
                                        store.ageRestricted(),
                                        store.slot())
                                : price)
                        .orElseGet(Price.Unavailable::new);
            case Serviceability.Answer.NotReachable _ ->
                priced(requested, buyer, 0, Map.of(), requested.forFreeDelivery(Map.of(), settings.currency()))
                        .orElseGet(() ->
                                new Price.Forbidden(new BasketRefusal(BasketRefusal.Rule.PRICE_UNKNOWN, "lines")));
            case Serviceability.Answer.Unavailable _ ->
                priced(requested, buyer, 0, Map.of(), requested.atCurrentPrices(Map.of()))
                        .orElseGet(Price.Unavailable::new);
        };
    }

    /// Prices the basket at the buyer's maximum, with its delivery fee. The fee is computed from `goodsForFee`,
    /// because free delivery depends on the store's prices.
    private Optional<Price> priced(
            RequestedBasket requested,
            Buyer buyer,
            long metres,
            Map<Article, Money> prices,
            Optional<Basket> goodsForFee) {
        return goodsForFee
                .map(goods -> priceDelivery.price(goods, buyer.platformId(), metres, clock.instant()))
                .flatMap(fee -> requested
                        .atMaximumPrices(prices)
                        .map(maxPricedBasket -> withinLimits(maxPricedBasket, fee, metres, requested.pricedBy())));
    }

    private Price withinLimits(Basket basket, Money deliveryFee, long metres, PricedBy pricedBy) {
        BasketRefusal refusal = checkBasket.checkTotal(basket.goodsTotal(), pricedBy);
        return refusal == null ? new Price.Known(basket, deliveryFee, metres) : new Price.Forbidden(refusal);
    }
}
