package io.yike.pages;

import java.util.List;
import java.util.Map;

/// Fakes recycling-service for a crew that has arrived at its only stop.
final class FakeCrew {

    static final String ID = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01";

    private static final String PATH = "/v1/crews/" + ID;
    private static final String PLANT = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e02";
    private static final String STOP = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e03";
    private static final Map<String, Object> PLACE = Map.of("lat", 31.2304, "lng", 121.4737);

    private FakeCrew() {}

    static void logIn(FakePlatform platform) {
        platform.party = "crew:" + ID;
        platform.stubs.put(
                "GET " + PATH,
                _ -> Map.of(
                        "crewId",
                        ID,
                        "name",
                        "二队",
                        "plantId",
                        PLANT,
                        "shift",
                        "started",
                        "shiftStart",
                        "07:00",
                        "shiftEnd",
                        "15:00",
                        "maxKilograms",
                        8000,
                        "maxLitres",
                        20_000));
        setStopAddress(platform, "樟树路 36 号");
        platform.stubs.put("GET /v1/plants/" + PLANT, _ -> Map.of("name", "南厂", "place", PLACE));
        platform.stubs.put("POST /v1/photos", _ -> Map.of("photoId", STOP));
        platform.stubs.put("POST /v1/stops/" + STOP + "/finish", _ -> Map.of());
    }

    /// Sets the address of the crew's stop.
    private static void setStopAddress(FakePlatform platform, String address) {
        platform.stubs.put(
                "GET " + PATH + "/route",
                _ -> Map.of("load", Map.of("kilograms", 0, "litres", 0), "stops", List.of(stop(address))));
    }

    private static Map<String, Object> stop(String address) {
        return Map.ofEntries(
                Map.entry("stopId", STOP),
                Map.entry("jobId", STOP),
                Map.entry("pickupId", STOP),
                Map.entry("state", "arrived"),
                Map.entry("place", PLACE),
                Map.entry("address", address),
                Map.entry("plannedAt", "2026-12-23T08:00:00Z"),
                Map.entry("materials", List.of()),
                Map.entry(
                        "items",
                        List.of(
                                Map.of("line", 1, "name", "椅子", "quantity", 2),
                                Map.of("line", 2, "name", "桌子", "quantity", 1))));
    }
}
