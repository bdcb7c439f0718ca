package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.booking.borrowers.EraseBorrower;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Tests a facility's own records of people, and that they give a keeper no way to a stranger's account.
class BorrowersIT extends AtTheToolShed {

    private final String phone = ToolShed.newPhone();

    @Autowired
    private EventSender sender;

    @Autowired
    private EraseBorrower eraseBorrower;

    private String pathOf(UUID borrower) {
        return shed.path + "/borrowers/" + borrower;
    }

    private List<String> found(String search) {
        return keeper.get(shed.path + "/borrowers?q=" + search)
                .json()
                .path("items")
                .valueStream()
                .map(it -> it.path("name").asString())
                .toList();
    }

    @Test
    void findsBorrowersByNameNumberOrPhone() {
        shed.borrower(Map.of("name", "José Silva", "number", "A12"));
        shed.borrower(Map.of("name", "Lin", "number", "A120", "phone", "138 0000 4321"));

        assertThat(found("JOSE")).containsExactly("José Silva");
        assertThat(found("a12")).containsExactly("José Silva");
        assertThat(found("4321")).containsExactly("Lin");
        ApiResponse first = keeper.get(shed.path + "/borrowers?limit=1");
        assertThat(first.text("/items/0/phone")).isEqualTo("+8613800004321");
        assertThat(keeper.get(shed.path + "/borrowers?limit=1&cursor=" + first.text("/nextCursor"))
                        .text("/items/0/number"))
                .isEqualTo("A12");
    }

    @Test
    void refusesATakenNumberAndABadPhone() {
        shed.borrower(Map.of("name", "Lin", "number", "a1"));
        UUID gao = shed.borrower(Map.of("name", "Gao"));

        for (var change : List.<Function<Map<String, Object>, ApiResponse>>of(
                details -> keeper.post(shed.path + "/borrowers", details),
                details -> keeper.put(pathOf(gao), details),
                details -> shed.tryToLend(shed.unit(), Map.of("borrower", details)))) {
            assertThat(change.apply(Map.of("name", "Gao", "number", "A1")).code())
                    .isEqualTo("member_number_taken");
            assertThat(change.apply(Map.of("name", "Gao", "phone", "12")).code())
                    .isEqualTo("phone_invalid");
            assertThat(change.apply(Map.of("name", " ")).status()).isEqualTo(400);
        }
    }

    @Test
    void findsTheStartOfALatinWordAndAnyPartOfAChineseName() {
        for (String name : List.of("Hana Iqbal", "Jo-Ana (J.) Birch", "王小明")) {
            shed.borrower(Map.of("name", name));
        }

        assertThat(found("ana")).containsExactly("Jo-Ana (J.) Birch");
        assertThat(found("(j.")).containsExactly("Jo-Ana (J.) Birch");
        assertThat(found("h.na")).isEmpty();
        assertThat(found("小明")).containsExactly("王小明");
    }

    @Test
    void keepsTheNameWithoutGroupsAndStaysOffTheListOfMembers() {
        UUID lin = shed.borrower(Map.of("name", "Lin"));
        UUID loan = shed.lend(shed.unit(), Map.of("residentId", lin));

        ok(keeper.put(shed.path + "/members/" + lin, Map.of("groups", List.of("trained"))));
        assertThat(keeper.get(shed.path + "/members").json().path("items")).isEmpty();
        ok(keeper.put(shed.path + "/members/" + lin, Map.of("groups", List.of())));

        assertThat(found("lin")).containsExactly("Lin");
        ok(keeper.put(pathOf(lin), Map.of("name", "Lin Wei")));
        assertThat(keeper.get(path(loan)).text("/residentName")).isEqualTo("Lin Wei");
    }

