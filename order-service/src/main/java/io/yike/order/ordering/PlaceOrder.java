package io.yike.order.ordering;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.SandboxSettings;
import io.yike.order.ordering.PlacingRefusal.Rule;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.CityTerms;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.PickupPlace;
import io.yike.order.ordering.domain.Placement;
import io.yike.order.ordering.domain.QuotedTerms;
import io.yike.order.ordering.domain.SettlementTerms;
import io.yike.order.payments.BeginPayment;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.BuyerTerms;
import io.yike.order.quoting.PriceDelivery;
import io.yike.order.quoting.Quotes;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.CancellationRates;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.QuotedStore;
import io.yike.order.quoting.domain.SlotLimit;
import io.yike.order.quoting.domain.StorePriceLimit;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import io.yike.payments.paidfirst.CheckoutOffer;
import io.yike.payments.paidfirst.PaidFirst;
import io.yike.payments.provider.OfferedProvider;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Places an order by committing it with its payment pending. No external system is called here, so an
/// order that got a 201 response exists even if a process crashes afterwards.
@Component
public class PlaceOrder {

    private final Orders orders;
    private final Quotes quotes;
    private final BeginPayment beginPayment;
    private final ChangeOrder changeOrder;
    private final BuyerTerms terms;
    private final PriceDelivery priceDelivery;
    private final OfferedProvider provider;
    private final PayeeRules payeeRules;
    private final CheckoutOffer checkouts;
    private final Ids ids;
    private final Clock clock;
    private final SandboxSettings sandbox;
    private final Duration routing;
    private final StorePriceLimit storePriceLimit;
    private final SoldSlots slots;

    PlaceOrder(
            Orders orders,
            Quotes quotes,
            BeginPayment beginPayment,
            ChangeOrder changeOrder,
            BuyerTerms terms,
            PriceDelivery priceDelivery,
            OfferedProvider provider,
            PayeeRules payeeRules,
            CheckoutOffer checkouts,
            Ids ids,
            Clock clock,
            SandboxSettings sandbox,
            OrderSettings settings,
            SoldSlots slots) {
        this.slots = slots;
        this.orders = orders;
        this.quotes = quotes;
        this.beginPayment = beginPayment;
        this.changeOrder = changeOrder;
        this.terms = terms;
        this.priceDelivery = priceDelivery;
        this.provider = provider;
        this.payeeRules = payeeRules;
        this.checkouts = checkouts;
        this.ids = ids;
        this.clock = clock;
        this.sandbox = sandbox;
        this.storePriceLimit = settings.basket().storePriceLimit();
        this.routing = settings.waits().routing();
    }

