package io.yike.order.adapter;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.ContactJson;
import io.yike.contracts.order.model.DeliveryProgressJson;
import io.yike.contracts.order.model.DestinationJson;
import io.yike.contracts.order.model.FaultJson;
import io.yike.contracts.order.model.FilledLineJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.KindJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderLineJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.ShownRecipientJson;
import io.yike.contracts.order.model.SubstitutionJson;
import io.yike.contracts.order.model.TestOutcomeJson;
import io.yike.contracts.order.model.TestRunJson;
import io.yike.contracts.order.model.UnreachableJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.coupons.wire.CouponViews;
import io.yike.order.links.TrackingLinks;
import io.yike.order.lockers.LockerDrop;
import io.yike.order.lockers.LockerDrops;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.OrderContacts;
import io.yike.order.ordering.PlacingResult;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Contacts.Person;
import io.yike.order.ordering.domain.CouponTerms;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.ExpectedArrival;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Listings;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.Offer;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState.Offered;
import io.yike.order.ordering.domain.PassingOn;
import io.yike.order.ordering.domain.PickupPlaces;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.ordering.wire.PickupPlaceWire;
import io.yike.order.payments.Payments;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Listing;
import io.yike.order.quoting.domain.Window;
import io.yike.order.takeback.TakeBack;
import io.yike.order.takeback.TakeBacks;
import io.yike.order.tracking.OrderVisibility.Visibility;
import io.yike.order.wire.Wire;
import io.yike.payments.paidfirst.CheckoutRefunds;
import io.yike.payments.paidfirst.RefundTotals;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Converts orders to their API form, with only the fields that the caller may see.
@Component
class OrderViews {

