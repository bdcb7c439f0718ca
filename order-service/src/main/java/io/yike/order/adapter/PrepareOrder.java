package io.yike.order.adapter;

import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.order.coupons.CouponRequest;
import io.yike.order.coupons.CouponRequests;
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
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.refunds.UnpaidOrders;
import io.yike.order.regulars.wire.OwnDeliveryFees;
import io.yike.order.rounds.RoundRequests;
import io.yike.order.settlement.StaffOrders;
import io.yike.order.takeback.ArrangeTakeBack;
import io.yike.order.takeback.TakeBackRequest;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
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
    private final CouponRequests coupons;
    private final RoundRequests rounds;
    private final ResolveBarcodes barcodes;
    private final RequestLockerCell lockers;
    private final InvoiceRequests invoices;
    private final ArrangeTakeBack takeBacks;
    private final UnpaidOrders unpaidOrders;
    private final StaffOrders staffOrders;
    private final ChainStores chainStores;
    private final OwnDeliveryFees ownFees;

    PrepareOrder(
            CheckBasket checkBasket,
            Buyers buyers,
            PriceOrder priceOrder,
            PlaceOrder placeOrder,
            ProgrammeRequests programmes,
            CouponRequests coupons,
            RoundRequests rounds,
            ResolveBarcodes barcodes,
            RequestLockerCell lockers,
            InvoiceRequests invoices,
            ArrangeTakeBack takeBacks,
            UnpaidOrders unpaidOrders,
            StaffOrders staffOrders,
            ChainStores chainStores,
            OwnDeliveryFees ownFees) {
        this.ownFees = ownFees;
        this.checkBasket = checkBasket;
        this.buyers = buyers;
        this.priceOrder = priceOrder;
        this.placeOrder = placeOrder;
        this.programmes = programmes;
        this.coupons = coupons;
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
        return prepare(caller, request, List.of());
    }

    /// @param first options that run before those of the request
    Supplier<PlacingResult> prepare(Caller caller, PlaceOrderRequestJson request, List<OrderOption> first) {
        BasketRules.BasketInput input = OrderForms.basketInput(caller, request);
        try {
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
            RequestedBasket requested = checked.withinChain(Buyers.ownChain(caller, buyer, request.getOwnStores()));
            boolean handedOver = isHandedOver(request, requested);
            ProgrammeRequest programme = programmes.of(
                    caller,
                    buyer,
                    requested,
                    rounds.programmeOf(requested, request.getProgrammeId()),
                    request.getCard(),
                    handedOver);
            CouponRequest coupon = CouponRequest.of(request.getCouponId(), request.getCouponCode(), handedOver);
            if (programme != null || coupon != null) {
                Baskets.requireListedGoods(requested);
            }
            RequestedBasket toPrice = programme == null ? requested : requested.forProgramme();
            if (coupon != null) {
                CouponRequests.check(coupon, buyer, requested, request.getQuoteId() != null, programme != null);
                toPrice = requested.forCoupon();
            }
            if (requested.kind() == Kind.COUNTER
                    && Boolean.TRUE.equals(request.getPayment().getPaidAlready())) {
                toPrice = toPrice.paidInAdvance();
            }
            OrderDraft draft = OrderForms.draft(request, buyer, price(toPrice, buyer, request), requested.stores());
            boolean isResident = buyer.role() == Buyer.Role.RESIDENT;
            Set<UUID> employers = isResident ? Wire.partyIds(chainStores.expand(caller), Role.STORE) : Set.of();
            List<OrderOption> options = options(request, programme, coupon, employers);
            options.addAll(0, first);
            if (isResident) {
                options.addAll(residentOptions(employers));
            }
            return () -> placeOrder.place(draft, options);
        } catch (ProblemException | ServiceUnavailable refused) {
            return () -> {
                throw refused;
            };
        }
    }

    /// Whether the buyer takes the goods at once. Only a counter sale that needs an order for its discount does that.
    private static boolean isHandedOver(PlaceOrderRequestJson request, RequestedBasket requested) {
        if (!Boolean.TRUE.equals(request.getHandedOver())) {
            return false;
        }
        boolean hasDiscount =
                request.getProgrammeId() != null || request.getCard() != null || request.getCouponCode() != null;
        if (!hasDiscount || requested.kind() != Kind.COUNTER || requested.fulfilment() != Fulfilment.PICKUP) {
            throw Wire.refused(
                    "hand_over_not_possible",
                    "Only a counter pickup under a programme or with a coupon can be handed over at once",
                    "handedOver");
        }
        return true;
    }

    private PriceOrder.Price.Known price(RequestedBasket basket, Buyer buyer, PlaceOrderRequestJson request) {
        boolean needsCourier = request.getLocker() != null && basket.fulfilment() == Fulfilment.DELIVERY;
        BasketRefusal noCourier = needsCourier ? priceOrder.lockerRefusal(basket, buyer, request.getQuoteId()) : null;
        if (noCourier != null) {
            throw BasketProblems.refused(noCourier);
        }
        return switch (priceOrder.price(basket, buyer, request.getQuoteId(), request.getSandbox() != null)) {
            case PriceOrder.Price.Known price -> withOwnFee(price, buyer, request);
            case PriceOrder.Price.Forbidden(BasketRefusal refusal) -> throw BasketProblems.refused(refusal);
            case PriceOrder.Price.Unavailable _ -> throw new ProblemException(Problem.unavailable(RETRY_AFTER));
        };
    }

    private PriceOrder.Price.Known withOwnFee(
            PriceOrder.Price.Known price, Buyer buyer, PlaceOrderRequestJson request) {
        Money fee = Wire.amountOrNull(request.getDeliveryFee());
        if (fee == null) {
            return price;
        }
        if (!Boolean.TRUE.equals(request.getEntered())
                || request.getQuoteId() != null
                || price.basket().fulfilment() != Fulfilment.DELIVERY) {
            throw OwnDeliveryFees.notPossible("deliveryFee");
        }
        ownFees.require(buyer.id(), fee, "deliveryFee");
        return price.withFeeAtMost(fee);
    }

    /// Returns the options that check a resident's debt, and record an order by a store's own staff.
    private List<OrderOption> residentOptions(Set<UUID> employers) {
        return employers.isEmpty()
                ? List.of(unpaidOrders.option())
                : List.of(unpaidOrders.option(), (order, _) -> staffOrders.add(order.id(), employers));
    }

    /// Returns the order's options in the sequence in which they run: programme, coupon, round, locker, invoice,
    /// take-back.
    private List<OrderOption> options(
            PlaceOrderRequestJson request,
            @Nullable ProgrammeRequest programme,
            @Nullable CouponRequest coupon,
            Set<UUID> employers) {
        List<OrderOption> options = new ArrayList<>();
        if (programme != null) {
            options.add(programmes.option(programme));
        }
        if (coupon != null) {
            options.add(coupons.option(coupon, employers));
        }
        UUID roundId = request.getRoundId();
        if (roundId != null) {
            options.add(rounds.option(roundId, Stripped.optional(request.getBagName())));
        } else if (request.getBagName() != null) {
            throw RoundRequests.bagNameNotPossible();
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
