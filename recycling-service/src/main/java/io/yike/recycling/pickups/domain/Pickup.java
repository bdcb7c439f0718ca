package io.yike.recycling.pickups.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A crew's collection of a resident's bulky items or appliances.
///
/// @param start the start of its slot
/// @param end the end of its slot
/// @param price the total price, including any surcharge
/// @param sequence the number of events published for it
public record Pickup(
        UUID id,
        UUID residentId,
        Coordinate place,
        AddressDetails addressDetails,
        ItemLocation itemLocation,
        List<Line> lines,
        UUID slotId,
        Instant start,
        Instant end,
        Money price,
        Money credit,
        PickupState state,
        Instant createdAt,
        int sequence,
        Deviations deviations) {

    public Pickup {
        lines = List.copyOf(lines);
    }

    /// The result of a state transition.
    public sealed interface Decision {
        record Changed(Pickup pickup) implements Decision {}

        /// The command was already applied, or is not due yet.
        record Ignored() implements Decision {}

        record Denied(PickupRefusal why) implements Decision {}
    }

    /// Books a held pickup with the resident's payment method.
    public Decision confirm(Payment method, Instant now) {
        return switch (state) {
            case PickupState.Held(Instant until) ->
                now.isBefore(until)
                        ? changed(new PickupState.Booked(price.isZero() ? Payment.NOTHING : method))
                        : denied(PickupRefusal.HOLD_EXPIRED);
            case PickupState.Expired _ -> denied(PickupRefusal.HOLD_EXPIRED);
            case PickupState.Booked _, PickupState.Missed _ -> new Decision.Ignored();
            case PickupState.Collected _, PickupState.NotCollected _, PickupState.Cancelled _ ->
                denied(PickupRefusal.PICKUP_ENDED);
        };
    }

    /// Confirms with a provider payment. The pickup stays held until the provider authorises the price.
    ///
    /// @param until the new end of the hold; an existing later one is kept
    public Decision awaitPayment(Instant until, Instant now) {
        return switch (state) {
            case PickupState.Held(Instant before) ->
                now.isBefore(before)
                        ? changed(new PickupState.Held(before.isAfter(until) ? before : until))
                        : denied(PickupRefusal.HOLD_EXPIRED);
            case PickupState.Booked _,
                    PickupState.Missed _,
                    PickupState.Collected _,
                    PickupState.NotCollected _,
                    PickupState.Cancelled _,
                    PickupState.Expired _ -> confirm(Payment.PROVIDER, now);
        };
    }

    /// Cancels a held pickup because the provider refused the payment.
    public Decision paymentRefused(Instant now) {
        return state instanceof PickupState.Held
                ? changed(new PickupState.Cancelled(Payment.PROVIDER, PickupState.Cancellation.PAYMENT_REFUSED, now))
                : new Decision.Ignored();
    }

    /// Changes the slot, the items or their location. Staff have no deadline, and can also change a missed pickup.
    ///
    /// @param slot its current or new slot
    /// @param maxPrice the most that the resident has agreed to; without it, a rise is waived if staff cause it
    public Decision amend(
            Slot slot,
            ItemLocation newLocation,
            Quote quote,
            Actor actor,
            @Nullable Money maxPrice,
            PickupRules rules,
            Instant now) {
        if (!(state instanceof PickupState.Booked || (actor.isStaff() && state instanceof PickupState.Missed))) {
            return denied(PickupRefusal.PICKUP_NOT_BOOKED);
        }
        boolean onlyMoves = !slot.id().equals(slotId)
                && newLocation.equals(itemLocation)
                && quote.lines().equals(lines);
        if (!actor.isStaff() && !now.isBefore(onlyMoves ? movableUntil(rules) : changeableUntil(rules))) {
            return denied(PickupRefusal.AMEND_TOO_LATE);
        }
        Money newPrice = actor.isStaff() && maxPrice == null ? quote.price().min(price) : quote.price();
        if (newPrice.isGreaterThan(maxPrice == null ? price : maxPrice.max(price))) {
            return denied(PickupRefusal.PRICE_RISES);
        }
        boolean moves = !slot.id().equals(slotId);
        Instant movedByCityAt = !moves ? deviations.movedByCityAt() : actor.isStaff() ? now : null;
        return new Decision.Changed(copy(next -> {
            next.itemLocation = newLocation;
            next.lines = quote.lines();
            next.moveTo(slot);
            next.price = newPrice;
            next.credit = quote.credit();
            next.state = moves ? new PickupState.Booked(payment().orElseThrow()) : state;
            next.deviations = new Deviations(surchargeAt(newPrice), movedByCityAt, deviations.replacesId());
        }));
    }

    /// Returns until when the resident can change the slot and the items.
    public Instant changeableUntil(PickupRules rules) {
        return deviations.movedByCityAt() == null ? start.minus(rules.amendBefore()) : start;
    }

    /// Returns until when the resident can choose another slot: also while they could cancel for free and book again.
    public Instant movableUntil(PickupRules rules) {
        Instant freeUntil = lateFee(rules).isZero() ? start : start.minus(rules.freeBefore());
        return freeUntil.isAfter(changeableUntil(rules)) ? freeUntil : changeableUntil(rules);
    }

    private Money surchargeAt(Money newPrice) {
        return payment().equals(Optional.of(Payment.AT_DOOR))
                ? zero()
                : newPrice.minus(paid()).max(zero());
    }

    /// Returns a copy with the lines as they were before any outcome, and with items that the crew found at the door.
    public Pickup asBookedWith(List<Line> extras) {
        List<Line> all = new ArrayList<>(bookedLines());
        extras.forEach(extra -> all.add(extra.renumbered(all.size() + 1)));
        Money newPrice = extras.stream().map(Line::price).reduce(price, Money::plus);
        return copy(next -> {
            next.lines = all;
            next.price = newPrice;
            next.credit = extras.stream().map(Line::credit).reduce(credit, Money::plus);
            next.deviations = new Deviations(
                    extras.isEmpty() ? deviations.surcharge() : surchargeAt(newPrice),
                    deviations.movedByCityAt(),
                    deviations.replacesId());
        });
    }

    /// Returns the lines as they were before any outcome.
    public List<Line> bookedLines() {
        return lines.stream()
                .filter(line -> line.splitFrom() == null)
                .map(line -> line.part(line.quantity()
                        + lines.stream()
                                .filter(rest -> Objects.equals(rest.splitFrom(), line.number()))
                                .mapToInt(Line::quantity)
                                .sum()))
                .toList();
    }

    /// Returns the lines that the crew did not refuse.
    public List<Line> acceptedLines() {
        return lines.stream().filter(line -> line.refused() == null).toList();
    }

    /// Builds a booked pickup that takes up this one's work. It is paid at the door.
    public Pickup replacement(UUID newId, Slot slot, List<Line> items, Money newPrice, Instant now) {
        return copy(next -> {
            next.id = newId;
            next.lines = IntStream.range(0, items.size())
                    .mapToObj(index -> items.get(index).renumbered(index + 1))
                    .toList();
            next.moveTo(slot);
            next.price = newPrice;
            next.credit = items.stream().map(Line::credit).reduce(zero(), Money::plus);
            next.state = new PickupState.Booked(newPrice.isZero() ? Payment.NOTHING : Payment.AT_DOOR);
            next.createdAt = now;
            next.sequence = 0;
            next.deviations = new Deviations(zero(), now, id);
        });
    }

    /// Updates the location, the address details and the note, which is possible until the crew's visit.
    public Decision updateDetails(@Nullable Coordinate newPlace, AddressDetails update, @Nullable String note) {
        return state instanceof PickupState.Booked || state instanceof PickupState.Missed
                ? new Decision.Changed(copy(next -> {
                    next.place = newPlace == null ? place : newPlace;
                    next.addressDetails = addressDetails.updatedWith(update);
                    next.itemLocation = note == null ? itemLocation : itemLocation.withNote(note);
                }))
                : denied(PickupRefusal.PICKUP_NOT_BOOKED);
    }

    /// Returns the terms of a cancellation at this moment, which the resident sees before cancelling.
    public CancelTerms cancelTerms(PickupRules rules, Instant now) {
        Money none = zero();
        return switch (state) {
            case PickupState.Held _ -> new CancelTerms(true, none, none, null);
            case PickupState.Booked _ -> {
                Instant freeUntil = deviations.movedByCityAt() == null ? start.minus(rules.freeBefore()) : start;
                if (now.isBefore(freeUntil)) {
                    yield new CancelTerms(true, paid(), none, freeUntil);
                }
                if (now.isBefore(start)) {
                    Money fee = lateFee(rules);
                    yield new CancelTerms(true, paid().minus(fee), fee, null);
                }
                yield new CancelTerms(false, none, none, null);
            }
            case PickupState.Missed _ -> new CancelTerms(true, paid(), none, null);
            case PickupState.Collected _, PickupState.NotCollected _, PickupState.Cancelled _, PickupState.Expired _ ->
                new CancelTerms(false, none, none, null);
        };
    }

    /// Returns the terms of a cancellation by this actor. Staff cancel for free until the pickup ends.
    public CancelTerms cancelTerms(Actor actor, PickupRules rules, Instant now) {
        return actor.isStaff() && state.endedAt() == null
                ? new CancelTerms(true, paid(), zero(), null)
                : cancelTerms(rules, now);
    }

    /// Returns the fee for a cancellation after the free period. Only a payment in advance can be kept.
    public Money lateFee(PickupRules rules) {
        return deviations.movedByCityAt() == null ? paid().percent(rules.lateFeePercent()) : zero();
    }

    public Decision cancel(Actor actor, PickupRules rules, Instant now) {
        if (state instanceof PickupState.Cancelled) {
            return new Decision.Ignored();
        }
        return cancelTerms(actor, rules, now).cancellable()
                ? changed(new PickupState.Cancelled(
                        payment().orElse(Payment.NOTHING), PickupState.Cancellation.ASKED, now))
                : denied(PickupRefusal.PICKUP_NOT_CANCELLABLE);
    }

    /// Applies the resident's report that no crew came.
    public Decision reportMissed(PickupRules rules, Instant now) {
        return switch (state) {
            case PickupState.Booked(Payment payment) -> {
                if (now.isBefore(end)) {
                    yield denied(PickupRefusal.SLOT_NOT_OVER);
                }
                yield now.isAfter(end.plus(rules.reportFor()))
                        ? denied(PickupRefusal.REPORT_TOO_LATE)
                        : changed(new PickupState.Missed(payment, now));
            }
            case PickupState.Missed _ -> new Decision.Ignored();
            case PickupState.Collected _ -> denied(PickupRefusal.CREW_WAS_THERE);
            case PickupState.NotCollected(Payment _, PickupState.NotCollectedReason reason, Instant _) ->
                denied(
                        reason == PickupState.NotCollectedReason.LAPSED
                                ? PickupRefusal.REPORT_TOO_LATE
                                : PickupRefusal.CREW_WAS_THERE);
            case PickupState.Held _, PickupState.Cancelled _, PickupState.Expired _ ->
                denied(PickupRefusal.PICKUP_NOT_BOOKED);
        };
    }

    /// Whether a crew that arrives at this time is too early for the slot.
    public boolean isTooEarly(Instant at, PickupRules rules) {
        return state instanceof PickupState.Booked && at.isBefore(start.minus(rules.earlyBy())) && !wasMovedAfter(at);
    }

    /// Whether staff moved the pickup after this time. A crew that came before could not know it.
    public boolean wasMovedAfter(Instant at) {
        Instant movedAt = deviations.movedByCityAt();
        return movedAt != null && at.isBefore(movedAt);
    }

    /// Whether the pickup was cancelled or given up after this time, without a crew's report.
    public boolean wasAbandonedAfter(Instant at) {
        Instant endedAt = state.endedAt();
        return endedAt != null
                && at.isBefore(endedAt)
                && Set.of("cancelled", "lapsed").contains(outcomeCode());
    }

    /// Names the recorded outcome: a stop's outcome, `lapsed`, or else the state. A collected pickup whose report was
    /// withdrawn counts as `refused`.
    public String outcomeCode() {
        if (state instanceof PickupState.NotCollected(Payment _, PickupState.NotCollectedReason reason, Instant _)) {
            return reason.name().toLowerCase(Locale.ROOT);
        }
        if (state instanceof PickupState.Collected && !isFullyCollected()) {
            return acceptedLines().isEmpty() ? "refused" : "partly";
        }
        return state.code();
    }

    /// Applies the crew's outcome. The crew can report an absent resident only after the slot has started.
    public Decision applyCrewOutcome(CrewOutcome outcome, Visit visit, PickupRules rules) {
        return switch (state) {
            case PickupState.Booked(Payment payment) ->
                isTooEarly(visit.arrivedAt(), rules)
                                || (isNoAccess(outcome) && visit.ended().isBefore(start))
                        ? denied(PickupRefusal.TOO_EARLY)
                        : changed(stateAfter(outcome, payment, visit.ended()), outcome.applyTo(lines));
            case PickupState.Missed(Payment payment, Instant _) ->
                changed(stateAfter(outcome, payment, visit.ended()), outcome.applyTo(lines));
            case PickupState.Collected _, PickupState.NotCollected _ ->
                matchesRecordedOutcome(outcome) ? new Decision.Ignored() : denied(PickupRefusal.PICKUP_NOT_BOOKED);
            case PickupState.Held _, PickupState.Cancelled _, PickupState.Expired _ ->
                denied(PickupRefusal.PICKUP_NOT_BOOKED);
        };
    }

    /// Returns a copy that was collected, whenever its slot is.
    public Pickup collected(CrewOutcome outcome, Instant at) {
        return with(new PickupState.Collected(payment().orElseThrow(), at), outcome.applyTo(lines));
    }

    private static boolean isNoAccess(CrewOutcome outcome) {
        return outcome instanceof CrewOutcome.Nothing(PickupState.NotCollectedReason reason, String _)
                && reason == PickupState.NotCollectedReason.NO_ACCESS;
    }

    /// Returns the refund when nothing was collected. An absent resident pays only if the crew came before the slot
    /// ended.
    public Money refund(PickupState.NotCollectedReason reason, Instant arrivedAt) {
        return switch (reason) {
            case NO_ACCESS -> arrivedAt.isAfter(end) ? paid() : zero();
            case REFUSED, LAPSED -> paid();
        };
    }

    private static PickupState stateAfter(CrewOutcome outcome, Payment payment, Instant now) {
        return switch (outcome) {
            case CrewOutcome.Everything _, CrewOutcome.Part _ -> new PickupState.Collected(payment, now);
            case CrewOutcome.Nothing(PickupState.NotCollectedReason reason, String _) ->
                new PickupState.NotCollected(payment, reason, now);
        };
    }

    /// Whether the pickup has ended with this outcome.
    public boolean matchesRecordedOutcome(CrewOutcome outcome) {
        return switch (outcome) {
            case CrewOutcome.Everything _, CrewOutcome.Part _ ->
                state instanceof PickupState.Collected
                        && outcome.refusal(bookedLines()).isEmpty()
                        && withLines(outcome.applyTo(bookedLines()))
                                .acceptedLines()
                                .equals(acceptedLines());
            case CrewOutcome.Nothing(PickupState.NotCollectedReason reason, String _) ->
                state instanceof PickupState.NotCollected recorded && recorded.reason() == reason;
        };
    }

    /// Applies the deadline of the hold, or the deadline for collecting the pickup.
    public Decision timeOut(PickupRules rules, Instant now) {
        return switch (state) {
            case PickupState.Held(Instant until) ->
                now.isBefore(until) ? new Decision.Ignored() : changed(new PickupState.Expired(now));
            case PickupState.Booked(Payment payment) ->
                now.isBefore(end.plus(rules.fetchWithin())) ? new Decision.Ignored() : lapsed(payment, now);
            case PickupState.Missed(Payment payment, Instant reportedAt) ->
                now.isBefore(reportedAt.plus(rules.fetchWithin())) ? new Decision.Ignored() : lapsed(payment, now);
            case PickupState.Collected _, PickupState.NotCollected _, PickupState.Cancelled _, PickupState.Expired _ ->
                new Decision.Ignored();
        };
    }

    private Decision lapsed(Payment payment, Instant now) {
        return changed(new PickupState.NotCollected(payment, PickupState.NotCollectedReason.LAPSED, now));
    }

    /// Returns the payment method; empty until the pickup is confirmed.
    public Optional<Payment> payment() {
        return switch (state) {
            case PickupState.Held _, PickupState.Expired _ -> Optional.empty();
            case PickupState.Booked(Payment payment) -> Optional.of(payment);
            case PickupState.Missed(Payment payment, Instant _) -> Optional.of(payment);
            case PickupState.Collected(Payment payment, Instant _) -> Optional.of(payment);
            case PickupState.NotCollected(Payment payment, PickupState.NotCollectedReason _, Instant _) ->
                Optional.of(payment);
            case PickupState.Cancelled(Payment payment, PickupState.Cancellation _, Instant _) -> Optional.of(payment);
        };
    }

    /// Returns the amount that was paid from credit or is held by the provider.
    public Money paid() {
        return payment()
                        .filter(paymentMethod -> paymentMethod == Payment.CREDIT || paymentMethod == Payment.PROVIDER)
                        .isPresent()
                ? price.minus(deviations.surcharge())
                : zero();
    }

    /// Returns the price without the refused lines. Nothing is due, also for carrying, if all are refused.
    public Money due() {
        return acceptedLines().isEmpty() ? zero() : price.minus(refusedPrice()).max(zero());
    }

    /// Returns by how much the refused lines exceed the price. That happens if an earlier pickup paid for them.
    public Money refusedBeyondPrice() {
        return refusedPrice().minus(price).max(zero());
    }

    private Money refusedPrice() {
        return lines.stream()
                .filter(line -> line.refused() != null)
                .map(Line::price)
                .reduce(zero(), Money::plus);
    }

    /// Returns the amount that the resident pays the crew. Empty if the pickup is free, prepaid or was not
    /// collected.
    public Optional<Money> dueAtDoor() {
        boolean isPayable = state instanceof PickupState.Booked
                || state instanceof PickupState.Missed
                || state instanceof PickupState.Collected;
        return Optional.of(due().minus(paid())).filter(rest -> isPayable && rest.isPositive());
    }

    public Money zero() {
        return Money.zero(price.currency());
    }

    /// Returns the trade-in credit for the collected lines.
    public Money earned() {
        return acceptedLines().stream().map(Line::credit).reduce(zero(), Money::plus);
    }

    /// Whether no line was refused.
    public boolean isFullyCollected() {
        return lines.stream().allMatch(line -> line.refused() == null);
    }

    /// Returns a copy with the given lines.
    public Pickup withLines(List<Line> newLines) {
        return with(state, newLines);
    }

    /// Returns a copy with the next event sequence number.
    public Pickup withNextSequence() {
        return copy(next -> next.sequence = sequence + 1);
    }

    private Decision changed(PickupState next) {
        return changed(next, lines);
    }

    private Decision changed(PickupState next, List<Line> newLines) {
        return new Decision.Changed(with(next, newLines));
    }

    private Pickup with(PickupState newState, List<Line> newLines) {
        return copy(next -> {
            next.state = newState;
            next.lines = newLines;
        });
    }

    private static Decision denied(PickupRefusal why) {
        return new Decision.Denied(why);
    }

    /// The components that a copy can change, with their current values.
    private final class Draft {
        UUID id = Pickup.this.id;
        Coordinate place = Pickup.this.place;
        AddressDetails addressDetails = Pickup.this.addressDetails;
        ItemLocation itemLocation = Pickup.this.itemLocation;
        List<Line> lines = Pickup.this.lines;
        UUID slotId = Pickup.this.slotId;
        Instant start = Pickup.this.start;
        Instant end = Pickup.this.end;
        Money price = Pickup.this.price;
        Money credit = Pickup.this.credit;
        PickupState state = Pickup.this.state;
        Instant createdAt = Pickup.this.createdAt;
        int sequence = Pickup.this.sequence;
        Deviations deviations = Pickup.this.deviations;

        void moveTo(Slot slot) {
            slotId = slot.id();
            start = slot.start();
            end = slot.end();
        }
    }

    private Pickup copy(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new Pickup(
                next.id,
                residentId,
                next.place,
                next.addressDetails,
                next.itemLocation,
                next.lines,
                next.slotId,
                next.start,
                next.end,
                next.price,
                next.credit,
                next.state,
                next.createdAt,
                next.sequence,
                next.deviations);
    }
}
