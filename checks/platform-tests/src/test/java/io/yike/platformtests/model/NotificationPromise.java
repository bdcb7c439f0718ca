package io.yike.platformtests.model;

import static io.yike.platformtests.model.Sale.sku;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Resident;
import io.yike.platformtests.model.Sale.Kind;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Each party to an order is notified when another party changes or ends it. The messages are those that
/// webhook-service has queued.
record NotificationPromise(District district, Sale sale) {

    void check(JsonNode before) {
        if (sale.kind == Kind.TEST) {
            assertThat(messagesSince(sale.placedAt()))
                    .as("A test order causes no message")
                    .isEmpty();
            return;
        }
        String previous = before.path("state").asString();
        if (sale.is("offered") && !before.path("storeId").equals(sale.seen.path("storeId"))) {
            expect(sale.shop.party(), "store_offer_made", district.now());
        }
        boolean isByStore = sale.cancelledBy.equals("staff")
                || sale.cancelledBy.equals(sale.shop.party())
                || List.of("round_cancelled", "store_closed").contains(sale.text("reason"));
        // A store learns of a failed delivery from the bag that comes back.
        boolean isBack = sale.is("returned") && sale.isDelivery("returned");
        if (sale.is("cancelled", "returned")
                && List.of("accepted", "ready").contains(previous)
                && !isByStore
                && !isBack) {
            expect(sale.shop.party(), "store_order_" + sale.text("state"), district.now());
        }
        Resident resident = sale.resident;
        if (resident != null && resident.party().equals(sale.buyer) && !district.erased.contains(resident)) {
            checkResident(before, !sale.is(previous));
        }
    }

    private void checkResident(JsonNode before, boolean hasNewState) {
        boolean hasFailed = sale.is("cancelled", "unfulfilled", "returned") && !sale.cancelledBy.equals(sale.buyer);
        boolean isCollectable = sale.is("ready") && sale.isPickup() && sale.kind != Kind.MACHINE;
        if (hasNewState && (hasFailed || isCollectable)) {
            expect(sale.buyer, "order_" + sale.text("state"), district.now());
        }
        if (hasNewState && sale.is("completed") && sale.isAtPoint()) {
            expect(sale.buyer, "order_handed_over", district.now());
        }
        if (before.path("state").asString().equals("accepted") && sale.is("placed", "offered")) {
            expect(sale.buyer, "order_passed_on", district.now());
        }
        if (!before.path("window").equals(sale.seen.path("window"))) {
            expect(sale.buyer, "order_postponed", district.now());
        }
        if (sale.is("accepted", "ready") && !pieces(before).equals(pieces(sale.seen))) {
            // A clerk changes a bag item by item, so one message covers ten minutes.
            expect(sale.buyer, "order_accepted", district.now().minus(10, MINUTES));
        }
        if (!hasNewState && sale.refunded > 0) {
            expect(sale.buyer, "order_refunded", sale.refundedAt);
        }
    }

    private static List<String> pieces(JsonNode order) {
        return order.path("lines")
                .valueStream()
                .map(line -> line.has("filled") ? line.path("filled") : line)
                .map(line -> line.path("quantity") + " " + sku(line))
                .toList();
    }

    private void expect(String party, String moment, Instant since) {
        assertThat(messagesSince(since))
                .as("%s causes the message %s", sale, moment)
                .contains(List.of(party, moment));
    }

    private List<List<String>> messagesSince(Instant since) {
        return district.services
                .webhooks
                .sql()
                .rows(
                        "select party, moment from message where subject = ? and created_at >= ?",
                        sale.id,
                        since.toString());
    }
}
