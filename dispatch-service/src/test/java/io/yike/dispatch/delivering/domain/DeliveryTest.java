package io.yike.dispatch.delivering.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DeliveryTest {

    private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");
    private static final UUID COURIER = new UUID(1, 1);
    private static final UUID OTHER = new UUID(1, 2);
    private static final CourierAssignment ASSIGNMENT =
            new CourierAssignment(COURIER, null, NOW.plusSeconds(300), NOW.plusSeconds(900));
    private static final Duration WAITING_TIME = Duration.ofMinutes(5);
    private static final Instant LATER = NOW.plus(WAITING_TIME);
    private static final UUID PHOTO = new UUID(9, 9);
    private static final Money PRICE = new Money(1700, "CNY");

    @Test
    void aWrongCodeIsCountedAndTheFifthLocks() {
        Delivery delivery = inState(DeliveryStatus.AT_PICKUP);
        for (int wrong = 1; wrong <= 5; wrong++) {
            Decision.NotPossible refused = refused(delivery.pickUp("000000", NOW));
            assertThat(refused.refusal()).isEqualTo(DeliveryRefusal.WRONG_CODE);
            delivery = refused.delivery();
            assertThat(delivery.bagCode().wrongTries()).isEqualTo(wrong);
        }

        assertThat(refused(delivery.pickUp("111111", NOW)).refusal()).isEqualTo(DeliveryRefusal.CODE_LOCKED);

        Delivery reissued = changed(delivery.reissueBagCode("333333"));
        assertThat(changed(reissued.pickUp("333333", NOW)).state().status()).isEqualTo(DeliveryStatus.PICKED_UP);
    }

    @Test
    void aPhotoDoesNotHelpWhenTheRecipientCodeIsLocked() {
        Delivery delivery = inState(DeliveryStatus.AT_DROPOFF, order(null, Unreachable.LEAVE_AT_DOOR));
        for (int wrong = 1; wrong <= 5; wrong++) {
            delivery = refused(delivery.atTheDoor().handOver(code("000000"), true, NOW))
                    .delivery();
        }

        HandOver byPhoto = new HandOver(Proof.PHOTO, null, new UUID(9, 9), null);

        assertThat(refused(delivery.atTheDoor().handOver(byPhoto, true, NOW)).refusal())
                .isEqualTo(DeliveryRefusal.CODE_LOCKED);
    }

    @Test
    void aPhotoReplacesTheCodeOnlyWhereTheBagMayBeLeft() {
        HandOver byPhoto = new HandOver(Proof.PHOTO, null, PHOTO, null);

        assertThat(refused(inState(DeliveryStatus.AT_DROPOFF).atTheDoor().handOver(byPhoto, true, NOW))
                        .refusal())
                .isEqualTo(DeliveryRefusal.CODE_REQUIRED);
        assertThat(changed(inState(DeliveryStatus.AT_DROPOFF, order(null, Unreachable.LEAVE_AT_DOOR))
                                .atTheDoor()
                                .handOver(byPhoto, true, NOW))
                        .state()
                        .status())
                .isEqualTo(DeliveryStatus.DELIVERED);
    }

    @Test
    void aPhotoIsRejectedAwayFromTheDoor() {
        Delivery delivery = inState(DeliveryStatus.PICKED_UP, order(null, Unreachable.LEAVE_AT_DOOR));

        for (Proof proof : List.of(Proof.PHOTO, Proof.LEFT_AT_DOOR)) {
            assertThat(refused(delivery.atTheDoor().handOver(new HandOver(proof, null, PHOTO, null), false, NOW))
                            .refusal())
                    .isEqualTo(DeliveryRefusal.NOT_SEEN_AT_DOOR);
        }
    }

    @Test
    void noPartyIsAtFaultForAFailureAtALocker() {
        LockerCell cell = new LockerCell(new UUID(3, 1), new UUID(3, 2), "Lockers by the canal", null, "A-07", null);
        Delivery delivery = changed(inState(DeliveryStatus.PICKED_UP, order(null, Unreachable.LEAVE_AT_DOOR))
                .redirect(1, new Coordinate(31.25, 121.47), cell));
        DeliveryFailure failure = DeliveryFailure.of(ReturnReason.WRONG_ADDRESS);

        assertThat(refused(delivery.atTheDoor()
                                .handOver(new HandOver(Proof.LEFT_AT_DOOR, null, PHOTO, null), true, NOW))
                        .refusal())
                .isEqualTo(DeliveryRefusal.LEAVING_AT_DOOR_NOT_CHOSEN);
        assertThat(refused(giveUp(delivery, failure, true, NOW)).refusal()).isEqualTo(DeliveryRefusal.NOT_ARRIVED);
        Delivery there = changed(delivery.atTheDoor().arrive(null, NOW));
        assertThat(refused(giveUp(there, failure, false, NOW)).refusal()).isEqualTo(DeliveryRefusal.NOT_SEEN_AT_DOOR);
        assertThat(failureOf(giveUp(there, failure, true, NOW)).fault()).isEqualTo(Fault.NOBODY);
    }

    @Test
    void theRecipientIsAtFaultOnlyAfterTheCourierArrives() {
        for (ReturnReason reason : ReturnReason.values()) {
            Decision decision = giveUp(inState(DeliveryStatus.PICKED_UP), DeliveryFailure.of(reason), true, LATER);

            if (reason.fault() == Fault.RESIDENT) {
                assertThat(refused(decision).refusal()).isEqualTo(DeliveryRefusal.NOT_ARRIVED);
            } else {
                assertThat(failureOf(decision).fault()).isEqualTo(Fault.COURIER);
            }
        }
    }

    @Test
    void theRecipientIsAtFaultOnlyAfterTheWaitAndWithEvidence() {
        Delivery delivery = inState(DeliveryStatus.AT_DROPOFF);
        for (ReturnReason reason : ReturnReason.values()) {
            if (reason.fault() != Fault.RESIDENT) {
                continue;
            }
            DeliveryFailure unproven = DeliveryFailure.of(reason);
            DeliveryFailure withPhoto = new DeliveryFailure(reason, Fault.RESIDENT, PHOTO, null);
            DeliveryFailure calledBefore = new DeliveryFailure(reason, Fault.RESIDENT, null, NOW.minusSeconds(90));
            DeliveryFailure called = new DeliveryFailure(reason, Fault.RESIDENT, null, NOW.plusSeconds(90));
            Decision photographedBefore = delivery.atTheDoor()
                    .giveUp(withPhoto, new Evidence(true, NOW.minusSeconds(90)), WAITING_TIME, "444444", LATER);

            assertThat(refused(giveUp(delivery, unproven, true, LATER)).refusal())
                    .isEqualTo(DeliveryRefusal.PHOTO_OR_CALL_REQUIRED);
            assertThat(refused(giveUp(delivery, calledBefore, true, LATER)).refusal())
                    .isEqualTo(DeliveryRefusal.PHOTO_OR_CALL_REQUIRED);
            assertThat(refused(photographedBefore).refusal()).isEqualTo(DeliveryRefusal.PHOTO_OR_CALL_REQUIRED);
            Decision beforeTheWaitEnds = giveUp(delivery, withPhoto, true, LATER.minusMillis(1));
            if (reason == ReturnReason.RECIPIENT_REFUSED) {
                assertThat(failureOf(beforeTheWaitEnds)).isEqualTo(withPhoto);
            } else {
                assertThat(refused(beforeTheWaitEnds).refusal()).isEqualTo(DeliveryRefusal.TOO_EARLY);
            }
            assertThat(refused(giveUp(delivery, withPhoto, false, LATER)).refusal())
                    .isEqualTo(DeliveryRefusal.NOT_SEEN_AT_DOOR);
            assertThat(failureOf(giveUp(delivery, withPhoto, true, LATER))).isEqualTo(withPhoto);
            assertThat(failureOf(giveUp(delivery, called, true, LATER))).isEqualTo(called);
        }
    }

    @Test
    void aRecipientMayRefuseABagThatComesBeforeItsWindow() {
        Delivery delivery = inState(DeliveryStatus.AT_DROPOFF, order(null, Unreachable.RETURN, LATER));
        DeliveryFailure refusal = new DeliveryFailure(ReturnReason.RECIPIENT_REFUSED, Fault.RESIDENT, null, NOW);

        assertThat(refused(giveUp(delivery, refusal, true, NOW)).refusal()).isEqualTo(DeliveryRefusal.TOO_EARLY);
        assertThat(failureOf(giveUp(delivery, refusal, true, LATER))).isEqualTo(refusal);
    }

    @Test
    void aCourierMayGiveUpImmediatelyAtTheirOwnFault() {
        DeliveryFailure own =
                DeliveryFailure.of(ReturnReason.RECIPIENT_UNREACHABLE).withFault(Fault.COURIER);

        assertThat(failureOf(giveUp(inState(DeliveryStatus.PICKED_UP), own, false, NOW)))
                .isEqualTo(own);
        assertThat(failureOf(giveUp(inState(DeliveryStatus.AT_DROPOFF), own, false, NOW)))
                .isEqualTo(own);
    }

    @Test
    void theExactAmountMustBeCollected() {
        Delivery delivery = inState(DeliveryStatus.AT_DROPOFF, order(due(PRICE), Unreachable.RETURN));

        assertThat(refused(delivery.atTheDoor().handOver(code("222222"), true, NOW))
                        .refusal())
                .isEqualTo(DeliveryRefusal.MUST_BE_COLLECTED);
        HandOver tooLittle = new HandOver(Proof.RECIPIENT_CODE, "222222", null, due(new Money(1699, "CNY")));
        assertThat(refused(delivery.atTheDoor().handOver(tooLittle, true, NOW)).refusal())
                .isEqualTo(DeliveryRefusal.MUST_BE_COLLECTED);
        HandOver exact = new HandOver(Proof.RECIPIENT_CODE, "222222", null, due(PRICE));
        assertThat(changed(delivery.atTheDoor().handOver(exact, true, NOW)).state())
                .isInstanceOfSatisfying(
                        DeliveryState.Delivered.class,
                        delivered -> assertThat(delivered.collected()).isEqualTo(due(PRICE)));
    }

    @Test
    void aBagWithAPaymentDueCannotBeLeftAtTheDoor() {
        Delivery delivery = inState(DeliveryStatus.AT_DROPOFF, order(due(PRICE), Unreachable.LEAVE_AT_DOOR));
        HandOver left = new HandOver(Proof.LEFT_AT_DOOR, null, new UUID(9, 9), due(PRICE));

        assertThat(refused(delivery.atTheDoor().handOver(left, true, NOW)).refusal())
                .isEqualTo(DeliveryRefusal.LEAVING_AT_DOOR_NOT_CHOSEN);
        assertThat(changed(delivery.returnTrip()
                                .fail(DeliveryFailure.of(ReturnReason.RECIPIENT_UNREACHABLE), "444444", NOW))
                        .state()
                        .status())
                .isEqualTo(DeliveryStatus.RETURNING);
    }

    @Test
    void theReturnNeedsANewBagCode() {
        Delivery delivery = changed(inState(DeliveryStatus.AT_DROPOFF)
                .returnTrip()
                .fail(DeliveryFailure.of(ReturnReason.RECIPIENT_REFUSED), "444444", NOW));

        assertThat(refused(delivery.returnTrip().returned("111111", true, NOW)).refusal())
                .isEqualTo(DeliveryRefusal.WRONG_CODE);
        assertThat(changed(delivery.returnTrip().returned("444444", true, NOW))
                        .state()
                        .status())
                .isEqualTo(DeliveryStatus.RETURNED);
        assertThat(changed(delivery.returnTrip().returned(null, false, NOW))
                        .state()
                        .status())
                .isEqualTo(DeliveryStatus.RETURNED);
    }

    /// A request that differs from the recorded step, such as one for another bag, must not seem to succeed.
    @Test
    void aRepeatedStepMustMatchTheRecordedOne() {
        Delivery pickedUp = inState(DeliveryStatus.PICKED_UP);
        Delivery delivered = inState(DeliveryStatus.DELIVERED);
        Delivery returning = inState(DeliveryStatus.RETURNING);
        Delivery returned = inState(DeliveryStatus.RETURNED);

        assertThat(pickedUp.pickUp("111111", NOW)).isInstanceOf(Decision.Ignored.class);
        assertThat(refused(pickedUp.pickUp("999999", NOW)))
                .isEqualTo(new Decision.NotPossible(pickedUp, DeliveryRefusal.WRONG_CODE));
        assertThat(delivered.atTheDoor().handOver(code("222222"), true, NOW)).isInstanceOf(Decision.Ignored.class);
        for (HandOver other : List.of(code("999999"), new HandOver(Proof.PHOTO, null, PHOTO, null))) {
            assertThat(refused(delivered.atTheDoor().handOver(other, true, NOW)).refusal())
                    .isEqualTo(DeliveryRefusal.DELIVERY_STATE);
        }
        DeliveryFailure refusedBag = DeliveryFailure.of(ReturnReason.RECIPIENT_REFUSED);
        assertThat(returning.returnTrip().fail(refusedBag, "444444", NOW)).isInstanceOf(Decision.Ignored.class);
        for (DeliveryFailure other :
                List.of(DeliveryFailure.of(ReturnReason.GOODS_DAMAGED), refusedBag.withFault(Fault.COURIER))) {
            assertThat(refused(returning.returnTrip().fail(other, "444444", NOW))
                            .refusal())
                    .isEqualTo(DeliveryRefusal.DELIVERY_STATE);
        }
        assertThat(returned.returnTrip().returned("444444", true, NOW)).isInstanceOf(Decision.Ignored.class);
        assertThat(refused(returned.returnTrip().returned("999999", true, NOW)).refusal())
                .isEqualTo(DeliveryRefusal.WRONG_CODE);
    }

    @Test
    void nothingIsLeftBeforeTheWindowThatWasChosen() {
        Instant opens = NOW.plus(Duration.ofMinutes(9));
        Delivery early = inState(DeliveryStatus.AT_DROPOFF, order(null, Unreachable.LEAVE_AT_DOOR, opens));

        for (Proof proof : List.of(Proof.PHOTO, Proof.LEFT_AT_DOOR)) {
            HandOver left = new HandOver(proof, null, PHOTO, null);
            Decision.NotPossible refused = refused(early.atTheDoor().handOver(left, true, NOW));
            assertThat(refused.refusal()).isEqualTo(DeliveryRefusal.TOO_EARLY);
            assertThat(refused.possibleFrom()).isEqualTo(opens);
            assertThat(changed(early.atTheDoor().handOver(left, true, opens))
                            .state()
                            .status())
                    .isEqualTo(DeliveryStatus.DELIVERED);
        }
        assertThat(changed(early.atTheDoor().handOver(code("222222"), true, NOW))
                        .state()
                        .status())
                .isEqualTo(DeliveryStatus.DELIVERED);
    }

    @Test
    void aLockerDeliveryCompletesOnTheCouriersReportOrTheTimeout() {
        LockerCell cell = new LockerCell(new UUID(3, 1), new UUID(3, 2), "Lockers by the canal", null, "A-07", null);
        HandOver inCell = new HandOver(Proof.LOCKER_CELL, null, null, null);
        Delivery there = changed(inState(DeliveryStatus.PICKED_UP).redirect(1, new Coordinate(31.25, 121.47), cell));

        assertThat(refused(there.atTheDoor().handOver(inCell, false, NOW)).refusal())
                .isEqualTo(DeliveryRefusal.CELL_NOT_OPENED);
        assertThat(there.atTheDoor().depositedInCell(NOW)).isInstanceOf(Decision.Ignored.class);
        Delivery opened = changed(there.atTheDoor().cellOpened(cell.holdId(), NOW));
        assertThat(opened.state()).isEqualTo(there.state());
        assertThat(opened.atTheDoor().cellOpened(cell.holdId(), LATER)).isInstanceOf(Decision.Ignored.class);
        assertThat(changed(opened.atTheDoor().handOver(inCell, false, NOW)).state())
                .isEqualTo(changed(opened.atTheDoor().depositedInCell(NOW)).state());
    }

    /// The wait starts at the door, not with the reported arrival. Otherwise a courier could report an early
    /// arrival and come to the door only briefly.
    @Test
    void theWaitStartsWithTheFirstPositionAtTheDoor() {
        Delivery unseen = changed(inState(DeliveryStatus.PICKED_UP).atTheDoor().arrive(null, NOW));
        DeliveryFailure called = new DeliveryFailure(ReturnReason.RECIPIENT_UNREACHABLE, Fault.RESIDENT, null, LATER);

        Decision.NotPossible refused = refused(giveUp(unseen, called, true, LATER));

        assertThat(refused.refusal()).isEqualTo(DeliveryRefusal.TOO_EARLY);
        assertThat(refused.possibleFrom()).isEqualTo(LATER.plus(WAITING_TIME));
        assertThat(failureOf(giveUp(refused.delivery(), called, true, LATER.plus(WAITING_TIME))))
                .isEqualTo(called);
    }

    @Test
    void onlyTheAssignedCourierCanWithdraw() {
        assertThat(refused(inState(DeliveryStatus.ASSIGNED).withdraw(OTHER, NOW))
                        .refusal())
                .isEqualTo(DeliveryRefusal.DELIVERY_STATE);
    }

    @Test
    void toStringOmitsBothCodes() {
        assertThat(inState(DeliveryStatus.ASSIGNED) + code("222222").toString())
                .doesNotContain("111111")
                .doesNotContain("222222");
    }

    /// The state table in the service's README matches the code.
    @Test
    void theReadmeShowsTheTransitions() throws IOException {
        assertThat(Files.readString(Path.of("README.md"))).contains(table());
    }

    private static final Map<String, Function<Delivery, Decision>> TRIGGERS = new LinkedHashMap<>();

    static {
        TRIGGERS.put("courier accepts the offer", delivery -> delivery.assign(ASSIGNMENT, NOW));
        TRIGGERS.put("courier withdraws", delivery -> delivery.withdraw(COURIER, NOW));
        TRIGGERS.put("courier silent for 3 min", delivery -> delivery.courierSilent(COURIER, NOW));
        TRIGGERS.put("courier never fetches the bag", delivery -> delivery.pickupOverdue(NOW));
        TRIGGERS.put("courier arrives at the store", delivery -> delivery.arriveAtPickup(NOW));
        TRIGGERS.put("bag code entered", delivery -> delivery.pickUp("111111", NOW));
        TRIGGERS.put(
                "courier arrives at the door", delivery -> delivery.atTheDoor().arrive(NOW.plus(WAITING_TIME), NOW));
        TRIGGERS.put("handed over", delivery -> delivery.atTheDoor().handOver(code("222222"), true, NOW));
        TRIGGERS.put(
                "hand-over fails, or the bag is called back",
                delivery ->
                        delivery.returnTrip().fail(DeliveryFailure.of(ReturnReason.RECIPIENT_REFUSED), "444444", NOW));
        TRIGGERS.put(
                "store has the bag again", delivery -> delivery.returnTrip().returned(null, false, NOW));
        TRIGGERS.put("declared lost", delivery -> delivery.returnTrip().declareLost(NOW));
        TRIGGERS.put("order cancelled or returned", delivery -> delivery.cancel(CancelReason.ORDER_CANCELLED, NOW));
        TRIGGERS.put("no courier 20 min after ready", delivery -> delivery.noCourier(NOW));
        TRIGGERS.put(
                "the bag goes out again, as a new delivery",
                delivery -> delivery.returnTrip().sendAgain(new SecondTrip(OTHER, LATER, false), NOW));
        TRIGGERS.put(
                "the last step is undone",
                delivery -> new Corrections(delivery)
                        .undo(
                                delivery.state().status(),
                                new Corrections.Steps(NOW, false),
                                "444444",
                                new Corrections.Request(false, null, NOW)));
    }

    /// A buyer who cancels a late order pays nothing, so the bag must not be delivered anyway.
    @Test
    void recallsTheBagOfACancelledOrder() {
        for (DeliveryStatus withBag : List.of(DeliveryStatus.PICKED_UP, DeliveryStatus.AT_DROPOFF)) {
            Delivery back = changed(
                    inState(withBag).returnTrip().recall(Fault.CARRIER, CancelReason.ORDER_CANCELLED, "555555", NOW));

            assertThat(back.state()).isInstanceOfSatisfying(DeliveryState.Returning.class, returning -> {
                assertThat(returning.failure().reason()).isEqualTo(ReturnReason.CALLED_BACK);
                assertThat(returning.failure().fault()).isEqualTo(Fault.CARRIER);
            });
        }
        assertThat(changed(inState(DeliveryStatus.ASSIGNED)
                                .returnTrip()
                                .recall(Fault.STORE, CancelReason.ORDER_CANCELLED, "555555", NOW))
                        .state())
                .isInstanceOf(DeliveryState.Cancelled.class);
    }

    @Test
    void collectsLessOnceTheStoreHasTakenSomethingOut() {
        Delivery onItsWay = inState(DeliveryStatus.PICKED_UP, order(cash(1700), Unreachable.RETURN));

        Delivery cheaper = changed(onItsWay.changeAmountDue(cash(900)));

        assertThat(cheaper.order().collect()).isEqualTo(cash(900));
        assertThat(cheaper.changeAmountDue(cash(900))).isInstanceOf(Decision.Ignored.class);
        assertThat(cheaper.changeAmountDue(null)).isInstanceOf(Decision.Ignored.class);
    }

    private static Collection cash(long fen) {
        return new Collection(Collection.Method.CASH, new Money(fen, "CNY"));
    }

    private static String table() {
        List<String> lines = new ArrayList<>();
        lines.add("| from | trigger | to |");
        lines.add("|---|---|---|");
        lines.add("| – | order accepted by a store | `pending` |");
        TRIGGERS.forEach((name, trigger) -> {
            Map<DeliveryStatus, Set<DeliveryStatus>> fromByTo = new LinkedHashMap<>();
            for (DeliveryStatus from : DeliveryStatus.values()) {
                if (trigger.apply(inState(from)) instanceof Decision.Changed changed) {
                    fromByTo.computeIfAbsent(
                                    changed.delivery().state().status(), _ -> EnumSet.noneOf(DeliveryStatus.class))
                            .add(from);
                }
            }
            fromByTo.forEach((to, from) -> lines.add("| %s | %s | %s |"
                    .formatted(
                            from.stream().map(DeliveryTest::word).collect(Collectors.joining(", ")), name, word(to))));
        });
        return String.join("\n", lines);
    }

    private static String word(DeliveryStatus status) {
        return "`" + status.name().toLowerCase(Locale.ROOT) + "`";
    }

    private static Delivery inState(DeliveryStatus status) {
        return inState(status, order(null, Unreachable.RETURN));
    }

    /// Creates a delivery in this state through the real transitions.
    private static Delivery inState(DeliveryStatus status, DeliveryOrder order) {
        return switch (status) {
            case PENDING ->
                Delivery.created(new UUID(0, 1), order, NOW.plus(Duration.ofMinutes(5)), "111111", "222222", NOW)
                        .delivery();
            case ASSIGNED -> changed(inState(DeliveryStatus.PENDING, order).assign(ASSIGNMENT, NOW));
            case AT_PICKUP -> changed(inState(DeliveryStatus.ASSIGNED, order).arriveAtPickup(NOW));
            case PICKED_UP -> changed(inState(DeliveryStatus.AT_PICKUP, order).pickUp("111111", NOW));
            case AT_DROPOFF ->
                changed(inState(DeliveryStatus.PICKED_UP, order).atTheDoor().arrive(NOW.plus(WAITING_TIME), NOW));
            case DELIVERED ->
                changed(inState(DeliveryStatus.AT_DROPOFF, order).atTheDoor().handOver(code("222222"), true, NOW));
            case RETURNING ->
                changed(inState(DeliveryStatus.AT_DROPOFF, order)
                        .returnTrip()
                        .fail(DeliveryFailure.of(ReturnReason.RECIPIENT_REFUSED), "444444", NOW));
            case RETURNED ->
                changed(inState(DeliveryStatus.RETURNING, order).returnTrip().returned(null, false, NOW));
            case CANCELLED -> changed(inState(DeliveryStatus.PENDING, order).cancel(CancelReason.ORDER_CANCELLED, NOW));
        };
    }

    private static DeliveryOrder order(@Nullable Collection collect, Unreachable unreachable) {
        return order(collect, unreachable, null);
    }

    private static DeliveryOrder order(
            @Nullable Collection collect, Unreachable unreachable, @Nullable Instant notBefore) {
        return new DeliveryOrder(
                new UUID(0, 2),
                new UUID(0, 3),
                null,
                null,
                new Coordinate(31.23, 121.47),
                new Coordinate(31.24, 121.47),
                NOW.plus(Duration.ofMinutes(30)),
                notBefore,
                collect,
                unreachable,
                Load.UNKNOWN,
                null,
                0,
                null,
                BagLabel.NONE,
                OwnDelivery.NEVER,
                false,
                null);
    }

    private static Collection due(Money amount) {
        return new Collection(Collection.Method.CASH, amount);
    }

    private static Decision giveUp(Delivery delivery, DeliveryFailure failure, boolean isThere, Instant now) {
        return delivery.atTheDoor()
                .giveUp(
                        failure,
                        new Evidence(isThere, failure.photoId() == null ? null : NOW),
                        WAITING_TIME,
                        "444444",
                        now);
    }

    private static DeliveryFailure failureOf(Decision decision) {
        if (changed(decision).state() instanceof DeliveryState.Returning returning) {
            return returning.failure();
        }
        throw new AssertionError(decision.toString());
    }

    private static HandOver code(String digits) {
        return new HandOver(Proof.RECIPIENT_CODE, digits, null, null);
    }

    private static Delivery changed(Decision decision) {
        if (decision instanceof Decision.Changed changed) {
            return changed.delivery();
        }
        throw new AssertionError(decision.toString());
    }

    private static Decision.NotPossible refused(Decision decision) {
        if (decision instanceof Decision.NotPossible refused) {
            return refused;
        }
        throw new AssertionError(decision.toString());
    }
}
