package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Balances, statements, transfers and the operator's overview. Each order costs 29.00.
class AccountsIT extends MoneyJourney {

    @Test
    void tracksACouriersCashAndPayUntilSettled() {
        handedOver(ready(inCash()), null, 400, 2900);
        handedOver(ready(delivery()), null, 400, 0);
        assertThat(account(courierParty)).isEqualTo("city -2100 2900 800");
        assertThat(unsettled()).contains(courierParty);

        assertThat(transfer(asOperator(), courierParty, "cash_hand_in", 2901, " ")
                        .code())
                .isEqualTo("amount_not_due");
        assertThat(transfer(asOperator(), courierParty, "cash_hand_in", 2900, " ")
                        .status())
                .isEqualTo(201);
        assertThat(transfer(asOperator(), courierParty, "payout", 500, " ").code())
                .isEqualTo("reference_required");
        assertThat(transfer(asOperator(), courierParty, "payout", 500, "B-1").status())
                .isEqualTo(201);
        assertThat(transfer(asOperator(), courierParty, "payout", 300, " B-1").code())
                .isEqualTo("transfer_recorded");
        assertThat(transfer(asOperator(), courierParty, "payout", 300, "B-2").status())
                .isEqualTo(201);

        assertThat(account(courierParty)).isEqualTo("city 0 0 0");
        assertThat(unsettled()).doesNotContain(courierParty);
        ApiClient courier = api.as(Tokens.caller(Role.COURIER, courierParty));
        assertThat(courier.get("/v1/transfers?kind=payout").json().findValuesAsString("reference"))
                .containsExactlyInAnyOrder("B-1", "B-2");
        JsonNode statement = courier.get("/v1/accounts/" + courierParty + "/statement" + thisWeek())
                .json();
        assertThat(fen(statement, "totals/earned")).isEqualTo(800);
        assertThat(statement.at("/totals/orders").asInt()).isEqualTo(2);
        assertThat(statement.findValues("transferId")).hasSize(3);
        assertThat(courier.get("/v1/settlements/" + courierParty + "/" + today())
                        .text("/currencies/0/owed/amount"))
                .isEqualTo("-2100");
    }

    @Test
    void keepsAFleetsCourierBetweenCourierAndFleet() {
        UUID orderId = handedOver(ready(inCash()), fleetId, 300, 2900);
        ApiClient fleet = api.as(Tokens.caller(Role.FLEET, fleetParty));

        JsonNode statement = fleet.get("/v1/accounts/" + fleetParty + "/statement" + thisWeek())
                .json();
        assertThat(statement.at("/lines/0/amounts/delivery_fee").asLong()).isEqualTo(400);
        assertThat(fen(statement, "lines/0/courierPay")).isEqualTo(300);
        assertThat(statement.at("/lines/0/courier").asString()).isEqualTo(courierParty);
        assertThat(fen(statement, "totals/courierPay")).isEqualTo(300);
        assertThat(fleet.get("/v1/accounts/" + fleetParty + "/statement-export" + thisWeek())
                        .body()
                        .lines())
                .hasSize(2)
                .last()
                .asString()
                .contains(orderId + ",completion,CNY,")
                .endsWith(",-25.00,3.00");
        assertThat(account(courierParty)).isEqualTo(fleetParty + " -2600 2900 300");
        assertThat(fleet.get("/v1/accounts").json().findValuesAsString("party")).containsExactly(courierParty);

        assertThat(transfer(fleet, courierParty, "cash_hand_in", 2900, "R-1").status())
                .isEqualTo(201);

        assertThat(transfer(fleet, fleetParty, "cash_hand_in", 2900, "R-1").status())
                .isEqualTo(404);
        assertThat(account(courierParty)).isEqualTo(fleetParty + " 300 0 300");
        assertThat(fleet.get("/v1/transfers").text("/items/0/settlesWith")).isEqualTo(fleetParty);
        assertThat(account(fleetParty)).isEqualTo("city -2500 2900 400");
        assertThat(fleet.get("/v1/transfers").json().findValuesAsString("party"))
                .containsExactly(courierParty);
        assertThat(fleet.get("/v1/transfers?party=" + fleetParty).json().path("items"))
                .isEmpty();
    }

