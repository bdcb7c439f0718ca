package io.yike.store.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.payments.Money;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Reach;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Ranking scenarios. The diagrams run from west to east; a dash is about 100 m, and D is the destination. It is Monday
/// noon in Shanghai, and a courier is five minutes away unless the scenario states otherwise. 100 m in a straight line
/// count as 130 m of streets, or 29 s of riding.
class RankingTest {

    private static final Instant NOON = Instant.parse("2026-11-23T04:00:00Z");
    private static final double METRES_PER_DEGREE = 111_195 * Math.cos(Math.toRadians(31.23));

    private static final Label LABEL = Label.of("Item", null, null);

    private final StoreMap map = new StoreMap();
    private final TreeMap<String, Need> basket = new TreeMap<>(Map.of("milk", Need.of(2)));
    private CourierArrivals couriers = _ -> Duration.ofMinutes(5);

    @BeforeEach
    void theStoresAreEmpty() {
        assertThat(map.size()).isZero();
    }

    /// Store A is 900 m west of the destination, and store B 400 m east.
    @Test
    void scenario01_theNearerStoreHasTheEarlierPromise() {
        carries(store("A", -900), "milk", 9);
        carries(store("B", 400), "milk", 9);

        assertThat(rank()).extracting(Candidate::name).containsExactly("B", "A");
        assertThat(rank().getFirst().promiseSeconds()).isEqualTo(300 + 115);
    }

    /// Store B is nearer than store A, but needs 15 minutes to prepare.
    @Test
    void scenario02_aQuickerStoreFartherAwayWins() {
        carries(store("A", -900), "milk", 9);
        carries(store("B", 400).preparation(Duration.ofMinutes(15)), "milk", 9);

        assertThat(rank()).extracting(Candidate::name).containsExactly("A", "B");
    }

    /// Store B is nearer than store A, but a courier needs 20 minutes to reach B and one to reach A.
    @Test
    void scenario03_thePromiseWaitsForTheLaterOfCourierAndPreparation() {
        couriers = at -> at.longitude() < 121.47 ? Duration.ofMinutes(1) : Duration.ofMinutes(20);
        carries(store("A", -900), "milk", 9);
        carries(store("B", 400), "milk", 9);

        assertThat(rank()).extracting(Candidate::name).containsExactly("A", "B");
        assertThat(rank().getFirst().courierSeconds()).isEqualTo(60);
        assertThat(rank().getFirst().promiseSeconds()).isEqualTo(300 + 260);
    }

    /// Stores A and B are each 300 m from the destination, on opposite sides.
    @Test
    void scenario04_tiesGoToTheNearerThenToTheSmallerId() {
        couriers = _ -> Duration.ofHours(1).minus(Duration.ofMinutes(10));
        carries(store("A", -300).preparation(Duration.ZERO), "milk", 9);
        carries(store("B", 300).preparation(Duration.ZERO), "milk", 9);

        assertThat(rank()).extracting(Candidate::name).containsExactly("A", "B");
    }

    /// Store A delivers within 1 km, and the destination is 1.2 km away.
    @Test
    void scenario05_listsNearbyStoresAsOutOfReach() {
        carries(store("A", -1_200).reach(1_000), "milk", 9);

        assertThat(reasons()).containsExactly(PassedOverReason.OUT_OF_REACH);
        assertThat(UnmetReason.of(rank())).isEqualTo(UnmetReason.OUT_OF_REACH);
    }

    @Test
    void scenario06_withNoStoreForMilesThereIsNoCandidate() {
        carries(store("A", -50_000), "milk", 9);

        assertThat(rank()).isEmpty();
        assertThat(UnmetReason.of(rank())).isEqualTo(UnmetReason.OUT_OF_REACH);
    }

    @Test
    void scenario07_theSafetyStockIsNotSold() {
        carries(store("A", 100), "milk", 2);
        carries(store("B", 200).safetyStock(1), "milk", 2);

        assertThat(eligible()).containsExactly("A");
        assertThat(reasons()).containsExactly(PassedOverReason.ITEM_SOLD_OUT);
    }

