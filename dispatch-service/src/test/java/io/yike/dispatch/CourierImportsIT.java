package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.erasure.PersonalData;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.Tokens;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// Couriers from a list.
class CourierImportsIT extends Journey {

    @Test
    void registersTwoHundredCouriersOnce() {
        String list = IntStream.range(0, 200)
                .mapToObj(
                        n -> (n + 1) + ",骑手" + n + ",31010119900101" + (1000 + n) + "," + (13800001000L + n) + ",电动车,有")
                .collect(Collectors.joining("\n", "骑手花名册\n序号,姓名,身份证号,手机号码,交通工具,保温箱\n", ""));

        assertThat(counts(importList("trial=true", list))).isEqualTo("200/0/0");
        assertThat(town.fleet().get("/v1/couriers").json().path("items")).isEmpty();
        ApiResponse imported = importList("", list);

        assertThat(counts(imported)).isEqualTo("200/0/0");
        assertThat(counts(importList("", list))).isEqualTo("0/0/200");
        ApiResponse last = town.fleet().get("/v1/couriers/" + imported.text("/couriers/199/courierId"));
        assertThat(List.of(last.text("/name"), last.text("/phone"), last.text("/vehicle"), last.text("/fleetId")))
                .containsExactly("骑手199", "+8613800001199", "e_bike", town.fleetId.toString());
    }

    @Test
    void updatesKnownCouriersAndNamesEachRowThatItSkips() {
        importList("", "Name,Mobile\nAna Silva,138 0000 2001\nRui Costa,\nLi Na,13800002003\n");

        ApiResponse second = importList("otherVehicle=none", """
                First name;Surname;Phone;Vehicle;Max orders
                Ana;Silva;+86 138-0000-2001;Cargo bike;５
                Rui;Costa;13800002002;;
                Bo;Chen;13800002003;;
                Ana;Silva;13800002001;;
                Tom;Lee;12;;
                Eva;Lee;;Horse;
                Max;Lee;;;9
                ***;;;;
                """);

        assertThat(counts(second)).isEqualTo("1/2/0");
        assertThat(second.json().at("/reading/skippedRows").findValuesAsString("reason"))
                .containsExactly(
                        "phone_of_another", "listed_twice", "phone_invalid", "deliveries_invalid", "name_missing");
        assertThat(town.fleet()
                        .get("/v1/couriers/" + second.text("/couriers/0/courierId"))
                        .text("/vehicle"))
                .isEqualTo("cargo_bike");
    }

    @Test
    void neverFindsAnotherFleetsCourier() {
        String list = "name,phone,capacity\nLi Na,13800003001,2\n";
        importList("", list);

        ApiResponse other = api.as(Tokens.caller(Role.FLEET, "fleet:" + UUID.randomUUID()))
                .post("/v1/courier-imports", list, "text/csv");

        assertThat(counts(other)).isEqualTo("1/0/0");
    }

    @Test
    void refusesAFileWithoutCouriers() {
        assertThat(importList("", "phone,vehicle\n13800003001,car\n").text("/fields/0/code"))
                .isEqualTo("column_missing");
        assertThat(importList("", "x".repeat((8 << 20) + 1)).status()).isEqualTo(413);
        assertThat(town.fleet().post("/v1/courier-imports", "x", "image/png").status())
                .isEqualTo(415);
        assertThat(importList("", "name,phone\nLi Na,12\n").code()).isEqualTo("nothing_imported");
        assertThat(importList("", "name\n" + "Li Na\n".repeat(5_001)).text("/fields/0/code"))
                .isEqualTo("too_large");
    }

    private ApiResponse importList(String query, String csv) {
        return town.fleet().post("/v1/courier-imports?" + query, csv, "text/csv");
    }

    private static String counts(ApiResponse response) {
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        JsonNode json = response.json();
        return json.path("added") + "/" + json.path("changed") + "/" + json.path("unchanged");
    }

    @Test
    void asksAboutANewPhoneNumberAndAMotorcycle() {
        String id = importList("", "姓名,手机号\n张伟,13800004001\n").text("/couriers/0/courierId");
        String list = "姓名,手机号,交通工具\n张伟,13800004002,摩托车\n";

        assertThat(importList("", list).text("/fields/0/field")).isEqualTo("otherVehicle");
        assertThat(importList("otherVehicle=car", list).text("/fields/0/field")).isEqualTo("newPhone");
        assertThat(counts(importList("trial=true&newPhone=other", list))).isEqualTo("1/0/0");
        assertThat(counts(importList("otherVehicle=car&newPhone=same", list))).isEqualTo("0/1/0");
        assertThat(town.fleet().get("/v1/couriers/" + id).text("/phone")).isEqualTo("+8613800004002");
    }

    @Test
    void anOperatorsListDoesNotRegisterAFleetsCourierAgain() {
        String list = "name,phone\nLi Na,13800005001\n";
        importList("", list);

        ApiResponse tried =
                api.as(Tokens.caller(Role.OPERATOR)).post("/v1/courier-imports?trial=true", list, "text/csv");

        assertThat(tried.text("/reading/skippedRows/0/reason")).isEqualTo("courier_in_fleet");
    }

    @Nested
    class Rules implements EditedListRules {

        @Autowired
        private JdbcClient database;

        @Override
        public List<String> lines() {
            return List.of("name,phone,vehicle", "Ana Silva,13800006001,bicycle", "Rui Costa,13800006002,car");
        }

        @Override
        public List<String> values() {
            return List.of("bicycle", "cargo bike");
        }

        @Override
        public String line(int number) {
            return "Rider " + number + ",13800007" + number + ",bicycle";
        }

        @Override
        public ApiClient client() {
            return town.fleet();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/courier-imports?trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return database.sql("SELECT name, phone, vehicle FROM courier WHERE fleet_id = ? ORDER BY courier_id")
                    .param(town.fleetId)
                    .query()
                    .listOfRows();
        }

        @Test
        void anErasedCourierFromAnImportWithoutHashesDoesNotReturn(@Autowired PersonalData personalData) {
            upload(false, lines().subList(0, 2));
            database.sql("DELETE FROM imported_row").update();
            database.sql("UPDATE courier SET registered_at = '2001-01-01' WHERE fleet_id = ?")
                    .param(town.fleetId)
                    .update();
            assertThat(personalData.eraseCouriersInactiveSince(Instant.parse("2002-01-01T00:00:00Z")))
                    .isOne();

            assertThat(upload(true, lines().subList(0, 2)).body()).contains("removed_since");
        }

        @Test
        void thePreviewShowsACorrectionThatStays() {
            upload(false, lines());
            decideByHand();

            assertThat(upload(true, lines()).text("/reading/sampleRows/0/values/phone"))
                    .isEqualTo("+8613800006009");
        }

        @Override
        public void decideByHand() {
            database.sql(
                            "UPDATE courier SET vehicle = NULL, phone = '+8613800006009' WHERE fleet_id = ? AND name = 'Ana Silva'")
                    .param(town.fleetId)
                    .update();
            database.sql("UPDATE courier SET retired = true WHERE fleet_id = ? AND name = 'Rui Costa'")
                    .param(town.fleetId)
                    .update();
        }
    }
}
