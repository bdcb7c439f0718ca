package io.yike.booking.facilities.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.OpeningHours;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A place with shared rooms or items, and its opening hours.
///
/// @param secondAddress the address in a second language
/// @param phone the public number at which residents reach the keeper, in E.164
/// @param lat the latitude in WGS 84
/// @param zone the time zone of all its hours and rules
/// @param occasions the keeper's reason for a date's special hours, if any
/// @param loanDefaults the terms that new tools copy; null for none
/// @param retired whether the facility no longer takes bookings or dispenses medicine
/// @param version increases with each edit
public record Facility(
        UUID id,
        BilingualName names,
        @Nullable String address,
        @Nullable String secondAddress,
        @Nullable String phone,
        double lat,
        double lng,
        ZoneId zone,
        OpeningHours hours,
        Map<LocalDate, String> occasions,
        FairLimits limits,
        @Nullable LoanTerms loanDefaults,
        boolean retired,
        int version,
        Instant createdAt)
        implements Named {

    public Facility {
        occasions = Map.copyOf(occasions);
    }
}