    @Test
    void scenario08_everyRequiredLineMustBeInStock() {
        basket.put("bread", Need.of(1));
        carries(store("A", 100), "milk", 9);
        Store both = carries(store("B", 900), "milk", 9);
        map.put(both.id(), "bread", item(1, null, null));

        assertThat(eligible()).containsExactly("B");
        assertThat(reasons()).containsExactly(PassedOverReason.ITEM_NOT_CARRIED);
    }

    @Test
    void scenario09_aLicenceIsNeededAndEndsWithItsDay() {
        sells(store("A", 100), item(9, null, Licence.MEDICINE));
        sells(
                store("B", 200).licensed(Licence.MEDICINE, LocalDate.parse("2026-11-22")),
                item(9, null, Licence.MEDICINE));
        sells(
                store("C", 300).licensed(Licence.MEDICINE, LocalDate.parse("2026-11-23")),
                item(9, null, Licence.MEDICINE));

        assertThat(eligible()).containsExactly("C");
        assertThat(reasons()).containsExactly(PassedOverReason.LICENCE_MISSING, PassedOverReason.LICENCE_MISSING);
    }

    @Test
    void scenario10_aCapabilityHasItsOwnHours() {
        OpeningHours morning = monday(new Opening(6 * 60, 10 * 60));
        OpeningHours noon = monday(new Opening(11 * 60, 14 * 60));
        sells(store("A", 100).capable(Capability.BREAKFAST, morning), item(9, Capability.BREAKFAST, null));
        sells(store("B", 200).capable(Capability.BREAKFAST, noon), item(9, Capability.BREAKFAST, null));

        assertThat(eligible()).containsExactly("B");
        assertThat(reasons()).containsExactly(PassedOverReason.CAPABILITY_MISSING);
    }

    /// Store A closes at 12:04, and the courier would arrive at 12:05.
    @Test
    void scenario11_theStoreMustStillBeOpenWhenTheCourierComes() {
        carries(store("A", 100).hours(monday(new Opening(7 * 60, 12 * 60 + 4))), "milk", 9);
        carries(store("B", 200).hours(monday(new Opening(7 * 60, 12 * 60 + 6))), "milk", 9);

        assertThat(eligible()).containsExactly("B");
        assertThat(reasons()).containsExactly(PassedOverReason.STORE_CLOSED);
    }

    @Test
    void scenario12_busyPausedAndClosedStoresArePassedOverUntilTheyReturn() {
        carries(store("A", 100).availability(Availability.State.BUSY, null), "milk", 9);
        carries(store("B", 200).availability(Availability.State.PAUSED, NOON.plusSeconds(1)), "milk", 9);
        carries(store("C", 300).availability(Availability.State.CLOSED, null), "milk", 9);
        carries(store("D", 400).availability(Availability.State.PAUSED, NOON), "milk", 9);

        assertThat(eligible()).containsExactly("D");
        assertThat(reasons())
                .containsExactly(
                        PassedOverReason.STORE_BUSY, PassedOverReason.STORE_PAUSED, PassedOverReason.STORE_CLOSED);
    }

    @Test
    void scenario13_skipsAStoreAtItsLoadCap() {
        Store full = carries(store("A", 100), "milk", 9);
        map.put(full, 10);
        carries(store("B", 200), "milk", 9);

        assertThat(eligible()).containsExactly("B");
        assertThat(reasons()).containsExactly(PassedOverReason.LOAD_CAP);
    }

    @Test
    void scenario14_skipsAStoreThatAlreadyHadTheOffer() {
        Store asked = carries(store("A", 100), "milk", 9);
        carries(store("B", 200), "milk", 9);

        List<Candidate> ranked = ranking().rank(request(null, Map.of(asked.id(), PassedOverReason.DECLINED)), map);

        assertThat(ranked).extracting(Candidate::name).containsExactly("B", "A");
        assertThat(UnmetReason.of(ranked)).isEqualTo(UnmetReason.STORES_DECLINED);
    }

