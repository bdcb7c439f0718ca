package io.yike.booking.reserving;

import io.yike.booking.keeping.Resources;
import io.yike.booking.reserving.domain.Booking;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Whether a keeper has to approve of a booking, and until when.
@Component
class Approvals {

    /// A sign becomes public, so the keeper decides about it even if the resources need no approval.
    private static final Duration FOR_A_SIGN = Duration.ofDays(2);

    private final Resources resources;
    private final Clock clock;

    Approvals(Resources resources, Clock clock) {
        this.resources = resources;
        this.clock = clock;
    }

    /// Until when the keeper decides about this booking at that time: within the shortest time that one of its
    /// resources gives them, and before it begins, or would have at its present time. Empty if nobody is asked.
    Optional<Instant> decideBy(Booking booking, Span at) {
        Instant now = clock.instant();
        return booking.lines().stream()
                .flatMap(line -> resources.find(line.resourceId()).stream())
                .flatMap(
                        resource -> Stream.ofNullable(resource.profile().rules().approval()))
                .min(Comparator.<Duration>naturalOrder())
                .or(() -> booking.sign() == null ? Optional.empty() : Optional.of(FOR_A_SIGN))
                .map(now::plus)
                .map(until -> Stream.concat(booking.findPresent().stream(), Stream.of(at))
                        .map(Span::start)
                        .reduce(until, (one, other) -> one.isBefore(other) ? one : other));
    }
}
