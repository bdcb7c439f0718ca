package io.yike.demo.city.samples;

import io.yike.contracts.booking.model.BorrowerDetailsJson;
import io.yike.contracts.booking.model.DeskLoanUnitJson;
import io.yike.contracts.booking.model.NewDeskLoanJson;
import io.yike.contracts.booking.model.ResourceListJson;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.district.Name;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/// Two borrowers without an account: one has just walked in, and the other has had a tool for five days.
final class SampleLoans {

    private static final int DAYS_AGO = 5;
    private static final List<String> NOT_FREE = List.of("unit_is_out", "unit_needed", "unit_out_of_service");

    private SampleLoans() {}

    /// The house must have its tool library already.
    static void add(Town town, SharedFacilities facilities, LocalDate today) {
        var house = "/v1/facilities/" + facilities.houseId();
        var units = town.operator().get(house + "/resources", ResourceListJson.class).get().getItems().stream()
                .filter(tool ->
                        tool.getRules().getLoanDays() != null && tool.getUnits().size() > 1)
                .map(tool ->
                        List.of(new DeskLoanUnitJson(tool.getUnits().getFirst().getUnitId())))
                .toList();
        var walkIn = new BorrowerDetailsJson(new Name("林伟", "Lin Wei").local());
        var member = new BorrowerDetailsJson(new Name("高欣", "Gao Xin").local()).number("0042");
        lendFirstFree(facilities, "sample-loan-0", units, unit -> new NewDeskLoanJson(unit).borrower(walkIn));
        lendFirstFree(
                facilities,
                "sample-loan-1",
                units.reversed(),
                unit -> new NewDeskLoanJson(unit).borrower(member).startedOn(today.minusDays(DAYS_AGO)));
    }

    /// Passes over the tools that a visitor has booked or lent. All tries share the key, so only one succeeds.
    private static void lendFirstFree(
            SharedFacilities facilities,
            String key,
            List<List<DeskLoanUnitJson>> units,
            Function<List<DeskLoanUnitJson>, NewDeskLoanJson> loan) {
        for (var unit : units) {
            var lent = facilities
                    .keeper()
                    .post("/v1/facilities/" + facilities.houseId() + "/loans", key, loan.apply(unit), JsonNode.class);
            if (lent.refusedWith("idempotency_key_reused")) {
                return;
            }
            if (NOT_FREE.stream().noneMatch(lent::refusedWith)) {
                lent.get();
                return;
            }
        }
        throw new ApiException("no tool is free to lend");
    }
}