    @Test
    void scenario15_skipsAStoreWhosePromiseIsTooLate() {
        carries(store("A", 100).preparation(Duration.ofMinutes(70)), "milk", 9);

        assertThat(reasons()).containsExactly(PassedOverReason.PROMISE_UNREACHABLE);
    }

    /// The store opens at 14:00; the window begins at 15:00.
    @Test
    void scenario16_aWindowUsesTheOpeningHoursAtItsTime() {
        carries(store("A", 100).hours(monday(new Opening(14 * 60, 20 * 60))), "milk", 9);
        Instant three = NOON.plus(Duration.ofHours(3));

        List<Candidate> ranked = ranking().rank(request(new Window(three, three.plusSeconds(1_800)), Map.of()), map);

        assertThat(ranked).extracting(Candidate::verdict).containsExactly(Candidate.Verdict.ELIGIBLE);
        assertThat(reasons()).containsExactly(PassedOverReason.STORE_CLOSED);
    }

    @Test
    void scenario17_aWindowThatEndsBeforeThePromiseCannotBeMet() {
        carries(store("A", 100), "milk", 9);

        List<Candidate> ranked = ranking().rank(request(new Window(NOON, NOON.plusSeconds(200)), Map.of()), map);

        assertThat(ranked).extracting(Candidate::passedOver).containsExactly(PassedOverReason.WINDOW_UNREACHABLE);
    }

    /// Preparation takes 300 s, and walking 400 m takes 400 s: 400 m × 1.3 at 1.3 m/s.
    @Test
    void scenario18_aPickupOverlapsWalkingAndPreparation() {
        carries(store("A", 400), "milk", 9);

        Candidate candidate = ranking()
                .rank(
                        new RankingRequest(
                                Fulfilment.PICKUP, basket, destination(), null, NOON, Duration.ofHours(1), Map.of()),
                        map)
                .getFirst();

        assertThat(candidate.courierSeconds()).isEqualTo(400);
        assertThat(candidate.promiseSeconds()).isEqualTo(400);
    }

    @Test
    void scenario19_keepsOnlyTheBestSixtyCandidates() {
        for (int i = 1; i <= 90; i++) {
            carries(store("S" + i, 10 * i), "milk", 9);
        }

        assertThat(rank()).hasSize(60);
        assertThat(rank().getFirst().name()).isEqualTo("S1");
        assertThat(rank().getLast().name()).isEqualTo("S60");
    }

    @Test
    void scenario20_aStoreThatMovesIsFoundWhereItIsNow() {
        StoreDraft draft = store("A", 100);
        carries(draft, "milk", 9);
        Store elsewhere = draft.at(east(60_000)).store();

        map.put(elsewhere, 0);

        assertThat(rank()).isEmpty();
        assertThat(map.near(elsewhere.profile().point(), 100, StoreScope.PUBLIC))
                .hasSize(1);
        assertThat(map.near(destination(), 1_000, StoreScope.PUBLIC)).isEmpty();
    }

    /// Open from Sunday 20:00 to Monday 02:00; the bag can be handed over five minutes after the order.
    @Test
    void scenario21_overnightHoursBelongToTheirOpeningDay() {
        OpeningHours night =
                new OpeningHours(Map.of(DayOfWeek.SUNDAY, List.of(new Opening(20 * 60, 2 * 60))), Map.of());
        carries(store("A", 100).hours(night), "milk", 9);

        assertThat(verdictAt("2026-11-22T17:54:59Z")).isNull();
        assertThat(verdictAt("2026-11-22T17:55:00Z")).isEqualTo(PassedOverReason.STORE_CLOSED);
        assertThat(verdictAt("2026-11-22T11:59:59Z")).isEqualTo(PassedOverReason.STORE_CLOSED);
        assertThat(verdictAt("2026-11-22T12:00:00Z")).isNull();
        assertThat(verdictAt("2026-11-23T17:30:00Z")).isEqualTo(PassedOverReason.STORE_CLOSED);
    }

