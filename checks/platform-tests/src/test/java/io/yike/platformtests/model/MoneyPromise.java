package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.Sale.amount;
import static io.yike.platformtests.model.Sale.isChangeable;
import static io.yike.platformtests.model.Sale.sku;
import static io.yike.platformtests.model.Sale.time;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.Sale.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.data.Offset;
import tools.jackson.databind.JsonNode;

/// A buyer pays for the bag, at most as quoted, and pays no fee for another party's decision.
record MoneyPromise(District district, Sale sale) {

    private static final Duration TOLERATED_DELAY = Duration.ofMinutes(10);

    void check(JsonNode before) {
        long total = amount(sale.seen, "total");
        assertThat(total).as("%s costs at most what was agreed", sale).isBetween(0L, amount(sale.placed, "total"));
        if (sale.isOpen() || sale.kind == Kind.TEST) {
            return;
        }
        JsonNode money =
                district.services.orders.get(OPERATOR, sale.path() + "/money").ok();
        sale.unpaid = amount(money, "unpaid");
        long cost = amount(money, "kept") + sale.unpaid;
        if (sale.is("completed")) {
            assertThat(cost).as("%s costs its total less refunds", sale).isEqualTo(total - sale.refunded);
            checkBag();
        } else if (!before.has("endedAt")) {
            assertThat(cost)
                    .as("The fee of %s is for its buyer's own decision", sale)
                    .isBetween(0L, highestFee(before));
        }
    }

    private void checkBag() {
        long price = 0;
        List<String> billed = new ArrayList<>();
        for (JsonNode line : sale.lines()) {
            if (!isChangeable(line)) {
                assertThat(line.at("/filled/outcome").asString())
                        .as("An exact line of %s", sale)
                        .isEqualTo("as_ordered");
            }
            for (JsonNode packed : List.of(line.path("filled"), line.path("substitute"))) {
                if (packed.path("quantity").asInt(0) > 0) {
                    price += amount(packed, "unitPrice")
                            * packed.path("quantity").asInt();
                    billed.add(contents(packed));
                }
            }
        }
        JsonNode offer = district.services
                .stores
                .get(sale.shop.party(), "/v1/offers/" + sale.offerId)
                .ok();
        assertThat(offer.path("acceptedLines")
                        .valueStream()
                        .filter(line -> line.path("quantity").asInt() > 0)
                        .map(MoneyPromise::contents))
                .as("%s is billed as it was packed", sale)
                .containsExactlyInAnyOrderElementsOf(billed);
        long subsidy = sale.seen.has("coupon") ? checkCoupon(price) : Math.min(price, amount(sale.quote, "subsidy"));
        assertThat(amount(sale.seen, "total"))
                .as("%s costs its bag and delivery less the subsidy or coupon", sale)
                .isEqualTo(price - subsidy + amount(sale.seen, "deliveryFee"));
    }

    /// Checks that the coupon shrinks with the bag, up to the rounding of each line, and returns its part.
    private long checkCoupon(long price) {
        long whole = amount(sale.placed.path("coupon"), "amount");
        long quoted = amount(sale.quote, "goodsTotal");
        long rounding = price == quoted ? 0 : 2L * sale.lines().size();
        long discount = amount(sale.seen, "discount");
        assertThat(discount)
                .as("The coupon of %s shrinks with its bag", sale)
                .isCloseTo(whole * price / quoted, Offset.offset(rounding))
                .isLessThanOrEqualTo(whole);
        return discount;
    }

    private static String contents(JsonNode line) {
        return line.path("quantity") + " " + sku(line) + " " + line.path("weightGrams");
    }

    private long highestFee(JsonNode before) {
        String state = before.path("state").asString();
        if (!List.of("accepted", "ready").contains(state)
                || sale.kind == Kind.MACHINE
                || (sale.isForLater() && sale.shop.isClosedOnDayOf(sale.dueFrom()))) {
            return 0;
        }
        if (sale.wasAbsent && (sale.is("returned") || sale.cancelledBy.equals(sale.buyer))) {
            return amount(before, "total");
        }
        boolean isPacked = state.equals("ready");
        Instant packedAt = isPacked ? sale.stateSince : district.now();
        if (!before.has("promiseAt")
                || (packedAt.isAfter(time(before, "/promiseAt").plus(TOLERATED_DELAY))
                        && packedAt.isAfter(sale.dueUntil()))) {
            return 0;
        }
        if (sale.text("reason").equals("not_collected")) {
            Shop.Pause pause = sale.shop.pause;
            boolean isClosed = pause != null && pause.state().equals("closed") && pause.lastsAt(district.now());
            return isClosed ? 0 : amount(before, "total");
        }
        if (!sale.cancelledBy.equals(sale.buyer) || before.has("postponedAt")) {
            return 0;
        }
        boolean isDue = !district.now().isBefore(sale.dueFrom().minus(2, HOURS));
        return isPacked && isDue ? amount(before, "total") : Math.ceilDiv(amount(before, "goodsTotal"), 5);
    }
}
