package io.yike.booking.reserving;

import io.yike.booking.locks.LockCodes;
import io.yike.booking.locks.LockProvider;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.domain.Decision;
import io.yike.kit.deadline.DeadlineHandler;
import java.time.Instant;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Registers the handlers for the deadlines of bookings, deposits and waiting list entries.
@Configuration(proxyBeanMethods = false)
class BookingDeadlines {

    private record Handler(String kind, BiConsumer<UUID, Instant> change) implements DeadlineHandler {

        @Override
        public void on(String id, Instant now) {
            change.accept(UUID.fromString(id), now);
        }
    }

    @Bean
    DeadlineHandler bookingHold(ChangeBooking changeBooking) {
        return new Handler(
                BookingConsequences.HOLD, (id, now) -> changeBooking.change(id, booking -> booking.expire(now)));
    }

    @Bean
    DeadlineHandler bookingPayment(BeginPayment beginPayment) {
        return new Handler(BeginPayment.DEADLINE, beginPayment::expire);
    }

    @Bean
    DeadlineHandler bookingDecision(ChangeBooking changeBooking) {
        return new Handler(
                BookingConsequences.DECISION, (id, now) -> changeBooking.change(id, booking -> booking.expire(now)));
    }

    /// Marks an unused booking as a no-show, with two exceptions. If it is a visit, or its item is damaged or still
    /// with another borrower, it is cancelled free of charge. If it is self-service or its lock does not report
    /// openings, the resident may be inside, so it starts.
    @Bean
    DeadlineHandler bookingNoShow(
            ChangeBooking changeBooking,
            Disruptions disruptions,
            LockProvider provider,
            LockCodes lockCodes,
            Claims claims,
            BookingConsequences consequences) {
        return new Handler(
                BookingConsequences.NO_SHOW,
                (id, now) -> changeBooking.change(id, Cause.NO_SHOW_DEADLINE, booking -> {
                    Decision missed = booking.markNoShow(now);
                    if (!(missed instanceof Decision.Changed)) {
                        return missed;
                    }
                    if (booking.isVisit() || disruptions.isDelayed(id) || claims.lacksUnits(id)) {
                        return booking.cancel(now, true);
                    }
                    boolean mayBeInside = !provider.reportsOpenings()
                            && !lockCodes.currentOf(id).isEmpty();
                    return mayBeInside || consequences.startsByItself(booking, now) ? booking.begin(now) : missed;
                }));
    }

    @Bean
    DeadlineHandler bookingSelfStart(ChangeBooking changeBooking, BookingConsequences consequences) {
        return new Handler(
                BookingConsequences.SELF_START,
                (id, now) -> changeBooking.change(
                        id,
                        booking -> consequences.startsByItself(booking, now)
                                ? booking.begin(now)
                                : new Decision.Ignored(booking)));
    }

    @Bean
    DeadlineHandler bookingUnitsBack(EndDelays endDelays) {
        return new Handler(EndDelays.DEADLINE, (resourceId, _) -> endDelays.end(resourceId));
    }

    @Bean
    DeadlineHandler bookingEnd(ChangeBooking changeBooking, Claims claims) {
        return new Handler(
                BookingConsequences.END,
                (id, now) -> changeBooking.change(id, booking -> booking.end(claims.hasUnitsHandedOut(id), now)));
    }

    @Bean
    DeadlineHandler bookingStillOverdue(ReassignUnits reassignUnits) {
        return new Handler(ReassignUnits.LATE, (id, _) -> reassignUnits.reassignIfOverdue(id));
    }

    @Bean
    DeadlineHandler waitingPassed(ManageWaitingList manageWaitingList) {
        return new Handler(ManageWaitingList.PASSED, (id, _) -> manageWaitingList.endPassedEntry(id));
    }

    @Bean
    DeadlineHandler bookingDeposit(SettleDeposit settleDeposit) {
        return new Handler(BookingConsequences.DEPOSIT, (id, _) -> settleDeposit.release(id));
    }
}
