package io.yike.order.quoting.adapter;

import io.yike.contracts.order.api.QuotesApi;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.KindJson;
import io.yike.contracts.order.model.MissingLineJson;
import io.yike.contracts.order.model.QuoteJson;
import io.yike.contracts.order.model.QuoteRequestJson;
import io.yike.contracts.order.model.QuotedLineJson;
import io.yike.contracts.order.model.TravelBasisJson;
import io.yike.kit.http.ServiceUnavailable;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Party;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.order.SandboxSettings;
import io.yike.order.payees.DirectPayments;
import io.yike.order.programmes.Allowances;
import io.yike.order.programmes.domain.Granting;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeWish;
import io.yike.order.quoting.JudgeBasket;
import io.yike.order.quoting.QuoteBasket;
import io.yike.order.quoting.Quotes;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.Quote.Answer;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.quoting.domain.Wanted;
import io.yike.order.wire.Baskets;
import io.yike.order.wire.Buyers;
import io.yike.order.wire.ProgrammeWishes;
import io.yike.order.wire.RoundWishes;
import io.yike.order.wire.Wire;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class QuoteController implements QuotesApi {

    private static final Duration TRY_AGAIN = Duration.ofSeconds(2);

    private final JudgeBasket judgeBasket;
    private final RoundWishes roundWishes;
    private final ProgrammeWishes programmeWishes;
    private final Allowances allowances;
    private final QuoteBasket quoteBasket;
    private final Quotes quotes;
    private final Buyers buyers;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final SandboxSettings sandbox;
    private final DirectPayments directPayments;

    QuoteController(
            JudgeBasket judgeBasket,
            RoundWishes roundWishes,
            ProgrammeWishes programmeWishes,
            Allowances allowances,
            QuoteBasket quoteBasket,
            Quotes quotes,
            Buyers buyers,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            SandboxSettings sandbox,
            DirectPayments directPayments) {
        this.directPayments = directPayments;
        this.sandbox = sandbox;
        this.judgeBasket = judgeBasket;
        this.roundWishes = roundWishes;
        this.programmeWishes = programmeWishes;
        this.allowances = allowances;
        this.quoteBasket = quoteBasket;
        this.quotes = quotes;
        this.buyers = buyers;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    /// store-service is asked before the transaction begins, so that none stays open while another service thinks.
    /// What it says counts only if the request has not been answered before.
    @Override
    public ResponseEntity<QuoteJson> createQuote(String idempotencyKey, QuoteRequestJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT);
        var asked = ask(caller, request);
        var response = idempotency.once("createQuote", idempotencyKey, request, QuoteJson.class, () -> {
            var quote = asked.get();
            quotes.add(quote);
            return ResponseEntity.created(URI.create("/v1/quotes/" + quote.id()))
                    .body(wire(quote));
        });
        addWays(Objects.requireNonNull(response.getBody()));
        return response;
    }

    /// Adds the ways that the store takes now. They are not stored with the quote or with its response.
    private QuoteJson addWays(QuoteJson quote) {
        UUID storeId = quote.getStoreId();
        return quote.checkoutWays(
                storeId != null && directPayments.isOn()
                        ? directPayments.waysOf(storeId).stream()
                                .map(WireValues::word)
                                .toList()
                        : null);
    }

    private Supplier<Quote> ask(Caller caller, QuoteRequestJson request) {
        try {
            var wish = Baskets.wish(
                    Buyers.pricedBy(caller, request.getKind()),
                    request.getKind(),
                    request.getFulfilment(),
                    request.getStoreId(),
                    request.getLines(),
                    request.getDiscount(),
                    request.getDestination(),
                    request.getWindow(),
                    new StoreChoice(
                            request.getOnlyStoreId(),
                            Objects.requireNonNullElse(request.getExceptStoreIds(), List.of())));
            Wanted judged = Baskets.accepted(judgeBasket.judge(roundWishes.of(wish, request.getRoundId())));
            Wanted wanted = Boolean.TRUE.equals(request.getPrepaid()) ? judged.paidInAdvance() : judged;
            Buyer buyer = buyers.of(caller, wanted, request.getPlatformId(), request.getResidentId());
            boolean test = Boolean.TRUE.equals(request.getTest());
            if (test && !sandbox.mayTest(buyer.platformId())) {
                throw Wire.refused("sandbox_not_possible", "This cannot be a test order", "test");
            }
            ProgrammeWish programme =
                    programmeWishes.of(caller, buyer, wanted, request.getProgrammeId(), request.getCard(), false);
            var quote = programme == null
                    ? quoteBasket.quote(wanted, buyer, test)
                    : quoteBasket.quote(wanted.forProgramme(), buyer, test).map(made -> subsidised(made, programme));
            return () -> quote.orElseThrow(() -> new ProblemException(Problem.unavailable(TRY_AGAIN)));
        } catch (ProblemException | ServiceUnavailable refused) {
            return () -> {
                throw refused;
            };
        }
    }

    private Quote subsidised(Quote quote, ProgrammeWish wish) {
        return switch (allowances.check(wish, quote.basket(), quote.createdAt())) {
            case ProgrammeRefusal refusal -> throw ProgrammeWishes.refused(refusal);
            case Granting.Granted granted -> quote.withSubsidy(granted.subsidy());
        };
    }

    @Override
    public ResponseEntity<QuoteJson> getQuote(UUID quoteId) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT, Role.OPERATOR);
        return quotes.find(quoteId)
                .filter(quote -> caller.has(Role.OPERATOR)
                        || Party.find(quote.askedBy())
                                .filter(party -> acting(caller, party).actsAs(party))
                                .isPresent())
                .map(quote -> ResponseEntity.ok(addWays(wire(quote))))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// An agent reads what was asked for whoever has agreed.
    private Caller acting(Caller caller, Party asked) {
        return asked.kind().equals(Role.RESIDENT.claim())
                ? mandates.actingForIfHeld(UUID.fromString(asked.id()), caller)
                : caller;
    }

    private static QuoteJson wire(Quote quote) {
        Basket basket = quote.basket();
        var wire = new QuoteJson(
                quote.id(),
                quote.answer() instanceof Answer.Serviceable,
                KindJson.fromValue(WireValues.word(basket.kind())),
                FulfilmentJson.fromValue(WireValues.word(basket.fulfilment())),
                Wire.money(quote.goodsTotal()),
                WireValues.time(quote.createdAt()),
                WireValues.time(quote.expiresAt()));
        quote.findStore()
                .ifPresent(store ->
                        wire.storeId(store.id()).storeName(store.name()).ageRestricted(store.ageRestricted()));
        quote.findRoundId().ifPresent(wire::roundId);
        return switch (quote.answer()) {
            case Answer.NotServiceable(String reason) -> wire.reason(reason);
            case Answer.Serviceable serviceable ->
                wire.distanceMetres(Math.toIntExact(serviceable.metres()))
                        .travelBasis(
                                serviceable.roadMetres() == null ? TravelBasisJson.STRAIGHT_LINE : TravelBasisJson.ROAD)
                        .roadMetres(serviceable.roadMetres() == null ? null : Math.toIntExact(serviceable.roadMetres()))
                        .promiseSeconds(Math.toIntExact(serviceable.promiseSeconds()))
                        .promiseAt(WireValues.time(serviceable.promise()))
                        .lines(basket.lines().stream()
                                .map(line -> new QuotedLineJson(
                                                line.sku(), line.quantity(), Wire.money(line.unitPrice()))
                                        .weightGrams(line.weightGrams())
                                        .total(Wire.moneyOrNull(line.forAll())))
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
