package io.yike.recycling.pickups.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A crew's collection of a resident's bulky items or appliances.
///
/// @param start the start of its slot
/// @param end the end of its slot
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
        int sequence) {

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

    /// Applies the resident's changes to a booked pickup.
    ///
    /// @param slot its current or new slot
    public Decision amend(Slot slot, ItemLocation newLocation, Quote quote, PickupRules rules, Instant now) {
        return switch (state) {
            case PickupState.Booked _ -> {
                if (!now.isBefore(start.minus(rules.amendBefore()))) {
                    yield denied(PickupRefusal.AMEND_TOO_LATE);
                }
                if (quote.price().isGreaterThan(price)) {
                    yield denied(PickupRefusal.PRICE_RISES);
                }
                yield new Decision.Changed(new Pickup(
                        id,
                        residentId,
                        place,
                        addressDetails,
                        newLocation,
                        quote.lines(),
                        slot.id(),
                        slot.start(),
                        slot.end(),
                        quote.price(),
                        quote.credit(),
                        state,
                        createdAt,
                        sequence));
            }
            case PickupState.Held _,
                    PickupState.Missed _,
                    PickupState.Collected _,
                    PickupState.NotCollected _,
                    PickupState.Cancelled _,
                    PickupState.Expired _ -> denied(PickupRefusal.PICKUP_NOT_BOOKED);
        };
    }

    /// Updates the address details and the note, which is possible until the crew's visit.
    public Decision updateDetails(AddressDetails update, @Nullable String note) {
        return state instanceof PickupState.Booked || state instanceof PickupState.Missed
                ? new Decision.Changed(new Pickup(
                        id,
                        residentId,
                        place,
                        addressDetails.updatedWith(update),
                        note == null ? itemLocation : itemLocation.withNote(note),
                        lines,
                        slotId,
                        start,
                        end,
                        price,
                        credit,
                        state,
                        createdAt,
                        sequence))
                : denied(PickupRefusal.PICKUP_NOT_BOOKED);
    }

    /// Returns the terms of a cancellation at this moment, which the resident sees before cancelling.
    public CancelTerms cancelTerms(PickupRules rules, Instant now) {
        Money none = Money.zero(price.currency());
        return switch (state) {
            case PickupState.Held _ -> new CancelTerms(true, none, none, null);
            case PickupState.Booked _ -> {
                Instant freeUntil = start.minus(rules.freeBefore());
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

    /// Returns the fee for a cancellation after the free period. Only a payment in advance can be kept.
    public Money lateFee(PickupRules rules) {
        return paid().percent(rules.lateFeePercent());
    }

    public Decision cancel(PickupRules rules, Instant now) {
        if (state instanceof PickupState.Cancelled) {
            return new Decision.Ignored();
        }
        return cancelTerms(rules, now).cancellable()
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
        return state instanceof PickupState.Booked && at.isBefore(start.minus(rules.earlyBy()));
    }

    /// Applies the crew's outcome. The crew can report an absent resident only after the slot has started.
    public Decision applyCrewOutcome(CrewOutcome outcome, Visit visit, PickupRules rules) {
        return switch (state) {
            case PickupState.Booked(Payment payment) ->
                isTooEarly(visit.arrivedAt(), rules)
                                || (isNoAccess(outcome) && visit.ended().isBefore(start))
                        ? denied(PickupRefusal.TOO_EARLY)
                        : changed(stateAfter(outcome, payment, visit.ended()), linesAfter(outcome));
            case PickupState.Missed(Payment payment, Instant _) ->
                changed(stateAfter(outcome, payment, visit.ended()), linesAfter(outcome));
            case PickupState.Collected _, PickupState.NotCollected _ ->
                matchesRecordedOutcome(outcome) ? new Decision.Ignored() : denied(PickupRefusal.PICKUP_NOT_BOOKED);
            case PickupState.Held _, PickupState.Cancelled _, PickupState.Expired _ ->
                denied(PickupRefusal.PICKUP_NOT_BOOKED);
        };
    }

    private static boolean isNoAccess(CrewOutcome outcome) {
        return outcome instanceof CrewOutcome.Nothing(PickupState.NotCollectedReason reason, String _)
                && reason == PickupState.NotCollectedReason.NO_ACCESS;
    }

    /// Returns the refund when nothing was collected. An absent resident pays only if the crew came before the slot
    /// ended.
    public Money refund(PickupState.NotCollectedReason reason, Instant arrivedAt) {
        return switch (reason) {
            case NO_ACCESS -> arrivedAt.isAfter(end) ? paid() : Money.zero(price.currency());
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

    private List<Line> linesAfter(CrewOutcome outcome) {
        return switch (outcome) {
            case CrewOutcome.Everything _ -> lines;
            case CrewOutcome.Part(var refusedLines, String reason) ->
                lines.stream()
                        .map(line -> refusedLines.contains(line.number()) ? line.refused(reason) : line)
                        .toList();
            case CrewOutcome.Nothing(PickupState.NotCollectedReason _, String why) ->
                lines.stream().map(line -> line.refused(why)).toList();
        };
    }

    private boolean matchesRecordedOutcome(CrewOutcome outcome) {
        boolean sameLines = linesAfter(outcome).stream()
                .filter(line -> line.refused() != null)
                .map(Line::number)
                .toList()
                .equals(lines.stream()
                        .filter(line -> line.refused() != null)
                        .map(Line::number)
                        .toList());
        return switch (outcome) {
            case CrewOutcome.Everything _ -> state instanceof PickupState.Collected && isFullyCollected();
            case CrewOutcome.Part _ -> state instanceof PickupState.Collected && sameLines;
            case CrewOutcome.Nothing(PickupState.NotCollectedReason reason, String _) ->
                state
                                instanceof
                                PickupState.NotCollected(
                                        Payment _,
                                        PickupState.NotCollectedReason recordedReason,
                                        Instant _)
                        && recordedReason == reason;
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
                ? price
                : Money.zero(price.currency());
    }

    /// Returns the price without the refused lines.
    public Money due() {
        return lines.stream()
                .filter(line -> line.refused() != null)
                .map(Line::price)
                .reduce(price, Money::minus);
    }

    /// Returns the amount that the resident pays the crew. Empty if the pickup is free, prepaid or was not
    /// collected.
    public Optional<Money> dueAtDoor() {
        boolean isPayable = state instanceof PickupState.Booked
                || state instanceof PickupState.Missed
                || state instanceof PickupState.Collected;
        return payment()
                .filter(paymentMethod -> isPayable && paymentMethod == Payment.AT_DOOR)
                .map(_ -> due())
                .filter(Money::isPositive);
    }

    /// Returns the trade-in credit for the collected lines.
    public Money earned() {
        return lines.stream()
                .filter(line -> line.refused() == null)
                .map(Line::credit)
                .reduce(Money.zero(price.currency()), Money::plus);
    }

    /// Whether no line was refused.
    public boolean isFullyCollected() {
        return lines.stream().allMatch(line -> line.refused() == null);
    }

    /// Returns a copy with the given lines.
    public Pickup withLines(List<Line> newLines) {
        return new Pickup(
                id,
                residentId,
                place,
                addressDetails,
                itemLocation,
                newLines,
                slotId,
                start,
                end,
                price,
                credit,
                state,
                createdAt,
                sequence);
    }

    /// Returns a copy with the next event sequence number.
    public Pickup withNextSequence() {
        return new Pickup(
                id,
                residentId,
                place,
                addressDetails,
                itemLocation,
                lines,
                slotId,
                start,
                end,
                price,
                credit,
                state,
                createdAt,
                sequence + 1);
    }

    private Decision changed(PickupState next) {
        return changed(next, lines);
    }

    private Decision changed(PickupState next, List<Line> newLines) {
        return new Decision.Changed(new Pickup(
                id,
                residentId,
                place,
                addressDetails,
                itemLocation,
                newLines,
                slotId,
                start,
                end,
                price,
                credit,
                next,
                createdAt,
                sequence));
    }

    private static Decision denied(PickupRefusal why) {
        return new Decision.Denied(why);
    }
}
