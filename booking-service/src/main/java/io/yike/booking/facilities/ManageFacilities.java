package io.yike.booking.facilities;

import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.FairLimits;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.kit.holidays.CityHolidays;
import io.yike.kit.id.Ids;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.OpeningHours;
import io.yike.travel.Coordinate;
import io.yike.travel.Premises;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Creates and edits facilities. An edit changes existing bookings only if it closes their time, moves or
/// retires the facility, or ends the membership that they need.
@Component
public class ManageFacilities {

    private final Facilities facilities;
    private final WaitingListOffers waitingListOffers;
    private final Closures closures;
    private final CityHolidays holidays;
    private final Ids ids;
    private final Clock clock;
    private final Resources resources;
    private final Relocations relocations;

    ManageFacilities(
            Facilities facilities,
            WaitingListOffers waitingListOffers,
            Closures closures,
            CityHolidays holidays,
            Ids ids,
            Clock clock,
            Resources resources,
            Relocations relocations) {
        this.relocations = relocations;
        this.facilities = facilities;
        this.waitingListOffers = waitingListOffers;
        this.closures = closures;
        this.holidays = holidays;
        this.ids = ids;
        this.clock = clock;
        this.resources = resources;
    }

    /// The fields of a facility that its keeper can edit.
    public record Profile(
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
            boolean retired)
            implements Named {

        Facility of(Facility previous, int version) {
            return new Facility(
                    previous.id(),
                    names,
                    address,
                    secondAddress,
                    phone,
                    lat,
                    lng,
                    zone,
                    hours,
                    occasions,
                    limits,
                    loanDefaults,
                    retired,
                    version,
                    previous.createdAt());
        }
    }

    @Transactional
    public Facility create(Profile profile) {
        Facility facility = new Facility(
                ids.next(),
                profile.names(),
                profile.address(),
                profile.secondAddress(),
                profile.phone(),
                profile.lat(),
                profile.lng(),
                profile.zone(),
                profile.hours(),
                profile.occasions(),
                profile.limits(),
                profile.loanDefaults(),
                profile.retired(),
                1,
                clock.instant());
        holidays.lockDates();
        facilities.add(facility);
        facilities.copyHolidays(facility.id());
        return facilities.find(facility.id()).orElseThrow();
    }

    /// Saves an edit, and offers any time that it frees to the waiting list. Returns empty if a concurrent edit has
    /// changed the version.
    ///
    /// @param cancelsAtMost see [Closures#save]
    @Transactional
    public Optional<Facility> edit(Facility previous, Profile profile, int cancelsAtMost) {
        Facility edited = profile.of(previous, previous.version() + 1);
        boolean hasMoved = premises(edited).isElsewhereThan(premises(previous));
        boolean isSaved;
        if (!hasMoved
                && edited.hours().equals(previous.hours())
                && edited.zone().equals(previous.zone())
                && edited.retired() == previous.retired()) {
            waitingListOffers.lockForOffers(previous.id());
            isSaved = facilities.save(edited);
        } else {
            isSaved = closures.save(previous.id(), cancelsAtMost, () -> facilities.save(edited));
        }
        if (!isSaved) {
            return Optional.empty();
        }
        if (hasMoved) {
            relocations.announce(previous.id());
        }
        waitingListOffers.offerFreeTimes(previous.id());
        return Optional.of(edited);
    }

    private static Premises premises(Facility facility) {
        return new Premises(new Coordinate(facility.lat(), facility.lng()), facility.address());
    }

    /// Like [#edit], and gives all the facility's tools its loan defaults.
    @Transactional
    public Optional<Facility> editWithTools(Facility previous, Profile profile, int cancelsAtMost) {
        Optional<Facility> edited = edit(previous, profile, cancelsAtMost);
        edited.ifPresent(facility -> resources.setLoanTerms(facility.id(), facility.loanDefaults()));
        return edited;
    }

    /// Sets a resident's groups, and cancels the bookings that needed a removed one.
    ///
    /// @param cancelsAtMost see [Closures#save]
    @Transactional
    public void setGroups(UUID facilityId, UUID residentId, Set<String> groups, int cancelsAtMost) {
        Runnable save = () -> facilities.setGroups(facilityId, residentId, groups);
        if (groups.containsAll(facilities.groupsOf(facilityId, residentId))) {
            save.run();
        } else {
            closures.saveGroups(facilityId, residentId, cancelsAtMost, save);
        }
    }
}
