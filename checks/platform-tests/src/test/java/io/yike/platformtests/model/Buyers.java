package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.District.money;
import static io.yike.platformtests.model.Sale.amount;
import static io.yike.platformtests.model.Sale.isChangeable;
import static io.yike.platformtests.model.Sale.sku;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Resident;
import io.yike.platformtests.model.District.Round;
import io.yike.platformtests.model.Sale.Kind;
import io.yike.platformtests.model.ServiceApi.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// What buyers do, and the operator who helps them.
record Buyers(District district, ServiceApi orders) {
    private static final Map<String, String> ONLINE = Map.of("method", "provider", "token", "tok_ok");

    void order(Kind kind) {
        order(kind, false);
    }

    /// Joins the open round, or has an order entered in it. A round for members takes no entered order.
    void join(boolean isEntered) {
        order(isEntered && district.lastRound().skus().equals(District.GROCERIES) ? Kind.ENTERED : Kind.ROUND);
    }

    /// Gets a quote for a random basket, and places the order if it can be served.
    ///
    /// @param wantsCoupon whether a buyer who can use a coupon does so for certain
    void order(Kind kind, boolean wantsCoupon) {
        Resident resident = district.anyOf(district.residents);
        boolean byPlatform = kind == Kind.TEST || ((kind == Kind.INSTANT || kind == Kind.SLOT) && district.oneIn(4));
        String buyer = kind == Kind.COUNTER || kind == Kind.ENTERED
                ? district.grocer.party()
                : byPlatform ? district.platform : resident.party();
        // The organiser enters most orders at her point, and the store the others.
        boolean byOrganiser = kind == Kind.ENTERED && district.lastRound().isAtPoint() && !district.oneIn(4);
        String caller = byOrganiser ? district.organisers.current() : buyer;
        Map<String, Object> request = new TreeMap<>();
        boolean isDelivery = kind == Kind.TEST
                || (kind != Kind.MACHINE
                        && kind != Kind.COUNTER
                        && !byOrganiser
                        && district.random.nextInt(6) < (kind == Kind.INSTANT ? 5 : 2));
        request.put("fulfilment", isDelivery ? "delivery" : "pickup");
        request.put("destination", district.home());
        List<String> goods = addTerms(kind, resident, request);
        request.put("lines", lines(goods, kind, byPlatform));
        Response quote = orders.post(caller, "/v1/quotes", request);
        if (quote.isRefused("round_full", "allowance_used", "slot_full")
                || !quote.body().path("serviceable").asBoolean()) {
            district.note("not sold", kind, quote.body().path("reason").asString(quote.code()));
            return;
        }
        request.put("quoteId", quote.body().path("quoteId"));
        request.put("destination", Map.of("point", district.home(), "address", District.ADDRESS));
        if (isDelivery) {
            request.put("recipient", District.RECIPIENT);
        }
        if (!isDelivery
                && request.containsKey("roundId")
                && district.lastRound().isAtPoint()) {
            request.put("bagName", Organisers.BAG_NAME);
        }
        boolean inCash = kind == Kind.COUNTER
                || kind == Kind.ENTERED
                || (kind != Kind.MACHINE && district.oneIn(isDelivery ? 2 : 3));
        String atDoor = isDelivery && district.oneIn(3) ? "card_at_door" : "cash";
        request.put("payment", inCash ? Map.of("method", atDoor) : ONLINE);
        if (request.remove("test") != null) {
            request.put("sandbox", Map.of());
        }
        Shop shop = district.findShop(quote.body().path("storeId").asString()).orElseThrow();
        if (!byPlatform) {
            checkPrices(shop, quote.body());
        }
        Coupons.Coupon coupon = !byPlatform
                        && kind != Kind.ENTERED
                        && !request.containsKey("bagName")
                        && !quote.body().has("subsidy")
                        && (wantsCoupon || district.oneIn(2))
                ? district.coupons.addTo(request, resident, quote.body())
                : null;
        Response placed = orders.post(caller, "/v1/orders", request);
        boolean isInDebt = buyer.equals(resident.party())
                && district.sales.stream().anyMatch(earlier -> earlier.buyer.equals(buyer) && earlier.unpaid > 0);
        if (placed.code().equals("debt_unpaid")) {
            district.note("debt", "resident", resident.number());
            assertThat(inCash && isInDebt)
                    .as("Only a debt keeps a buyer from paying in person")
                    .isTrue();
            inCash = false;
            request.put("payment", ONLINE);
            placed = orders.post(buyer, "/v1/orders", request);
        }
        if (placed.isRefused("round_already_joined", "slot_full")) {
            district.note("not sold", kind, placed.code());
            return;
        }
        assertThat(inCash && isInDebt && amount(placed.body(), "total") > 0)
                .as("A buyer in debt pays in advance")
                .isFalse();
        boolean isForResident = buyer.equals(resident.party()) || request.containsKey("card");
        var sale = new Sale(
                district.sales.size() + 1,
                kind,
                buyer,
                isForResident ? resident : null,
                shop,
                quote.body(),
                placed.body());
        district.sales.add(sale);
        if (coupon != null) {
            coupon.sales.add(sale);
        }
        district.note(
                "sale",
                sale,
                kind,
                isForResident ? "for resident " + resident.number() : "for a guest",
                request.get("fulfilment") + " " + (inCash ? atDoor : "prepaid"),
                (sale.seen.has("onlyStoreId") ? "only at " : "at ") + shop,
                sale.isForLater() ? District.shown(sale.dueFrom()) : "now",
                coupon == null ? "at full price" : "with a coupon of " + coupon.amount,
                sale.lines().stream()
                        .map(line -> (isChangeable(line) ? "" : "exactly ") + line.path("quantity") + " " + sku(line))
                        .toList());
    }

