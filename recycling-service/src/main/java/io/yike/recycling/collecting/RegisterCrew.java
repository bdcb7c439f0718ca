package io.yike.recycling.collecting;

import io.yike.kit.id.Ids;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.Opening;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Skill;
import io.yike.recycling.pickups.CancelPickup;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.wire.Wire;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Registers, edits and retires crews and plants.
@Component
public class RegisterCrew {

    /// The maximum length of a shift that ends on the next day. A longer one is treated as a typing error.
    private static final int MAX_NIGHT_SHIFT_MINUTES = 16 * 60;

    private final Crews crews;
    private final Stops stops;
    private final Jobs jobs;
    private final CrewCoverage coverage;
    private final CancelPickup cancelPickup;
    private final RecyclingSettings settings;
    private final Ids ids;
    private final Clock clock;

    RegisterCrew(
            Crews crews,
            Stops stops,
            Jobs jobs,
            CrewCoverage coverage,
            CancelPickup cancelPickup,
            RecyclingSettings settings,
            Ids ids,
            Clock clock) {
        this.crews = crews;
        this.stops = stops;
        this.jobs = jobs;
        this.coverage = coverage;
        this.cancelPickup = cancelPickup;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// The requested settings of a crew.
    ///
    /// @param breakStart the minute of the day; a time before the shift's start means the next day
    /// @param breakMinutes 0 for no break
    public record CrewDefinition(
            BilingualName names,
            Coordinate depot,
            UUID plantId,
            Opening shift,
            int breakStart,
            int breakMinutes,
            int maxKilograms,
            int maxLitres,
            Set<Material> materials,
            Map<String, Material> materialCodes,
            Set<Skill> skills,
            Set<DayOfWeek> weekdays,
            boolean worksOnHolidays)
            implements Named {

        public CrewDefinition {
            breakStart = breakMinutes == 0 || breakStart >= shift.opensMinute()
                    ? breakStart
                    : breakStart + Opening.MINUTES_PER_DAY;
            materials = Set.copyOf(materials);
            skills = Set.copyOf(skills);
        }
    }

    /// The result of the request.
    public sealed interface Answer {
        record Registered(Crew crew) implements Answer {}

        record Denied(CrewFault reason) implements Answer {}
    }

    /// The reasons for refusing to register, edit or retire a crew.
    public enum CrewFault {
        SHIFT_ENDS_FIRST,
        BREAK_OUTSIDE_SHIFT,
        PLANT_UNKNOWN,
        NOTHING_LOADED,
        /// Another request has edited the crew since the caller read it.
        STALE,
        SHIFT_UNDER_WAY,
        CREW_LOADED
    }

    @Transactional
    public Answer register(CrewDefinition definition) {
        return refusal(definition).<Answer>map(Answer.Denied::new).orElseGet(() -> {
            Crew crew = crew(ids.next(), definition, clock.instant(), 1);
            crews.add(crew);
            return new Answer.Registered(crew);
        });
    }

    /// Edits a crew, and has its routes reconsidered.
    ///
    /// @param before the version that the caller has read
    @Transactional
    public Answer edit(Crew before, CrewDefinition definition) {
        Optional<CrewFault> refusal = refusal(definition);
        if (refusal.isPresent()) {
            return new Answer.Denied(refusal.get());
        }
        if (!crews.edit(crew(before.id(), definition, before.registeredAt(), before.version()))) {
            return new Answer.Denied(CrewFault.STALE);
        }
        Crew after = crews.findCrew(before.id()).orElseThrow();
        if (!after.weekdays().equals(before.weekdays())
                || after.worksOnHolidays() != before.worksOnHolidays()
                || !after.materialCodes().equals(before.materialCodes())) {
            stops.dropPlannedOfCrew(before.id());
        }
        jobs.reconsider();
        return new Answer.Registered(after);
    }

    /// Retires a crew, and cancels the pickups that no other crew can serve. Retiring it again has no effect.
    @Transactional
    public Answer retire(UUID crewId, int cancelsAtMost, Actor actor) {
        Crew crew = crews.findCrewLocked(crewId).orElseThrow();
        Instant now = clock.instant();
        if (crews.shift(crewId, crew.day(now, settings.zone())) == Crew.Shift.STARTED) {
            return new Answer.Denied(CrewFault.SHIFT_UNDER_WAY);
        }
        if (!crews.loaded(crewId).isEmpty()) {
            return new Answer.Denied(CrewFault.CREW_LOADED);
        }
        stops.dropPlannedOfCrew(crewId);
        if (crew.retiredAt() == null) {
            List<UUID> dependents =
                    coverage.dependingOn(crew).stream().map(Pickup::id).toList();
            Wire.requireCancelsAtMost(cancelsAtMost, dependents);
            dependents.forEach(pickupId -> cancelPickup.cancel(pickupId, null, actor, null));
        }
        jobs.reconsider();
        crews.retireCrew(crewId, now);
        return new Answer.Registered(crews.findCrew(crewId).orElseThrow());
    }

    private Optional<CrewFault> refusal(CrewDefinition definition) {
        Opening shift = definition.shift();
        if (shift.endMinute() > Opening.MINUTES_PER_DAY
                && shift.endMinute() - shift.opensMinute() > MAX_NIGHT_SHIFT_MINUTES) {
            return Optional.of(CrewFault.SHIFT_ENDS_FIRST);
        }
        if (definition.breakMinutes() > 0 && definition.breakStart() + definition.breakMinutes() > shift.endMinute()) {
            return Optional.of(CrewFault.BREAK_OUTSIDE_SHIFT);
        }
        if (definition.materials().isEmpty()
                && !definition.skills().contains(Skill.BULKY)
                && !definition.skills().contains(Skill.APPLIANCE)) {
            return Optional.of(CrewFault.NOTHING_LOADED);
        }
        return crews.findPlant(definition.plantId())
                        .filter(plant -> plant.retiredAt() == null)
                        .isEmpty()
                ? Optional.of(CrewFault.PLANT_UNKNOWN)
                : Optional.empty();
    }

    private static Crew crew(UUID crewId, CrewDefinition definition, Instant registeredAt, int version) {
        return new Crew(
                crewId,
                definition.names(),
                definition.depot(),
                definition.plantId(),
                definition.shift(),
                definition.breakStart(),
                definition.breakMinutes(),
                definition.maxKilograms(),
                definition.maxLitres(),
                definition.materials(),
                definition.materialCodes(),
                definition.skills(),
                definition.weekdays(),
                definition.worksOnHolidays(),
                registeredAt,
                version,
                null);
    }

    @Transactional
    public Plant registerPlant(BilingualName names, Coordinate place) {
        Plant plant = new Plant(ids.next(), names, place, clock.instant(), 1, null);
        crews.add(plant);
        return plant;
    }

    /// Edits a plant. Returns empty if another request has edited it since the caller read it.
    @Transactional
    public Optional<Plant> editPlant(Plant before, BilingualName names, Coordinate place) {
        return crews.edit(new Plant(before.id(), names, place, before.registeredAt(), before.version(), null))
                ? crews.findPlant(before.id())
                : Optional.empty();
    }

    /// Retires a plant. Returns empty if an active crew still unloads there.
    @Transactional
    public Optional<Plant> retirePlant(UUID plantId) {
        return crews.retirePlant(plantId, clock.instant()) ? crews.findPlant(plantId) : Optional.empty();
    }
}
