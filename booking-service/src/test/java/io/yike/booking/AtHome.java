package io.yike.booking;

import static io.yike.booking.TestFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Base class for tests of visits. One worker cleans for 40.00 an hour, with 30 minutes of travel. The refund is whole
/// until 24 hours before, and half until 2 hours before.
abstract class AtHome extends AtTheDesk {

    static final String PHONE = "+8613912345678";

    final String address = "12 Lake Road " + UUID.randomUUID();
    final String note = "Walks with a frame " + UUID.randomUUID();
    UUID cleaning;
    ApiClient colleague;

    @BeforeEach
    void offerCleaning() {
        cleaning = facility.create(cleaningService());
        facility.unit(cleaning, "1");
        colleague = api.as(facility.colleague);
    }

    static Map<String, Object> cleaningService() {
        Map<String, Object> service = TestFacility.homeService("Cleaning");
        service.put(
                "pricing",
                Map.of(
                        "perHour", yuan(4000),
                        "refunds",
                                List.of(
                                        Map.of("untilHoursBefore", 24, "percent", 100),
                                        Map.of("untilHoursBefore", 2, "percent", 50))));
        TestFacility.setRule(service, "bufferAfterMinutes", 30);
        TestFacility.setRule(service, "noShowMinutes", 60);
        return service;
    }

    /// Adds a named worker, who is like the cleaner apart from the change.
    UUID namedWorker(String name, Consumer<Map<String, Object>> change) {
        Map<String, Object> service = cleaningService();
        service.put("name", name);
        change.accept(service);
        UUID id = facility.create(service);
        facility.unit(id, name);
        return id;
    }

    ApiClient workerOf(UUID service) {
        return api.as(Tokens.caller(Role.WORKER, "resource:" + service));
    }

    ApiResponse substitute(UUID id, UUID service) {
        return keeper.post(path(id) + "/visit/substitute", Map.of("resourceId", service));
    }

    ApiResponse edit(UUID service, Map<String, Object> change) {
        String path = "/v1/resources/" + service;
        ApiResponse read = keeper.get(path);
        Map<String, Object> edit = new HashMap<>(
                Map.of("name", read.text("/name"), "rules", read.json().path("rules")));
        edit.putAll(change);
        return keeper.withHeader("If-Match", read.header("ETag")).put(path, edit);
    }

    Map<String, Object> request(double from, double to) {
        Map<String, Object> home = TestFacility.home(address);
        home.putAll(Map.of("phone", PHONE, "note", note));
        Map<String, Object> request = TestFacility.booking(hours(from), hours(to), cleaning);
        request.put("visit", home);
        return request;
    }

    Map<String, Object> requestFor(UUID service, double from, double to) {
        Map<String, Object> request = request(from, to);
        request.put("lines", List.of(Map.of("resourceId", service)));
        return request;
    }

    /// Books for Ann, who pays the worker.
    UUID visitOf(UUID service, double from, double to) {
        UUID id = UUID.fromString(
                ok(asAnn.post("/v1/bookings", requestFor(service, from, to))).text("/bookingId"));
        ok(asAnn.post(path(id) + "/confirm", Map.of("payAtCounter", true)));
        return id;
    }

    UUID held(double from, double to) {
        return UUID.fromString(ok(asAnn.post("/v1/bookings", request(from, to))).text("/bookingId"));
    }

    /// Books for Ann, who pays by card.
    UUID paidVisit(double from, double to) {
        UUID id = held(from, to);
        ok(asAnn.post(path(id) + "/confirm", Map.of("payment", card(id))));
        await(id, "/state", "confirmed");
        return id;
    }

    static Map<String, Object> card(UUID id) {
        return Map.of("method", "provider", "token", "tok_good_" + id);
    }

    static ApiResponse depart(ApiClient worker, UUID id) {
        return worker.post(path(id) + "/visit/departure", Map.of("workerName", "Li Na"));
    }

    ApiResponse arrive(ApiClient worker, UUID id) {
        return worker.post(
                path(id) + "/hand-out",
                Map.of("code", ok(asAnn.get(path(id) + "/access-code")).text("/code")));
    }

    ApiResponse finish(UUID id) {
        return takeBack(id, keeper.get(path(id)).text("/lines/0/units/0/unitId"));
    }

    static ApiResponse addressFor(ApiClient reader, UUID id) {
        return reader.get(path(id) + "/visit/address");
    }

    /// Waits until the card's hold is released, with nothing captured.
    void awaitNothingPaid(UUID id) {
        await(id, "/payments/0/state", "released");
        assertThat(PROVIDER.effects("tok_good_" + id)).noneMatch(effect -> effect.startsWith("captures"));
        awaitLedger(id);
    }

    /// Returns the service's tables that have this text in any column.
    static List<String> tablesWith(JdbcClient jdbc, String text) {
        return jdbc
                .sql("select quote_ident(tablename) from pg_tables where schemaname = current_schema()")
                .query((row, _) -> String.valueOf(row.getString(1)))
                .list()
                .stream()
                .filter(table -> jdbc.sql(
                                "select exists (select from " + table + " found where strpos(found::text, :text) > 0)")
                        .param("text", text)
                        .query(Boolean.class)
                        .single())
                .toList();
    }
}
