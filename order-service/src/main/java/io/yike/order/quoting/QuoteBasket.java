package io.yike.order.quoting;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.quoting.domain.Alternatives;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BelowMinimum;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.QuotedStore;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Creates a quote from store-service's response, without storing it. Do not call it in a transaction.
@Component
public class QuoteBasket {

    private final Serviceability serviceability;
    private final PriceDelivery priceDelivery;
    private final BuyerTerms terms;
    private final OrderSettings settings;
    private final Ids ids;
    private final Clock clock;

    QuoteBasket(
            Serviceability serviceability,
            PriceDelivery priceDelivery,
            BuyerTerms terms,
            OrderSettings settings,
            Ids ids,
            Clock clock) {
        this.serviceability = serviceability;
        this.priceDelivery = priceDelivery;
        this.terms = terms;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// Checks the basket with store-service and prices it.
    ///
    /// @param buyer the owner of the quote, whose tariff applies
    /// @param test whether the quote is for a test order
    /// @return empty if store-service is unavailable, because neither a promise nor a price can be guessed
    public Optional<Quote> quote(RequestedBasket requested, Buyer buyer, boolean test) {
        Instant now = clock.instant();
        return switch (serviceability.check(requested, buyer, test)) {
            case Serviceability.Answer.Unavailable _ -> Optional.empty();
            case Serviceability.Answer.NotReachable refusal ->
                Optional.of(quote(
                        requested.unpriced(settings.currency()), buyer, notReachable(requested, buyer, refusal), now));
            case Serviceability.Answer.Reachable reachable ->
                requested
                        .atCurrentPrices(reachable.prices())
                        .map(basket -> basket.with(reachable.listings()))
                        .map(basket -> quote(basket, buyer, answer(requested, basket, buyer, reachable, now), now));
        };
    }

    private Quote.Answer answer(
            RequestedBasket requested,
            Basket basket,
            Buyer buyer,
            Serviceability.Answer.Reachable reachable,
            Instant now) {
        if (exceedsBuyersPrices(requested, basket)) {
            return new Quote.Answer.NotServiceable("price_higher", Alternatives.NONE);
        }
        BelowMinimum belowMinimum = terms.belowMinimum(requested, basket, buyer.platformId());
        return belowMinimum == null
                ? serviceable(requested, buyer, reachable, now)
                : new Quote.Answer.NotServiceable(
                        "below_minimum_order",
                        new Alternatives(List.of(), belowMinimum, isPickupPossible(requested, buyer), List.of()));
    }

    private Quote.Answer notReachable(
            RequestedBasket requested, Buyer buyer, Serviceability.Answer.NotReachable refusal) {
        return new Quote.Answer.NotServiceable(
                refusal.reason(),
                refusal.lacksCarrier()
                        ? new Alternatives(
                                List.of(),
                                null,
                                isPickupPossible(requested, buyer),
                                serviceability.laterSlots(requested))
                        : new Alternatives(refusal.notCarried(), null, null, List.of()));
    }

    /// Asks as for a test order, because the buyer has not asked for a pickup and it is no unmet demand.
    private @Nullable Boolean isPickupPossible(RequestedBasket requested, Buyer buyer) {
        return switch (serviceability.check(requested.asPickup(), buyer, true)) {
            case Serviceability.Answer.Reachable _ -> true;
            case Serviceability.Answer.NotReachable _ -> false;
            case Serviceability.Answer.Unavailable _ -> null;
        };
    }

    private static boolean exceedsBuyersPrices(RequestedBasket requested, Basket basket) {
        Money maxTotal =
                requested.atMaximumPrices(basket.prices()).orElseThrow().goodsTotal();
        return basket.goodsTotal().isGreaterThan(maxTotal);
    }

    private Quote.Answer serviceable(
            RequestedBasket requested, Buyer buyer, Serviceability.Answer.Reachable reachable, Instant now) {
        Basket basketForFee = requested
                .without(reachable.missing())
                .forFreeDelivery(reachable.prices(), settings.currency())
                .orElseThrow();
        Window window = requested.window();
        Instant promise = window == null ? now.plusSeconds(reachable.promiseSeconds()) : window.end();
        UUID storeId = reachable.storeId() == null ? requested.stores().only() : reachable.storeId();
        return new Quote.Answer.Serviceable(
                priceDelivery.price(basketForFee, buyer.platformId(), reachable.feeMetres(), now),
                promise,
                reachable.promiseSeconds(),
                reachable.metres(),
                reachable.roadMetres(),
                reachable.missing(),
                reachable.boundStoreId(),
                storeId == null
                        ? null
                        : new QuotedStore(
                                storeId,
                                reachable.storeName(),
                                reachable.storeSecondName(),
                                requested.stores(),
                                reachable.ageRestricted() ? Boolean.TRUE : null,
                                reachable.slot()));
    }

    private Quote quote(Basket basket, Buyer buyer, Quote.Answer answer, Instant now) {
        return new Quote(
                ids.next(),
                buyer.party(),
                basket,
                answer,
                terms.currentRates(buyer.platformId()),
                now,
                now.plus(settings.quoteHolds()),
                null);
    }
}
