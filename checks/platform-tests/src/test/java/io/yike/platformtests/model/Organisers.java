package io.yike.platformtests.model;

import static io.yike.platformtests.model.Sale.amount;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.assertj.core.data.Offset;
import tools.jackson.databind.JsonNode;

/// The grocer's pickup point, and the organisers who follow each other there.
final class Organisers {

    static final String BAG_NAME = "12-606 Zhuang";
    static final String DIRECTIONS = "Behind the bicycle shed";
    private static final int SHARE_BASIS_POINTS = 1250;

    private record Bag(Sale sale, boolean isByOrganiser) {}

    final String pointId;
    private final District district;
    private final ServiceApi orders;
    private final String path;
    private final LocalDate firstDay;

    /// The bags that were handed over in each organiser's time.
    private final Map<String, List<Bag>> bags = new LinkedHashMap<>();

    Organisers(District district) {
        this.district = district;
        orders = district.services.orders;
        firstDay = district.today();
        Map<String, Object> gate = Map.of("lat", 31.2295, "lng", district.home().getOrDefault("lng", 0.0));
        pointId = orders.post(
                        district.grocer.party(),
                        "/v1/pickup-points",
                        Map.of(
                                "storeId",
                                district.grocer.id,
                                "name",
                                "Plane Tree Estate",
                                "point",
                                gate,
                                "shareBasisPoints",
                                SHARE_BASIS_POINTS))
                .ok()
                .path("pickupPointId")
                .asString();
        path = "/v1/pickup-points/" + pointId;
        appoint();
    }

    String current() {
        return List.copyOf(bags.keySet()).getLast();
    }

    void replace() {
        String former = current();
        district.note("new organiser");
        appoint();
        district.rounds
                .keySet()
                .forEach(id -> assertThat(orders.get(former, "/v1/rounds/" + id + "/sheet")
                                .status())
                        .as("A former organiser sees no bags")
                        .isEqualTo(404));
    }

    private void appoint() {
        String organiser = "resident:" + UUID.randomUUID();
        JsonNode token = orders.post(district.grocer.party(), path + "/invitation", null)
                .ok()
                .path("token");
        orders.post(
                        organiser,
                        path + "/acceptance",
                        Map.of("token", token, "name", "Chen Hong", "directions", DIRECTIONS))
                .ok();
        bags.put(organiser, new ArrayList<>());
    }

    /// Hands a bag over by its name, sometimes with a double tap.
    void handOver(Sale sale) {
        boolean isByOrganiser = !district.oneIn(4);
        district.note(isByOrganiser ? "hand-over by the organiser" : "hand-over by name", sale);
        for (int taps = district.oneIn(3) ? 2 : 1; taps > 0; taps--) {
            orders.post(isByOrganiser ? current() : district.grocer.party(), bagPath(sale) + "/hand-over", null)
                    .ok();
        }
        bags.getOrDefault(current(), List.of()).add(new Bag(sale, isByOrganiser));
    }

    /// Returns false if the bag is already packed.
    boolean cancel(Sale sale) {
        var response = orders.post(current(), bagPath(sale) + "/cancel", null);
        if (response.code().equals("bag_packed")) {
            return false;
        }
        response.ok();
        district.note("cancellation", sale, "by the organiser");
        sale.cancelledBy = sale.buyer;
        return true;
    }

    private static String bagPath(Sale sale) {
        return "/v1/rounds/" + sale.text("roundId") + "/bags/" + sale.id;
    }

    /// Each organiser's report has the bags of their own time, and the cash that they took themselves.
    void checkReport() {
        bags.forEach((organiser, own) -> {
            JsonNode account = orders.get(organiser, path + "/report?from=" + firstDay + "&to=" + district.today())
                    .ok()
                    .at("/accounts/0");
            JsonNode total = account.path("total");
            ToLongFunction<ToLongFunction<Bag>> sum =
                    figure -> own.stream().mapToLong(figure).sum();
            assertThat(List.of(
                            total.path("bags").asLong(0),
                            amount(total, "goods"),
                            amount(total, "refunds"),
                            amount(total, "cashTaken")))
                    .as("An organiser's report")
                    .containsExactly(
                            (long) own.size(),
                            sum.applyAsLong(bag -> amount(bag.sale().seen, "total")),
                            sum.applyAsLong(bag -> bag.sale().refunded),
                            sum.applyAsLong(bag -> bag.isByOrganiser()
                                            && bag.sale()
                                                    .seen
                                                    .at("/payment/method")
                                                    .asString("")
                                                    .equals("cash")
                                    ? amount(bag.sale().seen, "total")
                                    : 0));
            account.path("days")
                    .forEach(day -> assertThat((double) amount(day, "share"))
                            .as("The share of a day")
                            .isCloseTo(
                                    (amount(day, "goods") - amount(day, "refunds")) * SHARE_BASIS_POINTS / 10_000.0,
                                    Offset.offset(0.5)));
        });
    }
}
