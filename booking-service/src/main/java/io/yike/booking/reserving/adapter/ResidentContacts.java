package io.yike.booking.reserving.adapter;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.booking.BookingSettings;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ResidentUsage;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.contracts.booking.model.BookingContactJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.mandates.AgentAuditLog;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// Reads a resident's verified phone number and email address from identity-service, for staff who handle a booking.
/// This service stores neither, and audit-logs each read.
@Component
class ResidentContacts {

    private static final String IDENTITY = "identity-service";

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Person(@Nullable String phone, @Nullable String email) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Reach(List<Person> people) {}

    interface ReachClient {

        @GetExchange("/v1/reach")
        @Nullable Reach reach(@RequestParam("party") String party);
    }

    private final ReachClient identity;
    private final Bookings bookings;
    private final AgentAuditLog auditLog;
    private final BookingSettings settings;
    private final Clock clock;
    private final ResidentUsage usage;

    ResidentContacts(
            ServiceClients clients,
            Bookings bookings,
            AgentAuditLog auditLog,
            BookingSettings settings,
            Clock clock,
            ResidentUsage usage) {
        this.identity = clients.create(ReachClient.class, IDENTITY);
        this.bookings = bookings;
        this.auditLog = auditLog;
        this.settings = settings;
        this.clock = clock;
        this.usage = usage;
    }

    /// Returns the details, or throws a problem if the booking gives no reason to reach its resident.
    /// A keeper can book in anyone's name, so such a booking alone shows a keeper nothing.
    BookingContactJson read(Booking booking, Caller reader) {
        if (booking.state() instanceof BookingState.Held || booking.state() instanceof BookingState.Expired) {
            throw BookingProblems.refused(StateRefusal.BOOKING_NOT_CONFIRMED);
        }
        if (booking.state() instanceof BookingState.Ended
                && clock.instant().isAfter(bookings.lastUsedAt(booking.id()).plus(settings.depositFor()))) {
            throw BookingProblems.refused(StateRefusal.BOOKING_ENDED);
        }
        if (!reader.has(Role.OPERATOR)
                && !usage.hasOwnBooking(booking, clock.instant().minus(settings.depositFor()))) {
            return new BookingContactJson();
        }
        List<Person> people = people(booking.residentId());
        auditLog.record(reader.subject(), List.of(booking.residentId()));
        return new BookingContactJson()
                .phone(people.stream()
                        .flatMap(person -> Stream.ofNullable(person.phone()))
                        .findFirst()
                        .orElse(null))
                .email(people.stream()
                        .flatMap(person -> Stream.ofNullable(person.email()))
                        .findFirst()
                        .orElse(null));
    }

    private List<Person> people(UUID residentId) {
        try {
            Reach reach = identity.reach("resident:" + residentId);
            return reach == null ? List.of() : reach.people();
        } catch (HttpClientErrorException refused) {
            throw new ServiceUnavailable(IDENTITY, refused);
        }
    }
}