    /// A quote has the special price exactly while that lasts. An item that the store lacks has no price.
    private void checkPrices(Shop shop, JsonNode quote) {
        for (JsonNode line : quote.path("lines")) {
            long price = shop.priceAt(sku(line), district.now());
            if (!line.has("weightGrams") && amount(line, "unitPrice") > 0) {
                assertThat(amount(line, "unitPrice"))
                        .as("The price of %s at %s", sku(line), shop)
                        .isEqualTo(price);
                if (!Long.valueOf(price).equals(shop.prices.get(sku(line)))) {
                    district.covered.add("quote at a special price");
                }
            }
        }
    }

    /// Adds what makes an order one of this kind, and returns the goods that it can have.
    private List<String> addTerms(Kind kind, Resident resident, Map<String, Object> request) {
        if (kind == Kind.SLOT || (kind == Kind.PROGRAMME && district.oneIn(2))) {
            int hours = district.anyOf(List.of(1, 2, 2, 4, 24, 24));
            request.put(
                    "window", District.window(district.now().truncatedTo(HOURS).plus(hours, HOURS), 30));
        }
        return switch (kind) {
            case INSTANT, SLOT -> {
                if (district.oneIn(3)) {
                    request.put("onlyStoreId", district.grocer.id);
                }
                yield District.GROCERIES;
            }
            case ROUND, ENTERED -> {
                Round round = district.lastRound();
                request.put("roundId", round.id());
                if (kind == Kind.ENTERED) {
                    request.put("entered", true);
                }
                yield round.skus();
            }
            case PROGRAMME -> {
                request.putAll(Map.of("programmeId", district.programmeId, "onlyStoreId", district.grocer.id));
                yield District.MEALS;
            }
            case MACHINE -> {
                Shop machine = district.machine;
                var heartbeat =
                        Map.of("state", "open", "pausedAfter", district.now().plus(3, MINUTES));
                district.services
                        .stores
                        .put(machine.party(), machine.path() + "/availability", heartbeat)
                        .ok();
                request.put("onlyStoreId", machine.id);
                yield District.DRINKS;
            }
            case COUNTER -> {
                request.putAll(Map.of("kind", "counter", "storeId", district.grocer.id));
                if (district.oneIn(2)) {
                    yield District.GROCERIES;
                }
                request.put("card", resident.card());
                yield District.MEALS;
            }
            case TEST -> {
                request.put("test", true);
                yield District.GROCERIES;
            }
        };
    }

    private List<Map<String, Object>> lines(List<String> goods, Kind kind, boolean byPlatform) {
        List<Map<String, Object>> lines = new ArrayList<>();
        for (String sku :
                Stream.generate(() -> district.anyOf(goods)).limit(3).distinct().toList()) {
            Map<String, Object> line = new TreeMap<>();
            line.put("sku", sku);
            line.put("quantity", sku.equals(District.WEIGHED) ? 1 : 1 + district.random.nextInt(3));
            line.put("substitution", kind != Kind.MACHINE && district.oneIn(5) ? "refused" : "allowed");
            if (sku.equals(District.WEIGHED)) {
                line.put("weightGrams", 500);
            }
            if (byPlatform) {
                line.put("unitPrice", money(District.listPrice(sku) + 50));
            }
            lines.add(line);
        }
        return lines;
    }

    /// Collects a packed order. A delivery is first changed to a pickup.
    void collect(Sale sale) {
        if (!sale.isPickup()) {
            district.note("change to pickup", sale);
            orders.post(sale.buyer, sale.path() + "/change-to-pickup", null).ok();
            return;
        }
        district.note("collection", sale);
        if (sale.isAtPoint()) {
            district.organisers.handOver(sale);
            return;
        }
        JsonNode code =
                orders.get(sale.buyer, sale.path() + "/pickup-code").ok().path("code");
        orders.post(sale.shop.party(), sale.path() + "/collect", Map.of("code", code))
                .ok();
    }