    /// An exception replaces this Sunday's hours: the store opens only in the morning, and not through the night.
    @Test
    void scenario22_anExceptionReplacesItsDayAndTheFollowingNight() {
        OpeningHours hours = new OpeningHours(
                Map.of(DayOfWeek.SUNDAY, List.of(new Opening(20 * 60, 2 * 60))),
                Map.of(LocalDate.parse("2026-11-22"), List.of(new Opening(8 * 60, 12 * 60))));
        carries(store("A", 100).hours(hours), "milk", 9);

        assertThat(verdictAt("2026-11-22T02:00:00Z")).isNull();
        assertThat(verdictAt("2026-11-22T13:00:00Z")).isEqualTo(PassedOverReason.STORE_CLOSED);
        assertThat(verdictAt("2026-11-22T17:00:00Z")).isEqualTo(PassedOverReason.STORE_CLOSED);
        assertThat(verdictAt("2026-11-29T17:00:00Z")).isNull();
    }

    /// Clocks in Berlin go forward on 2026-03-29 and back on 2026-10-25, each at 01:00Z.
    @Test
    void scenario23_hoursFollowTheStoresTimeZone() {
        OpeningHours hours = new OpeningHours(Map.of(DayOfWeek.SUNDAY, List.of(new Opening(60, 7 * 60))), Map.of());
        carries(store("A", 100).hours(hours).zone("Europe/Berlin"), "milk", 9);

        assertThat(verdictAt("2026-03-22T05:50:00Z")).isNull();
        assertThat(verdictAt("2026-03-29T05:50:00Z")).isEqualTo(PassedOverReason.STORE_CLOSED);
        assertThat(verdictAt("2026-03-29T04:50:00Z")).isNull();
        assertThat(verdictAt("2026-10-25T05:50:00Z")).isNull();
        assertThat(verdictAt("2026-10-24T23:30:00Z")).isNull();
        assertThat(verdictAt("2026-10-25T00:30:00Z")).isNull();
    }

    /// The delivery area is a polygon with a hole for a lake, joined to the outline by a thin cut. The destination
    /// is in the hole.
    @Test
    void scenario24_aPolygonExcludesItsHole() {
        Reach.Polygon aroundTheLake = polygon(
                -1_000, -900, 1_000, -900, 1_000, 900, 0, 900, 0, 300, 300, 300, 300, -300, -300, -300, -300, 300, 0,
                300, 0, 900, -1_000, 900);
        carries(store("A", -800).reach(aroundTheLake), "milk", 9);
        carries(store("B", 900).reach(polygon(-100, -100, 100, -100, 100, 100, -100, 100)), "milk", 9);

        assertThat(aroundTheLake.isUsable()).isTrue();
        assertThat(eligible()).containsExactly("B");
        assertThat(aroundTheLake.covers(east(-800), east(500))).isTrue();
    }

    /// Store A's delivery area is a square around the destination, far from the store itself.
    @Test
    void scenario25_aPolygonNeedNotContainItsStore() {
        carries(store("A", -2_500).reach(polygon(-200, -200, 200, -200, 200, 200, -200, 200)), "milk", 9);

        assertThat(eligible()).containsExactly("A");
    }

    /// A point on an edge that two polygons share belongs to both.
    @Test
    void scenario26_neighbouringPolygonsLeaveNoGap() {
        Reach.Polygon west = polygon(-500, -500, 0, -500, 0, 500, -500, 500);
        Reach.Polygon east = polygon(0, -500, 500, -500, 500, 500, 0, 500);
        carries(store("A", -300).reach(west), "milk", 9);
        carries(store("B", 300).reach(east), "milk", 9);

        assertThat(eligible()).containsExactlyInAnyOrder("A", "B");
    }

