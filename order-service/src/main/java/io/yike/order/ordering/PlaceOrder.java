package io.yike.order.ordering;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.SandboxSettings;
import io.yike.order.invoicing.InvoiceDetails;
import io.yike.order.invoicing.InvoiceRequests;
import io.yike.order.ordering.PlacingRefusal.Rule;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.LockerDrop;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.QuotedTerms;
import io.yike.order.ordering.domain.SettlementTerms;
import io.yike.order.paying.BeginPayment;
import io.yike.order.paying.domain.Payment;
import io.yike.order.paying.domain.PaymentMethod;
import io.yike.order.programmes.Allowances;
import io.yike.order.programmes.domain.Granting;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeWish;
import io.yike.order.quoting.BuyerTerms;
import io.yike.order.quoting.PriceDelivery;
import io.yike.order.quoting.Quotes;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.CancellationRates;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.StorePriceLimit;
import io.yike.order.renewing.TakeBack;
import io.yike.order.renewing.TakeBackWish;
import io.yike.order.renewing.TakeOldBack;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.JoinRefusal;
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
    private final Rounds rounds;
    private final Allowances allowances;
    private final LockerDrops lockerDrops;
    private final InvoiceRequests invoices;
    private final BeginPayment beginPayment;
    private final ChangeOrder changeOrder;
    private final TakeOldBack takeOldBack;
    private final BuyerTerms terms;
    private final PriceDelivery priceDelivery;
    private final OfferedProvider provider;
    private final PayeeRules payeeRules;
    private final CheckoutOffer checkouts;
    private final Ids ids;
    private final Clock clock;
    private final SandboxSettings sandbox;
    private final Duration routing;
    private final long takeBackFrom;
    private final StorePriceLimit storePriceLimit;

    PlaceOrder(
            Orders orders,
            Quotes quotes,
            Rounds rounds,
            Allowances allowances,
            LockerDrops lockerDrops,
            InvoiceRequests invoices,
            BeginPayment beginPayment,
            ChangeOrder changeOrder,
            TakeOldBack takeOldBack,
            BuyerTerms terms,
            PriceDelivery priceDelivery,
            OfferedProvider provider,
            PayeeRules payeeRules,
            CheckoutOffer checkouts,
            Ids ids,
            Clock clock,
            SandboxSettings sandbox,
            OrderSettings settings) {
        this.orders = orders;
        this.quotes = quotes;
        this.rounds = rounds;
        this.allowances = allowances;
        this.lockerDrops = lockerDrops;
        this.invoices = invoices;
        this.beginPayment = beginPayment;
        this.changeOrder = changeOrder;
        this.takeOldBack = takeOldBack;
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
        this.takeBackFrom = settings.basket().takeBackFrom();
    }

    /// Runs in the caller's transaction.
    ///
    /// @param programme null if the order is under none
    public Placing place(OrderDraft asked, @Nullable ProgrammeWish programme) {
        Instant now = clock.instant();
        UUID platformId = asked.buyer().platformId();
        OrderDraft draft = sandbox.isForTests(platformId) ? asked.asTest() : asked;
        // A test order never reaches the provider.
        if (draft.payBy() == PaymentMethod.PROVIDER
                && !provider.isThere()
                && draft.agreement().testRun() == null) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_OFFERED, "payment.method");
        }
        if (draft.payBy() == PaymentMethod.CHECKOUT
                && checkouts.ways().isEmpty()
                && draft.agreement().testRun() == null) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_OFFERED, "payment.checkout");
        }
        Optional<Quote> quote = findQuote(draft);
        PlacingRefusal refusal = draft.refusal(takeBackFrom);
        if (refusal == null) {
            refusal = draft.testRefusal(sandbox.mayTest(platformId));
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
        return programme == null ? placeChecked(draft, quote, now) : placeUnder(programme, draft, quote, now);
    }

    /// Locks the household before any round, so that the round's lock is held no longer than for other orders.
    private Placing placeUnder(ProgrammeWish wish, OrderDraft draft, Optional<Quote> quote, Instant now) {
        if (draft.agreement().testRun() != null) {
            return new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "programmeId");
        }
        return switch (allowances.checkLocked(wish, draft.basket(), now)) {
            case ProgrammeRefusal refusal -> new Placing.NotAllowed(refusal);
            case Granting.Granted granted -> {
                Placing placing = placeChecked(draft.under(granted, wish.handedOver()), quote, now);
                if (placing instanceof Placing.Placed placed) {
                    allowances.use(placed.order().id(), granted, wish, draft.basket(), now);
                }
                yield placing;
            }
        };
    }

    private Placing placeChecked(OrderDraft draft, Optional<Quote> quote, Instant now) {
        UUID platformId = draft.buyer().platformId();
        Money fee = quote.flatMap(PlaceOrder::quotedFee).orElse(draft.feeWithoutQuote());
        Money total = draft.basket().goodsTotal().plus(fee);
        Money agreed = draft.agreement().totalAtMost();
        if (agreed != null && total.isGreaterThan(agreed)) {
            return new Placing.CostsMore(total);
        }
        if (draft.payBy() == PaymentMethod.NOTHING && total.isPositive()) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_POSSIBLE, "payment.method");
        }
        UUID roundId = draft.agreement().roundId();
        JoinRefusal noPlace = roundId == null ? null : rounds.lock(roundId).joinRefusal(now);
        if (noPlace != null) {
            return new Placing.NotJoined(noPlace);
        }
        CancellationRates rates = quote.map(held -> terms.keptRates(held.cancellation(), platformId))
                .orElseGet(() -> terms.currentRates(platformId));
        Money tariff = fee.isPositive() ? fee : waivedFee(draft, quote, now);
        Agreement agreement = draft.agreement()
                .with(rates, new SettlementTerms(tariff, terms.currentCommission()))
                .with(payeeRules.namedStore(draft, quote))
                .with(quotedTerms(draft, quote.orElse(null)));
        return placed(draft, fee, agreement, total.isZero() ? PaymentMethod.NOTHING : draft.payBy(), now);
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
            // An order under a programme has the prices of its quote, less the subsidy.
            boolean bound =
                    draft.agreement().programme() != null || draft.basket().allowsPricesOf(quote.basket(), pricedBy);
            return new QuotedTerms(bound ? quoted.storeId() : null, quoted.promise(), limit);
        }
        return new QuotedTerms(draft.agreement().quotedTerms().storeId(), null, limit);
    }

    private Placing placed(OrderDraft draft, Money fee, Agreement agreement, PaymentMethod payBy, Instant now) {
        Basket basket = draft.basket();
        Order order = new Order(
                ids.next(),
                basket.kind(),
                basket.fulfilment(),
                draft.buyer(),
                basket.storeId(),
                IntStream.range(0, basket.lines().size())
                        .mapToObj(i -> new Line(i + 1, basket.lines().get(i)))
                        .toList(),
                basket.goodsTotal(),
                fee,
                payBy == PaymentMethod.CHECKOUT ? PaymentMethod.PROVIDER : payBy,
                basket.destination(),
                basket.window(),
                draft.unreachable(),
                draft.quoteId(),
                draft.reference(),
                agreement,
                draft.locker() != null,
                draft.takeBack() != null,
                now,
                now,
                0,
                new Delivery.NotBegun(),
                new OrderState.Placed());
        List<OrderEvent> events = List.of(new OrderEvent.Placed(now, Actor.of(draft.buyer())));
        Order saved = orders.add(order, draft.contacts(), events);
        UUID roundId = agreement.roundId();
        if (roundId != null) {
            rounds.join(roundId, saved.id());
        }
        Payment payment = payBy == PaymentMethod.NOTHING
                ? null
                : beginPayment.begin(saved.id(), paidBy(saved, payBy), saved.total(), token(draft), now);
        LockerDrop.Choice choice = draft.locker();
        LockerDrop locker = choice == null ? null : LockerDrop.wanted(saved.id(), choice);
        if (locker != null) {
            lockerDrops.add(locker);
        }
        InvoiceDetails invoice = draft.invoice();
        if (invoice != null) {
            invoices.save(saved.id(), invoice, now);
        }
        TakeBackWish oldOnes = draft.takeBack();
        TakeBack takeBack = oldOnes == null ? null : takeOldBack.want(saved.id(), oldOnes);
        return new Placing.Placed(
                payment == null ? authorised(saved, now) : saved, draft.contacts(), payment, locker, takeBack);
    }

    /// Test orders use the sandbox instead of the payment provider.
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
        if (!quote.basket().asksForTheSameAs(draft.basket(), draft.buyer().pricedBy())) {
            return new PlacingRefusal(Rule.QUOTE_FOR_ANOTHER_BASKET, "quoteId");
        }
        UUID named = draft.agreement().onlyStoreId();
        if (named != null
                && quote.findStore().filter(store -> !store.id().equals(named)).isPresent()) {
            return new PlacingRefusal(Rule.QUOTE_FOR_ANOTHER_BASKET, "onlyStoreId");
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
