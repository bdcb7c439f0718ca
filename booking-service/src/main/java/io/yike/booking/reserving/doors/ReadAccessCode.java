package io.yike.booking.reserving.doors;

import io.yike.booking.reserving.AccessCodes;
import io.yike.booking.reserving.AccessCodes.AccessCode;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.mandates.MandateEndListener;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reads a booking's access code, and replaces codes when a mandate ends.
@Component
public class ReadAccessCode implements MandateEndListener {

    private static final String AGENT = "agent:";

    private final Bookings bookings;
    private final AccessCodes codes;
    private final BookingConsequences consequences;

    ReadAccessCode(Bookings bookings, AccessCodes codes, BookingConsequences consequences) {
        this.bookings = bookings;
        this.codes = codes;
        this.consequences = consequences;
    }

    /// Returns the code of a booking that is confirmed or in use, and empty otherwise. A code that cannot be
    /// decrypted, as after a key change, is replaced.
    @Transactional
    public Optional<AccessCode> read(UUID bookingId) {
        Optional<AccessCode> code = codes.find(bookingId);
        if (code.isPresent()) {
            return code;
        }
        issue(bookingId);
        return codes.find(bookingId);
    }

    /// Replaces the resident's access codes when an agent's mandate ends. Agents can read these codes; platforms
    /// cannot.
    @Override
    public void mandateEnded(String holder, UUID residentId) {
        if (holder.startsWith(AGENT)) {
            bookings.idsWithAccessCode(residentId).forEach(this::issue);
        }
    }

    private void issue(UUID bookingId) {
        bookings.findLocked(bookingId)
                .filter(booking -> booking.state() instanceof BookingState.Confirmed
                        || booking.state() instanceof BookingState.InUse)
                .ifPresent(consequences::issueCode);
    }
}
