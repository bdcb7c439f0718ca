package io.yike.store.registering.domain;

import io.yike.kit.time.OpeningHours;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// A store as registered.
///
/// @param version grows with each edit of the profile; its ETag
public record Store(UUID id, Profile profile, Availability availability, long version, Instant registeredAt) {

    /// By its hours alone.
    public boolean keepsHoursAt(Instant instant) {
        return profile.hours().isOpenAt(instant, profile.zone());
    }

    /// Offers the capability and is within its hours, and the store's.
    public boolean offersAt(Capability capability, Instant instant) {
        Optional<OpeningHours> own = profile.capabilities().get(capability);
        return own != null
                && keepsHoursAt(instant)
                && own.map(hours -> hours.isOpenAt(instant, profile.zone())).orElse(true);
    }

    public boolean isLicensedAt(Licence licence, Instant instant) {
        Profile.HeldLicence held = profile.licences().get(licence);
        return held != null
                && !(profile.unattended() && licence.needsStaff())
                && held.isValidOn(instant.atZone(profile.zone()).toLocalDate());
    }

    /// Within its hours and neither paused nor closed.
    public boolean isOpenAt(Instant instant) {
        return !availability.stateAt(instant).withdrawsOffers() && keepsHoursAt(instant);
    }

    /// Like [#isOpenAt], but also false without a heartbeat, which is known only for the present.
    public boolean isOpenNow(Instant now) {
        return isOpenAt(now) && !lacksHeartbeat(now);
    }

    /// Whether the store is unattended and its last heartbeat has expired.
    public boolean lacksHeartbeat(Instant now) {
        Instant pausedAfter = availability.pausedAfter();
        return profile.unattended() && (pausedAfter == null || !now.isBefore(pausedAfter));
    }

    /// Returns the state that the store has set, or `PAUSED` if it would take orders but lacks a heartbeat.
    public Availability.State stateAt(Instant now) {
        Availability.State set = availability.stateAt(now);
        return !set.withdrawsOffers() && lacksHeartbeat(now) ? Availability.State.PAUSED : set;
    }
}
