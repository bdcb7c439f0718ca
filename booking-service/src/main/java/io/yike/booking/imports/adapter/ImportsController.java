package io.yike.booking.imports.adapter;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.imports.ImportList;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FacilityImportsApi;
import io.yike.contracts.booking.model.FacilityImportJson;
import io.yike.contracts.booking.model.FacilityListJson;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.tables.ReadOptions;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.ListReader.Upload;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ImportsController implements FacilityImportsApi {

    private static final LongComputation IMPORTS = new LongComputation("facility-import");

    private final Facilities facilities;
    private final ImportList importList;
    private final CityFacts city;
    private final CurrentCaller currentCaller;

    ImportsController(Facilities facilities, ImportList importList, CityFacts city, CurrentCaller currentCaller) {
        this.facilities = facilities;
        this.importList = importList;
        this.city = city;
        this.currentCaller = currentCaller;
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
        Map<String, String> answers = Upload.answers(
                "sheet",
                sheet,
                "branch",
                branch,
                "otherStatus",
                otherStatus,
                "pricePer",
                pricePer,
                "descriptions",
                descriptions,
                "dateOrder",
                dateOrder,
                "existing",
                existing,
                "rows",
                rows);
        ReadOptions options = ReadOptions.in(city.country()).choosing(columns, decimalMark, encoding);
        var upload = new Upload(ListImports.explaining(body::getFilePath), options, answers, trial, caller.subject());
        ImportList.Report report;
        try {
            report = IMPORTS.run(() -> importList.run(facility, list.getValue(), upload));
        } catch (Borrowers.NumberTaken taken) {
            throw Refusals.changedMeanwhile();
        }
        if (!trial && report.counts().hasNoEntries()) {
            throw Refusals.unprocessable("nothing_imported", "No row of the file was imported", "body");
        }
        return ResponseEntity.ok(ImportWire.report(report));
    }
}