    /// It is noon and the window starts at 15:00, so preparation begins at 14:55.
    @Test
    void scenario27_aWindowUsesTheAvailabilityAtItsTime() {
        Instant three = NOON.plus(Duration.ofHours(3));
        Instant justBefore = three.minus(Duration.ofMinutes(6));
        Instant justAfter = three.minus(Duration.ofMinutes(5)).plusSeconds(1);
        carries(store("A", 0).availability(Availability.State.PAUSED, justBefore), "milk", 9);
        carries(store("B", 0).availability(Availability.State.PAUSED, justAfter), "milk", 9);
        OpeningHours afternoon = monday(new Opening(14 * 60 + 50, 16 * 60));
        sells(store("C", 0).capable(Capability.BREAKFAST, afternoon), item(9, Capability.BREAKFAST, null));
        OpeningHours evening = monday(new Opening(16 * 60, 20 * 60));
        sells(store("D", 0).capable(Capability.BREAKFAST, evening), item(9, Capability.BREAKFAST, null));

        List<Candidate> ranked = ranking().rank(request(new Window(three, three.plusSeconds(1_800)), Map.of()), map);

        assertThat(ranked.stream().filter(Candidate::isEligible).map(Candidate::name))
                .containsExactly("A", "C");
        assertThat(ranked.stream().map(Candidate::passedOver).filter(Objects::nonNull))
                .containsExactly(PassedOverReason.STORE_PAUSED, PassedOverReason.CAPABILITY_MISSING);
    }

    /// A licence that expires on Monday is not valid for a window on Tuesday.
    @Test
    void scenario28_aLicenceMustHoldWhenTheWindowComes() {
        sells(
                store("A", 100).licensed(Licence.MEDICINE, LocalDate.parse("2026-11-23")),
                item(9, null, Licence.MEDICINE));
        Instant tomorrow = NOON.plus(Duration.ofDays(1));

        List<Candidate> ranked =
                ranking().rank(request(new Window(tomorrow, tomorrow.plusSeconds(1_800)), Map.of()), map);

        assertThat(eligible()).containsExactly("A");
        assertThat(ranked).extracting(Candidate::passedOver).containsExactly(PassedOverReason.LICENCE_MISSING);
    }

    /// A store's current load does not matter for a window tomorrow.
    @Test
    void scenario29_theLoadCapDoesNotApplyToAWindow() {
        Store full = carries(store("A", 100), "milk", 9);
        map.put(full, 10);
        Instant tomorrow = NOON.plus(Duration.ofDays(1));

        List<Candidate> ranked =
                ranking().rank(request(new Window(tomorrow, tomorrow.plusSeconds(1_800)), Map.of()), map);

        assertThat(ranked).extracting(Candidate::verdict).containsExactly(Candidate.Verdict.ELIGIBLE);
    }

    /// Seventy nearby stores do not carry the item, and a distant one has sold out.
    @Test
    void scenario30_listsTheClosestMissHoweverManyStoresAreNearer() {
        for (int i = 1; i <= 70; i++) {
            map.put(store("S" + i, 10 * i).store(), 0);
        }
        carries(store("Far", 2_500), "milk", 0);

        assertThat(rank()).hasSize(60);
        assertThat(rank()).extracting(Candidate::name).contains("S1", "S59", "Far");
        assertThat(UnmetReason.of(rank())).isEqualTo(UnmetReason.ITEM_SOLD_OUT);
    }

    /// The 180th meridian runs between store A and the destination.
    @Test
    void scenario31_findsAStoreAcrossThe180thMeridian() {
        Coordinate west = new Coordinate(-16.8, 179.995);
        Coordinate east = new Coordinate(-16.8, -179.995);
        carries(new StoreDraft("A", west), "milk", 9);

        List<Candidate> ranked = ranking()
                .rank(
                        new RankingRequest(
                                Fulfilment.DELIVERY, basket, east, null, NOON, Duration.ofHours(1), Map.of()),
                        map);

        assertThat(ranked).extracting(Candidate::verdict).containsExactly(Candidate.Verdict.ELIGIBLE);
        assertThat(ranked.getFirst().distanceMetres()).isBetween(1_050, 1_080);
    }

