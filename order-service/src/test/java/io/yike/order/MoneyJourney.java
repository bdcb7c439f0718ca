package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Takes orders to their end with a courier and a fleet that no other test uses.
abstract class MoneyJourney extends Journey {

    protected static final String SHOP = "store:" + STORE;

    protected final UUID courierId = UUID.randomUUID();
    protected final UUID fleetId = UUID.randomUUID();
    protected final String courierParty = "courier:" + courierId;
    protected final String fleetParty = "fleet:" + fleetId;
    protected final String platformParty = "platform:" + platformId;

    protected ApiClient asOperator() {
        return api.as(Tokens.operator());
    }

    protected static Map<String, Object> inCash() {
        return with(delivery(), "payment", Map.of("method", "cash"));
    }

    /// Places an order that the store accepts and packs.
    protected UUID packed(Caller buyer, Map<String, Object> order) {
        ApiResponse placed = api.as(buyer).post("/v1/orders", order);
        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        published.await("order.authorised.v1", orderId);
        accept(orderId, offer(orderId, STORE, 1));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        return orderId;
    }

    /// The courier hands the order over.
    ///
    /// @param fleet null for a courier without one
    /// @param cash zero if nothing is collected
    protected UUID handedOver(UUID orderId, @Nullable UUID fleet, long pay, long cash) {
        Map<String, Object> data = trip(fleet, pay);
        data.put("proof", "recipient_code");
        if (cash > 0) {
            data.put("collected", Map.of("method", "cash", "amount", yuan(cash)));
        }
        sendDeliveryEvent("delivery.delivered.v1", UUID.randomUUID(), orderId, data);
        return settled(orderId, "delivery.delivered");
    }

    /// The fleet's courier brings the bag back and earns 3.00.
    protected UUID broughtBack(UUID orderId, String fault) {
        return broughtBack(orderId, "recipient_unreachable", fault);
    }

    protected UUID broughtBack(UUID orderId, String reason, String fault) {
        Map<String, Object> data = trip(fleetId, 300);
        data.putAll(Map.of("reason", reason, "fault", fault));
        sendDeliveryEvent("delivery.returned.v1", UUID.randomUUID(), orderId, data);
        return settled(orderId, "delivery.returned");
    }

    private Map<String, Object> trip(@Nullable UUID fleet, long pay) {
        Map<String, Object> data = new HashMap<>(Map.of("courierId", courierId, "courierPay", yuan(pay)));
        if (fleet != null) {
            data.put("fleetId", fleet);
        }
        return data;
    }

    /// Waits until the timeline has this entry and no payment step is due.
    protected UUID settled(UUID orderId, String entry) {
        Awaitility.await(entry)
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(30))
                .until(() -> jdbc.sql("""
                        select exists (select from timeline_entry where order_id = :id and type = :type)
                            and not exists (select from payment where order_id = :id and step_due_at < '9000-01-01')
                        """)
                        .param("id", orderId)
                        .param("type", entry)
                        .query(Boolean.class)
                        .single());
        return orderId;
    }

    /// Refunds as an operator, and returns the refund's id once the provider has responded.
    protected String refunded(UUID orderId, long fen, String reason, String fault) {
        ApiResponse answer = asOperator()
                .post(
                        "/v1/orders/" + orderId + "/refunds",
                        Map.of("amount", yuan(fen), "reason", reason, "fault", fault));
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
        settled(orderId, "order.placed");
        return answer.text("/refundId");
    }

    /// Previews a refund and then makes it, and asserts that the ledger changes as the preview said.
    ///
    /// @return the preview
    protected JsonNode refundedAsPreviewed(ApiClient staff, UUID orderId, Map<String, Object> request) {
        String path = "/v1/orders/" + orderId;
        ApiResponse preview = staff.post(path + "/refund-previews", request);
        assertThat(preview.status()).as(preview.body()).isEqualTo(200);
        Map<String, Long> expected = shares(orderId);
        preview.json()
                .path("shares")
                .forEach(share -> expected.merge(share.path("party").asString(), -fen(share, "amount"), Long::sum));

        ApiResponse refund = staff.post(path + "/refunds", with(request, "bearer", preview.text("/bearer")));
        assertThat(refund.status()).as(refund.body()).isEqualTo(201);
        settled(orderId, "order.placed");

        assertThat(fen(refund.json(), "amount")).isEqualTo(fen(preview.json(), "amount"));
        assertThat(bearersShares(shares(orderId))).as(preview.body()).isEqualTo(bearersShares(expected));
        return preview.json();
    }

    private static Map<String, Long> bearersShares(Map<String, Long> shares) {
        shares.entrySet()
                .removeIf(share ->
                        share.getValue() == 0 || !share.getKey().matches("city|(store|platform|fleet|courier):.*"));
        return shares;
    }

    /// Returns the summary of the order's money, and asserts that it adds up.
    protected JsonNode money(UUID orderId) {
        ApiResponse answer = asOperator().get("/v1/orders/" + orderId + "/money");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        JsonNode money = answer.json();
        assertThat(fen(money, "paid"))
                .as(answer.body())
                .isEqualTo(fen(money, "kept") + fen(money, "refunded") + fen(money, "refundDue"));
        assertThat(money.path("keptFor")
                        .valueStream()
                        .mapToLong(charge -> fen(charge, "amount"))
                        .sum())
                .as(answer.body())
                .isEqualTo(fen(money, "kept") + fen(money, "unpaid"));
        return money;
    }

    protected void saveTariff(JsonNode terms) {
        String version = asOperator().get("/v1/order-tariff").header("ETag");
        assertThat(asOperator()
                        .withHeader("If-Match", version)
                        .put("/v1/order-tariff", terms)
                        .status())
                .isEqualTo(200);
    }

    protected static long fen(JsonNode node, String field) {
        return node.at("/" + field + "/amount").asLong();
    }

    protected LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), ZoneId.of("Asia/Shanghai"));
    }

    protected String thisWeek() {
        return "?from=" + today().minusDays(6) + "&to=" + today();
    }

    /// Returns each account's total for the order, without accounts whose total is zero.
    protected Map<String, Long> shares(UUID orderId) {
        Map<String, Long> shares = new HashMap<>();
        jdbc.sql("""
                select e.party, sum(e.amount)::bigint from ledger_entry e join ledger_journal j on j.id = e.journal_id
                where j.reference = :id group by e.party having sum(e.amount) <> 0
                """)
                .param("id", orderId.toString())
                .query(Row.to(row -> Map.entry(row.text("party"), row.number("sum"))))
                .list()
                .forEach(entry -> shares.put(entry.getKey(), entry.getValue()));
        return shares;
    }
}