    @Test
    void reversesAMistakeOnceAndAcceptsItsReferenceAgain() {
        handedOver(ready(inCash()), null, 400, 2900);
        String wrong = transfer(asOperator(), courierParty, "cash_hand_in", 2090, "R-1")
                .text("/transferId");
        String path = "/v1/transfers/" + wrong + "/reversal";
        Map<String, String> reason = Map.of("reason", "Digits swapped");
        ApiClient once = asOperator().withHeader("Idempotency-Key", "reverse-" + wrong);

        assertThat(asOperator().post(path, Map.of("reason", " ")).status()).isEqualTo(400);
        assertThat(once.post(path, reason).text("/reversalReason")).isEqualTo("Digits swapped");
        assertThat(once.post(path, reason).status()).isEqualTo(200);
        assertThat(once.post(path, Map.of("reason", "Another")).code()).isEqualTo("idempotency_key_reused");
        assertThat(asOperator().post(path, reason).code()).isEqualTo("transfer_reversed");

        assertThat(account(courierParty)).isEqualTo("city -2500 2900 400");
        assertThat(transfer(asOperator(), courierParty, "cash_hand_in", 2900, "R-1")
                        .status())
                .isEqualTo(201);
        assertThat(transfer(asOperator(), courierParty, "cash_hand_in", 1, "R-1")
                        .code())
                .isEqualTo("transfer_recorded");
        assertThat(account(courierParty)).isEqualTo("city 400 0 400");
        JsonNode transfers =
                asOperator().get("/v1/transfers?party=" + courierParty).json();
        assertThat(transfers.path("items")).hasSize(2);
        assertThat(transfers.findValues("reversedAt")).hasSize(1);
        JsonNode statement = asOperator()
                .get("/v1/accounts/" + courierParty + "/statement" + thisWeek())
                .json();
        assertThat(statement.at("/totals/amounts/cash_hand_in").asLong()).isEqualTo(2900);
        assertThat(statement.findValues("transferId")).hasSize(2);
        assertThat(asOperator()
                        .get("/v1/settlements/" + courierParty + "/" + today())
                        .text("/currencies/0/owed/amount"))
                .isEqualTo("-2500");
    }