    /// The routing engine reports that the route from A goes around a lake.
    @Test
    void scenario32_theRoutingEnginesTimesDecideTheRank() {
        carries(store("A", -300), "milk", 9);
        carries(store("B", 900), "milk", 9);
        TravelTimes aroundTheLake = (from, to, mode) -> from.longitude() < to.longitude()
                ? new TravelTime(Duration.ofMinutes(20), 5_000)
                : StraightLineTravelTimes.DEFAULTS.between(from, to, mode);

        List<Candidate> ranked = new Ranking(couriers, aroundTheLake).rank(request(null, Map.of()), map);

        assertThat(ranked).extracting(Candidate::name).containsExactly("B", "A");
        assertThat(ranked.getLast().promiseSeconds()).isEqualTo(300 + 1_200);
        assertThat(new Ranking(couriers, aroundTheLake).rank(request(null, Map.of()), map, 1))
                .extracting(Candidate::name)
                .containsExactly("B");
    }

    /// Ten nearby stores do not carry the item, and the one that does is too far by road.
    @Test
    void scenario32b_aStoreThatIsTooFarByRoadIsTheClosestMiss() {
        for (int i = 1; i <= 10; i++) {
            map.put(store("S" + i, 10 * i).store(), 0);
        }
        carries(store("Far", 2_500), "milk", 9);
        TravelTimes detours = (_, _, _) -> new TravelTime(Duration.ofHours(2), 30_000);

        List<Candidate> ranked = new Ranking(couriers, detours).rank(request(null, Map.of()), map, 1);

        assertThat(ranked).hasSize(6).extracting(Candidate::name).contains("S1", "Far");
        assertThat(UnmetReason.of(ranked)).isEqualTo(UnmetReason.PROMISE_UNREACHABLE);
    }

    /// No store has everything: the nearer store A has no bread, and store B has only one of two milks.
    @Test
    void scenario33_theStoreThatLacksTheFewestPiecesRanksFirst() {
        basket.put("milk", new Need(2, 0, null));
        basket.put("bread", new Need(3, 0, null));
        carries(store("A", -300), "milk", 9);
        Store almost = carries(store("B", 700), "milk", 1);
        map.put(almost.id(), "bread", item(3, null, null));

        assertThat(eligible()).containsExactly("B", "A");
        assertThat(rank().getFirst().missing()).isEqualTo(Map.of("milk", 1));
        assertThat(rank().getFirst().goods()).isEqualTo(new Money(4 * 1_250, "CNY"));

        Store whole = carries(store("C", 2_000), "milk", 2);
        map.put(whole.id(), "bread", item(3, null, null));

        assertThat(eligible()).containsExactly("C", "B", "A");
    }

    @Test
    void scenario34_requiredPiecesMustBeInStock() {
        basket.put("milk", new Need(2, 1, null));
        basket.put("bread", new Need(3, 0, null));
        carries(store("A", 100), "milk", 1);
        Store other = carries(store("B", 200), "milk", 0);
        map.put(other.id(), "bread", item(3, null, null));

        assertThat(eligible()).containsExactly("A");
        assertThat(reasons()).containsExactly(PassedOverReason.ITEM_SOLD_OUT);
    }

    @Test
    void scenario35_skipsAStoreWithNoneOfTheItems() {
        basket.put("milk", new Need(2, 0, null));
        carries(store("A", 100), "bread", 9);
        carries(store("B", 200), "milk", 0);
        sells(store("C", 300), item(9, null, Licence.FOOD));

        assertThat(reasons())
                .containsExactly(
                        PassedOverReason.ITEM_NOT_CARRIED,
                        PassedOverReason.ITEM_SOLD_OUT,
                        PassedOverReason.LICENCE_MISSING);
    }

    /// The buyer saw a total of 25.00 for two.
    @Test
    void scenario36_skipsAStoreThatCostsMoreThanTheBuyerSaw() {
        basket.put("milk", new Need(2, 2, new Money(2_500, "CNY")));
        sells(store("A", 100), new ShelfItem(9, new Money(1_251, "CNY"), null, null, LABEL));
        sells(store("B", 900), new ShelfItem(9, new Money(1_250, "CNY"), null, null, LABEL));

        assertThat(eligible()).containsExactly("B");
        assertThat(reasons()).containsExactly(PassedOverReason.PRICE_HIGHER);
        assertThat(rank().getLast().goods()).isEqualTo(new Money(2_502, "CNY"));
    }

