package io.yike.pages;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fakes a facility in UTC that is open from nine to five, with a priced kitchen and a free drill.
final class FakeFacility {

    /// A day on which all opening hours are still to come. It must not change when a test runs past midnight.
    @SuppressWarnings("TimeInStaticInitializer")
    static final LocalDate DAY = LocalDate.now(ZoneOffset.UTC).plusDays(2);

    static final String KITCHEN = """
            {'resourceId': 'kitchen', 'facilityId': 'f', 'kind': 'room', 'name': '共享厨房', 'secondName': 'Shared kitchen',
             'features': ['hob', 'oven'], 'units': [], 'blackouts': [], 'secondDetails': 'Wash up.',
             'rules': {'stepMinutes': 30, 'minMinutes': 60, 'maxMinutes': 240, 'capacity': 8},
             'pricing': {'perHour': %s, 'deposit': %s, 'refunds': [{'untilHoursBefore': 2, 'percent': 100}]}}
            """.formatted(yuan(1500), yuan(10_000));

    static final String DRILL = """
            {'resourceId': 'drill', 'facilityId': 'f', 'kind': 'items', 'name': '电钻', 'secondName': 'Electric drill',
             'features': [], 'blackouts': [], 'units': [{'unitId': 'u', 'resourceId': 'drill', 'code': 'D-01'}],
             'rules': {'stepMinutes': 15, 'minMinutes': 60, 'maxMinutes': 2880, 'overnight': true}}""";

    private FakeFacility() {}

    /// On [#DAY], the kitchen is booked from 11:00 to 13:30, and the drill is free from 10:15.
    static FakeRecycling open(FakePlatform platform) {
        FakeRecycling api = new FakeRecycling(platform);
        String week = Stream.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
                .map("{'day': '%s', 'from': '09:00', 'to': '17:00'}"::formatted)
                .collect(Collectors.joining(","));
        api.stub("GET /v1/facilities/f", """
                {'facilityId': 'f', 'name': '云栖邻里中心', 'secondName': 'Yunqi Centre', 'address': 'Lane 1, no. 2',
                 'zone': 'UTC', 'location': {'lat': 31.23, 'lng': 121.47}, 'hours': {'weekly': [%s], 'exceptions': []}}
                """.formatted(week));
        api.stub("GET /v1/booking-services", "{'rooms': true, 'tools': true}");
        api.stub("GET /v1/resources/kitchen", KITCHEN);
        api.stub("GET /v1/resources/drill", DRILL);
        api.lists("/v1/facilities/f/resources", KITCHEN, DRILL);
        api.stub(
                "GET /v1/resources/kitchen/availability",
                "{'free': [{%s}, {%s}]}".formatted(span(9, 11), span(13.5, 17)));
        api.stub("GET /v1/resources/drill/availability", "{'free': [{%s}]}".formatted(span(10.25, 65)));
        api.lists("/v1/bookings");
        api.lists("/v1/cell-holds");
        api.lists("/v1/facilities/f/borrowers");
        return api;
    }

    /// Returns the drill's label, with the fields that say that Ana has it until this many hours into [#DAY].
    static String lentUntil(double hours) {
        return "'D-01', 'status': 'out', 'holder': {'bookingId': 'drill-b', 'residentName': 'Ana', 'due': '%s'}"
                .formatted(at(hours));
    }

    static String yuan(long fen) {
        return "{'amount': %d, 'currency': 'CNY'}".formatted(fen);
    }

    /// Returns the instant this many hours after the start of [#DAY].
    static Instant at(double hours) {
        return DAY.atStartOfDay(ZoneOffset.UTC).toInstant().plusSeconds(Math.round(hours * 3600));
    }

    static String span(double from, double until) {
        return "'start': '%s', 'end': '%s'".formatted(at(from), at(until));
    }

    /// @param more further fields, each followed by a comma
    static String booking(String resourceId, String state, double from, double until, String more) {
        return """
                {%s 'bookingId': '%s-b', 'facilityId': 'f', 'residentId': 'ana', 'residentName': 'Ana', 'deskCode': '7B5M',
                 'state': '%s', 'people': 1, 'version': 1, %s,
                 'lines': [{'resourceId': '%2$s', 'quantity': 1, 'units': [{'unitId': '%s'}]}]}
                """.formatted(more, resourceId, state, span(from, until), resourceId.equals("drill") ? "u" : resourceId);
    }
}
