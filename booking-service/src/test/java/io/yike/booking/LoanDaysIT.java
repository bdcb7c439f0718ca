package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Tests loans that count in days, and their renewals.
class LoanDaysIT extends AtTheToolShed {

    private ApiResponse renew(ApiClient caller, UUID id, int dueIn) {
        return caller.post(path(id) + "/renew", Map.of("end", closing(dueIn)));
    }

    private UUID borrowedByAnn(UUID tool) {
        UUID id = reserve(ann, tool, 0);
        handOut(id);
        return id;
    }

    @Test
    void newToolsCopyTheDefaultsAndAnEditThatOmitsThemKeepsThem() {
        String tool = "/v1/resources/" + facility.items("Drill", 0);
        Map<String, Object> edit = TestFacility.resource("items", "Drill");
        edit.remove("kind");

        facility.edit(tool, 1, edit);
        facility.edit(shed.path, 1, TestFacility.profile());

        assertThat(keeper.get(tool).text("/rules/loanDays")).isEqualTo("7");
        assertThat(keeper.get(tool).text("/rules/renewals")).isEqualTo("1");
        assertThat(keeper.get(shed.path).text("/loanDefaults/loanDays")).isEqualTo("7");
        assertThat(keeper.get("/v1/resources/" + facility.room("Hall")).text("/rules/loanDays"))
                .isEmpty();
        TestFacility.setRule(edit, "loanDays", 0);
        facility.edit(tool, 2, edit);
        assertThat(keeper.get(tool + "/loan-days").json().path("items")).isEmpty();
        assertThat(asAnn.post(tool + "/loans", Map.of("day", day(1))).code()).isEqualTo("resource_unknown");
    }