    void cancel(Sale sale) {
        if (sale.kind == Kind.ENTERED && sale.isAtPoint() && district.oneIn(2) && district.organisers.cancel(sale)) {
            return;
        }
        JsonNode terms = orders.get(sale.buyer, sale.path() + "/cancellation-terms?reason=changed_mind")
                .ok();
        if (terms.path("allowed").asBoolean()) {
            district.note("cancellation", sale, "by its buyer, for", amount(terms, "fee"));
            sale.cancelledBy = sale.buyer;
            if (terms.path("fault").asString().equals("store")) {
                sale.liable.add(sale.shop.party());
            }
            JsonNode done = orders.post(
                            sale.buyer,
                            sale.path() + "/cancel",
                            Map.of("reason", "changed_mind", "feeAtMost", terms.path("fee")))
                    .ok();
            assertThat(amount(done, "fee")).as("The fee is the one shown").isEqualTo(amount(terms, "fee"));
        }
    }

    void cancelAsOperator(Sale sale) {
        district.note("cancellation", sale, "by the operator");
        sale.cancelledBy = OPERATOR;
        orders.post(OPERATOR, sale.path() + "/cancel", Map.of("reason", "other"))
                .ok();
    }

    void refund(Sale sale) {
        long left = amount(sale.seen, "total") - sale.refunded;
        long amount = district.oneIn(3) ? left : 1 + district.random.nextLong(left);
        String reason = district.anyOf(List.of("item_missing", "item_damaged", "goodwill"));
        String fault = district.anyOf(List.of("store", "nobody"));
        district.note("refund", sale, amount, reason, fault);
        JsonNode refund = orders.post(
                        OPERATOR,
                        sale.path() + "/refunds",
                        Map.of("amount", money(amount), "reason", reason, "fault", fault))
                .ok();
        pay(sale, refund);
        if (fault.equals("store")) {
            sale.liable.add(sale.shop.party());
        }
    }

    /// Refunds one piece at the cost of any party that the preview offers.
    void refundItem(Sale sale) {
        String previews = sale.path() + "/refund-previews";
        JsonNode choice = orders.post(OPERATOR, previews, Map.of("reason", "item_damaged"))
                .ok();
        List<JsonNode> items = choice.path("items")
                .valueStream()
                .filter(item -> amount(item, "amount") > 0)
                .toList();
        if (items.isEmpty()) {
            return;
        }
        String itemId = district.anyOf(items).path("itemId").asString();
        JsonNode bearer = district.anyOf(choice.path("bearers").valueStream().toList());
        Map<String, Object> request = Map.of(
                "items",
                List.of(Map.of("itemId", itemId, "quantity", 1)),
                "reason",
                "item_damaged",
                "bearer",
                bearer.path("bearer"));
        Response preview = orders.post(OPERATOR, previews, request);
        if (!preview.isRefused("nothing_to_refund")) {
            district.note(
                    "refund of an item", sale, itemId, bearer.path("bearer").asString());
            JsonNode refund =
                    orders.post(OPERATOR, sale.path() + "/refunds", request).ok();
            assertThat(amount(refund, "amount"))
                    .as("The refund is the one shown")
                    .isEqualTo(amount(preview.body(), "amount"));
            pay(sale, refund);
            sale.liable.add(bearer.path("party").asString());
        }
    }

    private void pay(Sale sale, JsonNode refund) {
        if (!sale.seen.at("/payment/method").asString().equals("provider") && sale.kind != Kind.TEST) {
            orders.post(OPERATOR, "/v1/cash-refunds/" + refund.path("refundId").asString() + "/payment", null)
                    .ok();
        }
        sale.refunded += amount(refund, "amount");
        sale.refundedAt = district.now();
    }

    /// Requests the erasure, or repeats the request. Another resident moves in.
    void erase(Resident resident) {
        JsonNode loss = orders.get(resident.party(), "/v1/residents/" + resident.id() + "/erasure-preview")
                .ok()
                .at("/losses/total");
        String state = orders.post(
                        resident.party(), "/v1/erasures", Map.of("residentId", resident.id(), "lossAtMost", loss))
                .ok()
                .path("state")
                .asString();
        district.note("erasure", "resident", resident.number(), state);
        boolean mustWait = district.sales.stream().anyMatch(sale -> resident.equals(sale.resident) && sale.isOpen());
        assertThat(state).as("An erasure waits for open orders").isEqualTo(mustWait ? "waiting" : "under_way");
        if (!mustWait) {
            district.erased.add(resident);
        }
        if (district.leaving.add(resident)) {
            district.residents.remove(resident);
            district.addResident();
        }
    }
}
