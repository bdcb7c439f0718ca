package io.yike.recycling.collecting;

import io.yike.kit.holidays.CityHolidays;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.pickups.PickupCoverage;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.pickups.domain.Slot;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/// Checks whether some crew can serve a pickup at all. The routes of its day are planned only on that day.
@Component
public class CrewCoverage implements PickupCoverage {

    private final CityHolidays holidays;
    private final Clock clock;
    private final Crews crews;
    private final Pickups pickups;
    private final RecyclingSettings settings;

    CrewCoverage(CityHolidays holidays, Clock clock, Crews crews, Pickups pickups, RecyclingSettings settings) {
        this.holidays = holidays;
        this.clock = clock;
        this.crews = crews;
        this.pickups = pickups;
        this.settings = settings;
    }

    @Override
    public Optional<PickupRefusal> refusal(Pickup pickup, Instant start, Instant end) {
        return refusal(crews.listCrews(), PickupNeeds.of(pickup), onDuty(start, end, holidays.dates()));
    }

    @Override
    public Optional<PickupRefusal> refusalAtAnyTime(PickupNeeds needs) {
        return refusal(crews.listCrews(), needs, _ -> true);
    }

    @Override
    public Function<PickupNeeds, Predicate<Slot>> servedSlots() {
        List<Crew> all = crews.listCrews();
        Set<LocalDate> daysOff = holidays.dates();
        return needs -> slot ->
                refusal(all, needs, onDuty(slot.start(), slot.end(), daysOff)).isEmpty();
    }

    private Predicate<Crew> onDuty(Instant start, Instant end, Set<LocalDate> daysOff) {
        return crew -> crew.worksDuring(start, end, settings.zone(), daysOff) && !hasEnded(crew, start, end);
    }

    /// Whether the crew has already ended the only shift that it has in the period.
    private boolean hasEnded(Crew crew, Instant start, Instant end) {
        LocalDate day = crew.day(start, settings.zone());
        return !day.isAfter(crew.day(clock.instant(), settings.zone()))
                && crews.shift(crew.id(), day) == Crew.Shift.ENDED
                && !new CityDay(day.plusDays(1), settings.zone())
                        .at(crew.shift().opensMinute() * 60L)
                        .isBefore(end);
    }

    /// Lists the booked pickups that this crew can serve and no other can, soonest first.
    public List<Pickup> dependingOn(Crew crew) {
        List<Crew> others = crews.listCrews().stream()
                .filter(other -> !other.id().equals(crew.id()))
                .toList();
        Set<LocalDate> daysOff = holidays.dates();
        return pickups.listAwaitingCrew().stream()
                .filter(pickup -> serves(List.of(crew), pickup, daysOff) && !serves(others, pickup, daysOff))
                .toList();
    }

    private boolean serves(List<Crew> candidates, Pickup pickup, Set<LocalDate> daysOff) {
        return refusal(
                        candidates,
                        PickupNeeds.of(pickup),
                        crew -> pickup.state() instanceof PickupState.Missed
                                || crew.worksDuring(pickup.start(), pickup.end(), settings.zone(), daysOff))
                .isEmpty();
    }

    /// Names the first condition that leaves no crew.
    private Optional<PickupRefusal> refusal(List<Crew> candidates, PickupNeeds needs, Predicate<Crew> isOnDuty) {
        Coordinate place = needs.place();
        List<Crew> skilled =
                candidates.stream().filter(crew -> crew.hasSkillsFor(needs)).toList();
        if (skilled.isEmpty()) {
            return Optional.of(PickupRefusal.NO_CREW_FOR_ITEMS);
        }
        List<Crew> near = skilled.stream()
                .filter(crew -> place == null
                        || crew.depot().metresTo(place) <= settings.collecting().reachKilometres() * 1000.0)
                .toList();
        if (near.isEmpty()) {
            return Optional.of(PickupRefusal.PLACE_OUT_OF_REACH);
        }
        List<Crew> large = near.stream().filter(crew -> crew.hasRoomFor(needs)).toList();
        if (large.isEmpty()) {
            return Optional.of(PickupRefusal.PICKUP_TOO_LARGE);
        }
        return large.stream().anyMatch(isOnDuty) ? Optional.empty() : Optional.of(PickupRefusal.NO_CREW_IN_SLOT);
    }
}
