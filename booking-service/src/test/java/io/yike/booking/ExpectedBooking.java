package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// What a resident may expect of one booking. [BookingHistory] checks each of the booking's events against it.
final class ExpectedBooking {

    static final long FEE_PER_HOUR = 1000;
    static final int FULL_REFUND_HOURS = 6;
    static final int HALF_REFUND_HOURS = 3;

    /// The cause of a change, as the booking's resident sees it.
    enum Cause {
        RESIDENT,
        KEEPER,
        CLOSURE,
        CLOCK,
        /// An action on another booking or at another time.
        UNRELATED
    }

    final UUID id;
    final UUID residentId;
    final WorkerRecord worker = new WorkerRecord();
    private JsonNode view;
    private long sequence;
    private boolean isMoved;
    private boolean isImposed;
    private boolean isDelayed;
    private boolean wasDelayed;
    private long charged;
    private long refunded;
    private boolean isOverridden;
    private boolean isShelfEmpty;
    private boolean isReportedAbsent;
    private boolean isOffered;

    ExpectedBooking(UUID id, UUID residentId, JsonNode view) {
        this.id = id;
        this.residentId = residentId;
        this.view = view;
    }

    /// Checks the new events, and then adopts the API's current view of the booking.
    void apply(List<JsonNode> events, JsonNode current, Cause cause, Instant now) {
        isOffered |=
                events.stream().anyMatch(event -> event.path("type").asString().equals("booking.offered.v1"));
        boolean endsMereHold = isMereHold() && current.path("state").asString().equals("cancelled");
        if ((cause == Cause.KEEPER || cause == Cause.CLOSURE) && !endsMereHold) {
            checkChangeByStaff(events, current);
        }
        worker.apply(events);
        boolean isCorrected = events.stream()
                .anyMatch(
                        event -> event.path("type").asString().equals("booking.corrected.v1") && cause == Cause.KEEPER);
        long waived = fee(view) - fee(current);
        isOverridden |= isCorrected
                || !current.has("charges")
                || (cause == Cause.KEEPER && !span(current).equals(span()));
        for (JsonNode event : events) {
            sequence = event.path("sequence").asLong();
            String reason = event.at("/data/reason").asString("");
            switch (event.path("type").asString()) {
                case "booking.cancelled.v1" ->
                    checkCancellation(current.at("/kept/amount").asLong(), reason, cause, now);
                case "booking.changed.v1" -> {
                    if (!isCorrected) {
                        checkChange(current, reason, cause);
                    }
                }
                case "booking.refunded.v1" -> {
                    assertThat(cause).as("the cause of refunding %s", this).isEqualTo(Cause.KEEPER);
                    if (event.at("/data/to").asString().equals("waived")) {
                        // A waiver changes the price, as a move does.
                        isMoved = true;
                    } else {
                        // The event's amount can include a part that was waived.
                        refunded += event.at("/data/refunded/amount").asLong() - waived;
                    }
                }
                case "booking.confirmed.v1" -> assertThat(reason).isEqualTo(cause == Cause.RESIDENT ? "" : "approved");
                case "booking.refused.v1" -> assertThat(cause).isIn(Cause.KEEPER, Cause.CLOCK);
                case "booking.expired.v1" -> assertThat(cause).isEqualTo(Cause.CLOCK);
                case "booking.delayed.v1" -> {
                    isDelayed = true;
                    wasDelayed = true;
                }
                case "booking.no_show.v1" -> {
                    assertThat(cause)
                            .as("the cause of missing %s", this)
                            .isEqualTo(isVisit() ? Cause.KEEPER : Cause.CLOCK);
                    assertThat(isDelayed || (!isVisit() && isShelfEmpty))
                            .as("%s is a no-show although its item was missing", this)
                            .isFalse();
                    charged = isImposed ? 0 : fee(current);
                }
                case "booking.completed.v1" -> charged = fee(current);
                default -> {}
            }
        }
        Span time = agreedTime(current);
        if (!time.equals(agreedTime(view))) {
            boolean isOnlyLonger = time.start().equals(agreedTime(view).start())
                    && time.end().isAfter(agreedTime(view).end());
            boolean isKeepersMove = events.stream()
                    .anyMatch(event -> event.at("/data/reason").asString("").equals("changed_by_keeper"));
            isImposed = isCorrected ? isImposed : isKeepersMove && !is("held") && (isImposed || !isOnlyLonger);
            isDelayed = false;
        }
        isMoved |= !span(current).equals(span());
        view = current;
    }

    /// Staff never raise the fee, and each change that departs from the plan has an event that notifies the resident.
    private void checkChangeByStaff(List<JsonNode> events, JsonNode current) {
        boolean isRequestedMove = view.has("presentTime");
        if (!is("held") && !isRequestedMove) {
            assertThat(fee(current))
                    .as("the fee of %s after a change by staff", this)
                    .isLessThanOrEqualTo(fee(view));
        }
        String step =
                view.path("state").asString() + " " + current.path("state").asString();
        boolean isPlanned = List.of("confirmed in_use", "in_use completed", "overdue completed", "confirmed no_show")
                        .contains(step)
                || is(current.path("state").asString());
        if (!isPlanned || fee(current) != fee(view) || !span(current).equals(span()) || hasOtherUnitOut(current)) {
            assertThat(events)
                    .as("the notification of %s", this)
                    .anyMatch(event -> event.path("data").has("reason")
                            || event.path("data").has("refunded"));
        }
    }