    /// Checks and stores the order, in the caller's transaction.
    ///
    /// @param options the optional features that the order uses; empty for an ordinary order
    public PlacingResult place(OrderDraft requested, List<OrderOption> options) {
        Instant now = clock.instant();
        UUID platformId = requested.buyer().platformId();
        OrderDraft draft = sandbox.isTestPlatform(platformId) ? requested.asTest() : requested;
        // A test order never reaches the provider.
        if (draft.payBy() == PaymentMethod.PROVIDER
                && !provider.isConfigured()
                && draft.agreement().testRun() == null) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_OFFERED, "payment.method");
        }
        if (draft.payBy() == PaymentMethod.CHECKOUT
                && checkouts.ways().isEmpty()
                && draft.agreement().testRun() == null) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_OFFERED, "payment.checkout");
        }
        Optional<Quote> quote = findQuote(draft);
        PlacingRefusal refusal = draft.refusal();
        if (refusal == null) {
            options.forEach(option -> option.check(draft));
            refusal = draft.testRefusal(() -> payeeRules.mayTest(platformId));
        }
        if (refusal == null) {
            refusal = quoteRefusal(draft, quote, now);
        }
        if (refusal == null && quote.map(Quote::isAgeRestricted).orElse(draft.ageRestrictedWithoutQuote())) {
            refusal = draft.ageRefusal();
        }
        if (refusal == null) {
            refusal = payeeRules.refusal(draft, quote);
        }
        if (refusal != null) {
            return refusal;
        }
        OrderDraft adjusted = draft;
        for (OrderOption option : options) {
            adjusted = option.adjust(adjusted, now);
        }
        return placeChecked(adjusted, options, quote, now);
    }

    private PlacingResult placeChecked(
            OrderDraft draft, List<OrderOption> options, Optional<Quote> quote, Instant now) {
        UUID platformId = draft.buyer().platformId();
        Money fee = quote.flatMap(PlaceOrder::quotedFee).orElse(draft.feeWithoutQuote());
        Money total = draft.basket().goodsTotal().plus(fee);
        Money totalLimit = draft.agreement().statements().totalAtMost();
        if (totalLimit == null) {
            totalLimit = quote.map(held -> held.goodsAtMost(draft.basket()).plus(fee))
                    .orElse(null);
        }
        if (totalLimit != null && total.isGreaterThan(totalLimit)) {
            return new PlacingResult.CostsMore(total);
        }
        if (draft.payBy() == PaymentMethod.NOTHING && total.isPositive()) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_POSSIBLE, "payment.method");
        }
        if (total.isPositive() && draft.basket().fulfilment() == Fulfilment.DELIVERY && isTurnedOff(draft.payBy())) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_OFFERED, "payment.method");
        }
        QuotedTerms quoted = quotedTerms(draft, quote.orElse(null));
        SlotLimit slot = quoted.slot();
        Window window = draft.basket().window();
        if (slot != null && window != null && draft.agreement().testRun() == null && !slots.lockIfFree(slot, window)) {
            return new PlacingRefusal(Rule.SLOT_FULL, "window");
        }
        options.forEach(option -> option.reserve(now));
        CancellationRates rates = quote.map(held -> terms.keptRates(held.cancellation(), platformId))
                .orElseGet(() -> terms.currentRates(platformId));
        // A store may lower the fee of an order that it enters, but not what a courier would be owed.
        boolean isEntered =
                draft.buyer().role() == Buyer.Role.STORE && draft.agreement().roundId() != null;
        Money tariff = fee.isPositive() && !isEntered ? fee : waivedFee(draft, quote, now);
        boolean takesCard = draft.payBy() == PaymentMethod.CASH
                && draft.basket().fulfilment() == Fulfilment.DELIVERY
                && terms.takesCardAtDoor();
        Agreement agreement = draft.agreement()
                .with(new CityTerms(
                        rates, new SettlementTerms(tariff, terms.currentCommission()), takesCard ? Boolean.TRUE : null))
                .with(payeeRules.namedStore(draft, quote))
                .with(quoted);
        agreement = quotedPickupPlace(draft, quote).map(agreement::with).orElse(agreement);
        agreement =
                quote.flatMap(Quote::findChainId).map(agreement::withinChain).orElse(agreement);

        return store(
                asSeenIn(quote, draft, agreement),
                options,
                fee,
                agreement,
                total.isZero() ? PaymentMethod.NOTHING : draft.payBy(),
                now);
    }

    /// The quote of a pickup names its store, so the buyer counts on it. A round has set its own place already.
    private static Optional<PickupPlace> quotedPickupPlace(OrderDraft draft, Optional<Quote> quote) {
        QuotedStore store = quote.flatMap(Quote::findStore).orElse(null);
        String name = store == null ? null : store.name();
        return store == null
                        || name == null
                        || draft.basket().fulfilment() != Fulfilment.PICKUP
                        || draft.agreement().testRun() != null
                        || draft.agreement().sourcing().pickupPlace() != null
                ? Optional.empty()
                : Optional.of(PickupPlace.first(store.id(), name, store.secondName(), null));
    }

    /// A quote at store prices shows one store's items, so the buyer has chosen those.
    private static OrderDraft asSeenIn(Optional<Quote> quote, OrderDraft draft, Agreement agreement) {
        boolean mayChangeStore =
                draft.basket().storeId() == null && agreement.onlyStoreId() == null && agreement.programmeId() == null;
        return quote.flatMap(Quote::findStore)
                .filter(_ -> mayChangeStore && draft.buyer().pricedBy() == PricedBy.STORE)
                .map(store -> draft.with(draft.buyer(), draft.basket().seenInQuoteOf(store.id()), draft.agreement()))
                .orElse(draft);
    }

    /// Whether the city has turned off this way to pay at the door.
    private boolean isTurnedOff(PaymentMethod payBy) {
        return (payBy == PaymentMethod.CASH && !terms.takesCashAtDoor())
                || (payBy == PaymentMethod.CARD_AT_DOOR && !terms.takesCardAtDoor());
    }

    /// The fee that a free delivery would have cost.
    private Money waivedFee(OrderDraft draft, Optional<Quote> quote, Instant now) {
        long metres = quote.map(Quote::answer).orElse(null) instanceof Quote.Answer.Serviceable quoted
                ? quoted.feeMetres()
                : draft.metresWithoutQuote();
        return priceDelivery.tariff(
                draft.basket(),
                draft.buyer().platformId(),
                metres,
                quote.map(Quote::createdAt).orElse(now));
    }

    private QuotedTerms quotedTerms(OrderDraft draft, @Nullable Quote quote) {
        PricedBy pricedBy = draft.buyer().pricedBy();
        StorePriceLimit limit = pricedBy == PricedBy.PLATFORM ? storePriceLimit : null;
        if (quote != null && quote.answer() instanceof Quote.Answer.Serviceable quoted) {
            // An order under a programme or with a coupon has the prices of its quote, less its discount.
            boolean isStoreHeldToPrices =
                    draft.agreement().hasProgrammeOrCoupon() || draft.basket().allowsPricesOf(quote.basket(), pricedBy);
            return new QuotedTerms(
                    isStoreHeldToPrices ? quoted.storeId() : null,
                    quote.findStore().map(QuotedStore::id).orElse(null),
                    quoted.promise(),
                    limit,
                    quote.findStore().map(QuotedStore::slot).orElse(null));
        }
        QuotedTerms priced = draft.agreement().quotedTerms();
        return new QuotedTerms(priced.storeId(), priced.pricedAtStoreId(), null, limit, priced.slot());
    }

    private PlacingResult store(
            OrderDraft draft,
            List<OrderOption> options,
            Money fee,
            Agreement agreement,
            PaymentMethod payBy,
            Instant now) {
        Basket basket = draft.basket();
        Order order = new Order(
                ids.next(),
                new Placement(
                        basket.kind(),
                        draft.buyer(),
                        basket.storeId(),
                        IntStream.range(0, basket.lines().size())
                                .mapToObj(i -> new Line(i + 1, basket.lines().get(i)))
                                .toList(),
                        basket.goodsTotal(),
                        basket.destination(),
                        draft.unreachable(),
                        draft.quoteId(),
                        draft.reference(),
                        draft.toLocker(),
                        draft.hasTakeBack(),
                        now),
                basket.fulfilment(),
                fee,
                payBy == PaymentMethod.CHECKOUT ? PaymentMethod.PROVIDER : payBy,
                basket.window(),
                agreement,
                null,
                now,
                0,
                new Delivery.NotBegun(),
                new OrderState.Placed());
        List<OrderEvent> events = List.of(new OrderEvent.Placed(now, Actor.of(draft.buyer())));
        Order saved = orders.add(order, draft.contacts(), events);
        Payment payment = payBy == PaymentMethod.NOTHING
                ? null
                : beginPayment.begin(saved.id(), paidBy(saved, payBy), saved.total(), token(draft), now);
        options.forEach(option -> option.store(saved, now));
        return new PlacingResult.Placed(payment == null ? authorised(saved, now) : saved, draft.contacts(), payment);
    }

    /// Returns the method of the order's payment. Test orders use the sandbox instead of the payment provider.
    private static PaymentMethod paidBy(Order order, PaymentMethod payBy) {
        return order.isTest() && order.payBy() == PaymentMethod.PROVIDER ? PaymentMethod.SANDBOX : payBy;
    }

    /// Authorises a free order immediately, because there is no payment to request.
    private Order authorised(Order free, Instant now) {
        return changeOrder
                                .change(free.id(), order -> order.authorise(now, order.routeUntil(routing)))
                                .orElseThrow()
                        instanceof Decision.Changed(Order authorised, var _)
                ? authorised
                : free;
    }

    private static Optional<Money> quotedFee(Quote quote) {
        return switch (quote.answer()) {
            case Quote.Answer.Serviceable serviceable -> Optional.of(serviceable.deliveryFee());
            case Quote.Answer.NotServiceable _ -> Optional.empty();
        };
    }

    private @Nullable PlacingRefusal quoteRefusal(OrderDraft draft, Optional<Quote> found, Instant now) {
        if (draft.quoteId() == null) {
            return null;
        }
        if (found.isEmpty()) {
            return new PlacingRefusal(Rule.QUOTE_UNKNOWN, "quoteId");
        }
        Quote quote = found.get();
        if (quote.isExpiredAt(now)) {
            return new PlacingRefusal(Rule.QUOTE_EXPIRED, "quoteId");
        }
        if (quote.answer() instanceof Quote.Answer.NotServiceable) {
            return new PlacingRefusal(Rule.QUOTE_NOT_SERVICEABLE, "quoteId");
        }
        if (!quote.basket().isEquivalentTo(draft.basket(), draft.buyer().pricedBy())) {
            return new PlacingRefusal(Rule.QUOTE_FOR_ANOTHER_BASKET, "quoteId");
        }
        UUID namedStoreId = draft.agreement().onlyStoreId();
        if (namedStoreId != null
                && quote.findStore()
                        .filter(store -> !store.id().equals(namedStoreId))
                        .isPresent()) {
            return new PlacingRefusal(Rule.QUOTE_FOR_ANOTHER_BASKET, "onlyStoreId");
        }
        if (draft.agreement().sourcing().chainId() != null
                && quote.findStore().isPresent()
                && quote.findChainId().isEmpty()) {
            return new PlacingRefusal(Rule.QUOTE_FOR_ANOTHER_BASKET, "ownStores");
        }
        if (!Objects.equals(quote.findRoundId().orElse(null), draft.agreement().roundId())) {
            return new PlacingRefusal(Rule.QUOTE_FOR_ANOTHER_BASKET, "roundId");
        }
        return orders.isQuoteUsed(quote.id()) ? new PlacingRefusal(Rule.QUOTE_USED, "quoteId") : null;
    }

    private Optional<Quote> findQuote(OrderDraft draft) {
        return draft.quoteId() == null
                ? Optional.empty()
                : quotes.findLocked(draft.quoteId())
                        .filter(quote -> quote.askedBy().equals(draft.buyer().party()));
    }

    /// Returns the token to store: the buyer's id for credit, or a placeholder for payment at the door,
    /// which needs no token.
    private static String token(OrderDraft draft) {
        if (draft.payBy() == PaymentMethod.CREDIT) {
            return draft.buyer().id().toString();
        }
        if (draft.payBy() == PaymentMethod.CHECKOUT) {
            return PaidFirst.TOKEN;
        }
        return draft.token() == null ? "at_the_door" : draft.token();
    }
}
