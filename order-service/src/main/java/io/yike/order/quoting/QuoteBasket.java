package io.yike.order.quoting;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.QuotedStore;
import io.yike.order.quoting.domain.Wanted;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Makes a quote of store-service's answer. Asks outside any transaction; what comes of it is not stored yet.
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

    /// Asks and prices.
    ///
    /// @param buyer whose quote it is, and whose terms hold
    /// @param test whether the quote is for a test order
    /// @return empty while store-service is silent: neither a promise nor a price can be guessed
    public Optional<Quote> quote(Wanted wanted, Buyer buyer, boolean test) {
        Instant now = clock.instant();
        return switch (serviceability.ask(wanted, buyer, test)) {
            case Serviceability.Answer.Silent _ -> Optional.empty();
            case Serviceability.Answer.NotReachable(String reason) ->
                Optional.of(notServiceable(wanted.unpriced(settings.currency()), buyer, reason, now));
            case Serviceability.Answer.Reachable reachable ->
                wanted.cost(reachable.prices())
                        .map(basket -> costsMoreThanNamed(wanted, basket)
                                ? notServiceable(basket, buyer, "price_higher", now)
                                : quote(basket, buyer, serviceable(wanted, buyer, reachable, now), now));
        };
    }

    private static boolean costsMoreThanNamed(Wanted wanted, Basket basket) {
        Money most = wanted.most(basket.prices()).orElseThrow().goodsTotal();
        return basket.goodsTotal().isGreaterThan(most);
    }

    private Quote.Answer serviceable(
            Wanted wanted, Buyer buyer, Serviceability.Answer.Reachable reachable, Instant now) {
        Basket worth = wanted.less(reachable.missing())
                .worth(reachable.prices(), settings.currency())
                .orElseThrow();
        Window window = wanted.window();
        Instant promise = window == null ? now.plusSeconds(reachable.promiseSeconds()) : window.end();
        UUID storeId = reachable.storeId() == null ? wanted.stores().only() : reachable.storeId();
        return new Quote.Answer.Serviceable(
                priceDelivery.price(worth, buyer.platformId(), reachable.feeMetres(), now),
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
                                wanted.stores(),
                                reachable.ageRestricted() ? Boolean.TRUE : null));
    }

    private Quote notServiceable(Basket basket, Buyer buyer, String reason, Instant now) {
        return quote(basket, buyer, new Quote.Answer.NotServiceable(reason), now);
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
