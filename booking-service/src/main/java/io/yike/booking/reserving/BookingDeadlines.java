package io.yike.booking.reserving;

import io.yike.booking.locking.LockCodes;
import io.yike.booking.locking.LockProvider;
import io.yike.booking.reserving.domain.Decision;
import io.yike.kit.deadline.DeadlineHandler;
import java.time.Instant;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What ends by itself.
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

    /// What somebody else has not brought back could not begin: then the house gives it up, and keeps nothing.
    /// Behind a lock that does not report its openings, the resident may be inside, so the booking begins.
    @Bean
    DeadlineHandler bookingNoShow(
            ChangeBooking changeBooking, Bookings bookings, LockProvider provider, LockCodes lockCodes) {
        return new Handler(
                BookingConsequences.NO_SHOW,
                (id, now) -> changeBooking.change(id, booking -> {
                    Decision missed = booking.miss(now);
                    if (!(missed instanceof Decision.Changed)) {
                        return missed;
                    }
                    if (bookings.isDelayed(id)) {
                        return booking.cancel(now, true);
                    }
                    return provider.reportsOpenings() || lockCodes.present(id).isEmpty() ? missed : booking.begin(now);
                }));
    }

    @Bean
    DeadlineHandler bookingEnd(ChangeBooking changeBooking, Claims claims) {
        return new Handler(
                BookingConsequences.END,
                (id, now) -> changeBooking.change(id, booking -> booking.end(claims.isOut(id), now)));
    }

    @Bean
    DeadlineHandler bookingLate(ReassignUnits makeWay) {
        return new Handler(ReassignUnits.LATE, (id, _) -> makeWay.stillLate(id));
    }

    @Bean
    DeadlineHandler waitingPassed(WaitInLine waitInLine) {
        return new Handler(WaitInLine.PASSED, (id, _) -> waitInLine.pass(id));
    }

    @Bean
    DeadlineHandler bookingDeposit(SettleDeposit settleDeposit) {
        return new Handler(BookingConsequences.DEPOSIT, (id, _) -> settleDeposit.letGo(id));
    }
}
