package io.yike.recycling.pickups.adapter;

import static io.yike.kit.wire.WireValues.time;

import io.yike.contracts.recycling.api.PickupHolidaysApi;
import io.yike.contracts.recycling.model.HolidayPickupJson;
import io.yike.contracts.recycling.model.HolidayPickupsJson;
import io.yike.contracts.recycling.model.PickupHolidaysChoiceJson;
import io.yike.contracts.recycling.model.PickupHolidaysJson;
import io.yike.kit.holidays.CityHolidays;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.recycling.pickups.CancelSlots.Affected;
import io.yike.recycling.pickups.HolidaySlots;
import io.yike.recycling.pickups.domain.Slot;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Set;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupHolidaysController implements PickupHolidaysApi {

    private final HolidaySlots slots;
    private final CityHolidays holidays;
    private final CurrentCaller currentCaller;

    PickupHolidaysController(HolidaySlots slots, CityHolidays holidays, CurrentCaller currentCaller) {
        this.slots = slots;
        this.holidays = holidays;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<PickupHolidaysJson> getPickupHolidays() {
        currentCaller.get().require(Role.OPERATOR);
        boolean areFollowed = slots.areFollowed();
        return ResponseEntity.ok(new PickupHolidaysJson(
                areFollowed, areFollowed ? 0 : slots.preview(holidays.dates()).size()));
    }

    @Override
    public ResponseEntity<PickupHolidaysJson> setPickupHolidays(PickupHolidaysChoiceJson choice) {
        currentCaller.get().require(Role.OPERATOR);
        slots.follow(choice.getFollowsHolidays(), Objects.requireNonNullElse(choice.getCancelsAtMost(), 0));
        return getPickupHolidays();
    }

    @Override
    public ResponseEntity<HolidayPickupsJson> listHolidayPickups(String dates) {
        currentCaller.get().require(Role.OPERATOR, Role.SERVICE);
        Set<LocalDate> days = CityHolidays.parseParameter(dates);
        return ResponseEntity.ok(new HolidayPickupsJson(slots.preview(slots.areFollowed() ? days : Set.of()).stream()
                .map(PickupHolidaysController::wire)
                .toList()));
    }

    private static HolidayPickupJson wire(Affected affected) {
        Slot target = affected.target();
        return new HolidayPickupJson(
                        affected.pickup().id(), time(affected.pickup().start()))
                .newStart(target == null ? null : time(target.start()));
    }
}
