package io.yike.platformtests.model;

import static io.yike.platformtests.model.Sale.amount;
import static io.yike.platformtests.model.Sale.time;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Resident;
import io.yike.platformtests.model.Sale.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Chooses the steps of one history, and checks the promises after each. Finally, people finish every open order.
final class RandomHistory {

    private static final int STEPS = 110;

    private final District district;
    private final SteppedServices services;
    private final Buyers buyers;
    private final Staff staff;
    private final Carriers carriers;
    private final List<Runnable> choices = new ArrayList<>();

    RandomHistory(District district) {
        this.district = district;
        services = district.services;
        buyers = new Buyers(district, services.orders);
        staff = new Staff(district, services.stores, services.orders);
        carriers = new Carriers(district, services.dispatch, this::waitFor);
        add(4, () -> buyers.order(Kind.INSTANT));
        add(7, this::orderAndDeliver);
        add(7, () -> buyers.order(Kind.SLOT));
        add(4, () -> buyers.order(Kind.PROGRAMME));
        add(5, () -> buyers.order(district.anyOf(List.of(Kind.MACHINE, Kind.COUNTER, Kind.TEST))));
        add(7, () -> {
            if (staff.offerRound()) {
                buyers.join(district.oneIn(2));
            } else {
                buyers.order(Kind.SLOT);
            }
        });
        add(1, district.organisers::replace);
        add(16, this::passTime);
        add(2, staff::changeRound);
        add(1, () -> buyers.erase(district.anyOf(district.residents)));
        addForSale(20, this::canProceed, this::proceed);
        addForSale(
                10,
                sale -> canProceed(sale) && sale.is("offered", "accepted") && sale.kind != Kind.COUNTER,
                staff::changeBag);
        addForSale(2, sale -> canProceed(sale) && sale.is("offered"), staff::decline);
        addForSale(1, sale -> canProceed(sale) && sale.is("accepted", "ready"), staff::cancel);
        addForSale(3, this::isAcceptedAtKiosk, staff::passOn);
        addForSale(1, sale -> sale.is("placed") && sale.isForLater(), staff::declineHeld);
        addForSale(
                10,
                sale -> sale.isOpen() && !sale.isPickup() && canProceed(sale),
                sale -> deliver(sale, 3 + district.random.nextInt(8)));
        addForSale(3, sale -> !sale.moneyHolder.isEmpty(), carriers::correctPayment);
        addForSale(2, Sale::isOnTheRoad, carriers::declareLost);
        addForSale(
                2,
                sale -> sale.isOpen() && sale.isOnTheRoad(),
                sale -> district.<Consumer<Sale>>anyOf(List.of(buyers::cancel, staff::cancel))
                        .accept(sale));
        addForSale(3, Sale::isOpen, buyers::cancel);
        addForSale(1, sale -> sale.isOpen() && sale.kind != Kind.TEST, buyers::cancelAsOperator);
        addForSale(3, sale -> sale.is("completed") && amount(sale.seen, "total") > sale.refunded, buyers::refund);
        addForSale(
                3,
                sale -> sale.is("completed") && sale.kind != Kind.TEST && amount(sale.seen, "total") > sale.refunded,
                buyers::refundItem);
        addForShop(3, staff::countTooFew);
        addForShop(4, staff::restock);
        addForShop(3, staff::changePrice);
        addForShop(4, staff::setSpecialPrice);
        addForShop(4, staff::pause);
        addForShop(5, staff::reopen);
        addForShop(2, staff::closeTomorrow);
    }

    private void add(int weight, Runnable step) {
        choices.addAll(Collections.nCopies(weight, step));
    }

    private void addForSale(int weight, Predicate<Sale> condition, Consumer<Sale> step) {
        add(weight, () -> district.anySale(condition).ifPresent(step));
    }

    private void addForShop(int weight, Consumer<Shop> step) {
        add(weight, () -> step.accept(district.oneIn(4) ? district.kiosk : district.grocer));
    }

    void run() {
        settle();
        for (int step = 0; step < STEPS; step++) {
            int noted = district.log.size();
            district.anyOf(choices).run();
            if (district.log.size() > noted) {
                settle();
            }
        }
        for (int tries = 0; tries < 6 && !district.covered.contains("passing on"); tries++) {
            orderAndPassOn();
        }
        finishOrders();
        for (int tries = 0; tries < 3 && !district.covered.contains("shortage with a coupon"); tries++) {
            shrinkAndRefundWithCoupon();
        }
        if (!district.covered.containsAll(List.of("postponement", "ROUND completed"))) {
            joinAndChangeRound();
        }
        finishOrders();
        for (int tries = 0; tries < 3 && !district.covered.contains("cancelled round with an entered order"); tries++) {
            enterAndChangeRounds();
        }
        for (Resident resident : List.copyOf(district.leaving)) {
            if (!district.erased.contains(resident)) {
                buyers.erase(resident);
                settle();
            }
        }
        district.sales.forEach(sale -> new LedgerPromise(district, sale).check());
        district.coupons.campaigns.forEach(campaign -> new CouponPromise(district, campaign).check());
        new PrivacyPromise(district).checkAtEnd();
        district.organisers.checkReport();
    }

