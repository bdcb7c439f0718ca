package io.yike.booking.reserving.lending;

import io.yike.booking.BookingSettings;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.ReassignUnits;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.lending.DeskPlan.Lending;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;

/// Stores the loans of a [DeskPlan] in the transaction that made it. The statements do not grow with each loan.
@Component
class SaveDeskLoans {

    /// The most loans that one statement stores, so that it ends well within the statement timeout.
    private static final int BATCH_SIZE = 1_000;

    private final Bookings bookings;
    private final Claims claims;
    private final CounterPayments counterPayments;
    private final BookingConsequences consequences;
    private final Deadlines deadlines;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;

    SaveDeskLoans(
            Bookings bookings,
            Claims claims,
            CounterPayments counterPayments,
            BookingConsequences consequences,
            Deadlines deadlines,
            BookingSettings settings,
            Ids ids,
            Clock clock) {
        this.bookings = bookings;
        this.claims = claims;
        this.counterPayments = counterPayments;
        this.consequences = consequences;
        this.deadlines = deadlines;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// Only a loan's last state gets deadlines, so an earlier loan causes no no-show and no past reminder.
    void save(Facility facility, DeskPlan plan, String actor) {
        List<Lending.Lent> loans = plan.lent();
        Map<UUID, Claim> lastMoves = new HashMap<>();
        loans.forEach(loan -> loan.placement().moves().forEach(moved -> lastMoves.put(moved.id(), moved)));
        claims.change(lastMoves.values());
        loans.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).forEach(batch -> insert(facility, batch, actor));
        loans.stream()
                .flatMap(loan -> loan.placement().delayed().stream())
                .distinct()
                .flatMap(id -> bookings.findLocked(id).stream())
                .forEach(bookings::markDelayed);
        Instant now = clock.instant();
        for (Lending.Lent loan : loans) {
            consequences.scheduleEnd(loan.booking(), true);
            if (loan.booking().state() instanceof BookingState.Overdue) {
                // Without an upcoming booking, there is nothing to reassign until the unit is later than assumed.
                boolean isUrgent = loan.hasSuccessors()
                        || loan.placement().claim().blocked().end().isAfter(now);
                deadlines.set(
                        ReassignUnits.LATE,
                        loan.booking().id().toString(),
                        isUrgent ? now : now.plus(settings.overdueFor()));
            }
        }
    }

    private void insert(Facility facility, List<Lending.Lent> loans, String actor) {
        bookings.add(loans.stream().map(Lending.Lent::steps).toList());
        claims.add(loans.stream().map(loan -> loan.placement().claim()).toList());
        claims.handOut(
                loans.stream()
                        .map(loan -> new Claims.HandOut(
                                ids.next(),
                                loan.placement().claim(),
                                loan.booking().span().start()))
                        .toList(),
                actor);
        for (Lending.Lent loan : loans) {
            Charges charges = loan.booking().charges();
            if (charges != null) {
                counterPayments.receive(loan.booking(), charges);
            }
        }
        consequences.issueCodes(
                facility.id(),
                loans.stream()
                        .map(Lending.Lent::booking)
                        .filter(booking -> booking.state() instanceof BookingState.InUse)
                        .toList());
    }
}
