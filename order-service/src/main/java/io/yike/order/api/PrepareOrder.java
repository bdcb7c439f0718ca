package io.yike.order.api;

import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.kit.http.ServiceUnavailable;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.order.invoicing.InvoiceDetails;
import io.yike.order.invoicing.InvoiceRequests;
import io.yike.order.lockers.LockerDrop;
import io.yike.order.lockers.RequestLockerCell;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.PlaceOrder;
import io.yike.order.ordering.PlacingResult;
import io.yike.order.programmes.ProgrammeRequests;
import io.yike.order.programmes.domain.ProgrammeRequest;
import io.yike.order.quoting.BasketProblems;
import io.yike.order.quoting.CheckBasket;
import io.yike.order.quoting.PriceOrder;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.refunds.UnpaidOrders;
import io.yike.order.rounds.RoundRequests;
import io.yike.order.settlement.StaffOrders;
import io.yike.order.takeback.ArrangeTakeBack;
import io.yike.order.takeback.TakeBackRequest;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Checks and prices an order request, and selects the optional features that it uses. It calls other services, so do
/// not call it in a transaction.
@Component
class PrepareOrder {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private final CheckBasket checkBasket;
    private final Buyers buyers;
    private final PriceOrder priceOrder;
    private final PlaceOrder placeOrder;
    private final ProgrammeRequests programmes;
    private final RoundRequests rounds;
    private final ResolveBarcodes barcodes;
    private final RequestLockerCell lockers;
    private final InvoiceRequests invoices;
    private final ArrangeTakeBack takeBacks;
    private final UnpaidOrders unpaidOrders;
    private final StaffOrders staffOrders;
    private final ChainStores chainStores;

    PrepareOrder(
            CheckBasket checkBasket,
            Buyers buyers,
            PriceOrder priceOrder,
            PlaceOrder placeOrder,
            ProgrammeRequests programmes,
            RoundRequests rounds,
            ResolveBarcodes barcodes,
            RequestLockerCell lockers,
            InvoiceRequests invoices,
            ArrangeTakeBack takeBacks,
            UnpaidOrders unpaidOrders,
            StaffOrders staffOrders,
            ChainStores chainStores) {
        this.checkBasket = checkBasket;
        this.buyers = buyers;
        this.priceOrder = priceOrder;
        this.placeOrder = placeOrder;
        this.programmes = programmes;
        this.rounds = rounds;
        this.barcodes = barcodes;
        this.lockers = lockers;
        this.invoices = invoices;
        this.takeBacks = takeBacks;
        this.unpaidOrders = unpaidOrders;
        this.staffOrders = staffOrders;
        this.chainStores = chainStores;
    }

    /// Makes the remote calls now, but defers the placing and any refusal to the returned supplier, so that a retried
    /// request gets its original response. A malformed basket is rejected at once.
    Supplier<PlacingResult> prepare(Caller caller, PlaceOrderRequestJson request) {
        BasketRules.BasketInput input = OrderForms.basketInput(caller, request);
        try {
            RequestedBasket requested = BasketProblems.requireValid(checkBasket.check(rounds.of(
                    barcodes.resolve(input, request.getRoundId(), request.getProgrammeId(), request.getCard()),
                    request.getRoundId())));
            Buyer buyer = buyers.of(caller, requested, request.getPlatformId(), request.getResidentId());
            ProgrammeRequest programme = programmes.of(
                    caller,
                    buyer,
                    requested,
                    rounds.programmeOf(requested, request.getProgrammeId()),
                    request.getCard(),
                    Boolean.TRUE.equals(request.getHandedOver()));
            PriceOrder.Price.Known price =
                    price(programme == null ? requested : requested.forProgramme(), buyer, request);
            OrderDraft draft = OrderForms.draft(request, buyer, price, requested.stores());
            List<OrderOption> options = options(request, programme);
            if (buyer.role() == Buyer.Role.RESIDENT) {
                options.addAll(residentOptions(caller));
            }
            return () -> placeOrder.place(draft, options);
        } catch (ProblemException | ServiceUnavailable refused) {
            return () -> {
                throw refused;
            };
        }
    }

    private PriceOrder.Price.Known price(RequestedBasket basket, Buyer buyer, PlaceOrderRequestJson request) {
        boolean needsCourier = request.getLocker() != null && basket.fulfilment() == Fulfilment.DELIVERY;
        BasketRefusal noCourier = needsCourier ? priceOrder.lockerRefusal(basket, buyer) : null;
        if (noCourier != null) {
            throw BasketProblems.refused(noCourier);
        }
        return switch (priceOrder.price(basket, buyer, request.getQuoteId(), request.getSandbox() != null)) {
            case PriceOrder.Price.Known price -> price;
            case PriceOrder.Price.Forbidden(BasketRefusal refusal) -> throw BasketProblems.refused(refusal);
            case PriceOrder.Price.Unavailable _ -> throw new ProblemException(Problem.unavailable(RETRY_AFTER));
        };
    }

    /// Returns the options that check a resident's debt, and record an order by a store's own staff.
    private List<OrderOption> residentOptions(Caller caller) {
        Set<UUID> employers = Wire.partyIds(chainStores.expand(caller), Role.STORE);
        return employers.isEmpty()
                ? List.of(unpaidOrders.option())
                : List.of(unpaidOrders.option(), (order, _) -> staffOrders.add(order.id(), employers));
    }

    /// Returns the order's options in the sequence in which they run: programme, round, locker, invoice, take-back.
    private List<OrderOption> options(PlaceOrderRequestJson request, @Nullable ProgrammeRequest programme) {
        List<OrderOption> options = new ArrayList<>();
        if (programme != null) {
            options.add(programmes.option(programme));
        }
        UUID roundId = request.getRoundId();
        if (roundId != null) {
            options.add(rounds.option(roundId));
        }
        LockerDrop.Choice locker = LockerViews.choice(request.getLocker());
        if (locker != null) {
            options.add(lockers.option(locker));
        }
        var invoice = request.getInvoice();
        if (invoice != null) {
            options.add(invoices.option(
                    new InvoiceDetails(invoice.getTitle(), invoice.getTaxNumber(), invoice.getEmail())));
        }
        TakeBackRequest takeBack = OrderForms.takeBack(request);
        if (takeBack != null) {
            options.add(takeBacks.option(takeBack));
        }
        return options;
    }
}
