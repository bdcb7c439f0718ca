package io.yike.platformtests.model;

import static io.yike.platformtests.model.Sale.isChangeable;
import static io.yike.platformtests.model.Sale.sku;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MINUTES;

import io.yike.platformtests.model.District.Round;
import io.yike.platformtests.model.ServiceApi.Response;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// What the staff of a store do.
record Staff(District district, ServiceApi stores, ServiceApi orders) {

    void accept(Sale sale) {
        district.note("acceptance", sale);
        answer(sale, "accept", Map.of()).ok();
    }

    void decline(Sale sale) {
        district.note("decline", sale);
        sale.refusedBy.add(sale.shop);
        answer(sale, "decline", Map.of("reason", "other")).ok();
    }

    void pack(Sale sale) {
        district.note("packing", sale);
        answer(sale, "ready", Map.of()).ok();
    }

    /// Weighs, reduces or replaces one line, while accepting the order or afterwards.
    void changeBag(Sale sale) {
        JsonNode offer =
                stores.get(sale.shop.party(), "/v1/offers/" + sale.offerId).ok();
        JsonNode line = district.anyOf(offer.path("lines").valueStream().toList());
        JsonNode filled = sale.lines().get(line.path("line").asInt() - 1).path("filled");
        int pieces = line.path("reserved").asInt(line.path("quantity").asInt());
        if (pieces == 0 || !filled.path("outcome").asString("as_ordered").equals("as_ordered")) {
            return;
        }
        Map<String, Object> change = new TreeMap<>(Map.of("line", line.path("line"), "quantity", pieces - 1));
        String happening = "shortage";
        if (line.has("weightGrams") && !district.oneIn(4)) {
            happening = "weight";
            change.putAll(Map.of("quantity", 1, "weightGrams", district.anyOf(List.of(455, 487, 530, 800))));
        } else if (!isChangeable(line)) {
            return;
        } else if (List.of("rice", "lunch", District.WEIGHED).contains(sku(line))) {
            happening = "substitute";
            change.put("substitute", new TreeMap<>(Map.of("sku", district.oneIn(4) ? "tea" : "soup", "quantity", 1)));
        }
        Response response = answer(sale, "accept", Map.of("lines", List.of(change)));
        if (response.isRefused(
                "nothing_accepted", "substitute_not_sellable", "substitute_too_expensive", "substitute_sold_out")) {
            district.note("refused change", sale, change, response.code());
            return;
        }
        district.note(happening, sale, sku(line), change);
        if (!happening.equals("weight")) {
            sale.shop.shortages.put(sku(line), district.now());
        }
    }

    private Response answer(Sale sale, String step, Map<String, ?> body) {
        return stores.post(sale.shop.party(), "/v1/offers/" + sale.offerId + "/" + step, body);
    }

    void cancel(Sale sale) {
        district.note("cancellation", sale, "by its store");
        sale.cancelledBy = "staff";
        sale.liable.add(sale.shop.party());
        orders.post(sale.shop.party(), sale.path() + "/cancel", Map.of("reason", "store_too_busy"))
                .ok();
    }

    /// Gives up an order that the store has accepted automatically.
    void passOn(Sale sale) {
        if (orders.get(sale.shop.party(), sale.path()).ok().has("canPassOn")) {
            district.note("passing on", sale);
            sale.refusedBy.add(sale.shop);
            orders.post(sale.shop.party(), sale.path() + "/pass-on", Map.of("reason", "store_too_busy"))
                    .ok();
        }
    }

    void declineHeld(Sale sale) {
        String path = sale.shop.path() + "/coming-orders";
        if (stores.get(sale.shop.party(), path).ok().toString().contains(sale.id)) {
            district.note("declined coming order", sale);
            sale.refusedBy.add(sale.shop);
            stores.post(sale.shop.party(), path + "/" + sale.id + "/decline", Map.of("reason", "other"))
                    .ok();
        }
    }

    void countTooFew(Shop shop) {
        String sku = district.anyOf(List.copyOf(shop.prices.keySet()));
        count(shop, sku, district.random.nextInt(3));
        shop.shortages.put(sku, district.now());
    }

    void restock(Shop shop) {
        shop.shortages.keySet().forEach(sku -> count(shop, sku, 500));
        shop.shortages.clear();
    }

    private void count(Shop shop, String sku, int pieces) {
        district.note("count", shop, pieces, sku);
        var count = Map.of("quantity", District.stock(sku, pieces), "countedAt", district.now());
        stores.post(shop.party(), shop.path() + "/items/" + sku + "/counts", count)
                .ok();
    }

    void changePrice(Shop shop) {
        String sku = district.anyOf(List.copyOf(shop.prices.keySet()));
        long price = District.listPrice(sku) * district.anyOf(List.of(70, 110, 150)) / 100;
        district.note("price change", shop, sku, price);
        district.saveItem(shop, sku, price, Map.of());
    }

    void setSpecialPrice(Shop shop) {
        String sku = district.anyOf(List.copyOf(shop.prices.keySet()));
        long price = Objects.requireNonNull(shop.prices.get(sku)) * district.anyOf(List.of(60, 85)) / 100;
        Instant until = district.now().plus(district.anyOf(List.of(5, 60, 1440)), MINUTES);
        district.note("special price", shop, sku, price, "until", District.shown(until));
        stores.put(
                        shop.party(),
                        shop.path() + "/items/" + sku + "/special-price",
                        Map.of("price", District.money(price), "until", until))
                .ok();
        shop.specials.put(sku, new Shop.Special(price, until));
    }

