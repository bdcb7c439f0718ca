package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// A facility that lends tools by days, and its keeper's requests.
final class ToolShed {

    final TestFacility facility;
    final String path;
    final ApiClient keeper;

    ToolShed(ApiClient api, TestFacility facility) {
        this.facility = facility;
        this.path = "/v1/facilities/" + facility.id;
        this.keeper = api.as(facility.keeper);
    }

    /// Opens a shed whose new tools are lent for seven days, and can be renewed once.
    static ToolShed open(ApiClient api, Map<String, Object> hours) {
        return new ToolShed(api, TestFacility.open(api, profile -> {
            profile.put("hours", hours);
            profile.put("loanDefaults", Map.of("loanDays", 7, "renewals", 1));
            profile.put("fairUse", Map.of("overdueBlocks", true));
        }));
    }

    /// Returns a mobile number that no other test uses.
    static String newPhone() {
        return "+86138" + (10_000_000 + Math.floorMod(UUID.randomUUID().getLeastSignificantBits(), 89_999_999));
    }

    /// Adds a tool with one unit, and returns that unit.
    UUID unit() {
        return facility.unit(facility.items("Wrench", 0), UUID.randomUUID().toString());
    }

    UUID borrower(Map<String, Object> details) {
        ApiResponse created = keeper.post(path + "/borrowers", details);
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return UUID.fromString(created.text("/residentId"));
    }

    /// Returns the request for a loan to a new borrower, unless `more` has a `residentId`.
    static Map<String, Object> loan(UUID unit, Map<String, Object> more) {
        Map<String, Object> loan = new HashMap<>(Map.of("units", List.of(Map.of("unitId", unit))));
        if (!more.containsKey("residentId")) {
            loan.put("borrower", Map.of("name", "Lin"));
            loan.put("newBorrower", true);
        }
        loan.putAll(more);
        return loan;
    }

    ApiResponse tryToLend(UUID unit, Map<String, Object> more) {
        return keeper.post(path + "/loans", loan(unit, more));
    }

    UUID lend(UUID unit, Map<String, Object> more) {
        ApiResponse lent = tryToLend(unit, more);
        assertThat(lent.status()).as(lent.body()).isEqualTo(201);
        return UUID.fromString(lent.text("/bookings/0/bookingId"));
    }

    ApiResponse preview(UUID unit, Map<String, Object> more) {
        return keeper.post(path + "/loan-previews", loan(unit, more));
    }
}
