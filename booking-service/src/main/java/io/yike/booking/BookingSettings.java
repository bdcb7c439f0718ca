package io.yike.booking;

import io.yike.booking.facilities.domain.OverdueTerms;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// The service's settings, `yike.booking.*`. The defaults are in application.yaml.
///
/// @param holdFor How long a held booking waits for its confirmation.
/// @param offerFor How long a resident on the waiting list has to accept an offer.
/// @param codeBefore How long before a booking starts its access code works.
/// @param handOutBefore How long before its start a booking can be handed out as it is. An earlier hand-out moves
///     its start.
/// @param overdueFor How far ahead an overdue unit is at least treated as unavailable, and how often the next bookings
///     are checked.
/// @param overdueGrace How far ahead an overdue tool cannot be booked.
/// @param overdueWarning How long before a booking its resident and the keeper are warned that its tool is still out.
///     Applies once the tool is later than `overdue-for`.
/// @param nextFree Number of free times suggested when a booking is refused.
/// @param nextFreeWithin How far ahead free times are searched when a booking is refused.
/// @param currency ISO 4217 currency of all prices.
/// @param depositFor How long after a booking its keeper may claim part of the deposit. Then the deposit is
///     released.
/// @param refundsWithin How long after a booking its keeper can refund it. Operators have no limit.
/// @param keepsHandOvers Retention period of the notes and photos of a hand-over.
/// @param keepsVisits Retention period of a visit's address, phone number and note, from the end of its booking.
/// @param wrongCodes Number of wrong access codes that causes a lockout.
/// @param wrongCodesWithin Period over which wrong access codes are counted, and length of the lockout.
@Validated
@ConfigurationProperties("yike.booking")
public record BookingSettings(
        @NotNull Duration holdFor,
        @NotNull Duration offerFor,
        @NotNull Duration codeBefore,
        @NotNull Duration handOutBefore,
        @NotNull Duration overdueFor,
        @NotNull Duration overdueGrace,
        @NotNull Duration overdueWarning,
        @Min(1) int nextFree,
        @NotNull Duration nextFreeWithin,
        @NotNull @Pattern(regexp = "[A-Z]{3}") String currency,
        @NotNull Duration depositFor,
        @NotNull Duration refundsWithin,
        @NotNull Duration keepsHandOvers,
        @NotNull Duration keepsVisits,
        @Min(1) int wrongCodes,
        @NotNull Duration wrongCodesWithin) {

    public OverdueTerms overdueTerms() {
        return new OverdueTerms(overdueFor, overdueGrace, overdueWarning);
    }
}
