package io.yike.recycling.setup;

import io.yike.kit.holidays.CityHolidays;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.Crews;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.credit.Prices;
import io.yike.recycling.pickups.Catalogue;
import io.yike.recycling.pickups.Slots;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.Slot;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Material;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Derives the setup status from what is stored, so that the status cannot go stale.
@Component
class CheckSetup {

    private final CityHolidays holidays;
    private final Crews crews;
    private final Catalogue catalogue;
    private final Slots slots;
    private final Points points;
    private final Prices prices;
    private final RecyclingSettings settings;
    private final Clock clock;

    CheckSetup(
            CityHolidays holidays,
            Crews crews,
            Catalogue catalogue,
            Slots slots,
            Points points,
            Prices prices,
            RecyclingSettings settings,
            Clock clock) {
        this.holidays = holidays;
        this.crews = crews;
        this.catalogue = catalogue;
        this.slots = slots;
        this.points = points;
        this.prices = prices;
        this.settings = settings;
        this.clock = clock;
    }

    SetupStatus check() {
        Instant now = clock.instant();
        List<Crew> pickupCrews =
                crews.listCrews().stream().filter(Crew::doesPickups).toList();
        Set<LocalDate> daysOff = holidays.dates();
        List<CatalogueItem> items = catalogue.list();
        List<String> itemsWithoutCrew = items.stream()
                .filter(item -> pickupCrews.stream().noneMatch(crew -> crew.canCarry(item)))
                .map(CatalogueItem::code)
                .toList();
        List<Slot> freeSlots = slots.listFreeAfter(now.plus(settings.pickups().lead()), Slots.MAX_LISTED);
        List<Material> materialsWithDevice = points.listMaterialsWithDevice();
        Set<Material> pricedMaterials = prices.listPricedMaterials(now);
        // A step is compared with a related step (such as slots with crews) only once that step is done, so
        // operators can set up in any order.
        List<SetupStep> missing = Stream.of(SetupStep.values())
                .filter(step -> switch (step) {
                    case PLANT -> crews.listPlants().isEmpty();
                    case CREW -> items.isEmpty() ? pickupCrews.isEmpty() : itemsWithoutCrew.size() == items.size();
                    case ITEM -> items.isEmpty();
                    case SLOT ->
                        freeSlots.stream()
                                .noneMatch(slot -> pickupCrews.isEmpty() || isStaffed(slot, pickupCrews, daysOff));
                    case POINT -> !points.hasActive();
                    case DEVICE -> materialsWithDevice.isEmpty();
                    case PRICE ->
                        materialsWithDevice.isEmpty()
                                ? pricedMaterials.isEmpty()
                                : Collections.disjoint(materialsWithDevice, pricedMaterials);
                })
                .toList();
        return new SetupStatus(
                missing,
                itemsWithoutCrew,
                slots.listAfter(now, Slots.MAX_LISTED).stream()
                        .filter(slot -> !isStaffed(slot, pickupCrews, daysOff))
                        .map(Slot::id)
                        .toList());
    }

    private boolean isStaffed(Slot slot, List<Crew> pickupCrews, Set<LocalDate> daysOff) {
        return pickupCrews.stream()
                .anyMatch(crew -> crew.worksDuring(slot.start(), slot.end(), settings.zone(), daysOff));
    }
}
