package io.yike.booking.availability.domain;

import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Rules;
import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks a time against a resource's rules, opening hours and blackouts.
public final class TimeRules {

    /// The longest booking that staff can make.
    public static final Duration LONGEST_BOOKING = Duration.ofDays(366);

    private TimeRules() {}

    /// Returns the first rule that is violated, or empty if the booking is allowed.
    public static Optional<TimeRefusal> findRefusal(TimeConstraints constraints, Span span, Instant now) {
        Rules rules = constraints.rules();
        Duration length = constraints.length(span);
        if (length.compareTo(rules.min()) < 0) {
            return Optional.of(TimeRefusal.TOO_SHORT);
        }
        if (length.compareTo(rules.max()) > 0) {
            return Optional.of(TimeRefusal.TOO_LONG);
        }
        if (!StartTimeGrid.of(constraints).isOnGrid(span.start())
                || !rules.step().multipliedBy(length.dividedBy(rules.step())).equals(length)) {
            return Optional.of(TimeRefusal.NOT_ON_A_STEP);
        }
        if (span.start().isBefore(now.plus(rules.lead()))) {
            return Optional.of(TimeRefusal.TOO_SOON);
        }
        if (span.start().isAfter(constraints.latestStart(now))) {
            return Optional.of(TimeRefusal.TOO_FAR_AHEAD);
        }
        return findClosure(constraints, span);
    }

    /// Returns why a resident cannot book the time as a loan by days. The tool's `loanDays` decide its length.
    public static Optional<TimeRefusal> findLoanRefusal(TimeConstraints constraints, Span span, Instant now) {
        LoanTerms loan = constraints.rules().loan();
        LoanCalendar calendar = new LoanCalendar(constraints.hours(), constraints.zone());
        if (loan == null || !span.end().equals(calendar.dueAfter(calendar.dayOf(span.start()), loan.days()))) {
            return findRefusal(constraints, span, now);
        }
        if (span.start().isBefore(now.plus(constraints.rules().lead()))) {
            return Optional.of(TimeRefusal.TOO_SOON);
        }
        if (span.start().isAfter(constraints.latestStart(now))) {
            return Optional.of(TimeRefusal.TOO_FAR_AHEAD);
        }
        return findClosure(constraints, span);
    }

    /// Returns the rule that forbids a resident to extend a started booking. Staff may have given it times between
    /// two steps, so it is enough that the added time is a whole number of steps.
    public static Optional<TimeRefusal> findExtensionRefusal(
            TimeConstraints constraints, Span longer, Instant formerEnd) {
        Rules rules = constraints.rules();
        Duration length = constraints.length(longer);
        if (length.compareTo(rules.max()) > 0) {
            return Optional.of(TimeRefusal.TOO_LONG);
        }
        boolean isOnAStep = Stream.of(length, constraints.length(new Span(formerEnd, longer.end())))
                .anyMatch(time ->
                        rules.step().multipliedBy(time.dividedBy(rules.step())).equals(time));
        return isOnAStep ? findClosure(constraints, longer) : Optional.of(TimeRefusal.NOT_ON_A_STEP);
    }

    /// Returns why staff cannot book the time. The limits on length, step, notice and horizon do not bind them, and
    /// the start may have just passed.
    public static Optional<TimeRefusal> findRefusalForStaff(TimeConstraints constraints, Span span, Instant now) {
        Rules rules = constraints.rules();
        if (span.length().compareTo(LONGEST_BOOKING) > 0) {
            return Optional.of(TimeRefusal.TOO_LONG);
        }
        Instant earliest = now.minus(Collections.min(List.of(rules.step(), rules.noShow())));
        if (!span.start().isAfter(earliest) || !span.end().isAfter(now)) {
            return Optional.of(TimeRefusal.TOO_SOON);
        }
        if (span.start().isAfter(constraints.latestStart(now).plus(LONGEST_BOOKING))) {
            return Optional.of(TimeRefusal.TOO_FAR_AHEAD);
        }
        return findClosure(constraints, span);
    }

    /// Returns why the span is not within the hours, or is blocked.
    public static Optional<TimeRefusal> findClosure(TimeConstraints constraints, Span span) {
        if (!constraints.isOpen(span)) {
            return Optional.of(TimeRefusal.CLOSED);
        }
        if (constraints.blackouts().stream().anyMatch(span::overlaps)) {
            return Optional.of(TimeRefusal.BLACKED_OUT);
        }
        return Optional.empty();
    }
}
