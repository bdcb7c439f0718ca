package io.yike.booking.imports.adapter;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.imports.ImportCounts;
import io.yike.booking.imports.ImportList;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FacilityImportsApi;
import io.yike.contracts.booking.model.FacilityImportJson;
import io.yike.contracts.booking.model.FacilityImportQuestionJson;
import io.yike.contracts.booking.model.FacilityListJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.tables.lists.ListImports;
import io.yike.tables.wire.TableReadings;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
class ImportsController implements FacilityImportsApi {

    private final Facilities facilities;
    private final ImportList importList;
    private final ListImports lists;
    private final CurrentCaller currentCaller;
    private final JsonMapper json;

    ImportsController(
            Facilities facilities,
            ImportList importList,
            ListImports lists,
            CurrentCaller currentCaller,
            JsonMapper json) {
        this.facilities = facilities;
        this.importList = importList;
        this.lists = lists;
        this.currentCaller = currentCaller;
        this.json = json;
    }

    @Override
    public ResponseEntity<FacilityImportJson> importFacilityList(
            UUID facilityId,
            FacilityListJson list,
            Resource body,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String branch,
            @Nullable String otherStatus,
            @Nullable String pricePer,
            @Nullable String descriptions,
            @Nullable String dateOrder,
            @Nullable String existing,
            @Nullable String rows) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(caller, facilityId);
        Facility facility = facilities.find(facilityId).orElseThrow(Refusals::notFound);
        try {
            return lists.receive(
                    body, upload -> ResponseEntity.ok(wire(importList.run(facility, list.getValue(), upload))));
        } catch (Borrowers.NumberTaken taken) {
            throw Refusals.changedMeanwhile();
        }
    }

    private FacilityImportJson wire(ImportList.Report report) {
        ImportCounts counts = report.counts();
        return new FacilityImportJson(
                        counts.added(),
                        counts.changed(),
                        counts.unchanged(),
                        List.of(json.convertValue(report.questions(), FacilityImportQuestionJson[].class)),
                        TableReadings.json(report.reading()))
                .unitsAdded(counts.unitsAdded());
    }
}