    private final OrderContacts orderContacts;
    private final Payments payments;
    private final CheckoutRefunds checkoutRefunds;
    private final LockerDrops lockerDrops;
    private final TakeBacks takeBacks;
    private final TrackingLinks trackingLinks;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    OrderViews(
            OrderContacts orderContacts,
            Payments payments,
            CheckoutRefunds checkoutRefunds,
            LockerDrops lockerDrops,
            TakeBacks takeBacks,
            TrackingLinks trackingLinks,
            CurrentCaller currentCaller,
            Clock clock) {
        this.orderContacts = orderContacts;
        this.payments = payments;
        this.checkoutRefunds = checkoutRefunds;
        this.lockerDrops = lockerDrops;
        this.takeBacks = takeBacks;
        this.trackingLinks = trackingLinks;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    /// Converts an order that was just placed, without reading it back from the database.
    ///
    /// @param locker the locker that the request chose; null for none
    OrderJson view(PlacingResult.Placed placed, LockerDrop.@Nullable Choice locker) {
        Order order = placed.order();
        var view = view(order);
        Caller caller = currentCaller.get();
        auditRead(List.of(order), Map.of(order.id(), placed.contacts()), caller);
        addBuyerFields(
                view,
                order,
                caller,
                placed.contacts(),
                placed.payment(),
                RefundTotals.NONE,
                locker == null ? null : LockerDrop.wanted(order.id(), locker),
                order.placement().hasTakeBack() ? new TakeBack.State.Wanted() : null);
        return view;
    }

    OrderJson view(Order order, Visibility visibility) {
        return views(List.of(order), _ -> visibility, true).getFirst();
    }

    /// Converts the orders in the given sequence. The caller must be allowed to see at least part of each.
    ///
    /// @param withContacts false omits all that identifies the buyer or the door, so that no read is audit-logged
    List<OrderJson> views(List<Order> orders, Function<Order, Visibility> visibilityOf, boolean withContacts) {
        Caller caller = currentCaller.get();
        List<Order> fullyVisible = orders.stream()
                .filter(order -> visibilityOf.apply(order) == Visibility.EVERYTHING)
                .toList();
        List<UUID> ids = fullyVisible.stream().map(Order::id).toList();
        List<UUID> withPayment = orders.stream()
                .filter(order -> visibilityOf.apply(order) == Visibility.EVERYTHING || isPaidAtStore(order))
                .map(Order::id)
                .toList();
        Map<UUID, Payment> paymentsByOrderId = withPayment.isEmpty() ? Map.of() : payments.of(withPayment);
        Map<UUID, RefundTotals> refundTotals = checkoutRefunds.totals(paymentsByOrderId.values().stream()
                .filter(payment -> payment.method() == PaymentMethod.CHECKOUT)
                .map(Payment::orderId)
                .toList());
        Map<UUID, Contacts> contactsById = ids.isEmpty() ? Map.of() : orderContacts.of(ids);
        Map<UUID, LockerDrop> lockers =
                fullyVisible.stream().anyMatch(order -> order.placement().toLocker())
                        ? lockerDrops.list(ids)
                        : Map.of();
        Map<UUID, TakeBack> takeBacksById =
                fullyVisible.stream().anyMatch(order -> order.placement().hasTakeBack()) ? takeBacks.of(ids) : Map.of();
        if (withContacts) {
            auditRead(fullyVisible, contactsById, caller);
        }
        return orders.stream()
                .map(order -> {
                    var view = view(order);
                    switch (visibilityOf.apply(order)) {
                        case EVERYTHING -> {
                            addBuyerFields(
                                    view,
                                    order,
                                    caller,
                                    Objects.requireNonNull(contactsById.get(order.id())),
                                    paymentsByOrderId.get(order.id()),
                                    refundTotals.getOrDefault(order.id(), RefundTotals.NONE),
                                    lockers.get(order.id()),
                                    stateOf(takeBacksById.get(order.id())));
                        }
                        case AS_STORE -> {
                            view.getLines().forEach(line -> inStoresWords(line, order));
                            // A store sees no recipient and no address, and sees the
                            // payment only if it collects the money itself.
                            view.discount(
                                            order.agreement().hasProgrammeOrCoupon()
                                                    ? Wire.moneyOrNull(order.discount())
                                                    : null)
                                    .canPassOn(PassingOn.isPossible(order, clock.instant()) ? Boolean.TRUE : null);
                            Payment payment = paymentsByOrderId.get(order.id());
                            if (payment != null) {
                                view.payment(PaymentViews.view(payment, RefundTotals.NONE));
                            }
                        }
                        case AS_OFFICE ->
                            view.platformId(order.platformId())
                                    .programmeId(order.agreement().programmeId())
                                    .residentId(order.buyer().residentId())
                                    .discount(Wire.moneyOrNull(order.discount()))
                                    .reference(null)
                                    .delivery(null);
                        case NOTHING -> throw new IllegalStateException("the caller has no access to this order");
                    }
                    return withContacts
                            ? view
                            : view.recipient(null).payer(null).destination(null).trackingUrl(null);
                })
                .toList();
    }

    private static TakeBack.@Nullable State stateOf(@Nullable TakeBack takeBack) {
        return takeBack == null ? null : takeBack.state();
    }

    private static boolean isPaidAtStore(Order order) {
        return order.fulfilment() == Fulfilment.PICKUP && order.payBy().isAtTheDoor();
    }

    private static OrderJson view(Order order) {
        var view = new OrderJson(
                        order.id(),
                        KindJson.fromValue(
                                WireValues.wireValue(order.placement().kind())),
                        FulfilmentJson.fromValue(WireValues.wireValue(order.fulfilment())),
                        OrderStateJson.fromValue(
                                WireValues.wireValue(order.state().status())),
                        lines(order),
                        Wire.money(order.goods()),
                        Wire.money(order.deliveryFee()),
                        Wire.money(order.total()),
                        UnreachableJson.fromValue(WireValues.wireValue(order.ifUnreachable())),
                        WireValues.time(order.placement().placedAt()),
                        WireValues.time(order.updatedAt()))
                .platformId(order.buyer().platformId())
                .onlyStoreId(order.agreement().onlyStoreId())
                .ownStores(order.agreement().sourcing().chainId() == null ? null : Boolean.TRUE)
                .roundId(order.agreement().roundId())
                .meal(order.agreement().meal())
                .entered(order.isEntered() ? Boolean.TRUE : null)
                .postponedAt(WireValues.timeOrNull(order.postponedAt()))
                .ageConfirmed(order.agreement().isAgeConfirmed() ? Boolean.TRUE : null)
                .reference(order.placement().reference());
        order.state().findStoreId().ifPresent(view::storeId);
        order.state().findReadyAt().map(WireValues::time).ifPresent(view::readyAt);
        order.state().findEndedAt().map(WireValues::time).ifPresent(view::endedAt);
        order.state()
                .findEnding()
                .ifPresent(ending ->
                        view.reason(ending.reason()).fault(FaultJson.fromValue(WireValues.wireValue(ending.fault()))));
        CouponTerms coupon = order.agreement().reduction().coupon();
        if (coupon != null) {
            view.coupon(CouponViews.view(coupon));
        }
        Window window = order.window();
        if (window != null) {
            view.window(new TimeWindowJson(WireValues.time(window.start()), WireValues.time(window.end())));
        }
        if (order.state() instanceof Offered(Offer offer, var _, var _, var _)) {
            view.storeName(offer.storeName())
                    .storeSecondName(offer.storeSecondName())
                    .promiseAt(WireValues.time(offer.promiseAt()))
                    .offerExpiresAt(WireValues.time(offer.expiresAt()));
        }
        order.state()
                .findAcceptance()
                .ifPresent(acceptance -> view.storeName(acceptance.storeName())
                        .storeSecondName(acceptance.storeSecondName())
                        .storePoint(Wire.point(acceptance.storePoint()))
                        .acceptedAt(WireValues.time(acceptance.acceptedAt()))
                        .number(acceptance.number())
                        .ageRestricted(acceptance.ageRestricted())
                        .unattended(acceptance.unattended())
                        .promiseAt(WireValues.time(acceptance.promiseAt()))
                        .agreedPromiseAt(WireValues.time(acceptance.agreedPromiseAt())));
        PickupPlaces.of(order).map(PickupPlaceWire::of).ifPresent(view::pickupPlace);
        ExpectedArrival.of(order)
                .ifPresent(arrival -> view.expectedAt(WireValues.time(arrival.at()))
                        .delayed(arrival.delayed() ? Boolean.TRUE : null));
        if (order.isChangedToPickup()) {
            view.changedToPickup(true);
        } else if (order.delivery() instanceof Delivery.Begun begun && !begun.isReplaced(begun.id())) {
            view.delivery(progress(begun));
        }
        return view;
    }

    private void addBuyerFields(
            OrderJson view,
            Order order,
            Caller caller,
            Contacts contacts,
            @Nullable Payment payment,
            RefundTotals refunds,
            @Nullable LockerDrop locker,
            TakeBack.@Nullable State takeBack) {
        Person recipient = contacts.recipient();
        Person payer = contacts.payer();
        Coordinate destination = order.placement().destination();
        view.residentId(order.buyer().residentId())
                .quoteId(order.placement().quoteId())
                .canChangeToPickup(order.pickupChangeRefusal() == null ? Boolean.TRUE : null)
                .discount(Wire.moneyOrNull(order.discount()))
                .trackingUrl(trackingLinks.urlFor(order, caller))
                .sandbox(testRun(order.agreement().testRun()));
        // A store sees a subsidy but never its programme, even for an order that it took at its counter.
        if (!caller.has(Role.STORE) && !(caller.has(Role.CHAIN) && isCallerTheCounter(order, caller))) {
            view.platformId(order.platformId()).programmeId(order.agreement().programmeId());
        }
        order.state().findNextStore().ifPresent(store -> view.nextStore(NextStoreViews.view(order, store)));
        NamedStore namedStore = order.agreement().sourcing().namedStore();
        if (namedStore != null) {
            view.exceptStoreIds(namedStore.except());
        }
        if (recipient != null) {
            String phone =
                    isCallerTheCounter(order, caller) && order.state().status().isFinal()
                            ? masked(recipient.phone())
                            : recipient.phone();
            view.recipient(new ShownRecipientJson(recipient.name(), phone).note(recipient.note()));
        }
        if (payer != null) {
            view.payer(new ContactJson(payer.name(), payer.phone()));
        }
        if (destination != null) {
            view.destination(new DestinationJson(Wire.point(destination)).address(contacts.address()));
        }
        if (payment != null) {
            view.payment(PaymentViews.view(payment, refunds));
        }
        if (locker != null && !order.isChangedToPickup()) {
            view.locker(LockerViews.view(locker));
        }
        if (takeBack != null) {
            view.takeBack(TakeBackViews.view(takeBack));
        }
    }

    /// Audit-logs the read of contact details by any caller other than the buyer.
    private void auditRead(List<Order> fullyVisible, Map<UUID, Contacts> contactsById, Caller caller) {
        List<UUID> toAudit = fullyVisible.stream()
                .filter(order -> !OrderAccess.isBuyer(order, caller))
                .map(Order::id)
                .filter(id -> !Objects.requireNonNull(contactsById.get(id)).isEmpty())
                .toList();
        if (!toAudit.isEmpty()) {
            orderContacts.logRead(toAudit, caller.subject(), clock.instant());
        }
    }

    /// Whether the caller is the store that took the order at its counter. It needs the phone number only until the
    /// order ends.
    private static boolean isCallerTheCounter(Order order, Caller caller) {
        UUID residentId = order.buyer().residentId();
        return order.buyer().role() == Buyer.Role.STORE
                && !caller.has(Role.OPERATOR)
                && (residentId == null || !caller.is(Role.RESIDENT, residentId));
    }

    private static String masked(String phone) {
        int visibleFromIndex = phone.length() - 4;
        return "+" + "*".repeat(visibleFromIndex - 1) + phone.substring(visibleFromIndex);
    }

    private static List<OrderLineJson> lines(Order order) {
        return order.lines().stream().map(line -> line(order, line)).toList();
    }

    private static OrderLineJson line(Order order, Line line) {
        Listing listing = Listings.ofOrdered(order, line.number());
        OrderLineJson view = new OrderLineJson(
                        line.number(),
                        line.item().sku(),
                        line.item().quantity(),
                        Wire.money(line.item().unitPrice()),
                        SubstitutionJson.fromValue(
                                WireValues.wireValue(line.item().substitution())))
                .name(listing.name())
                .secondName(listing.secondName())
                .picture(listing.picture())
                .photoId(listing.photoId())
                .category(listing.category())
                .weightGrams(line.item().weightGrams())
                .seenAtStoreId(line.item().seenAtStoreId())
                .unlisted(line.item().unlisted() == null ? null : Boolean.TRUE)
                .total(Wire.moneyOrNull(line.item().forAll()));
        order.state().findAcceptance().ifPresent(acceptance -> addFilled(view, acceptance));
        return view;
    }

    /// Gives a line that was seen at another store the accepting store's own SKU and name, which its till knows.
    private static void inStoresWords(OrderLineJson view, Order order) {
        FilledLineJson filled = view.getFilled();
        boolean isRenumbered = filled != null
                && filled.getStoreSku() != null
                && order.item(view.getLine()).mayHaveForeignSku();
        if (view.getSeenAtStoreId() == null && !isRenumbered) {
            return;
        }
        view.seenAtStoreId(null);
        Listings.atAcceptingStore(order, view.getLine()).ifPresent(own -> {
            String sku = Objects.requireNonNullElse(own.sku(), view.getSku());
            view.sku(sku).name(own.name()).secondName(own.secondName());
            Objects.requireNonNull(view.getFilled()).sku(sku).storeSku(null);
        });
    }

    private static void addFilled(OrderLineJson view, Acceptance acceptance) {
        List<FilledLine> filled = acceptance.lines().stream()
                .filter(line -> line.line() == view.getLine())
                .toList();
        view.filled(filled(filled.getFirst()));
        if (filled.size() > 1) {
            view.substitute(filled(filled.getLast()));
        }
    }

    private static FilledLineJson filled(FilledLine line) {
        Listing substitute = Listings.ofSubstitute(line);
        return new FilledLineJson(
                        FilledLineJson.OutcomeEnum.fromValue(WireValues.wireValue(line.outcome())),
                        line.sku(),
                        line.quantity(),
                        Wire.money(line.unitPrice()))
                .storeSku(line.storeSku().equals(line.sku()) ? null : line.storeSku())
                .name(substitute.name())
                .secondName(substitute.secondName())
                .picture(substitute.picture())
                .photoId(substitute.photoId())
                .category(substitute.category())
                .taxRate(line.taxRate())
                .weightGrams(line.weightGrams())
                .storePricePerKg(Wire.moneyOrNull(line.storePricePerKg()))
                .total(Wire.moneyOrNull(line.forAll()));
    }

    private static DeliveryProgressJson progress(Delivery.Begun begun) {
        Instant pickupEta = begun.pickupEta();
        Instant dropoffEta = begun.dropoffEta();
        return new DeliveryProgressJson(
                        begun.id(), DeliveryProgressJson.StateEnum.fromValue(WireValues.wireValue(begun.phase())))
                .courierId(begun.courierId())
                .handledBy(begun.handledByTheStore() ? "store" : null)
                .courierWantedAt(WireValues.timeOrNull(begun.courierWantedAt()))
                .pickupEta(pickupEta == null ? null : WireValues.time(pickupEta))
                .dropoffEta(dropoffEta == null ? null : WireValues.time(dropoffEta));
    }

    private static @Nullable TestRunJson testRun(@Nullable TestRun run) {
        return run == null
                ? null
                : new TestRunJson()
                        .outcome(TestOutcomeJson.fromValue(WireValues.wireValue(run.course())))
                        .paused(run.paused());
    }
}