    void pause(Shop shop) {
        String state = district.anyOf(List.of("busy", "paused", "paused", "closed"));
        Instant until =
                district.oneIn(4) ? null : district.now().plus(district.anyOf(List.of(5, 15, 60, 180)), MINUTES);
        district.note("pause", shop, state, "until", until == null ? "further notice" : District.shown(until));
        Map<String, ?> change = until == null ? Map.of("state", state) : Map.of("state", state, "until", until);
        stores.put(shop.party(), shop.path() + "/availability?cancelsAtMost=1000", change)
                .ok();
        shop.pause = new Shop.Pause(state, district.now(), until);
        expectClosed(
                shop,
                round -> state.equals("closed")
                        && until != null
                        && !until.isBefore(round.start().plus(1, HOURS)));
    }

    void reopen(Shop shop) {
        if (shop.pause != null) {
            district.note("reopening", shop);
            stores.put(shop.party(), shop.path() + "/availability", Map.of("state", "open"))
                    .ok();
            shop.pause = null;
        }
    }

    /// Saves the hours without asking what they affect, as a client of an earlier release does.
    void closeTomorrow(Shop shop) {
        LocalDate day = district.today().plusDays(1);
        district.note("closed day", shop, day.getDayOfWeek());
        shop.closedDays.putIfAbsent(day, district.now());
        expectClosed(
                shop, round -> LocalDate.ofInstant(round.start(), Shop.ZONE).equals(day));
        shop.profile.put("hours", Shop.hours(shop.closedDays.keySet()));
        JsonNode version = stores.get(shop.party(), shop.path()).ok().path("version");
        String path = shop.path() + "?cancelsAtMost=1000000";
        stores.send(shop.party(), "PUT", path, shop.profile, Map.of("If-Match", "\"" + version + "\""))
                .ok();
    }

    /// Opens a round unless one is open, and returns whether buyers can join one.
    boolean offerRound() {
        if (currentRounds().stream().anyMatch(round -> round.closesAt().isAfter(district.now()))) {
            return true;
        }
        if (district.grocer.pause != null && district.grocer.pause.until() == null) {
            return false;
        }
        Instant closesAt = district.now().plus(district.anyOf(List.of(10, 60)), MINUTES);
        Instant start = closesAt.truncatedTo(HOURS).plus(district.anyOf(List.of(3, 24)), HOURS);
        int fewest = 1 + district.random.nextInt(2);
        boolean isForMembers = district.oneIn(4);
        List<String> skus = isForMembers ? District.MEALS : District.GROCERIES;
        Map<String, Object> terms =
                new HashMap<>(Map.of("storeId", district.grocer.id, "title", "Group buy", "skus", skus));
        terms.putAll(Map.of("closesAt", closesAt, "window", District.window(start, 60)));
        terms.putAll(Map.of("fewestOrders", fewest, "mostOrders", 4, "ordersPerResident", 2));
        if (isForMembers) {
            terms.put("programmeId", district.programmeId);
        }
        boolean isAtPoint = !isForMembers && !district.oneIn(3);
        if (isAtPoint) {
            terms.putAll(Map.of("pickupPointId", district.organisers.pointId, "mostOrders", 6));
        }
        Response opened = orders.post(district.grocer.party(), "/v1/rounds", terms);
        if (opened.isRefused("round_not_serviceable")) {
            return false;
        }
        district.note("round", "needs", fewest, "buyers by", District.shown(closesAt), "for", District.shown(start));
        String id = opened.body().path("roundId").asString();
        district.rounds.put(id, new Round(id, closesAt, start, fewest, skus, isAtPoint));
        return true;
    }

    /// Postpones or cancels a round.
    void changeRound() {
        if (!currentRounds().isEmpty()) {
            changeRound(district.anyOf(currentRounds()), district.oneIn(4));
        }
    }

    void changeRound(Round round, boolean cancels) {
        String path = "/v1/rounds/" + round.id();
        if (cancels) {
            district.note("cancelled round", District.shown(round.start()));
            orders.post(district.grocer.party(), path + "/cancel", null).ok();
            noteEntered("cancelled round", round);
            expectCancelled(round);
            return;
        }
        Instant start = round.start().plus(district.anyOf(List.of(2, 24)), HOURS);
        if (!orders.put(district.grocer.party(), path, Map.of("window", District.window(start, 60)))
                .isRefused("round_over", "round_not_serviceable")) {
            district.note("postponement", District.shown(round.start()), "to", District.shown(start));
            noteEntered("postponement", round);
            district.rounds.put(
                    round.id(),
                    new Round(
                            round.id(),
                            round.closesAt(),
                            start,
                            round.fewestBuyers(),
                            round.skus(),
                            round.isAtPoint()));
        }
    }

    private void expectCancelled(Round round) {
        district.cancelledRounds.add(round.id());
        district.sales.stream()
                .filter(sale -> sale.isOpen() && sale.text("roundId").equals(round.id()))
                .forEach(sale -> sale.liable.add(district.grocer.party()));
    }

    /// A store that closes for a whole coming window cancels its round.
    private void expectClosed(Shop shop, Predicate<Round> isClosed) {
        if (shop.equals(district.grocer)) {
            currentRounds().stream()
                    .filter(round -> round.start().isAfter(district.now()))
                    .filter(isClosed)
                    .forEach(this::expectCancelled);
        }
    }

    private void noteEntered(String happening, Round round) {
        if (district.sales.stream()
                .anyMatch(sale -> sale.kind == Sale.Kind.ENTERED
                        && sale.isOpen()
                        && sale.text("roundId").equals(round.id()))) {
            district.covered.add(happening + " with an entered order");
        }
    }

    private List<Round> currentRounds() {
        return district.rounds.values().stream()
                .filter(round -> !district.cancelledRounds.contains(round.id())
                        && round.start().plus(1, HOURS).isAfter(district.now()))
                .toList();
    }
}
