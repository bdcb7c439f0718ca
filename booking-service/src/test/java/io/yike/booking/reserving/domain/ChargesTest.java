package io.yike.booking.reserving.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.booking.facilities.domain.Pricing;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChargesTest {

    private static final Instant START = Instant.parse("2026-11-26T10:00:00Z");
    private static final Pricing.Use USE =
            new Pricing.Use(LocalDateTime.of(2027, 1, 5, 10, 0), Duration.ofMinutes(90), Set.of());

    private static Money yuan(long amount) {
        return new Money(amount, "CNY");
    }

    private static Pricing pricing(long perBooking, long perHour, long deposit, Pricing.Refund... refunds) {
        return new Pricing(yuan(perBooking), yuan(perHour), yuan(deposit), List.of(refunds), List.of());
    }

    private static Pricing.Refund refund(int hours, int percent) {
        return new Pricing.Refund(Duration.ofHours(hours), percent);
    }

    private static Charges charges(Charges.PricedLine... lines) {
        return Charges.of(List.of(lines), USE).orElseThrow();
    }

    @Test
    void addsUpHourlyAndFixedFeesOfAllLines() {
        Charges charges = charges(
                new Charges.PricedLine(pricing(500, 333, 0), 1), new Charges.PricedLine(pricing(0, 100, 2000), 2));

        // 333 × 1.5 is 499.5, rounded half up.
        assertThat(charges.fee()).isEqualTo(yuan(500 + 500 + 2 * 150));
        assertThat(charges.deposit()).isEqualTo(yuan(4000));
    }

    @Test
    void asksAtTheCounterForTheRequestedTimeAndTheDeposit() {
        var charges =
                new Charges(yuan(2000), yuan(500), List.of(), yuan(0), yuan(0), 0, new Charges.Change(1000, 1000, 0));

        assertThat(charges.dueAtCounter()).isEqualTo(yuan(3500));
    }

    @Test
    void refundsLessForALaterCancellation() {
        Charges charges = charges(new Charges.PricedLine(pricing(2000, 0, 0, refund(24, 50), refund(48, 100)), 1));

        assertThat(charges.refundAt(START.minus(Duration.ofDays(2)), START)).isEqualTo(yuan(2000));
        assertThat(charges.refundAt(START.minus(Duration.ofDays(2)).plusMillis(1), START))
                .isEqualTo(yuan(1000));
        assertThat(charges.refundAt(START.minus(Duration.ofHours(24)), START)).isEqualTo(yuan(1000));
        assertThat(charges.refundAt(START.minus(Duration.ofHours(23)), START)).isEqualTo(yuan(0));
        assertThat(charges.changesAt(START.minus(Duration.ofHours(30)), START))
                .contains(START.minus(Duration.ofHours(24)));
        assertThat(charges.changesAt(START.minus(Duration.ofHours(3)), START)).isEmpty();
    }

    @Test
    void refundsEachLineByItsOwnTerms() {
        Charges charges = charges(
                new Charges.PricedLine(pricing(2000, 0, 0, refund(24, 50)), 1),
                new Charges.PricedLine(pricing(300, 0, 0), 1));

        assertThat(charges.refundAt(START.minus(Duration.ofHours(30)), START)).isEqualTo(yuan(1000 + 300));
        assertThat(charges.refundAt(START.minus(Duration.ofHours(2)), START)).isEqualTo(yuan(300));
    }

    @Test
    void isEmptyIfAllLinesAreFree() {
        assertThat(Charges.of(List.of(), USE)).isEmpty();
        assertThat(Charges.of(List.of(new Charges.PricedLine(pricing(0, 0, 0), 1)), USE))
                .isEmpty();
    }

    @Test
    void rejectsTiersThatRefundMoreForALaterCancellation() {
        assertThat(pricing(0, 0, 0, refund(48, 50), refund(24, 80)).isConsistent())
                .isFalse();
        assertThat(pricing(0, 0, 0, refund(24, 50), refund(24, 50)).isConsistent())
                .isFalse();
        assertThat(pricing(0, 0, 0, refund(24, 50), refund(48, 50)).isConsistent())
                .isTrue();
    }

    @Test
    void aMoveToALaterTimeDoesNotRaiseTheRefund() {
        Charges charges = charges(new Charges.PricedLine(pricing(2000, 0, 0, refund(24, 50), refund(48, 100)), 1));
        Instant later = START.plus(Duration.ofDays(30));

        Charges half = charges.movedAt(START.minus(Duration.ofHours(30)), START);
        assertThat(half.refundAt(START, later)).isEqualTo(yuan(1000));
        assertThat(half.changesAt(START, later)).contains(later.minus(Duration.ofHours(24)));
        assertThat(half.movedAt(START, later).refundAt(START, later)).isEqualTo(yuan(1000));
        assertThat(charges.movedAt(START.minus(Duration.ofHours(2)), START).refundAt(START, later))
                .isEqualTo(yuan(0));
        assertThat(charges.movedAt(START.minus(Duration.ofDays(3)), START).refundAt(START, later))
                .isEqualTo(yuan(2000));
    }
}