    @Test
    void paysOutOnceWhenManyTryAtOnce() throws Exception {
        handedOver(ready(delivery()), null, 400, 0);
        List<Callable<Integer>> payouts = IntStream.range(0, 6)
                .<Callable<Integer>>mapToObj(
                        number -> () -> transfer(asOperator(), platformParty, "payout", 220, "B-" + number)
                                .status())
                .toList();

        List<Integer> statuses = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var status : threads.invokeAll(payouts)) {
                statuses.add(status.get());
            }
        }

        assertThat(statuses).containsOnly(201, 422).containsOnlyOnce(201);
    }

    @Test
    void showsOneLinePerOrderAcrossDaysAndPages() {
        UUID first = handedOver(ready(delivery()), null, 400, 0);
        clock.advance(Duration.ofDays(1));
        UUID second = handedOver(ready(delivery()), null, 400, 0);
        refunded(first, 1250, "item_damaged", "store");
        String path = "/v1/accounts/" + platformParty + "/statement";

        JsonNode page = asPlatform().get(path + thisWeek() + "&limit=1").json();
        JsonNode last = asPlatform()
                .get(path + thisWeek() + "&limit=1&cursor="
                        + page.path("nextCursor").asString())
                .json();
        JsonNode day =
                asPlatform().get(path + "?from=" + today() + "&to=" + today()).json();

        assertThat(page.at("/lines/0/orderId").asString()).isEqualTo(second.toString());
        assertThat(last.at("/lines/0/orderId").asString()).isEqualTo(first.toString());
        assertThat(fen(last, "lines/0/net")).isEqualTo(110);
        assertThat(last.has("nextCursor")).isFalse();
        assertThat(last.path("days")).hasSize(2);
        assertThat(last.at("/totals/refunds").asInt()).isEqualTo(1);
        assertThat(fen(day, "opening")).isEqualTo(220);
        assertThat(fen(day, "closing")).isEqualTo(330);
        for (String form : List.of("", "-export")) {
            assertThat(asPlatform()
                            .get(path + form + "?from=2026-01-02&to=2026-01-01")
                            .code())
                    .isEqualTo("range_not_possible");
            assertThat(asPlatform()
                            .get(path + form + "?from=2025-01-01&to=2026-01-02")
                            .code())
                    .isEqualTo("range_not_possible");
        }
        assertThat(asOperator().get("/v1/accounts?cursor=AAAA").code()).isEqualTo("invalid_cursor");
    }

    @Test
    void listsALateOrderBehindAnotherStoresBacklog() {
        UUID late = ready(delivery());
        UUID careless = UUID.randomUUID();
        jdbc.sql("""
                        update orders set detail = jsonb_set(detail, '{acceptance,promiseAt}', to_jsonb(:recent::text))
                        where id = :id;
                        insert into orders (id, store_id, detail, kind, fulfilment, buyer_role, buyer_id, goods_total,
                            delivery_fee, currency, pay_by, latitude, longitude, unreachable, placed_at, updated_at,
                            sequence, state, delivery, agreement)
                        select gen_random_uuid(), :store, jsonb_set(detail, '{acceptance,promiseAt}', to_jsonb(:old::text)),
                            kind, fulfilment, buyer_role, buyer_id, goods_total, delivery_fee, currency, pay_by, latitude,
                            longitude, unreachable, placed_at, updated_at, sequence, state, delivery, agreement
                        from orders, generate_series(1, 100) where id = :id
                        """)
                .params(Map.of(
                        "id",
                        late,
                        "store",
                        careless,
                        "recent",
                        secondsFromNow(-300 * 86_400),
                        "old",
                        secondsFromNow(-301 * 86_400)))
                .update();
        try {
            assertThat(overview().path("attention").findValuesAsString("orderId"))
                    .hasSize(100)
                    .contains(late.toString());
        } finally {
            jdbc.sql("delete from orders where store_id = :store")
                    .param("store", careless)
                    .update();
            handedOver(late, null, 400, 0);
        }
    }

    @Test
    void sumsUpTheOperatorsDay() {
        JsonNode before = overview();
        UUID punctual = handedOver(ready(inCash()), null, 400, 2900);
        refunded(punctual, 500, "item_missing", "store");
        UUID late = ready(delivery());
        jdbc.sql(
                        "update orders set detail = jsonb_set(detail, '{acceptance,promiseAt}', to_jsonb(:at::text)) where id = :id")
                .param("at", secondsFromNow(-400 * 86_400))
                .param("id", late)
                .update();
        assertThat(overview().at("/attention/0/orderId").asString()).isEqualTo(late.toString());
        assertThat(overview().at("/attention/0/kind").asString()).isEqualTo("late");
        handedOver(late, null, 400, 0);

        JsonNode after = overview();

        Map.of(
                        "/orders/placed",
                        2L,
                        "/orders/delivered",
                        2L,
                        "/orders/onTime",
                        1L,
                        "/orders/paid/amount",
                        5800L,
                        "/money/paid/amount",
                        5800L,
                        "/money/refunded/amount",
                        500L,
                        "/money/cashHeld/amount",
                        2900L,
                        "/money/refundsDue/amount",
                        500L)
                .forEach((figure, more) -> assertThat(
                                after.at(figure).asLong() - before.at(figure).asLong())
                        .as(figure)
                        .isEqualTo(more));
        assertThat(after.path("hours")
                        .valueStream()
                        .mapToLong(hour -> hour.path("orders").asLong())
                        .sum())
                .isEqualTo(after.at("/orders/placed").asLong());
        assertThat(after.at("/stores/0/storeName").asString()).isEqualTo("Corner shop");
        assertThat(after.at("/areas/0/point/lat").asDouble()).isEqualTo(31.2325);
    }

    private JsonNode overview() {
        ApiResponse answer = asOperator().get("/v1/daily-overviews/" + today());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    private List<String> unsettled() {
        List<String> parties = new ArrayList<>();
        String cursor = "";
        do {
            ApiResponse page = asOperator().get("/v1/accounts?kind=courier&limit=2" + cursor);
            parties.addAll(page.json().findValuesAsString("party"));
            cursor = page.text("/nextCursor").isEmpty() ? "" : "&cursor=" + page.text("/nextCursor");
        } while (!cursor.isEmpty());
        assertThat(parties).doesNotHaveDuplicates();
        return parties;
    }

    /// Returns the party's account as text: whom it settles with, the balance, the cash held and the next payout.
    private String account(String party) {
        JsonNode account = asOperator().get("/v1/accounts/" + party).json();
        return "%s %d %d %d"
                .formatted(
                        account.path("settlesWith").asString(),
                        fen(account, "balance"),
                        fen(account, "cashHeld"),
                        fen(account, "payable"));
    }

    private static ApiResponse transfer(ApiClient caller, String party, String kind, long fen, String reference) {
        return caller.post(
                "/v1/transfers", Map.of("party", party, "kind", kind, "amount", yuan(fen), "reference", reference));
    }
}
