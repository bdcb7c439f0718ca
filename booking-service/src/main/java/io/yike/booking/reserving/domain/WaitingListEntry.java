package io.yike.booking.reserving.domain;

import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A resident's entry on the waiting list for a resource and a time. The oldest entry gets the first offer.
///
/// @param residentName the name that the keeper sees on the offered booking; null if none was given
/// @param sign the stall's sign for the offered booking; null for none
public record WaitingListEntry(
        UUID id,
        UUID facilityId,
        UUID resourceId,
        UUID residentId,
        @Nullable String residentName,
        Span span,
        int quantity,
        int people,
        @Nullable String sign,
        WaitingState state,
        Instant createdAt) {

    /// Returns the entry after it was offered a held booking, which the resident may confirm.
    public WaitingListEntry offered(UUID bookingId) {
        return with(new WaitingState.Offered(bookingId));
    }

    /// Returns the entry after the resident has confirmed the offer.
    public WaitingListEntry accepted() {
        return state instanceof WaitingState.Offered(UUID bookingId)
                ? with(new WaitingState.Accepted(bookingId))
                : this;
    }

    /// Returns the entry after its offer has ended unconfirmed.
    public WaitingListEntry offerExpired() {
        return state instanceof WaitingState.Offered(UUID bookingId)
                ? with(new WaitingState.OfferExpired(bookingId))
                : this;
    }

    /// Returns the entry after its wanted time has started or was closed.
    public WaitingListEntry passed() {
        return state instanceof WaitingState.Waiting ? with(new WaitingState.Passed()) : this;
    }

    /// Returns the entry after the resident has left the waiting list.
    public WaitingListEntry left() {
        return state instanceof WaitingState.Waiting ? with(new WaitingState.Left()) : this;
    }

    private WaitingListEntry with(WaitingState next) {
        return new WaitingListEntry(
                id, facilityId, resourceId, residentId, residentName, span, quantity, people, sign, next, createdAt);
    }
}
