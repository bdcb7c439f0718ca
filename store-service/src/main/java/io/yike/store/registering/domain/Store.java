package io.yike.store.registering.domain;

import io.yike.kit.time.OpeningHours;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// A registered store.
///
/// @param version grows with each edit of the profile; the store's ETag
public record Store(UUID id, Profile profile, Availability availability, long version, Instant registeredAt) {

    /// Whether the store is neither suspended nor retired.
    public boolean isActive() {
        return availability.standing() == Standing.ACTIVE;
    }

    public boolean isRetired() {
        return availability.standing() == Standing.RETIRED;
    }

    /// Whether the time is within the opening hours, regardless of the store's availability.
    public boolean isWithinHoursAt(Instant instant) {
        return profile.hours().isOpenAt(instant, profile.zone());
    }

    /// Returns the end of the trading day: midnight, or the closing time if that is in the six hours after midnight.
    public Instant endOfDay(Instant now) {
        LocalDate today = LocalDate.ofInstant(now, profile.zone());
        Instant ofYesterday = endOfNight(today);
        return ofYesterday.isAfter(now) ? ofYesterday : endOfNight(today.plusDays(1));
    }

    private Instant endOfNight(LocalDate day) {
        Instant midnight = day.atStartOfDay(profile.zone()).toInstant();
        Instant morning = midnight.plus(Duration.ofHours(6));
        return Stream.iterate(midnight, at -> !at.isAfter(morning), at -> at.plus(Duration.ofMinutes(15)))
                .filter(at -> !isWithinHoursAt(at))
                .findFirst()
                .orElse(midnight);
    }

    /// Whether the store has the capability, and the time is within both the capability's and the store's hours.
    public boolean offersAt(Capability capability, Instant instant) {
        Optional<OpeningHours> capabilityHours = profile.capabilities().get(capability);
        return capabilityHours != null
                && isWithinHoursAt(instant)
                && capabilityHours
                        .map(hours -> hours.isOpenAt(instant, profile.zone()))
                        .orElse(true);
    }

    public boolean isLicensedAt(Licence licence, Instant instant) {
        Profile.HeldLicence heldLicence = profile.licences().get(licence);
        return heldLicence != null
                && !(profile.unattended() && licence.needsStaff())
                && heldLicence.isValidOn(instant.atZone(profile.zone()).toLocalDate());
    }

    /// Whether the store is within its opening hours and neither paused nor closed.
    public boolean isOpenAt(Instant instant) {
        return !availability.stateAt(instant).withdrawsOffers() && isWithinHoursAt(instant);
    }

    /// Like [#isOpenAt], but also false for an unattended store whose heartbeat has expired.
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
        Availability.State declaredState = availability.stateAt(now);
        return !declaredState.withdrawsOffers() && lacksHeartbeat(now) ? Availability.State.PAUSED : declaredState;
    }

    public Store with(Profile changed) {
        return new Store(id, changed, availability, version, registeredAt);
    }

    public Store with(Availability changed) {
        return new Store(id, profile, changed, version, registeredAt);
    }
}
