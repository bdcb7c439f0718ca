package io.yike.booking.reserving.domain;

import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Rules;
import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One unit that a keeper lends, or records as lent.
public sealed interface DeskLoan {

    UUID unitId();

    /// Returns the loan's time, or empty if its dates are not possible.
    Optional<Span> time(Rules rules, LoanCalendar calendar, Instant now);

    /// A loan that begins now.
    ///
    /// @param end null for the tool's usual length
    /// @param isFree whether the keeper waives the fee and the deposit
    /// @param isBesidesReservation whether the borrower takes the unit in addition to those that they have reserved
    record WalkIn(UUID unitId, @Nullable Instant end, boolean isFree, boolean isBesidesReservation)
            implements DeskLoan {

        @Override
        public Optional<Span> time(Rules rules, LoanCalendar calendar, Instant now) {
            return span(now, end, rules, calendar, now)
                    .filter(span -> span.end().isAfter(now));
        }
    }

    /// A loan that began before it was recorded. It has no price, and may be overdue.
    ///
    /// @param end null for the tool's usual length
    record Earlier(UUID unitId, Instant startedAt, @Nullable Instant end) implements DeskLoan {

        private static final Duration LONGEST_PAST = Duration.ofDays(3653);

        @Override
        public Optional<Span> time(Rules rules, LoanCalendar calendar, Instant now) {
            return startedAt.isAfter(now) || startedAt.isBefore(now.minus(LONGEST_PAST))
                    ? Optional.empty()
                    : span(startedAt, end, rules, calendar, now);
        }
    }

    private static Optional<Span> span(
            Instant from, @Nullable Instant end, Rules rules, LoanCalendar calendar, Instant now) {
        Instant start = from.truncatedTo(ChronoUnit.MINUTES);
        return Span.find(start, end == null ? usualEnd(rules, calendar, start) : end)
                .filter(span -> !span.end().isAfter(now.plus(TimeRules.LONGEST_BOOKING)));
    }

    private static Instant usualEnd(Rules rules, LoanCalendar calendar, Instant start) {
        LoanTerms loan = rules.loan();
        if (loan != null) {
            return calendar.dueAfter(calendar.dayOf(start), loan.days());
        }
        Instant longest = start.plus(rules.max());
        return rules.overnight()
                ? calendar.lastClosingIn(new Span(start, longest))
                : Stream.of(calendar.endOn(calendar.dayOf(start)), longest)
                        .filter(start::isBefore)
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
    }

    /// Whether the time is longer than a resident could book.
    static boolean isTooLong(Span span, Rules rules, LoanCalendar calendar) {
        return span.length().compareTo(rules.max()) > 0 && span.end().isAfter(usualEnd(rules, calendar, span.start()));
    }
}
