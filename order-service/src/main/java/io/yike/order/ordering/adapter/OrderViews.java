package io.yike.order.ordering.adapter;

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
import io.yike.contracts.order.model.TimeWindowJson;
import io.yike.contracts.order.model.UnreachableJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.LockerDrops;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.OrderContacts;
import io.yike.order.ordering.Placing;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Contacts.Person;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Filled;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.LockerDrop;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.Offer;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState.Offered;
import io.yike.order.ordering.domain.ProgrammeOrders;
import io.yike.order.paying.Payments;
import io.yike.order.paying.domain.Payment;
import io.yike.order.paying.domain.PaymentMethod;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Window;
import io.yike.order.renewing.TakeBack;
import io.yike.order.renewing.TakeBacks;
import io.yike.order.tracking.OrderSight.Sight;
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

/// Orders as the contract shows them, each as much as its reader may see.
@Component
class OrderViews {

    private final OrderContacts orderContacts;
    private final Payments payments;
    private final CheckoutRefunds checkoutRefunds;
    private final LockerDrops lockerDrops;
    private final TakeBacks takeBacks;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    OrderViews(
            OrderContacts orderContacts,
            Payments payments,
            CheckoutRefunds checkoutRefunds,
            LockerDrops lockerDrops,
            TakeBacks takeBacks,
            CurrentCaller currentCaller,
            Clock clock) {
        this.orderContacts = orderContacts;
        this.payments = payments;
        this.checkoutRefunds = checkoutRefunds;
        this.lockerDrops = lockerDrops;
        this.takeBacks = takeBacks;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    /// As it was written down just now: nothing is read for it.
    OrderJson view(Placing.Placed placed) {
        Order order = placed.order();
        var view = view(order);
        noteReading(List.of(order), Map.of(order.id(), placed.contacts()));
        addWhatIsTheBuyers(
                view,
                order,
                placed.contacts(),
                placed.payment(),
                RefundTotals.NONE,
                placed.locker(),
                placed.takeBack());
        return view;
    }

    OrderJson view(Order order, Sight sight) {
        return views(List.of(order), _ -> sight).getFirst();
    }

    /// In the same sequence; those that the reader may not see at all are not among them.
    List<OrderJson> views(List<Order> many, Function<Order, Sight> sight) {
        List<Order> whole = many.stream()
                .filter(order -> sight.apply(order) == Sight.EVERYTHING)
                .toList();
        List<UUID> ids = whole.stream().map(Order::id).toList();
        List<UUID> withPayment = many.stream()
                .filter(order -> sight.apply(order) == Sight.EVERYTHING || isPaidAtStore(order))
                .map(Order::id)
                .toList();
        Map<UUID, Payment> paid = withPayment.isEmpty() ? Map.of() : payments.of(withPayment);
        Map<UUID, RefundTotals> back = checkoutRefunds.totals(paid.values().stream()
                .filter(payment -> payment.method() == PaymentMethod.CHECKOUT)
                .map(Payment::orderId)
                .toList());
        Map<UUID, Contacts> known = ids.isEmpty() ? Map.of() : orderContacts.of(ids);
        Map<UUID, LockerDrop> lockers = whole.stream().anyMatch(Order::toLocker) ? lockerDrops.list(ids) : Map.of();
        Map<UUID, TakeBack> old = whole.stream().anyMatch(Order::takesOldOnes) ? takeBacks.of(ids) : Map.of();
        noteReading(whole, known);
        return many.stream()
                .map(order -> {
                    var view = view(order);
                    switch (sight.apply(order)) {
                        case EVERYTHING -> {
                            addWhatIsTheBuyers(
                                    view,
                                    order,
                                    Objects.requireNonNull(known.get(order.id())),
                                    paid.get(order.id()),
                                    back.getOrDefault(order.id(), RefundTotals.NONE),
                                    lockers.get(order.id()),
                                    old.get(order.id()));
                        }
                        case AS_STORE -> {
                            // No recipient, no address, and only a payment that the store collects itself.
                            view.discount(Wire.moneyOrNull(ProgrammeOrders.subsidy(order)));
                            Payment payment = paid.get(order.id());
                            if (payment != null) {
                                view.payment(PaymentViews.view(payment, RefundTotals.NONE));
                            }
                        }
                        case NOTHING -> throw new IllegalStateException("the caller has no access to this order");
                    }
                    return view;
                })
                .toList();
    }

    private static boolean isPaidAtStore(Order order) {
        return order.fulfilment() == Fulfilment.PICKUP && order.payBy().isAtTheDoor();
    }

    private static OrderJson view(Order order) {
        var view = new OrderJson(
                        order.id(),
                        KindJson.fromValue(WireValues.word(order.kind())),
                        FulfilmentJson.fromValue(WireValues.word(order.fulfilment())),
                        OrderStateJson.fromValue(WireValues.word(order.state().status())),
                        lines(order),
                        Wire.money(order.goods()),
                        Wire.money(order.deliveryFee()),
                        Wire.money(order.total()),
                        UnreachableJson.fromValue(WireValues.word(order.ifUnreachable())),
                        WireValues.time(order.placedAt()),
                        WireValues.time(order.updatedAt()))
                .platformId(order.buyer().platformId())
                .onlyStoreId(order.agreement().onlyStoreId())
                .roundId(order.agreement().roundId())
                .ageConfirmed(order.agreement().isAgeConfirmed() ? Boolean.TRUE : null)
                .reference(order.reference());
        order.state().findStoreId().ifPresent(view::storeId);
        order.state().findReadyAt().map(WireValues::time).ifPresent(view::readyAt);
        order.state().findEndedAt().map(WireValues::time).ifPresent(view::endedAt);
        order.state()
                .findEnding()
                .ifPresent(ending ->
                        view.reason(ending.reason()).fault(FaultJson.fromValue(WireValues.word(ending.fault()))));
        Window window = order.window();
        if (window != null) {
            view.window(new TimeWindowJson(WireValues.time(window.start()), WireValues.time(window.end())));
        }
        if (order.state() instanceof Offered(Offer offer, var _, var _, var _)) {
            view.storeName(offer.storeName()).promiseAt(WireValues.time(offer.promiseAt()));
        }
        order.state()
                .findAcceptance()
                .ifPresent(acceptance -> view.storeName(acceptance.storeName())
                        .storePoint(Wire.point(acceptance.storePoint()))
                        .number(acceptance.number())
                        .ageRestricted(acceptance.ageRestricted())
                        .unattended(acceptance.unattended())
                        .promiseAt(WireValues.time(acceptance.promiseAt()))
                        .agreedPromiseAt(WireValues.time(acceptance.agreedPromiseAt())));
        if (order.delivery() instanceof Delivery.Begun begun) {
            view.delivery(progress(begun));
        }
        return view;
    }

    private void addWhatIsTheBuyers(
            OrderJson view,
            Order order,
            Contacts contacts,
            @Nullable Payment payment,
            RefundTotals refunds,
            @Nullable LockerDrop locker,
            @Nullable TakeBack takeBack) {
        Person recipient = contacts.recipient();
        Person payer = contacts.payer();
        Coordinate destination = order.destination();
        view.residentId(order.buyer().residentId())
                .quoteId(order.quoteId())
                .discount(Wire.moneyOrNull(order.discount()))
                .sandbox(SandboxController.view(order.agreement().testRun()));
        // A store sees a discount but never its reason, even for an order that it took at its counter.
        if (!currentCaller.get().has(Role.STORE)) {
            view.platformId(order.platformId()).programmeId(order.agreement().programmeId());
        }
        NamedStore named = order.agreement().namedStore();
        if (named != null) {
            view.exceptStoreIds(named.except());
        }
        if (recipient != null) {
            String phone = isForTheCounterOnly(order) && order.state().status().isFinal()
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
        if (locker != null) {
            view.locker(LockerViews.view(locker));
        }
        if (takeBack != null) {
            view.takeBack(TakeBackViews.view(takeBack));
        }
    }

    /// Those who bought it look at what is theirs; that anybody else looked at it is kept.
    private void noteReading(List<Order> whole, Map<UUID, Contacts> known) {
        Caller caller = currentCaller.get();
        List<UUID> ofOthers = whole.stream()
                .filter(order -> !OrderAccess.isBuyer(order, caller))
                .map(Order::id)
                .filter(id -> !Objects.requireNonNull(known.get(id)).isEmpty())
                .toList();
        if (!ofOthers.isEmpty()) {
            orderContacts.logRead(ofOthers, caller.subject(), clock.instant());
        }
    }

    /// The store that took it at its counter needs the phone until it is handed over, and no longer.
    private boolean isForTheCounterOnly(Order order) {
        Caller caller = currentCaller.get();
        UUID residentId = order.buyer().residentId();
        return order.buyer().role() == Buyer.Role.STORE
                && !caller.has(Role.OPERATOR)
                && (residentId == null || !caller.is(Role.RESIDENT, residentId));
    }

    private static String masked(String phone) {
        int shown = phone.length() - 4;
        return "+" + "*".repeat(shown - 1) + phone.substring(shown);
    }

    private static List<OrderLineJson> lines(Order order) {
        return order.lines().stream().map(line -> line(order, line)).toList();
    }

    private static OrderLineJson line(Order order, Line line) {
        OrderLineJson view = new OrderLineJson(
                        line.number(),
                        line.item().sku(),
                        line.item().quantity(),
                        Wire.money(line.item().unitPrice()),
                        SubstitutionJson.fromValue(WireValues.word(line.item().substitution())))
                .name(line.item().name())
                .weightGrams(line.item().weightGrams())
                .total(Wire.moneyOrNull(line.item().forAll()));
        order.state().findAcceptance().ifPresent(acceptance -> addFilled(view, acceptance));
        return view;
    }

    private static void addFilled(OrderLineJson view, Acceptance acceptance) {
        List<Filled> filled = acceptance.lines().stream()
                .filter(line -> line.line() == view.getLine())
                .toList();
        view.filled(filled(filled.getFirst()));
        if (filled.size() > 1) {
            view.substitute(filled(filled.getLast()));
        }
    }

    private static FilledLineJson filled(Filled line) {
        return new FilledLineJson(
                        FilledLineJson.OutcomeEnum.fromValue(WireValues.word(line.outcome())),
                        line.sku(),
                        line.quantity(),
                        Wire.money(line.unitPrice()))
                .name(line.name())
                .weightGrams(line.weightGrams())
                .total(Wire.moneyOrNull(line.forAll()));
    }

    private static DeliveryProgressJson progress(Delivery.Begun begun) {
        Instant pickupEta = begun.pickupEta();
        Instant dropoffEta = begun.dropoffEta();
        return new DeliveryProgressJson(
                        begun.id(), DeliveryProgressJson.StateEnum.fromValue(WireValues.word(begun.phase())))
                .courierId(begun.courierId())
                .pickupEta(pickupEta == null ? null : WireValues.time(pickupEta))
                .dropoffEta(dropoffEta == null ? null : WireValues.time(dropoffEta));
    }
}
