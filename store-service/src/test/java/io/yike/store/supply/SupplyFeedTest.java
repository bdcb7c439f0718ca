package io.yike.store.supply;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.MutableClock;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.store.StoreSettings;
import io.yike.store.ranking.PassedOverReason;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.supply.SupplyFeed.Area;
import io.yike.travel.Coordinate;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SupplyFeedTest {

    private static final Duration FALLBACK = Duration.ofMinutes(5);
    private static final StoreSettings SETTINGS = new StoreSettings(
            "CNY",
            Duration.ofSeconds(60),
            Duration.ofMinutes(60),
            Duration.ofMinutes(10),
            FALLBACK,
            Duration.ofSeconds(60),
            Duration.ofDays(7),
            1_000,
            1_024,
            true,
            Duration.ZERO,
            true,
            Duration.ofMinutes(4),
            Duration.ZERO);

    private final MutableClock clock = new MutableClock();
    private final SupplyFeed feed = new SupplyFeed(SETTINGS, clock);

    @Test
    void onlyAFreshReportOfNoCourierStopsDelivery() {
        assertThat(feed.reasonNotToDeliver(clock.instant(), null)).isNull();

        feed.updateCouriersOnShift(0);
        assertThat(feed.reasonNotToDeliver(clock.instant(), null)).isEqualTo(PassedOverReason.NO_COURIER);
        feed.updateCouriersOnShift(null);
        assertThat(feed.reasonNotToDeliver(clock.instant(), null)).isNull();

        feed.updateCouriersOnShift(0);
        clock.advance(Duration.ofSeconds(61));
        assertThat(feed.reasonNotToDeliver(clock.instant(), null)).isNull();
    }

    @Test
    void slotsInsideTheDeliveryHoursNeedNoCourierOnShift() {
        Instant ten = Instant.parse("2026-11-23T10:00:00Z");
        feed.updateCouriersOnShift(0);
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, 30))).isEqualTo(PassedOverReason.NO_COURIER);
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, 90))).isNull();

        OpeningHours nineToEleven =
                new OpeningHours(Map.of(DayOfWeek.MONDAY, List.of(new Opening(540, 660))), Map.of());
        feed.update(new DeliveryHours(nineToEleven, ZoneOffset.UTC, 2));

        assertThat(feed.reasonNotToDeliver(ten, null)).isEqualTo(PassedOverReason.NO_COURIER);
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, -10))).isEqualTo(PassedOverReason.NO_COURIER);
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, 30))).isNull();
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, 60))).isEqualTo(PassedOverReason.OUTSIDE_DELIVERY_HOURS);
    }

    @Test
    void aCityWithoutAnyCourierHasNoSlots() {
        Instant ten = Instant.parse("2026-11-23T10:00:00Z");
        feed.updateCouriersOnShift(0);
        feed.updateHasCouriers(false);
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, 600))).isEqualTo(PassedOverReason.NO_COURIER);

        feed.updateHasCouriers(true);
        assertThat(feed.reasonNotToDeliver(ten, slot(ten, 600))).isNull();
    }

    private static Window slot(Instant from, int inMinutes) {
        Instant start = from.plus(Duration.ofMinutes(inMinutes));
        return new Window(start, start.plus(Duration.ofMinutes(30)));
    }

    @Test
    void usesTheFixedTimeWhereThereIsNoEstimate() {
        feed.update(List.of(area(31.23, 121.47, 90)));

        assertThat(feed.expectedArrival(new Coordinate(31.23, 121.47))).isEqualTo(Duration.ofSeconds(90));
        assertThat(feed.expectedArrival(new Coordinate(31.24, 121.47))).isEqualTo(FALLBACK);
    }

    @Test
    void anEstimateExpires() {
        feed.update(List.of(area(31.23, 121.47, 90)));
        clock.advance(Duration.ofSeconds(61));

        assertThat(feed.expectedArrival(new Coordinate(31.23, 121.47))).isEqualTo(FALLBACK);
    }

    @Test
    void soonestArrivalIsTheMinimumOfAllEstimates() {
        assertThat(feed.soonestArrival()).isEqualTo(FALLBACK);

        feed.update(List.of(area(31.23, 121.47, 900), area(31.30, 121.47, 40)));

        assertThat(feed.soonestArrival()).isEqualTo(Duration.ofSeconds(40));
    }

    @Test
    void theGridFindsTheSameAreaAsAFullScan() {
        Random random = new Random(11);
        List<Area> areas = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            areas.add(area(60 + random.nextDouble() * 0.3, 10 + random.nextDouble() * 0.6, 30 + i));
        }
        feed.update(areas);

        for (int i = 0; i < 2_000; i++) {
            Coordinate at = new Coordinate(60 + random.nextDouble() * 0.3, 10 + random.nextDouble() * 0.6);
            Area nearest = areas.stream()
                    .min(Comparator.comparingDouble(area -> area.centre().metresTo(at)))
                    .orElseThrow();
            assertThat(feed.expectedArrival(at))
                    .isEqualTo(nearest.centre().metresTo(at) <= 1_000 ? nearest.expectedArrival() : FALLBACK);
        }
    }

    private Area area(double latitude, double longitude, int seconds) {
        return new Area(new Coordinate(latitude, longitude), Duration.ofSeconds(seconds), clock.instant());
    }
}