    @Test
    void listsNoDaysOfAnUnknownToolOrForAnInvalidToken() {
        String days = "/v1/resources/" + UUID.randomUUID() + "/loan-days";

        assertThat(api.anonymous().get(days).status()).isEqualTo(404);
        assertThat(api.withHeader("Authorization", "Bearer not-a-token")
                        .get(days)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void givesPresentToolsNewDefaultsOnlyOnRequest() {
        String tool = "/v1/resources/" + facility.items("Drill", 0);
        String room = "/v1/resources/" + facility.room("Hall");
        Map<String, Object> profile = TestFacility.profile();

        profile.put("loanDefaults", Map.of("loanDays", 14));
        facility.edit(shed.path, 1, profile);
        assertThat(keeper.get(tool).text("/rules/loanDays")).isEqualTo("7");
        profile.put("loanDefaults", Map.of("loanDays", 14, "forAllTools", true));
        facility.edit(shed.path, 2, profile);

        assertThat(keeper.get(tool).text("/rules/loanDays")).isEqualTo("14");
        assertThat(keeper.get(room).text("/rules/loanDays")).isEmpty();
    }

    @Test
    void isDueOnTheNextOpenDay() {
        Map<String, Object> hours = new HashMap<>(TestFacility.nineToFive());
        hours.put("exceptions", List.of(Map.of("date", day(8), "openings", List.of())));
        UUID drills = ToolShed.open(api, hours).facility.items("Drill", 1);

        JsonNode days =
                asAnn.get("/v1/resources/" + drills + "/loan-days").json().path("items");

        assertThat(days.valueStream().map(it -> it.path("day").asString()))
                .contains(day(0), day(9))
                .doesNotContain(day(8));
        assertThat(days.at("/1/start").asString()).isEqualTo(hour(1, 9).toString());
        assertThat(days.at("/1/end").asString()).isEqualTo(closing(9));
        assertThat(asAnn.get(path(reserve(ann, drills, 1))).text("/end")).isEqualTo(closing(9));
        String loans = "/v1/resources/" + drills + "/loans";
        assertThat(asAnn.post(loans, Map.of("day", day(8))).code()).isEqualTo("closed");
        assertThat(asAnn.post(loans, Map.of("day", day(-1))).code()).isEqualTo("too_soon");
        assertThat(asAnn.post(loans, Map.of("day", day(100))).code()).isEqualTo("too_far_ahead");
    }

    @Test
    void listsAsFreeExactlyTheDaysThatCanBeBooked() {
        UUID drills = facility.items("Drill", 1);
        reserve(bob, drills, 10);

        for (JsonNode day :
                asAnn.get("/v1/resources/" + drills + "/loan-days").json().path("items")) {
            ApiResponse held = asAnn.post(
                    "/v1/resources/" + drills + "/loans",
                    Map.of("day", day.path("day").asString()));
            assertThat(held.status())
                    .as(day.toString())
                    .isEqualTo(day.path("free").asBoolean() ? 201 : 409);
            if (held.status() == 201) {
                ok(asAnn.post("/v1/bookings/" + held.text("/bookingId") + "/cancel"));
            }
        }
    }

    @Test
    void keepsTheLongestTimeForRequestsWithAnEnd() {
        UUID drills = facility.items("Drill", 1);

        assertThat(asAnn.post("/v1/bookings", TestFacility.booking(hour(1, 9), hour(8, 17), drills))
                        .code())
                .isEqualTo("too_long");
    }

    @Test
    void canBeMovedAndCollectedUntilClosingTime() {
        UUID drills = facility.items("Drill", 1);
        UUID id = reserve(ann, drills, 2);
        JsonNode tomorrow =
                asAnn.get(path(id) + "/loan-days?from=" + day(1)).json().at("/items/0");
        assertThat(tomorrow.path("free").asBoolean()).isTrue();
        ok(asAnn.put(
                path(id) + "/time",
                Map.of(
                        "start",
                        tomorrow.path("start").asString(),
                        "end",
                        tomorrow.path("end").asString())));
        UUID missed = reserve(bob, facility.items("Saw", 1), 1);
        UUID hourly = facility.book(bob, hour(1, 9), hour(1, 10), facility.items("Rake", 1));

        goTo(1, 16);
        await(hourly, "/state", "no_show");
        assertThat(facility.state(id)).isEqualTo("confirmed");
        handOut(id);
        goTo(1, 18);
        await(missed, "/state", "no_show");
    }

    @Test
    void theResidentRenewsAsOftenAsAllowedAndTheKeeperMore() {
        UUID id = borrowedByAnn(facility.items("Drill", 1));
        assertThat(asAnn.get(path(id) + "/renewal-terms").text("/end")).isEqualTo(closing(14));
        assertThat(renew(asAnn, id, 15).code()).isEqualTo("renewal_changed");

        assertThat(renew(asAnn, id, 14).text("/end")).isEqualTo(closing(14));
        assertThat(renew(asAnn, id, 14).text("/end")).isEqualTo(closing(14));

        assertThat(asAnn.get(path(id) + "/renewal-terms").text("/refusal")).isEqualTo("renewals_used");
        assertThat(renew(asAnn, id, 21).code()).isEqualTo("renewals_used");
        assertThat(renew(keeper, id, 21).text("/end")).isEqualTo(closing(21));
    }

    @Test
    void onlyTheKeeperRenewsAnOverdueLoan() {
        UUID id = borrowedByAnn(facility.items("Drill", 1));
        UUID longOverdue = shed.lend(shed.unit(), Map.of("startedOn", day(-60)));
        goTo(8, 10);
        await(id, "/state", "overdue");

        assertThat(renew(asAnn, id, 14).code()).isEqualTo("renewal_overdue");
        assertThat(renew(keeper, id, 14).text("/state")).isEqualTo("in_use");
        assertThat(renew(keeper, longOverdue, 15).text("/state")).isEqualTo("in_use");
    }

    @Test
    void doesNotRenewIfAnotherBookingNeedsTheUnit() {
        UUID drills = facility.items("Drill", 1);
        UUID id = borrowedByAnn(drills);
        UUID next = reserve(bob, drills, 9);

        assertThat(asAnn.get(path(id) + "/renewal-terms").text("/refusal")).isEqualTo("unit_needed");
        assertThat(renew(keeper, id, 14).code()).isEqualTo("unit_needed");
        assertThat(renew(keeper, next, 23).code()).isEqualTo("not_renewable");
    }

    @Test
    void renewsAtTheCurrentPriceOnceItIsPaid() {
        Map<String, Object> tool = TestFacility.resource("items", "Mower");
        UUID mower = facility.create(tool);
        facility.unit(mower, "M1");
        UUID id = borrowedByAnn(mower);
        tool.remove("kind");
        tool.put("pricing", Map.of("perHour", TestFacility.yuan(10)));
        facility.edit("/v1/resources/" + mower, 1, tool);
        assertThat(asAnn.get(path(id) + "/renewal-terms").text("/fee/amount")).isEqualTo("1680");
        assertThat(renew(asAnn, id, 14).code()).isEqualTo("price_differs");
        assertThat(asAnn.post(path(id) + "/renew", Map.of("end", closing(14), "free", true))
                        .code())
                .isEqualTo("price_differs");
        assertThat(asAnn.post(
                                path(id) + "/renew",
                                Map.of(
                                        "end",
                                        closing(14),
                                        "payment",
                                        Map.of("method", "cash"),
                                        "costsAtMost",
                                        TestFacility.yuan(100_000)))
                        .code())
                .isEqualTo("payment_method_not_offered");

        Map<String, Object> card = Map.of("method", "provider", "token", "tok_good_" + id);
        assertThat(asAnn.post(path(id) + "/renew", Map.of("end", closing(14), "payment", card))
                        .code())
                .as("without costsAtMost")
                .isEqualTo("price_differs");
        ok(asAnn.post(
                path(id) + "/renew",
                Map.of("end", closing(14), "payment", card, "costsAtMost", TestFacility.yuan(100_000))));

        await(id, "/end", closing(14));
        assertThat(asAnn.get(path(id) + "/renewal-terms").text("/renewalsLeft")).isEqualTo("0");
        assertThat(renew(keeper, id, 21).code()).isEqualTo("price_differs");
        assertThat(keeper.post(path(id) + "/renew", Map.of("end", closing(21), "free", true))
                        .text("/charges/fee/amount"))
                .isEqualTo("1680");
    }

    @Test
    void chargesARenewalOnlyForTheUnitsThatAreOut() {
        UUID drills = facility.create(TestFacility.priced(
                "items", "Drill", Map.of("rates", List.of(Map.of("perDay", TestFacility.yuan(100))))));
        UUID returned = facility.unit(drills, "D1");
        facility.unit(drills, "D2");
        UUID loan = UUID.fromString(
                ok(asAnn.post("/v1/resources/" + drills + "/loans", Map.of("day", day(0), "quantity", 2)))
                        .text("/bookingId"));
        facility.payInCash(loan);
        handOut(loan);

        takeBack(loan, returned.toString());

        assertThat(asAnn.get(path(loan) + "/renewal-terms").text("/fee/amount")).isEqualTo("700");
    }

    @Test
    void anEarlyHandOutKeepsThePriceAndTheDueDayAlsoInARenewal() {
        UUID drills = facility.create(TestFacility.priced(
                "items", "Drill", Map.of("rates", List.of(Map.of("perDay", TestFacility.yuan(100))))));
        facility.unit(drills, "D1");
        UUID loan = UUID.fromString(ok(asAnn.post("/v1/resources/" + drills + "/loans", Map.of("day", day(3))))
                .text("/bookingId"));
        facility.payInCash(loan);

        handOut(loan);

        assertThat(asAnn.get(path(loan)).text("/end")).isEqualTo(closing(10));
        assertThat(asAnn.get(path(loan)).text("/charges/fee/amount")).isEqualTo("700");
        assertThat(asAnn.get(path(loan) + "/renewal-terms").text("/fee/amount")).isEqualTo("700");
    }
}