    private boolean hasOtherUnitOut(JsonNode current) {
        return is("in_use", "overdue")
                && !current.at("/lines/0/units/0/unitId").equals(view.at("/lines/0/units/0/unitId"));
    }

    /// Records whether every unit of the booking's resource is damaged or lent while time passes.
    void setShelfEmpty(boolean isEmpty) {
        isShelfEmpty = isEmpty;
    }

    void setReportedAbsent(boolean isReported) {
        isReportedAbsent = isReported;
    }

    boolean isVisit() {
        return view.has("visit");
    }

    long refunded() {
        return refunded;
    }

    long fee() {
        return fee(view);
    }

    /// Whether staff have set the limits of self-service aside for it.
    boolean isOverridden() {
        return isOverridden;
    }

    private boolean isMereHold() {
        return is("held") && !isOffered;
    }

    private void checkCancellation(long kept, String reason, Cause cause, Instant now) {
        String expectedReason = switch (cause) {
            case RESIDENT -> isConfirmed() ? "withdrawn" : "";
            case KEEPER -> isMereHold() ? "" : isReportedAbsent ? "worker_absent" : "cancelled_by_keeper";
            case CLOSURE -> isMereHold() ? "" : "closed";
            case CLOCK -> isVisit() ? "worker_absent" : wasDelayed || isShelfEmpty ? "unavailable" : "no cancellation";
            case UNRELATED -> "no cancellation";
        };
        assertThat(reason).as("the notified reason for cancelling %s", this).isEqualTo(expectedReason);
        // The resident has waited for an hour, or the visit is due and no worker is on the way.
        boolean isKeptWaiting = isVisit()
                && now.isAfter(agreedTime(view)
                        .start()
                        .plus(Duration.ofHours(worker.expected().isPresent() ? 1 : 0)));
        if (cause != Cause.RESIDENT || isImposed || isDelayed || isKeptWaiting || !isConfirmed()) {
            assertThat(kept)
                    .as("the fee for cancelling %s, which must be free", this)
                    .isZero();
        } else if (!isMoved) {
            long hoursLeft = Duration.between(now, span().start()).toHours();
            long price = span().length().toHours() * FEE_PER_HOUR;
            assertThat(kept)
                    .as("the fee for cancelling %s", this)
                    .isEqualTo(hoursLeft >= FULL_REFUND_HOURS ? 0 : hoursLeft >= HALF_REFUND_HOURS ? price / 2 : price);
        }
        assertThat(kept).isBetween(0L, fee(view));
        charged = kept;
    }

    private void checkChange(JsonNode current, String reason, Cause cause) {
        assertThat(cause).as("the cause of changing %s", this).isNotEqualTo(Cause.UNRELATED);
        if (cause != Cause.RESIDENT) {
            assertThat(reason)
                    .as("the notified reason for changing %s", this)
                    .isIn("changed_by_keeper", "move_refused");
            if (!is("held")) {
                assertThat(fee(current))
                        .as("the fee of %s after another party's change", this)
                        .isLessThanOrEqualTo(fee(view));
            }
        }
    }

    private boolean isConfirmed() {
        return is("confirmed") || view.has("presentTime");
    }

    boolean is(String... states) {
        return List.of(states).contains(view.path("state").asString());
    }

    boolean isUpcoming() {
        return is("held", "requested", "confirmed");
    }

    boolean isDelayed() {
        return isDelayed;
    }

    /// Whether the booking reserves any of this time. While a move awaits approval, it reserves both of its times.
    boolean overlaps(Span time) {
        return span().overlaps(time) || agreedTime(view).overlaps(time);
    }

    Span span() {
        return span(view);
    }

    UUID resourceId() {
        return UUID.fromString(view.at("/lines/0/resourceId").asString());
    }

    /// The sequence number of the last event that was checked.
    long sequence() {
        return sequence;
    }

    /// The amount that the resident must have paid so far.
    long charged() {
        return charged;
    }

    String path() {
        return "/v1/bookings/" + id;
    }

    String token() {
        return "tok_good_" + id;
    }

    @Override
    public String toString() {
        return id + " (" + view.path("state").asString() + ")";
    }

    private static Span agreedTime(JsonNode booking) {
        return span(booking.has("presentTime") ? booking.path("presentTime") : booking);
    }

    private static Span span(JsonNode time) {
        return new Span(
                Instant.parse(time.path("start").asString()),
                Instant.parse(time.path("end").asString()));
    }

    private static long fee(JsonNode booking) {
        return booking.at("/charges/fee/amount").asLong();
    }
}