    @Test
    void aTypedNumberNeitherShowsNorBlocksItsAccount() {
        reachable(ann, phone);
        IDENTITY.resetRequests();

        UUID loan = shed.lend(
                shed.unit(), Map.of("borrower", Map.of("name", "Ann", "phone", phone), "startedOn", day(-30)));

        assertThat(keeper.get(path(loan) + "/contact").json().properties())
                .extracting(Map.Entry::getKey)
                .containsExactly("typedPhone");
        assertThat(IDENTITY.getAllServeEvents())
                .noneMatch(call -> call.getRequest().getUrl().startsWith("/v1/re"));
        assertThat(asAnn.get(path(loan)).status()).isEqualTo(404);
        reserve(ann, facility.items("Drill", 1), 1);
    }

    @Test
    void anAccountsIdCannotBecomeARecord() {
        reachable(bob, phone);
        ok(keeper.put(shed.path + "/members/" + ann, Map.of("groups", List.of("members"))));

        assertThat(keeper.put(pathOf(ann), Map.of("name", "Ann", "phone", phone))
                        .status())
                .isEqualTo(404);
        assertThat(keeper.delete(pathOf(ann)).status()).isEqualTo(404);
        assertThat(link(bob, "accept", "Ann").status()).isEqualTo(404);
    }

    @Test
    void booksARoomForABorrowerOnlyAgainstCash() {
        Map<String, Object> request = TestFacility.booking(hour(1, 10), hour(1, 11), room(NOTHING));
        request.put("residentId", shed.borrower(Map.of("name", "Lin")));
        request.put("consent", Map.of("by", "in_person", "at", clock.instant().toString()));
        UUID id = UUID.fromString(ok(keeper.post("/v1/bookings", request)).text("/bookingId"));

        assertThat(keeper.post(
                                path(id) + "/confirm",
                                Map.of("payment", Map.of("method", "provider", "token", "tok_good_1")))
                        .code())
                .isEqualTo("payment_method_not_offered");
        facility.payInCash(id);
    }

    @Test
    void theResidentLinksARecordByItsName() {
        reachable(ann, phone);
        UUID lin = shed.borrower(Map.of("name", "Lín Wei", "phone", phone, "number", "7"));
        ok(keeper.put(shed.path + "/members/" + lin, Map.of("groups", List.of("trained"))));
        ok(keeper.put(shed.path + "/members/" + ann, Map.of("groups", List.of("elderly"))));
        UUID loan = shed.lend(shed.unit(), Map.of("residentId", lin));

        ApiResponse asked = asAnn.get("/v1/borrower-links");
        assertThat(asked.text("/items/0/facilityName")).isEqualTo("House");
        assertThat(asked.body()).doesNotContain("Wei", lin.toString());
        assertThat(link(ann, "preview", "linwei").text("/bookings/0/name")).isEqualTo("Wrench");
        assertThat(asAnn.get(path(loan)).status()).isEqualTo(404);
        assertThat(link(ann, "accept", "linwei").status()).isEqualTo(204);

        assertThat(asAnn.get(path(loan)).text("/residentId")).isEqualTo(ann.toString());
        assertThat(asAnn.get("/v1/borrower-links").json().path("items")).isEmpty();
        JsonNode record = keeper.get(shed.path + "/borrowers").json().at("/items/0");
        assertThat(record.path("linked").asBoolean()).isTrue();
        assertThat(record.path("groups").valueStream().map(JsonNode::asString))
                .containsExactlyInAnyOrder("trained", "elderly");
        assertThat(shed.tryToLend(shed.unit(), Map.of("residentId", lin)).code())
                .isEqualTo("borrower_unknown");
        assertThat(keeper.put(pathOf(ann), Map.of("name", "Lin", "phone", ToolShed.newPhone()))
                        .code())
                .isEqualTo("borrower_linked");
        assertThat(keeper.delete(pathOf(ann)).code()).isEqualTo("borrower_linked");
    }