    /// The buyer saw 25.00 for two milks and 30.00 for three breads. A's milk costs 11.00 more. B is more expensive for
    /// milk and cheaper for bread.
    @Test
    void scenario37_pricesAreComparedForWhatTheStoreHas() {
        basket.put("milk", new Need(2, 0, new Money(2_500, "CNY")));
        basket.put("bread", new Need(3, 0, new Money(3_000, "CNY")));
        sells(store("A", 100), new ShelfItem(9, new Money(1_800, "CNY"), null, null, LABEL));
        Store mixed = carries(store("B", 900), "milk", 9);
        map.put(mixed.id(), "milk", new ShelfItem(9, new Money(1_300, "CNY"), null, null, LABEL));
        map.put(mixed.id(), "bread", new ShelfItem(9, new Money(900, "CNY"), null, null, LABEL));

        assertThat(eligible()).containsExactly("B");
        assertThat(reasons()).containsExactly(PassedOverReason.PRICE_HIGHER);
    }

    private List<Candidate> rank() {
        return ranking().rank(request(null, Map.of()), map);
    }

    private List<String> eligible() {
        return rank().stream()
                .filter(Candidate::isEligible)
                .map(Candidate::name)
                .toList();
    }

    private List<@Nullable PassedOverReason> reasons() {
        return rank().stream()
                .filter(candidate -> !candidate.isEligible())
                .<@Nullable PassedOverReason>map(Candidate::passedOver)
                .toList();
    }

    /// Returns why the only store is skipped at that time; null if it is eligible.
    private @Nullable PassedOverReason verdictAt(String time) {
        RankingRequest request = new RankingRequest(
                Fulfilment.DELIVERY, basket, destination(), null, Instant.parse(time), Duration.ofHours(1), Map.of());
        return ranking().rank(request, map).getFirst().passedOver();
    }

    private Ranking ranking() {
        return new Ranking(couriers, StraightLineTravelTimes.DEFAULTS);
    }

    private RankingRequest request(@Nullable Window window, Map<UUID, PassedOverReason> asked) {
        return new RankingRequest(Fulfilment.DELIVERY, basket, destination(), window, NOON, Duration.ofHours(1), asked);
    }

    private static Coordinate destination() {
        return new Coordinate(31.23, 121.47);
    }

    private Store carries(StoreDraft draft, String sku, int pieces) {
        Store store = draft.store();
        map.put(store, 0);
        map.put(store.id(), sku, item(pieces, null, null));
        return store;
    }

    private void sells(StoreDraft draft, ShelfItem item) {
        Store store = draft.store();
        map.put(store, 0);
        map.put(store.id(), "milk", item);
    }

    private static ShelfItem item(int pieces, @Nullable Capability capability, @Nullable Licence licence) {
        return new ShelfItem(pieces, new Money(1_250, "CNY"), capability, licence, LABEL);
    }

    private static StoreDraft store(String name, double metresEast) {
        return new StoreDraft(name, east(metresEast));
    }

    private static Coordinate east(double metres) {
        return new Coordinate(31.23, 121.47 + metres / METRES_PER_DEGREE);
    }

    /// Creates a polygon from corners in metres east and north of the destination.
    private static Reach.Polygon polygon(int... eastAndNorth) {
        List<Coordinate> corners = new ArrayList<>();
        for (int i = 0; i < eastAndNorth.length; i += 2) {
            corners.add(new Coordinate(
                    31.23 + eastAndNorth[i + 1] / 111_195.0, 121.47 + eastAndNorth[i] / METRES_PER_DEGREE));
        }
        return new Reach.Polygon(corners);
    }

    private static OpeningHours monday(Opening... openings) {
        return new OpeningHours(Map.of(DayOfWeek.MONDAY, List.of(openings)), Map.of());
    }
}
