package io.yike.order.adapter;

import io.yike.contracts.order.model.QuoteRequestJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.order.payees.PlatformPaymentTerms;
import io.yike.order.programmes.ProgrammeRequests;
import io.yike.order.programmes.domain.ProgrammeRequest;
import io.yike.order.quoting.BasketProblems;
import io.yike.order.quoting.CheckBasket;
import io.yike.order.quoting.QuoteBasket;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.rounds.RoundRequests;
import io.yike.order.wire.Wire;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Checks and prices a quote request. It calls other services, so do not call it in a transaction.
@Component
class PrepareQuote {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private final CheckBasket checkBasket;
    private final Buyers buyers;
    private final QuoteBasket quoteBasket;
    private final ProgrammeRequests programmes;
    private final RoundRequests rounds;
    private final ResolveBarcodes barcodes;
    private final PlatformPaymentTerms platforms;

    PrepareQuote(
            CheckBasket checkBasket,
            Buyers buyers,
            QuoteBasket quoteBasket,
            ProgrammeRequests programmes,
            RoundRequests rounds,
            ResolveBarcodes barcodes,
            PlatformPaymentTerms platforms) {
        this.checkBasket = checkBasket;
        this.buyers = buyers;
        this.quoteBasket = quoteBasket;
        this.programmes = programmes;
        this.rounds = rounds;
        this.barcodes = barcodes;
        this.platforms = platforms;
    }

    /// Makes the remote calls now, but defers any refusal to the returned supplier, so that a retried request gets its
    /// original response.
    Supplier<Quote> prepare(Caller caller, QuoteRequestJson request) {
        try {
            var input = Baskets.input(
                    Buyers.pricedBy(caller, request.getKind(), request.getEntered()),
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
            RequestedBasket checked = BasketProblems.requireValid(checkBasket.check(rounds.of(
                    barcodes.resolve(input, request.getRoundId(), request.getProgrammeId(), request.getCard()),
                    request.getRoundId())));
            Buyer buyer = buyers.of(
                    caller,
                    checked,
                    request.getPlatformId(),
                    request.getResidentId(),
                    request.getEntered(),
                    request.getCard());
            RequestedBasket limited = checked.withinChain(Buyers.ownChain(caller, buyer, request.getOwnStores()));
            RequestedBasket requested = Boolean.TRUE.equals(request.getPrepaid()) && limited.storeId() == null
                    ? limited.paidInAdvance()
                    : limited;
            boolean test = Boolean.TRUE.equals(request.getTest());
            if (test && !platforms.allowsTestOrders(buyer.platformId())) {
                throw Wire.refused("sandbox_not_possible", "This cannot be a test order", "test");
            }
            ProgrammeRequest programme = programmes.of(
                    caller,
                    buyer,
                    requested,
                    rounds.programmeOf(requested, request.getProgrammeId()),
                    request.getCard(),
                    false);
            if (programme != null) {
                Baskets.requireListedGoods(requested);
            }
            var quote = programme == null
                    ? quoteBasket.quote(requested, buyer, test)
                    : quoteBasket
                            .quote(requested.forProgramme(), buyer, test)
                            .map(pricedQuote -> programmes.subsidised(pricedQuote, programme));
            return () -> quote.orElseThrow(() -> new ProblemException(Problem.unavailable(RETRY_AFTER)));
        } catch (ProblemException | ServiceUnavailable refused) {
            return () -> {
                throw refused;
            };
        }
    }
}