    private void finishOrders() {
        Instant limit = district.now().plus(Duration.ofDays(10));
        while (district.sales.stream().anyMatch(sale -> sale.isOpen() || sale.hasCarrier())) {
            assertThat(district.now()).as("Every order and every delivery ends").isBefore(limit);
            Instant nextDue = district.sales.stream()
                    .filter(Sale::isOpen)
                    .map(Sale::dueFrom)
                    .filter(district.now()::isBefore)
                    .min(Comparator.naturalOrder())
                    .orElse(limit);
            district.anySale(this::canProceed).ifPresentOrElse(this::proceed, () -> advance(nextDue));
            settle();
        }
    }

    private boolean canProceed(Sale sale) {
        return sale.isOnTheRoad()
                || (!sale.offerId.isEmpty()
                        && !sale.shop.isClosedOnDayOf(district.now())
                        && (sale.is("offered", "accepted")
                                || (sale.is("ready") && !district.now().isBefore(sale.dueFrom()))));
    }

    /// Follows a new order to the door at once, because few orders get there between the other steps.
    private void orderAndDeliver() {
        int earlier = district.sales.size();
        buyers.order(Kind.INSTANT);
        settle();
        if (district.sales.size() > earlier) {
            Sale sale = district.sales.getLast();
            deliver(sale, 16);
            if (!sale.moneyHolder.isEmpty() && district.firstOrOneIn("corrected payment", 3)) {
                carriers.correctPayment(sale);
                settle();
            }
        }
    }

    /// Sends an order to the kiosk while the grocer pauses, because few orders get there by chance.
    private void orderAndPassOn() {
        if (Boolean.TRUE.equals(district.kiosk.profile.get("autoAccept"))) {
            passTime();
            staff.reopen(district.kiosk);
            staff.pause(district.grocer);
            settle();
            buyers.order(Kind.INSTANT);
            settle();
            staff.reopen(district.grocer);
            settle();
            district.anySale(this::isAcceptedAtKiosk).ifPresent(staff::passOn);
            settle();
        }
    }

    /// Follows an order with a coupon through changes of its bag to a refund, because few orders get there by chance.
    private void shrinkAndRefundWithCoupon() {
        awaitOpenGrocer();
        int earlier = district.sales.size();
        buyers.order(Kind.INSTANT, true);
        settle();
        if (district.sales.size() == earlier) {
            return;
        }
        Sale sale = district.sales.getLast();
        for (int changes = 0; changes < 3 && canProceed(sale) && sale.is("offered", "accepted"); changes++) {
            staff.changeBag(sale);
            settle();
        }
        finishOrders();
        if (sale.is("completed") && amount(sale.seen, "total") > 0) {
            buyers.refundItem(sale);
            settle();
        }
    }

    /// Fills a round and then postpones or cancels it, because few rounds have enough buyers by chance.
    private void joinAndChangeRound() {
        awaitOpenGrocer();
        if (staff.offerRound()) {
            for (int orders = 0; orders < 3; orders++) {
                settle();
                buyers.order(Kind.ROUND);
            }
            settle();
            staff.changeRound();
            settle();
        }
    }

    /// Follows entered orders through a postponement and a change of organiser, and then cancels a round with others.
    private void enterAndChangeRounds() {
        for (boolean cancels : List.of(false, true)) {
            awaitOpenGrocer();
            if (staff.offerRound()) {
                for (int orders = 0; orders < 3; orders++) {
                    buyers.join(orders > 0);
                    settle();
                }
                staff.changeRound(district.lastRound(), cancels);
                district.organisers.replace();
                settle();
                finishOrders();
            }
        }
    }

    private void awaitOpenGrocer() {
        while (!district.grocer.isWithinHoursAt(district.now())
                || !district.grocer.isWithinHoursAt(district.now().plus(Duration.ofHours(4)))) {
            advance(district.now().plus(Duration.ofHours(3)));
        }
        staff.reopen(district.grocer);
        staff.restock(district.grocer);
        settle();
    }

    private boolean isAcceptedAtKiosk(Sale sale) {
        return sale.is("accepted") && sale.shop.equals(district.kiosk);
    }

