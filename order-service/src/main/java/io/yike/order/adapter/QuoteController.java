package io.yike.order.adapter;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.api.QuotesApi;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.KindJson;
import io.yike.contracts.order.model.MissingLineJson;
import io.yike.contracts.order.model.OrderDebtJson;
import io.yike.contracts.order.model.QuoteJson;
import io.yike.contracts.order.model.QuoteRequestJson;
import io.yike.contracts.order.model.QuotedLineJson;
import io.yike.contracts.order.model.TravelBasisJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Party;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.order.payees.DirectPayments;
import io.yike.order.quoting.Quotes;
import io.yike.order.quoting.domain.Alternatives;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.BelowMinimum;
import io.yike.order.quoting.domain.Listing;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.Quote.Answer;
import io.yike.order.settlement.Debts;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.net.URI;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class QuoteController implements QuotesApi {

    private final Quotes quotes;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final DirectPayments directPayments;
    private final PrepareQuote prepareQuote;
    private final Debts debts;
    private final ChainStores chainStores;

    QuoteController(
            Quotes quotes,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            DirectPayments directPayments,
            PrepareQuote prepareQuote,
            Debts debts,
            ChainStores chainStores) {
        this.chainStores = chainStores;
        this.directPayments = directPayments;
        this.quotes = quotes;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.prepareQuote = prepareQuote;
        this.debts = debts;
    }

    /// Creates a quote. It calls store-service before the transaction begins, so that no transaction stays open
    /// during that call. A retried request ignores the result and gets its original response.
    @Override
    public ResponseEntity<QuoteJson> createQuote(String idempotencyKey, QuoteRequestJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.CHAIN, Role.AGENT);
        var prepared = prepareQuote.prepare(caller, request);
        var response = idempotency.once("createQuote", idempotencyKey, request, QuoteJson.class, () -> {
            var quote = prepared.get();
            quotes.add(quote);
            return ResponseEntity.created(URI.create("/v1/quotes/" + quote.id()))
                    .body(viewWithDebts(quote));
        });
        addPaymentMethods(Objects.requireNonNull(response.getBody()));
        return response;
    }

    private QuoteJson viewWithDebts(Quote quote) {
        QuoteJson view = view(quote);
        String currency = view.getGoodsTotal().getCurrency();
        return quote.askedBy().startsWith(Role.RESIDENT.claim() + ":")
                ? view.debts(debts.of(quote.askedBy()).stream()
                        .map(debt -> new OrderDebtJson(debt.orderId(), Wire.money(new Money(debt.amount(), currency))))
                        .toList())
                : view;
    }

    /// Adds the payment methods that the store accepts now. They are not stored with the quote or with its
    /// response.
    private QuoteJson addPaymentMethods(QuoteJson quote) {
        UUID storeId = quote.getStoreId();
        return quote.checkoutWays(
                storeId != null && directPayments.isEnabled()
                        ? directPayments.paymentMethodsOf(storeId).stream()
                                .map(WireValues::wireValue)
                                .toList()
                        : null);
    }

    @Override
    public ResponseEntity<QuoteJson> getQuote(UUID quoteId) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT, Role.OPERATOR);
        return quotes.find(quoteId)
                .filter(quote -> caller.has(Role.OPERATOR)
                        || Party.find(quote.askedBy())
                                .filter(party -> withMandate(caller, party).actsAs(party))
                                .isPresent())
                .map(quote -> ResponseEntity.ok(addPaymentMethods(viewWithDebts(quote))))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Gives an agent the rights of the quote's owner, if that is a resident whose mandate the agent holds.
    private Caller withMandate(Caller caller, Party owner) {
        return owner.kind().equals(Role.RESIDENT.claim())
                ? mandates.actingForIfHeld(UUID.fromString(owner.id()), caller)
                : caller;
    }

    private static QuoteJson addAlternatives(QuoteJson view, Alternatives alternatives) {
        BelowMinimum belowMinimum = alternatives.belowMinimum();
        if (belowMinimum != null) {
            view.minimumOrder(Wire.money(belowMinimum.minimum())).belowMinimumBy(Wire.money(belowMinimum.by()));
        }
        return view.notCarried(alternatives.notCarried())
                .pickupPossible(alternatives.pickupPossible())
                .laterSlots(alternatives.laterSlots().stream()
                        .map(slot -> new TimeWindowJson(WireValues.time(slot.start()), WireValues.time(slot.end())))
                        .toList());
    }

    private static QuotedLineJson view(BasketLine line, boolean isForPlatform) {
        Listing listing = Objects.requireNonNullElse(line.listing(), Listing.NONE);
        return new QuotedLineJson(line.sku(), line.quantity(), Wire.money(line.unitPrice()))
                .name(listing.name())
                .secondName(listing.secondName())
                .picture(listing.picture())
                .category(listing.category())
                .storeUnitPrice(isForPlatform ? Wire.moneyOrNull(listing.price()) : null)
                .weightGrams(line.weightGrams())
                .total(Wire.moneyOrNull(line.forAll()));
    }

    private static QuoteJson view(Quote quote) {
        Basket basket = quote.basket();
        var view = new QuoteJson(
                quote.id(),
                quote.answer() instanceof Answer.Serviceable,
                KindJson.fromValue(WireValues.wireValue(basket.kind())),
                FulfilmentJson.fromValue(WireValues.wireValue(basket.fulfilment())),
                Wire.money(quote.goodsTotal()),
                WireValues.time(quote.createdAt()),
                WireValues.time(quote.expiresAt()));
        quote.findStore()
                .ifPresent(store -> view.storeId(store.id())
                        .storeName(store.name())
                        .storeSecondName(store.secondName())
                        .ageRestricted(store.ageRestricted()));
        quote.findRoundId().ifPresent(view::roundId);
        return switch (quote.answer()) {
            case Answer.NotServiceable(String reason, Alternatives alternatives) ->
                addAlternatives(view.reason(reason), alternatives);
            case Answer.Serviceable serviceable ->
                view.distanceMetres(Math.toIntExact(serviceable.metres()))
                        .travelBasis(
                                serviceable.roadMetres() == null ? TravelBasisJson.STRAIGHT_LINE : TravelBasisJson.ROAD)
                        .roadMetres(serviceable.roadMetres() == null ? null : Math.toIntExact(serviceable.roadMetres()))
                        .promiseSeconds(Math.toIntExact(serviceable.promiseSeconds()))
                        .promiseAt(WireValues.time(serviceable.promise()))
                        .lines(basket.lines().stream()
                                .map(line -> view(line, quote.askedBy().startsWith(Role.PLATFORM.claim() + ":")))
                                .toList())
                        .missing(serviceable.missing().stream()
                                .map(line -> new MissingLineJson(line.sku(), line.quantity()))
                                .toList())
                        .deliveryFee(Wire.money(serviceable.deliveryFee()))
                        .subsidy(Wire.moneyOrNull(quote.subsidy()))
                        .total(Wire.money(quote.goodsTotal().plus(serviceable.deliveryFee())));
        };
    }
}