    @Test
    void aLinkOpensNoContactDetailsAndMovesNothingOfOtherFacilities() {
        reachable(ann, phone);
        UUID lin = shed.borrower(Map.of("name", "Lin", "phone", phone));
        UUID before = shed.lend(shed.unit(), Map.of("residentId", lin));
        TestFacility other = TestFacility.open(api);
        Map<String, Object> planted = TestFacility.booking(hour(1, 10), hour(1, 11), other.room("Hall"));
        planted.putAll(Map.of(
                "residentId",
                lin,
                "consent",
                Map.of("by", "phone", "at", clock.instant().toString())));
        UUID elsewhere = UUID.fromString(
                ok(api.as(other.keeper).post("/v1/bookings", planted)).text("/bookingId"));

        link(ann, "accept", "Lin");
        UUID after = shed.lend(shed.unit(), Map.of("residentId", ann));

        for (UUID loan : List.of(before, after)) {
            assertThat(keeper.get(path(loan) + "/contact").json().properties())
                    .extracting(Map.Entry::getKey)
                    .containsExactly("typedPhone");
        }
        assertThat(asAnn.get(path(elsewhere)).status()).isEqualTo(404);
    }

    @Test
    void allowsFiveWrongNamesADay() {
        reachable(ann, phone);
        shed.borrower(Map.of("name", "Lin", "phone", phone));

        for (String step : List.of("preview", "accept", "preview", "accept", "preview")) {
            assertThat(link(ann, step, "Gao").code()).isEqualTo("name_differs");
        }

        assertThat(link(ann, "preview", "Lin").code()).isEqualTo("too_many_names");
        assertThat(link(ann, "accept", "Lin").code()).isEqualTo("too_many_names");
        assertThat(link(bob, "accept", "Lin").status()).isEqualTo(404);
        goTo(1, 11);
        assertThat(link(ann, "accept", "Lin").status()).isEqualTo(204);
    }

    @Test
    void notMeHidesTheQuestionAndShowsTheKeeperNothing() {
        reachable(ann, phone);
        UUID lin = shed.borrower(Map.of("name", "Lin", "phone", phone));
        String before = keeper.get(shed.path + "/borrowers").body();

        assertThat(asAnn.post("/v1/borrower-links/" + facility.id + "/dismiss").status())
                .isEqualTo(204);

        assertThat(asAnn.get("/v1/borrower-links").json().path("items")).isEmpty();
        assertThat(keeper.get(shed.path + "/borrowers").body()).isEqualTo(before);
        assertThat(keeper.delete(pathOf(lin)).status()).isEqualTo(204);
    }

    @Test
    void erasesARecordOnceNothingIsOut() {
        String name = "Lin " + UUID.randomUUID();
        UUID unit = shed.unit();
        UUID lin = shed.borrower(Map.of("name", name, "phone", phone));
        UUID loan = shed.lend(unit, Map.of("residentId", lin));
        UUID upcoming = UUID.fromString(ok(keeper.post(
                        "/v1/resources/" + facility.items("Drill", 1) + "/loans",
                        Map.of(
                                "day",
                                day(2),
                                "residentId",
                                lin,
                                "consent",
                                Map.of("by", "phone", "at", clock.instant().toString()))))
                .text("/bookingId"));

        assertThat(keeper.delete(pathOf(lin)).code()).isEqualTo("borrower_has_loans");
        assertThat(facility.state(upcoming)).isEqualTo("held");
        takeBack(loan, unit.toString());
        assertThat(keeper.delete(pathOf(lin)).code()).isEqualTo("bookings_affected");
        assertThat(facility.state(upcoming)).isEqualTo("held");
        assertThat(keeper.delete(pathOf(lin) + "?cancelsAtMost=1").status()).isEqualTo(204);

        assertThat(facility.state(upcoming)).isEqualTo("cancelled");
        assertThat(AtHome.tablesWith(jdbc, name)).isEmpty();
        assertThat(AtHome.tablesWith(jdbc, phone)).isEmpty();
    }

