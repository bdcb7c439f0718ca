package io.yike.recycling.collecting;

import io.yike.kit.holidays.CityHolidays;
import io.yike.kit.id.Ids;
import io.yike.recycling.collecting.domain.DueBin;
import io.yike.recycling.collecting.domain.Fleet;
import io.yike.recycling.points.Materials;
import io.yike.recycling.telemetry.ForecastFullness;
import io.yike.recycling.telemetry.Readings;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Creates and withdraws the collection jobs of bins and booked pickups.
@Component
public class CreateCollectionJobs {

    /// The urgency of a booked pickup among the pickups, which go before all bins.
    private static final int PICKUP_URGENCY = 9;

    /// The maximum number of forecasts in one run, because each reads four weeks of data while the job lock is
    /// held. Further bins wait for later runs.
    private static final int MAX_FORECASTS_PER_RUN = 100;

    private final Jobs jobs;
    private final NewCauses newCauses;
    private final UpdateCalendars calendars;
    private final UpdateBinJobs binJobs;
    private final Crews crews;
    private final Materials materials;
    private final CityHolidays holidays;
    private final Readings readings;
    private final PublishRouteChanges routeChanges;
    private final ForecastFullness forecastFullness;
    private final Ids ids;
    private final Clock clock;

    CreateCollectionJobs(
            Jobs jobs,
            NewCauses newCauses,
            UpdateCalendars calendars,
            UpdateBinJobs binJobs,
            Crews crews,
            Materials materials,
            CityHolidays holidays,
            Readings readings,
            PublishRouteChanges routeChanges,
            ForecastFullness forecastFullness,
            Ids ids,
            Clock clock) {
        this.jobs = jobs;
        this.newCauses = newCauses;
        this.calendars = calendars;
        this.binJobs = binJobs;
        this.crews = crews;
        this.materials = materials;
        this.holidays = holidays;
        this.readings = readings;
        this.routeChanges = routeChanges;
        this.forecastFullness = forecastFullness;
        this.ids = ids;
        this.clock = clock;
    }

    @Transactional
    public void run() {
        jobs.lockJobCreation();
        Instant now = clock.instant();
        Fleet fleet = fleet();
        readings.of(newCauses.listToForecast(fleet, now, MAX_FORECASTS_PER_RUN))
                .forEach((_, state) -> newCauses.saveForecast(
                        state, now, forecastFullness.atLimit(state).orElse(null)));
        List<UUID> changedCrews = new ArrayList<>(updateBins(fleet, now));
        changedCrews.addAll(jobs.voidEndedPickups(now));
        changedCrews.addAll(jobs.replanChangedPickups());
        jobs.listWaitingPickups()
                .forEach(pickup -> jobs.addPickup(
                        ids.next(), pickup.pickupId(), pickup.missed() ? DueBin.MAX_URGENCY : PICKUP_URGENCY, now));
        routeChanges.publish(changedCrews, now);
    }

    /// Makes a bin due now, or withdraws that request.
    @Transactional
    public void setRequested(UUID binId, boolean isRequested) {
        jobs.lockJobCreation();
        Instant now = clock.instant();
        List<UUID> changedCrews = new ArrayList<>();
        if (isRequested) {
            changedCrews.addAll(binJobs.request(binId, now));
        } else {
            binJobs.withdrawRequest(binId, now);
        }
        changedCrews.addAll(updateBins(fleet(), now));
        routeChanges.publish(changedCrews, now);
    }

    private Fleet fleet() {
        return new Fleet(crews.listCrews(), materials.list(), holidays.dates());
    }

    private List<UUID> updateBins(Fleet fleet, Instant now) {
        calendars.update(fleet, now);
        return binJobs.update(fleet, now);
    }
}