    /// Takes several steps with one delivery, some of which go wrong.
    private void deliver(Sale sale, int most) {
        for (int steps = most; steps > 0 && canProceed(sale); steps--) {
            if (sale.hasCarrier() && district.oneIn(sale.isDelivery("at_dropoff") ? 2 : sale.isOnTheRoad() ? 3 : 6)) {
                carriers.depart(sale);
            } else {
                proceed(sale);
            }
            settle();
        }
    }

    private void proceed(Sale sale) {
        switch (sale.text("state")) {
            case "offered" -> staff.accept(sale);
            case "accepted" -> staff.pack(sale);
            default -> {
                if (sale.hasCarrier()) {
                    carriers.proceed(sale);
                } else if (sale.isPickup() || district.oneIn(6) || !carriers.assign(sale)) {
                    buyers.collect(sale);
                }
            }
        }
    }

    /// Waits until something happens, at most for a random time. At night, that time starts in the morning.
    private void passTime() {
        ZonedDateTime from = district.now().atZone(Shop.ZONE);
        if (from.getHour() >= 20 || from.getHour() < 7) {
            from = from.plusHours(4).with(Shop.OPENS);
        }
        advance(from.plusMinutes(district.anyOf(List.of(2, 20, 60, 240))).toInstant());
    }

    /// Lets one second pass, so that no two steps have the same time.
    private void settle() {
        waitFor(Duration.ofSeconds(1));
    }

    private void waitFor(Duration time) {
        Instant next = district.now().plus(time);
        while (district.now().isBefore(next)) {
            advance(next);
        }
    }

    private void advance(Instant limit) {
        services.advance(limit);
        String ids = district.sales.stream().map(sale -> sale.id).collect(Collectors.joining(",", "{", "}"));
        for (Sale sale : district.sales) {
            if (sale.is("offered")
                    && !sale.offerId.isEmpty()
                    && !district.now().isBefore(time(sale.seen, "/offerExpiresAt"))) {
                sale.refusedBy.add(sale.shop);
            }
        }
        for (var row : services.stores
                .sql()
                .rows("select order_id, store_id, offer_id from routing where order_id = any(?)", ids)) {
            Sale sale = sale(row.getFirst());
            assertThat(sale.kind).as("A test order reaches no store").isNotEqualTo(Kind.TEST);
            district.findShop(row.get(1)).ifPresent(shop -> sale.shop = shop);
            sale.offerId = row.get(2);
        }
        for (var row : services.dispatch
                .sql()
                .rows("select order_id, delivery_id, state from delivery where order_id = any(?) order by 1", ids)) {
            Sale sale = sale(row.getFirst());
            if (!sale.deliveryId.equals(row.get(1)) || !sale.isDelivery(row.get(2))) {
                sale.deliveryId = row.get(1);
                sale.deliveryState = row.get(2);
                checkDelivery(sale);
            }
        }
        for (var row :
                services.orders.sql().rows("select id, sequence from orders where id = any(?) order by id", ids)) {
            Sale sale = sale(row.getFirst());
            if (!sale.seenSequence.equals(row.get(1))) {
                sale.seenSequence = row.get(1);
                checkChange(sale);
            }
        }
    }

    private Sale sale(String id) {
        return district.sales.stream()
                .filter(sale -> sale.id.equals(id))
                .findFirst()
                .orElseThrow();
    }

    private void checkDelivery(Sale sale) {
        JsonNode shown = services.orders.get(sale.buyer, sale.path()).ok().path("delivery");
        // An order that waits for another store, or has become a pickup, shows no delivery.
        if (!shown.isMissingNode() || !sale.isDelivery("cancelled")) {
            assertThat(List.of(
                            shown.path("deliveryId").asString(""),
                            shown.path("state").asString("")))
                    .as("%s shows its delivery as it is", sale)
                    .containsExactly(sale.deliveryId, sale.deliveryState);
        }
    }

    private void checkChange(Sale sale) {
        JsonNode before = sale.seen;
        sale.seen = services.orders.get(sale.buyer, sale.path()).ok();
        boolean hasNewState = !sale.is(before.path("state").asString());
        if (hasNewState || !before.path("storeId").equals(sale.seen.path("storeId"))) {
            district.note("  " + sale.text("state"), sale, "at", sale.shop, sale.text("reason"));
            district.covered.add(sale.kind + " " + sale.text("state"));
        }
        if (hasNewState && sale.is("cancelled", "unfulfilled", "returned")) {
            new FulfilmentPromise(district, sale).check();
        }
        new MoneyPromise(district, sale).check(before);
        new NotificationPromise(district, sale).check(before);
        if (hasNewState) {
            sale.stateSince = district.now();
            new PrivacyPromise(district).check(sale);
        }
    }
}