    @Test
    void erasesARecordAfterTwoUnusedYears() {
        shed.borrower(Map.of("name", "Unused"));
        shed.lend(shed.unit(), Map.of("borrower", Map.of("name", "Overdue"), "startedOn", day(-30)));
        UUID unit = shed.unit();
        takeBack(shed.lend(unit, Map.of("borrower", Map.of("name", "Recent"))), unit.toString());
        reachable(ann, phone);
        shed.borrower(Map.of("name", "Linked", "phone", phone));
        link(ann, "accept", "Linked");
        jdbc.sql("update member set borrower_since = borrower_since - interval '732 days' where facility_id = :id")
                .param("id", facility.id)
                .update();

        eraseBorrower.eraseUnused(clock.instant());

        assertThat(keeper.get(shed.path + "/borrowers")
                        .json()
                        .path("items")
                        .valueStream()
                        .map(it -> it.path("name").asString()))
                .containsExactlyInAnyOrder("Overdue", "Recent", "Linked");
    }

    @Test
    void exportsAndErasesALinkedRecordWithTheAccount() {
        String name = "Lin " + UUID.randomUUID();
        reachable(ann, phone);
        UUID unit = shed.unit();
        takeBack(
                shed.lend(unit, Map.of("borrower", Map.of("name", name, "phone", phone, "number", "N7"))),
                unit.toString());
        link(ann, "preview", "Gao");
        link(ann, "accept", name);

        ApiResponse export = api.as(Tokens.service()).get("/v1/residents/" + ann + "/record");
        assertThat(export.text("/groups/0/typedPhone")).isEqualTo(phone);
        assertThat(export.text("/groups/0/memberNumber")).isEqualTo("N7");
        assertThat(export.text("/bookings/0/name")).isEqualTo(name);
        assertThat(export.json().at("/borrowerLinks/wrongNamesAt")).hasSize(1);
        eraseAccount(sender, ann);

        assertThat(AtHome.tablesWith(jdbc, name)).isEmpty();
        assertThat(AtHome.tablesWith(jdbc, phone)).isEmpty();
        assertThat(AtHome.tablesWith(jdbc, ann.toString())).doesNotContain("wrong_borrower_name", "member", "booking");
    }

    @Test
    void erasesARecordOnceItsCashIsPaidBack() {
        UUID mowers =
                facility.create(TestFacility.priced("items", "Mower", Map.of("deposit", TestFacility.yuan(20_000))));
        UUID unit = facility.unit(mowers, "M1");
        UUID lin = shed.borrower(Map.of("name", "Lin"));
        UUID loan = shed.lend(unit, Map.of("residentId", lin, "costsAtMost", TestFacility.yuan(20_000)));
        takeBack(loan, unit.toString());
        assertThat(keeper.delete(pathOf(lin)).code()).isEqualTo("borrower_is_owed_cash");
        ok(keeper.post(path(loan) + "/deposit", Map.of("keep", TestFacility.yuan(0))));
        await(loan, "/payments/0/state", "released");

        Map<String, Object> byPhone = Map.of(
                "day",
                day(2),
                "residentId",
                lin,
                "consent",
                Map.of("by", "phone", "at", clock.instant().toString()));
        UUID upcoming = UUID.fromString(
                ok(keeper.post("/v1/resources/" + mowers + "/loans", byPhone)).text("/bookingId"));
        facility.payInCash(upcoming);
        assertThat(keeper.delete(pathOf(lin) + "?cancelsAtMost=1").code()).isEqualTo("borrower_is_owed_cash");
        ok(keeper.post(path(upcoming) + "/cancel", NOTHING));
        await(upcoming, "/payments/0/state", "released");
        assertThat(keeper.delete(pathOf(lin)).code()).isEqualTo("borrower_is_owed_cash");

        facility.payCashBack();
        assertThat(keeper.delete(pathOf(lin)).status()).isEqualTo(204);
    }
}
